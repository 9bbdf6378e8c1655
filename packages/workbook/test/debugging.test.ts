/**
 * A replay under a debugger, and the recipes for debugging and unit tests that the docs give.
 *
 * @module-tag thorough
 */
import { type ChildProcess, spawn } from "node:child_process";
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { originalPositionFor, TraceMap } from "@jridgewell/trace-mapping";
import { root } from "@workbook/course/internal/installation";
import { readMutants } from "@workbook/grading";
import { runSource } from "@workbook/launcher";
import { withTimeout } from "@workbook/test-kit";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import WebSocket from "ws";
import { inThisProcess } from "./command.ts";
import { type CourseForm, copyCourse, runNode } from "./course-copy.ts";

const main = join(root, "packages", "workbook", "src", "main.ts");

interface Message {
  readonly method?: string;
  readonly params: {
    readonly url: string;
    readonly scriptId: string;
    readonly sourceMapURL: string;
    readonly callFrames: readonly [Frame];
  };
}

interface Frame {
  readonly functionName: string;
  readonly location: { readonly scriptId: string; readonly lineNumber: number; readonly columnNumber: number };
}

const alive: ChildProcess[] = [];

afterEach(() => {
  for (const child of alive.splice(0)) child.kill("SIGKILL");
});

function debugged(...words: string[]) {
  return debugNode(root, [runSource, main, "replay", ...words]);
}

/** Starts Node.js, and attaches a debugger that continues after each pause. */
async function debugNode(
  cwd: string,
  argv: readonly string[],
): Promise<{ pauses: string[]; out: string; err: string; code: number | null }> {
  const child = spawn(process.execPath, argv, { cwd, stdio: ["ignore", "pipe", "pipe"] });
  alive.push(child);
  let out = "";
  let err = "";
  const pauses: string[] = [];
  child.stdout.on("data", (text: Buffer) => {
    out += text.toString();
  });
  const ended = new Promise<number | null>((resolve) => child.on("close", resolve));
  child.stderr.on("data", (text: Buffer) => {
    const before = err;
    err += text.toString();
    const address = /ws:\S+/.exec(err)?.[0];
    if (address !== undefined && !before.includes(address)) attach(address, cwd, pauses);
  });
  const code = await withTimeout("the debugged command to exit", ended, { readOutput: () => out + err });
  return { pauses, out, err, code };
}

function attach(address: string, folder: string, pauses: string[]): void {
  const socket = new WebSocket(address);
  const maps = new Map<string, TraceMap>();
  let id = 0;
  const ask = (method: string) => socket.send(JSON.stringify({ id: ++id, method }));
  let letting: NodeJS.Timeout | undefined;
  socket.on("open", () => {
    for (const method of ["Runtime.enable", "Debugger.enable"]) ask(method);
    // A single call could come before the process waits, which would then wait for ever.
    letting = setInterval(() => ask("Runtime.runIfWaitingForDebugger"), 200);
  });
  socket.on("close", () => clearInterval(letting));
  socket.on("message", (text: Buffer) => {
    const { method, params } = JSON.parse(text.toString()) as Message;
    if (method === "Debugger.scriptParsed" && params.url.startsWith("submission-")) {
      const data = params.sourceMapURL.split(",")[1] ?? "";
      maps.set(params.scriptId, new TraceMap(Buffer.from(data, "base64").toString()));
    }
    if (method === "Debugger.paused") {
      const [frame] = params.callFrames;
      const map = maps.get(frame.location.scriptId);
      const place =
        map && originalPositionFor(map, { line: frame.location.lineNumber + 1, column: frame.location.columnNumber });
      const file = relative(folder, fileURLToPath(place?.source ?? pathToFileURL("elsewhere")));
      pauses.push(`${file.split(sep).join("/")} ${frame.functionName}`);
      ask("Debugger.resume");
    }
    // A process that is about to end waits until its debugger has left.
    if (method === "NodeRuntime.waitingForDisconnect" || method === "Runtime.executionContextDestroyed") socket.close();
  });
  socket.on("error", () => {});
}

const customer = "solutions/00-warm-up/src/customer.ts Customer";
const shop = "solutions/00-warm-up/mutants/forgets-what-it-shipped/shop.ts Shop";
const onOrder = shop.replace(/Shop$/, "onOrder");

describe("a replay under a debugger", async () => {
  const { out: failure } = await inThisProcess("grade", "00", "--mutant", "forgets-what-it-shipped");
  const token = /npm run replay -- (\S+)/.exec(failure)?.[1] ?? "";

  it("pauses once in each step in which the learner's code runs, in the learner's own source", async () => {
    const { pauses, out, err, code } = await debugged(token, "--debug");
    expect(pauses).toEqual([customer, shop, onOrder, onOrder]);
    expect(err).toContain("\n3: The shop receives order 1 from the customer again, ships order 1");
    expect(out).toContain("The shop shipped order 1 twice");
    expect(code).toBe(0);
  });

  it("starts pausing at the given step", async () => {
    const { pauses } = await debugged(token, "--debug", "3");
    expect(pauses).toEqual([onOrder]);
  });

  it("says what it expects if the argument isn't a step", async () => {
    const { err, code } = await inThisProcess("replay", token, "--debug", "soon");
    expect(err).toContain("a step number from the diagram");
    expect(code).toBe(1);
  });
});

interface LaunchFile {
  readonly configurations: readonly { request: string; program: string; args: string[]; cwd: string }[];
  readonly inputs: readonly { id: string; default?: string }[];
}

/** The launch configuration as VS Code runs it for someone who accepts every prompt's default. */
function readLaunch(home: string) {
  const { configurations, inputs } = JSON.parse(readFileSync(join(home, ".vscode/launch.json"), "utf8")) as LaunchFile;
  const { program, args, cwd } = configurations.find(({ request }) => request === "launch")!;
  const variables = new Map(inputs.map((input) => [`input:${input.id}`, input.default])).set("workspaceFolder", home);
  const expand = (text: string) => text.replace(/\$\{(.+?)\}/g, (_, name) => variables.get(name) ?? "");
  return { cwd: expand(cwd), argv: [program, ...args].map(expand) };
}

describe("the docs' recipes, in a clone", () => testIn("a clone"));
describe("the docs' recipes, in an installed course", { tags: "release" }, () => testIn("an installed course"));

function testIn(form: CourseForm): void {
  const src = "exercises/00-warm-up/src";
  const bug = readMutants(root, "00-warm-up").find(({ name }) => name === "forgets-what-it-shipped")!;
  const pauses = [`${src}/customer.ts Customer`, `${src}/shop.ts Shop`, ...Array(2).fill(`${src}/shop.ts onOrder`)];
  let home: string;
  let workbook: string[];

  const solve = () => cpSync(join(root, "solutions/00-warm-up/src"), join(home, src), { recursive: true });
  const addBug = () => writeFileSync(join(home, src, "shop.ts"), bug.texts["shop.ts"]!);

  beforeAll(() => {
    home = copyCourse(form);
    workbook = readLaunch(home).argv.slice(0, 2);
    solve();
    addBug();
    runNode(home, ...workbook, "grade", "00");
  }, 120_000);
  afterAll(() => rmSync(home, { recursive: true }));

  it("launch.json pauses in the learner's code", async () => {
    const { cwd, argv } = readLaunch(home);

    expect(await debugNode(cwd, ["--inspect-wait=127.0.0.1:0", ...argv])).toMatchObject({ pauses, code: 0 });
  });

  it("a replay by the exercise's number pauses in the learner's code", async () => {
    expect(await debugNode(home, [...workbook, "replay", "00", "--debug"])).toMatchObject({ pauses, code: 0 });
  });

  it("the unit test compiles, passes on the reference, and catches a bug", () => {
    const page = readFileSync(join(root, "docs/OWN-SCHEDULES.md"), "utf8");
    const [, snippet = ""] = /^## Unit-test a node$.*?```ts\n(.*?)```/ms.exec(page) ?? [];
    writeFileSync(join(home, "exercises/00-warm-up/test/mine.test.ts"), snippet);
    const runTest = () => runNode(home, join(root, "node_modules/vitest/vitest.mjs"), "run", "mine.test");

    solve();
    const compiler = join(root, "node_modules/typescript-native/bin/tsc");
    expect(runNode(home, compiler, "--noEmit", "-p", "exercises/00-warm-up")).toEqual({ code: 0, out: "" });
    expect(runTest()).toMatchObject({ code: 0, out: expect.stringContaining("1 passed") });
    addBug();
    expect(runTest()).toMatchObject({ code: 1, out: expect.stringContaining("AssertionError") });
  });
}
