/** Messages of the second release map back to the first release's wording, under which comments are stored. */
import { expect, it } from "vitest";
import { toOriginalWording } from "../src/failures/migrations/comment-keys.ts";

const keep = "keep all state of a node in its fields and its log, not in module variables";
const kept = "keep all that a node knows in its fields and its log, nothing in module variables";

it.each([
  ["one step has more than … effects; use several steps", "one step has more than … effects; do less at once"],
  [
    "p… has no method onAck, but a message of type … arrives; add onAck, or make sure that this cannot happen",
    "p… has no onAck, and a message of type … arrives; add onAck, or do not let it come to that",
  ],
  [
    "onVote of p… waits for ever: nothing that can still happen resolves the promise that it awaits; await a promise of ctx, or keep the promise's resolver in a field",
    "onVote of p… never settles: nothing that can still happen ends its await; await a promise of ctx, or keep the promise's resolver in a field",
  ],
  [
    `p… reacted to its start in two different ways after the same history; ${keep}`,
    `p… answers its start in two ways after the same history; ${kept}`,
  ],
  [
    `two runs with seed … differ, although every choice was the same; ${keep}`,
    `seed … ran in one way and then in another; ${kept}`,
  ],
  [
    "virtual time does not pass: there are more than …,… events at … ms; give timers and sleeps more than … ms",
    "time stands still at … ms: more than …,… events at one moment; let timers and sleeps take some time",
  ],
  ["p… decided commit, and later abort", "p… decided commit, and later abort"],
])("a reworded text maps to its original wording: %s", (now, first) => {
  expect(toOriginalWording(now)).toBe(first);
});
