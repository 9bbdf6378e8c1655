/** While the browser prints a lesson, its answers are collected at the end. The style sheet hides the originals. */

export function printAnswersLast(article: Element, signal: AbortSignal): void {
  const section = Object.assign(document.createElement("section"), { className: "printed-answers" });

  const collect = () => {
    const answers = [...article.querySelectorAll(".what-if-answer, .answer")].map(copyAnswer);
    section.replaceChildren(Object.assign(document.createElement("h2"), { textContent: "Answers" }), ...answers);
    if (answers.length > 0) article.append(section);
  };
  addEventListener("beforeprint", collect, { signal });
  addEventListener("afterprint", () => section.remove(), { signal });
}

/** The answer below its question, which is several pages back. */
function copyAnswer(answer: Element): Element {
  const question = answer.parentElement!.cloneNode(true) as Element;
  const fold = question.querySelector(".what-if-answer, .answer")!;
  fold.remove();
  fold.querySelector("summary")?.remove();

  const heading = document.createElement("h3");
  heading.append(...(question.querySelector("summary") ?? question).childNodes);
  const copy = document.createElement("div");
  copy.append(heading, ...fold.childNodes);
  return copy;
}
