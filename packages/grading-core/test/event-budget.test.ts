/**
 * Random runs have a budget of events. Running out of it costs no points, and the record says what was left out.
 *
 * @module-tag thorough
 */
import { always, type Context, decisions, defineCluster } from "@workbook/harness";
import { calm, constant } from "@workbook/simulator";
import { expect, it } from "vitest";
import { createGrader, expectResult } from "./support.ts";

const poller = defineCluster("poller", ({ abortsAfter }: { abortsAfter: number }) => ({
  nodes: {
    client(ctx: Context) {
      let polls = 0;
      const poll = () => {
        if (++polls === abortsAfter) ctx.decide("abort");
        ctx.setTimer("poll", 0.01);
      };
      return { onStart: poll, onTimer: poll };
    },
  },
  inFlightCap: 1,
}));

function fuzzPoller(abortsAfter: number) {
  const noAbort = always("no abort", (view) => decisions(view).length > 0 && "aborted");
  const scenarios = { polling: () => ({ cluster: poller({ abortsAfter }), always: [noAbort] }) };
  return createGrader(poller)(async ({ fuzz }) => {
    expectResult(await fuzz({ clusters: 1, scenarios, faults: calm, latency: constant(1) })).toHold();
  });
}

it("fuzzing stops within its budget if the code polls without a pause", async () => {
  const { status, unchecked, searches } = await fuzzPoller(0);
  expect({ status, unchecked }).toEqual({ status: "passed", unchecked: [{ code: "runs-skipped", skipped: 58 }] });
  expect(searches[0]?.seen).toBe(13 * 25_000);
});

it("a bug of such code still fails it", async () => {
  expect(await fuzzPoller(20)).toMatchObject({ status: "failed", message: expect.stringContaining("aborted") });
});

const sleeper = defineCluster("sleeper", () => ({
  nodes: {
    client: (ctx: Context) => ({
      async onStart() {
        while (true) await Promise.race([ctx.sleep(1), ctx.sleep(60_000)]);
      },
    }),
  },
  inFlightCap: 1,
}));

it("a simulated run ends once sleeps have piled up", async () => {
  const { status, unchecked, searches } = await createGrader(sleeper)(async ({ simulate }) => {
    expectResult(await simulate(sleeper({}), { seeds: 2, faults: calm, latency: constant(1) })).toHold();
  });
  expect({ status, unchecked }).toEqual({ status: "passed", unchecked: [{ code: "runs-skipped", skipped: 2 }] });
  expect(searches[0]?.seen).toBeLessThan(2_100);
});

const echo = defineCluster("echo", () => ({
  nodes: {
    client(ctx: Context<{ type: "log"; items: number[] }>) {
      const send = () => ctx.send("client", { type: "log", items: Array.from({ length: 1_050 }, () => 0) });
      return { onStart: send, onLog: send };
    },
  },
  inFlightCap: 2,
}));

it("long lists in messages use up the budget sooner", async () => {
  const { status, searches } = await createGrader(echo)(async ({ simulate }) => {
    expectResult(await simulate(echo({}), { seeds: 2, faults: calm, latency: constant(1) })).toHold();
  });
  expect(status).toBe("passed");
  expect(searches[0]?.seen).toBeLessThan(2_000);
});
