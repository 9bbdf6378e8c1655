/**
 * Downloads and workers time out only when they are silent, and get one retry. The clock, the network and the workers
 * are fakes.
 */
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { readClock } from "../src/grader-worker/clock.ts";
import { limitWait, loadFailedMessage } from "../src/page/lazy-load.ts";
import { fetchCompressed } from "../src/supervision/download.ts";
import type { SiteError } from "../src/supervision/problem.ts";
import { Supervisor, type WorkerHandle } from "../src/supervision/supervisor.ts";
import { Watchdog } from "../src/supervision/watchdog.ts";
import { sleep } from "../src/util.ts";

const hourMs = 3_600_000;

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "setInterval", "clearInterval", "Date"] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Lets time pass until the promise settles, and returns its value or its problem. */
async function finish(promise: Promise<unknown>): Promise<unknown> {
  const outcomes: unknown[] = [];
  promise.catch((error: SiteError) => error.problem ?? error.message).then((outcome) => outcomes.push(outcome));
  const deadline = performance.now() + 120_000;
  while (outcomes.length === 0) {
    if (performance.now() > deadline) throw new Error("Timed out waiting for the promise to settle under fake timers");
    // Decompression takes real time, in which no timer may be running.
    await new Promise((resolve) => setImmediate(resolve));
    await vi.advanceTimersToNextTimerAsync();
  }
  return outcomes[0];
}

describe("the watchdog", () => {
  it("counts neither the computer's sleep nor the time in a hidden tab", () => {
    const onTimeout = vi.fn();
    const document = { hidden: true };
    vi.stubGlobal("document", document);
    new Watchdog(10, onTimeout);

    vi.advanceTimersByTime(hourMs);
    document.hidden = false;
    vi.setSystemTime(Date.now() + hourMs);
    vi.advanceTimersByTime(9_000);
    expect(onTimeout).not.toHaveBeenCalled();

    vi.advanceTimersByTime(hourMs);
    expect(onTimeout).toHaveBeenCalledOnce();
  });

  it("ends the wait for a chunk that never arrives", async () => {
    expect(await finish(limitWait(new Promise(() => {})))).toBe(loadFailedMessage);
  });
});

it("a grader worker's clock sends a heartbeat once a second, and skips most of the computer's sleep", () => {
  const postMessage = vi.fn();
  vi.stubGlobal("postMessage", postMessage);
  let nowMs = Math.ceil(performance.now());
  vi.spyOn(performance, "now").mockImplementation(() => nowMs);
  const startMs = readClock();
  postMessage.mockClear();

  for (let count = 0; count < 1_000; count++) {
    nowMs += 100;
    readClock();
  }
  expect(readClock() - startMs).toBeCloseTo(100_000);
  expect(postMessage.mock.calls.length).toBeGreaterThanOrEqual(90);
  expect(postMessage.mock.calls.length).toBeLessThanOrEqual(101);

  nowMs += hourMs;
  expect(readClock() - startMs).toBeLessThan(130_000);
});

describe("a download", () => {
  const text = "the file's text";
  const file = new Uint8Array(gzipSync(text));
  type Server = (signal: AbortSignal) => Response | Promise<Response>;

  const whole: Server = () => new Response(file);
  /** Sends one byte at a time. */
  const trickle = (signal: AbortSignal, delayMs: number, count = file.length) =>
    new Response(
      new ReadableStream({
        async start(controller) {
          signal.onabort = () => controller.error(signal.reason);
          for (const byte of file.slice(0, count))
            await sleep(delayMs).then(() => controller.enqueue(Uint8Array.of(byte)));
          if (count === file.length) controller.close();
        },
      }),
    );

  function serve(...servers: Server[]) {
    const fetch = vi.fn(async (_: string, { signal }: RequestInit) => servers.shift()!(signal!));
    vi.stubGlobal("fetch", fetch);
    return fetch;
  }
  const download = async (onProgress?: (bytes: number) => void) => (await fetchCompressed("/a", onProgress)).text();

  it.each<[string, Server, object]>([
    ["is offline", () => Promise.reject(new TypeError("offline")), { code: "download-failed" }],
    ["gets a 503", () => new Response("", { status: 503 }), { code: "download-rejected", status: 503 }],
    ["stops halfway", (signal) => trickle(signal, 1, 9), { code: "download-stalled" }],
    ["is truncated", () => new Response(file.slice(0, -9)), { code: "download-corrupt" }],
    ["has a wrong byte", () => new Response(file.with(14, file[14]! ^ 1)), { code: "download-corrupt" }],
    ["is a login page", () => new Response("<!doctype html>"), { code: "download-corrupt" }],
  ])("that %s is retried once, past the cache", async (_, broken, problem) => {
    const fetch = serve(broken, whole, broken, broken);
    expect(await finish(download())).toBe(text);
    expect(await finish(download())).toEqual(problem);
    expect(fetch.mock.calls.map(([, { cache }]) => cache)).toEqual(["default", "reload", "default", "reload"]);
    expect(vi.getTimerCount()).toBe(0);
  });

  it("may be slow, or wait for another that is, and reports its progress", async () => {
    const slowMs = 20_000;
    const fetch = serve(
      (signal) => trickle(signal, slowMs),
      (signal) => sleep(slowMs * file.length).then(() => (signal.aborted ? Response.error() : whole(signal))),
    );
    const progress: number[] = [];
    expect(await finish(Promise.all([download((bytes) => progress.push(bytes)), download()]))).toEqual([text, text]);
    expect(fetch).toHaveBeenCalledTimes(2);
    expect(progress).toEqual([...Array(file.length + 1).keys()]);
  });
});

describe("a supervised worker", () => {
  type Behavior = (request: string, send: (data: unknown) => void) => unknown;
  const echo: Behavior = (request, send) => send(request);
  const silent: Behavior = () => {};
  const crash: Behavior = (_, send) => send({ kind: "crashed", message: "boom" });
  const afterSetUp =
    (behavior: Behavior): Behavior =>
    (request, send) =>
      (request === "set up" ? echo : behavior)(request, send);
  const forbidden: Behavior = () => {};

  /** Each new worker takes the next behavior. */
  function supervise(...behaviors: Behavior[]) {
    const running = new Set<object>();
    const start = (): WorkerHandle => {
      const behavior = behaviors.shift()!;
      if (behavior === forbidden) throw new Error("forbidden");
      const send = (data: unknown) => queueMicrotask(() => port.onmessage!({ data } as MessageEvent));
      const port: WorkerHandle["port"] = { onmessage: null, postMessage: (request) => behavior(`${request}`, send) };
      running.add(port);
      return { port, end: () => running.delete(port) };
    };
    const supervisor = new Supervisor<string, unknown>({ role: "checker", start, setUp: (to) => to.request("set up") });
    return { supervisor, running, ask: (request: string) => supervisor.run((to) => to.request(request)) };
  }

  it.each<[string, Behavior, object]>([
    ["can't be created", forbidden, { code: "worker-not-started", detail: "forbidden" }],
    ["throws as it starts", crash, { code: "worker-not-started", detail: "boom" }],
    ["never starts", silent, { code: "worker-not-started" }],
    ["crashes in a job", afterSetUp(crash), { code: "worker-crashed", detail: "boom" }],
    ["goes silent in a job", afterSetUp(silent), { code: "worker-silent" }],
  ])("that %s is replaced once for each job", async (_, broken, problem) => {
    const { ask, running } = supervise(broken, broken, broken, echo);
    expect(await finish(ask("first"))).toEqual({ role: "checker", ...problem });
    expect(running.size).toBe(0);
    expect(await finish(ask("second"))).toBe("second");
    expect([running.size, vi.getTimerCount()]).toEqual([1, 0]);
  });

  it("may take hours if it sends heartbeats, and the next job waits for it", async () => {
    const slow: Behavior = async (request, send) => {
      for (let minutes = 0; minutes < 20; minutes++) await sleep(60_000).then(() => send({ kind: "heartbeat" }));
      send(request);
    };
    const { ask } = supervise(afterSetUp(slow));
    const replies = Promise.all([ask("first"), ask("second")]);
    await vi.advanceTimersByTimeAsync(hourMs);
    expect(await replies).toEqual(["first", "second"]);
  });

  it("that can't start fails all the jobs that were waiting", async () => {
    const { ask } = supervise(silent, silent, echo);
    const outcomes = await finish(Promise.allSettled([ask("first"), ask("second")]));
    expect(outcomes).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
  });

  it("isn't replaced once it's closed", async () => {
    const { ask, supervisor, running } = supervise(echo, echo);
    await ask("first");
    supervisor.close();
    void ask("second");
    await vi.advanceTimersByTimeAsync(hourMs);
    expect([running.size, vi.getTimerCount()]).toEqual([0, 0]);
  });
});
