/**
 * A retry loop that doesn't await its pause is graded on a small budget, and its report begins with that slip.
 *
 * @module-tag thorough
 */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { folderWith, sampleForGate } from "@workbook/test-kit";
import { expect, it } from "vitest";
import { inThisProcess } from "./command.ts";

/** Grades one requirement of a reference after an edit. Returns the report without its line breaks. */
async function grade(id: string, requirement: string, file: string, [before, after]: [string, string]) {
  const folder = folderWith({});
  cpSync(join(root, "solutions", id, "src"), folder, { recursive: true });
  writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(before, after));

  const { out } = await inThisProcess("grade", id, "--submission", folder, "--requirement", requirement);
  return out.replace(/\s+/g, " ");
}

it("with full marks, the slip comes before each note on slowness, and nothing says that all is well", async () => {
  const edit: [string, string] = ["await this.ctx.sleep", "this.ctx.sleep"];
  const report = await grade("11-saga-compensation", "log", "coordinator.ts", edit);

  expect(report).toMatch(/Likely slip.*longer than usual.*5 of 5 points.*Likely slip.*tested, not proved/);
  expect(report).toMatch(/starts a ctx.sleep \(coordinator.ts:\d+\) before its earlier ones have ended/);
  expect(report).not.toContain("need to change");
});

it("a search in which sleeps pile up stops early, and the goal that they starve still fails", async () => {
  const loop = "for (;;) { await this.poll(); void this.ctx.sleep(pauseMs); }";
  const report = await grade("17-outbox", "late-commit", "relay.ts", ["await this.poll();", loop]);

  const [, states = ""] = / 0 of 14 points, ([\d,]+) states/.exec(report) ?? [];
  expect(states, report).not.toBe("");
  expect(Number(states.replaceAll(",", ""))).toBeLessThan(20_000);
});

const places = ["onTimer(timer: string): void {", "else this.inquire();", "onInquiry(from: NodeId): void {"];
for (const [cases, options] of sampleForGate(places, (line) => line.startsWith("onInquiry")))
  it.each(cases)(
    "a watchdog that piles up after `%s` is named, and nothing says that all is well",
    options,
    async (line) => {
      const edit: [string, string] = [line, `${line} void this.ctx.sleep(5000).then(() => console.warn("slow"));`];
      const report = await grade("02-coordinator-recovery", "constant-vote", "participant.ts", edit);

      expect(report).toMatch(/starts a ctx.sleep \(participant.ts:\d+\) before its earlier ones/);
      expect(report).toMatch(/5 of 5 points.*sleeps pile up \(participant.ts:\d+\)/);
      expect(report).not.toContain("need to change");
    },
  );
