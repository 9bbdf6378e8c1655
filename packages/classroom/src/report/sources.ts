/** Submitted files beside those of the course: their changes to the starter, and the reference at the same height. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { contentsOf } from "@workbook/intake";
import { createTwoFilesPatch, diffLines } from "diff";
import { type Html, html } from "./page.ts";

/** Texts by path. */
export type Files = Readonly<Record<string, string>>;

/** Reads all files below a folder as text, by path. Line ends of Windows would make each line differ. */
export function textsIn(folder: string): Files {
  return Object.fromEntries([...contentsOf(folder)].map(([path, text]) => [path, `${text}`.replace(/\r\n?/g, "\n")]));
}

/** Shows the differences between a task's starter and a student's files. */
export function changes(work: Files, starter: Files): Html {
  const patches = pathsOf(starter, work)
    .filter((path) => starter[path] !== work[path])
    .map((path) => createTwoFilesPatch(`starter/${path}`, `src/${path}`, starter[path] ?? "", work[path] ?? ""));
  if (patches.length === 0) return html`<p>The starter, unchanged.</p>`;
  const lines = patches
    .join("\n")
    .split("\n")
    .map((line) => {
      if (line.startsWith("+")) return html`<span class="added">${line}</span>`;
      return line.startsWith("-") ? html`<span class="removed">${line}</span>` : html`${line}\n`;
    });
  return html`<details><summary>Changes to the starter</summary><pre tabindex="0">${lines}</pre></details>`;
}

/** Shows the reference and its notes: beside a student's files, or alone without any. */
export function reference(root: string, task: string, work: Files | undefined): Html {
  const solution = join(root, "solutions", task);
  const files = textsIn(join(solution, "src"));
  const notes = join(solution, "NOTES.md");
  const noted = html`<h4>Notes</h4><pre tabindex="0">${existsSync(notes) ? readFileSync(notes, "utf8") : ""}</pre>`;
  if (work)
    return html`<details open><summary>The work beside the reference</summary>${pathsOf(files, work).map((path) => beside(path, work[path], files[path]))}</details>
<details><summary>Notes on the reference</summary>${noted}</details>`;
  return html`<details><summary>The reference, and its notes</summary>${listing(files)}${noted}</details>`;
}

/** Shows files as they are. */
export function listing(files: Files): Html[] {
  return Object.entries(files).map(([path, text]) => html`<h4>${path}</h4><pre tabindex="0">${text}</pre>`);
}

function pathsOf(...sides: readonly Files[]): string[] {
  return [...new Set(sides.flatMap((files) => Object.keys(files)))].sort();
}

/** Shows two versions of a file. The student's lines are on the left. */
function beside(path: string, work: string | undefined, reference: string | undefined): Html {
  if (work === reference) return html`<p>${path}: the same as the reference.</p>`;
  const head = (name: string, text: string | undefined) =>
    html`<th scope="col">${name}${text === undefined ? ": no such file" : ""}</th>`;
  const cell = (text: string, isSame: boolean) =>
    html`<td${!isSame && html` class="${text === "" ? "none" : "part"}"`}><pre>\n${text}</pre></td>`;
  const rows = blocksOf(work ?? "", reference ?? "").map(
    (block) => html`<tr>${cell(block.work, block.isSame)}${cell(block.reference, block.isSame)}</tr>`,
  );
  return html`<table class="beside"><caption>${path}</caption>
<thead><tr>${head("handed in", work)}${head("reference", reference)}</tr></thead>
<tbody>${rows}</tbody></table>`;
}

/** Aligns two texts. Lines that both have stand at the same height, and one side of a block can be empty. */
export function blocksOf(work: string, reference: string) {
  // Texts with more differences stand side by side as a whole: to align them would take long.
  const parts = diffLines(reference, work, { maxEditLength: 2000 });
  if (!parts) return [{ work, reference, isSame: false }];
  const blocks: { work: string; reference: string; isSame: boolean }[] = [];
  for (const { value, added, removed } of parts) {
    const last = blocks.at(-1);
    if (!added && !removed) blocks.push({ work: value, reference: value, isSame: true });
    // A removed part and an added one after it are two versions of the same place.
    else if (added && last && !last.isSame && last.work === "") last.work = value;
    else blocks.push({ work: added ? value : "", reference: added ? "" : value, isSame: false });
  }
  return blocks;
}
