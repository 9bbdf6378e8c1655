/** Draws a recording's machines, and the longest chain of messages between them. */
import type { NodeId } from "@workbook/harness";
import { costMonitor } from "@workbook/properties";
import type { Recording } from "#given/recording.ts";
import { toObserved } from "./measured.ts";

/** A message in a chain, with the time at which it arrives. */
interface Hop {
  readonly message: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly time: number;
}

/** Where a chain ends: at a node that then decides, or anywhere. */
export type ChainEnd = "decision" | "anywhere";

const minLaneColumns = 14;
const maxLanesColumns = 72;

/** A lane for each node, grouped by machine, and an arrow for each message of the chain. Many nodes get a list. */
export function drawLongestChain(recording: Recording, end: ChainEnd): string[] {
  const { hosts } = recording;
  const chain = findLongestChain(recording, end);
  const subject = end === "decision" ? "The longest chain that a decision waits for" : "The longest chain of messages";
  const title = chain.length > 0 ? `${subject}:` : "No decision waits for a message from another machine:";

  const machines = [...new Set(Object.values(hosts))].map((name) => ({
    name,
    nodes: Object.keys(hosts).filter((node) => hosts[node] === name),
  }));
  const lanes = machines.flatMap(({ nodes }) => nodes);
  const labelLengths = machines.map(({ name, nodes }) => Math.ceil(`┌ machine ${name} ┐ `.length / nodes.length));
  const columns = Math.max(minLaneColumns, ...labelLengths, ...lanes.map((node) => node.length + 4));
  const describeTime = ({ from, to, time }: Hop) => `time ${time}${hosts[from] === hosts[to] ? " (local)" : ""}`;

  if (lanes.length * columns > maxLanesColumns) {
    const locate = (node: NodeId) => `${node} on ${hosts[node]}`;
    const describe = (hop: Hop) => `#${hop.message}: ${locate(hop.from)} → ${locate(hop.to)}, ${describeTime(hop)}`;
    return [title, ...chain.map(describe)];
  }

  const brackets = machines.map(
    ({ name, nodes }) => `${`┌ machine ${name} `.padEnd(nodes.length * columns - 2, "─")}┐`,
  );
  const names = lanes.map((node) => node.padEnd(columns)).join("");
  const arrows = chain.map((hop) => `  ${drawArrow(hop, lanes, columns)}  ${describeTime(hop)}`);
  return [title, brackets.join(" "), `  ${names.trimEnd()}`, ...arrows];
}

function drawArrow({ message, from, to }: Hop, lanes: readonly NodeId[], columns: number): string {
  const row = lanes.map(() => "│").join(" ".repeat(columns - 1));
  const start = lanes.indexOf(from) * columns;
  const end = lanes.indexOf(to) * columns;
  const overwrite = (column: number, text: string) => row.slice(0, column) + text + row.slice(column + text.length);

  if (start === end) return overwrite(start, `↺ #${message}`);
  const shaft = `─ #${message} `.padEnd(Math.abs(end - start) - 2, "─");
  return start < end ? overwrite(start, `├${shaft}►│`) : overwrite(end, `│◄${shaft}┤`);
}

/** Follows the course's meter, and remembers for each node the chain that last advanced its clock. */
function findLongestChain({ events, hosts }: Recording, end: ChainEnd): readonly Hop[] {
  const monitor = costMonitor((node) => hosts[node] ?? node);
  const chainsByNode = new Map<NodeId, readonly Hop[]>();
  const chainsByMessage = new Map<number, readonly Hop[]>();
  const timeOf = (chain: readonly Hop[]) => chain.at(-1)?.time ?? -1;

  let meter = monitor.initial([]);
  let longest: readonly Hop[] = [];
  for (const event of events) {
    for (const observed of toObserved(event)) meter = monitor.observe(meter, observed);
    const time = meter.moments[event.node]?.delays ?? 0;
    let chain = chainsByNode.get(event.node) ?? [];

    if (event.kind === "send") chainsByMessage.set(event.message, chain);
    if (event.kind === "deliver" && time > timeOf(chain)) {
      const { message, from, node: to } = event;
      chain = [...(chainsByMessage.get(message) ?? []), { message, from, to, time }];
      chainsByNode.set(to, chain);
    }

    const mayEndHere = end === "anywhere" || event.kind === "decide";
    if (mayEndHere && timeOf(chain) > timeOf(longest)) longest = chain;
  }
  return longest;
}
