/**
 * Ways in which a project can reach a setting. In each, `service.ts` exports `attempts()`, which returns 2 in the
 * test's own process, unless the form says `passed`. The check passes only if a node gets 1, so a checker that loses
 * the setting passes wrongly.
 */
export interface Form {
  readonly service: string;
  /** Statements for the top of the test file, the test's body, a setup file and the node's factory. */
  readonly top?: string;
  readonly body?: string;
  readonly setup?: string;
  readonly factory?: string;
  /** A predicate's expression, in place of the usual one. */
  readonly holds?: string;
  readonly files?: Readonly<Record<string, string>>;
  /** `passed`, or the error's code. */
  readonly outcome: string;
}

const found = "ERR_PROPERTY_VIOLATED";
const setup = "ERR_TEST_SETUP";
const shared = "ERR_SHARED_STATE";

const returning = (expression: string) => `export const attempts = () => ${expression};`;
const configurable = `let n = 1; export function configure(value) { n = value; } ${returning("n")}`;
const importing = (specifier: string) => `import { n } from "${specifier}"; ${returning("n")}`;
const configure = 'import { configure } from "./service.ts";';
const configured = (service: string, argument = "2"): Form => ({
  service,
  top: configure,
  body: `configure(${argument});`,
  outcome: setup,
});
const counted = (service: string): Form => ({
  service,
  top: 'import { count } from "./service.ts";',
  holds: "count() === 0",
  outcome: shared,
});
const injected = `const deps = {}; export const configure = (db) => { deps.db = db; }; ${returning("deps.db?.read() ?? 1")}`;

const singleton = (creation: string, body = "attempts();", outcome = "passed"): Form => ({
  service: `class Client { #n; calls = 0; constructor(n) { this.#n = n; } read() { this.calls++; return this.#n; } }
    let n = 1; export const configure = (value) => { n = value; }; let client; ${creation} ${returning("connect().read()")}`,
  top: configure,
  body,
  outcome,
});
const connect = "const connect = () => (client ??= new Client(n));";

/** These need nothing from Vitest. */
export const portableForms: Readonly<Record<string, Form>> = {
  "a call in the test": configured(configurable),
  "a call in a declaration": { service: configurable, top: `${configure} const app = configure(2);`, outcome: setup },
  "a call in a helper": {
    service: configurable,
    files: { "helper.ts": `${configure} export const boot = () => configure(2);` },
    top: 'import { boot } from "./helper.ts";',
    body: "boot();",
    outcome: setup,
  },
  "a variable whose name is taken": {
    ...configured(`import { one } from "./other.ts"; one(); ${configurable}`),
    files: { "other.ts": "let n = 1; export const one = () => n++;" },
  },
  "a setting in a closure": configured(
    "const create = (n) => [() => n, (value) => { n = value; }]; export const [attempts, configure] = create(1);",
  ),
  "a private field": configured(
    `const box = new (class { #n = 1; get n() { return this.#n; } put(n) { this.#n = n; } })(); export const configure = (n) => box.put(n); ${returning("box.n")}`,
  ),
  "a static field": configured(
    `class Policy { static n = 1; } export const configure = (n) => { Policy.n = n; }; ${returning("Policy.n")}`,
  ),
  "a set of flags": configured(
    `const flags = new Set(); export const configure = (flag) => flags.add(flag); ${returning("flags.size + 1")}`,
  ),
  "a replaced function": configured(
    `let hooks = { n: () => 1 }; export const configure = (all) => { hooks = all; }; ${returning("hooks.n()")}`,
    "{ n: () => 2 }",
  ),
  "a listener": configured(
    `import { EventEmitter } from "node:events"; const bus = new EventEmitter(); export const configure = (f) => bus.on("a", f); ${returning('(bus.emit("a") ? 2 : 1)')}`,
    "() => {}",
  ),
  "an injected fake": configured(injected, "{ read: () => 2 }"),
  "a default export": {
    service: `import config from "./config.ts"; ${returning("config.n")}`,
    files: { "config.ts": "export default { n: 1 };" },
    top: 'import config from "./config.ts";',
    body: "config.n = 2;",
    outcome: setup,
  },
  "a CommonJS module": {
    ...configured('import all from "./old.cjs"; export const { attempts, configure } = all;'),
    files: { "old.cjs": "let n = 1; exports.attempts = () => n; exports.configure = (value) => { n = value; };" },
  },
  "a package's settings": {
    service: 'export { attempts } from "retrying";',
    top: 'import { configure } from "retrying";',
    body: "configure(2);",
    outcome: setup,
  },
  "a global with a default": {
    service: `globalThis.TRIES ??= 1; ${returning("TRIES")}`,
    body: "globalThis.TRIES = 2;",
    outcome: setup,
  },
  "a global with methods": {
    service: returning("globalThis.policy?.read() ?? 1"),
    body: "globalThis.policy = { read: () => 2 };",
    outcome: setup,
  },
  "a call in the factory": { service: configurable, top: configure, factory: "configure(2);", outcome: found },
  "an import for its effect": {
    service: configurable,
    files: { "on.ts": `${configure} configure(2);` },
    top: 'import "#root/an-import-for-its-effect/on.ts";',
    outcome: found,
  },

  "a property that reads an array": counted(
    `const all = []; export const count = () => all.length; ${returning("all.push(0)")}`,
  ),
  "a property that reads a number": counted(
    `let n = 0; const peek = () => n; export const count = () => peek(); ${returning("++n")}`,
  ),
  "a property that reads a closure": counted(
    "const create = (n) => [() => n, () => ++n]; export const [count, attempts] = create(0);",
  ),
  "a property that reads a global": counted(
    `export const count = () => globalThis.hits ?? 0; ${returning("(globalThis.hits = 1)")}`,
  ),

  "a property with a pure helper": {
    ...counted(`let n = 0; const limits = { max: 0 }; export const count = () => limits.max; ${returning("++n")}`),
    outcome: "passed",
  },
  "a setting that was reset": { ...configured(configurable), body: "configure(2); configure(1);", outcome: "passed" },
  "a fake that the node replaces": {
    ...configured(injected, "{ read: () => 2 }"),
    factory: "configure({ read: () => 1 });",
    outcome: "passed",
  },
  "a counter that a unit test has advanced": {
    service: `const calls = []; ${returning("Math.sign(calls.push({}))")}`,
    body: "attempts();",
    outcome: "passed",
  },
  "a lazy singleton": singleton(connect),
  "a lazy singleton in a static field": singleton(
    "class Pool { static get() { if (!Pool.one) Pool.one = new Client(n); return Pool.one; } } const connect = () => Pool.get();",
  ),
  "a lazy singleton with old settings": singleton(connect, "configure(2); attempts(); configure(1);", setup),
  "a cache of instances": {
    service: `class Client { n = 1; read() { return this.n; } } const all = {}; const find = (key) => (all[key] ??= new Client()); ${returning('find("a").read()')}`,
    body: "attempts();",
    outcome: "passed",
  },
  "a function that turns a policy on": configured(
    `let policy; export function configure() { policy = { read: () => 2 }; } ${returning("policy?.read() ?? 1")}`,
  ),
  "an id and a time from loading": {
    service: `const create = (id, at) => () => (id && at ? 1 : 0); export const attempts = create(crypto.randomUUID(), new Date());`,
    outcome: "passed",
  },
  "an import that is for the test": {
    service: returning("1"),
    files: { "env.ts": 'import { existsSync } from "node:fs"; existsSync(".env");' },
    top: 'import "#root/an-import-that-is-for-the-test/env.ts";',
    outcome: "passed",
  },
};

const policy = {
  "policy.ts": "export const n = 1; export const read = () => n; export class Policy { read() { return n; } }",
};
const lazy = {
  service: returning('import("./lazy.ts").then((lazy) => lazy.attempts())'),
  files: { "lazy.ts": configurable },
};

const logged = (form: Partial<Form>): Form => ({
  service: `import { logger, one } from "./logger.ts"; const log = logger.child() ?? logger;
    export function attempts() { try { log.info("paid", Date.now()); return one(); } catch { return 2; } }`,
  files: {
    "logger.ts": `class Logger { child() { return this; } info(text) { if (text) console.debug(text); } }
      export const logger = new Logger(); export const one = () => (logger ? 1 : 0);`,
  },
  outcome: "passed",
  ...form,
  top: `import { logger, one } from "./logger.ts"; ${form.top ?? ""}`,
});
const mockLogger = (logger: string) => `vi.mock("./logger.ts", () => ({ one: () => 1, logger: ${logger} }));`;
const silentLogger = mockLogger("{ info: vi.fn(), child: vi.fn().mockReturnThis() }");

/** The nodes call `read`, and never `send`. */
const mailing = (top: string, rest: Partial<Form> = {}): Form => ({
  service: `import { Mailer, read, send } from "./mail.ts";
    export const later = send.bind(null); export class Queued extends Mailer {} export const mailer = new Mailer(); ${returning("read()")}`,
  files: {
    "mail.ts":
      "export const read = () => 1; export const send = (to) => to; export class Mailer { send(to) { return to; } }",
  },
  outcome: "passed",
  top,
  ...rest,
});
const mockMail = (members: string) => `vi.mock("./mail.ts", async (load) => ({ ...(await load()), ${members} }));`;

/** The cluster's file declares a fake, and the node injects it. */
const faked = (declaration: string, rest: Partial<Form> = {}): Form => ({
  service: injected,
  top: `import { vi } from "vitest"; ${configure} ${declaration}`,
  factory: "configure(db);",
  outcome: "passed",
  ...rest,
});

export const vitestForms: Readonly<Record<string, Form>> = {
  "a mocked logger": logged({ top: silentLogger }),
  "a logger that a setup file mocks": logged({
    setup: mockLogger("{ child: () => ({ info: vi.fn().mockReturnThis() }) }"),
  }),
  "an automocked logger": logged({ top: 'vi.mock("./logger.ts");', body: "one.mockReturnValue(1);" }),
  "a partial mock": logged({
    top: 'vi.mock("./logger.ts", async (load) => ({ ...(await load()), logger: { child() {}, info() {} } }));',
  }),
  "a silenced logger": logged({ body: 'vi.spyOn(logger, "info").mockImplementation(() => {});' }),
  "a spy that passes calls on": logged({ body: 'vi.spyOn(logger, "info");' }),
  "a spy on the clock and the console": logged({
    body: 'vi.spyOn(Date, "now").mockReturnValue(5); vi.spyOn(console, "debug").mockImplementation(() => {});',
  }),
  "a mock that throws": logged({ top: mockLogger("{ child() {}, info() { throw new Error(); } }"), outcome: setup }),
  "a mock whose calls differ": logged({
    top: 'vi.mock("./logger.ts");',
    body: "one.mockReturnValue(1).mockReturnValueOnce(2);",
    outcome: setup,
  }),
  "a property that reads a spy": logged({
    body: 'const spy = vi.spyOn(logger, "info");',
    holds: "spy.mock.calls.length === 0",
    outcome: setup,
  }),
  "a property that reads a mocked module": logged({
    top: silentLogger,
    holds: "logger.info.mock.calls.length === 0",
    outcome: setup,
  }),
  "a property that reads what a fake collects": logged({
    body: "const lines = []; logger.info = (line) => lines.push(line);",
    holds: "lines.length === 0",
    outcome: setup,
  }),
  "a property that reads what a hook counts": {
    service: `let n = 0; export const count = () => n; export const hooks = { add: () => n++, paid() {} }; ${returning("(hooks.paid(), 1)")}`,
    top: 'import { count, hooks } from "./service.ts";',
    body: "hooks.paid = () => hooks.add();",
    holds: "count() === 0",
    outcome: setup,
  },
  "a mock with logic that is only bound": mailing(mockMail("send: vi.fn((to) => to + 1)")),
  "a mocked class that is only constructed": mailing(mockMail("Mailer: class { send = vi.fn(); }")),
  "a mocked constructor": mailing(mockMail("Mailer: vi.fn(function () { this.send = vi.fn(); })")),
  "a stubbed global whose method is never called": {
    service: `const { track } = globalThis.analytics ?? {}; export const later = () => track(); ${returning("1")}`,
    setup: 'vi.stubGlobal("analytics", { track: vi.fn() });',
    outcome: "passed",
  },
  "a mock with logic that is reached": mailing(mockMail("read: vi.fn((n = 1) => n + 1)"), { outcome: setup }),
  "the real part of a mocked package": {
    service: 'export { attempts } from "retrying";',
    top: 'vi.mock("retrying", async (load) => ({ ...(await load()), configure: vi.fn() }));',
    outcome: "passed",
  },
  "the real part of a mocked built-in module": {
    service: `import { createHash } from "node:crypto"; ${returning('createHash("sha1").digest().length / 20')}`,
    top: 'vi.mock("node:crypto", async (load) => ({ ...(await load()), randomInt: vi.fn() }));',
    outcome: "passed",
  },
  "an injected vi.fn": faked("const db = { read: vi.fn((n = 1) => n + 1) };", { outcome: found }),
  "an injected vi.fn with a result": faked("const db = { read: vi.fn().mockReturnValue(1) };"),
  "a vi.fn in the factory": faked("", {
    factory: "configure({ read: vi.fn().mockReturnValue(1).mockReturnValueOnce(2) });",
    outcome: found,
  }),
  "an injected vi.fn that the test changes": faked("const db = { read: vi.fn(() => 1) };", {
    body: "db.read.mockReturnValue(2);",
    outcome: setup,
  }),
  "an injected vi.fn that a property reads": faked("const db = { read: vi.fn() };", {
    holds: "db.read.mock.calls.length === 0",
    outcome: setup,
  }),
  "expect in a node": faked('import { expect } from "vitest";', {
    factory: "expect(1).toBe(1);",
    outcome: "ERR_CANNOT_LOAD",
  }),
  "a mocked package": {
    service: 'export { attempts } from "retrying";',
    top: 'vi.mock("retrying", () => ({ attempts: vi.fn().mockResolvedValue(1) }));',
    outcome: "passed",
  },
  "a spy on a getter": {
    service: `export const flags = { isSafe: true }; ${returning("(flags.isSafe ? 1 : 2)")}`,
    top: 'import { flags } from "./service.ts";',
    body: 'vi.spyOn(flags, "isSafe", "get").mockReturnValue(false);',
    outcome: setup,
  },
  "a fixed id": {
    service: returning("[crypto.randomUUID()].length"),
    body: 'vi.spyOn(crypto, "randomUUID").mockReturnValue("same");',
    outcome: "passed",
  },
  "a hook": { service: configurable, top: `${configure} beforeEach(() => configure(2));`, outcome: setup },
  "a setup file": { service: configurable, setup: `${configure} configure(2);`, outcome: setup },
  "a mock": {
    service: importing("./policy.ts"),
    files: policy,
    top: 'vi.mock("./policy.ts", () => ({ n: 2 }));',
    outcome: setup,
  },
  "a mock in a setup file": {
    service: importing("./policy.ts"),
    files: policy,
    setup: 'vi.mock("./policy.ts", () => ({ n: 2 }));',
    outcome: setup,
  },
  "a spy on an export": {
    service: `import { read } from "./policy.ts"; ${returning("read()")}`,
    files: policy,
    top: 'import * as policy from "./policy.ts";',
    body: 'vi.spyOn(policy, "read").mockReturnValue(2);',
    outcome: setup,
  },
  "a spy on a prototype": {
    service: `import { Policy } from "./policy.ts"; ${returning("new Policy().read()")}`,
    files: policy,
    top: 'import { Policy } from "./policy.ts";',
    body: 'vi.spyOn(Policy.prototype, "read").mockReturnValue(2);',
    outcome: setup,
  },
  "a spy on randomness": {
    service: returning("(crypto.randomUUID() === crypto.randomUUID() ? 2 : 1)"),
    body: 'vi.spyOn(crypto, "randomUUID").mockReturnValue("same");',
    outcome: setup,
  },
  "a module that is loaded on demand": { ...lazy, body: "await attempts();", outcome: "passed" },
  "a setting that is loaded on demand": { ...lazy, body: '(await import("./lazy.ts")).configure(2);', outcome: setup },
  "a stubbed global": {
    service: returning("globalThis.LIMIT ?? 1"),
    body: 'vi.stubGlobal("LIMIT", 2);',
    outcome: found,
  },
  "a stubbed variable": {
    service: returning("Number(import.meta.env.LIMIT ?? 1)"),
    body: 'vi.stubEnv("LIMIT", "2");',
    outcome: found,
  },
  "a define": { service: returning('(typeof __DEFINED__ === "number" ? __DEFINED__ : 1)'), outcome: found },
  "an alias": { service: importing("project/policy"), outcome: found },
  "a condition": { service: importing("#policy"), outcome: found },
  "a path of tsconfig": { service: importing("~/two.ts"), outcome: found },
  "a virtual module": { service: importing("virtual:policy"), outcome: "ERR_CANNOT_LOAD" },
  "a plugin that rewrites code": { service: returning("/* tuned */ 1"), outcome: "ERR_CANNOT_LOAD" },
  "decorator metadata": {
    service: `const types = new Map();
      Reflect.metadata = (key, value) => () => void types.set(key, value);
      const injectable = () => {};
      @injectable class Checkout { constructor(first: Date, second: Date) {} }
      ${returning('types.get("design:paramtypes")?.length ?? 1')}`,
    outcome: "ERR_CANNOT_LOAD",
  },
};

/** What the forms have in common. */
export const projectFiles = {
  "package.json": JSON.stringify({
    name: "project",
    type: "module",
    exports: { "./policy": "./one.ts" },
    imports: { "#root/*": "./*", "#policy": { development: "./two.ts", default: "./one.ts" } },
  }),
  "tsconfig.json": JSON.stringify({
    compilerOptions: {
      target: "es2022",
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
      paths: { "~/*": ["./*"] },
    },
  }),
  "one.ts": "export const n = 1;",
  "two.ts": "export const n = 2;",
  "node_modules/retrying/package.json": '{ "type": "module", "exports": "./index.js" }',
  "node_modules/retrying/index.js": configurable,
  "setup.ts": 'await import(expect.getState().testPath.replace("form.test.ts", "setup.ts"));',
  "vitest.config.ts": `export default {
    define: { __DEFINED__: "2" },
    resolve: { tsconfigPaths: true, alias: { "project/policy": import.meta.dirname + "/two.ts" } },
    plugins: [{
      name: "tuning",
      enforce: "pre",
      resolveId: (id) => (id === "virtual:policy" ? "\\0policy" : undefined),
      load: (id) => (id === "\\0policy" ? "export const n = 2" : undefined),
      transform: (code) => (code.includes("/* tuned */") ? code.replace("/* tuned */ 1", "2") : undefined),
    }],
    test: { globals: true, isolate: false, maxWorkers: 1, restoreMocks: true, testTimeout: 0, setupFiles: "setup.ts" },
  };`,
};

/** The files of one form. Its test writes its result to `result.json`. */
export function listFiles({ service, top = "", body = "", setup = "", factory = "", holds, files }: Form) {
  const test = `import { writeFileSync } from "node:fs";
    import { always, defineCluster, explore } from "@workbook/checker";
    import { attempts } from "./service.ts";
    ${top}
    const cluster = defineCluster("form", () => ({
      nodes: { app(ctx) { ${factory} return { onStart: () => setTimeout(async () => ctx.emit(await attempts())) }; } },
    }));
    test("form", async () => {
      ${body}
      const properties = [always("once", ({ emitted }) => ${holds ?? "emitted.every((n) => n === 1)"})];
      const { code, location, message } = await explore(cluster(), { properties }).then(() => ({ code: "passed" }), (error) => error);
      const result = { code, location, message, inTest: await attempts() };
      writeFileSync(new URL("result.json", import.meta.url), JSON.stringify(result));
    });`;
  return { ...files, "service.ts": service, "setup.ts": setup, "form.test.ts": test };
}
