/**
 * What the harness needs from its host (Node.js or a browser). It's injected, so that the harness itself uses no
 * Node.js API.
 */

/**
 * Drains the microtask queue. Waiting for a fixed number of ticks wouldn't work, because learner code can chain any
 * number of `await`s.
 */
export interface HostEnvironment {
  /** Resolves when every continuation that can run has run. */
  settle(): Promise<void>;
  /** Like `settle`, but also returns the unhandled rejections that occurred in the meantime. */
  rejections(): Promise<readonly unknown[]>;
  /**
   * Starts watching for promise activity, so that a step that neither creates nor settles a promise can finish
   * synchronously. If the host can't watch promises, it omits this, and every step waits.
   */
  watchPromises?(): PromiseWatch;
}

/** Detects promise activity. */
export interface PromiseWatch {
  /** Returns whether a promise was made or settled since the last call. */
  touched(): boolean;
  /** Stops watching. */
  end(): void;
}

/**
 * Creates a host environment for any platform with macrotasks, such as a web worker. Unhandled rejections are left to
 * the host.
 *
 * @param post runs a task after all microtasks: a message channel's turn, or `setImmediate`
 */
export function macrotaskEnvironment(post: (task: () => void) => void): HostEnvironment {
  const settle = () => new Promise<void>((resolve) => post(resolve));
  const rejections = async () => {
    await settle();
    return [];
  };
  return { settle, rejections };
}

// A fallback for hosts without promise hooks, such as browsers. The harness sets a flag whenever it creates, settles or
// receives a promise, and instrumented code sets it on entering a function that may create one.

let hasPromiseActivity = false;

export function notePromise(): void {
  hasPromiseActivity = true;
}

/** The original `then`, taken before any node's code could replace it. */
const { then } = Promise.prototype;

/** Attaches callbacks to a handler's promise, using the original `then`. */
export function whenSettled(
  promise: Promise<unknown>,
  onFulfilled: (value: unknown) => void,
  onRejected: (error: unknown) => void,
): void {
  notePromise();
  then.call(promise, onFulfilled, onRejected);
}

/** A promise watch that reads the flag which `notePromise` sets. */
export const notedPromises: PromiseWatch = {
  touched() {
    const hadActivity = hasPromiseActivity;
    hasPromiseActivity = false;
    return hadActivity;
  },
  end() {},
};
