/**
 * Faster Paxos Commit: in ballot 0, the acceptors report directly to the resource managers, which saves a message
 * delay. [GL06]
 */
import type { Variant } from "@workbook/grading";

export const variant: Variant = { shape: "resource managers learn directly from the acceptors, bypassing the leader" };
