/** The runs that restart a server where a bad compaction or recovery would show. */
import { always, type Context, type Monitor } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { calm, constant, type SimulateOptions } from "../src/index.ts";
import { clusterOf, simulateHere } from "./support/toy.ts";

type Entry = { readonly type: "hold" | "sale"; readonly id: number };
type Log = Context<never, Entry>["log"];

/** How a server keeps its log. */
interface Design {
  readonly afterSale?: (log: Log, id: number) => void;
  readonly recover?: (log: Log) => readonly Entry[];
}

const sales = 30;
const openId = 0;

/** The server records a hold, and then a sale for each id. Only the hold of id 0 is ever asked about. */
function createShop({ afterSale, recover = (log) => log.records }: Design) {
  const server = (ctx: Context<{ type: string; id: number }, Entry>) => {
    const known = new Set<number>();
    return {
      onStart: () => {
        for (const { id } of recover(ctx.log)) known.add(id);
      },
      onHold: (from: string, { id }: Entry) => {
        ctx.log.force({ type: "hold", id });
        known.add(id);
        ctx.send(from, { type: "held", id });
      },
      onSale: (from: string, { id }: Entry) => {
        ctx.log.force({ type: "sale", id });
        afterSale?.(ctx.log, id);
        ctx.send(from, { type: "sold", id });
      },
      onCheck: () => ctx.emit(known.has(openId) ? "known" : "forgotten"),
    };
  };
  const holder = (ctx: Context<Entry>) => ({
    onStart: () => ctx.send("server", { type: "hold", id: openId }),
    onHeld: () => ctx.send("server", { type: "sale", id: openId }),
    onSold: () => {},
  });
  const writer = (ctx: Context<Entry>) => ({
    onStart: () => ctx.setTimer("begin", 1),
    onTimer: () => ctx.send("server", { type: "sale", id: 1 }),
    onSold: (_: string, { id }: Entry) =>
      id < sales ? ctx.send("server", { type: "sale", id: id + 1 }) : ctx.emit("done"),
  });
  const reader = (ctx: Context<{ type: "check" }>) => ({
    onStart: () => ctx.setTimer("begin", 1_000),
    onTimer: () => ctx.send("server", { type: "check" }),
  });
  return clusterOf({ server, holder, writer, reader });
}

const lastReport: Monitor<unknown> = {
  name: "the last report",
  watches: ["emit"],
  initial: () => null,
  observe: (last, event) => (event.kind === "emit" ? event.observation : last),
};
const remembers = always("the hold is remembered", lastReport, (last) => last === "forgotten" && "the hold is gone");

const openWork: NonNullable<SimulateOptions["openWork"]> = {
  name: "the hold",
  needs: ({ from }) => from === "holder",
  servers: ["server"],
  writer: "writer",
  endsHistory: ({ kind }) => kind === "emit",
  reader: "reader",
};

const holdOpen = (design: Design) => simulateHere(createShop(design), { openWork, always: [remembers] });
const blamesCompaction = { compaction: "while-open", compactedBy: "server" };
const isHold = ({ type }: Entry) => type === "hold";
const hold: Entry = { type: "hold", id: openId };

/** Compacts after every tenth sale, and keeps the hold unless it's told to drop it at that sale. */
const compacting = (dropsHold: (id: number) => boolean): Design => ({
  afterSale: (log, id) => {
    if (id > 0 && id % 10 === 0) log.compact(dropsHold(id) ? [] : [hold]);
  },
});

describe("work that stays open during a long history", () => {
  it("survives in a server that never compacts, or whose compactions keep it", async () => {
    for (const design of [{}, compacting(() => false)]) {
      const { outcome, coverage } = await holdOpen(design);
      expect(outcome).toBe("held");
      expect(coverage.faults.crashes).toBeGreaterThan(0);
    }
  });

  it.each([
    ["every compaction", (id: number) => id >= 10, 1],
    ["the first compaction, which the next one repairs", (id: number) => id === 10, 1],
    ["the last compaction", (id: number) => id === 30, 3],
  ])("is found to be lost by %s, in a run that has no later one", async (_, dropsHold, compactions) => {
    const { violation } = await holdOpen(compacting(dropsHold));

    expect(violation?.trace.violation?.data).toEqual(blamesCompaction);
    const effects = violation?.trace.steps.flatMap((step) => step.effects) ?? [];
    expect(effects.filter(({ kind }) => kind === "compact")).toHaveLength(compactions);
  });

  it("is found to be lost by a crash between a compaction and the write that restores it", async () => {
    const afterSale: Design["afterSale"] = (log, id) => {
      if (id !== 10) return;
      log.compact([]);
      log.force(hold);
    };
    expect((await holdOpen({ afterSale })).outcome).toBe("violated");
  });

  it("is found to be lost by a recovery that compacts a long log", async () => {
    const recover: Design["recover"] = (log) => {
      const records = [...log.records];
      if (records.length > 20) log.compact(records.filter((record) => !isHold(record)));
      return records;
    };
    expect((await holdOpen({ recover })).violation?.trace.violation?.data).toEqual(blamesCompaction);
  });

  it("is found to be lost by a recovery that reads only the end of the log, and no compaction is blamed", async () => {
    const { violation } = await holdOpen({ recover: (log) => log.records.slice(-20) });
    expect(violation?.sentence).toBe("the hold is gone");
  });

  it("blames no compaction if a restart loses it even without one", async () => {
    const { violation } = await holdOpen({ ...compacting(() => false), recover: () => [] });
    expect(violation?.sentence).toBe("the hold is gone");
  });
});

describe("directed restarts", () => {
  const countCrashes = async (design: Design, directedRestarts: NonNullable<SimulateOptions["directedRestarts"]>) => {
    const faults = { ...calm, outage: constant(0.5) };
    const { coverage } = await simulateHere(createShop(design), { faults, directedRestarts });
    return coverage.faults.crashes;
  };

  it("follow ever fewer compactions of a server that compacts in every step", async () => {
    const afterSale = (log: Log) => log.compact([]);
    // After compactions 1, 2, 3, 4, 8 and 16 of 31.
    expect(await countCrashes({ afterSale }, { servers: ["server"] })).toBe(6);
  });

  it("follow the chosen effects", async () => {
    const after = (effect: { kind: string; record?: unknown }) => Object(effect.record).id === 7;
    expect(await countCrashes({}, { servers: ["server"], after })).toBe(1);
  });
});
