/**
 * Distinguishes the errors that JavaScript throws for a slip, such as a misspelled method, from those that code throws
 * on purpose.
 */

/** @param scriptName the name that the code was compiled under */
export function createSlipCheck(code: string, scriptName: string): (error: unknown) => boolean {
  const frame = new RegExp(`${scriptName}:(\\d+):(\\d+)`);
  let lines: string[] | undefined;
  return (error) => {
    const { constructor: type, code: errorCode, stack } = Object(error);
    // Node.js gives its own errors a code, as for an invalid URL.
    if ((type !== TypeError && type !== ReferenceError) || errorCode !== undefined) return false;

    const [, line, column] = frame.exec(stack) ?? [];
    lines ??= code.split("\n");
    const origin = lines[Number(line) - 1]?.slice(Number(column) - 1);
    if (origin === undefined) return false;

    const isCreatedByCode = /^(new )?[\w$.]*Error\w*\(/.test(origin);
    return !isCreatedByCode;
  };
}
