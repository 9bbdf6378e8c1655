/** Most constructors only copy their parameters, which says nothing about an event. These functions leave that out. */
import type { TraceStep } from "@workbook/harness";
import type { PathLine } from "@workbook/harness/internal";

/** The first line of the outermost function around a line of this path. */
export function findHeader(line: PathLine, path: readonly PathLine[]): PathLine {
  const above = path.filter((other) => other.startsFunction && other.file === line.file && other.line <= line.line);
  return above.sort((left, right) => left.line - right.line).at(-1) ?? line;
}

/** `this.ctx = ctx;`, a parameter property such as `private ctx: Context,`, or a whole constructor with an empty body. */
const plainAssignments = [/^this\.#?(\w+) = (\w+\.)?\1;?$/, /^(private|protected|public|readonly) /, /\) *\{ *\}$/];

/** Leaves out the lines of a constructor that only copy a parameter, and its header if nothing else is left of it. */
export function omitPlainAssignments(path: readonly PathLine[]): PathLine[] {
  const isPlain = ({ text }: PathLine) => plainAssignments.some((pattern) => pattern.test(text.trim()));
  const kept = path.filter((line) => !isPlain(line) || !isConstructor(findHeader(line, path)));
  return omitConstructors(kept, ({ ran }) => ran);
}

/**
 * The lines of a step that are worth reading beside those of other events. A constructor's are only if it has an effect
 * or a changed line, or if the step is a restart or fails.
 */
export function listTellingLines(step: TraceStep, isChanged = (_: PathLine) => false): PathLine[] {
  const path = omitPlainAssignments(step.path ?? []);
  if (step.choice.kind === "restart" || step.failure !== undefined) return path;
  return omitConstructors(path, (line) => line.effects !== undefined || line.isCut === true || isChanged(line));
}

/** Keeps a constructor only if one of its lines matters. */
function omitConstructors(path: readonly PathLine[], matters: (line: PathLine) => boolean): PathLine[] {
  const keptHeaders = new Set(path.filter(matters).map((line) => findHeader(line, path)));
  return path.filter((line) => {
    const header = findHeader(line, path);
    return keptHeaders.has(header) || !isConstructor(header);
  });
}

function isConstructor({ text }: PathLine): boolean {
  return /^\s*(\w+ )?constructor\s*\(/.test(text);
}
