/** A class's report: the files of all pages, and the instructor's first page with points, open decisions, the hardest requirements and misconceptions. */
import { join } from "node:path";
import { classFolder, grouped, writeFolder } from "@workbook/intake";
import { joined } from "../exports/results-files.ts";
import { type ClassData, readClass, type Standing, standingOf, standingsOfGrades } from "../graded-class.ts";
import { type Cluster, clustersOf } from "./clusters.ts";
import { type Html, html, page, picture, type Report, reviewLink, studentLinks, table } from "./page.ts";
import { similarityPage } from "./similarity.ts";
import { latenessText, studentPage } from "./student-page.ts";

/**
 * Writes the report in the class's folder: `index.html` and `instructor/` for the instructor, `students/` for the students.
 *
 * @param root the course's folder
 * @param dir the class's folder
 * @returns the path of the first page
 * @throws Error when the class has no grades yet
 */
export function writeReport(root: string, dir: string): string {
  const data = readClass(dir);
  const place = classFolder(dir).report;
  writeFolder(place, pagesOf({ root, data, clusters: clustersOf(data) }));
  return join(place, "index.html");
}

/** Makes one page at a time: the pages of a large class have more text than the memory has room for. */
function* pagesOf(report: Report): Iterable<[path: string, text: string]> {
  yield ["index.html", overviewPage(report)];
  yield ["similarity.html", similarityPage(report.root, report.data)];
  for (const student of report.data.students) {
    yield [`students/${student.id}.html`, studentPage(student, report, "student")];
    yield [`instructor/${student.id}.html`, studentPage(student, report, "instructor")];
  }
}

/** The number of misconceptions that are open at first. The others open one by one. */
const shownAtOnce = 5;

function overviewPage(report: Report): string {
  const { data, clusters } = report;
  const { students, tasks, settings, gradebook } = data;
  const rows = students.map(({ id }) => [
    studentLinks(data, [id]),
    ...tasks.map((task) => heat(standingOf(data, id, task))),
  ]);
  const header = ["student", ...tasks.map((task) => `${task}, of ${settings.tasks[task]?.worth}`)];
  return page(
    settings.name,
    html`<p>Students: ${students.length}. Tasks: ${tasks.length}. Graded at level ${gradebook.level}. <a href="similarity.html">Similar submissions</a> are listed on a page of their own.</p>
<h2>Points</h2>${table("Points by student and task, in the class's scale", header, rows)}
<h2>Look at these students</h2>${decisions(data)}
<h2>Hardest requirements</h2>${hardest(report)}
<h2>Misconceptions</h2>
<p>Failures in which the same property breaks in the same way, whatever nodes are called: ${clusters.length}, the most common first. A comment goes
to all students of a cluster, by its name: <code>npm run report -- CLASS --comment NAME --text TEXT</code></p>
${clusters.map((cluster, index) => clusterSection(cluster, index < shownAtOnce, report))}`,
  );
}

/** A cell with the points of a student for a task, or the reason why there are none. */
function heat({ grade, gap, isOld }: Standing): Html {
  const since = isOld && gap !== "not graded" && "handed in since";
  if (!grade || gap) return html`<td class="none">${joined(", ", gap, since)}</td>`;
  const { status, final, worth, attempt, override } = grade;
  const share = final / worth;
  const kind = status !== "graded" ? "none" : share >= 0.995 ? "full" : share >= 0.5 ? "part" : "low";
  const choice = override ? "by hand" : attempt?.hash !== attempt?.latest && "an earlier attempt";
  return html`<td class="number ${kind}">${joined(", ", `${final}`, status !== "graded" && status, latenessText(grade), choice, since)}</td>`;
}

function hardest(report: Report): Html {
  const { gradebook, resultOf } = report.data;
  const graded = gradebook.grades.filter(({ status }) => status === "graded");
  const records = graded.flatMap((grade) => resultOf(grade)?.records ?? []);
  const counts = [...grouped(records, ({ exercise, id }) => `${exercise} ${id}`)].map(([name, own]) => {
    const { exercise, id, title } = own[0]!;
    const passed = own.filter(({ status }) => status === "passed").length;
    return {
      share: passed / own.length,
      row: [reviewLink(report, exercise, id, name) ?? name, title, `${passed} of ${own.length}`],
    };
  });
  const rows = counts.sort((a, b) => a.share - b.share).map(({ row }) => row);
  return table(
    "Requirements; the first are passed by the fewest submissions",
    ["requirement", "says", "passed by"],
    rows,
  );
}

function clusterSection(cluster: Cluster, open: boolean, report: Report): Html {
  const { name, students, requirements, comment } = cluster;
  const { exercise, message, run } = cluster.example;
  return html`<section id="${name}"><details${open && " open"}><summary><h3>${students.length} × ${exercise}: ${message}</h3></summary>
${comment && html`<p class="comment">${comment}</p>`}
<p class="muted">cluster <code>${name}</code>: ${studentLinks(report.data, students)}</p>
<ul>${[...requirements].map(([id, title]) => html`<li>${reviewLink(report, exercise, id) ?? id}: ${title}</li>`)}</ul>
${picture(run, message)}</details></section>`;
}

/** Lists what an instructor has to decide, as the command `class` does. */
function decisions(data: ClassData): Html {
  const looks = lookAt(data);
  if (looks.length === 0) return html`<p>None: all work that was handed in has a grade.</p>`;
  const rows = looks.map(({ student, task = "", why, next }) => {
    return [student === undefined ? "not taken" : html`${studentLinks(data, [student])} (${student})`, task, why, next];
  });
  return html`${table("Work that needs a decision", ["student", "task", "why", "next step"], rows)}
<p>After each change, type the command again. It also gives points by hand: <code>npm run class -- CLASS --student ID --points N --reason TEXT</code></p>`;
}

/** Work at which an instructor has to look, with the reason and the next step. Without a student, nobody knows whose work it is. */
export interface Look {
  readonly student?: string;
  readonly task?: string;
  readonly why: string;
  readonly next: string;
}

/** Lists the students whose grade needs a decision, and the work that was not taken. */
export function lookAt(data: ClassData): Look[] {
  const students = standingsOfGrades(data).flatMap((standing) => {
    const [why, next = ""] = standing.grade.override ? [] : reasonFor(standing, data);
    return why === undefined ? [] : { student: standing.student, task: standing.task, why, next };
  });
  const strangers = data.collection.strangers.map(({ source, why }) => {
    const [reason = "", ...next] = why.split("; ");
    return { why: `${shortened(source)}: ${reason}`, next: next.join("; ") };
  });
  return [...students, ...strangers];
}

function reasonFor(standing: Standing, { settings }: ClassData): [why?: string, next?: string] {
  const { task, grade, result, records, isOld, refusals } = standing;
  const again = `let the student type npm run pack -- ${task.slice(0, 2)}, and upload the archive`;
  if (isOld && (grade?.status === "refused" || grade?.status === "fault"))
    return ["handed in again since: grade the class again"];
  if (grade?.status === "refused") {
    // Work that was not taken is there already, and only the instructor can say whose it is.
    const [, advice = again] =
      /was not taken, and can be this student's: [^;]*; (.*)$/.exec(refusals.at(-1) ?? "") ?? [];
    return [refusals.map(shortened).join("; ") || "nothing could be collected", `${advice}; or give points by hand`];
  }
  if (grade?.status === "fault")
    return [`no verdict: ${result?.sentence}`, "look at the code, and give points by hand"];
  if (grade?.status === "graded" && records.every(({ status }) => status === "not-started"))
    return ["handed in the unchanged starter", again];
  if (grade?.isTimeUnknown && settings.late.percentADay > 0)
    return ["the time of the hand-in is not known, so the work is not late", "look it up on your platform"];
  return [];
}

/** Removes the place of the class's copy from the path of a download. */
function shortened(text: string): string {
  return text.replace(/\S*[/\\]downloads[/\\]works[/\\]\w+[/\\]/g, "");
}
