/**
 * A search freezes the time in a log record only if no wrapper around `ctx` can read it.
 *
 * @module-tag thorough
 */
import { always, type Context, createClient, defineCluster, explore } from "@workbook/checker";
import { expect, test } from "vitest";
import * as strictLog from "./support/strict-log.ts";
import { traceLog } from "./support/traced-context.ts";

type Stamp = { at: number };

/** Retries until the disk answers, and logs when it began and ended. */
class Writer {
  ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart() {
    this.ctx.log.force({ at: this.ctx.now() });
    this.onTimer();
  }

  onTimer() {
    this.ctx.send("disk", { type: "ping" });
    this.ctx.setTimer("retry", 100);
  }

  onPong() {
    this.ctx.cancelTimer("retry");
    this.ctx.log.force({ at: this.ctx.now() });
    this.ctx.emit("done");
  }
}

class AuditedWriter extends Writer {
  constructor(ctx: Context) {
    const force = (record: Stamp) => ctx.emit(record.at > 200);
    super({ ...ctx, log: { force } } as unknown as Context);
  }
}

const disk = (ctx: Context) => ({
  onPing: (from: string) => ctx.send(from, { type: "pong" }),
  onForce: (_from: string, record: Stamp) => ctx.emit(record.at > 200),
});
const properties = [always("nothing is late", ({ emitted }) => !emitted.includes(true))];

const subclassed = defineCluster("subclassed", () => ({ nodes: { writer: (ctx) => new AuditedWriter(ctx), disk } }));
const traced = defineCluster("traced", () => ({
  nodes: {
    writer: (ctx) => new Writer(traceLog(ctx, ["force"], (record: Stamp) => ctx.emit(record.at > 200))),
    disk,
  },
}));
const imported = defineCluster("imported", () => ({
  nodes: { writer: (ctx) => new Writer({ ...ctx, log: strictLog as never }), disk },
}));
const remote = defineCluster("remote", () => ({
  nodes: { writer: (ctx) => new Writer({ ...ctx, log: createClient(ctx, "disk") as never }), disk },
}));

test.for([
  ["a subclass's constructor", subclassed],
  ["another file", traced],
  ["a module's exports", imported],
  ["a client", remote],
] as const)("a search stops at a time that is read through a log from %s", async ([, cluster]) => {
  await expect(explore(cluster(), { properties })).rejects.toMatchObject({
    code: "ERR_NEEDS_SIMULATE",
    message: expect.stringMatching(/(wrappers\.test|strict-log)\.ts:\d+/),
  });
});

const plain = defineCluster("plain", () => ({ nodes: { writer: (ctx) => new Writer(ctx), disk } }));
const printsSends = defineCluster("prints sends", () => ({
  nodes: {
    writer: (ctx) =>
      new Writer({
        ...ctx,
        send(to, message) {
          console.log(message);
          ctx.send(to, message);
        },
      }),
    disk,
  },
}));
const countsForces = defineCluster("counts forces", () => ({
  nodes: {
    writer: (inner) => {
      let forces = 0;
      const force: Context["log"]["force"] = (record) => {
        console.log(++forces);
        inner.log.force(record);
      };
      return new Writer({ ...inner, log: { ...inner.log, force } });
    },
    disk,
  },
}));

test.for([
  ["leaves the log alone", printsSends],
  ["only passes the record on", countsForces],
] as const)("a wrapper that %s adds no state to a retry", async ([, cluster]) => {
  const lossy = { faults: { drops: Infinity }, properties };
  const { states } = await explore(plain(), lossy);
  await expect(explore(cluster(), lossy)).resolves.toMatchObject({ states });
});
