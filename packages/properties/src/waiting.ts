/**
 * The waits-for graph as clients observe it: a client with an unanswered request waits for the transactions that were
 * granted a conflicting one and haven't ended. This detects deadlocks, leaked locks and starvation without inspecting a
 * node's lock table. [BHG87 ch. 3]
 */
import { eventually, type Goal, type Monitor, type Observed } from "@workbook/harness";

/** A transaction's request for access to a key. Reads do not block each other. */
export interface LockRequest {
  /** The id of the requesting transaction. */
  readonly tx: string;
  /** The number of the operation in its transaction. */
  readonly op: number;
  /** The data item to lock. */
  readonly key: string;
  /** `read` asks for a shared lock, and `write` for an exclusive one. */
  readonly mode: "read" | "write";
}

/** An observed change in a transaction's requests. */
export type LockRequestEvent =
  /** A transaction makes a request, and waits for it. */
  | ({ readonly kind: "asks" } & LockRequest)
  /** The request is granted. */
  | {
      readonly kind: "gets";
      /** The id of the transaction. */
      readonly tx: string;
      /** The number of the operation in its transaction, which identifies the request. */
      readonly op: number;
    }
  /** The transaction no longer waits: it was rejected, or its client is down. */
  | { readonly kind: "gives-up"; readonly tx: string }
  /** The transaction has committed or aborted, and should hold nothing any more. */
  | { readonly kind: "ends"; readonly tx: string };

/** What is known about the locks. Each list is in the order of events. */
export interface LockRequests {
  /** The requests that are still waiting. */
  readonly asked: readonly LockRequest[];
  /** The requests that were granted. They stay here after their transaction has ended. */
  readonly got: readonly LockRequest[];
  /** The ids of the transactions that have committed or aborted. */
  readonly ended: readonly string[];
}

/** A transaction that waits for another, and the key for which it waits. */
export interface Wait {
  /** The id of the waiting transaction. */
  readonly from: string;
  /** The id of a transaction that was granted a conflicting lock. */
  readonly to: string;
  /** The data item that both want. */
  readonly key: string;
}

/**
 * Tracks lock requests, as far as observations reveal them.
 *
 * @param watches the kinds of events that `readEvent` needs to see
 * @param readEvent extracts a request, a grant or a transaction's end from an event, if it has one
 */
export function followLockRequests(
  watches: readonly Observed["kind"][],
  readEvent: (event: Observed) => LockRequestEvent | undefined,
): Monitor<LockRequests> {
  return {
    name: "who waits for whom",
    watches,
    initial: () => ({ asked: [], got: [], ended: [] }),
    observe: (before, event) => {
      const change = readEvent(event);
      return change ? applyEvent(before, change) : before;
    },
  };
}

function applyEvent(before: LockRequests, change: LockRequestEvent): LockRequests {
  const { asked, got, ended } = before;
  const isAffected = (request: LockRequest) =>
    request.tx === change.tx && (!("op" in change) || request.op === change.op);
  const others = asked.filter((request) => !isAffected(request));
  switch (change.kind) {
    case "asks": {
      const { kind: _, ...request } = change;
      return got.some(isAffected) ? before : { ...before, asked: [...others, request] };
    }
    case "gets":
      return { asked: others, got: [...got, ...asked.filter(isAffected)], ended };
    case "gives-up":
      return { ...before, asked: others };
    case "ends":
      return { asked: others, got, ended: ended.includes(change.tx) ? ended : [...ended, change.tx] };
  }
}

/**
 * The waits-for graph: a transaction with an unanswered request waits for those that were given a conflicting lock.
 *
 * @param requests a state of the monitor from {@link followLockRequests}
 */
export function waitsOf({ asked, got }: LockRequests): Wait[] {
  return asked.flatMap((request) => {
    const conflictingLocks = got.filter((other) => conflicts(request, other));
    const names = [...new Set(conflictingLocks.map(({ tx }) => tx))];
    return names.map((to) => ({ from: request.tx, to, key: request.key }));
  });
}

function conflicts(request: LockRequest, other: LockRequest): boolean {
  return request.key === other.key && request.tx !== other.tx && (request.mode === "write" || other.mode === "write");
}

/**
 * Finds a cycle in the waits-for graph by depth-first search.
 *
 * @param waits the graph's edges, from {@link waitsOf}
 */
export function waitCycleIn(waits: readonly Wait[]): Wait[] | undefined {
  for (const { from } of waits) {
    const cycle = findPath(waits, from, from, []);
    if (cycle) return cycle;
  }
  return undefined;
}

function findPath(waits: readonly Wait[], at: string, target: string, path: readonly Wait[]): Wait[] | undefined {
  for (const wait of waits) {
    if (wait.from !== at || path.some(({ from }) => from === wait.from)) continue;
    if (wait.to === target) return [...path, wait];
    const rest = findPath(waits, wait.to, target, [...path, wait]);
    if (rest) return rest;
  }
  return undefined;
}

/**
 * Describes waits: `T1 waits for T2 (y), T2 waits for T1 (x)`.
 *
 * @param waits edges of the waits-for graph, such as a cycle
 */
export function describeWaits(waits: readonly Wait[]): string {
  return waits.map(({ from, to, key }) => `${from} waits for ${to} (${key})`).join(", ");
}

/**
 * Every deadlock is resolved, whether by prevention, a timeout or cycle detection.
 *
 * @param requests the monitor from {@link followLockRequests}
 */
export function noDeadlock(requests: Monitor<LockRequests>): Goal {
  const findCycle = (state: LockRequests) => waitCycleIn(waitsAmongActive(state));
  return eventually(
    "the end of every deadlock",
    requests,
    (state) => !findCycle(state),
    (state) => ({ code: "deadlock", sentence: describeWaits(findCycle(state) ?? []), nodes: [] }),
  );
}

function waitsAmongActive(state: LockRequests): Wait[] {
  return waitsOf(state).filter(({ to }) => !state.ended.includes(to));
}

/**
 * No transaction waits forever for one that has ended: locks are released with their transaction.
 *
 * @param requests the monitor from {@link followLockRequests}
 */
export function noLockLeak(requests: Monitor<LockRequests>): Goal {
  return eventually(
    "the release of every lock of an ended transaction",
    requests,
    (state) => findLeakedWaits(state).length === 0,
    (state) => {
      const [{ from, to, key } = { from: "", to: "", key: "" }] = findLeakedWaits(state);
      return {
        code: "lock-never-released",
        sentence: `${from} still waits for a lock on ${key}, although ${to}, which held it, has ended`,
        nodes: [],
      };
    },
  );
}

/** The waits of transactions that wait only for ended ones. */
function findLeakedWaits(state: LockRequests): Wait[] {
  const waits = waitsOf(state);
  return waits.filter(({ from }) => waits.every((wait) => wait.from !== from || state.ended.includes(wait.to)));
}

/**
 * Every request is eventually granted, or its client gives up.
 *
 * @param requests the monitor from {@link followLockRequests}
 */
export function noStarvation(requests: Monitor<LockRequests>): Goal {
  return eventually(
    "an answer to every request",
    requests,
    ({ asked }) => asked.length === 0,
    ({ asked, got }) => {
      const [{ tx, key } = { tx: "", key: "" }] = asked;
      const others = got.filter((other) => other.key === key && other.tx !== tx).map((other) => other.tx);
      const overtakingNote = others.length > 0 ? `, while ${[...new Set(others)].join(", ")} got it` : "";
      return { code: "starvation", sentence: `${tx} still waits for a lock on ${key}${overtakingNote}`, nodes: [] };
    },
  );
}
