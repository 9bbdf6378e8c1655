/** Parses a lesson's steps and experiments. A step's recipe is its instructions, collapsed under "Show me how". */
import { maskCode } from "./markdown.ts";

const stepSection = /^## Step (?<number>\d+): (?<title>[^\n]*).*?(?=^## |$(?!.))/gms;
const experimentSection = /^## (Experiment(?: \d+)?: [^\n]*).*?(?=^## |$(?!.))/gms;
const recipeFold = /^<details>\n<summary>Show me how<\/summary>\n\n(?<recipe>.+?)\n\n<\/details>$/ms;

export interface StepText {
  readonly number: number;
  readonly title: string;
  /** The step's Markdown, from its heading on. */
  readonly text: string;
  /** The Markdown inside the fold; absent if the step has none. */
  readonly recipe: string | undefined;
}

export function parseSteps(lesson: string): StepText[] {
  return [...lesson.replaceAll("\r\n", "\n").matchAll(stepSection)].map(({ 0: text, groups }) => ({
    number: Number(groups?.["number"]),
    title: groups?.["title"] ?? "",
    text,
    recipe: recipeFold.exec(text)?.groups?.["recipe"],
  }));
}

/** A section in which the learner breaks their finished code on purpose. */
export interface ExperimentText {
  readonly heading: string;
  /** Its Markdown, from its heading on. */
  readonly text: string;
}

export function parseExperiments(lesson: string): ExperimentText[] {
  const sections = lesson.replaceAll("\r\n", "\n").matchAll(experimentSection);
  return [...sections].map(([text, heading = ""]) => ({ heading, text }));
}

/** GitHub and editors drop a heading's punctuation, and the site turns it into dashes. */
export function toAnchor(heading: string, reader: "site" | "file"): string {
  const text = heading.toLowerCase();
  if (reader === "file") return text.replace(/[^\p{L}\p{N} _-]/gu, "").replaceAll(" ", "-");
  return text.replace(/[^\p{L}\p{N}]+/gu, "-").replace(/-$/, "");
}

/**
 * For a terminal: drops bold type and the URLs of links, and joins the lines of each paragraph. Code stays as it is.
 */
export function toPlainText(markdown: string): string {
  const prose = maskCode(markdown);
  const text = markdown.replace(/\*\*|\[([^\]]+)\]\([^)]+\)/g, (markup, label = "", offset) =>
    prose[offset] === " " ? markup : label.replaceAll("**", ""),
  );

  const codeBlockOrSoftBreak = /(```.*?```)|(?<=\S)\n(?!\n| *(?:[-|]|\d+\.) |```) */gs;
  return text.replace(codeBlockOrSoftBreak, (_, codeBlock) => codeBlock ?? " ");
}

/** For a terminal: a step's prose and goal, without its headings, its pictures and what it folds away. */
export function toStory({ text }: Pick<StepText, "text">): string {
  const parts = [
    /^##+ .*/gm,
    /<!-- counterexample: .*?<!-- \/counterexample -->/gs,
    /^<details>.*?^<\/details>/gms,
    /<!--.*?-->|<a id="[^"]*"><\/a>|!\[[^\]]*\]\([^)]*\)/gs,
  ];
  const prose = parts.reduce((rest, part) => rest.replace(part, ""), text);
  return toPlainText(prose.replace(/\n{3,}/g, "\n\n").trim());
}
