/**
 * A hint that a run cites must not speak of something that the run lacks. A hint's first level is what a report shows,
 * and a sentence that only supposes something claims nothing.
 */
import { labelRun } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading";
import { explainRun, type Lesson } from "@workbook/grading/feedback";
import type { Trace } from "@workbook/harness";
import { budgetsOf } from "@workbook/harness/internal";

const mentionsCrash = /\b(crash|restart|(is|was|are) (down|gone)\b)/i;
const mentionsDuplicate = /\b(duplicate|(arrives?|arrived|delivered) twice)/i;
const mentionsLoss = /\b(is|was|that's) lost\b/i;

/** The hints that take a fault for granted, but don't list the events that a run must have. */
export function listUnguardedHints({ hints }: Lesson): string[] {
  const takesFaultForGranted = (claims: string) =>
    [mentionsCrash, mentionsDuplicate, mentionsLoss].some((words) => words.test(claims));
  return hints
    .filter(({ levels, events }) => !events && takesFaultForGranted(listClaims(levels[0]!)))
    .map(({ name }) => name);
}

/** One line for each fault or node that a failure's hint mentions, but its run lacks. */
export function listMisfitHints(lesson: Lesson, failures: readonly RequirementRecord[]): string[] {
  const nodes = new Set(failures.flatMap(({ run }) => run?.nodes ?? []));
  const knownNodes = [...nodes].filter((node) => /^[a-z]{2,}$/.test(node));

  return failures.flatMap(({ id, target, run }) => {
    if (!run) return [];

    const cited = explainRun(lesson, run, id).hints.filter(({ isGeneral, isShared }) => !isGeneral && !isShared);
    return cited.flatMap(({ name, levels }) =>
      listMisfits(levels[0]!, run, knownNodes).map((what) => `${target}: "${name}" mentions ${what}`),
    );
  });
}

function listClaims(hint: string): string {
  const sentences = hint.split(/(?<=[.?]) /);
  return sentences.filter((sentence) => !/\b(suppose|if|would|could)\b/i.test(sentence)).join(" ");
}

/** @param knownNodes the nodes of all the exercise's runs */
function listMisfits(hint: string, run: Trace, knownNodes: readonly string[]): string[] {
  const claims = listClaims(hint);
  const listSteps = (budget: "crashes" | "drops") =>
    run.steps.filter(({ choice }) => budgetsOf(choice).includes(budget));
  const crashed = listSteps("crashes").map(({ node }) => node);

  const delivered = run.steps.flatMap(({ choice }) => (choice.kind === "deliver" ? choice.message : []));
  const contents = new Map(
    run.messages.map(({ number, from, to, body }) => [number, JSON.stringify([from, to, body])]),
  );
  const hasDuplicate = new Set(delivered.map((number) => contents.get(number))).size < delivered.length;

  const names = run.nodes.flatMap((node) => [node, labelRun(run).node(node)]).join(" ");
  const isMentioned = (node: string, predicate = "") => new RegExp(`\\bthe ${node}\\b${predicate}`, "i").test(claims);
  const absentNodes = knownNodes.filter((node) => isMentioned(node) && !names.includes(node));
  const runningNodes = run.nodes.filter(
    (node) => isMentioned(node, " (is down|crashes|restarts|has restarted)") && !crashed.includes(node),
  );

  return [
    mentionsCrash.test(claims) && crashed.length === 0 ? "a crash" : [],
    mentionsDuplicate.test(claims) && !hasDuplicate ? "a duplicate" : [],
    mentionsLoss.test(claims) && listSteps("drops").length === 0 ? "a lost message" : [],
    absentNodes,
    runningNodes.map((node) => `a crash of ${node}`),
  ].flat();
}
