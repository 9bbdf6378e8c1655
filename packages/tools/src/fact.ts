/** Facts that the project promises about itself, and their report. */
import type { Fact } from "@workbook/grading/run";
import { say } from "./screen.ts";

export type { Fact };

/** The results of one package or exercise. */
export interface Group {
  readonly name: string;
  readonly facts: readonly Fact[];
  /** A name for each skipped test. Tests that were skipped together may share one. */
  readonly skipped?: readonly string[];
}

/** Counts the facts that hold and those that do not. */
export class Tally {
  private passed = 0;
  private failed = 0;
  private skipped = 0;

  /** Counts a fact and reports it: in one line if it holds, or else with the reason. */
  add({ name, ok, detail }: Fact): void {
    this.addCounts(ok ? 1 : 0, ok ? 0 : 1);
    say(`${ok ? "✓" : "✗"} ${name}${ok || !detail ? "" : indented(detail)}`);
  }

  /** Counts a group and reports it in one line. Only failures and skipped tests are listed below it. */
  addGroup({ name, facts, skipped = [] }: Group): void {
    const failures = facts.filter(({ ok }) => !ok);
    const passed = facts.length - failures.length;
    const counts = Object.entries({ passed, failed: failures.length, skipped: skipped.length })
      .filter(([, count]) => count > 0)
      .map(([outcome, count]) => `${count} ${outcome}`);
    if (counts.length === 0) return;
    say(`${failures.length > 0 ? "✗" : passed > 0 ? "✓" : "↓"} ${name}: ${counts.join(", ")}`);
    for (const title of new Set(skipped)) say(`  ↓ skipped: ${title}`);
    for (const failure of failures) this.add(failure);
    this.addCounts(passed, 0);
    this.skipped += skipped.length;
  }

  /** Notes a number of facts at once. */
  addCounts(passed: number, failed: number): void {
    this.passed += passed;
    this.failed += failed;
  }

  /** Prints the line that ends a run, and sets the exit code. A run in which nothing passed has failed too: nothing ran. */
  close(): void {
    say(`${this.passed} passed, ${this.failed} failed${this.skipped > 0 ? `, ${this.skipped} skipped` : ""}`);
    if (this.failed > 0 || this.passed === 0) process.exitCode = 1;
  }
}

function indented(text: string): string {
  return `\n${text}`.replaceAll("\n", "\n    ");
}
