/** Finds the line of an exercise's files at which an error was created, from its stack trace. */

/** A position in a script. Lines and columns start at 1. */
export interface StackFrame {
  readonly script: string;
  readonly line: number;
  readonly column: number;
}

/**
 * Maps a frame to a source line such as `exercises/00-warm-up/test/visible.test.ts:12`, or to `undefined` if no
 * exercise has it.
 */
export type FrameLocator = (frame: StackFrame) => string | undefined;

let locateFrame: FrameLocator = () => undefined;

/** Each host builds the requirements in its own way, so it has to read their source maps. */
export function provideFrameLocator(locator: FrameLocator): void {
  locateFrame = locator;
}

/**
 * The forms `at name (POSITION)` and `at POSITION` of V8, and `name@POSITION` of other engines. Callers that only await
 * don't match.
 */
const framePattern = /^(?:\s+at (?!async )(?:[^(/\\]*\()?|[^@\s*]*@)(.+):(\d+):(\d+)\)?$/gm;

/** The innermost line of an exercise's files that was running when the error, or its cause, was created. */
export function locateError(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;

  for (const [, script = "", line, column] of (error.stack ?? "").matchAll(framePattern)) {
    const location = locateFrame({ script, line: Number(line), column: Number(column) });
    if (location !== undefined) return location;
  }
  return locateError(error.cause);
}
