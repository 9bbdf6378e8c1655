/** The third outcome of a check, besides a pass and a violation. */

/** The error that a check throws when it can't reach a verdict. It says nothing about whether the code is correct. */
export class CannotCheckError extends Error {
  /** Tells this error from a violation, where `instanceof` is unavailable. */
  override readonly name = "CannotCheckError";
  /** The reason, as a code that stays the same when the message changes. */
  readonly code:
    | "ERR_UNSUPPORTED"
    | "ERR_NEEDS_SIMULATE"
    | "ERR_CANNOT_LOAD"
    | "ERR_TEST_SETUP"
    | "ERR_SHARED_STATE"
    | "ERR_BROKEN_HANDLER"
    | "ERR_INCOMPLETE";
  /**
   * The file and line, as in `src/pay.ts:12`. If no line of the nodes' code is at fault, this is where the check was
   * called.
   */
  location: string | undefined;

  /** @hidden */
  constructor(code: CannotCheckError["code"], message: string, location?: string) {
    super(location ? `${location}: ${message}` : message);
    this.code = code;
    this.location = location;
  }
}
