/** The instructor's page about an exercise: its known bugs with their runs, its reference, and alternative solutions. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type RequirementRecord, readVariants } from "@workbook/grading";
import { readQuestions, stateFolder, versionOf } from "@workbook/grading/course";
import { hashFile, isTests, namesAt, saveFile, shortNameOf } from "@workbook/intake/internal";
import type { Files } from "../storage/read-texts.ts";
import { findKnownBugs, type KnownBug } from "./known-bugs.ts";
import { renderCodeSpans, renderInlineMarkdown } from "./markup.ts";
import { type Html, html, renderDocument } from "./page.ts";
import { readReference, renderDiff, renderListing, renderNotes, renderReference } from "./sources.ts";
import { renderAdvice } from "./submission/failures.ts";
import { renderScriptedRun } from "./widgets.ts";

/** @throws Error when a mutant doesn't apply to the reference */
export async function solutionsPage(root: string, task: string): Promise<string> {
  const reference = readReference(root, task);
  const questions = readQuestions(root, task);
  const { requirements, bugs } = await findKnownBugs(root, task);

  const ids = new Set([...requirements.map(({ id }) => id), ...bugs.map(({ fails }) => fails)]);
  const sections = [...ids].map((id) => {
    const requirement = requirements.find((candidate) => candidate.id === id);
    const items = bugs
      .filter(({ fails }) => fails === id)
      .map((bug) => renderBug(task, bug, reference, questions.get(bug.name)));
    const content = items.length > 0 ? items : html`<p class="muted">No known bug names this requirement.</p>`;
    return html`<section id="${id}"><h3>${requirement ? renderTitle(requirement) : id}</h3>${content}</section>`;
  });
  const variants = readVariants(root, task).map(
    ({ shape, texts }) =>
      html`<details><summary>${renderInlineMarkdown(shape)}</summary>${renderListing(texts)}</details>`,
  );

  const links = html`<nav><a href="#the-reference">Reference</a> <a href="#the-alternatives">Alternative solutions</a></nav>`;
  const body = html`<h2>Known bugs, by the requirement that they fail</h2>${sections}
<h2 id="the-reference">The reference and its notes</h2>${renderNotes(root, task)}${renderReference(task, reference)}
<h2 id="the-alternatives">Alternative solutions</h2>${variants}`;
  return renderDocument(`${task}: solutions`, body, links);
}

function renderTitle({ id, title, outOf, visibility }: RequirementRecord): Html {
  const remark = `(${outOf} points${visibility === "hidden" ? ", hidden" : ""})`;
  return html`${id}: ${renderCodeSpans(title)} <span class="muted">${remark}</span>`;
}

function renderBug(task: string, bug: KnownBug, reference: Files, question: string | undefined): Html {
  const { name, mistake, texts, failure } = bug;
  const verdict = failure?.headline ?? "This bug no longer fails its requirement.";

  return html`<details class="misconception"><summary><h4>${renderInlineMarkdown(mistake)}</h4></summary>
<section><div><p class="verdict">${renderCodeSpans(verdict)}</p>
${failure && renderAdvice(failure, "instructor")}<p class="remarks muted"></p>
${question && html`<p><strong>Ask:</strong> ${renderInlineMarkdown(question)}</p>`}
${renderDiff({ ...reference, ...texts }, reference, "reference")}
<p class="muted">In a terminal: <code>npm run grade -- ${shortNameOf(task)} --mutant ${name}</code></p></div>
${renderScriptedRun(failure?.record.run, verdict)}</section></details>`;
}

/** The pages of a class's tasks, by task. A task whose solutions this copy of the course lacks has none. */
export async function loadSolutionsPages(root: string, tasks: readonly string[]): Promise<Map<string, string>> {
  const hasSolutions = (task: string) => !isTests(task) && existsSync(join(root, "solutions", task, "src"));

  const pages = new Map<string, string>();
  for (const task of tasks.filter(hasSolutions)) {
    // A mutant may not fit a reference that an instructor has edited. That mustn't hold up grades.
    const explain = ({ message }: Error) => renderDocument(`${task}: solutions`, html`<pre>${message}</pre>`);
    pages.set(task, await loadSolutionsPage(root, task).catch(explain));
  }
  return pages;
}

/** A page takes seconds, and each decision rewrites a class's report. So a page is reused until its sources change. */
export async function loadSolutionsPage(root: string, task: string): Promise<string> {
  const file = join(stateFolder(root), "review", `${task}.html`);
  const stamp = `<!-- ${hashSources(root, task)} -->\n`;
  const savedPage = existsSync(file) ? readFileSync(file, "utf8") : "";
  if (savedPage.endsWith(stamp)) return savedPage;

  const page = (await solutionsPage(root, task)) + stamp;
  try {
    saveFile(file, page);
  } catch {
    // The course's folder may be read-only.
  }
  return page;
}

function hashSources(root: string, task: string): string {
  const solution = join(root, "solutions", task);
  const isCache = (name: string) => name.startsWith(".") || name === "node_modules";
  const paths = [
    ...namesAt(solution).flatMap((name) => (isCache(name) ? [] : join(solution, name))),
    ...["exercise.json", "README.md", "situations.json", "given", "test", "grading"].map((name) =>
      join(root, "exercises", task, name),
    ),
  ];
  return createHash("sha256").update(versionOf(root)).update(paths.map(hashFile).join()).digest("hex");
}
