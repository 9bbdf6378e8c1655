/** How long a browser test waits. Both limits are below a test's timeout, so that the error names what was awaited. */

/** The default: for a button, a text or a page of the built site. */
export const shortWait = { timeout: 60_000 };

/** For real work, such as a grade, a search, or a page that a development server has yet to compile. */
export const longWait = { timeout: 10 * 60_000 };
