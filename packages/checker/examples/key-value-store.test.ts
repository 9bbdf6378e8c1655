/**
 * A key-value store with expiry, in the style of Redis, to copy into your own tests. Here it holds a lock that can
 * expire too soon.
 */
import { always, type Context, createClient, defineCluster, eventually, explore } from "@workbook/checker";
import { expect, test } from "vitest";

/** Each command is atomic. The data is in memory, so a crash loses it. */
function keyValueStore(ctx: Context) {
  const values = new Map<string, string>();
  return {
    onGet: (_from: string, key: string) => values.get(key),
    /** Returns whether it has set the key. */
    onSet(_from: string, key: string, value: string, options: { ttlMs?: number; ifAbsent?: boolean } = {}) {
      if (options.ifAbsent && values.has(key)) return false;
      values.set(key, value);
      if (options.ttlMs === undefined) ctx.cancelTimer(key);
      else ctx.setTimer(key, options.ttlMs);
      return true;
    },
    /** Returns the value that it has deleted. */
    onDelete(_from: string, key: string, options: { ifEquals?: string } = {}) {
      const value = values.get(key);
      if (options.ifEquals !== undefined && options.ifEquals !== value) return undefined;
      values.delete(key);
      ctx.cancelTimer(key);
      return value;
    },
    onTimer: (key: string) => values.delete(key),
  };
}

const lock = defineCluster("lock", ({ checksOwner }: { checksOwner: boolean }) => {
  const worker = (ctx: Context) => ({
    async onStart() {
      const store = createClient<typeof keyValueStore>(ctx, "store");
      while (!(await store.set("lock", ctx.id, { ifAbsent: true, ttlMs: 1000 }))) await ctx.sleep(100);
      const owner = await store.delete("lock", checksOwner ? { ifEquals: ctx.id } : {});
      ctx.emit(owner === undefined || owner === ctx.id ? "done" : `released the lock of ${owner}`);
    },
  });
  return { nodes: { a: worker, b: worker, store: keyValueStore } };
});

const properties = [
  always("a worker releases only its own lock", ({ emitted }) => emitted.every((event) => event === "done")),
  eventually("both workers finish", ({ emitted }) => emitted.length === 2),
];
const faults = { timeouts: { store: 1 } };

test("a worker whose lock has expired deletes the next owner's lock", async () => {
  const check = explore(lock({ checksOwner: false }), { faults, properties });
  await expect(check).rejects.toMatchObject({ property: "a worker releases only its own lock" });
});

test("comparing the owner before deleting fixes that", async () => {
  await explore(lock({ checksOwner: true }), { faults, properties });
});
