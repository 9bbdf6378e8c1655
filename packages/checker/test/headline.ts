/** Prepares a check's error for a snapshot, which `vitest -u` updates after a rewording. */

/**
 * The first line of the error that a check must throw. A location keeps only its file name, so that editing a test
 * doesn't change it.
 */
export async function headlineOf(check: Promise<unknown>): Promise<string> {
  const error = await check.then(
    () => undefined,
    (error: Error) => error,
  );
  if (!error) throw new Error("the check passed");
  return error.message.split("\n")[0]!.replace(/\S*?([\w.-]+\.ts):\d+/g, "$1:LINE");
}
