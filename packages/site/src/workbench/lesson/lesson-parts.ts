/**
 * Cuts a rendered lesson into parts, so that the split view can show one at a time. Every block of the lesson is in one
 * of them.
 */
import type { Role } from "@workbook/grading/internal/lesson";
import { foldCommands } from "./fold-commands.ts";

export interface LessonPart {
  /** The role of its heading, as `markdown/lesson-roles.ts` has marked it. */
  readonly kind: Role | "opening" | "section";
  readonly title: string;
  /** The learner's file that an experiment changes, if its text names one. */
  readonly file: string | undefined;
  /** True for a step that repeats an earlier exercise. Its text has an element `.offers-code` for the finished code. */
  readonly isRepeat: boolean;
  /**
   * The anchors that lead to it: its heading's first, then those within it, and those that it had under earlier titles.
   */
  readonly anchors: readonly string[];
  /** `lead` is its HTML before the board, and `text` is the rest. */
  readonly lead: string;
  readonly text: string;
  /** The picture of the run that the opening or a step is about. */
  readonly picture?: { readonly src: string; readonly alt: string } | undefined;
  /** True if a board takes that picture's place, because it has no story. All other pictures stay in the text. */
  readonly hasBoard: boolean;
  /** True if it has one run, and no table or wide picture, which a narrow column beside that run can't hold. */
  readonly fitsBesideRun: boolean;
  /** The HTML inside a step's "Why this works"; empty without one. */
  readonly why: string;
  /** The HTML that goes with the picture, but follows the text, such as the button that opens its protocol. */
  readonly caption: string;
  /** The HTML of the opening's prerequisites and time. */
  readonly facts: string;
}

interface Section {
  readonly heading: Element;
  readonly oldAnchors: readonly string[];
  readonly blocks: Element[];
}

const runSelector = "story-figure, [data-run]";
/** The split view has an editor of its own. */
const needlessOffers = '.opens-task, [data-experiment="copy"]';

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
  const kind = heading.matches("h1") ? "opening" : (readRole(heading) ?? "section");
  const anchors = [...listAnchors(heading), ...oldAnchors, ...blocks.flatMap(listAnchors)];

  const why = blocks.find((block) => readRole(block) === "why");
  why?.classList.add("why");

  const runs = kind === "opening" || kind === "step" ? blocks.filter((block) => block.matches(runSelector)) : [];
  const { picture, board, caption } = findMainRun(runs, blocks);

  const facts = blocks.find((block) => readRole(block) === "facts");
  // The split view has a button for that.
  for (const howToStart of facts?.querySelectorAll('[data-role="commands"], .how-to-start') ?? []) howToStart.remove();

  const prose = blocks.filter((block) => ![board, facts, ...caption].includes(block) && !block.matches(needlessOffers));
  const isLead = (block: Element) => board !== undefined && blocks.indexOf(block) < blocks.indexOf(board);

  for (const block of prose) {
    const role = readRole(block);
    if (role === "turns-green" || role === "turns-red") block.classList.add("tip");
    if (kind === "step" && role === "turns-green") block.classList.add("turns-green");
  }

  const repeatLink = prose.map((block) => block.querySelector('a[href$="#steps-that-repeat"]')).find(Boolean);
  if (repeatLink) {
    const offer = Object.assign(document.createElement("div"), { className: "offers-code" });
    prose.splice(prose.findIndex((block) => block.contains(repeatLink)) + 1, 0, offer);
    repeatLink.replaceWith(...repeatLink.childNodes);
  }

  const codeSpans = blocks.flatMap((block) => [...block.querySelectorAll("code")]);
  return {
    kind,
    file: codeSpans.map(({ textContent }) => /^src\/(\S+\.ts)$/.exec(textContent)?.[1]).find(Boolean),
    isRepeat: Boolean(repeatLink),
    title: kind === "step" ? title.slice(title.indexOf(": ") + 2) : title,
    anchors,
    lead: toHtml(foldCommands(prose.filter(isLead))),
    text: toHtml(foldCommands(prose.filter((block) => !isLead(block)))),
    picture: picture ? { src: picture.src, alt: picture.alt } : undefined,
    hasBoard: board !== undefined,
    fitsBesideRun: runs.length === 1 && !prose.some((block) => block.matches("table, .picture:not(.plain)")),
    why: why ? toHtml(foldCommands([...why.children].slice(1))) : "",
    caption: toHtml(caption),
    facts: facts?.innerHTML ?? "",
  };
}

function readRole(block: Element): Role | null {
  return block.getAttribute("data-role") as Role | null;
}

/** The run that a part is about: its first figure of a failure, or else its first run. */
function findMainRun(runs: readonly Element[], blocks: readonly Element[]) {
  const run = runs.find((block) => block.querySelector('[data-run="fails"]')) ?? runs[0];
  if (!run) return { caption: [] };

  const board = run.matches("story-figure") ? undefined : run;
  const after = blocks.slice(blocks.indexOf(run) + 1);
  const belongsToRun = (block: Element) => block.matches(`[data-experiment]${board ? ", details:not(.why)" : ""}`);
  const end = after.findIndex((block) => !belongsToRun(block));
  return { picture: run.querySelector("img"), board, caption: end < 0 ? after : after.slice(0, end) };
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
