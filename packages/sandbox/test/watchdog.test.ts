/** The watchdog of a process, with fake timers. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { WatchedProcess, waitUntil } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { type Expiry, starvedMs, sumRunQueueMs, Watchdog } from "../src/watchdog.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Waits for an answer that never comes, and tells after how many hundredths of a second the wait ended. */
function silence(limitMs: number, starved: (ms: number) => number): [hundredths: number, reached: Expiry] {
  const began = performance.now();
  const ended: [number, Expiry][] = [];
  new Watchdog(() => starved(performance.now() - began)).wait(limitMs, (reached) =>
    ended.push([Math.floor((performance.now() - began) / 10), reached]),
  );
  vi.advanceTimersByTime(1_000_000);
  expect(ended).toHaveLength(1);
  return ended[0]!;
}

test("a process that is never starved times out at its limit", () => {
  expect(silence(1000, () => 0)).toEqual([100, "silence"]);
});

test("time spent waiting for a CPU doesn't count toward the limit", () => {
  expect(silence(1000, (ms) => Math.min(ms, 700))[0]).toBe(170);
  const [half] = silence(1000, (ms) => ms / 2);
  expect(half).toBeGreaterThan(195);
  expect(half).toBeLessThanOrEqual(200);
});

test("a process that never gets a CPU times out at ten times its limit", () => {
  expect(silence(1000, (ms) => ms)).toEqual([1000, "silence"]);
});

test("starvation before a request at most doubles its timeout", () => {
  let starved = 0;
  const watchdog = new Watchdog(() => starved);
  starved = 1_000_000;
  const over = vi.fn();
  watchdog.wait(1000, over);
  vi.advanceTimersByTime(1990);
  expect(over).not.toHaveBeenCalled();
  vi.advanceTimersByTime(20);
  expect(over).toHaveBeenCalledOnce();
});

test("slow responses use up the batch's time, unless the process was starved", () => {
  const answersUntilOver = (share: number) => {
    const over = vi.fn();
    const watchdog = new Watchdog(() => performance.now() * share, 2000);
    for (let answers = 0; answers < 100; answers++) {
      watchdog.wait(1000, over);
      vi.advanceTimersByTime(100);
      if (over.mock.calls.length > 0) return [answers, over.mock.calls[0]];
      watchdog.answered(1000);
    }
    watchdog.stop();
    return "never";
  };
  expect(answersUntilOver(0)).toEqual([20, ["slowness"]]);
  expect(answersUntilOver(0.995)).toBe("never");
});

test("a response that arrives while this process is busy isn't a timeout", async () => {
  vi.useRealTimers();
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const other = connect((server.address() as AddressInfo).port, "127.0.0.1");
  const [[here]] = (await Promise.all([once(server, "connection"), once(other, "connect")])) as [[Socket], unknown];
  const watchdog = new Watchdog(() => 0);
  const first = new Promise((resolve) => {
    here.on("data", () => {
      watchdog.stop();
      resolve("the answer");
    });
    watchdog.wait(1, () => resolve("the timeout"));
  });
  other.write("answer");
  for (const end = performance.now() + 5; performance.now() < end; );
  expect(await first).toBe("the answer");
  other.destroy();
  server.close();
});

test("starvation includes that of a process's own children", () => {
  const parent = 10;
  const child = 11;
  const sibling = 12;
  const grandchild = 13;
  const exited = 14;
  const fakeFiles = new Map<string, string>();
  const addProcess = (pid: number, waitedMs: number, children: number[] = []) => {
    fakeFiles.set(`/proc/${pid}/schedstat`, `999000000 ${waitedMs * 1e6} 77\n`);
    fakeFiles.set(`/proc/${pid}/task/${pid}/children`, children.map((id) => `${id} `).join(""));
  };
  addProcess(parent, 1, [child, exited, sibling]);
  addProcess(child, 20, [grandchild]);
  addProcess(sibling, 300);
  addProcess(grandchild, 4000);
  const read = (file: string) => fakeFiles.get(file) ?? "";
  expect([parent, child, grandchild, exited].map((pid) => sumRunQueueMs(pid, read))).toEqual([4321, 4020, 4000, 0]);
});

test.runIf(process.platform === "linux")(
  "starvation is read from the real /proc, until the process exits (needs Linux)",
  async () => {
    vi.useRealTimers();
    const parent = spawn("sh", ["-c", "sleep 100 & echo $!; wait"], { detached: true });
    const child = Number(await new WatchedProcess(parent).waitForOutput(/^\d+\n/));
    // The statistics of a stopped process don't change.
    process.kill(-parent.pid!, "SIGSTOP");
    const isStopped = (pid: number) => / T /.test(readFileSync(`/proc/${pid}/stat`, "utf8"));
    await waitUntil("both processes to stop", () => isStopped(parent.pid!) && isStopped(child), { timeout: 60_000 });
    const own = Number(readFileSync(`/proc/${parent.pid}/schedstat`, "utf8").split(" ")[1]) / 1e6;
    expect(starvedMs(parent.pid)).toBeCloseTo(own + starvedMs(child), 6);
    // The scheduler may never have made the child wait. With one fake millisecond for each process, the sum shows that
    // it was found.
    const read = (file: string) => (file.endsWith("schedstat") ? "0 1000000 1" : readFileSync(file, "utf8"));
    expect(sumRunQueueMs(parent.pid!, read)).toBe(2);
    process.kill(-parent.pid!, "SIGKILL");
    await once(parent, "exit");
    expect(starvedMs(parent.pid)).toBe(0);
  },
);
