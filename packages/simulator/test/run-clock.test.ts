/** The clock that monitors read in a simulation. */
import { always, type Context, type Monitor } from "@workbook/harness";
import { expect, it } from "vitest";
import { calm, constant, type Swarm } from "../src/index.ts";
import { clusterOf, simulateHere } from "./support/toy.ts";

const alarm = clusterOf({
  alarm: (ctx: Context) => ({ onStart: () => ctx.setTimer("ring", 100), onTimer: () => ctx.emit("ring") }),
});

/** The distinct readings of the clock when the alarm rings. */
async function readClock(faults: Partial<Swarm>): Promise<Set<string>> {
  const readings = new Set<string>();
  const monitor: Monitor<null> = {
    name: "readings",
    watches: ["emit"],
    initial: () => null,
    observe: (state) => state,
    observeTimed(state, { node }, clock) {
      readings.add(`at ${clock.nowMs}, punctual since ${clock.punctualSinceMs(node)}`);
      return state;
    },
  };

  const reader = always("reads the clock", monitor, () => false);
  await simulateHere(alarm, { seeds: 20, faults: { ...calm, outage: constant(30), ...faults }, always: [reader] });
  return readings;
}

it("a node without faults is punctual from its start", async () => {
  expect(await readClock({})).toEqual(new Set(["at 100, punctual since 0"]));
});

it.each([
  ["a pause", { pause: 1 }, "at 100, punctual since 30"],
  ["a crash", { crash: 1 }, "at 130, punctual since 30"],
  ["a jump of the clock", { sleepMs: 5_000 }, "at 5100, punctual since 5100"],
])("%s holds a node up", async (_, faults, reading) => {
  expect(await readClock(faults)).toContain(reading);
});
