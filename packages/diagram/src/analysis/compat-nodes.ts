/**
 * Finds the nodes of a violation that doesn't list them: one from a stored run, or from a property that returns a bare
 * message.
 */
import type { NodeId, Trace, TraceViolation } from "@workbook/harness";
import { printable } from "../printable.ts";
import { labelRun } from "../words/run-labels.ts";

/** The nodes that a violation is about. `subjects` are those that it accuses. */
export function findNodesInMessage(
  trace: Trace,
  { data, sentence }: TraceViolation,
): Record<"named" | "subjects", readonly NodeId[]> {
  // For a missed goal, search only the property's text about what is missing, not the sentence built around it.
  const text = printable(String(data?.["missing"] ?? sentence));
  const mentions = listMentions(trace, text);
  return { named: mentions.map(({ node }) => node), subjects: findSubjects(text, mentions) };
}

/** The nodes with which a message begins: one name, or a list of names. */
function findSubjects(sentence: string, mentions: readonly Mention[]): NodeId[] {
  const subjects: NodeId[] = [];
  let position = 0;
  for (const { node, start, end } of mentions) {
    const separator = sentence.slice(position, start);
    const continuesList = subjects.length === 0 ? start === 0 : /^(,| and) $/.test(separator);
    if (!continuesList) break;
    subjects.push(node);
    position = end;
  }
  return subjects;
}

interface Mention {
  readonly node: NodeId;
  readonly start: number;
  readonly end: number;
}

/** Where a message names a node, by its id or by its name in the label table, in order. */
function listMentions(trace: Trace, sentence: string): Mention[] {
  const labels = labelRun(trace);
  // An id wins over another node's name.
  const nodesByName = new Map([
    ...trace.nodes.map((node) => [labels.node(node), node] as const),
    ...trace.nodes.map((node) => [printable(node), node] as const),
  ]);

  const names = [...nodesByName.keys()]
    .sort((left, right) => right.length - left.length)
    .map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"));
  // `T1` isn't named in `T1.2`, nor `order` in `order-1`.
  const pattern = new RegExp(`(?<![\\w.-])(?:${names.join("|")})(?![\\w-]|\\.\\w)`, "g");
  return [...sentence.matchAll(pattern)].map(({ 0: name, index }) => ({
    node: nodesByName.get(name)!,
    start: index,
    end: index + name.length,
  }));
}
