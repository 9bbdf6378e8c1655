/** The nodes that take part in the transaction. Every node knows them from the start. */
import type { NodeId } from "@workbook/harness";

/** The nodes, by role. */
export interface Members {
  /** All resource managers. The first one begins the commit. */
  readonly resourceManagers: readonly NodeId[];
  /** All 2F+1 acceptors. Any F of them may fail. */
  readonly acceptors: readonly NodeId[];
  /** The acceptors that are asked as long as nothing fails. F+1 are enough for a majority. */
  readonly active: readonly NodeId[];
  /**
   * The leader of each ballot, indexed by ballot number. In ballot 0 the resource managers propose. The leader of
   * ballot 0 receives `beginCommit`, and learns which votes the acceptors have accepted.
   */
  readonly leaderOf: readonly NodeId[];
}
