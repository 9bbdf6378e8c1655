/** The rows of the guide's table of what service code can use. */
export interface Feature {
  readonly uses: string;
  readonly note: string;
  /** Statements at the top of a module. */
  readonly top?: string;
  /** The body of an async function that returns true in Node.js. It has `sleep`, and a client `store`. */
  readonly body: string;
  readonly packages?: readonly string[];
}

export const features: readonly Feature[] = [
  {
    uses: "timers, `node:timers/promises`, `AbortSignal.timeout`, `Date`, `performance.now()`",
    note: "Each node has a virtual clock, which starts on 1 January 2030.",
    body: "const signal = AbortSignal.timeout(5); await sleep(10); await store.echo([new Date(), performance.now()]); return signal.aborted;",
  },
  {
    uses: "`Intl.DateTimeFormat`, for a given date",
    note: "Only `simulate` can format the current time.",
    body: 'return new Intl.DateTimeFormat("en", { timeZone: "UTC" }).format(new Date(0)) === "1/1/1970";',
  },
  {
    uses: "`Math.random()`, `crypto.randomUUID()`, the random functions of `node:crypto`",
    note: "Each node has a seeded generator.",
    top: 'import { randomBytes } from "node:crypto";',
    body: 'await sleep(10 * Math.random()); return crypto.randomUUID() !== randomBytes(16).toString("hex");',
  },
  {
    uses: "a condition that depends on the time or on a random number",
    note: "",
    body: "const start = Date.now(); await sleep(5); return Date.now() > start;",
  },
  {
    uses: "a hash or a signature of the time",
    note: "",
    top: 'import { createHash } from "node:crypto";',
    body: 'return createHash("sha1").update("at " + Date.now()).digest().length === 20;',
  },
  {
    uses: "`AbortController`, `EventEmitter`, `URL`, `Buffer`, `Proxy`, `queueMicrotask`, `node:assert`, hashes",
    note: "",
    top: 'import assert from "node:assert"; import { hash } from "node:crypto"; import { EventEmitter } from "node:events";',
    body: `await new Promise(queueMicrotask); assert(new Proxy(new EventEmitter(), {}) && new AbortController());
      return hash("sha1", Buffer.from(new URL("b:a").pathname)).startsWith("86f7");`,
  },
  {
    uses: "`process.env`, `import.meta.env`",
    note: "They're copied from the test.",
    body: "return process.env.VITEST && import.meta.env.SSR;",
  },
  {
    uses: "top-level `await`, `import()`",
    note: "",
    top: 'const isReady = await sleep(100, true); await import("../../test/headline.ts");',
    body: "return store.echo(isReady);",
  },
  {
    uses: "`import.meta.url`, `__dirname`",
    note: "",
    top: 'import { fileURLToPath } from "node:url";',
    body: 'return __dirname.includes("features-") && fileURLToPath(import.meta.url).startsWith({ __dirname }.__dirname);',
  },
  {
    uses: "globals of its own, such as a fake `globalThis.fetch`",
    note: "Assign it inside the node.",
    body: 'globalThis.fetch = async () => Response.json(await store.echo(true)); globalThis.reply = await fetch("/"); return reply.json();',
  },
  {
    uses: "listeners for `unhandledRejection` and `uncaughtException`",
    note: "A handler's own error still fails the run.",
    body: `const heard = [];
      process.on("unhandledRejection", (n) => heard.push(n)).on("uncaughtException", (n) => heard.push(-n));
      Promise.reject(1); process.nextTick(() => { throw 2; }); setTimeout(() => { throw 3; });
      await sleep(5); return heard.sort().join() === "-2,-3,1";`,
  },
  {
    uses: "pino",
    note: "Log to the console, without a `transport`.",
    packages: ["pino@9.14.0"],
    top: 'import pino from "pino"; const logger = pino(); const direct = pino(pino.destination(2));',
    body: 'logger.child({ id: 1 }).error(new Error("late")); direct.info("hello"); return true;',
  },
  {
    uses: "winston",
    note: "Log to the console.",
    packages: ["winston@3.19.0"],
    top: `import { createLogger, format, transports } from "winston";
      const logger = createLogger({ format: format.combine(format.timestamp(), format.json()), transports: [new transports.Console()] });`,
    body: 'logger.info("hello", { id: 1 }); return true;',
  },
  {
    uses: "bottleneck",
    note: "",
    packages: ["bottleneck@2.19.5"],
    top: 'import Bottleneck from "bottleneck";',
    body: "return new Bottleneck({ minTime: 20 }).schedule(() => store.echo(true));",
  },
  {
    uses: "the real `fetch`, files, sockets, or a framework's server",
    note: "Inject a client for another node, and call the route's function.",
    top: 'import { createServer } from "node:http";',
    body: "return Boolean(createServer());",
  },
  {
    uses: "decorators that need `emitDecoratorMetadata`",
    note: "Construct undecorated classes with `new`.",
    top: 'const injectable = (type) => { Reflect.getMetadata?.("design:paramtypes", type); };\n@injectable class Shop { constructor(at: Date) {} }',
    body: "return Boolean(new Shop());",
  },
  {
    uses: "`eval`, or `import()` of a computed name",
    note: "Code that never runs may have them.",
    body: 'return eval("true");',
  },
];
