/**
 * A hint must not speak of something that its run lacks. This reads the hint's words, so it doesn't rely on the events
 * that the hint declares. The first level is what a report shows, and a sentence that only supposes something claims
 * nothing, except in a general hint, which has no evidence that its topic matters.
 */
import { labelRun } from "@workbook/diagram/internal";
import type { RequirementRecord } from "@workbook/grading";
import { explain, isLessonHint, type Lesson, type OfferedHint } from "@workbook/grading/feedback";
import type { Trace } from "@workbook/harness";
import { budgetsOf } from "@workbook/harness/internal";

const mentionsCrash = /\b(crash|restart|(is|was|are) (down|gone)\b)/i;
const mentionsDuplicate = /\b(duplicate|(arrives?|arrived|delivered) twice)/i;
const mentionsLoss = /\b(is|was|that's) lost\b/i;
const mentionsTimeout = /\b(has timed out|timer (has )?fired|times out)\b/i;
const mentionsCompaction = /\bhas compacted\b/i;

/** The hints that don't say what they assume, or that take a fault for granted and list no event. */
export function listUnguardedHints({ hints }: Lesson): string[] {
  const takesFaultForGranted = (claims: string) =>
    [mentionsCrash, mentionsDuplicate, mentionsLoss, mentionsTimeout, mentionsCompaction].some((words) =>
      words.test(claims),
    );
  return hints
    .filter(({ levels, events }) => !events || (events.length === 0 && takesFaultForGranted(listClaims(levels[0]!))))
    .map(({ name }) => name);
}

/** One line for each fault or node that a failure's hint mentions, but its run lacks. */
export function listMisfitHints(lesson: Lesson, failures: readonly RequirementRecord[]): string[] {
  const nodes = new Set(failures.flatMap(({ run }) => run?.nodes ?? []));
  const knownNodes = [...nodes].filter((node) => /^[a-z]{2,}$/.test(node));

  return failures.flatMap((record) => {
    const { target, run } = record;
    if (!run) return [];

    // The others are made from the run.
    const hints = explain(lesson, record).hints.filter(isLessonHint);
    return hints.flatMap((hint) =>
      listMisfits(hint, run, knownNodes).map((what) => `${target}: "${hint.name}" mentions ${what}`),
    );
  });
}

function listClaims(hint: string): string {
  const sentences = hint.split(/(?<=[.?]) /);
  return sentences.filter((sentence) => !/\b(suppose|if|would|could)\b/i.test(sentence)).join(" ");
}

/** @param knownNodes the nodes of all the exercise's runs */
function listMisfits({ levels, kind }: OfferedHint, run: Trace, knownNodes: readonly string[]): string[] {
  const claims = kind === "general" ? levels[0]! : listClaims(levels[0]!);
  const listSteps = (budget: "crashes" | "drops") =>
    run.steps.filter(({ choice }) => budgetsOf(choice).includes(budget));
  const crashed = listSteps("crashes").map(({ node }) => node);

  const delivered = run.steps.flatMap(({ choice }) => (choice.kind === "deliver" ? choice.message : []));
  const contents = new Map(
    run.messages.map(({ number, from, to, body }) => [number, JSON.stringify([from, to, body])]),
  );
  const hasDuplicate = new Set(delivered.map((number) => contents.get(number))).size < delivered.length;
  const timesOut = run.steps.some(({ choice }) => choice.kind === "timer" || choice.kind === "expire");
  const compacts = run.steps.some(({ effects }) => effects.some(({ kind }) => kind === "compact"));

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
    mentionsTimeout.test(claims) && !timesOut ? "a timeout" : [],
    mentionsCompaction.test(claims) && !compacts ? "a compaction" : [],
    absentNodes,
    runningNodes.map((node) => `a crash of ${node}`),
  ].flat();
}
