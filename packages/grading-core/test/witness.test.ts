/**
 * A directed run goes on until it has seen its witness, and a requirement says what it didn't check.
 *
 * @module-tag thorough
 */
import { type Context, defineCluster, eventually, type Monitor, type NodeId } from "@workbook/harness";
import { calm, constant, type Witness } from "@workbook/simulator";
import { expect, it } from "vitest";
import type { RequirementBody } from "../src/requirements/test-case.ts";
import { createGrader, expectResult } from "./support.ts";

type Params = { readonly maxRefusals?: number };

/** Asks until it's served, or has been refused too often. */
function createClient(ctx: Context, { maxRefusals = Infinity }: Params) {
  let refusals = 0;
  const ask = () => ctx.send("server", { type: "ask" });
  return {
    onStart: ask,
    onTimer: ask,
    onBusy() {
      refusals++;
      if (refusals < maxRefusals) ctx.setTimer("retry", 100);
    },
    onServed: () => ctx.emit("done"),
  };
}

/** Is busy until it has heard from the disk. */
function createServer(ctx: Context) {
  let isReady = false;
  return {
    onAsk(from: NodeId) {
      ctx.send(from, { type: isReady ? "served" : "busy" });
      if (!isReady) ctx.send("disk", { type: "load" });
    },
    onLoaded() {
      isReady = true;
    },
  };
}

const service = defineCluster("service", (params: Params) => ({
  nodes: {
    client: (ctx) => createClient(ctx, params),
    server: createServer,
    disk: (ctx) => ({ onLoad: (from: NodeId) => ctx.send(from, { type: "loaded" }) }),
  },
  inFlightCap: 8,
}));

const emits: Monitor<boolean> = { name: "emits", watches: ["emit"], initial: () => false, observe: () => true };
const goals = { eventually: [eventually("done", emits, (isDone) => isDone)] };
const grade = createGrader(service);

const refusal: Witness = {
  name: "a refusal",
  matches: (event) => event.kind === "deliver" && Object(event.message).type === "busy",
  times: 5,
  exceedsCounts: true,
};

function withUnreachableDisk(params: Params, faultsMs = 1e9): RequirementBody {
  const faults = { ...calm, drop: { "server->disk": 1 }, exact: true };
  const options = { seeds: 1, latency: constant(1), faults, faultsMs, witness: refusal, shrinkingEvents: 0, ...goals };
  return async ({ simulate }) => expectResult(await simulate(service(params), options)).toHold();
}

function withPauses(params: Params, refusals: readonly string[]): RequirementBody {
  const exempt = { drops: "None.", duplicates: "None.", crashes: "None." };
  return async ({ outlast }) => expectResult(await outlast(service(params), { ...goals, exempt, refusals })).toHold();
}

it("faults end as soon as the witness has been seen often enough", async () => {
  const { status, unchecked, transitions } = await grade(withUnreachableDisk({}));
  expect({ status, unchecked }).toEqual({ status: "passed", unchecked: undefined });
  expect(transitions).toBeLessThan(30);
});

it("a witness is repeated more often than any count in the code", async () => {
  const body = withUnreachableDisk({ maxRefusals: 40 });
  expect((await grade(body)).status).toBe("passed");
  expect((await grade(body, { capacities: [40] })).status).toBe("failed");
});

it("a witness that isn't reached is reported, and costs no points", async () => {
  const { points, unchecked, notes, coverage } = await grade(withUnreachableDisk({}, 50), { capacities: [40] });
  expect(points).toBe(1);
  expect(unchecked).toEqual([{ code: "witness-not-reached", witness: "a refusal", seen: 2, needed: 43 }]);
  expect(notes).toMatchInlineSnapshot(`
    [
      "not checked: a refusal occurred only 2 of the 43 times planned.",
    ]
  `);
  expect(coverage).toContain(notes[0]);
});

it("a pause that keeps a request refused outlasts every count", async () => {
  const constants = { capacities: [40] };
  expect((await grade(withPauses({ maxRefusals: 40 }, []), constants)).status).toBe("passed");
  expect((await grade(withPauses({ maxRefusals: 40 }, ["busy"]), constants)).status).toBe("failed");
  expect(await grade(withPauses({}, ["busy"]), constants)).toMatchObject({ status: "passed", unchecked: undefined });
});

it("only the reference has to send the refusals that a requirement names", async () => {
  const body = withPauses({}, ["locked"]);
  expect((await grade(body)).unchecked).toBeUndefined();
  expect((await grade(body, { target: { kind: "solution" } })).unchecked).toMatchObject([
    { code: "witness-not-reached" },
  ]);
});

it("a count that no long fault exceeds is reported, unless it's large enough to mean never", async () => {
  const body = withPauses({}, ["busy"]);
  expect(await grade(body, { capacities: [100_000] })).toMatchObject({
    points: 1,
    unchecked: [{ code: "count-not-exceeded", count: 100_000 }],
  });
  expect((await grade(body, { capacities: [2 ** 32] })).unchecked).toBeUndefined();
});
