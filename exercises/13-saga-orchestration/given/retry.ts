/** The retry policy for a command that hasn't had a definite reply. */

/** The maximum number of attempts per command. After a restart, you may count from one again. @public */
export const maxAttempts = 4;

/**
 * The minimum pause after an attempt, before the next attempt or the dead letter. Each pause is twice as long as the
 * previous one.
 *
 * @param attempt counted from 1
 * @returns milliseconds
 * @public
 */
export function pauseMs(attempt: number): number {
  return 250 * 2 ** (attempt - 1);
}
