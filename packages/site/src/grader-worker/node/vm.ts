/**
 * A stand-in for `node:vm`. The page's Content Security Policy forbids `eval` and `Function`, for learner code too, but
 * it allows scripts from the worker's own blob URLs.
 */

/** A global in classic workers. */
declare function importScripts(url: string): void;

const global = globalThis as unknown as { madeFromText?: unknown };

interface ScriptOptions {
  /** What stack traces call the code. */
  readonly filename: string;
  /** -1 if the first line is a header that stack traces don't count. */
  readonly lineOffset?: 0 | -1;
}

const filenamesByUrl = new Map<string, string>();

/** The `filename` of a script in a stack trace. WebKit ignores `sourceURL` there, and writes the blob's URL. */
export function nameScript(script: string): string {
  return filenamesByUrl.get(script) ?? script;
}

/** Compiles a function body. */
export function compileFunction(code: string, parameters: readonly string[], { filename }: ScriptOptions): unknown {
  return runInThisContext(`function(${parameters.join()}){\n${code}\n}`, { filename, lineOffset: -1 });
}

/** Evaluates a script that is a single expression. */
export function runInThisContext(expression: string, { filename, lineOffset = 0 }: ScriptOptions): unknown {
  // A header shares the code's first line, so that line numbers don't shift.
  const code = lineOffset === 0 ? expression : expression.replace("\n", "");
  const text = `madeFromText=${code}\n//# sourceURL=${filename}`;

  const url = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
  filenamesByUrl.set(url, filename);
  importScripts(url);
  URL.revokeObjectURL(url);

  const value = global.madeFromText;
  delete global.madeFromText;
  return value;
}
