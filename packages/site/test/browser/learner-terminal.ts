/** A learner's own copy of the course, and their commands in a real pseudo-terminal. */

import { spawn } from "node:child_process";
import { cpSync, mkdirSync, symlinkSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { packageName } from "@workbook/course/internal/init/learner-files";
import { exerciseIds } from "@workbook/grading";
import { writeAtomic } from "@workbook/launcher";
import { WatchedProcess, waitUntil } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { type CourseForm, copyCourse } from "@workbook/workbook/internal/test/course-copy";
import getPort, { portNumbers } from "get-port";
import { dist } from "../../src/testing/built-site.ts";
import { recordOutput } from "./evidence.ts";

/** Returns the learner's folder. An installed course gets the site as it was last built, and a clone its sources. */
export function copyCourseWithSite(form: CourseForm): string {
  const home = copyCourse(form);
  const isClone = form === "a clone";
  const course = isClone ? home : join(home, "node_modules", packageName);

  const isSource = (path: string) => !["api", "cache", "dist", ".temp"].includes(basename(path));
  const siteSources = ["docs", ...exerciseIds(root).map((id) => join("exercises", id, "pictures"))];
  for (const path of isClone ? siteSources : [relative(root, dist)])
    cpSync(join(root, path), join(course, path), { recursive: true, filter: isClone ? isSource : () => true });

  const programs = join(home, "node_modules", ".bin");
  mkdirSync(programs, { recursive: true });
  symlinkSync(join(course, "packages", "launcher", "bin.cjs"), join(programs, "workbook"));
  symlinkSync(join(root, "node_modules", "vitest", "vitest.mjs"), join(programs, "vitest"));
  return home;
}

/** Gives a course's site a port that no other test's dashboard takes while this one restarts. */
export async function reservePort(home: string): Promise<void> {
  const port = await getPort({ port: portNumbers(5200, 5299) });
  writeAtomic(join(home, ".workbook", "site.json"), JSON.stringify({ port, process: 0 }));
}

export class LearnerTerminal {
  private readonly script: WatchedProcess;

  constructor(command: string, cwd: string) {
    const args = ["-qefc", `stty cols 100 rows 35; echo "group $$"; ${command}`, "/dev/null"];
    this.script = new WatchedProcess(recordOutput(spawn("script", args, { cwd, stdio: ["pipe", "pipe", "pipe"] })));
  }

  get text(): string {
    return stripVTControlCharacters(this.script.stdout);
  }

  /** Returns the first match in everything that was printed. */
  async waitFor(pattern: RegExp): Promise<string> {
    const options = { hasEnded: () => this.script.hasEnded, readOutput: () => this.text };
    const [match] = await waitUntil(`output that matches ${pattern}`, () => pattern.exec(this.text), options);
    return match;
  }

  waitForExit(): Promise<number | null> {
    return this.script.waitForExit();
  }

  /** Kills the command and its children, with no chance to clean up. */
  async kill(): Promise<void> {
    const group = await this.waitFor(/(?<=group )\d+(?=\s)/);
    if (!this.script.hasEnded) process.kill(-Number(group), "SIGKILL");
    await this.waitForExit();
  }
}
