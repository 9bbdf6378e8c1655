/** Renders a debrief for a projector. It gets no class data apart from the topics, so it can't give a student away. */
import { drawFigure, type Figure } from "@workbook/diagram/internal/figure";
import { plural } from "@workbook/harness/internal";
import { bundleScript, bundleStyle } from "../assets.ts";
import { renderCodeSpans } from "../markup.ts";
import { Html, html, renderFile } from "../page.ts";
import type { Example, Topic } from "./topics.ts";

/** The room for a figure on a screen of 800 by 450 units. At 1280 by 720 pixels, its captions are 24 pixels high. */
const room = { width: 760, height: 335 };

/** @param total the number of students with graded work */
export function debriefPage(title: string, topics: readonly Topic[], total: number): string {
  const rows = topics.map(
    ({ label, text, count }, index) => html`<li><span class="count"><b>${count}</b>
<span class="bar" style="--share:${Math.round((100 * count) / total)}%"></span></span>
<a href="#topic-${index + 1}"><b>${label}.</b> ${renderCodeSpans(text)}</a></li>`,
  );
  const remark =
    rows.length > 0
      ? "One bug can break several rules. Press → to go on."
      : "No failure points to a rule of the lesson.";
  const overview = html`<section><h1>${title}: what went wrong most often</h1>
<p>Out of ${plural(total, "submission")}. ${remark}</p><ol>${rows}</ol></section>`;

  const details = topics.map((topic, index) => html`<div id="topic-${index + 1}">${renderTopic(topic, total)}</div>`);
  const body = html`<main>${overview}${details}</main>`;
  return renderFile(`Debrief: ${title}`, body, bundleScript("debrief.ts"), bundleStyle("debrief.css"));
}

function renderTopic({ label, text, count, example }: Topic, total: number): Html {
  const heading = html`<p><b class="broken">${label}</b> · broken in ${count} of ${plural(total, "submission")}</p>
<h2>${renderCodeSpans(text)}</h2>`;
  if (!example) return html`<section class="alone">${heading}</section>`;

  const figure = readFigure(example.svg);
  if (!figure) return renderWithPicture(heading, example);

  const source = example.isInLesson ? "From the lesson" : "A known bug";
  const parts = splitFigure(figure);
  const screens = parts.map((part, index) => {
    const position = parts.length > 1 && ` (${index + 1} of ${parts.length})`;
    return html`<section>${heading}<figure><figcaption>${source}:
<cite>${figure.title}</cite>${position}</figcaption>${part}</figure></section>`;
  });
  return html`${screens}`;
}

/** Only a picture with a story has a figure that can be redrawn. */
function readFigure(svg: string): Figure | undefined {
  try {
    return JSON.parse(/<metadata[^>]*>(.*?)<\/metadata>/s.exec(svg)?.[1] ?? "{}").figure;
  } catch {
    return undefined; // A drawing program has written its own metadata.
  }
}

/** A picture of a whole run is tall, so it stands beside the rule. */
function renderWithPicture(heading: Html, { svg, mistake }: Example): Html {
  return html`<section class="beside"><div>${heading}<p>The bug in the picture: ${renderCodeSpans(mistake)}</p></div>
<img alt="A failing run of that bug" src="data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}"></section>`;
}

/** Cuts a tall figure between its scenes. Each part repeats the lanes' names, and as much of the past as fits. */
function splitFigure(figure: Figure): Html[] {
  const { markup, width, height, scenes } = drawFigure(figure, { width: room.width, heading: false });
  const namesHeight = scenes[0]?.top ?? 0;

  const parts: { top: number; bottom: number }[] = [];
  for (const [index, { top }] of scenes.entries()) {
    const bottom = scenes[index + 1]?.top ?? height;
    const last = parts.at(-1);
    if (last && namesHeight + bottom - last.top <= room.height) last.bottom = bottom;
    else parts.push({ top, bottom });
  }

  const crop = (top: number, bottom: number) =>
    html`<div class="crop" style="--top:${top};--bottom:${bottom};--width:${width}">${new Html(markup)}</div>`;
  return parts.map(({ top, bottom }, index) => {
    if (index === 0) return crop(0, bottom);
    const from = Math.min(top, bottom + namesHeight - room.height);
    return html`<div aria-hidden="true" style="--past:${top - from}">${crop(0, namesHeight)}${crop(from, bottom)}</div>`;
  });
}
