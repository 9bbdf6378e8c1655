/**
 * What this computer can do. A test in any package that needs one of these says so in its title, and is skipped without
 * it.
 */

import { spawnSync } from "node:child_process";
import { readlinkSync, rmSync, statSync, symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createTempFolder } from "./folders.ts";

export const isUnix = process.platform !== "win32";

export const hasGit = spawnSync("git", ["--version"]).status === 0;

/** Windows allows these only in developer mode. */
export const canLinkFiles = probe((file) => canLink(file, `${file}.link`, "file"));

/** Wine has no junctions. */
export const canLinkFolders = probe((file) => canLink(dirname(file), `${file}.link`, "junction"));

/** When a file is backdated, macOS and Wine backdate its creation too. */
export const keepsCreationTimes = probe((file) => {
  utimesSync(file, 1e9, 1e9);
  const { birthtimeMs, mtimeMs } = statSync(file);
  return birthtimeMs !== mtimeMs;
});

function canLink(target: string, link: string, type: "file" | "junction"): boolean {
  try {
    symlinkSync(target, link, type);
    return readlinkSync(link) !== "";
  } catch {
    return false;
  }
}

function probe(check: (file: string) => boolean): boolean {
  const file = join(createTempFolder("probe-"), "file");
  writeFileSync(file, "");
  const result = check(file);
  rmSync(dirname(file), { recursive: true });
  return result;
}
