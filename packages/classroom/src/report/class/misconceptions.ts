/**
 * Renders a task's misconceptions. A misconception is one cause of failure, such as a broken rule of the lesson, with
 * the students who have it. It gets a tab for each cluster of similar failing runs (see `../clusters.ts`).
 */
import { isDeepStrictEqual } from "node:util";
import { plural } from "@workbook/harness/internal";
import type { Cluster } from "../clusters.ts";
import { renderCodeSpans } from "../markup.ts";
import { type Html, html, type Report, reviewLink, studentLinks } from "../page.ts";
import { formatClassCommand, renderCommand, renderPanels, renderRun, renderTabBar } from "../widgets.ts";
import type { Misconception, TaskSummary } from "./summary.ts";

export function renderMisconceptions({ task, misconceptions }: TaskSummary, report: Report): Html | false {
  return (
    misconceptions.length > 0 &&
    html`<h3>Misconceptions</h3>
<p><a href="debrief/${task}.html"><b>Open the debrief</b></a> to show these in class, without names or grades.</p>
<p class="muted">One bug can break several rules, so a student can be in several of these.</p>
${misconceptions.map((misconception) => renderMisconception(misconception, report))}`
  );
}

function renderMisconception({ id, label, students, records }: Misconception, report: Report): Html {
  const clusters = report.clusters.filter(({ example }) => records.has(example));
  const tabs = clusters.map((cluster, index) => ({
    id: `cluster-${cluster.name}`,
    label: `Run ${index + 1}`,
    body: renderCluster(cluster, students, report),
    classes: "optional",
  }));
  const hasComment = clusters.some(({ comment }) => comment);

  return html`<details class="misconception" id="${id}"><summary><b>${plural(students.length, "student")}</b>
<h4>${renderCodeSpans(label)}</h4>${hasComment && html` <span class="muted">commented</span>`}</summary>
<p class="names">${studentLinks(report.data, students, id)}</p>
${clusters.length > 1 && [renderCommentCommand(clusters, report), renderTabBar("Runs", tabs)]}
${renderPanels(tabs)}</details>`;
}

function renderCluster(cluster: Cluster, listed: readonly string[], report: Report): Html {
  const { name, students, requirements, comment } = cluster;
  const { exercise, message, run } = cluster.example;
  const names = isDeepStrictEqual(students, listed)
    ? "all of these students"
    : studentLinks(report.data, students, exercise);

  return html`<section id="${name}"><div><p class="verdict">${message}</p><p class="remarks muted"></p>
<ul>${[...requirements].map(([id, title]) => html`<li>${reviewLink(report, exercise, id) ?? id}: ${title}</li>`)}</ul>
<p class="names muted">cluster <code>${name}</code>: ${names}</p>
${comment && html`<p class="comment">${comment}</p>`}${renderCommentCommand([cluster], report)}</div>
${renderRun(run, message)}</section>`;
}

function renderCommentCommand(clusters: readonly Cluster[], report: Report): Html {
  const students = plural(new Set(clusters.flatMap(({ students }) => students)).size, "student");
  const command = formatClassCommand(report, `--cluster ${clusters.map(({ name }) => name).join(",")} --comment "…"`);
  return html`<p class="muted">To comment on ${clusters.length === 1 ? "this failure" : "all of these runs"},
for ${students}:</p>${renderCommand(command)}`;
}
