import { join } from "node:path";
import { ownNodes } from "@workbook/grading";
import { type Context, defineCluster, type Message, type NodeFactory, todo } from "@workbook/harness";
import { LogFile } from "@workbook/runtime";
import { createTempFolder } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { CoordinatorFault, CoordinatorHost, NotStarted } from "../src/coordinator-host.ts";

const folder = createTempFolder("coordinator-host-");

type Note = { readonly type: "note"; readonly what: unknown };

/** A node that sends the records of its log, and forces a record between two messages. */
class Diarist {
  readonly ctx: Context<Note>;
  lives = 0;

  constructor(ctx: Context<Note>) {
    this.ctx = ctx;
  }

  onStart() {
    this.ctx.send("p1", { type: "note", what: [this.ctx.restarted, this.lives++, ...this.ctx.log.records] });
    this.ctx.log.force("noted");
    this.ctx.send("p1", { type: "note", what: "done" });
    this.ctx.setTimer("late", 20);
    this.ctx.setTimer("early", 10);
  }

  onTimer(name: string) {
    this.ctx.send("p1", { type: "note", what: name });
  }
}

function hostOf(make: NodeFactory, crashAfter?: number) {
  const nodes = { coordinator: make, p1: () => ({}) };
  const cluster = defineCluster("diary", () => ({ nodes, inFlightCap: 9 }))({});
  const sent: unknown[] = [];
  const send = (_: string, message: Message) => sent.push((message as Note).what);
  const log = new LogFile(join(folder, "log"));
  log.reset();
  const run = ownNodes(cluster).begin();
  return { sent, log, host: new CoordinatorHost({ run, id: "coordinator", log, send, crashAfter }) };
}

describe("a coordinator's host", () => {
  it("crashes it right after an effect: earlier effects remain, and later ones never happen", async () => {
    const sent = [[], [[false, 0]], [[false, 0]], [[false, 0], "done"]];
    const forced = [[], [], ["noted"], ["noted"]];
    for (const crashAfter of [0, 1, 2, 3]) {
      const trial = hostOf((ctx) => new Diarist(ctx), crashAfter);
      await trial.host.start();
      expect(trial.host.isUp).toBe(false);
      expect([trial.sent, trial.log.records()]).toEqual([sent[crashAfter], forced[crashAfter]]);
    }
  });

  it("restarts it with only the forced records, and doesn't crash it again", async () => {
    const { host, sent } = hostOf((ctx) => new Diarist(ctx), 2);
    await host.start();
    await host.deliver("p1", { type: "nothing" });
    expect(await host.expire()).toBe(false);
    await host.start();
    expect(host.isUp).toBe(true);
    expect(sent).toEqual([[false, 0], [true, 0, "noted"], "done"]);
    expect(host.effects.map(({ kind }) => kind)).toEqual(["send", "force", "send", "force", "send"]);
  });

  it("fires the earliest timer, and reports when none is left", async () => {
    const { host, sent } = hostOf((ctx) => new Diarist(ctx));
    await host.start();
    expect([await host.expire(), await host.expire(), await host.expire()]).toEqual([true, true, false]);
    expect(sent.slice(2)).toEqual(["early", "late"]);
  });

  it("rejects a call, reports a broken rule, and recognizes a todo", async () => {
    const calling = hostOf((ctx) => ({ onStart: () => ctx.call("p1", { type: "note", what: 1 }) }));
    await expect(calling.host.start()).rejects.toThrow("It uses ctx.call to reach p1");
    const wrong = hostOf((ctx) => ({ onStart: () => ctx.send("p7", { type: "note", what: 1 }) }));
    await expect(wrong.host.start()).rejects.toThrow(CoordinatorFault);
    const empty = hostOf(() => ({ onStart: () => todo("1a: what now?") }));
    await expect(empty.host.start()).rejects.toThrow(NotStarted);
  });
});
