/**
 * Parses and applies patches to the reference solution: buggy ones from `mutants.diff`, correct ones from
 * `variants.diff`. The format is a context diff without line numbers. A hunk is located by its lines and enclosing
 * declarations, so it still applies after the reference changes elsewhere.
 */
import { firstOf, itemAt } from "@workbook/harness/internal";

/**
 * One entry of `mutants.diff` or `variants.diff`. A variant's `mistake` describes how it differs, and its `fails` is
 * empty.
 */
export interface Patch {
  readonly name: string;
  /** Its location: `solutions/01-two-phase-commit/mutants.diff:12`. */
  readonly at: string;
  /** The number of its first line. */
  readonly line: number;
  readonly mistake: string;
  readonly fails: string;
  readonly setting?: string;
  readonly steps?: number;
  readonly endless?: true;
  readonly breaks?: number;
  readonly reportedAs?: number;
  readonly isUncited?: true;
  readonly hunks: readonly Hunk[];
}

/** Adjacent lines of a file that change together. */
interface Hunk {
  readonly at: string;
  readonly path: string;
  /** The names of the enclosing declarations, outermost first. */
  readonly within: readonly string[];
  /** Each starts with a space, `-` or `+`. */
  readonly lines: string[];
}

const headerPattern = /^([\w-]+): (\S.*)$/;
const failsPattern = /^fails (\S+?)(?: in (\d+) steps| (without end))?(?:: (\S.*)|:?\s*)$/;
const rulePattern = /^breaks rule (\d+)(?:, reported as rule (\d+)|, (but the run doesn't tell))?\s*$/;
const hunkPattern = /^@@ (\S+)((?: \w+)*)$/;
const diffLinePattern = /^[ +-]/;

/**
 * Parses `mutants.diff` or `variants.diff`.
 *
 * @param file its name in errors
 * @param isMutant true if each entry must say what it fails
 * @throws Error at the first invalid line
 */
export function parsePatches(file: string, text: string, isMutant = true): Patch[] {
  const error = (line: number, what: string) => new Error(`${file}:${line}: ${what}`);
  const kind = isMutant ? "mutant" : "variant";
  const lines = text.split(/\r?\n/);
  const patches: (Patch & { readonly hunks: Hunk[] })[] = [];

  for (let lineNumber = 1; lineNumber <= lines.length; lineNumber++) {
    const line = lines[lineNumber - 1] ?? "";
    const at = `${file}:${lineNumber}`;
    const hunks = patches.at(-1)?.hunks;
    const hunk = hunks?.at(-1);
    const [, name, mistake = ""] = headerPattern.exec(line) ?? [];
    const [, path, within = ""] = hunkPattern.exec(line) ?? [];

    if (diffLinePattern.test(line)) {
      if (!hunk) throw error(lineNumber, 'this line doesn\'t belong to a file; write "@@ FILE" above it');
      if (line.startsWith("+") || !isComment(line.slice(1))) hunk.lines.push(line);
    } else if (line === "") {
      // Editors strip the leading space from an empty context line.
      const nextLine = lines[lineNumber] ?? "";
      if (diffLinePattern.test(nextLine)) hunk?.lines.push(" ");
    } else if (path !== undefined && hunks) {
      hunks.push({ at, path, within: within.split(" ").slice(1), lines: [] });
    } else if (name !== undefined) {
      const isDuplicate = patches.some((patch) => patch.name === name);
      if (isDuplicate) throw error(lineNumber, `a ${kind} "${name}" is already defined above; rename one of them`);

      const matches = isMutant ? matchExpectation(name, lines, lineNumber, error) : [];
      patches.push({ name, at, line: lineNumber, mistake, hunks: [], ...parseExpectation(matches) });
      lineNumber += matches.length;
    } else if (!line.startsWith("#")) {
      throw error(
        lineNumber,
        `can't parse this line; a ${kind} begins with "NAME: DESCRIPTION", a change with "@@ FILE", and a line of code with "+", "-" or a space`,
      );
    }
  }
  return patches;
}

/**
 * Matches the lines below a mutant's header: `fails …`, and optionally `breaks rule …`. Returns one match for each
 * line.
 */
function matchExpectation(
  name: string,
  lines: readonly string[],
  headerNumber: number,
  error: (line: number, what: string) => Error,
): string[][] {
  const [failsLine = "", ruleLine = ""] = lines.slice(headerNumber, headerNumber + 2);

  const fails = failsPattern.exec(failsLine);
  if (!fails)
    throw error(headerNumber + 1, `write here what ${name} fails, as in "fails AC1: SETTING" or just "fails AC1"`);
  if (!ruleLine.startsWith("breaks ")) return [fails];

  const rule = rulePattern.exec(ruleLine);
  if (!rule) throw error(headerNumber + 2, `write "breaks rule 4" here, or "breaks rule 4, but the run doesn't tell"`);
  return [fails, rule];
}

/** Combines the matches of the lines `fails …` and `breaks rule …`. */
function parseExpectation([failsMatch = [], ruleMatch = []]: readonly string[][]) {
  const [, fails = "", steps, endless, setting] = failsMatch;
  const [, breaks, reportedAs, uncited] = ruleMatch;
  return {
    fails,
    ...(setting && { setting }),
    ...(steps && { steps: Number(steps) }),
    ...(endless && { endless: true as const }),
    ...(breaks && { breaks: Number(breaks) }),
    ...(reportedAs && { reportedAs: Number(reportedAs) }),
    ...(uncited && { isUncited: true as const }),
  };
}

/**
 * Applies a patch, and returns the changed files by path.
 *
 * @param readReference returns a file of the reference, if it exists
 * @param listFiles returns the paths of its files, for an error message
 * @throws Error when a hunk doesn't apply, naming its line and the closest match
 */
export function applyPatch(
  { name, at, hunks }: Patch,
  readReference: (path: string) => string | undefined,
  listFiles: () => readonly string[] = () => [],
): Record<string, string> {
  if (hunks.length === 0) throw new Error(`${at}: ${name} changes nothing; write "@@ FILE" below its two lines`);

  const error: MakeError = (hunk, what) => new Error(`${hunk.at}: ${name} ${what}`);
  const paths = [...new Set(hunks.map(({ path }) => path))];
  return Object.fromEntries(
    paths.map((path) => {
      const fileHunks = hunks.filter((hunk) => hunk.path === path);
      const text = readReference(path);
      if (text !== undefined) return [path, applyHunks(text.split(/\r?\n/), fileHunks, error)];
      throw error(
        firstOf(fileHunks),
        `changes ${path}, which the reference does not have; fix the name${formatChoices(listFiles())}`,
      );
    }),
  );
}

function formatChoices(choices: readonly string[]): string {
  return choices.length === 0 ? "" : `. Available: ${choices.join(", ")}`;
}

type MakeError = (hunk: Hunk, what: string) => Error;

/** What a patch does to one line of the reference. */
interface LineEdit {
  readonly text: string;
  readonly addedBefore: string[];
  isRemoved: boolean;
}

/** A line of the reference that isn't a comment. */
interface CodeLine {
  readonly index: number;
  readonly text: string;
}

function applyHunks(reference: readonly string[], hunks: readonly Hunk[], error: MakeError): string {
  const edits = reference.map((text): LineEdit => ({ text, addedBefore: [], isRemoved: false }));

  for (const hunk of hunks) {
    const indices = locateHunk(hunk, reference, error);
    const nextIndices = indices.slice(1);
    let index = firstOf(indices);
    for (const line of hunk.lines) {
      if (line.startsWith("+")) {
        itemAt(edits, index).addedBefore.push(line.slice(1));
      } else {
        if (line.startsWith("-")) itemAt(edits, index).isRemoved = true;
        index = nextIndices.shift() ?? index + 1;
      }
    }
  }

  return edits
    .flatMap(({ text, addedBefore, isRemoved }) => (isRemoved ? addedBefore : [...addedBefore, text]))
    .join("\n");
}

/** Finds the indices of a hunk's context and removed lines. For a hunk that only adds, it is the insertion point. */
function locateHunk(hunk: Hunk, reference: readonly string[], error: MakeError): number[] {
  const { path, within, lines } = hunk;
  const where = [path, ...within].join(" ");

  let block: Block = { from: 0, body: 0, to: reference.length };
  for (const name of within) {
    const inner = findBlock(reference, block, name);
    if (!inner) {
      const choices = formatChoices(listDeclarations(reference, block));
      throw error(hunk, `changes ${where}, but there is no ${name}; fix the name${choices}`);
    }
    block = inner;
  }

  const expectedLines = lines.flatMap((line) => (line.startsWith("+") ? [] : [stripTrailingComment(line.slice(1))]));
  if (expectedLines.length === 0) {
    if (block.body !== undefined) return [block.body];
    throw error(hunk, `adds lines to ${where}, which has no braces; add a line of context`);
  }

  const code = reference
    .map((text, index) => ({ text, index }))
    .slice(block.from, block.to)
    .filter(({ text }) => !isComment(text));
  const starts = code.slice(0, Math.max(0, code.length - expectedLines.length + 1));
  const windows = starts.map((_, start) => code.slice(start, start + expectedLines.length));
  const matches = windows.filter((lines) =>
    lines.every(({ text }, offset) => stripTrailingComment(text) === expectedLines[offset]),
  );
  if (matches.length === 1) return firstOf(matches).map(({ index }) => index);

  const numbers = matches.map((lines) => firstOf(lines).index + 1).join(" and ");
  if (matches.length > 1) throw error(hunk, `matches ${where} at lines ${numbers}; add a line of context`);
  throw error(hunk, `does not match ${where}: ${describeMismatch(expectedLines, windows)}`);
}

/** A hunk needn't repeat comment lines, and leaves them in place. */
function isComment(line: string): boolean {
  return /^\s*(\/\/|\/\*|\*( |\/|$))/.test(line);
}

function stripTrailingComment(line: string): string {
  return line.replace(/(?<=\S) \/\/ .*$/, "");
}

/** The range of line indices of a declaration or a file. */
interface Block {
  readonly from: number;
  /** Where a hunk without context is inserted. */
  readonly body: number | undefined;
  readonly to: number;
}

/**
 * Finds a declaration by indentation: it ends at the next line that is indented no further and doesn't close a bracket.
 */
function findBlock(lines: readonly string[], outer: Block, name: string): Block | undefined {
  const declaration = new RegExp(`^ *(?:[a-z]+\\*? )*${name}(?=[(<:?!]| [={]| extends| implements)`);
  const candidates = [...lines.entries()]
    .slice(outer.from, outer.to)
    .filter(([, line]) => declaration.test(line))
    .map(([index, line]) => ({ from: index, indent: indentOf(line) }));
  const [outermost] = candidates.sort((left, right) => left.indent - right.indent);
  if (!outermost) return undefined;

  const { from, indent } = outermost;
  const isOutside = (line: string) => {
    if (line === "") return false;
    const closesBracket = /^ *[)\]}]/.test(line);
    return closesBracket ? indentOf(line) < indent : indentOf(line) <= indent;
  };

  const end = lines.findIndex((line, index) => index > from && isOutside(line));
  const to = end < 0 ? lines.length : end;

  const opening = lines.findIndex((line, index) => index >= from && index < to && /[^(]\{$/.test(line));
  return { from, body: opening < 0 ? undefined : opening + 1, to };
}

/** The classes, functions, methods and variables that open a block. */
function listDeclarations(lines: readonly string[], { from, to }: Block): string[] {
  const opening =
    /^ *(?:[a-z]+\*? )*?(?!(?:if|for|while|switch|return|else|try|do)\b)(\w+)(?:[(<:]| [={]| extends| implements).*(?<=\{)$/;
  return [...new Set(lines.slice(from, to).flatMap((line) => opening.exec(line)?.[1] ?? []))];
}

function indentOf(line: string): number {
  return line.search(/\S/);
}

/** Describes the first difference between a hunk and its closest match in the reference. */
function describeMismatch(expectedLines: readonly string[], windows: readonly CodeLine[][]): string {
  const similarity = (lines: readonly CodeLine[]) =>
    lines.reduce((sum, { text }, offset) => sum + countCommonWords(itemAt(expectedLines, offset), text), 0);
  const [closestMatch = []] = windows.toSorted((left, right) => similarity(right) - similarity(left));

  const offset = expectedLines.findIndex((line, at) => line !== stripTrailingComment(closestMatch[at]?.text ?? ""));
  const expectation = `it looks for \`${itemAt(expectedLines, offset).trim()}\``;
  const actual = closestMatch[offset];
  if (!actual) return expectation;
  return `${expectation}, and line ${actual.index + 1} has \`${stripTrailingComment(actual.text).trim()}\``;
}

function countCommonWords(left: string, right: string): number {
  const words = new Set(right.match(/\w+/g));
  return (left.match(/\w+/g) ?? []).filter((word) => words.has(word)).length;
}
