/** Graceful shutdown on SIGINT and SIGTERM: child processes exit before this one does. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { onFirstSignal } from "@workbook/workbook/internal/shutdown";
import { print } from "./terminal.ts";

const children = new Set<ChildProcess>();
let interrupted = false;
let cleanUp: (() => void) | undefined;

export function isInterrupted(): boolean {
  return interrupted;
}

/** Registers a child to be terminated on shutdown. */
export function trackChild(child: ChildProcess): void {
  children.add(child);
  child.once("close", () => children.delete(child));

  // Ctrl-C reaches the child too, and Node.js may report the child's exit before it reports our own signal.
  child.once("exit", (code, signal) => {
    if (signal === "SIGINT" || code === toExitCode("SIGINT")) shutDown("SIGINT");
  });
}

/** Installs the signal handlers. `onShutdown` runs after the children have exited. */
export function exitOnInterrupt(onShutdown?: () => void): void {
  cleanUp = onShutdown;
  for (const signal of ["SIGINT", "SIGTERM"] as const) onFirstSignal(signal, () => shutDown(signal));
}

async function shutDown(signal: NodeJS.Signals): Promise<void> {
  if (interrupted) return;
  interrupted = true;

  const closed = [...children].map((child) => once(child, "close"));
  for (const child of children) child.kill("SIGTERM");
  await Promise.all(closed);

  cleanUp?.();
  print("stopped");
  process.exit(toExitCode(signal));
}

function toExitCode(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}
