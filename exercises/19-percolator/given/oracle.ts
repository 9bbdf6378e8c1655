/** The timestamp oracle. A real one is replicated, so this one never crashes. [Percolator10] */
import type { Node } from "@workbook/harness";
import type { GetTimestamp, Reply, Timestamp } from "./messages.ts";

/** Hands out strictly increasing timestamps. */
export class Oracle implements Node<GetTimestamp> {
  last: Timestamp;

  constructor(last: Timestamp = 0) {
    this.last = last;
  }

  onTimestamp(): Reply<GetTimestamp> {
    this.last += 1;
    return { type: "time", ts: this.last };
  }
}
