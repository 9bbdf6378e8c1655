/** Reproduces the keys under which earlier versions stored instructors' comments. */
import type { RequirementRecord } from "@workbook/grading";

/**
 * How released versions identified a failure that violates no property: by its message in the first release's wording,
 * without numbers and quoted text. Comments may be stored under a hash of this.
 */
export function legacySignature({ exercise, message }: RequirementRecord): string {
  const template = message
    // Goal names tell these messages apart, so they are unquoted before quoted text is dropped.
    .replace(
      /(no schedule within the bounds|no run of the sample) leads to ("[^"]*")/g,
      "the goal $2 is never reached: $1 leads to it",
    )
    .replace(/the goal "([^"]*)" is never reached/g, (_, goal) => `${toOriginalWording(goal)} never comes`)
    .replace(/^\S+:\d+(:\d+)?: /, "")
    .replace(/\d+|"[^"]*"/g, "…");
  return [exercise, toOriginalWording(template)].join("\n");
}

/**
 * Property names and messages as the second release worded them, each with the first release's wording. A string
 * matches a whole name. The table is frozen: a renamed property keeps its old name as its `id`, and messages are no
 * longer part of any key.
 */
const rewordings: readonly (readonly [string | RegExp, string])[] = [
  // Properties.
  ["a decision by every process", "everybody decides"],
  ["a decision by every process that is up", "everybody who is up decides"],
  [/^an? (commit|abort) by every process$/, "everybody $1s"],
  [/^an? (commit|abort) by at least one process$/, "somebody $1s"],
  [/^every node's (commit|abort) after a crash of the coordinator$/, "everybody $1s after a crash of the coordinator"],
  ["every participant's abort", "all participants abort"],
  [/^every participant's (commit|abort) without the coordinator$/, "all $1 without the coordinator"],
  [
    "the outcome at every node that can ask a node that is not in doubt",
    "the outcome for all who can ask somebody not in doubt",
  ],
  ["an end record in the log of the coordinator", "the coordinator's duty ends"],
  ["the `end` record after the last ack", "an end once all have acknowledged"],
  ["the end of every deadlock", "the end of every circle of waits"],
  ["the release of every lock of an ended transaction", "the end of every lock with its transaction"],
  ["an answer to every request", "an answer to everybody who asks"],
  [/^a commit of (T\d+) after reads of /, "$1 finds "],
  [/^the earlier decision of (\S+) after a crash$/, "after a crash, the decision that $1 had made"],
  ["a side without a quorum waits", "waits"],
  ["the end of a wait of p1", "p1 loses its patience"],
  ["every allowed attempt at a command", "as many attempts as there may be"],
  ["an answer that reports the mismatch", "word of the mismatch"],
  ["an answer to the right request", "each his own answer"],
  ["an all-or-nothing result of every order", "each order whole or not at all"],
  [/^a final status for every (saga|order)$/, "word of every $1's end"],
  [/^a saga with the effects /, ""],
  // Messages, without numbers and quoted text.
  [/; use several steps$/, "; do less at once"],
  [/, which all nodes share;/, ", which everything that runs here shares;"],
  [/; look for a loop without an end$/, "; make every loop's end certain"],
  [
    /has no method (\S+), but (.*); add \1, or make sure that this cannot happen$/,
    "has no $1, and $2; add $1, or do not let it come to that",
  ],
  [
    /waits for ever: nothing that can still happen resolves the promise that it awaits;/,
    "never settles: nothing that can still happen ends its await;",
  ],
  [/ reacted to (.*) in two different ways after the same history;/, " answers $1 in two ways after the same history;"],
  [
    /^(.*\n)?two runs with seed … differ, although every choice was the same;/,
    "$1seed … ran in one way and then in another;",
  ],
  [
    /keep all state of a node in its fields and its log, not in module variables$/,
    "keep all that a node knows in its fields and its log, nothing in module variables",
  ],
  [
    /… messages are on their way at once, but this protocol needs no more than …: look for a node that sends again and again$/,
    "… messages are in flight at once, and this cluster needs … at most: a node never stops sending",
  ],
  [
    /virtual time does not pass: there are more than …(,…)* events at … ms; give timers and sleeps more than … ms$/,
    "time stands still at … ms: more than …$1 events at one moment; let timers and sleeps take some time",
  ],
  [
    /needed more than … MB of memory, so its process ended; keep less data$/,
    "needed more than … MB, and its process died; keep less",
  ],
  [
    /, so its process was ended; look for slow work outside loops, such as a huge text or a slow regular expression$/,
    ", and its process was killed; look for work without an end that is no loop, such as a huge text or a slow pattern",
  ],
  [
    /took too long together, so its process was ended; look for slow work in every step,/,
    "took far longer than steps may, and its process was killed; look for slow work that is done in each step,",
  ],
  [/; look for code that ends it, then grade again$/, "; grade again, or look for what ends it"],
];

/** Converts a property name or a message to the first release's wording. */
export function toOriginalWording(text: string): string {
  return rewordings.reduce((result, [later, original]) => {
    if (typeof later === "string") return result === later ? original : result;
    return result.replace(later, original);
  }, text);
}
