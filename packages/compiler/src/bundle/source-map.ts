/** A bundle's decoded source map, and lookups of source locations in it. */
import type { Node } from "acorn";

/** A source map segment: a column in the bundle and, unless the text is generated, its position in a source. */
export type Segment = readonly [column: number] | readonly [column: number, source: number, line: number, at: number];

interface BundleSource {
  /** The display name: `coordinator.ts`, `given/cluster.ts`. */
  readonly name: string;
  /** True for the target's own files, false for the exercise's given files. */
  readonly own: boolean;
}

/** A decoded source map, as plain data. */
export interface BundleMap {
  readonly sources: readonly BundleSource[];
  /** The segments of each line, ordered by column. All numbers are zero-based. */
  readonly mappings: readonly (readonly Segment[])[];
}

interface SourceLocation {
  readonly source: BundleSource;
  /** One-based. */
  readonly line: number;
}

/** Maps a one-based position in the bundle to its source line. Generated text has none. */
export function locate(map: BundleMap, line: number, column: number): SourceLocation | undefined {
  const segment = map.mappings[line - 1]?.findLast(([start]) => start < column);
  if (segment?.length !== 4) return undefined;
  const source = map.sources[segment[1]];
  return source && { source, line: segment[2] + 1 };
}

/** Finds the source line on which an AST node starts. */
export function locateNode(map: BundleMap, { loc }: Node): SourceLocation | undefined {
  return loc ? locate(map, loc.start.line, loc.start.column + 1) : undefined;
}

/** Formats a location as `coordinator.ts:31`. */
export function formatLocation(location: SourceLocation | undefined): string | undefined {
  return location && `${location.source.name}:${location.line}`;
}

/**
 * Returns a function that finds where an error was created, such as `coordinator.ts:12`: the innermost stack frame in
 * the submission's own files, or else in the given ones.
 *
 * @param scriptName the name that the bundle was compiled under
 */
export function createErrorLocator(map: BundleMap, scriptName: string): (error: unknown) => string | undefined {
  const frame = new RegExp(`\\b${scriptName.replaceAll(".", "\\.")}:(\\d+):(\\d+)`);
  return (error) => {
    const locations = readStackFrames(error).flatMap((text) => {
      const [, line, column] = frame.exec(text) ?? [];
      return line === undefined ? [] : (locate(map, Number(line), Number(column)) ?? []);
    });
    return formatLocation(locations.find(({ source }) => source.own) ?? locations[0]);
  };
}

let nameScript = (url: string) => url;

/**
 * WebKit's stack traces have a script's blob URL instead of its name, so a host that loads scripts that way has to
 * translate.
 */
export function provideScriptNames(lookup: (url: string) => string): void {
  nameScript = lookup;
}

/** Only real errors are read, because another thrown value could have a forged stack. */
function readStackFrames(error: unknown): string[] {
  try {
    if (!(error instanceof Error)) return [];
    const stack: unknown = Object.getOwnPropertyDescriptor(error, "stack")?.value ?? error.stack;
    if (typeof stack !== "string") return [];

    const lines = stack.split("\n");
    const v8Frames = lines.filter((line) => /^\s+at /.test(line));
    if (v8Frames.length > 0) return v8Frames;

    // Firefox and WebKit write `name@script:line:column`, and no message above the frames.
    return lines.map((line) => line.replace(/blob:.+(?=:\d+:\d+$)/, (url) => nameScript(url)));
  } catch {
    return [];
  }
}

/** A part of a node: a field of its class, a record in its log, a message that it sends, or what the harness keeps for it. */
export interface NodePart {
  readonly className: string;
  /** The field's name; left out for the log. */
  readonly field?: string;
  /** The `type` of the record, if it has one. */
  readonly record?: string;
  /** The `type` of a message that it sends. Empty if the message has none. */
  readonly message?: string;
  /** The method of the context that changes it, for the clock, random numbers, sleeps and the ids of calls. */
  readonly method?: "now" | "random" | "call" | "sleep";
}

/** Finds a line of the submission that writes to a part of a node, such as `coordinator.ts:31`, by text search. */
export function findWriteSite(
  { code, map }: { readonly code: string; readonly map: BundleMap },
  part: NodePart,
): string | undefined {
  const { className } = part;
  const classPattern = new RegExp(`\\bclass _?${escapeRegExp(className)}\\b|\\b${escapeRegExp(className)} = class\\b`);
  const classOffset = Math.max(0, code.search(classPattern));

  for (const pattern of listPatterns(part)) {
    const offsets = [...code.matchAll(new RegExp(pattern, "g"))].map(({ index }) => index);
    // Base and helper classes precede the class in the bundle, so search backwards next.
    const earlierOffsets = offsets.filter((offset) => offset < classOffset).reverse();
    const laterOffsets = offsets.filter((offset) => offset >= classOffset);

    for (const index of [...laterOffsets, ...earlierOffsets]) {
      const precedingLines = code.slice(0, index).split("\n");
      const location = locate(map, precedingLines.length, precedingLines.at(-1)!.length + 1);
      if (location?.source.own) return formatLocation(location);
    }
  }
  return undefined;
}

function listPatterns({ field, record, message, method }: NodePart): string[] {
  if (method) return methodPatterns[method];
  if (message !== undefined) return listSendPatterns(message);
  return field === undefined ? listLogWritePatterns(record) : listFieldWritePatterns(field);
}

/** A message may be built in one place and sent in another, and a queue may send all types in one line. */
function listSendPatterns(type: string): string[] {
  const anySend = "\\.(send|broadcast|call)\\(";
  const literal = `type:\\s*"${escapeRegExp(type)}"`;
  return [`${anySend}[^;]*${literal}`, literal, anySend];
}

/** Patterns for calls of the context's methods. They skip reads wrapped in `unused(…)`, which a search ignores. */
const methodPatterns = {
  sleep: ["\\.sleep\\((?<!await .*)", "\\.sleep\\("],
  now: ["\\.now\\((?<!\\.unused\\(\\(\\)=>[\\w.$]+\\()"],
  random: ["\\.random\\("],
  call: ["\\.call\\([^;]*timeoutMs", "\\.call\\("],
};

/** If the record's type is known, only a write that names that type matches, so that no other write gets blamed. */
function listLogWritePatterns(record = ""): string[] {
  const anyWrite = "\\.log\\.(write|force)\\(";
  return [record === "" ? anyWrite : `${anyWrite}[^;]*"${escapeRegExp(record)}"`];
}

/** An update in place is a better match than an assignment, which may only initialize the field. */
function listFieldWritePatterns(field: string): string[] {
  const matchUpdate = (access: string) =>
    `${access}(\\+\\+|--|\\s*[-+*]=|\\.(push|unshift|set|add)\\()|(\\+\\+|--)${access}`;
  const access = `this\\.${escapeRegExp(field)}\\b`;
  // A closure, a helper or an alias reaches the value by another path, which ends in the same name.
  const otherAccess = `([\\w$]+\\.)*\\b${escapeRegExp(field.slice(field.lastIndexOf(".") + 1))}\\b`;
  return [matchUpdate(access), `${access}\\s*=[^=]`, matchUpdate(otherAccess)];
}

function escapeRegExp(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
