/**
 * A requirement's searches and random runs share a budget, and running out of it fails nobody.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, none } from "@workbook/harness";
import { expect, it } from "vitest";
import { currentLog } from "../src/searches/search-log.ts";
import { createGrader, expectResult } from "./support.ts";

function setTimers(ctx: Context): void {
  ctx.setTimer("a", 0);
  ctx.setTimer("b", 0);
}

/** Logs which of its two timers has fired, so its states double with each step, and widening can't help. */
const logging = defineCluster("logging", ({ failsAt }: { readonly failsAt: number }) => ({
  inFlightCap: 1,
  nodes: {
    node: (ctx: Context) => ({
      onStart: () => setTimers(ctx),
      onTimer(name: string) {
        ctx.log.force(name);
        if (ctx.log.records.length === failsAt) ctx.decide("abort");
        setTimers(ctx);
      },
    }),
  },
}));

const grade = createGrader(logging);
const noDecision = always("no decision", ({ nodes }) => nodes.some(({ decision }) => decision) && "decided");

/** Grades a few searches of which none can finish, when earlier ones have left nothing of the budget for searches. */
async function gradeWithoutBudget(failsAt: number) {
  const work: { readonly searched: number; readonly steps: number }[] = [];
  const record = await grade(async ({ explore }) => {
    const { budget } = currentLog()!;
    budget.searched = 1e9;
    budget.wasted = 1e9;
    budget.spendSteps("short", 1e9);

    for (let search = 0; search < 2; search++) {
      const conditions = { network: "multiset", faults: none, always: [noDecision] } as const;
      expectResult(await explore(logging({ failsAt }), conditions)).toHold();
      work.push({ searched: budget.searched - 1e9, steps: budget.countSteps("short") - 1e9 });
    }
  });
  return { record, work: work.at(-1) };
}

it("correct code that has used up the budget passes as tested, after little more work", async () => {
  const { record, work } = await gradeWithoutBudget(-1);
  expect(record).toMatchObject({ status: "passed", complete: false, unproved: expect.stringContaining("log of node") });
  expect(work?.searched).toBeLessThan(80_000);
  expect(work?.steps).toBeLessThan(4_000);
});

it.each([3, 40])("a bug after %i steps is found without a budget too", async (failsAt) => {
  expect((await gradeWithoutBudget(failsAt)).record).toMatchObject({ status: "failed" });
});
