import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { daysLate, isPast } from "../src/read/time-zones.ts";

const here = process.env["TZ"];
const computerIn = (zone: string) => void (process.env["TZ"] = zone);
beforeEach(() => computerIn("UTC"));
afterEach(() => {
  if (here === undefined) delete process.env["TZ"];
  else process.env["TZ"] = here;
});

describe("a late day ends at the deadline's local time of day", () => {
  // Berlin's clocks went back on 25 October 2026, and forward on 29 March.
  it.each([
    ["2026-10-24T18:00:00+02:00", "2026-10-25T17:30:00+01:00", 1],
    ["2026-10-24T18:00:00+02:00", "2026-10-25T18:00:01+01:00", 2],
    ["2026-10-20T18:00:00+02:00", "2026-10-27T17:59:59+01:00", 7],
    ["2026-03-28T18:00:00+01:00", "2026-03-29T18:00:00+02:00", 1],
    ["2026-03-28T18:00:00+01:00", "2026-03-29T18:30:00+02:00", 2],
    ["2026-12-01T18:00:00+01:00", "2026-12-01T18:00:01+01:00", 1],
  ])("due %s, handed in %s: %i", (due, handedIn, days) => {
    expect(daysLate(due, handedIn, "Europe/Berlin")).toBe(days);
    computerIn("Europe/Berlin");
    expect(daysLate(due, handedIn, undefined)).toBe(days);
  });

  it("without a known time zone, the student gets the extra hour of a clock change", () => {
    expect(daysLate("2026-10-24T18:00:00+02:00", "2026-10-25T17:30:00+01:00", undefined)).toBe(1);
    expect(daysLate("2026-03-28T18:00:00+01:00", "2026-03-29T18:30:00+02:00", undefined)).toBe(1);
    expect(daysLate("2026-10-24T18:00:00+02:00", "2026-10-25T17:30:00+01:00", "Africa/Maputo")).toBe(2);
  });
});

it.each([
  [0.5, "2026-12-02T05:59:59+01:00", false],
  [0.5, "2026-12-02T06:00:01+01:00", true],
  [1, "2026-12-02T18:00:00+01:00", false],
  [1.5, "2026-12-03T05:00:00+01:00", false],
  [1.5, "2026-12-03T07:00:00+01:00", true],
])("%f days after 1 December, 18:00, %s is too late: %s", (days, handedIn, isLate) => {
  expect(isPast("2026-12-01T18:00:00+01:00", days, handedIn, "Europe/Berlin")).toBe(isLate);
});
