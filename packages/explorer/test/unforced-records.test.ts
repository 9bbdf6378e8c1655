/** A verdict names an unforced record only if the run depends on it. */
import {
  always,
  type Context,
  eventually,
  inProcessExecutor,
  type Monitor,
  macrotaskEnvironment,
  none,
  sourceOf,
} from "@workbook/harness";
import { expect, it } from "vitest";
import { checkRun, type ExploreOptions, explore } from "../src/index.ts";
import { clusterOf } from "./support/toy.ts";

const storedRow: Monitor<boolean> = {
  name: "stored row",
  watches: ["stable"],
  initial: () => false,
  observe: (isStored, event) => isStored || (event.kind === "stable" && Object(event.record).type === "row"),
};

const storesTheRow = { faults: none, eventually: [eventually("a stored row", storedRow, (isStored) => isStored)] };
const keepsItsDecision = {
  faults: { ...none, crashes: 1, restarts: 1 },
  always: [always("finality", ({ nodes }) => nodes.some(({ reversed }) => reversed) && "db changed its decision")],
};

/** Searches a single node, and returns the violation once a replay has confirmed its message. */
async function findViolation(onStart: (ctx: Context) => void, search: Omit<ExploreOptions, "network" | "executor">) {
  const cluster = clusterOf({ db: (ctx) => ({ onStart: () => onStart(ctx) }) });
  const executor = inProcessExecutor(sourceOf(cluster), macrotaskEnvironment(setImmediate));
  const options = { network: "multiset", executor, ...search } as const;

  const { violation } = await explore(cluster, options);
  if (!violation) throw new Error("the search found no violation");

  const replayed = await checkRun(cluster, options, { choices: violation.choices, judgesEnd: true });
  expect(replayed).toMatchObject({ sentence: violation.sentence });
  return violation.trace.violation;
}

it("names the buffered record that a goal is waiting for", async () => {
  const violation = await findViolation((ctx) => {
    ctx.log.write({ type: "note" });
    ctx.log.write({ type: "row" });
  }, storesTheRow);

  expect(violation).toMatchObject({ nodes: ["db"], data: { unforced: "buffered", unforcedAt: "db" } });
  expect(violation?.sentence).toContain('the "row" record that db wrote is unforced');
});

it("ignores a buffered record that wouldn't help", async () => {
  const violation = await findViolation((ctx) => ctx.log.write({ type: "note" }), storesTheRow);
  expect(violation?.data?.["unforced"]).toBeUndefined();
});

it("names a lost record that recovery would have used", async () => {
  const violation = await findViolation((ctx) => {
    if (!ctx.restarted) ctx.log.write({ type: "commit" });
    ctx.decide(ctx.restarted && ctx.log.records.length === 0 ? "abort" : "commit");
  }, keepsItsDecision);

  expect(violation?.data).toEqual({ unforced: "lost", unforcedAt: "db" });
});

it("of several lost records, names the one that recovery needs", async () => {
  const violation = await findViolation((ctx) => {
    if (!ctx.restarted) for (const type of ["begin", "commit", "end"]) ctx.log.write({ type });
    ctx.decide(ctx.log.records.length < 2 ? "abort" : "commit");
  }, keepsItsDecision);

  expect(violation?.sentence).toContain('erased an unforced "commit" record');
});

it("ignores a lost record that recovery doesn't read", async () => {
  const violation = await findViolation((ctx) => {
    if (!ctx.restarted) ctx.log.write({ type: "commit" });
    ctx.decide(ctx.restarted ? "abort" : "commit");
  }, keepsItsDecision);

  expect(violation?.data?.["unforced"]).toBeUndefined();
});
