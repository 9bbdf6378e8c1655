/**
 * A search tries every run without a fault before the first with one. If each timeout leads to a new state, as it does
 * in code that reads the clock or numbers its timers, it never gets to the faults. Random runs do, but they miss bugs
 * that need a particular order of twenty events. So this searches again, and allows each run only a few timeouts that
 * aren't early.
 *
 * Code that compares its deadlines with the clock at every tick would spend those on its first ticks. Its clock
 * therefore jumps past all deadlines whenever a timer fires. That's a guess, so a violation counts only if the real
 * nodes repeat it, tick by tick.
 */
import type { Exploration, ExploreOptions } from "@workbook/explorer";
import {
  type Choice,
  type Cluster,
  type Executor,
  type Input,
  isCrashPoint,
  prefixOf,
  type Trace,
} from "@workbook/harness";
import { ClusterModel, givesTurn, makeChoice } from "@workbook/harness/internal";
import type { WorkBudget } from "../limits/work-budget.ts";
import type { TargetExecutor } from "../platform.ts";
import { confirmViolation, searchInvariants } from "./guessed-search.ts";

/** The timeouts in a run that aren't early. Each further one about doubles the states. */
export const timeoutsPerRun = 2;
/** Longer than any deadline of a protocol. */
const jumpMs = 1e9;
/** A longer countdown can't be confirmed as one timeout. */
const maxTicks = 256;

/**
 * Returns a search that has found a violation of an invariant, if there is one.
 *
 * @param sweeps true if the code counts down by comparing deadlines with the clock
 */
export async function searchFewTimeouts(
  budget: WorkBudget,
  cluster: Cluster,
  options: ExploreOptions & { readonly executor: TargetExecutor },
  { sweeps }: { readonly sweeps: boolean },
): Promise<Exploration | undefined> {
  const limited = { ...options, countdowns: undefined, bound: { ...options.bound, timeouts: timeoutsPerRun } };
  if (!sweeps) return searchInvariants(budget, cluster, limited);

  const executor = jumpClock(options.executor);
  const result = await searchInvariants(budget, cluster, { ...limited, executor });
  const choices = result && (await addTicks(result.violation.trace, options.executor));
  return choices && confirmViolation(cluster, options, result, choices);
}

/** An executor whose nodes find that every deadline has passed when a timer fires. */
function jumpClock(executor: Executor): Executor {
  const addTimes = (inputs: readonly Input[]) => {
    let at = 0;
    return inputs.map((input) => {
      if (input.kind !== "timer" && input.kind !== "wake") return input;
      at += jumpMs;
      return { ...input, at };
    });
  };

  return {
    execute: (requests) =>
      executor.execute(
        requests.map((request) => {
          const history = addTimes([...request.history, request.input]);
          const input = history.pop()!;
          return { ...request, history, input };
        }),
      ),
  };
}

/** Repeats each firing that did something until the real node does something too. `undefined` if the run diverges. */
async function addTicks({ nodes, network, steps }: Trace, executor: TargetExecutor): Promise<Choice[] | undefined> {
  const follower = { looksAtInput: () => false, looksAtEffect: () => false, see: () => {} };
  const model = new ClusterModel({ nodes, network, follower });
  const liveRun = executor.begin();
  const choices: Choice[] = [];

  /** Returns false if the choice isn't possible. */
  const take = async (choice: Choice, ticksLeft: number): Promise<boolean> => {
    let turn: ReturnType<typeof makeChoice>;
    try {
      turn = makeChoice(model, choice);
    } catch {
      return false;
    }

    if (!turn || !givesTurn(choice)) {
      choices.push(choice);
      return true;
    }

    const { effects, failure } = await liveRun.step(turn.node.id, turn.input);
    const isTick = ticksLeft > 0 && !failure && !effects.some(isCrashPoint);
    const { crash, ...uncut } = choice;
    choices.push(isTick ? uncut : choice);

    if (isTick || !crash) model.react(turn.node, turn.input, effects);
    else model.react(turn.node, turn.input, prefixOf(effects, crash.afterEffects), () => crash.survivors);
    return !isTick || take(choice, ticksLeft - 1);
  };

  try {
    for (const { choice, effects, failure } of steps) {
      const isFiring = choice.kind === "timer" || choice.kind === "wake";
      const hasActed = failure !== undefined || effects.some(isCrashPoint);
      if (!(await take(choice, isFiring && hasActed ? maxTicks : 0))) return undefined;
    }
    return choices;
  } finally {
    liveRun.close();
  }
}
