/** HTML templates for the report. Each page is one self-contained file whose only script animates the runs. All outside text is escaped. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { runData, runScript, toSvg } from "@workbook/diagram";
import { stateFolder } from "@workbook/grading/course";
import type { Trace } from "@workbook/harness";
import { memoize } from "@workbook/intake/internal";
import type { ClassData } from "../graded-class.ts";
import type { Cluster } from "./clusters.ts";

export interface Report {
  /** The course's folder. */
  readonly root: string;
  readonly data: ClassData;
  readonly clusters: readonly Cluster[];
}

/** Trusted HTML, which is inserted without escaping. */
export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type HtmlValue = string | number | Html | undefined | false | readonly HtmlValue[];

/** Builds HTML from a template, and escapes all inserted values except `Html`. `undefined` and `false` insert nothing. */
export function html(parts: TemplateStringsArray, ...values: readonly HtmlValue[]): Html {
  return new Html(parts.map((part, index) => part + renderValue(values[index])).join(""));
}

function renderValue(value: HtmlValue): string {
  if (value === undefined || value === false) return "";
  if (value instanceof Html) return value.text;
  if (typeof value === "object") return value.map(renderValue).join("");
  return String(value).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

const style = `
:root{color-scheme:light dark;--ground:#fff;--ink:#1f2328;--muted:#57606a;--line:#d0d7de;--link:#0b57a4;--good:#dafbe1;--some:#fff4d6;--bad:#ffe9e7;--none:#eef1f4;--keyword:#a4161a;--string:#0a3069;--constant:#0550ae;--type:#6639ba}
@media(prefers-color-scheme:dark){:root{--ground:#14181d;--ink:#e6e9ec;--muted:#a3adb8;--line:#343c45;--link:#82b8ff;--good:#12351f;--some:#352c12;--bad:#43191c;--none:#20262d;--keyword:#ff9c94;--string:#a5d6ff;--constant:#79c0ff;--type:#d2a8ff}}
*{box-sizing:border-box}
body{margin:0 auto;max-width:70rem;padding:1rem;background:var(--ground);color:var(--ink);font:16px/1.5 system-ui,sans-serif}
a{color:var(--link)}h1{font-size:1.6rem}h2{font-size:1.25rem;margin-top:2rem}h3{font-size:1.05rem}
summary{cursor:pointer}summary h3{display:inline}
table{border-collapse:collapse}caption{text-align:left;color:var(--muted);padding:.3rem 0}
th,td{border:1px solid var(--line);padding:.25rem .5rem;text-align:left;vertical-align:top}td.number{text-align:right;font-variant-numeric:tabular-nums}
.wide{overflow-x:auto}.muted{color:var(--muted)}
.full{background:var(--good)}.part{background:var(--some)}.low{background:var(--bad)}.none{background:var(--none)}
pre{overflow-x:auto;border:1px solid var(--line);padding:.6rem;font:13px/1.45 ui-monospace,monospace;tab-size:2}
.beside{width:100%;border-bottom:1px solid var(--line);table-layout:fixed;margin:1rem 0}.beside td{border-block:0;padding:0 .5rem}
.beside pre{border:0;margin:0;padding:0;white-space:pre-wrap;overflow-wrap:anywhere}
.line{width:3rem;color:var(--muted);font:13px/1.45 ui-monospace,monospace;user-select:none}td.line{text-align:right}.comment{white-space:pre-wrap}
.keyword{color:var(--keyword)}.string{color:var(--string)}.constant{color:var(--constant)}.type{color:var(--type)}.remark{color:var(--muted)}
.prose{max-width:48rem}:not(pre)>code{background:var(--none);padding:.1em .25em;font-size:.875em}
.status,.status+td{white-space:nowrap}tr:has(>.status.low){background:var(--bad)}
.added{background:var(--good);display:block}.removed{background:var(--bad);display:block}
img{max-width:100%;min-width:40rem;height:auto}
.comment{border-left:4px solid var(--link);padding:.2rem 0 .2rem .8rem}
`;

/** Forbids frames, external resources, and every script but the run viewer. */
const contentSecurityPolicy = `default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src '${runScript.hash}'; base-uri 'none'; form-action 'none'`;

export function renderPage(title: string, body: Html): string {
  const hasRuns = body.text.includes("<template>");
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style>${new Html(style + (hasRuns ? runScript.style : ""))}</style>
</head>
<body>
<main>
<h1>${title}</h1>
${body}
</main>
${hasRuns ? new Html(`<script type="module">${runScript.text}</script>`) : undefined}
</body>
</html>
`.text;
}

/** The first cell of each row is a header. */
export function htmlTable(
  caption: string,
  header: readonly string[],
  rows: readonly (readonly (Html | string)[])[],
): Html {
  const renderCell = (content: Html | string, index: number) => {
    if (index === 0) return html`<th scope="row">${content}</th>`;
    return content instanceof Html && content.text.startsWith("<td") ? content : html`<td>${content}</td>`;
  };
  return html`<div class="wide" tabindex="0" role="region" aria-label="${caption}"><table>
<caption>${caption}</caption>
<thead><tr>${header.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map(renderCell)}</tr>\n`)}</tbody>
</table></div>`;
}

/** Enough for the runs and files of a student's two pages, and for those that many students share. */
export const maxCachedParts = 200;

/** Draws a copy of the run, because the diagram's own caches live as long as the run, and a class's runs all stay in memory. */
const drawRun = memoize((json: string) => {
  const run: Trace = JSON.parse(json);
  const source = `data:image/svg+xml;base64,${Buffer.from(toSvg(run)).toString("base64")}`;
  return { source, data: new Html(runData(run)) };
}, maxCachedParts);

/** Renders a counterexample on an interactive board, with an SVG fallback where scripts don't run. */
export function renderRun(run: Trace | undefined, message: string): Html | undefined {
  if (!run) return undefined;
  const { source, data } = drawRun(JSON.stringify(run));
  return html`<div class="wide" theme="outer" tabindex="0" role="region" aria-label="A space-time diagram"><img src="${source}" alt="A failing run: ${message}"></div>${data}`;
}

/** Links to students' pages by name, because instructors rarely know the ids. */
export function studentLinks({ students }: ClassData, ids: readonly string[]): Html {
  const displayName = (id: string) => students.find((student) => student.id === id)?.name ?? id;
  return html`${ids.map((id, index) => html`${index > 0 && "; "}<a href="instructor/${id}.html">${displayName(id)}</a>`)}`;
}

/** The folder into which `npm run docs -- --instructor` builds the site. */
export function instructorSite(root: string): string {
  return join(stateFolder(root), "instructor-site");
}

/**
 * Links to a requirement's known bugs on the instructor site: at the URL in the class's settings, or locally if it was built here. Returns
 * `undefined` if there is no such page.
 */
export function reviewLink({ root, data }: Report, task: string, id: string, label = id): Html | undefined {
  const page = `review/${task}.html`;
  const site = data.settings.instructorSite?.replace(/\/+$/, "");
  const file = join(instructorSite(root), page);
  if (site === undefined && !existsSync(file)) return undefined;
  return html`<a href="${site === undefined ? pathToFileURL(file).href : `${site}/${page}`}#${encodeURIComponent(id)}">${label}</a>`;
}
