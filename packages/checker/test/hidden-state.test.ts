/** @module-tag thorough */
import { existsSync } from "node:fs";
import { always, type Cluster, type Context, defineCluster, explore, simulate } from "@workbook/checker";
import { describe, expect, test } from "vitest";

// Each node counts its timeouts modulo `wrap`, and emits "bug" at 20. That is further than the engine's audits look, so
// a search that can't see the counter would pass.
type Params = { wrap: number };
const buggy = { wrap: 30 };
const correct = { wrap: 5 };
const properties = [always("no bug", ({ emitted }) => !emitted.includes("bug"))];

class Ticker {
  readonly ctx: Context;
  readonly next: (self: Ticker) => number;

  constructor(ctx: Context, next: (self: Ticker) => number) {
    this.ctx = ctx;
    this.next = next;
  }

  onStart() {
    this.ctx.emit("started");
    this.ctx.setTimer("tick", 1);
  }

  onTimer() {
    if (this.next(this) === 20) this.ctx.emit("bug");
    this.ctx.setTimer("tick", 1);
  }
}

const ticker = (create: () => (self: Ticker) => number) => ({
  nodes: { node: (ctx: Context) => new Ticker(ctx, create()) },
});

function counter(wrap: number) {
  let count = 0;
  return () => (count = (count + 1) % wrap);
}

class PrivateCounter {
  #count = 0;

  next(wrap: number) {
    return (this.#count = (this.#count + 1) % wrap);
  }
}

const closure = defineCluster("closure", ({ wrap }: Params) => ticker(() => counter(wrap)));

const privateField = defineCluster("private field", ({ wrap }: Params) =>
  ticker(() => {
    const counter = new PrivateCounter();
    return () => counter.next(wrap);
  }),
);

const detachedMethod = defineCluster("detached method", ({ wrap }: Params) =>
  ticker(() => {
    let count = 0;
    return {
      next() {
        return (count = (count + 1) % wrap);
      },
    }.next;
  }),
);

const functionProperty = defineCluster("function property", ({ wrap }: Params) =>
  ticker(() => {
    const next = () => (next.count = (next.count + 1) % wrap);
    next.count = 0;
    return next;
  }),
);

const phases = Array.from({ length: 30 }, () => ({}));
const identity = defineCluster("identity", ({ wrap }: Params) =>
  ticker(() => {
    let phase = phases[0]!;
    return () => phases.indexOf((phase = phases[(phases.indexOf(phase) + 1) % wrap]!));
  }),
);

const acrossAwait = defineCluster("across await", ({ wrap }: Params) => ({
  nodes: {
    node: (ctx) => ({
      async onStart() {
        ctx.emit("started");
        const next = counter(wrap);
        while (next() !== 20) await ctx.sleep(1);
        ctx.emit("bug");
      },
    }),
  },
}));

const declaredHelper = defineCluster("declared helper", ({ wrap }: Params) => ({
  nodes: {
    node: (ctx) => ({
      async onStart() {
        let count = 0;
        function next() {
          return (count = (count + 1) % wrap);
        }
        ctx.emit("started");
        while (next() !== 20) await ctx.sleep(1);
        ctx.emit("bug");
      },
    }),
  },
}));

const loopPosition = defineCluster("loop position", ({ wrap }: Params) => ({
  nodes: {
    node: (ctx) => ({
      async onStart() {
        ctx.emit("started");
        for (const step of [...Array(wrap).fill("wait"), "last"].slice(0, wrap < 20 ? wrap : undefined)) {
          if (step === "last") ctx.emit("bug");
          await ctx.sleep(1);
        }
      },
    }),
  },
}));

const boundMethod = defineCluster("bound method", ({ wrap }: Params) =>
  ticker(() => PrivateCounter.prototype.next.bind(new PrivateCounter(), wrap)),
);

const resolver = defineCluster("resolver", ({ wrap }: Params) => ({
  nodes: {
    node: (ctx) => {
      let wake = () => {};
      const wait = (count: number): unknown =>
        new Promise<void>((resolve) => (wake = resolve)).then(() =>
          count === 20 ? ctx.emit("bug") : wait((count + 1) % wrap),
        );
      wait(0);
      return new Ticker(ctx, () => {
        wake();
        return 0;
      });
    },
  },
}));

describe.each(
  Object.entries({
    closure,
    privateField,
    detachedMethod,
    functionProperty,
    identity,
    acrossAwait,
    declaredHelper,
    loopPosition,
    boundMethod,
    resolver,
  }),
)("state that the search sees: %s", (_, build) => {
  test("the bug is found", () => expect(explore(build(buggy), { properties })).rejects.toThrow('"no bug" is violated'));
  test("correct code passes", () => explore(build(correct), { properties }));
});

const ownWeakMap = defineCluster("own WeakMap", ({ wrap }: Params) =>
  ticker(() => {
    const counts = new WeakMap<object, number>();
    return (self) => counts.set(self, ((counts.get(self) ?? 0) + 1) % wrap).get(self)!;
  }),
);

function* countForever(wrap: number) {
  for (let count = 0; ; count++) yield count % wrap;
}
const generator = defineCluster("generator", ({ wrap }: Params) =>
  ticker(() => {
    const counts = countForever(wrap);
    return () => counts.next().value!;
  }),
);

describe.each(Object.entries({ ownWeakMap, generator }))("opaque state in a node: %s", (_, build) => {
  test("the bug is found", () => expect(explore(build(buggy), { properties })).rejects.toThrow('"no bug" is violated'));
  test("correct code that never ends reaches a bound, and passes a simulation", async () => {
    await expect(explore(build(correct), { properties })).rejects.toThrow(/proves nothing.*use simulate/);
    await simulate(build(correct), { properties, runs: 1, faultsMs: 0, healingMs: 100 });
  });
});

let total = 0;
const moduleVariable = defineCluster("module variable", () => ticker(() => () => ++total));

const log: number[] = [];
const moduleArray = defineCluster("module array", () => ticker(() => () => log.push(1)));

const settings = { nested: new Map<string, number>() };
const moduleMap = defineCluster("module map", () =>
  ticker(() => () => settings.nested.set(`${settings.nested.size}`, 1).size),
);

const nextId = counter(30);
const moduleClosure = defineCluster("module closure", () => ticker(() => nextId));

class Ids {
  static #last = 0;
  readonly id = ++Ids.#last;
}
const staticField = defineCluster("static field", () => ticker(() => () => new Ids().id));

const sharedByFactory = defineCluster("shared by factory", () => {
  const database = new PrivateCounter();
  return ticker(() => () => database.next(30));
});

const undoneChange = defineCluster("undone change", () => {
  let isBusy = false;
  const node = (value: boolean) => (ctx: Context) => ({ onStart: () => ctx.emit((isBusy = value) && isBusy) });
  return { nodes: { first: node(true), second: node(false) } };
});

const secrets = new WeakMap<object, number>();
const moduleWeakMap = defineCluster("module WeakMap", () =>
  ticker(() => (self) => secrets.set(self, (secrets.get(self) ?? 0) + 1).get(self)!),
);

const localClass = defineCluster("local class", () =>
  ticker(() => {
    let count = 0;
    const counter = new (class {
      next() {
        return ++count;
      }
    })();
    return () => counter.next();
  }),
);

const proxy = defineCluster("proxy", () => ticker(() => new Proxy(() => 0, { apply: counter(30) })));

const onBuiltIn = defineCluster("on a built-in", () =>
  ticker(() => () => Number(Reflect.set(Symbol, "count", (Reflect.get(Symbol, "count") ?? 0) + 1))),
);

const disk = defineCluster("disk", () => ticker(() => () => Number(existsSync("."))));

const mutatedParameter = defineCluster("mutated parameter", (list: number[]) => ticker(() => () => list.push(1)));

test.for([
  moduleVariable(),
  moduleArray(),
  moduleMap(),
  moduleClosure(),
  staticField(),
  moduleWeakMap(),
  localClass(),
  proxy(),
])("$name is checked as service code, and its bug is found", async (cluster) => {
  await expect(explore(cluster, { properties })).rejects.toThrow('"no bug" is violated');
  await expect(simulate(cluster, { properties, runs: 1 })).rejects.toThrow('"no bug" is violated');
});

test.for<[string, Cluster, RegExp]>([
  ["an object of the cluster's function", sharedByFactory(), /^node changed database, .*send messages/],
  ["a change that the next step undoes", undoneChange(), /^first changed isBusy, /],
  ["a property of a built-in", onBuiltIn(), /^node changed Symbol, /],
  ["the disk", disk(), /hidden-state.test.ts:\d+: fs.existsSync reaches outside the simulation.*use ctx.log/],
  ["a mutated parameter", mutatedParameter([]), /^node changed list, .*Keep it in a field/],
])("%s is rejected, and the error says what to do instead", async ([, cluster, message]) => {
  await expect(explore(cluster, { properties })).rejects.toThrow(message);
  await expect(simulate(cluster, { properties, runs: 1 })).rejects.toThrow(message);
  Reflect.deleteProperty(Symbol, "count");
});

const limits = new Map([["wrap", 5]]);
limits.set("wrap", 4);
const readsShared = defineCluster("reads shared", () => ticker(() => counter(limits.get("wrap")!)));

test("nodes may read what is outside them, after the file's own initialization", async () => {
  expect(await explore(readsShared(), { properties })).toMatchObject({ states: 1 + 4 });
});

let isBroken = false;
const changedByTest = defineCluster("changed by test", () => ticker(() => () => (isBroken ? 20 : 0)));

test("a check is rejected if the test has changed a variable that a node reads", async () => {
  await explore(changedByTest(), { properties });
  isBroken = true;
  for (const check of [explore, simulate])
    await expect(check(changedByTest(), { properties })).rejects.toThrow(/behaves differently.*as a parameter/);
});

const chance = defineCluster("chance", () => ticker(() => (self) => (self.ctx.random() < 0.05 ? 20 : 0)));
const deadline = defineCluster("deadline", () => ticker(() => (self) => (self.ctx.now() > 50 ? 20 : 0)));

test.for([chance(), deadline()])("explore leaves $name to simulate, which finds the bug", async (cluster) => {
  await expect(explore(cluster, { properties })).rejects.toThrow(/for more than the length of a delay.*use simulate/);
  await expect(simulate(cluster, { properties, runs: 1 })).rejects.toThrow('"no bug" is violated');
});

const jitter = defineCluster("jitter", () => ({
  nodes: {
    node: (ctx) => ({
      onStart: () => ctx.setTimer("tick", 10 + ctx.random() * 10 + (ctx.now() % 3)),
      onTimer: () => ctx.emit("done"),
    }),
  },
}));

test("the time and random numbers may set the length of a delay", () => explore(jitter(), { properties }));

const race = defineCluster("race", ({ limitMs }: { limitMs: number }) => ({
  nodes: {
    node: (ctx) => ({
      onStart() {
        ctx.setTimer("renew", ctx.random() * 100);
        ctx.setTimer("expire", limitMs);
      },
      onTimer: (name) => ctx.emit(name),
    }),
  },
}));

test("explore tries both orders of a random delay and another timer", async () => {
  const options = { properties: [always("renewed first", ({ emitted }) => emitted[0] !== "expire")] };
  await expect(explore(race({ limitMs: 90 }), options)).rejects.toThrow('"renewed first" is violated');
  await explore(race({ limitMs: 101 }), options);
  await expect(simulate(race({ limitMs: 90 }), options)).rejects.toThrow('"renewed first" is violated');
});
