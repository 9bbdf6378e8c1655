/**
 * A lock service grants leases, and the holder writes to storage. A holder can pause until its lease has expired, and
 * then overwrite the next holder's data. The fix is a fencing token: storage rejects a write from an older lease than
 * the newest it has seen.
 */
import { always, type Context, defineCluster, explore, type Node, sometimes } from "@workbook/checker";
import { expect, test } from "vitest";

type Acquire = { type: "acquire" };
type Grant = { type: "grant"; token: number };
type Write = { type: "write"; token: number };

class LockService implements Node<Acquire> {
  readonly #ctx: Context<Grant>;
  readonly #queue: string[] = [];
  #token = 0;

  constructor(ctx: Context<Grant>) {
    this.#ctx = ctx;
  }

  onAcquire(from: string) {
    if (this.#queue.push(from) === 1) this.#grant();
  }

  /** The lease has expired. */
  onTimer() {
    this.#queue.shift();
    if (this.#queue.length > 0) this.#grant();
  }

  #grant() {
    this.#ctx.send(this.#queue[0]!, { type: "grant", token: ++this.#token });
    this.#ctx.setTimer("lease", 10_000);
  }
}

const client = (ctx: Context<Acquire | Write>): Node<Grant> => ({
  onStart: () => ctx.send("lock", { type: "acquire" }),
  onGrant: (_from, { token }) => ctx.send("storage", { type: "write", token }),
});

function storage(ctx: Context, fencing: boolean): Node<Write> {
  let newest = 0;
  return {
    onWrite(_from, { token }) {
      if (fencing && token < newest) return;
      newest = token;
      ctx.emit(token);
    },
  };
}

const lease = defineCluster("lease", ({ fencing }: { fencing: boolean }) => ({
  nodes: { alice: client, bob: client, lock: (ctx) => new LockService(ctx), storage: (ctx) => storage(ctx, fencing) },
}));

const faults = { pauses: { alice: 1, bob: 1 } };
const properties = [
  always<number>("writes follow lease order", ({ emitted }) => emitted.every((n, i) => n >= (emitted[i - 1] ?? 0))),
  sometimes("both clients write", ({ emitted }) => emitted.length === 2),
];

test("a paused client overwrites the next holder's data", async () => {
  await expect(explore(lease({ fencing: false }), { faults, properties })).rejects.toThrow("lease order");
});

test("fencing tokens keep the stale write out", async () => {
  await explore(lease({ fencing: true }), { faults, properties });
});
