/**
 * A node that retries forever is proved although it counts its attempts, unless other code can read the count.
 *
 * @module-tag thorough
 */
import { always, type Context, defineCluster, eventually, explore } from "@workbook/checker";
import { expect, test } from "vitest";

class Sender {
  attempts = 0;
  #sent = 0;
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart() {
    this.onTimer();
  }

  onTimer() {
    console.log(`ping ${++this.#sent}`);
    this.ctx.send("server", { type: "ping" });
    this.ctx.setTimer("retry", Math.min(50 * 2 ** this.attempts++, 400) * (1 + this.ctx.random()));
  }

  onPong() {
    this.ctx.cancelTimer("retry");
    this.ctx.emit("done");
  }
}

const senders = {
  "a class": (ctx: Context) => new Sender(ctx),
  "a closure"(ctx: Context) {
    let attempts = 0;
    const ping = () => {
      ctx.send("server", { type: "ping" });
      ctx.setTimer("retry", Math.min(50 * 2 ** attempts++, 400) + 10 * ctx.random());
    };
    const onPong = () => {
      console.log({ attempts });
      ctx.cancelTimer("retry");
      ctx.emit("done");
    };
    return { onStart: ping, onTimer: ping, onPong };
  },
  "an object literal": (ctx: Context) => ({
    pings: 0,
    isDone: false,
    async onStart() {
      while (!this.isDone) {
        console.log("ping", ++this.pings, "at", ctx.now());
        ctx.send("server", { type: "ping" });
        await ctx.sleep(50);
      }
      ctx.emit("done");
    },
    onPong() {
      this.isDone = true;
    },
  }),
  aliased(ctx: Context) {
    const sender = new Sender(ctx);
    sender.onPong = () => {
      ctx.cancelTimer("retry");
      ctx.emit(sender.attempts < 30);
    };
    return sender;
  },
};

const pings = defineCluster("pings", (kind: keyof typeof senders) => ({
  nodes: {
    sender: senders[kind],
    server: (ctx) => ({ onPing: (from) => ctx.send(from, { type: "pong" }) }),
  },
}));

const faults = { drops: Infinity };

test.for(["a class", "a closure", "an object literal"] as const)("the retries of %s are proved", async (kind) => {
  const properties = [eventually("a reply", ({ emitted }) => emitted.length > 0)];
  await expect(explore(pings(kind), { faults, properties })).resolves.toMatchObject({ warnings: [] });
});

test("a counter that the node's factory reads stays in the state", async () => {
  const properties = [always("fewer than 30 attempts", ({ emitted }) => emitted[0] !== false)];
  await expect(explore(pings("aliased"), { faults, properties })).rejects.toMatchObject({
    code: "ERR_PROPERTY_VIOLATED",
  });
});
