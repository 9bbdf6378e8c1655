/**
 * Lays out a failure for a window: always its run, the lines of one event, its verdict and its rule, and the rest of
 * the report as far as there's room. Further events get the lines that are left.
 */
import { CompactRun, type FittedRun } from "@workbook/diagram/compact";
import { describeSetup } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading";
import { type FixFeedback, listCauseLines, type ShownFailure } from "@workbook/grading/feedback";
import { sum } from "@workbook/grading-core";
import { bold, dim, red, yellow } from "../colours.ts";
import { headingText, listByStatus, sameCauseLines, slipLines } from "../grade-text.ts";
import { paint } from "../run-diagram.ts";
import { type Size, wrapLines } from "../terminal/screen.ts";

export interface FailureReport {
  readonly feedback: FixFeedback;
  /** The exercise's whole grade; absent while that is still running. */
  readonly records?: readonly RequirementRecord[] | undefined;
  /** True if the requirements and the score have been printed already. */
  readonly hasSummaryAbove?: boolean;
  /** What the learner must see whatever else is left out, such as a type error. */
  readonly warnings?: readonly string[] | undefined;
}

/** The optional parts of the screen, in the order in which they're dropped to make room for the run. */
const extras = ["spacing", "requirements", "setup", "score"] as const;
type Extra = (typeof extras)[number];

/** The lines that one paragraph may take. The full report has the rest. */
const maxLines = { verdict: 4, note: 3, warning: 3 };

/** A failure that can be drawn at any size. */
export class FailureScreen {
  readonly run: CompactRun | undefined;
  private readonly report: FailureReport;
  private readonly failure: ShownFailure;

  /** @param replayed the failure's run, with the lines that its events ran */
  constructor(report: FailureReport, replayed?: CompactRun) {
    this.report = report;
    this.failure = report.feedback.failure;
    const { run } = this.failure.record;
    this.run = replayed ?? (run && new CompactRun(run));
  }

  /** Shows as many extras as fit without shortening the run, or reducing its diagram (a lane per node) to a list. */
  draw(size: Size): string {
    const bare = this.drawWith(new Set(), size);
    for (let dropped = 0; bare.isWhole && dropped < extras.length; dropped++) {
      const { lines, isWhole, hasLanes } = this.drawWith(new Set(extras.slice(dropped)), size);
      const keepsLanes = hasLanes || !bare.hasLanes;
      if (isWhole && keepsLanes && lines.length <= size.rows) return lines.join("\n");
    }
    return bare.lines.join("\n");
  }

  private drawWith(shown: ReadonlySet<Extra>, { columns, rows }: Size): FittedRun {
    const gap = shown.has("spacing") ? [""] : [];
    const above = [...this.drawHeading(shown, columns), ...gap];
    const closing = this.drawClosing(shown, columns);
    const below = [
      ...(this.run ? gap : []),
      ...this.drawVerdict(columns),
      ...(closing.length > 0 ? gap : []),
      ...closing,
      ...gap,
    ];

    const noRun = { lines: [], isWhole: true, hasEveryEvent: true, hasLanes: false };
    const run = this.run?.draw(columns, rows - above.length - below.length, paint) ?? noRun;
    return { ...run, lines: [...above, ...run.lines, ...below] };
  }

  private drawHeading(shown: ReadonlySet<Extra>, columns: number): string[] {
    const { exercise, run } = this.failure.record;
    const { records, hasSummaryAbove, warnings = [] } = this.report;
    const { aside } = this.failure;
    const points = records && (hasSummaryAbove || !shown.has("score")) ? `${describePoints(records)}. ` : "";
    const titles = [`${bold(exercise)}  ${points}`, points].map((start) => start + headingText(this.failure));
    const title = titles.find((one) => wrapLines(one, columns).length === 1) ?? titles.at(-1)!;
    const setup = run && shown.has("setup") ? describeSetup(run) : [];

    return [
      ...clipLines(title, columns, 1),
      ...(aside ? wrapLines(aside, columns) : []),
      ...[...slipLines(this.failure), ...warnings.map(yellow)].flatMap((text) =>
        clipLines(text, columns, maxLines.warning),
      ),
      ...setup.flatMap(({ topic, text }) => wrapLines(dim(`${topic}: ${text}`), columns)),
    ];
  }

  private drawVerdict(columns: number): string[] {
    const { record } = this.failure;
    const verdict = clipLines(bold(red(record.message)), columns - 2, maxLines.verdict);
    // Slips are in the heading, and a hint waits until the learner asks for it.
    const advice = listCauseLines(this.failure)
      .filter(({ kind }) => kind !== "slip" && kind !== "hint")
      .map(({ label, text }) => `${bold(label)} ${text}`);

    return [
      ...verdict.map((line, index) => `${index === 0 ? bold(red("✗")) : " "} ${line}`),
      ...advice.flatMap((text) => wrapLines(`  ${text}`, columns)),
      ...record.notes.slice(0, 1).flatMap((note) => clipLines(`  ${dim(note)}`, columns, maxLines.note)),
    ];
  }

  private drawClosing(shown: ReadonlySet<Extra>, columns: number): string[] {
    const { records, feedback, hasSummaryAbove } = this.report;
    if (!records || hasSummaryAbove) return [];

    const { position } = feedback;
    const score = `${bold(`${describePoints(records)}.`)} ${position?.warning ?? ""}`.trimEnd();
    const lines = [
      ...(shown.has("requirements") ? [...sameCauseLines(this.failure), ...listByStatus(records)] : []),
      ...(shown.has("score") ? [score] : []),
    ];
    return lines.flatMap((line) => wrapLines(line, columns));
  }
}

export function describePoints(records: readonly RequirementRecord[]): string {
  return `${sum(records, ({ points }) => points)} of ${sum(records, ({ outOf }) => outOf)} points`;
}

function clipLines(text: string, columns: number, count: number): string[] {
  const lines = wrapLines(text, columns);
  if (lines.length <= count) return lines;

  const kept = wrapLines(text, columns - 2).slice(0, count);
  return kept.with(-1, `${kept.at(-1)} …`);
}
