/**
 * `System` is what the search needs to know about the protocol that it checks. It answers one question: if a process
 * in this local state gets this input, what can happen? The search supplies the rest: the network, timing and faults.
 * A cluster of nodes is one implementation, and a specification written as a transition table is another.
 *
 * Processes, local states, messages, timers and calls are all small integer ids, which the system hands out. For
 * example, `deliver(4, 7)` may answer that a participant in local state 4 ("hasn't voted") that receives message 7
 * ("prepare") goes to local state 5 ("voted Yes") and sends message 8 ("Yes").
 *
 * A *local state* is the whole state of one process. A *call* is a request whose sender waits for the reply, as in an
 * RPC. The call *ends* when the reply arrives, the call times out, or the caller crashes.
 */

import type { NodeStatus } from "@workbook/harness";
import type { PropertyFailure } from "@workbook/harness/internal";

export interface System {
  // Processes.

  /** The number of processes. Their ids count from 0. */
  readonly processes: number;
  name(process: number): string;
  /** The local state in which each process begins. */
  readonly initial: readonly number[];
  /** Whether a process in this local state is waiting to start, up, paused or down. */
  status(local: number): NodeStatus;
  /**
   * Becomes true if a process seems to have infinitely many local states. The search must then stop, because `resolve`
   * may no longer compute the reactions that it asks for.
   */
  readonly endless?: boolean;
  /**
   * Becomes true if a reaction sends too many messages to search on, and so lacks its crashes. The search then stops
   * after its current layer, in which that reaction may still exceed the cap on messages in flight.
   */
  readonly hasHugeStep?: boolean;

  // Reactions to inputs. Computing one may mean running the protocol's code, which is asynchronous. So these methods
  // return `undefined` for a reaction that isn't known yet: await `resolve`, and then ask again.

  /** The process starts, or restarts after a crash. */
  start(local: number): Reaction | undefined;
  /** The process receives a message. */
  deliver(local: number, message: number): Reaction | undefined;
  /** One of the process's timers fires. */
  expire(local: number, timer: number): Reaction | undefined;
  /** The process crashes, pauses or resumes between two steps. `event` says which, as a `Kind` from move.ts. */
  applyEvent(local: number, event: number): Reaction | undefined;
  /** Computes all reactions that were asked for but unknown. */
  resolve(): Promise<void>;

  // Messages and calls.

  sender(message: number): number;
  receiver(message: number): number;
  /** If the message is a reply, returns the call that it answers. Otherwise returns -1. */
  answers(message: number): number;
  /** If the message is a call's request or its reply, returns that call. Otherwise returns -1. */
  concerns(message: number): number;
  /** The process that made a call. */
  caller(call: number): number;
  /** Returns whether the process, in this local state, still waits for the call to end. */
  awaits(local: number, call: number): boolean;
  /** The calls whose requests are retransmitted automatically until a reply arrives. */
  retries(local: number): readonly Retry[];
  /**
   * What becomes of a message in flight when a call ends. The call's reply is dropped, which gives -1. Its request can
   * still arrive, so it becomes a message that gets no reply. Any other message is returned unchanged.
   */
  retired(message: number, call: number): number;

  // Timers. A sleep and the timeout of a call count as timers too. The search assumes that timeouts are long compared
  // to the network's delay, so a timer that fires while a message could still be delivered is *early*: that's a fault.

  /** The timers that may fire next in a local state. */
  timers(local: number): readonly number[];
  /** Those of `timers` that are so short, like `setImmediate`, that they may fire at any time without being early. */
  immediates?(local: number): readonly number[];
  /** Returns whether the process has put work off with a timer of 0 ms. Until that fires, longer timers are early. */
  hasDeferredWork?(local: number): boolean;
  /**
   * Returns whether a timer does nothing, like the timeout of a request that has finished, but has to fire before a
   * later timer can.
   */
  isStale?(local: number, timer: number): boolean;
  /** A condition that must hold for a timer to fire. A specification uses it for a step that depends on the network. */
  guard?(timer: number): Guard | undefined;

  // Optional features.

  /**
   * A *countdown* is a series of timer firings that amounts to a single timeout, such as "resend five times, then give
   * up". This is the reaction that lets the search take it as one move (see countdowns/). It has no outcomes if the
   * timer doesn't begin or continue a countdown, and is `undefined` until it's known, like any other reaction.
   */
  countDown?(local: number, timer: number, way: CountdownWay): Reaction | undefined;
  /**
   * A message that was in flight when its receiver crashed is *late* if it can still arrive after the restart. Returns
   * an id for a list of late messages, so that a restart move can name them with one integer. The empty list is 0.
   */
  internLate?(messages: readonly number[]): number;
  /**
   * For symmetry reduction, which treats two states as one if they differ only in which process plays which part.
   * Returns how ids change if each process `p` is renamed to `mapping[p]`.
   */
  renaming?(mapping: readonly number[]): Renaming;
}

/** Everything that can happen when a process gets one input in one local state. */
export interface Reaction {
  /**
   * The outcomes in which the step runs to its end. There are several if a specification allows the step in several
   * ways, and none if the input is rejected.
   */
  readonly outcomes: readonly ReactionOutcome[];
  /** The outcomes in which the process crashes in the middle of the step, for example between two sends. */
  readonly crashOutcomes: readonly ReactionOutcome[];
}

/** One thing that can happen when a process gets an input. */
export interface ReactionOutcome {
  /** The local state afterwards. */
  readonly local: number;
  /** The messages that the process sends, in order. */
  readonly sends: readonly number[];
  /** The calls that end in this step. */
  readonly ends: readonly number[];
  /**
   * A *monitor* checks a property by watching events, such as a node's decision. For each monitor, this holds the id of
   * the list of events that it sees in this step, or 0 if it sees none.
   */
  readonly eventLists: readonly number[];
  /** Set if the process broke a rule in this step, which makes the outcome a violation. */
  readonly failure?: PropertyFailure | undefined;
  /** Set if the step reached a `todo`, the placeholder for unwritten code: its prompt. No next state follows. */
  readonly todo?: string | undefined;
  /** Set if a crash cut the step short. */
  readonly crash?: CrashPoint | undefined;
  /** Set if this outcome stands for a whole countdown: the single steps that it consists of. */
  readonly firings?: readonly Firing[];
}

/** Where in a step a process crashed, and what was left of its log. */
interface CrashPoint {
  /** How many of the step's effects, such as sends and log writes, happened before the crash. */
  readonly afterEffects: number;
  /** How many of the log records that hadn't been forced to disk survive anyway. */
  readonly survivors: number;
}

/**
 * Why a node gets no useful answer during a countdown:
 * - `late`: it keeps resending, and gives up before a reply arrives.
 * - `lost`: it keeps resending, and the network loses every resend.
 * - `poll`: it keeps asking and gets the same reply, because each poll comes early. This one moves on by one poll.
 */
export type CountdownWay = "late" | "lost" | "poll";

/** One step of a countdown, in which one timer fires. */
export interface Firing {
  readonly timer: number;
  readonly outcome: ReactionOutcome;
  /** Whether the timer fires early. By default, it does if the countdown as a whole is early. */
  readonly early?: boolean;
  /** The messages of this step that the network loses. */
  readonly lost: readonly number[];
}

/** Translates ids when processes are renamed. If p1 and p2 swap names, "p1 votes Yes" becomes "p2 votes Yes". */
export interface Renaming {
  message(message: number): number;
  /** A timer's id may depend on the local state that has the timer, so this also takes that state, already renamed. */
  timer(timer: number, renamedLocal: number): number;
  call(call: number): number;
}

/** A pending call, and the request message that is retransmitted until a reply arrives. */
export interface Retry {
  readonly call: number;
  readonly request: number;
}

/** A condition on the network: all `present` messages are in flight, and none of the `absent` ones is. */
export interface Guard {
  readonly present: readonly number[];
  readonly absent: readonly number[];
}
