/**
 * The data that passes between the site's build, the page and the language service's worker. Offsets count UTF-16 code
 * units.
 */

/** Files that TypeScript reads, by absolute path in a virtual copy of the course. */
export type TypeFiles = Readonly<Record<string, string>>;

/** The virtual folder of TypeScript's own declarations, such as `lib.es2023.d.ts`. */
export const libFolder = "/node_modules/typescript/lib";

/** An exercise's files as the editor has them. */
export interface Project {
  readonly exercise: string;
  /** The texts by the path that a tab shows: `coordinator.ts`, `given/messages.ts`, `test/mine.test.ts`. */
  readonly files: readonly { readonly path: string; readonly text: string; readonly readOnly: boolean }[];
}

export interface Position {
  readonly path: string;
  readonly offset: number;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface TypeProblem extends Span {
  readonly path: string;
  /** Starts at 1. */
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** A piece of a declaration. The kind is TypeScript's: `keyword`, `stringLiteral`, `className`. */
export interface CodePart {
  readonly text: string;
  readonly kind: string;
}

export interface Description {
  readonly code: readonly CodePart[];
  /** The doc comment as HTML. Any HTML in the comment itself is escaped. */
  readonly html: string;
  /** The declaration and then its owner, each after its file: `packages/harness/src/nodes/context.ts Context.send`. */
  readonly declarations?: readonly string[];
}

export interface Suggestion {
  readonly name: string;
  /** TypeScript's kind of element: `method`, `const`, `keyword`. */
  readonly kind: string;
  /** Lower ranks come first. */
  readonly rank: number;
  /** The module that the name has to be imported from. */
  readonly importFrom: string | undefined;
}

export interface Edit extends Span {
  readonly insert: string;
}

export interface Suggestions {
  /** Where the word or the string's content starts. */
  readonly from: number;
  readonly items: readonly Suggestion[];
}

export interface SuggestionDetails extends Description {
  /** The edits that import the name. */
  readonly imports: readonly Edit[];
}

/** What the worker answers. */
export interface Queries {
  findProblems(project: Project): readonly TypeProblem[];
  describe(project: Project, at: Position): (Description & Span) | undefined;
  /** Describes the call around a position. The current parameter has the kind `activeParameter`. */
  describeCall(project: Project, at: Position): Description | undefined;
  suggest(project: Project, at: Position): Suggestions | undefined;
  describeSuggestion(project: Project, at: Position, suggestion: Suggestion): SuggestionDetails | undefined;
  addTypes(files: TypeFiles): void;
}

export interface Request {
  readonly query: keyof Queries;
  readonly args: readonly unknown[];
}
