/** What an exercise says about a long history, so that the simulator can crash its servers where it matters. */
import type { Effect, Envelope, NodeId } from "@workbook/harness";

/** Crashes that follow a step, in addition to the random ones. */
export interface DirectedRestarts {
  /** The nodes that crash after a step in which they've compacted their logs. */
  readonly servers: readonly NodeId[];
  /** They also crash after a step with such an effect. */
  readonly after?: (effect: Effect) => boolean;
}

/**
 * A cluster that begins one piece of work, such as a transaction, which is to stay open during a long history. The
 * writer and the reader must begin with a timer, because the run pauses them until their turn.
 */
export interface OpenWork {
  /** A noun phrase for the work, such as "T1". */
  readonly name: string;
  /** Whether a message would move the work along. The network loses those while the work is held. */
  readonly needs: (message: Envelope) => boolean;
  /** The nodes that restart. */
  readonly servers: readonly NodeId[];
  /** The node that makes the history. */
  readonly writer: NodeId;
  /** Whether an effect of the writer ends the history. */
  readonly endsHistory: (effect: Effect) => boolean;
  /** The node that begins after the restart, and would notice if the work had been forgotten. */
  readonly reader: NodeId;
  /** The search sets this for each of its runs. */
  readonly plan?: HoldPlan;
}

/** Where one run holds the work, and where it restarts the servers. */
export interface HoldPlan {
  /** The work is held once this many steps have forced a record. */
  readonly stage: number;
  /** The history stops at this compaction, whose node crashes. With 0, there's no history. */
  readonly lastCompaction: number;
  /** Whether the earlier compactions are followed by a crash too. */
  readonly crashesAtEach: boolean;
}
