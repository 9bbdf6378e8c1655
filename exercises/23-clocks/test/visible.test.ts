/**
 * The visible requirements, in the order of the steps. Ann, Bob and Carol each use your `Gateway` to make payments and
 * to audit (read) the accounts on your shards x, y and z. A story from `given/stories.ts` says who does what. A "call"
 * in its name is a phone call, by which one person's job begins only after another's.
 *
 * `search(tools, setup, invariants, faults)` checks every schedule of a story, and that all of its jobs finish.
 * `safety` says that an audit's snapshot is `whole` (it has all of a payment or none) and fresh (it has every payment
 * that was done or seen before it began). The clocks of the nodes in `fast` are ahead by ε, the maximum error, and the
 * others are ε behind. A clock in `setBack` is ahead only at its first use.
 */

import { requirement } from "@workbook/grading";
import { compareCosts } from "./costs.ts";
import { neverWaits, whole } from "./properties.ts";
import { restarting, safety, search } from "./search.ts";

requirement(
  "an audit long after two payments sees both",
  { id: "two-payments", points: 12, concept: "clock skew", mutant: "prepares-below-a-version", hint: "versions" },
  async (tools) => {
    await search(tools, { story: "two-deposits", fast: ["ann"] }, safety, { duplicates: { "ann->y": 1 } });
    await search(tools, { story: "two-transfers", fast: ["bob", "x"] }, safety);
    await search(tools, { story: "payments-on-three-shards" }, safety);

    // A payment has one timestamp, which suits all of its shards, even if one of them gets the prepare twice.
    await search(tools, { story: "one-shard-ahead", fast: ["ann"] }, [whole], { duplicates: { "bob->y": 1 } });
  },
);

requirement(
  "a lone audit asks each shard once, and never waits",
  { id: "lone-audit", points: 8, concept: "TrueTime", mutant: "waits-out-each-audit", hint: "lone-audit" },
  async (tools) => {
    await search(tools, { story: "quiet-audit", fast: ["bob"] }, [...safety, neverWaits]);
    await search(tools, { story: "quiet-audit-of-three", fast: ["ann", "x", "z"] }, [...safety, neverWaits]);
    await search(tools, { story: "quiet-audit-by-the-payer", fast: ["ann"] }, [...safety, neverWaits]);

    // An audit has one timestamp too. A second reading of Bob's clock would be from before Ann's payment.
    await search(tools, { story: "audit-after-a-transfer", fast: ["ann"], setBack: ["bob"] }, [whole]);
  },
);

requirement(
  "an audit during a commit sees all of the payment or none",
  {
    id: "during-commit",
    points: 12,
    concept: "multi-version concurrency control (MVCC)",
    mutant: "reads-past-a-lock",
    hint: "locks",
  },
  async (tools) => {
    await search(tools, { story: "audit-during-commit", fast: ["bob"] }, [whole]);
    await search(tools, { story: "audit-during-commit" }, [whole]);

    // Bob's gateway retries early, so its read can find the same lock again.
    await search(tools, { story: "audit-during-commit", fast: ["bob"] }, [whole], { timeouts: { bob: 2 } });
  },
);

requirement(
  "a snapshot is whole, however an audit and a payment overlap",
  {
    id: "any-overlap",
    points: 14,
    concept: "multi-version concurrency control (MVCC)",
    mutant: "prepares-below-a-read",
    hint: "reads",
  },
  async (tools) => {
    await search(tools, { story: "race", fast: ["bob"] }, [whole], { duplicates: { "ann->x": 1 } });
    await search(tools, { story: "race-in-reverse", fast: ["bob", "x"] }, [whole]);
    await search(tools, { story: "race" }, [whole]);
    await search(tools, { story: "race-with-two-audits", fast: ["bob"] }, [whole]);
    await search(tools, { story: "race-on-three-shards", fast: ["bob"] }, [whole]);

    // Bob's read of x waits for Ann's deposit. Its retry is served just before her transfer arrives.
    await search(tools, { story: "race-after-a-wait", fast: ["bob"] }, [whole], { timeouts: { bob: 1 } });

    // Ann's prepare waits for Bob's deposit, and x serves his read before her retry.
    await search(tools, { story: "race-with-a-late-audit" }, [whole], { timeouts: { ann: 1 } });
  },
);

requirement(
  "an audit sees a payment that was done before it began",
  { id: "phone-call", points: 16, concept: "commit wait", mutant: "never-waits", hint: "commit-wait" },
  async (tools) => {
    await search(tools, { story: "phone-call", fast: ["ann", "y"] }, safety);
    await search(tools, { story: "call-before-payment", fast: ["ann"] }, safety);
    await search(tools, { story: "pay-and-check", fast: ["ann"] }, safety);
    await search(tools, { story: "call-after-three-payments", fast: ["ann", "z"] }, safety);
    await search(tools, { story: "call-between-audits", fast: ["ann"] }, safety);
    await search(tools, { story: "own-payment", setBack: ["ann"] }, safety);

    return { debrief: await compareCosts(tools) };
  },
);

requirement(
  "an audit sees a payment that an earlier audit saw",
  { id: "gossip", points: 14, concept: "commit wait", mutant: "unlocks-and-then-waits", hint: "visibility" },
  async (tools) => {
    await search(tools, { story: "gossip", fast: ["ann", "bob", "y"] }, safety);
    await search(tools, { story: "gossip-across-shards", fast: ["ann", "bob"] }, safety);
  },
);

requirement(
  "snapshots stay whole and fresh when a shard restarts",
  { id: "shard-restart", points: 14, concept: "crash recovery", mutant: "forgets-its-reads", hint: "restarts" },
  async (tools) => {
    await search(tools, { story: "race", fast: ["bob"] }, safety, restarting({ x: 1 }));
    await search(tools, { story: "phone-call", fast: ["ann", "y"] }, safety, restarting({ y: 1 }));

    // Bob's deposit lets time pass while x recovers.
    await search(tools, { story: "race-after-a-deposit", fast: ["bob"] }, safety, restarting({ x: 1 }));

    // Ann retries a prepare that x has turned away, and x is still recovering.
    await search(tools, { story: "race", fast: ["bob"] }, safety, { ...restarting({ x: 1 }), timeouts: { ann: 1 } });
  },
);
