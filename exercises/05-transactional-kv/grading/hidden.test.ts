/** Further anomalies, lost messages, and a busy store. */
import { requirement } from "@workbook/grading";
import { eventually } from "@workbook/harness";
import { expect } from "vitest";
import { busyStore } from "#given/cluster.ts";
import { allAreOver, manyCommit, strictlySerializable } from "../test/history.ts";
import { crashes, inEach, oneOf, onOneShard, serializable } from "../test/serializable.ts";
import { crashLoops, restlessClients, rushHour, weather } from "../test/weather.ts";

requirement(
  "no aborted read (G1a): a committed transaction has read no value of an aborted one",
  { id: "G1a", points: 5, concept: "dirty read", mistake: "reads-uncommitted-data", hint: "where-writes-wait" },
  (tools) => inEach(tools, "w x 1, abort | r x", onOneShard),
);

requirement(
  "no intermediate read (G1b): a transaction never reads a value that its writer overwrites before the commit",
  { id: "G1b", points: 5, concept: "dirty read", mistake: "reads-uncommitted-data", hint: "where-writes-wait" },
  (tools) => inEach(tools, "w x 1, w x 2 | r x", onOneShard),
);

requirement(
  "no circular information flow (G1c): two transactions never both read what the other one wrote",
  { id: "G1c", points: 5, concept: "dirty read", mistake: "reads-uncommitted-data", hint: "where-writes-wait" },
  // "G2" has the other half of the crashes. The two workloads are symmetric, except for the ages: only the older transaction waits, and it waits on B.
  (tools) => inEach(tools, "w x 1, r y | w y 2, r x", oneOf("A", "T1", "manager")),
);

requirement(
  "every client comes to its end, even if messages are lost and nodes crash",
  { id: "ends", points: 5, concept: "failure recovery", mistake: "asks-for-votes-once", hint: "asking-again" },
  async (tools) => {
    for (const faults of [{ drops: 2 }, { ...crashes(1), drops: 1 }])
      await serializable(tools, { transactions: "w x 1, w y 1", faults });
    await serializable(tools, { transactions: "w x 1, w y 1 | w y 2, w x 2", faults: { drops: 1 } });
    await serializable(tools, { transactions: "w x 1 | w z 2", last: "r z" });
    // In a search, a timer of the shard can end every wait. With real times, a wait for a lock that is never released does not end.
    const result = await tools.simulate(busyStore({ clients: 6, each: 16, shards: 1 }), {
      seeds: 40,
      ...restlessClients(6),
      always: [strictlySerializable],
      eventually: [allAreOver(eventually, 6)],
    });
    expect(result).toHold();
  },
);

requirement(
  "two hundred transactions of five clients on three shards, in bad weather, are strictly serializable",
  {
    id: "load",
    points: 10,
    concept: "strict serializability",
    mistake: "retries-a-commit-as-new",
    hint: "what-has-ended",
  },
  async ({ storm }) => {
    const result = await storm({
      clusters: 16,
      ...weather,
      faults: { ...weather.faults, crash: 0.02, drop: 0.1 },
      draw: (dice) => {
        if (dice.isCrowd && dice.oversize === 0) return crashLoops;
        if (dice.isCrowd || dice.inTurn([false, false, false, false, true])) return rushHour(dice);
        const [clients, each, shards] = [dice.size(5), dice.size(40), dice.size(3)];
        return {
          // A shard that waits in silence for a decision keeps its locks, and the last reader never commits.
          cluster: busyStore({ clients, each, shards, readsAtMs: weather.stormMs }),
          always: [strictlySerializable],
          eventually: [allAreOver(eventually, clients + 1), manyCommit(eventually, (clients * each) / 2 - 10)],
        };
      },
    });
    expect(result).toHold();
  },
);
