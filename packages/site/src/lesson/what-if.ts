/** Makes a lesson's "What if?" questions clickable. Without scripts, they remain the folds that GitHub shows. */
import { RunPlayer } from "@workbook/diagram/board";
import { fingerprint, isStringRecord } from "../files/drafts.ts";
import { fetchEmbeddedRun } from "../page/run-in-picture.ts";
import { readStored, writeStored } from "../page/storage.ts";
import { prefersReducedMotion } from "../util.ts";

/** The players in answers, by their host elements. */
const players = new Map<HTMLElement, RunPlayer>();

/** The name under which the open lesson's answers are stored. */
let storageName = "";

/** Turns the options into buttons. */
export function activateQuestions(article: Element): void {
  for (const option of article.querySelectorAll(".what-if > ol > li")) {
    // The site links the names of the API, and a button can't hold a link.
    for (const link of option.querySelectorAll("a")) link.replaceWith(...link.childNodes);

    const button = Object.assign(document.createElement("button"), { type: "button" });
    button.append(...option.childNodes);
    option.append(button);
  }
}

/**
 * Shows the stored answers, and takes new ones. The listener is on the document, so it also serves the split view's
 * copy of the article.
 */
export function watchAnswers(article: Element, exercise: string, signal: AbortSignal): void {
  storageName = `${exercise}:what-if`;
  restoreAnswers(article);
  document.addEventListener("click", onClick, { signal });
  signal.addEventListener("abort", () => {
    for (const player of players.values()) player.close();
    players.clear();
  });
}

/** Gives the players the page's current color scheme. */
export function updatePlayerThemes(): void {
  const theme = document.documentElement.classList.contains("dark") ? "dark" : "light";
  for (const host of players.keys()) host.setAttribute("theme", theme);
}

/** Answers the questions in an element as the reader did before. */
export function restoreAnswers(root: ParentNode): void {
  const answers = readAnswers();
  for (const question of root.querySelectorAll(".what-if:not(.answered)")) {
    const choice = listOptions(question).find((option) => identify(option) === answers[identifyQuestion(question)]);
    if (choice) showAnswer(question, choice);
  }
}

/**
 * The chosen option of each question. Both are stored as fingerprints of their texts, so a question that has changed is
 * asked again.
 */
function readAnswers(): Readonly<Record<string, string>> {
  const stored = readStored(storageName);
  return isStringRecord(stored) ? stored : {};
}

/** Browsers hold answers from versions in which "It works" read "It's safe", so the fingerprint keeps those words. */
function identify({ textContent }: Element): string {
  return fingerprint(textContent.trim().replace(/^It works:/, "It's safe:"));
}

function identifyQuestion(question: Element): string {
  return identify(question.querySelector("summary")!);
}

function listOptions(question: Element): Element[] {
  return [...question.querySelectorAll(":scope > ol button")];
}

function onClick({ target }: MouseEvent): void {
  if (!(target instanceof Element)) return;
  const control = target.closest(".what-if > ol button, .what-if-answer > summary");
  const question = control?.closest(".what-if:not(.answered)");
  if (!control || !question?.querySelector(".what-if-answer")) return;

  const choice = listOptions(question).includes(control) ? control : undefined;
  showAnswer(question, choice, !prefersReducedMotion());
  if (!choice) return;

  // The verdict gets the focus, so that a screen reader says it.
  question.querySelector<HTMLElement>(".what-if-answer > summary")!.focus();
  writeStored(storageName, { ...readAnswers(), [identifyQuestion(question)]: identify(choice) });
  restoreAnswers(document);
}

/** @param choice absent if the reader has opened the answer without choosing */
function showAnswer(question: Element, choice: Element | undefined, autoplays = false): void {
  const answer = question.querySelector<HTMLDetailsElement>(".what-if-answer")!;
  const options = listOptions(question);
  const rightOption = options[Number(answer.dataset["option"]) - 1];
  question.classList.add("answered");
  for (const option of options) option.setAttribute("aria-disabled", "true");
  rightOption?.classList.add("right");
  void playRun(answer, autoplays);
  if (!choice) return;

  const isRight = choice === rightOption;
  choice.classList.toggle("wrong", !isRight);
  answer.open = true;
  answer.querySelector("summary")!.textContent = isRight ? "That's right" : "Not quite";
}

/** Replaces a broken change's picture with a player, unless it has a story or its run can't be loaded. */
async function playRun(answer: Element, autoplays: boolean): Promise<void> {
  const picture = answer.querySelector<HTMLImageElement>(":scope > .picture > img");
  const run = picture && (await fetchEmbeddedRun(picture.src));
  if (!run || !picture.isConnected) return;

  const host = Object.assign(document.createElement("div"), { className: "what-if-player" });
  // Print and the lecture view still need the picture.
  picture.parentElement!.hidden = true;
  picture.parentElement!.after(host);
  const player = new RunPlayer(host, run, { isBrief: true });
  players.set(host, player);
  updatePlayerThemes();

  if (autoplays) player.play();
}
