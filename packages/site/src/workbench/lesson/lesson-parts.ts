/**
 * Cuts a rendered lesson into parts, so that the split view can show one at a time. Every block of the lesson is in one
 * of them.
 */
import { foldCommands } from "./fold-commands.ts";

/** The opening, the task, a step, the rules, or another section. */
export interface LessonPart {
  readonly kind: "opening" | "task" | "step" | "rules" | "section";
  readonly title: string;
  /** True for a section in which the reader breaks working code. */
  readonly isExperiment: boolean;
  /**
   * The anchors that lead to it: its heading's first, then those within it, and those that it had under earlier titles.
   */
  readonly anchors: readonly string[];
  /** `lead` is its HTML before `picture`, and `text` is the rest. */
  readonly lead: string;
  readonly text: string;
  /** The picture of the run that the opening or a step is about. The board shows it. */
  readonly picture?: { readonly src: string; readonly alt: string } | undefined;
  /** The HTML that goes with the picture: the run as text, and the button that opens its protocol. */
  readonly caption: string;
  /** The HTML of the opening's prerequisites and time. */
  readonly facts: string;
}

interface Section {
  readonly heading: Element;
  readonly oldAnchors: readonly string[];
  readonly blocks: Element[];
}

const stepPrefix = /^Step \d+: /;

/** One part for each heading of the first or second level. */
export function splitLesson(article: Element): readonly LessonPart[] {
  const sections: Section[] = [];
  let oldAnchors: string[] = [];

  for (const original of article.children) {
    const block = original.cloneNode(true) as Element;
    if (isBareAnchor(block)) {
      oldAnchors.push(...listAnchors(block));
      continue;
    }

    if (block.matches("h1, h2")) sections.push({ heading: block, oldAnchors, blocks: [] });
    else {
      block.append(...oldAnchors.map((id) => Object.assign(document.createElement("a"), { id })));
      sections.at(-1)?.blocks.push(block);
    }
    oldAnchors = [];
  }

  return sections.map(toPart);
}

function toPart({ heading, oldAnchors, blocks }: Section): LessonPart {
  const title = heading.textContent.replace(/\u200B/g, "").trim();
  const kind = classify(heading, title);
  const anchors = [...listAnchors(heading), ...oldAnchors, ...blocks.flatMap(listAnchors)];

  const figure = kind === "opening" || kind === "step" ? findFigure(blocks) : [];
  const picture = figure[0]?.querySelector("img");

  const facts = blocks.find(({ textContent }) => textContent.startsWith("Before this:"));
  const prose = blocks.filter((block) => !figure.includes(block) && block !== facts && !block.matches(".opens-task"));
  const isLead = (block: Element) => blocks.indexOf(block) < blocks.indexOf(figure[0]!);

  for (const block of prose) {
    if (/^Turns (green|red)/.test(block.textContent)) block.classList.add("tip");
    if (kind === "step" && block.textContent.startsWith("Turns green")) block.classList.add("turns-green");
  }

  return {
    kind,
    title: title.replace(stepPrefix, ""),
    isExperiment: /^Experiment( \d+)?: /.test(title),
    anchors,
    lead: toHtml(foldCommands(prose.filter(isLead))),
    text: toHtml(foldCommands(prose.filter((block) => !isLead(block)))),
    picture: picture ? { src: picture.src, alt: picture.alt } : undefined,
    caption: toHtml(figure.slice(1)),
    // The rest of that line says how to start, which the split view's own button does.
    facts: facts?.innerHTML.split(" · <strong>Start:")[0] ?? "",
  };
}

function classify(heading: Element, title: string): LessonPart["kind"] {
  if (heading.matches("h1")) return "opening";
  if (title === "Your task") return "task";
  if (title === "The rules") return "rules";
  return stepPrefix.test(title) ? "step" : "section";
}

/** The first picture, followed by the blocks that belong to it. */
function findFigure(blocks: readonly Element[]): readonly Element[] {
  const start = blocks.findIndex((block) => block.matches(".picture"));
  if (start < 0) return [];
  const end = blocks.findIndex((block, index) => index > start && !block.matches("details, [data-experiment]"));
  return blocks.slice(start, end < 0 ? undefined : end);
}

/** True for a paragraph that holds nothing but anchors, which is how a retitled heading keeps its old URL. */
function isBareAnchor(element: Element): boolean {
  return element.matches("p") && element.textContent.trim() === "" && !element.querySelector(":not(a[id])");
}

function listAnchors(block: Element): string[] {
  return [block, ...block.querySelectorAll("[id]")].flatMap(({ id }) => id || []);
}

/** The single page stays in the document with its ids, so the copies have `data-anchor` instead. */
function toHtml(blocks: readonly Element[]): string {
  const container = document.createElement("div");
  container.append(...blocks);

  for (const element of container.querySelectorAll("[id]")) {
    element.setAttribute("data-anchor", element.id);
    element.removeAttribute("id");
  }

  return container.innerHTML;
}
