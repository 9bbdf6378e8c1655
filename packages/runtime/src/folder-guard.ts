/**
 * A watchdog program that cleans up after a killed process. Its argument is a temporary folder: it stops the servers
 * that left a `.pid` file there, and removes the folder.
 */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";

const [, , folder = ""] = process.argv;

/** How long servers may take to exit, and how often to poll them. */
const timeoutMs = 30_000;
const pollMs = 20;

// The pipe from the parent closes when the parent exits, however that happens.
process.stdin.on("end", cleanUp).resume();

async function cleanUp(): Promise<void> {
  // After a clean exit, the parent has already removed the folder.
  if (!existsSync(folder)) return;
  const pidFiles = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".pid"));
  const servers = pidFiles.map((path) => Number.parseInt(readFileSync(join(folder, path), "utf8"), 10));
  for (const server of servers) sendSignal(server, "SIGQUIT");
  // A server still writes files while it shuts down, which would make the removal fail.
  const deadline = performance.now() + timeoutMs;
  while (servers.some((server) => sendSignal(server, 0)) && performance.now() < deadline) await setTimeout(pollMs);
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

/** Returns false if the process has exited. Signal 0 only checks for that. */
function sendSignal(server: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(server, signal);
  } catch {
    return false;
  }
}
