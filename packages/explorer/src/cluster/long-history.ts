/**
 * Diagnoses state explosion: when a search reaches its bound, the longest input history of a node shows what keeps
 * making its states new.
 */
import type { Effect, Executor, Input, NodeId, Plain } from "@workbook/harness";
import { listLiveVariables, parseState, printState, type StateTree } from "@workbook/harness/internal";
import type { ClusterSystem } from "./cluster-system.ts";
import { describeInput, inputsOf, type Local } from "./interning.ts";

/** A node's state after one of its inputs. */
interface HistoryStep {
  /** The handler that took the input. */
  readonly handler: string;
  /** True if the input ended a call. */
  readonly endsCall?: boolean;
  /** How many sleeps are running. */
  readonly sleeps?: number;
  /** The node's fields, as text. */
  readonly fields: string;
  /** The records in its log. */
  readonly log: readonly Plain[];
  /** True if the time influences what the node does. */
  readonly readsClock?: boolean;
  /** How many random numbers the node has drawn. */
  readonly draws?: number;
  /** The variables of the suspended functions, each with the location of its `await`. */
  readonly variables?: readonly { readonly name: string; readonly value: string; readonly place: string }[];
}

/** A node with its states since it last started. */
export interface LongHistory {
  readonly node: NodeId;
  readonly steps: readonly HistoryStep[];
}

/** Replays the longest history that the search found. */
export function longestHistory(system: ClusterSystem, executor: Executor): Promise<LongHistory> {
  const lengthOf = ({ firstHistory }: Local) => firstHistory?.length ?? 0;
  const longest = system.locals.values.reduce((best, local) => (lengthOf(local) > lengthOf(best) ? local : best));
  return replayHistory(system.name(longest.node), inputsOf(longest.firstHistory), executor);
}

/** Records a node's state after each of these inputs, without what static analysis has found irrelevant. */
export async function replayHistory(node: NodeId, inputs: readonly Input[], executor: Executor): Promise<LongHistory> {
  const results = await executor.execute(
    inputs.map((input, index) => ({ node, history: inputs.slice(0, index), input })),
  );

  const start = inputs[0];
  let log: readonly Plain[] = start?.kind === "start" ? start.log : [];
  let sleeps = 0;
  const steps = results.map((result, index) => {
    const { effects, fields, readsClock, draws, waiting = "" } = { ...result, ...result.effective };
    log = effects.reduce(applyToLog, log);
    sleeps += effects.filter(({ kind }) => kind === "sleep").length - Number(inputs[index]?.kind === "wake");
    return {
      handler: describeInput(inputs[index]!),
      endsCall: ["reply", "expire"].includes(inputs[index]!.kind),
      sleeps,
      fields,
      log,
      readsClock,
      draws,
      variables: listCounters(parseState(waiting)),
    };
  });
  return { node, steps };
}

/** The variables of suspended functions that hold a count. */
function listCounters(state: StateTree): NonNullable<HistoryStep["variables"]> {
  return listLiveVariables(state).flatMap(({ name, value, place }) => {
    const isCount = value.kind === "primitive" && typeof value.value === "number" && value.value >= 0;
    return isCount ? { name, value: printState(value), place } : [];
  });
}

function applyToLog(log: readonly Plain[], effect: Effect): readonly Plain[] {
  if (effect.kind === "compact") return effect.records;

  const appends = effect.kind === "write" || effect.kind === "force";
  return appends && effect.record !== undefined ? [...log, effect.record] : log;
}
