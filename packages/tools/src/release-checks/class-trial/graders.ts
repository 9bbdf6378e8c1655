/** Starts and kills the processes of a class trial: graders, and Redis. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { runSource } from "@workbook/launcher";
import { WatchedProcess } from "@workbook/test-kit/waits";
import getPort from "get-port";

export function startWorkbook(root: string, args: readonly string[]): ChildProcess {
  const main = join(root, "packages/workbook/src/main.ts");
  return spawn(process.execPath, [runSource, main, ...args], { cwd: root, stdio: "inherit" });
}

export async function waitForExit(child: ChildProcess): Promise<number | null> {
  if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
  return child.exitCode;
}

/**
 * Kills a process, as a power failure would, as soon as there are `count` results. Returns false if it ended before.
 */
export async function killAtResults(child: ChildProcess, results: string, count: number): Promise<boolean> {
  while (child.exitCode === null && child.signalCode === null) {
    if (countResults(results) >= count) return child.kill("SIGKILL");
    await sleep(50);
  }
  return false;
}

export function countResults(folder: string): number {
  return existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".json")).length : 0;
}

/** Starts a Redis server for this run alone, on a free port of this machine. */
export async function startRedis(): Promise<{ url: string; stop: () => Promise<void> }> {
  const port = await getPort();
  const dir = mkdtempSync(join(tmpdir(), "redis-"));
  const server = spawn("redis-server", ["--port", String(port), "--bind", "127.0.0.1", "--save", "", "--dir", dir]);
  await new WatchedProcess(server).waitUntil("redis-server to accept connections", () => isListening(port));
  const stop = async () => {
    server.kill();
    await waitForExit(server);
    rmSync(dir, { recursive: true });
  };
  return { url: `redis://127.0.0.1:${port}`, stop };
}

function isListening(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createConnection(port, "127.0.0.1");
    socket.on("connect", () => resolve(true)).on("error", () => resolve(false));
    socket.on("connect", () => socket.destroy());
  });
}
