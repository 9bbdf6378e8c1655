/**
 * Says when a violation depends on a log record that was written but not forced. Correct code has such records too, so
 * this takes a counterfactual: the same run, with the record on stable storage, must turn out differently.
 */
import {
  type Choice,
  canonical,
  type NodeId,
  type Observed,
  type Plain,
  type Property,
  Run,
  type RunOptions,
} from "@workbook/harness";
import { itemAt, type PropertyFailure } from "@workbook/harness/internal";

type Write = Extract<Observed, { readonly kind: "write" }>;

/** The cluster of a search, with its conditions and its properties. */
type Setup = RunOptions & { readonly [Kind in Property["kind"]]?: readonly Property[] | undefined };

/**
 * Adds the unforced record to a failure's message, if there's one that matters. The failure's `data.unforced` is then
 * `buffered` if the record is still in its node's buffer, or `lost` if a crash has erased it.
 */
export async function nameUnforcedRecord(failure: PropertyFailure, run: Run, setup: Setup): Promise<PropertyFailure> {
  const { always = [], sometimes = [], possible = [], eventually = [] } = setup;
  const property = [...always, ...eventually, ...possible, ...sometimes].find(({ name }) => name === failure.property);
  const { buffered, lostByCrash } = listUnforced(run.observed);
  const hasUnforced = buffered.length > 0 || lostByCrash.some((lost) => lost.length > 0);
  if (!property || !hasUnforced) return failure;

  const holds = (events: readonly Observed[]) => holdsAfter(property, Object.keys(setup.cluster.nodes), events);
  const needed = findNeededWrite(buffered, (forced) => holds(withForced(run.observed, forced)));
  if (needed) return attribute(failure, needed, "buffered");

  const crashSteps = run.steps.flatMap(({ choice }, step) => (isCrash(choice) ? [step] : []));
  for (const [index, step] of crashSteps.entries()) {
    const lost = lostByCrash[index] ?? [];
    if (lost.length === 0) continue;

    const outcomeWith = async (count: number) => {
      const rerun = await rerunWithSurvivors(run, setup, step, count);
      return rerun instanceof Run ? holds(rerun.observed) : rerun.divergence;
    };
    const outcome = await outcomeWith(lost.length);
    if (outcome === false) continue;

    // A crash keeps a prefix of the log. The record that matters ends the shortest one that does as well as the whole.
    let count = 1;
    while (count < lost.length && (await outcomeWith(count)) !== outcome) count++;
    return attribute(failure, itemAt(lost, count - 1), "lost");
  }
  return failure;
}

/** The writes that are still unforced at the end of a run, and for each crash those that it has erased. */
function listUnforced(events: readonly Observed[]): { buffered: Write[]; lostByCrash: Write[][] } {
  const buffers = new Map<NodeId, Write[]>();
  const lostByCrash: Write[][] = [];

  for (const event of events) {
    const buffer = buffers.get(event.node) ?? [];
    buffers.set(event.node, buffer);

    if (event.kind === "write") buffer.push(event);
    if (event.kind === "stable") buffer.shift();
    if (event.kind === "crash") lostByCrash.push(buffer);
    if (event.kind === "crash" || event.kind === "compact") buffers.delete(event.node);
  }
  return { buffered: [...buffers.values()].flat(), lostByCrash };
}

/** If forcing all of these writes repairs the run, returns the first one that the repair can't do without. */
function findNeededWrite(writes: readonly Write[], repairs: (forced: readonly Write[]) => boolean): Write | undefined {
  if (repairs([]) || !repairs(writes)) return undefined;
  return writes.find((write) => !repairs(writes.filter((other) => other !== write))) ?? writes[0];
}

/** The events as they'd be if these writes had reached stable storage immediately. */
function withForced(events: readonly Observed[], forced: readonly Write[]): Observed[] {
  return events.flatMap((event): Observed[] => {
    const isForced = event.kind === "write" && forced.includes(event);
    return isForced ? [event, { ...event, kind: "stable" }] : [event];
  });
}

function holdsAfter(property: Property, nodes: readonly NodeId[], events: readonly Observed[]): boolean {
  const { monitor } = property;
  const watched = events.filter(({ kind }) => monitor.watches.includes(kind));
  try {
    const state = watched.reduce((before, event) => monitor.observe(before, event), monitor.initial(nodes));
    return property.kind === "always" ? !property.check(state) : property.reached(state);
  } catch {
    return false; // A monitor needn't cope with events that no real run has.
  }
}

function isCrash(choice: Choice): boolean {
  return choice.kind === "crash" || ("crash" in choice && choice.crash !== undefined);
}

/** Repeats a run in which more records survive the crash at one step. It diverges when some node acts differently. */
async function rerunWithSurvivors(
  run: Run,
  setup: Setup,
  crashStep: number,
  count: number,
): Promise<Run | { readonly divergence: string }> {
  const rerun = new Run(setup);
  for (const [step, { choice, effects }] of run.steps.entries()) {
    const repeated = await rerun.perform(step === crashStep ? addSurvivors(choice, count) : choice);
    const newEffects = canonical(repeated.effects as Plain);
    if (newEffects !== canonical(effects as Plain)) return { divergence: `${step}: ${newEffects}` };
  }
  return rerun;
}

function addSurvivors(choice: Choice, count: number): Choice {
  if (choice.kind === "crash") return { ...choice, survivors: choice.survivors + count };
  if (!("crash" in choice) || !choice.crash) return choice;
  return { ...choice, crash: { ...choice.crash, survivors: choice.crash.survivors + count } };
}

function attribute(failure: PropertyFailure, { node, record }: Write, fate: "buffered" | "lost"): PropertyFailure {
  const { type } = Object(record) as { readonly type?: unknown };
  const name = typeof type === "string" ? `"${type}" record` : "record";
  const data = { ...failure.data, unforced: fate, unforcedAt: node };

  if (fate === "lost") {
    const clause = `the crash of ${node} erased an unforced ${name}, which ctx.log.force would have kept`;
    return { ...failure, sentence: `${failure.sentence}; ${clause}`, data };
  }

  const clause = `the ${name} that ${node} wrote is unforced, and counts only after ctx.log.force`;
  return { ...failure, sentence: `${failure.sentence}; ${clause}`, nodes: [node], subjects: undefined, data };
}
