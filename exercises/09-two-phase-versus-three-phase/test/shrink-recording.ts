/** The ways to shrink a recording. Afterwards, every node still starts and decides, and every message arrives. */
import type { Reduction } from "@workbook/grading/internal/function-tests";
import type { NodeId } from "@workbook/harness";
import type { Measure } from "#given/questions.ts";
import type { RecordedEvent, Recording } from "#given/recording.ts";

const listNodes = ({ hosts }: Recording) => Object.keys(hosts);
const listMessages = ({ events }: Recording) => events.flatMap((event) => (event.kind === "send" ? event.message : []));
const listForces = ({ events }: Recording) => events.filter(({ kind }) => kind === "force");

/** The names to simplify for the report. Generated ones are confusable on purpose, like `node-1` and `NODE-1`. */
const listOddNames = (names: readonly string[]) => [...new Set(names)].filter((name) => !/^[a-z]+\d*$/.test(name));

export const recordingReductions: readonly Reduction<Measure>[] = [
  createReduction(listForces, (recording, forces) => removeEvents(recording, (event) => forces.has(event))),
  createReduction(listNodes, removeNodes),
  createReduction(listMessages, removeMessages),
  createReduction(listMessages, bypassMessages),
  createReduction((recording) => listOddNames(listNodes(recording)), renameNodes),
  createReduction(({ hosts }) => listOddNames(Object.values(hosts)), renameHosts),
  createReduction((recording) => [recording], renumberMessages),
];

function createReduction<Part>(
  listParts: (recording: Recording) => readonly Part[],
  change: (recording: Recording, chosen: ReadonlySet<Part>) => Recording | undefined,
): Reduction<Measure> {
  return {
    countParts: ({ recording }) => listParts(recording).length,
    apply({ type, recording }, isChosen) {
      const changed = change(recording, new Set(listParts(recording).filter((_, index) => isChosen(index))));
      // No test has a run without messages, so correct code needn't handle one.
      return changed && listMessages(changed).length > 0 ? { type, recording: changed } : undefined;
    },
  };
}

function removeEvents({ events, hosts }: Recording, isRemoved: (event: RecordedEvent) => boolean): Recording {
  return { events: events.filter((event) => !isRemoved(event)), hosts };
}

function removeMessages(recording: Recording, messages: ReadonlySet<number>): Recording {
  return removeEvents(recording, (event) => "message" in event && messages.has(event.message));
}

function removeNodes(recording: Recording, nodes: ReadonlySet<NodeId>): Recording {
  const messages = recording.events.flatMap((event) =>
    "message" in event && nodes.has(event.node) ? event.message : [],
  );
  const { events, hosts } = removeEvents(removeMessages(recording, new Set(messages)), ({ node }) => nodes.has(node));
  return { events, hosts: Object.fromEntries(Object.entries(hosts).filter(([node]) => !nodes.has(node))) };
}

/** Removes one hop from a chain of messages: without its first message, a → b → c becomes a → c. */
function bypassMessages(recording: Recording, messages: ReadonlySet<number>): Recording | undefined {
  const sends = recording.events.filter((event) => event.kind === "send");
  const chosen = sends.find(({ message }) => messages.has(message));
  if (!chosen || messages.size > 1) return undefined;

  const pair = [chosen.node, chosen.to];
  const withinPair = sends.filter(({ node, to }) => pair.includes(node) && pair.includes(to));
  const { events, hosts } = removeMessages(recording, new Set(withinPair.map(({ message }) => message)));

  const redirect = (node: NodeId) => (node === chosen.to ? chosen.node : node);
  return { events: events.map((event) => ("message" in event ? renameInEvent(event, redirect) : event)), hosts };
}

function renameNodes({ events, hosts }: Recording, nodes: ReadonlySet<NodeId>): Recording {
  const rename = createRenaming("n", nodes, Object.keys(hosts));
  return {
    events: events.map((event) => renameInEvent(event, rename)),
    hosts: Object.fromEntries(Object.entries(hosts).map(([node, host]) => [rename(node), host])),
  };
}

function renameHosts({ events, hosts }: Recording, chosen: ReadonlySet<string>): Recording {
  const rename = createRenaming("m", chosen, Object.values(hosts));
  return { events, hosts: Object.fromEntries(Object.entries(hosts).map(([node, host]) => [node, rename(host)])) };
}

/** Gives each chosen name the first free one of `n1`, `n2`, and so on. */
function createRenaming(prefix: string, chosen: ReadonlySet<string>, taken: readonly string[]) {
  const freeNames = taken.map((_, index) => `${prefix}${index + 1}`).filter((name) => !taken.includes(name));
  return (name: string) => freeNames[[...chosen].indexOf(name)] ?? name;
}

function renameInEvent(event: RecordedEvent, rename: (node: NodeId) => NodeId): RecordedEvent {
  const node = rename(event.node);
  if (event.kind === "send") return { ...event, node, to: rename(event.to) };
  if (event.kind === "deliver") return { ...event, node, from: rename(event.from) };
  return { ...event, node };
}

function renumberMessages(recording: Recording): Recording {
  const numbers = listMessages(recording);
  const events = recording.events.map((event) =>
    "message" in event ? { ...event, message: numbers.indexOf(event.message) + 1 } : event,
  );
  return { ...recording, events };
}
