import { expect, it } from "vitest";
import { computeLateness, roundPoints } from "../src/grade/make-gradebook.ts";
import type { ClassSettings } from "../src/index.ts";

const task = "01-two-phase-commit";

function settingsWith(worth: number, due: string, late: Partial<ClassSettings["late"]>): ClassSettings {
  return {
    schema: "workbook.class/1",
    name: "DS",
    timeZone: "Europe/Berlin",
    tasks: { [task]: { worth, due } },
    late: { graceMinutes: 0, percentADay: 0, ...late },
  };
}

/** Counts points in the scale of the task, as a gradebook does. */
function finalOf(points: number, worth: number, late: Partial<ClassSettings["late"]>, handedIn: string): number {
  const settings = settingsWith(worth, "2026-12-01T18:00:00+01:00", late);
  const { penalty } = computeLateness(task, { handedIn }, points, settings);
  return roundPoints(((points - penalty) / 100) * worth);
}

it.each([
  // 95 points without 2.5% are 92.625, and a fifth of that is 18.525.
  [95, 20, 2.5, 18.53],
  [0.5, 200, 5, 0.95],
  // A computer takes 3.625 for a little less.
  [29, 12.5, 0, 3.63],
  [80, 20, 10, 14.4],
])("%f of 100 points, for a task worth %f, with a cost of %f a day, count %f", (points, worth, cost, final) => {
  expect(finalOf(points, worth, { percentADay: cost }, "2026-12-01T20:00:00+01:00")).toBe(final);
});

it("a class can close a fraction of a day after the deadline, and later work gets no points", () => {
  expect(finalOf(80, 20, { closedAfterDays: 0.5 }, "2026-12-02T05:00:00+01:00")).toBe(16);
  expect(finalOf(80, 20, { closedAfterDays: 0.5 }, "2026-12-02T07:00:00+01:00")).toBe(0);
});

it.each([
  ["2026-12-01T23:59:59+01:00", 0],
  ["2026-12-02T00:00:00+01:00", 1],
  ["2026-12-02T23:59:30+01:00", 1],
  ["2026-12-03T00:00:00+01:00", 2],
])("a deadline at 23:59 means the end of the day, so work from %s is %i days late", (handedIn, days) => {
  const settings = settingsWith(100, "2026-12-01T23:59:00+01:00", {});
  expect(computeLateness(task, { handedIn }, 100, settings).lateDays).toBe(days);
});

it("the penalty stops at its cap, but work after the closing day still gets no points", () => {
  const late = { percentADay: 10, maxPercent: 25, closedAfterDays: 5 };
  const finals = ["03", "05", "09"].map((day) => finalOf(100, 20, late, `2026-12-${day}T12:00:00+01:00`));
  expect(finals).toEqual([16, 15, 0]);
});
