/**
 * Finds a linearization of one key's operations with Wing and Gong's backtracking search and Lowe's memoization: the
 * search never expands the same set of linearized operations with the same register value twice. It is iterative,
 * because the search path is as long as the history. To "place" an operation is to append it to the linearization.
 * [WG93, Lowe17]
 */
import { type RegisterOperation, type RegisterValue, sessionOrder } from "./history.ts";

/** The absence of a value or an operation. */
export const none = -1;

/** An operation prepared for the search, with its values interned as numbers. */
export interface PreparedOperation {
  readonly operation: RegisterOperation;
  /**
   * The value that the register must hold beforehand, the one that it must not hold, and the one that it holds
   * afterwards; or `none`.
   */
  readonly needs: number;
  readonly forbids: number;
  readonly writes: number;
  /** True if the operation may never take effect. */
  readonly optional: boolean;
  /** Its predecessor in the session, skipping optional operations; `none` if there is none. */
  readonly after: number;
}

/** Optional operations with the same effect, by number, in the order of their invocations. */
interface EquivalentGroup {
  readonly needs: number;
  readonly writes: number;
  readonly members: readonly number[];
}

/** One key of a history. */
export interface KeyHistory {
  readonly key: string;
  /** Values by number. The first is the initial value. */
  readonly values: readonly RegisterValue[];
  /** Sorted by invocation. An operation's number is its index. */
  readonly operations: readonly PreparedOperation[];
  /** Optional operations by the value that they write. */
  readonly optional: ReadonlyMap<number, readonly EquivalentGroup[]>;
}

/** Prepares the operations of one key, and drops those that can't matter. */
export function prepareKey(key: string, all: readonly RegisterOperation[], initial: RegisterValue): KeyHistory {
  const numbers = new Map<RegisterValue, number>([[initial, 0]]);
  const numberOf = (value: RegisterValue) => {
    if (!numbers.has(value)) numbers.set(value, numbers.size);
    return numbers.get(value)!;
  };
  const last = new Map<string, number>();
  const operations = all
    .filter(canMatter)
    .sort(sessionOrder)
    .map((operation, number): PreparedOperation => {
      const { session } = operation;
      const after = last.get(session) ?? none;
      const optional = operation.outcome === "unknown";
      // No operation waits for one that may never take effect.
      if (!optional) last.set(session, number);
      return { operation, ...toRegisterEffect(operation, numberOf), optional, after };
    });
  return { key, values: [...numbers.keys()], operations, optional: groupOptional(operations) };
}

/** A failed operation had no effect, and a read without a response has no result to explain. */
function canMatter({ kind, outcome }: RegisterOperation): boolean {
  return outcome === "ok" || (outcome === "unknown" && kind !== "read");
}

type RegisterEffect = Pick<PreparedOperation, "needs" | "forbids" | "writes">;

function toRegisterEffect(operation: RegisterOperation, numberOf: (value: RegisterValue) => number): RegisterEffect {
  switch (operation.kind) {
    case "read":
      return { needs: numberOf(operation.result!), forbids: none, writes: none };
    case "write":
      return { needs: none, forbids: none, writes: numberOf(operation.value) };
    case "cas": {
      const expected = numberOf(operation.expected);
      if (operation.outcome === "ok" && !operation.result) return { needs: none, forbids: expected, writes: none };
      // With an unknown outcome, only a successful swap matters: a failed one is the same as never taking effect.
      return { needs: expected, forbids: none, writes: numberOf(operation.value) };
    }
  }
}

function groupOptional(operations: readonly PreparedOperation[]): KeyHistory["optional"] {
  const byWritten = new Map<number, (EquivalentGroup & { readonly members: number[] })[]>();
  for (const [number, { needs, writes, optional }] of operations.entries()) {
    if (!optional) continue;
    const groups = byWritten.get(writes) ?? [];
    byWritten.set(writes, groups);
    const group = groups.find((other) => other.needs === needs);
    if (group) group.members.push(number);
    else groups.push({ needs, writes, members: [number] });
  }
  return byWritten;
}

/**
 * The required operations that aren't placed yet: a doubly linked list of their invocations and returns, with undo
 * (dancing links).
 */
class PendingOperations {
  private readonly operations: readonly PreparedOperation[];
  /** The events: twice an operation's number for its invocation, and one more for its return. */
  private readonly events: Int32Array;
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  /** The list index of each operation's invocation and return. */
  private readonly invocation: Int32Array;
  private readonly end: Int32Array;
  private readonly placed: Uint8Array;

  constructor({ operations }: KeyHistory) {
    this.operations = operations;
    this.events = sortEvents(operations);
    // The list is circular, with a sentinel after the last event.
    const length = this.events.length + 1;
    this.next = Int32Array.from({ length }, (_, at) => (at + 1) % length);
    this.previous = Int32Array.from({ length }, (_, at) => (at + length - 1) % length);
    this.invocation = new Int32Array(operations.length);
    this.end = new Int32Array(operations.length);
    this.placed = new Uint8Array(operations.length);
    for (const [at, event] of this.events.entries()) (event % 2 ? this.end : this.invocation)[event >> 1] = at;
  }

  get isEmpty(): boolean {
    return this.first === this.events.length;
  }

  /** Unlinks an operation. An optional one isn't in the list, and is only marked. */
  place(number: number): void {
    this.placed[number] = 1;
    if (this.operations[number]!.optional) return;
    this.unlink(this.invocation[number]!);
    this.unlink(this.end[number]!);
  }

  /** Undoes the last `place` that has not been undone. */
  unplace(number: number): void {
    this.placed[number] = 0;
    if (this.operations[number]!.optional) return;
    this.relink(this.end[number]!);
    this.relink(this.invocation[number]!);
  }

  /** The minimal operations: those that were invoked before any pending one returned. */
  candidates(): number[] {
    const numbers: number[] = [];
    for (let at = this.first; at < this.events.length; at = this.next[at]!) {
      const event = this.events[at]!;
      if (event % 2) break;
      if (this.isPlaced(this.operations[event >> 1]!.after)) numbers.push(event >> 1);
    }
    return numbers;
  }

  /** The pending operation that returns first. No linearization can get past its return without it. */
  firstToReturn(): number {
    let at = this.first;
    while (this.events[at]! % 2 === 0) at = this.next[at]!;
    return this.events[at]! >> 1;
  }

  /** The first of these optional operations that may come next; `none` if there is none. */
  firstAvailable(members: readonly number[]): number {
    const limit = this.operations[this.firstToReturn()]!.operation.returnedAt!;
    for (const number of members) {
      const { operation, after } = this.operations[number]!;
      if (operation.invokedAt > limit) break;
      if (!this.placed[number] && this.isPlaced(after)) return number;
    }
    return none;
  }

  private get first(): number {
    return this.next[this.events.length]!;
  }

  private isPlaced(number: number): boolean {
    return number === none || this.placed[number] === 1;
  }

  private unlink(at: number): void {
    this.next[this.previous[at]!] = this.next[at]!;
    this.previous[this.next[at]!] = this.previous[at]!;
  }

  private relink(at: number): void {
    this.next[this.previous[at]!] = at;
    this.previous[this.next[at]!] = at;
  }
}

/** Sorts events by time. Ties put invocations before returns, which makes the two operations concurrent. */
function sortEvents(operations: readonly PreparedOperation[]): Int32Array {
  const events = [...operations.keys()]
    .filter((number) => !operations[number]!.optional)
    .flatMap((number) => [2 * number, 2 * number + 1]);
  const time = (event: number) => {
    const { invokedAt, returnedAt } = operations[event >> 1]!.operation;
    return event % 2 ? returnedAt! : invokedAt;
  };
  return Int32Array.from(events.sort((a, b) => time(a) - time(b) || (a % 2) - (b % 2)));
}

/** A linearization as operation numbers, or else the longest partial one and the operation that can't follow it. */
type SearchResult = { readonly steps: number } & (
  | { readonly found: "order"; readonly order: readonly number[] }
  | { readonly found: "none"; readonly longest: readonly number[]; readonly blocked: number }
  | { readonly found: "undecided" }
);

/** A frame of the search stack: a placed operation, and the operations that may follow it. */
interface Frame {
  /** The operation's number; `none` before the first. */
  readonly number: number;
  /** The value of the register after it. */
  readonly state: number;
  /** The set of all placed operations. */
  readonly set: number;
  /** The number of required operations in the set. */
  readonly required: number;
  readonly moves: readonly number[];
  tried: number;
}

/** The search for one key. */
export class LinearizationSearch {
  private readonly key: KeyHistory;
  private readonly pending: PendingOperations;
  private readonly sets: InternedSets;
  private readonly visited = new Set<number>();
  private readonly path: Frame[] = [];
  /**
   * The deepest path that the search backtracked from, and the length of the prefix that the current path shares with
   * it.
   */
  private readonly longestPath: number[] = [];
  private sharedPrefixLength = 0;
  private maxRequiredCount = none;
  private blocked = none;

  constructor(key: KeyHistory) {
    this.key = key;
    this.pending = new PendingOperations(key);
    this.sets = new InternedSets(key.operations.length);
  }

  /** @param budget the maximum number of placements, including those that are undone */
  run(budget: number): SearchResult {
    this.enter(none, 0, 0, 0);
    for (let steps = 0; ; ) {
      if (this.pending.isEmpty) return { steps, found: "order", order: this.path.slice(1).map(({ number }) => number) };
      const last = this.path.at(-1);
      if (!last) return { steps, found: "none", longest: this.longestPath.slice(1), blocked: this.blocked };
      const number = last.moves[last.tried++];
      if (number === undefined) {
        this.backtrack(last);
        continue;
      }
      if (steps === budget) return { steps, found: "undecided" };
      steps++;
      this.tryNext(last, number);
    }
  }

  private tryNext(last: Frame, number: number): void {
    const operation = this.key.operations[number]!;
    const state = stateAfter(operation, last.state);
    const set = this.sets.with(last.set, number);
    const memoKey = set * this.key.values.length + state;
    if (this.visited.has(memoKey)) return;
    this.visited.add(memoKey);
    this.pending.place(number);
    this.enter(number, state, set, last.required + (operation.optional ? 0 : 1));
  }

  private enter(number: number, state: number, set: number, required: number): void {
    const moves = this.pending.isEmpty ? [] : listNextOperations(this.key, this.pending, state);
    this.path.push({ number, state, set, required, moves, tried: 0 });
  }

  private backtrack({ number, required }: Frame): void {
    if (required > this.maxRequiredCount) this.saveLongest(required);
    this.path.pop();
    this.sharedPrefixLength = Math.min(this.sharedPrefixLength, this.path.length);
    if (number !== none) this.pending.unplace(number);
  }

  /**
   * Copies only the suffix that differs from the last saved path, so that frequent backtracking doesn't make the search
   * quadratic.
   */
  private saveLongest(required: number): void {
    this.longestPath.length = this.sharedPrefixLength;
    for (let at = this.sharedPrefixLength; at < this.path.length; at++) this.longestPath.push(this.path[at]!.number);
    this.sharedPrefixLength = this.path.length;
    this.maxRequiredCount = required;
    this.blocked = this.pending.firstToReturn();
  }
}

// Two pruning rules keep histories with high concurrency or many unknown outcomes tractable:
// - An enabled operation that changes nothing, such as a read of the current value, is placed immediately and no
// alternative is tried. If it could come later, it can also come now.
// - An optional operation is placed only if another operation needs it. Of several with the same effect, only the first
//   is tried.

/** Whether an operation is enabled when the register holds this value. */
function isEnabled({ needs, forbids }: PreparedOperation, state: number): boolean {
  return (needs === none || needs === state) && forbids !== state;
}

/** The value of the register after the operation. */
export function stateAfter({ writes }: PreparedOperation, state: number): number {
  return writes === none ? state : writes;
}

/** The operations to try next, in order. */
function listNextOperations({ operations, optional }: KeyHistory, pending: PendingOperations, state: number): number[] {
  const candidates = pending.candidates();
  const enabled = candidates.filter((number) => isEnabled(operations[number]!, state));
  const observer = enabled.find((number) => operations[number]!.writes === none);
  if (observer !== undefined) return [observer];
  if (optional.size === 0) return enabled;
  const waiting = candidates.map((number) => operations[number]!).filter((operation) => !isEnabled(operation, state));
  return [...enabled, ...findEnablers(waiting, optional, pending, state)];
}

/** The optional operations that enable a waiting one, directly or through other optional ones. */
function findEnablers(
  waiting: readonly PreparedOperation[],
  optional: KeyHistory["optional"],
  pending: PendingOperations,
  state: number,
): number[] {
  const needsAnyOtherValue = waiting.some(({ forbids }) => forbids === state);
  const neededValues = new Set(needsAnyOtherValue ? optional.keys() : waiting.map(({ needs }) => needs));
  const enablers: number[] = [];
  for (const value of neededValues) {
    // No operation waits for the value that is already there.
    if (value === state) continue;
    for (const group of optional.get(value) ?? []) {
      const number = pending.firstAvailable(group.members);
      if (number === none) continue;
      if (group.needs === none || group.needs === state) enablers.push(number);
      else neededValues.add(group.needs);
    }
  }
  return enablers;
}

// Hash-consed sets of small integers. A set is a binary trie whose equal subtrees are shared, so equal sets have the
// same id, comparison is exact and takes constant time, and an insertion copies only one path. The placed operations
// are mostly a prefix of the history, and such sets share most of their subtrees.

/** The number of elements that a leaf holds, one bit for each. */
const leafBits = 16;
/** An upper bound on branch ids. A pair of ids still fits a safe integer. */
const radix = 2 ** 26;

/** The interned branches of one height. Id 0 is the empty branch. */
interface Branches {
  readonly left: number[];
  readonly right: number[];
  readonly idByPair: Map<number, number>;
}

/** All sets of numbers below a bound. The empty set is 0. */
class InternedSets {
  private readonly levels: readonly Branches[];

  constructor(bound: number) {
    const count = Math.max(0, Math.ceil(Math.log2(bound / leafBits)));
    this.levels = Array.from({ length: count }, () => ({ left: [0], right: [0], idByPair: new Map([[0, 0]]) }));
  }

  /** Returns the id of the set with one more element. */
  with(set: number, element: number): number {
    return this.insert(this.levels.length, set, element);
  }

  /** The recursion depth is logarithmic in the bound. */
  private insert(height: number, branch: number, element: number): number {
    if (height === 0) return branch | (1 << element);
    const { left, right, idByPair } = this.levels[height - 1]!;
    const half = leafBits << (height - 1);
    const isInLeftHalf = element < half;
    const first = isInLeftHalf ? this.insert(height - 1, left[branch]!, element) : left[branch]!;
    const second = isInLeftHalf ? right[branch]! : this.insert(height - 1, right[branch]!, element - half);
    const pair = first * radix + second;
    const existingId = idByPair.get(pair);
    if (existingId !== undefined) return existingId;
    idByPair.set(pair, left.length);
    right.push(second);
    return left.push(first) - 1;
  }
}
