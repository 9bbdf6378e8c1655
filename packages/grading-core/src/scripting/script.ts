/**
 * Plays a learner's script on the course's own nodes, for exercises whose answer is a schedule, and searches its
 * continuations.
 */
import {
  type Choice,
  type Cluster,
  canonical,
  type Faults,
  type Network,
  none,
  type Observed,
  type Plain,
  Run,
  stepsAfterStarts,
  type Violation,
} from "@workbook/harness";
import {
  choicesOf,
  detailsOf,
  FaultBudgets,
  isProgress,
  leastFaults,
  type PropertyFailure,
} from "@workbook/harness/internal";
import * as z from "zod";
import { ownNodes } from "../searches/trusted-searches.ts";
import { commandSchema, ScriptError, ScriptRun } from "./script-run.ts";

/** The result of playing a script. */
export interface Played {
  /** The cluster where the script ended, with the steps that led there. */
  readonly run: Run;
  /** The adversary's choices that the commands became, starts included. They replay the run. */
  readonly choices: readonly Choice[];
  /** Why the script stopped early, if it did. */
  readonly stuck?: string;
  /** The run's events in order, as a monitor would see them. */
  readonly observed: readonly Observed[];
  /** The smallest budgets with which the adversary could make this run. */
  readonly faults: Faults;
  /** Turns the run into a counterexample for a property that it violates. */
  readonly flaw: (property: string, sentence: string) => Violation;
}

/**
 * Plays a script on the course's own nodes.
 *
 * @param cluster one whose nodes are the course's code, not a learner's
 * @param network how messages are delivered
 * @param script a submission's answer, which may be any value
 */
export async function playScript(cluster: Cluster, network: Network, script: unknown): Promise<Played> {
  const scriptRun = new ScriptRun({ cluster, network, executor: ownNodes(cluster) });

  let stuck: string | undefined;
  try {
    await runScript(scriptRun, script);
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    stuck = error.message;
  }

  const { run, choices } = scriptRun;
  return {
    run,
    choices,
    ...(stuck === undefined ? {} : { stuck }),
    observed: run.observed,
    faults: leastFaults(run.trace()),
    flaw: (property, sentence) => brokenAtTheEnd(run, choices, { property, sentence, code: "flaw", subjects: [] }),
  };
}

async function runScript(scriptRun: ScriptRun, script: unknown): Promise<void> {
  const parsed = z.array(commandSchema).safeParse(script);
  if (!parsed.success)
    throw new ScriptError(
      "invalid script: use only the run's commands, pass node names, and crash only after at least one effect",
    );

  for (const command of parsed.data) await scriptRun.execute(command);
  await scriptRun.end();
}

/** A run as a counterexample, with the violation at its end. */
export function brokenAtTheEnd(run: Run, choices: readonly Choice[], failure: PropertyFailure): Violation {
  const { property, sentence } = failure;
  const step = Math.max(0, choices.length - 1);
  const trace = run.trace({ property, sentence, step, ...detailsOf(failure) });
  return { property, sentence, choices, steps: stepsAfterStarts(choices), trace };
}

/** The protocols that scripts are meant for have fewer continuations than this. */
const maxContinuations = 20_000;

/**
 * Searches breadth-first for a continuation in which a node still decides, without further faults or repairs. That
 * refutes a script which is meant to block all nodes. A property can't see whether the network is partitioned, so this
 * doesn't use the model checker: it replays the script, partition included, followed by each continuation.
 *
 * @param cluster the one that the script was played on
 * @param network how messages are delivered
 * @param played the run so far, from {@link playScript}
 * @returns `undefined` if no node decides in any continuation
 * @throws Error when there are too many continuations
 */
export async function nextDecision(
  cluster: Cluster,
  network: Network,
  { choices, observed }: Played,
): Promise<Violation | undefined> {
  const queue: Choice[][] = [[...choices]];
  const visitedKeys = new Set<string>();

  // The loop also visits the entries that it appends, so the shortest continuations come first.
  for (const prefix of queue) {
    const run = new Run({ cluster, network, executor: ownNodes(cluster) });
    for (const choice of prefix) await run.perform(choice);

    const decideEvent = run.observed.slice(observed.length).find((event) => event.kind === "decide");
    if (decideEvent) {
      const sentence = `${decideEvent.node} is not blocked: after the script, it can still decide ${decideEvent.decision}`;
      return brokenAtTheEnd(run, prefix, {
        property: "blocked",
        sentence,
        code: "not-blocked",
        subjects: [decideEvent.node],
      });
    }

    for (const choice of choicesOf(run.model, new FaultBudgets(none)).filter(isProgress)) {
      const key = canonical(listInputsByNode(run, choice) as Plain);
      if (visitedKeys.has(key)) continue;

      visitedKeys.add(key);
      if (visitedKeys.size > maxContinuations)
        throw new Error(`a script has more than ${maxContinuations} continuations`);
      queue.push([...prefix, choice]);
    }
  }

  return undefined;
}

/** Each node's messages and timers, in order. Continuations that agree on these are equivalent. */
function listInputsByNode(run: Run, next: Choice): Record<string, readonly string[]> {
  const inputs: Record<string, string[]> = {};
  const add = (node: string, input: string) => {
    inputs[node] = [...(inputs[node] ?? []), input];
  };

  for (const event of run.observed) {
    if (event.kind === "deliver") add(event.node, `${event.from} ${canonical(event.message)}`);
    if (event.kind === "timer") add(event.node, `timer ${event.name}`);
  }

  if (next.kind === "deliver") {
    const { from, to, body } = run.flight.find(next.message);
    add(to, `${from} ${canonical(body)}`);
  } else if (next.kind === "timer") {
    add(next.node, `timer ${next.name}`);
  }

  return inputs;
}
