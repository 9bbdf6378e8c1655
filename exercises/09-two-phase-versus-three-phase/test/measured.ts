/**
 * The course's own measurements of a protocol. The lesson's tables use them too, so nothing here may import the code in
 * `src/`.
 */
import type { OwnSearches, Played } from "@workbook/grading";
import { type NodeId, none, type Observed } from "@workbook/harness";
import { allYes, blockedStates, crashPosition, Meter, type Cost as Metered } from "@workbook/properties";
import type { Protocol } from "@workbook/protocols";
import type { CrashState } from "#given/crashes.ts";
import type { Cost, RecordedEvent, Recording } from "#given/recording.ts";

/** The machines: one for each node, or the coordinator shares one with the first participant, or with the last. */
export type Placement = "apart" | "co-located" | "co-located with the last";

const position = crashPosition("coordinator");

/** The costs of a run, by the course's meter. */
export function costOf({ observed }: Pick<Played, "observed">, hosts: Recording["hosts"]): Cost {
  const meter = new Meter((node) => hosts[node]!);
  for (const event of observed) meter.observe(event);
  const { messages, forcedWrites, delaysToDecide, delaysInAll }: Metered = meter.cost;
  return { messages, forcedWrites, delaysToDecide, delaysInAll };
}

/**
 * Converts an event for `Meter`, which counts all messages that one step sends to one machine as a single message. Here
 * each must count, so a `wake` event starts a new step before every event.
 */
export function toObserved(event: RecordedEvent): Observed[] {
  return [{ kind: "wake", node: event.node }, event] as unknown as Observed[];
}

/** The machine of each node. */
export function hostsOf(nodes: readonly NodeId[], placement: Placement): Recording["hosts"] {
  const hostByPlacement = { apart: "coordinator", "co-located": "p1", "co-located with the last": nodes.at(-1)! };
  const coordinatorHost = hostByPlacement[placement];
  return Object.fromEntries(nodes.map((id) => [id, id === "coordinator" ? coordinatorHost : id]));
}

/** All states after a crash of the coordinator, in runs in which every participant votes Yes. */
export async function crashStatesOf(
  protocol: Protocol,
  participants: number,
  checker: OwnSearches,
): Promise<CrashState[]> {
  const { graph } = await checker.survey([protocol({ votes: allYes(participants) })], {
    network: "multiset",
    faults: { ...none, crashes: { coordinator: 1 } },
    watch: position,
    judge: () => undefined,
  });
  if (!graph) throw new Error(`the search of ${protocol.clusterName} didn't finish`);

  const blocked = blockedStates(graph);
  return graph.globals.flatMap(({ seen }, state) =>
    seen.crashed ? [{ effects: seen.effects, blocked: blocked[state]! }] : [],
  );
}
