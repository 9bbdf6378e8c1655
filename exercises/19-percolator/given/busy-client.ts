/** The clients of a randomized simulation. */
import type { Context, Message } from "@workbook/harness";
import { Client, type OpenTransaction } from "./client.ts";
import type { Plan, Step } from "./plan.ts";

/** A busy client's workload. */
export interface Load {
  /** The client's number, which makes its values unique. */
  readonly number: number;
  readonly keys: readonly string[];
  /** The number of transactions that it runs. */
  readonly each: number;
  /** The maximum number of keys in one transaction. */
  readonly width: number;
}

/** Runs random transactions. After a crash, it abandons the one that was running and goes on with the next. */
export class BusyClient extends Client {
  readonly load: Load;

  constructor(ctx: Context<Message, number>, open: OpenTransaction, load: Load) {
    super(ctx, open, []);
    this.load = load;
  }

  override async onStart(): Promise<void> {
    // The log's only record is the number of transactions begun, which is where a restarted client resumes.
    for (let nth = this.ctx.log.records[0] ?? 0; nth < this.load.each; nth++) {
      this.ctx.log.compact([nth + 1]);
      await this.run(this.pickSteps(nth));
      await this.ctx.sleep(100 * this.ctx.random());
    }

    this.report({ type: "done" });
  }

  /** Most writes follow a read of the same key, which tells the checker the order of the versions. */
  private pickSteps(nth: number): Step[] {
    const { number, keys, each, width } = this.load;
    const pickBelow = (limit: number) => Math.floor(limit * this.ctx.random());
    const value = (number - 1) * each + nth;

    const unused = [...keys];
    const keyCount = 1 + pickBelow(width);
    const chosen = Array.from({ length: keyCount }, () => unused.splice(pickBelow(unused.length), 1)).flat();
    const isReadOnly = pickBelow(4) === 0;

    return chosen.flatMap((key): Step[] => {
      const read = { kind: "read", key } as const;
      const write = { kind: "write", key, value } as const;
      if (isReadOnly) return [{ kind: "pause" }, read];

      const patterns = [[read], [write], [read, write], [read, write], [read, write, read]];
      return patterns[pickBelow(patterns.length)]!;
    });
  }
}

/**
 * The transactions of the last client. It takes a snapshot early on, and reads it only after `ms` milliseconds. Then it
 * reads and overwrites every key until it commits, so no lock may be left that stops it.
 */
export function planLastClient(keys: readonly string[], ms: number): Plan[] {
  const reads = keys.map((key): Step => ({ kind: "read", key }));
  const writes = keys.map((key): Step => ({ kind: "write", key, value: -1 }));
  return [
    { startsLate: false, steps: [{ kind: "pause", ms: 500 }], attempts: 1 },
    { startsLate: false, steps: [{ kind: "pause", ms }, ...reads], attempts: 1 },
    { startsLate: false, steps: [...reads, ...writes], attempts: Number.MAX_SAFE_INTEGER },
  ];
}
