/** Renders a task's two bar charts. Each bar is a link that filters the roster. */
import { plural } from "@workbook/harness/internal";
import { joinParts } from "../../feedback/results-files.ts";
import { roundPoints } from "../../grade/make-gradebook.ts";
import { renderCodeSpans } from "../markup.ts";
import { type Html, type HtmlValue, html } from "../page.ts";
import type { StudentGroup, TaskSummary } from "./summary.ts";

export function renderCharts(summary: TaskSummary): Html {
  const { scores, steps } = summary;
  return html`<div class="charts">
<div><h3>Scores</h3><p class="muted">${describeScores(summary)}</p>
<div class="columns">${renderBars(scores, ({ from }) => from)}</div></div>
<div><h3>Where students stopped</h3><p class="muted">The first step that doesn't pass.</p>
<div class="rows">${renderBars(steps, ({ label }) => renderCodeSpans(label))}</div></div></div>`;
}

function describeScores({ grades, standings, late, worth }: TaskSummary): string {
  const points = grades
    .flatMap(({ status, final }) => (status === "graded" ? final : []))
    .sort((left, right) => left - right);
  if (points.length === 0) return "No work has been graded yet.";

  const average = (values: number[]) => values.reduce((sum, value) => sum + value) / values.length;
  const middle = points.slice(Math.ceil(points.length / 2) - 1, Math.floor(points.length / 2) + 1);
  const emptyCount = standings.length - grades.length;
  return joinParts(
    " · ",
    `${points.length} graded: median ${roundPoints(average(middle))} of ${worth}`,
    `mean ${average(points).toFixed(1)}`,
    late.students.length > 0 && `${late.students.length} late`,
    emptyCount > 0 && `${emptyCount} without a grade`,
  );
}

function renderBars<Group extends StudentGroup>(
  groups: readonly Group[],
  labelOf: (group: Group) => HtmlValue,
): Html[] {
  const largest = Math.max(...groups.map(({ students }) => students.length));
  return groups.map((group) => {
    const count = group.students.length;
    const label = html`<span>${labelOf(group)}</span>`;
    if (count === 0) return html`<div class="muted">${label} <b>0</b></div>`;

    const name = `${group.label}: ${plural(count, "student")}`;
    return html`<a href="#roster" data-filter="${group.id}" title="${name}">${label}
<i style="--share:${(count / largest).toFixed(3)}"></i> <b>${count}</b></a>`;
  });
}
