/**
 * A requirement's searches and random runs share a budget, and running out of it fails nobody.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, none, sometimes } from "@workbook/harness";
import { expect, it } from "vitest";
import { WorkBudget } from "../src/limits/work-budget.ts";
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

function spendBudget() {
  const { budget } = currentLog()!;
  for (const account of ["searches", "wasted", "runs: short"] as const) budget.charge(account, 1e9);
  return budget;
}

/** Grades a few searches of which none can finish, when earlier ones have left nothing of the budget for searches. */
async function gradeWithoutBudget(failsAt: number) {
  const work: { readonly searched: number; readonly steps: number }[] = [];
  const record = await grade(async ({ explore }) => {
    const budget = spendBudget();

    for (let search = 0; search < 2; search++) {
      const conditions = { network: "multiset", faults: none, always: [noDecision] } as const;
      expectResult(await explore(logging({ failsAt }), conditions)).toHold();
      work.push({ searched: budget.searched - 1e9, steps: budget.spent("runs: short") - 1e9 });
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

type LockParams = { readonly digits: string; readonly needsRestart?: boolean; readonly isIdle?: boolean };

/** Decides only if its timers fire in one order, which a random run is unlikely to take. */
const combinationLock = defineCluster("lock", ({ digits, needsRestart = false, isIdle = false }: LockParams) => ({
  inFlightCap: 1,
  nodes: {
    node: (ctx: Context) => ({
      dialed: "",
      onStart: () => (needsRestart === ctx.restarted ? setTimers(ctx) : undefined),
      onTimer(this: { dialed: string }, name: string) {
        this.dialed += name;
        if (!isIdle) ctx.emit("dialed");
        if (this.dialed === digits) ctx.decide("commit");

        if (this.dialed.length < digits.length) return setTimers(ctx);
        for (const timer of ["a", "b"]) ctx.cancelTimer(timer);
      },
    }),
  },
}));

function gradeLock(params: LockParams) {
  const faults = params.needsRestart ? { ...none, crashes: 1, restarts: 1 } : none;
  const goal = sometimes("an open lock", ({ nodes }) => nodes.some(({ decision }) => decision));
  return createGrader(combinationLock)(async ({ explore }) => {
    spendBudget();
    expectResult(await explore(combinationLock(params), { network: "multiset", faults, sometimes: [goal] })).toHold();
  });
}

it.each([
  ["needs no fault", false],
  ["needs a crash", true],
])("a rare goal that %s is found after the budget is spent", async (_, needsRestart) => {
  const { status, unproved } = await gradeLock({ digits: "abbabaabbab", needsRestart });
  expect({ status, unproved }).toEqual({ status: "passed", unproved: expect.not.stringContaining("an open lock") });
});

it("a goal that no run reaches fails after the budget is spent, with a run", async () => {
  expect(await gradeLock({ digits: "abbabaabbac" })).toMatchObject({ status: "failed", run: expect.anything() });
});

it("a goal among too many states costs no points, and the note names it", async () => {
  const record = await gradeLock({ digits: "abbab".repeat(6) });
  expect(record).toMatchObject({ status: "passed", unproved: expect.stringContaining('"an open lock"') });
});

it("code that only sets timers fails, however many states it has", async () => {
  expect(await gradeLock({ digits: "c".repeat(30), isIdle: true })).toMatchObject({ status: "failed" });
});

it("a lower scale reduces the side budgets too", () => {
  const budget = new WorkBudget(0.1);
  expect(budget.for("countdowns").allowSearch()).toBe(new WorkBudget().for("countdowns").allowSearch() / 10);
});
