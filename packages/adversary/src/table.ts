/**
 * Protocols as transition tables (Mealy machines): each node's reaction to each input, without its code. A table is
 * recorded from an executor's results during a search, and can then replace the executor.
 */
import {
  canonical,
  type Effect,
  type Executor,
  type Failure,
  type Input,
  LocalState,
  type NodeId,
  outcomeOf,
  type Plain,
  type StepRequest,
  type StepResult,
} from "@workbook/harness";
import { itemAt } from "@workbook/harness/internal";

/** A node's reaction to one input, and the number of its next state. */
export interface Arc {
  readonly effects: readonly Effect[];
  readonly to: number;
  readonly unchanged: boolean;
  readonly failure?: Failure;
}

/** A local state of a node, with the node's reaction to each possible input. */
export interface TableState {
  readonly fields: string;
  readonly mergeable: boolean;
  readonly suspended: readonly string[];
  readonly on: Readonly<Record<string, Arc>>;
}

/** The table of one node: what it does on startup, for each log that it may find, and the states that it can reach. */
export interface NodeTable {
  readonly starts: Readonly<Record<string, Arc>>;
  readonly states: readonly TableState[];
}

/** The nodes of a cluster, by name and in their order. */
export type TransitionTable = Readonly<Record<NodeId, NodeTable>>;

/** Equal for inputs that a node can't tell apart. */
function inputKey(input: Input): string {
  return canonical(input as unknown as Plain);
}

/** An executor that records its results. */
export interface RecordingExecutor extends Executor {
  /** The table of all results so far. */
  table(nodes: readonly NodeId[]): TransitionTable;
}

/**
 * Records an executor's results during a search. They form a table because a search requests a step only after all
 * steps that lead to it.
 */
export function recording(executor: Executor): RecordingExecutor {
  const steps: { readonly request: StepRequest; readonly result: StepResult }[] = [];
  return {
    async execute(requests) {
      const results = await executor.execute(requests);
      for (const [index, request] of requests.entries()) {
        if (!request.fresh) steps.push({ request, result: itemAt(results, index) });
      }
      return results;
    },
    table(nodes) {
      const writers = new Map(nodes.map((id) => [id, new NodeWriter(id)]));
      for (const { request, result } of steps) writers.get(request.node)?.add(request, result);
      return Object.fromEntries([...writers].map(([id, writer]) => [id, writer.table]));
    },
  };
}

interface WritableState extends TableState {
  readonly on: Record<string, Arc>;
}

/** Writes one node's table, merging the states that the node cannot tell apart. */
class NodeWriter {
  readonly table: { readonly starts: Record<string, Arc>; readonly states: WritableState[] } = {
    starts: {},
    states: [],
  };
  private readonly stateNumbers = new Map<string, number>();
  private readonly stateByPath = new Map<string, { readonly local: LocalState; readonly state: number }>();
  private readonly node: NodeId;

  constructor(node: NodeId) {
    this.node = node;
  }

  add({ history, input }: StepRequest, result: StepResult): void {
    const before = this.stateByPath.get(pathKey(history));
    if (history.length > 0 && !before) throw new Error(`${this.node}: a step was asked for before what leads to it`);

    const path = pathKey([...history, input]);
    const { local } = outcomeOf(this.node, before?.local ?? new LocalState(0, []), input, result.effects);
    const { effects, unchanged, failure } = result;
    const identity = result.mergeable ? `${result.fields} ${local.identity(result.readsClock)}` : path;
    const to = this.internState(identity, result);
    this.stateByPath.set(path, { local, state: to });

    const arcs = before ? itemAt(this.table.states, before.state).on : this.table.starts;
    arcs[inputKey(input)] = { effects, to, unchanged, ...(failure && { failure }) };
  }

  private internState(identity: string, { fields, mergeable, suspended }: StepResult): number {
    const existingNumber = this.stateNumbers.get(identity);
    if (existingNumber !== undefined) return existingNumber;

    const number = this.table.states.length;
    this.table.states.push({ fields, mergeable, suspended, on: {} });
    this.stateNumbers.set(identity, number);
    return number;
  }
}

function pathKey(inputs: readonly Input[]): string {
  return inputs.map(inputKey).join("\n");
}

/** Runs nodes by their tables. */
export function tableExecutor(table: TransitionTable): Executor {
  return { execute: async (requests) => requests.map((request) => lookUpStep(table, request)) };
}

function lookUpStep(table: TransitionTable, { node, history, input }: StepRequest): StepResult {
  const nodeTable = table[node];
  if (!nodeTable) throw new Error(`the table has no node ${node}`);

  const follow = (arcs: TableState["on"], event: Input): Arc => {
    const arc = arcs[inputKey(event)];
    if (!arc) throw new Error(`the table does not say what ${node} does on ${inputKey(event)}`);
    return arc;
  };

  let arcs = nodeTable.starts;
  for (const event of history) arcs = itemAt(nodeTable.states, follow(arcs, event).to).on;

  const { effects, to, unchanged, failure } = follow(arcs, input);
  const { fields, mergeable, suspended } = itemAt(nodeTable.states, to);
  return {
    effects,
    fields,
    mergeable,
    unchanged,
    suspended,
    readsClock: false,
    draws: 0,
    printed: [],
    ...(failure && { failure }),
  };
}
