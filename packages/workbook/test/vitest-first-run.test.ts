/**
 * Vitest as a learner's first command: its watch mode starts, and untouched exercises cost no search.
 *
 * @module-tag thorough
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageName } from "@workbook/course/internal/init/learner-files";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { root } from "../src/installation.ts";
import { copyCourse } from "./course-copy.ts";

const warmUp = "00-warm-up";
const vitestProgram = join(root, "node_modules", "vitest", "vitest.mjs");

/** Starts Vitest's watch mode. The returned function waits for the next run to end, and returns what it printed. */
function watch(cwd: string, ...args: string[]): () => Promise<string> {
  const env = { ...process.env, NO_COLOR: "1" };
  const child = spawn(process.execPath, [vitestProgram, "--watch", "--reporter=default", ...args], { cwd, env });
  const closed = once(child, "close");
  onTestFinished(async () => {
    child.kill();
    await closed;
  });

  let out = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (data) => (out += data));
  return async () => {
    const hasEnded = () => /for file changes|Error/.test(out) || child.exitCode !== null;
    while (!hasEnded()) await new Promise((resolve) => setTimeout(resolve, 50));

    const printed = out;
    out = "";
    return printed;
  };
}

describe.each(["a clone", "an installed course"] as const)("in %s", (form) => {
  let home: string;
  beforeAll(() => {
    home = copyCourse(form);
  });
  const at = (id: string, path = "") => join(home, "exercises", id, path);
  const changeStarter = (comment: string) => {
    const course = form === "a clone" ? home : join(home, "node_modules", packageName);
    appendFileSync(join(course, "exercises", warmUp, "starter", "shop.ts"), comment);
  };

  it("watch mode starts before any src/ has its starter", async () => {
    expect(await watch(home, "exercises/00")()).toMatch(/Tests {2}4 skipped/);
  });

  it.each([
    ["the course's folder", "."],
    ["an exercise's folder", `exercises/${warmUp}`],
  ])("watch mode starts in %s after an update of a starter", async (name, folder) => {
    changeStarter(`// Updated for ${name}.\n`);

    expect(await watch(join(home, folder), "exercises/00")()).toMatch(/Tests {2}4 skipped/);
    expect(readFileSync(at(warmUp, "src/shop.ts"), "utf8")).toContain(name);
  });

  it("watch mode starts although a file is saved while the projects load", async () => {
    const keepSaving = `
import { readFileSync, writeFileSync } from "node:fs";
const shop = ${JSON.stringify(at(warmUp, "src/shop.ts"))};
for (let count = 0; count < 5; count++) {
  writeFileSync(shop, readFileSync(shop));
  await new Promise((resolve) => setTimeout(resolve, 300));
}`;
    appendFileSync(at("04-saga", "vitest.config.ts"), keepSaving);

    expect(await watch(home, "exercises/00")()).toMatch(/Tests {2}4 skipped/);
  });
});
