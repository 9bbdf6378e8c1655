/** The event queue of the discrete-event simulation: a binary min-heap ordered by virtual time. */
import { type PendingTimer, timerKey } from "@workbook/harness";
import type { MessageInFlight, ModelNode } from "@workbook/harness/internal";
import type { SimulatedCluster } from "./simulated-cluster.ts";

/** All events have the same object shape, which keeps comparisons monomorphic and fast. */
export type ScheduledEvent = TimedEvent &
  (
    | { readonly kind: "message"; readonly subject: MessageInFlight }
    | { readonly kind: "timer"; readonly subject: { readonly node: ModelNode; readonly timer: PendingTimer } }
    | { readonly kind: "repeat"; readonly subject: { readonly node: ModelNode; readonly call: string } }
    | { readonly kind: "recovery"; readonly subject: ModelNode }
    | { readonly kind: "heal"; readonly subject: undefined }
  );

/** What an event of this kind is about. */
export type SubjectOf<K extends ScheduledEvent["kind"]> = Extract<ScheduledEvent, { kind: K }>["subject"];

/**
 * False once an event is obsolete, such as the delivery of a lost message. Obsolete events are deleted lazily, when
 * they come up.
 */
export function isStillValid(entry: ScheduledEvent, cluster: SimulatedCluster): boolean {
  switch (entry.kind) {
    case "message":
      return !entry.subject.gone;
    case "timer":
      return isRunning(entry.subject.node, entry.subject.timer);
    case "repeat":
      return entry.subject.node.local.callOf(entry.subject.call) !== undefined;
    case "recovery":
      return entry.subject.status !== "up";
    case "heal":
      return cluster.model.split;
  }
}

/** The node that handles an event. Recoveries and network events have none. */
export function targetNode(entry: ScheduledEvent): ModelNode | undefined {
  if (entry.kind === "message") return entry.subject.to;
  return entry.kind === "timer" || entry.kind === "repeat" ? entry.subject.node : undefined;
}

/** Compares by identity: after a crash or a reset, a timer with the same name is a different object. */
function isRunning({ local }: ModelNode, timer: PendingTimer): boolean {
  return local.timerOf(timerKey(timer.input)) === timer;
}

interface TimedEvent {
  /** Milliseconds of virtual time. */
  readonly at: number;
  /** Insertion order, which breaks ties. */
  readonly order: number;
}

export class EventQueue<T extends TimedEvent> {
  private readonly heap: T[] = [];

  get size(): number {
    return this.heap.length;
  }

  peek(): T | undefined {
    return this.heap[0];
  }

  push(entry: T): void {
    const { heap } = this;
    let index = heap.length;
    heap.push(entry);

    while (index > 0) {
      const parent = (index - 1) >> 1;
      const other = heap[parent]!;
      if (!isEarlier(entry, other)) break;
      heap[index] = other;
      index = parent;
    }
    heap[index] = entry;
  }

  pop(): T | undefined {
    const { heap } = this;
    const first = heap[0];
    const last = heap.pop();
    if (last !== undefined && heap.length > 0) this.siftDown(last);
    return first;
  }

  private siftDown(entry: T): void {
    const { heap } = this;
    const size = heap.length;
    let index = 0;

    for (let child = 1; child < size; child = 2 * index + 1) {
      const right = child + 1;
      if (right < size && isEarlier(heap[right]!, heap[child]!)) child = right;
      const other = heap[child]!;
      if (!isEarlier(other, entry)) break;
      heap[index] = other;
      index = child;
    }
    heap[index] = entry;
  }
}

function isEarlier(left: TimedEvent, right: TimedEvent): boolean {
  return left.at < right.at || (left.at === right.at && left.order < right.order);
}
