/** The course's properties whose violation hurts nobody by itself, so that "what goes wrong?" would mislead. */
export const harmlessProperties: ReadonlySet<string> = new Set([
  // Wasted work or time.
  "repeats only after waiting",
  "never stops sending",
  "silent once acknowledged",
  "silence at the end",
  "forced writes",
  "cost",
  "no timeout without a failure",
  "no decision for a reader",
  "abort at once",
  "an end of the questions",
  "the `end` record after a commit",
  "every attempt is made",
  "patience with each payment",
  "no conflict",
  "a lone audit never waits",
  // Precautions. Another property catches the harm that they prevent.
  "uncertainty",
  "election",
  "a replicated Yes",
  "a replicated decision",
  "confirmed reads",
  // Correct code may block too, in the states that a search excuses.
  "non-blocking",
]);
