/**
 * What an executor guarantees its callers.
 *
 * @module-tag thorough
 */
import { spawnSync } from "node:child_process";
import { bundleSubmission } from "@workbook/compiler";
import { ask, firstPing, pingPong, refusalOf, start } from "@workbook/compiler/internal/test/fixtures/steps";
import { pongerThat, toy, toyCourse, toySubmission } from "@workbook/compiler/internal/test/fixtures/toy-course";
import { none, playback, Run, type StepRequest } from "@workbook/harness";
import { describe, expect, test } from "vitest";
import { childEnvironment, childFlags } from "../src/confinement.ts";
import { nodeHostEnvironment } from "../src/node-host.ts";
import { childExecutor } from "../src/open-executor.ts";
import { openToy } from "./fixtures/executors.ts";

const cluster = { ...pingPong, nodes: { pinger: () => ({}), ponger: () => ({}) }, inFlightCap: 4 };

async function traceOf(kind: "in-process" | "child", root: string) {
  const executor = await openToy(root, kind);
  const choices = [
    { kind: "start", node: "pinger" },
    { kind: "start", node: "ponger" },
    { kind: "deliver", message: 0 },
    { kind: "deliver", message: 1 },
    { kind: "deliver", message: 2 },
    { kind: "crash", node: "ponger", survivors: 0 },
    { kind: "restart", node: "ponger" },
  ] as const;
  const trace = await playback({ cluster, executor, network: "forgetless" }, choices);
  await executor.close();
  return trace;
}

describe("the in-process and child executors", () => {
  test("produce byte-identical traces", async () => {
    const root = toyCourse();
    const here = await traceOf("in-process", root);
    const there = await traceOf("child", root);
    expect(JSON.stringify(there)).toBe(JSON.stringify(here));
    expect(here.messages.map(({ body }) => body)).toContainEqual({ type: "ping", round: 2 });
    expect(here.steps[0]?.fields).toContain("Pinger { rounds: 2, done: false }");
  });

  test("run a mutant in place of the reference", async () => {
    const root = toyCourse();
    const executor = await openToy(root, "in-process", { kind: "mutant", name: "answers-twice" });
    const { effects, fields } = await ask(executor);
    expect(effects).toHaveLength(2);
    expect(fields).toMatch(/^Ponger /);
  });
});

describe("an executor", () => {
  test.each(["in-process", "child"] as const)("of kind %s names the clusters when one is unknown", async (kind) => {
    const bundle = await bundleSubmission({ root: toyCourse(), exerciseId: toy, target: { kind: "submission" } });
    const { openExecutor } = await import("../src/open-executor.ts");
    const options = { root: "", exerciseId: toy, target: { kind: "submission" }, bundle } as const;
    const executor = await openExecutor(kind, { ...options, cluster: { name: "pong", params: {} } });
    expect(await refusalOf(() => ask(executor))).toBe(
      `given/cluster.ts of ${toy} exports no cluster "pong"; it has ping-pong`,
    );
    await executor.close();
  });

  test("can drive a Run", async () => {
    const executor = await openToy(toyCourse());
    const run = new Run({ cluster, executor, network: "multiset" });
    await run.perform({ kind: "start", node: "pinger" });
    expect(run.flight.messages[0]?.body).toEqual({ type: "ping", round: 1 });
    expect(none.crashes).toBe(0);
  });
});

describe("a child process", () => {
  const pingOf = (round: number): StepRequest => {
    const message = { type: "ping", round } as { type: "ping" };
    return { ...firstPing, input: { kind: "deliver", from: "pinger", message } };
  };
  const childOf = async (ponger: string, timeoutMs?: number) => {
    const root = toySubmission({ "ponger.ts": ponger });
    const bundle = await bundleSubmission({ root, exerciseId: toy, target: { kind: "submission" } });
    return childExecutor(bundle, pingPong, timeoutMs);
  };
  test("responds to a batch of requests in order", async () => {
    const executor = await childOf(pongerThat(`this.ctx.emit(round);`));
    const rounds = [...Array(50).keys()];
    const requests = rounds.map(pingOf);
    await ask(executor);
    const [first, second] = await Promise.all([executor.execute(requests), executor.execute(requests.slice(0, 1))]);
    expect(first.map(({ effects }) => effects)).toEqual(rounds.map((n) => [{ kind: "emit", observation: n }]));
    expect(second).toEqual(first.slice(0, 1));
    expect(await executor.execute([])).toEqual([]);
    await executor.close();
  });

  test("that dies during a batch is reported with the request that it was handling", async () => {
    const executor = await childOf(pongerThat(String.raw`if (round === 2) /^(a|a)+\1b$/.test("a".repeat(60));`), 1000);
    expect(await refusalOf(() => executor.execute([1, 2, 3].map(pingOf)))).toMatchInlineSnapshot(
      `"node ponger, on its "ping" from pinger, didn't respond for 1 s, so its process was killed; look for slow work outside loops, such as a huge string or a slow regular expression"`,
    );
    await executor.close();
  });

  test("can't generate code from strings", async () => {
    const executor = await childOf(pongerThat(`[].at.constructor("return 1")();`));
    const { failure } = await ask(executor);
    expect(failure?.sentence).toContain("EvalError");
    await executor.close();
  });

  test("that doesn't respond is killed, and the message names the node", async () => {
    const executor = await childOf(pongerThat(String.raw`/^(a|a)+\1b$/.test("a".repeat(60));`), 300);
    const request = { node: "ponger", input: { kind: "deliver", from: "pinger", message: { type: "ping" } } };
    await expect(ask(executor)).rejects.toMatchObject({ failure: { code: "timed-out", seconds: 0, request } });
    await executor.close();
  });

  test("that is slow over many steps is killed, even if no single step times out", async () => {
    const executor = await childOf(pongerThat(String.raw`/^(a|a)+\1b$/.test("a".repeat(21));`), 4_000);
    const oneByOne = async () => {
      for (let round = 0; round < 2_000; round++) await executor.execute([pingOf(round)]);
    };
    await expect(oneByOne()).rejects.toMatchObject({ failure: { code: "too-slow", request: { node: "ponger" } } });
    await executor.close();
  });

  test("that runs out of memory is reported and replaced", async () => {
    const executor = await childOf(
      pongerThat("const all: unknown[] = []; for (let i = 0; i < 999; i++) all.push(Array(1e6).fill(i));"),
    );
    await expect(ask(executor)).rejects.toMatchObject({
      failure: { code: "out-of-memory", request: { node: "ponger" } },
    });
    expect(await ask(executor, { node: "ponger", history: [], input: start })).toMatchObject({ effects: [] });
    await executor.close();
  });

  test("sees neither files nor the environment, and starts no process", () => {
    const denied = (attempt: string) => `try { ${attempt}; console.log("done") } catch (e) { console.log(e.code) }`;
    const script = [
      denied(`require("node:fs").readFileSync(${JSON.stringify(import.meta.filename)})`),
      denied(`require("node:fs").readdirSync("/")`),
      denied(`require("node:child_process").spawnSync("true")`),
      "console.log(Object.keys(process.env).filter((name) => !name.startsWith('__')).length)",
    ].join("\n");
    const { stdout } = spawnSync(process.execPath, childFlags(), { input: script, env: childEnvironment() });
    const refused = "ERR_ACCESS_DENIED\n";
    expect(String(stdout)).toBe(`${refused}${refused}${refused}${process.platform === "win32" ? 1 : 0}\n`);
  });

  test("can be closed twice, or before it has started", async () => {
    const executor = await childOf(pongerThat(""));
    await executor.close();
    await ask(executor);
    await executor.close();
    await executor.close();
  });
});

describe("the host environment", () => {
  test("settles once every continuation has run, however long the promise chain is", async () => {
    let hops = 0;
    const hop = async () => {
      for (; hops < 1000; hops++) await null;
    };
    hop();
    await nodeHostEnvironment().settle();
    expect(hops).toBe(1000);
  });

  test("reports rejections to every waiter, and leaves other listeners intact", async () => {
    const before = process.rawListeners("unhandledRejection");
    Promise.reject("a");
    const { rejections } = nodeHostEnvironment();
    expect(await Promise.all([rejections(), rejections()])).toEqual([["a"], ["a"]]);
    expect(process.rawListeners("unhandledRejection")).toEqual(before);
    expect(await rejections()).toEqual([]);
  });
});
