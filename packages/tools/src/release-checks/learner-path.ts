/**
 * Works through the warm-up as a learner would, with what tends to differ on Windows and macOS. It runs on any system,
 * but only in a throwaway clone: `.ci/windows` runs it under Wine, and GitHub's workflow on the real systems.
 */
import assert from "node:assert/strict";
import { exec, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, rmSync, watch } from "node:fs";
import { get } from "node:http";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { isStarted } from "@workbook/course/internal/update/starters";
import { writeAtomic } from "@workbook/launcher";
import { WatchedProcess, withTimeout } from "@workbook/test-kit/waits";
import { root } from "@workbook/workbook";
import { Command } from "commander";
import { runCommand } from "../cli/run-command.ts";
import { Tally, toResult } from "../cli/tally.ts";

const id = "00-warm-up";
const exercise = join(root, "exercises", id);
const src = join(exercise, "src");
const shop = join(src, "shop.ts");
const progress = join(root, ".workbook", "progress.json");
const starter = readFileSync(join(exercise, "starter", "shop.ts"), "utf8");
const solution = readFileSync(join(root, "solutions", id, "src", "shop.ts"), "utf8");
const env = { ...process.env, NO_COLOR: "1" };

const checkerTest = `import { always, defineCluster, explore } from "@workbook/checker";
import { expect, test } from "vitest";

const alarm = defineCluster("alarm", () => ({ nodes: { bell: (ctx) => ({ onStart: () => ctx.emit("ring") }) } }));
const properties = [always("all is quiet", ({ emitted }) => emitted.length === 0)];
test("the bell is heard", () => expect(explore(alarm(), { properties })).rejects.toThrow("all is quiet"));
`;

const steps: Readonly<Record<string, () => Promise<void>>> = {
  "the dashboard fills src/, and serves the Vitest UI": startDashboard,
  "the files that macOS and Windows add are no work": addSystemFiles,
  "the commands that a failure prints can be pasted": pasteCommands,
  "progress is saved while another program has its file open": holdProgress,
  "an import in the wrong letter case is rejected, as on Linux": importInWrongCase,
  "the solution gets 100 points, with a byte order mark and CRLF": solve,
  "Vitest agrees, even with a lowercase drive letter": runVitest,
  "the archive has the code under portable names": pack,
  "reset keeps the work, even from a terminal inside src/": reset,
  "the checker runs a cluster that a test file defines": runChecker,
};

const command = new Command("learner-path")
  .option("--shell <PROGRAM>", "the shell into which commands are typed (default: sh or cmd)")
  .action(followPath);
await runCommand(command, { usesWork: false });

async function followPath(): Promise<void> {
  if (isStarted(root, id) || existsSync(progress))
    throw new Error("This check would overwrite your work. Run it in a fresh clone.");

  const tally = new Tally();
  for (const [name, step] of Object.entries(steps))
    tally.add(
      toResult(
        name,
        await step().then(
          () => [],
          (error) => [String(error)],
        ),
      ),
    );
  tally.close();
}

/** Types a line into the shell, and returns the match of what it must print. */
async function type(line: string, expected: RegExp, cwd = root): Promise<RegExpExecArray> {
  const { shell } = command.opts<{ shell?: string }>();
  const finished = new Promise<string>((resolve) => {
    exec(line, { cwd, env, shell }, (_, stdout, stderr) => resolve(stdout + stderr)).stdin?.end();
  });
  const output = await withTimeout(`\`${line}\` to exit`, finished);
  return expected.exec(output) ?? assert.fail(`${line} didn't print ${expected}:\n${output}`);
}

async function startDashboard(): Promise<void> {
  // Without a shell in between, so that it can be stopped in the same way on every system.
  const args = ["packages/launcher/run.cjs", "packages/workbook/src/main.ts", "start"];
  const dashboard = spawn(process.execPath, args, { cwd: root, env, stdio: ["ignore", "pipe", "inherit"] });
  const exited = once(dashboard, "exit");

  try {
    const url = await new WatchedProcess(dashboard).waitForOutput(/(?<=^Vitest UI: )http\S+(?=\s)/m);
    // `fetch` sets socket options that Wine lacks.
    const [response] = await withTimeout("the Vitest UI's page", once(get(url, { agent: false }), "response"));
    assert.match(await text(response), /<html/);
    assert.equal(readFileSync(shop, "utf8"), starter);
  } finally {
    dashboard.kill();
    await withTimeout("the dashboard to exit", exited);
  }
}

/** They stay for all later steps. */
async function addSystemFiles(): Promise<void> {
  const paths = [
    "src/._shop.ts",
    "src/.DS_Store",
    "src/Thumbs.db",
    "given/._cluster.ts",
    "test/._visible.test.ts",
    "grading/._hidden.test.ts",
  ];
  for (const path of paths) writeAtomic(join(exercise, path), "\0\x05\x16\x07");
  await type("npm run reset -- 00", /already the starter/);
}

async function pasteCommands(): Promise<void> {
  writeAtomic(shop, solution.replace(/.*shipped\.add.*/, ""));
  const { input: report } = await type("npm run grade -- 00 --requirement once", /npm run replay/);
  const findCommand = (name: string) => new RegExp(`npm run ${name} .*`).exec(report)?.[0] ?? assert.fail(report);

  await type(findCommand("replay"), /The shop shipped order 1 twice/);
  const [nextLevel] = await type(findCommand("hint"), /npm run hint .*--level 2/);
  await type(nextLevel, /--level 3/);
}

/** Like a virus scanner, this lets go of the file shortly after the save has begun. */
async function holdProgress(): Promise<void> {
  writeAtomic(progress, JSON.stringify({ schema: "workbook.progress/1", exercises: {} }));
  const file = openSync(progress, "r");
  const watcher = watch(dirname(progress), (_, name) => {
    if (name?.endsWith(".part")) watcher.close();
  });
  watcher.once("close", () => setTimeout(() => closeSync(file), 300));

  await type("npm run hint -- 00 the-missing-line", /--level 2/).finally(() => watcher.close());
  assert.match(readFileSync(progress, "utf8"), /the-missing-line/);
}

async function importInWrongCase(): Promise<void> {
  writeAtomic(join(src, "lib", "store.ts"), solution);
  writeAtomic(shop, 'export { Shop } from "./Lib/store.ts";');
  await type("npm run grade -- 00", /letter\s+case.* 0 of 100 points/s);
  rmSync(join(src, "lib"), { recursive: true });
}

async function solve(): Promise<void> {
  writeAtomic(shop, `\uFEFF${solution.replaceAll("\n", "\r\n")}`);
  const { input: report } = await type("npm run grade -- 00", /100 of 100 points/);
  assert.doesNotMatch(report, /\._/);
}

async function runVitest(): Promise<void> {
  const lowerCaseRoot = root.replace(/^[A-Z]:/, (drive) => drive.toLowerCase());
  const vitest = join(lowerCaseRoot, "node_modules", "vitest", "vitest.mjs");
  const { input: output } = await type(
    `node "${vitest}" run`,
    /100 of 100 points/,
    join(lowerCaseRoot, "exercises", id),
  );
  assert.match(output, /Test Files +1 passed \(1\)/);
}

async function pack(): Promise<void> {
  await type("npm run pack -- 00", /Your code loads/);
  // A ZIP archive doesn't compress the names.
  const archive = readFileSync(join(root, `${id}.zip`));
  assert.deepEqual([archive.includes(`${id}/src/shop.ts`), archive.includes("._shop")], [true, false]);
}

async function reset(): Promise<void> {
  writeAtomic(shop, solution);
  await type("npm run --prefix ../../.. reset -- 00", /was reset/, src);
  assert.equal(readFileSync(shop, "utf8"), starter);
  assert.equal(readFileSync(join(`${src}.backup-1`, "shop.ts"), "utf8"), solution);
}

async function runChecker(): Promise<void> {
  const project = join(root, ".temp", "service");
  writeAtomic(join(project, "vitest.config.js"), "export default { test: { testTimeout: 0 } };");
  writeAtomic(join(project, "alarm.test.js"), checkerTest);
  await type("node ../../node_modules/vitest/vitest.mjs run", /Tests +1 passed \(1\)/, project);
}
