/** Renders an exercise's review page as VitePress Markdown. */
import { toHtml, toSvg } from "@workbook/diagram";
import type { Declared, Hint, RequirementRecord, Variant } from "@workbook/grading";
import { type HunkLine, listHunks } from "@workbook/grading/line-diff";
import { describeFaultCount, itemAt, plural } from "@workbook/harness/internal";
import { shortNameOf } from "@workbook/intake/internal";
import type { ExerciseReview, KnownBug, Texts } from "./exercise-review.ts";

/** How many fault configurations are listed for a requirement. */
const maxConditions = 4;

export function renderReviewPage(review: ExerciseReview): string {
  const { exercise, requirements, variants, reference, notes } = review;
  return [
    `# ${exercise.id.slice(0, 2)} ${exercise.title}: review`,
    `For instructors. [The lesson](/exercises/${exercise.id}/index.md) shows what students see.`,
    renderOverview(review),
    "## Failed requirements {#failed}",
    "Open the bug that resembles your student's. Ask the question first, and show the run if that doesn't help.",
    ...requirements.map((requirement) => renderRequirement(requirement, review)),
    "## The reference {#reference}",
    ...Object.entries(reference).map(([path, text]) => renderDetails(`<code>${path}</code>`, renderCode(text))),
    embedNotes(notes),
    "## Alternative solutions {#variants}",
    "Some of them build on a class from the reference, which they call `Reference`.",
    ...variants.map(renderVariant),
  ].join("\n\n");
}

function renderOverview({ requirements, bugs }: ExerciseReview): string {
  const rows = requirements.map(({ id, title, outOf, visibility }) => {
    const count = bugs.filter(({ fails }) => fails === id).length;
    return `| [${id}](#${id}) | ${escapeInline(title)} | ${outOf} | ${visibility === "hidden" ? "hidden" : ""} | ${count} |`;
  });
  return ["| requirement | says | points | | known bugs |", "| --- | --- | ---: | --- | ---: |", ...rows].join("\n");
}

function renderRequirement(requirement: RequirementRecord, { bugs, hints, reference }: ExerciseReview): string {
  const { id, title, outOf, visibility, searches, scopes, hint } = requirement;
  const requirementBugs = bugs.filter(({ fails }) => fails === id);
  const studentHint = hints.find(({ name }) => name === hint);

  const conditions = [...new Set(scopes?.map(describeScope) ?? searches.map(({ setting }) => setting))];
  const omittedCount = conditions.length - maxConditions;
  let summary = conditions.slice(0, maxConditions).join("; ");
  if (omittedCount > 0) summary += `; ${omittedCount} more`;

  return [
    `### ${id}: ${escapeInline(title)} {#${id}}`,
    `${visibility === "hidden" ? "**Hidden**" : "Visible"}, ${outOf} points. Checked with: ${escapeInline(summary)}.`,
    ...requirementBugs.map((bug) => renderBug(bug, reference)),
    ...(requirementBugs.length === 0 ? ["No known bug fails this requirement first."] : []),
    ...(studentHint ? [renderHint(studentHint)] : []),
  ].join("\n\n");
}

function renderHint({ name, levels }: Hint): string {
  const items = levels.map((level) => `1. ${escapeInline(level)}`);
  return renderDetails(`The hint that students can ask for: <code>${name}</code>`, items.join("\n"));
}

/** Drops the notes' title and demotes their headings to fit into the page. */
function embedNotes(notes: string): string {
  return notes.replace(/^# .*\n+/, "").replace(/^#(?=#* )/gm, "###");
}

/** An alternative correct solution: how it differs, and its code. */
function renderVariant({ shape, texts }: Declared<Variant>): string {
  const files = Object.entries(texts);
  return renderDetails(
    escapeInline(capitalize(shape)),
    ...files.flatMap(([, text]) => readFirstComment(text)).map(escapeInline),
    ...files.map(([path, text]) => `In \`${path}\`:\n\n${renderCode(stripHeader(text))}`),
  );
}

/** A variant's first comment, which explains how it differs. */
function readFirstComment(text: string): string[] {
  const [, comment] = /^\/\*\*([\s\S]*?)\*\//.exec(text) ?? [];
  return comment === undefined ? [] : [comment.replace(/^\s*\* ?/gm, "").trim()];
}

/** Removes the first comment and the `variant` declaration. */
function stripHeader(text: string): string {
  return text
    .replace(/^\/\*\*[\s\S]*?\*\/\n+/, "")
    .replace(/^import type \{ Variant \}.*\n/m, "")
    .replace(/^export const variant: Variant = \{[\s\S]*?\};\n+/m, "");
}

/** A known bug: what to ask the student, its counterexample, and its diff against the reference solution. */
function renderBug(bug: KnownBug, reference: Texts): string {
  const { name, mistake: description, question, record, texts } = bug;
  const anchor = `<a class="header-anchor" href="#${name}" aria-label="Link to this bug">&ZeroWidthSpace;</a>`;
  const heading = `<h4 id="${name}" tabindex="-1">${escapeInline(capitalize(description))} ${anchor}</h4>`;
  const changes = Object.entries(texts).map(
    ([path, text]) => `In \`${path}\`:\n\n${renderDiff(diffLines(reference[path]!, text))}`,
  );

  return [
    `<details class="mistake">\n<summary>${heading}<span class="failure">${escapeInline(record.message)}</span></summary>`,
    ...(question === undefined ? [] : [`<p class="question"><strong>Ask:</strong> ${escapeInline(question)}</p>`]),
    ...renderRun(bug),
    ...changes,
    `On your machine: \`npm run grade -- ${shortNameOf(record.exercise)} --mutant ${name}\``,
    "</details>",
  ].join("\n\n");
}

function renderRun({ record }: KnownBug): string[] {
  const { picture, page } = listRunFiles(record);
  const viewerLink = page ? `<a href="${page.path}" target="_blank">Step through this run</a>` : "";
  if (!picture)
    return record.run ? [`<p>The run has ${record.steps} events, too many for a diagram. ${viewerLink}</p>`] : [];
  // Bind the attribute, because Vue would resolve a static `src` as an import.
  const image = `<img :src="'${picture.path}'" alt="${escapeInline(record.message)}" loading="lazy">`;
  return [`<p class="picture" tabindex="0">${image}</p>\n<p>${viewerLink}</p>`];
}

/** A generated file of the review site. */
export interface SiteFile {
  /** The URL path, with a leading slash. */
  readonly path: string;
  readonly text: () => string;
}

/** The width of a run's picture, in pixels. */
const width = 600;
/** Longer runs are unreadable as a picture, or in the run viewer. */
const maxSteps = { picture: 60, page: 250 };

interface RunFiles {
  readonly picture?: SiteFile;
  readonly page?: SiteFile;
}

export function listRunFiles({ exercise, target, run, steps }: RequirementRecord): RunFiles {
  if (!run) return {};
  const path = `/review/runs/${shortNameOf(exercise)}-${target.replace(/^\w+:/, "")}`;
  const picture = { path: `${path}.svg`, text: () => toSvg(run, { heading: false, width }) };
  const page = { path: `${path}.html`, text: () => toHtml(run) };
  return { ...(steps <= maxSteps.picture && { picture }), ...(steps <= maxSteps.page && { page }) };
}

type SearchScope = NonNullable<RequirementRecord["scopes"]>[number];
type FaultLimit = Extract<SearchScope, { kind: "exploration" }>["limits"][number];

/** Describes the fault configuration of a search. */
function describeScope(scope: SearchScope): string {
  if (scope.kind === "example" || scope.kind === "outlast") return scope.description;
  if (scope.kind === "simulation") {
    const runs = plural(scope.runs, "simulated run");
    return `${runs} ${scope.hasFaults ? "with" : "without"} faults`;
  }

  const faults = scope.limits.map(describeLimit);
  if (scope.network === "forgetless") faults.unshift("any number of delayed, duplicated or lost messages");
  return faults.join(", ") || "no fault";
}

function describeLimit({ fault, count, at: [node, receiver] }: FaultLimit): string {
  const faults = describeFaultCount(fault, count === "unlimited" ? Infinity : count);

  if (node === undefined) return faults;
  return receiver === undefined ? `${faults} of ${node}` : `${faults} from ${node} to ${receiver}`;
}

/** Escapes text so that neither Markdown nor Vue interprets it. Backticks become `<code>`. */
export function escapeInline(text: string): string {
  const escaped = text.replace(/[&<>"{}[\]\\*_]/g, (character) => `&#${character.charCodeAt(0)};`);
  return escaped.replace(/`([^`]+)`/g, "<code>$1</code>").replace(/\s+/g, " ");
}

function capitalize(text: string): string {
  return `${text[0]?.toUpperCase() ?? ""}${text.slice(1)}`;
}

function renderCode(code: string): string {
  return `\`\`\`\`ts\n${code.trimEnd()}\n\`\`\`\``;
}

const diffMarkers = { " ": "", "-": " // [!code --]", "+": " // [!code ++]" } as const;

/** Renders hunks with VitePress's diff markers. */
function renderDiff(hunks: readonly Hunk[]): string {
  const parts = hunks.map((lines) =>
    lines.map(({ sign, text }) => (text === "" ? text : text + diffMarkers[sign])).join("\n"),
  );
  return renderCode(parts.join("\n\n// …\n\n"));
}

function renderDetails(summary: string, ...content: readonly string[]): string {
  return [`<details>\n<summary>${summary}</summary>`, ...content, "</details>"].join("\n\n");
}

type DiffLine = Pick<HunkLine, "sign" | "text">;
type Hunk = readonly DiffLine[];

const contextLines = 2;

/** Diffs two texts, ignoring trailing comments. */
function diffLines(before: string, after: string): Hunk[] {
  const oldLines = before.split("\n");
  const newLines = after.split("\n");
  const hunks = listHunks(oldLines.map(stripComment).join("\n"), newLines.map(stripComment).join("\n"), contextLines);

  const restoreComment = ({ sign, oldIndex, newIndex }: HunkLine) => ({
    sign,
    text: sign === "+" ? itemAt(newLines, newIndex) : itemAt(oldLines, oldIndex),
  });
  return hunks.map(({ lines }) => trimContext(lines.map(restoreComment)));
}

function stripComment(line: string): string {
  return line.replace(/(?<=\S) \/\/ .*$/, "");
}

/** Trims uninformative context lines at both ends: blank lines, comments and closing brackets. */
function trimContext(lines: readonly DiffLine[]): DiffLine[] {
  const leadingNoise = /^\s*(\*.*|\/[/*].*|[\]})]+;?)?$/;
  const trailingNoise = /^\s*(\/\*\*.*|\*.*)?$/;
  const first = lines.findIndex(({ sign, text }) => sign !== " " || !leadingNoise.test(text));
  const last = lines.findLastIndex(({ sign, text }) => sign !== " " || !trailingNoise.test(text));
  return lines.slice(first, last + 1);
}
