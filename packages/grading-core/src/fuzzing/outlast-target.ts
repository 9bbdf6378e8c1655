/**
 * Implements a requirement's `outlast` tool, which catches code that gives up. It reads the possible retry limits and
 * timeouts from the graded code, and then simulates faults that last longer. For example, if the code says
 * `attempts < 50`, a link loses more than 50 retries in a row.
 */
import { type Cluster, describeCluster, type NodeId } from "@workbook/harness";
import { firstOf, formatDuration } from "@workbook/harness/internal";
import type { SimulateOptions, Simulation } from "@workbook/simulator";
import { type LongFault, type Outlasted, type OutlastSpec, outlast, outlastConfig } from "@workbook/simulator/internal";
import type { FloodPolicy } from "../floods/policies.ts";
import { checkerLimits } from "../limits/checker-limits.ts";
import { formatCount } from "../numbers.ts";
import { platform, type TargetExecutor } from "../platform.ts";
import { runSearch, type SearchContext } from "../searches/run-search.ts";
import { createProgressLine, emptySimulation } from "../searches/search-controls.ts";
import type { Exemption, OutlastOptions, SimulationOptions } from "../searches/search-options.ts";
import { listRetryCounts, shrinksFailures } from "../searches/simulate-target.ts";
import type { Depth } from "../settings.ts";

const description = "losses and outages that outlast every limit in the code";

/** The word by which `mutants.diff` selects all of a requirement's searches of this kind. */
const settingWord = "outlast";

/** Messages pile up in front of a paused node. */
const inFlightCap = 10_000;

const faultsByDepth: Record<Depth, OutlastSpec["faults"]> = {
  full: "all",
  found: "all",
  sampled: "single",
  smoke: "none",
};

/** The simulation that could produce any of these runs, and so can judge a recorded one. */
export function toSimulation(cluster: Cluster, options: OutlastOptions): [Cluster, SimulationOptions] {
  const { always = [], eventually = [], staysDown } = options;
  return [
    { ...cluster, inFlightCap: Math.max(cluster.inFlightCap, inFlightCap) },
    { ...outlastConfig(staysDown), seeds: 1, always, eventually, excuses: checkerLimits },
  ];
}

export async function outlastTarget(
  context: SearchContext,
  statedCluster: Cluster,
  options: OutlastOptions,
): Promise<Simulation> {
  const { testCase, signal } = context;
  const { depth = "full", setting: selectedSetting } = testCase.graded;
  validate(statedCluster, options);

  const [cluster, simulation] = toSimulation(statedCluster, options);
  const setting = selectedSetting === settingWord ? settingWord : `${describeCluster(cluster)}; ${settingWord}`;
  const showProgress = createProgressLine(testCase);
  const onProgress: SimulateOptions["onProgress"] = ({ runs, events }) =>
    showProgress(`${formatCount(runs)} runs with long faults, ${formatCount(events)} events`);
  const controls = { shrinks: shrinksFailures(testCase), onProgress, pause: platform().turn, signal };

  const search = async (executors: readonly TargetExecutor[]): Promise<Simulation> => {
    const counts = await listRetryCounts(testCase);
    const { durations: durationsMs = [] } = await platform().load(testCase);
    // A refusal is a "try again later" reply. Only the reference must send one: other code may make the request wait.
    const expectsRefusals = testCase.graded.target.kind === "solution";
    const limits = { counts, durationsMs, refusals: options.refusals ?? [], expectsRefusals };
    const spec = { description, ...readExemptions(options), ...limits, faults: faultsByDepth[depth] };

    const executor = firstOf(executors);
    const { failure, ...result } = await outlast(cluster, { ...simulation, ...controls, executor }, spec);
    return { ...result, setting, notes: failure ? explainFailure(failure) : [] };
  };

  const conditions = { ...simulation, network: "multiset" } as const;
  const scope = { kind: "outlast", description } as const;
  const ifSkipped = emptySimulation(setting);
  const floods = floodsOfOutlast(options);
  return runSearch(context, { clusters: [cluster], setting, conditions, scope, ifSkipped, floods, search });
}

export function floodsOfOutlast(options: OutlastOptions): FloodPolicy {
  const { allows } = readExemptions(options);
  return { sign: "growth", mayLose: ({ from, to }) => allows({ from, to, kind: "burst", message: 0 }) };
}

function readExemptions({ exempt = {} }: OutlastOptions): Pick<OutlastSpec, "allows" | "mayDuplicate"> {
  const allows = (fault: LongFault) => {
    if ("node" in fault) return !isExempt(fault.kind === "crash" ? exempt.crashes : exempt.pauses, [fault.node]);

    const link = [fault.from, fault.to];
    return !isExempt(exempt.drops, link) && (fault.kind === "scatter" || !isExempt(exempt.bursts, link));
  };
  return { allows, mayDuplicate: ({ from, to }) => !isExempt(exempt.duplicates, [from, to]) };
}

/** @param location a node, or the two ends of a link */
function isExempt(exemption: Exemption | undefined, location: readonly NodeId[]): boolean {
  if (typeof exemption === "string") return true;
  const matches = (pattern: string) =>
    pattern.split("->").every((name, index) => name === "*" || name === location[index]);
  return Object.keys(exemption ?? {}).some(matches);
}

const faultScopes = { drops: "link", bursts: "link", duplicates: "link", crashes: "node", pauses: "node" } as const;

/** Grading doesn't check types, and a misspelled exemption would fail correct code. */
function validate(cluster: Cluster, { eventually = [], exempt = {}, staysDown = [] }: OutlastOptions): void {
  if (eventually.length === 0)
    throw new Error("outlast() needs an eventually goal, or it couldn't tell that a node has given up");

  const nodes = Object.keys(cluster.nodes);
  for (const name of staysDown) requireNode(name, nodes);
  for (const [fault, exemption] of Object.entries(exempt)) validateExemption(fault, exemption, nodes);
}

function validateExemption(fault: string, exemption: unknown, nodes: readonly NodeId[]): void {
  const scope = faultScopes[fault as keyof typeof faultScopes];
  if (!scope) throw new Error(`exempt has no fault "${fault}"; available: ${Object.keys(faultScopes).join(", ")}`);

  const isTable = typeof exemption === "object" && exemption !== null;
  const reasons = isTable ? Object.values(exemption) : [exemption];
  const patterns = isTable ? Object.keys(exemption).map((pattern) => pattern.split("->")) : [];
  const example = scope === "link" ? [nodes[0], "*"] : [nodes[0]];

  const hasReasons = reasons.every((reason) => typeof reason === "string" && reason.trim() !== "");
  const patternsFitScope = patterns.every((names) => names.length === example.length);
  if (!hasReasons || !patternsFitScope) {
    const table = `{ "${example.join("->")}": "…" }`;
    const advice = `write a reason, as in ${fault}: "…", or one for each ${scope}, as in ${fault}: ${table}`;
    throw new Error(`exempt.${fault} isn't valid; ${advice}`);
  }

  for (const name of patterns.flat()) if (name !== "*") requireNode(name, nodes);
}

function requireNode(name: string, nodes: readonly NodeId[]): void {
  if (!nodes.includes(name)) throw new Error(`this cluster has no node "${name}"; it has ${nodes.join(", ")}`);
}

/** Says how long the fault lasted, which a diagram doesn't show, and what kind of limit to look for in the code. */
function explainFailure({ plan, lostMessages, oldMessages, faultMs }: NonNullable<Outlasted["failure"]>): string[] {
  const { fault, isSlow, rounds } = plan;
  if (!fault || rounds === 0) return [];

  const lost = lostMessages === 1 ? "1 message" : `${formatCount(lostMessages)} messages`;
  if (fault.kind === "scatter")
    return [`this run loses ${lost} from ${fault.from} to ${fault.to}, but never two of a kind in a row`];

  // The clock stands still during a fault in which no timer runs, so its length is no clue.
  if (Math.round(faultMs) === 0) return [];

  const events = [`${describeOutage(fault)} for ${formatDuration(Math.round(faultMs))}`];
  if (oldMessages > 0) events.push(oldMessages === 1 ? "an old message arrives" : "old messages arrive");

  const suspect = isSlow ? "a deadline, or for something that expires" : "a limit on retries, or for a timeout";
  return [`in this run, ${events.join(", and then ")}: look for ${suspect}`];
}

function describeOutage(fault: LongFault): string {
  if ("node" in fault) return `${fault.node} is ${fault.kind === "crash" ? "down" : "paused"}`;
  if (fault.isolates) return `${fault.isolates.node} restarts, and is cut off`;
  return `nothing gets from ${fault.from} to ${fault.to}`;
}
