/**
 * The visible requirements. The hidden ones check the same rules with more crashes, releases and orders.
 *
 * In `check`, a provided worker runs an order's workflow in your `Execution`. It may crash at any moment, and restarts
 * with the next of its `releases`, which are versions of the workflow's code (`given/releases.ts`). Every schedule must
 * keep the `guarantees` in `observer.ts`. `upTo` names the last one to check, so that a requirement doesn't depend on
 * later steps of the lesson. Some schedule must have the outcome `reaches`: "finished" by default, or "stuck", which
 * means that the code doesn't match the history. A release in brackets lists its steps: `given/releases.ts` explains
 * the notation.
 */
import { requirement } from "@workbook/grading";
import { check, checkCharges, checkSimilarOrders } from "./properties.ts";

requirement(
  "each step has its own idempotency key, which stays the same after a restart",
  { id: "keys", points: 10, concept: "idempotency", mutant: "keys-by-name", hint: "the-key" },
  async (tools) => {
    const upTo = "one key a step";
    await check(tools, { releases: ["first"], items: ["book", "book", "book"], crashes: 0, upTo: "replay" });
    await check(tools, { releases: ["first"], orders: 2, crashes: 0, upTo });
    await check(tools, { releases: ["first"], crashes: 1, upTo });
    await checkSimilarOrders(tools);
  },
);

requirement(
  "after a restart, the workflow gets the same responses from the history, and no service is called for them again",
  { id: "replays", points: 10, concept: "durable execution", mutant: "records-nothing", hint: "the-replay" },
  async (tools) => {
    await check(tools, { releases: ["first"], items: ["book", "book"], crashes: 1, upTo: "replay" });
    await check(tools, { releases: ["fraud-check"], crashes: 1, upTo: "replay" });

    // The response to `mail` is null, and the second replay reads whatever the first has left in the history.
    await check(tools, { releases: ["[mail:card charge:42]"], items: [], crashes: 2, upTo: "replay" });
  },
);

requirement(
  "concurrent steps each get their own response, whichever response arrives first",
  { id: "at-once", points: 10, concept: "durable execution", mutant: "replays-in-order-of-arrival", hint: "at-once" },
  async (tools) => {
    await check(tools, { releases: ["at-once"], items: ["book", "lamp"], crashes: 1, upTo: "replay" });
    await check(tools, { releases: ["[reserve:book+reserve:book]"], items: [], crashes: 1, upTo: "replay" });
  },
);

requirement(
  "an order is stuck if and only if the code requests a step that doesn't match the history",
  { id: "agrees", points: 10, concept: "determinism", mutant: "trusts-the-position", hint: "compare" },
  async (tools) => {
    await check(tools, { releases: ["first", "fraud-check"], upTo: "agreement", reaches: "stuck" });
    await check(tools, { releases: ["first", "new-price"], upTo: "agreement", reaches: "stuck" });
  },
);

requirement(
  "a stuck order does nothing further, even if the workflow catches the error, and resumes after a rollback",
  { id: "stays-stuck", points: 10, concept: "determinism", mutant: "only-throws", hint: "stuck" },
  async (tools) => {
    await check(tools, { releases: ["first", "cleans-up", "first"], upTo: "agreement", reaches: "stuck" });
    await check(tools, { releases: ["first", "cleans-up"], items: [], upTo: "agreement", reaches: "stuck" });
    await check(tools, { releases: ["first", "check-at-once"], upTo: "agreement", reaches: "stuck" });

    // A restart with the same release finds the same mismatch.
    const releases = ["[charge:42 mail:card]", "[charge:45]", "[charge:45]"] as const;
    await check(tools, { releases, items: [], upTo: "agreement", reaches: "stuck" });
  },
);

requirement(
  "a step that was in flight at a crash is in the history",
  { id: "under-way", points: 10, concept: "write-ahead log", mutant: "records-only-answers", hint: "under-way" },
  async (tools) => {
    await checkCharges(tools, ["first", "fraud-check"]);
    const trial = { items: [], upTo: "steps under way", reaches: "stuck" } as const;
    await check(tools, { ...trial, releases: ["first", "fraud-check"] });
    await check(tools, { ...trial, releases: ["first", "new-price"] });
    await check(tools, { ...trial, releases: ["[reserve:book+charge:42]", "[reserve:book+insure:42]"] });
    await check(tools, { ...trial, releases: ["[charge:42]", "[charge:45]", "[charge:42]"] });
  },
);

requirement(
  "an order does not finish before its history ends, and a finished order stays finished",
  { id: "the-end", points: 10, concept: "durable execution", mutant: "forgets-the-end", hint: "the-end" },
  async (tools) => {
    await check(tools, { releases: ["first", "survey"], items: [], upTo: "the end" });
    await check(tools, { releases: ["first", "no-shipping"], items: [], upTo: "the end", reaches: "stuck" });
    await check(tools, { releases: ["survey", "first"], items: [], upTo: "the end", reaches: "stuck" });

    // An order that finishes in a replay stays finished too.
    await check(tools, {
      releases: ["[charge:42]", "[charge:42]", "[charge:42 mail:card]"],
      items: [],
      upTo: "the end",
    });

    // What a stuck workflow returns isn't the order's result, so the order goes on after a rollback.
    await check(tools, {
      releases: ["[charge:42]", "[]", "[charge:42]"],
      items: [],
      upTo: "the end",
      reaches: "stuck",
    });
  },
);

requirement(
  "an order takes the new path of a change unless it already ran past that point on older code, and never switches paths",
  { id: "marks", points: 10, concept: "workflow versioning", mutant: "decides-each-time", hint: "marks" },
  async (tools) => {
    await checkCharges(tools, ["first", "pay-later"]);
    await check(tools, { releases: ["first", "pay-later"] });
    await check(tools, { releases: ["first", "patched-check"] });
    await check(tools, { releases: ["patched-check"], crashes: 1 });
    await check(tools, { releases: ["patched-check", "first"], items: [], reaches: "stuck" });

    // Each change has its own marker and its own answer, and `false` leaves no marker that would block a rollback.
    await check(tools, { releases: ["[gift?]", "[tax? gift? sale? tax?]", "[gift?]"], items: [], reaches: "stuck" });
    // The code returns where the history has a marker.
    await check(tools, { releases: ["[gift?]", "[]"], items: [], reaches: "stuck" });
    // A replay asks about a change again, after it has consumed the marker.
    await check(tools, { releases: ["pay-later"], items: [], crashes: 1 });
    // The workflow asks about a change once it's stuck.
    await check(tools, { releases: ["[charge:42]", "apologises", "[charge:42]"], items: [], reaches: "stuck" });
  },
);
