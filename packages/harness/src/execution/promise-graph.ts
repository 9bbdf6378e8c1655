/**
 * A copy of the JavaScript engine's promise graph, so that what a node is waiting for can be part of its state.
 * JavaScript shows neither a promise's result nor who waits for it, so in a search, each promise gets a record of both.
 * Callbacks run in the same order as without it, and a rejection that nobody handles stays unhandled.
 */
import { type Captures, capturesOf, createStamp, labelFunction, noteCaptures } from "./captures.ts";
import { notePromise } from "./host-environment.ts";

/** Something that happens when a promise settles. */
export interface Reaction extends Captures {
  /** The promise that it goes on to settle. */
  readonly settles?: PromiseRecord | undefined;
}

export class PromiseRecord {
  status: "pending" | "fulfilled" | "rejected" = "pending";
  result: unknown;
  /** In the order in which they will run. */
  reactions: Reaction[] = [];

  settle(status: "fulfilled" | "rejected", result: unknown): void {
    this.status = status;
    this.result = result;
    this.reactions = [];
  }
}

/** What one incarnation knows about its promises. */
export interface PromiseTracker {
  /** False once the node has waited for a promise or a thenable that has no record. */
  isComplete: boolean;
}

type Callback = (value: unknown) => unknown;
type Executor = (resolve: Callback, reject: Callback) => unknown;

const { then } = Promise.prototype;
const fulfilled = Promise.resolve();
const records = createStamp<PromiseRecord>();
let tracker: PromiseTracker | undefined;

export const recordOf = records.get;
export const attachRecord = records.set;

/** Tracks the promises of this incarnation from now on, or of none. Only one incarnation runs at a time. */
export function trackPromises(next: PromiseTracker | undefined): void {
  tracker = next;
}

export function isTracking(): boolean {
  return tracker !== undefined;
}

function isThenable(value: unknown): value is object {
  return Object(value) === value && "then" in (value as object);
}

/** Records that something waits for a value, if that is a pending promise. */
export function addReaction(awaited: unknown, reaction: Reaction): void {
  if (!tracker || !isThenable(awaited)) return;

  const record = recordOf(awaited);
  if (!record) tracker.isComplete = false;
  else if (record.status === "pending") record.reactions.push(reaction);
}

/** A reaction that depends only on its label and on one value. */
export function createReaction(place: string, value?: unknown, settles?: PromiseRecord): Reaction {
  return { place, names: value === undefined ? [] : ["of"], read: () => value, settles };
}

const forwardPrefix = "forward ";

/** True for a reaction that only passes a result on, as after `return promise`. */
export function isForwarding({ place }: Reaction): boolean {
  return place.startsWith(forwardPrefix);
}

/**
 * Records that a promise is about to be resolved with a value, which may be another promise.
 *
 * @param origin identifies the code that resolves it
 */
export function noteResolution(record: PromiseRecord, value: unknown, origin: string): void {
  if (!isThenable(value)) return record.settle("fulfilled", value);

  // The engine subscribes in a microtask, which it queues right after this one.
  then.call(fulfilled, () => {
    addReaction(value, createReaction(forwardPrefix + origin, undefined, record));
    if (!recordOf(value)) return;

    then.call(
      value,
      (result) => record.settle("fulfilled", result),
      (error) => record.settle("rejected", error),
    );
  });
}

/** Like `new Promise(executor)`. Each resolver refers to the promise's record, until one of them has been called. */
export function createPromise<T>(executor: Executor): Promise<T> {
  notePromise();
  if (!tracker) return new Promise(executor as never);

  const record = new PromiseRecord();
  let unresolved: PromiseRecord | undefined = record;
  const once = (label: string, note: Callback, act: Callback) => {
    const resolver = (value: unknown) => {
      notePromise();
      if (unresolved) note(value);
      unresolved = undefined;
      act(value);
    };
    return noteCaptures(resolver, label, "of", () => unresolved);
  };

  const promise = new Promise<unknown>((nativeResolve, nativeReject) => {
    const resolve = once(":resolve", (value) => noteResolution(record, value, ""), nativeResolve);
    const reject = once(":reject", (error) => record.settle("rejected", error), nativeReject);
    try {
      executor(resolve, reject);
    } catch (error) {
      reject(error);
    }
  });
  attachRecord(promise, record);
  return promise as Promise<T>;
}

function toPromise(value: unknown): Promise<unknown> {
  return value instanceof Promise ? value : createPromise((resolve) => resolve(value));
}

function rethrow(error: unknown): never {
  throw error;
}

/** Like `promise.then(onFulfilled, onRejected)`. */
export function chain(promise: Promise<unknown>, onFulfilled?: unknown, onRejected?: unknown): Promise<unknown> {
  if (!tracker) return promise.then(onFulfilled as Callback, onRejected as Callback);

  const record = new PromiseRecord();
  const watch = (given: unknown, fallback: Callback) => (input: unknown) => {
    const callback = typeof given === "function" ? given : fallback;
    try {
      const result = callback(input);
      noteResolution(record, result, capturesOf(callback)?.place ?? "");
      return result;
    } catch (error) {
      record.settle("rejected", error);
      throw error;
    }
  };

  addReaction(promise, createReaction("then", [onFulfilled, onRejected], record));
  const derived = then.call(
    promise,
    watch(onFulfilled, (value) => value),
    watch(onRejected, rethrow),
  );
  attachRecord(derived, record);
  return derived;
}

/** Like `promise.finally(cleanUp)`. */
function chainFinally(promise: Promise<unknown>, cleanUp: unknown): Promise<unknown> {
  if (typeof cleanUp !== "function") return chain(promise);

  const afterCleanUp = (label: string, finish: Callback) => {
    const callback = (outcome: unknown) => {
      const resume = labelFunction(() => finish(outcome), label, outcome);
      return chain(toPromise(cleanUp()), resume);
    };
    return labelFunction(callback, `finally ${label}`, cleanUp);
  };
  return chain(
    promise,
    afterCleanUp("return", (value) => value),
    afterCleanUp("throw", rethrow),
  );
}

/** Stands in for the receiver of `.then(…)`, `.catch(…)` or `.finally(…)`. */
export function interceptChain(promise: unknown): unknown {
  if (!tracker || !(promise instanceof Promise)) return promise;

  return {
    // biome-ignore lint/suspicious/noThenProperty: the code calls this method immediately.
    then: (onFulfilled: unknown, onRejected: unknown) => chain(promise, onFulfilled, onRejected),
    catch: (onRejected: unknown) => chain(promise, undefined, onRejected),
    finally: (cleanUp: unknown) => chainFinally(promise, cleanUp),
  };
}

/** Like `Promise.all(parts)` and its siblings. Each pending part refers to the results that have been collected. */
function combine(kind: "all" | "allSettled" | "any" | "race", parts: Iterable<unknown>): Promise<unknown> {
  return createPromise((resolve, reject) => {
    const promises = Array.from([...parts], toPromise);
    const results: unknown[] = promises.map(() => undefined);
    let missing = promises.length;

    const finish = () => {
      if (kind === "any") reject(new AggregateError(results, "All promises were rejected"));
      else if (kind !== "race") resolve(results);
    };
    if (missing === 0) finish();

    for (const [index, promise] of promises.entries()) {
      const collect = (result: unknown) => {
        results[index] = result;
        if (--missing === 0) finish();
      };
      const callbacks: Record<typeof kind, [Callback, Callback]> = {
        all: [collect, reject],
        allSettled: [
          (value) => collect({ status: "fulfilled", value }),
          (reason) => collect({ status: "rejected", reason }),
        ],
        any: [resolve, collect],
        race: [resolve, reject],
      };

      addReaction(promise, { place: `${kind} ${index}`, names: ["of"], read: () => [missing, results, resolve] });
      then.call(promise, ...callbacks[kind]);
    }
  });
}

/** Stands in for the global `Promise`. The compiler lists its members in `promise-syntax.ts`. */
export const TrackedPromise = Object.assign(
  function TrackedPromise(executor: Executor) {
    return typeof executor === "function" ? createPromise(executor) : new Promise(executor);
  },
  {
    resolve: toPromise,
    reject: (error: unknown) => createPromise((_, reject) => reject(error)),
    all: (parts: Iterable<unknown>) => combine("all", parts),
    allSettled: (parts: Iterable<unknown>) => combine("allSettled", parts),
    any: (parts: Iterable<unknown>) => combine("any", parts),
    race: (parts: Iterable<unknown>) => combine("race", parts),
  },
  "withResolvers" in Promise && {
    withResolvers() {
      const resolvers = {};
      const promise = createPromise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
      return { promise, ...resolvers };
    },
  },
);
