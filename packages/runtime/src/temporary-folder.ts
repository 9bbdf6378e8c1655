/** Temporary folders that do not outlive the process that made them. */
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { programFile } from "@workbook/launcher";

/** @throws Error with advice when the temporary directory isn't writable */
function createFolder(prefix: string): string {
  try {
    return mkdtempSync(join(tmpdir(), prefix));
  } catch (error) {
    const variable = process.platform === "win32" ? "TEMP" : "TMPDIR";
    throw new Error(
      `Can't write temporary files to ${tmpdir()} (${(error as NodeJS.ErrnoException).code}). Set ${variable} to another folder.`,
    );
  }
}

/**
 * Calls a function with a new folder, and removes the folder afterwards. If this process is killed, another one removes
 * the folder, and ends the servers in it.
 */
export async function inTemporaryFolder<T>(prefix: string, use: (folder: string) => Promise<T>): Promise<T> {
  const program = await programFile(new URL("./folder-guard.ts", import.meta.url));
  const folder = createFolder(prefix);
  const guard = spawn(process.execPath, [program, folder], {
    stdio: ["pipe", "ignore", "ignore"],
    // A signal to the whole process group must not reach the guard.
    detached: true,
    windowsHide: true,
  });
  // If the guard can't start, carry on: it's needed only if this process gets killed.
  guard.on("error", () => {}).unref();
  try {
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    guard.stdin.destroy();
  }
}
