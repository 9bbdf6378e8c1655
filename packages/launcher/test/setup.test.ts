/**
 * The first command in a fresh clone, tested with a small workbook and a fake npm.
 *
 * @module-tag thorough
 */

import { spawn } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { contentHash, isFit, updateFinisher } from "@workbook/launcher";
import { createTempFolder, WatchedProcess } from "@workbook/test-kit";
import { beforeEach, expect, it } from "vitest";

const launcher = fileURLToPath(new URL("..", import.meta.url));
const packages = { "": {}, "node_modules/one": { version: "1.0.0" }, "node_modules/two": { version: "2.0.0" } };

/** A fake npm: it records its arguments, waits briefly, and writes npm's hidden lockfile. */
const npm = `
const { appendFileSync, mkdirSync, readFileSync, writeFileSync } = require("node:fs");
appendFileSync("calls", process.argv.slice(2).join(" ") + "\\n");
if (process.env.OFFLINE) process.exit(1);
if (process.env.SLOW) setInterval(() => {}, 1000);
else setTimeout(() => {
  mkdirSync("node_modules", { recursive: true });
  const lock = JSON.parse(readFileSync("package-lock.json", "utf8"));
  delete lock.packages[process.env.UNNEEDED];
  writeFileSync("node_modules/.package-lock.json", JSON.stringify(lock));
}, 300);
`;

let root: string;
let running: WatchedProcess;

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

async function run(env: Record<string, string> = {}, ...node: string[]) {
  const words = [...node, join("packages", "launcher", "run.cjs"), "program.mjs", "grade", "00"];
  const npm_execpath = join(root, "npm-cli.js");
  const child = spawn(process.execPath, words, { cwd: root, env: { ...process.env, npm_execpath, ...env } });
  const command = new WatchedProcess(child);
  running = command;
  const code = await command.waitForExit();
  return { code, stdout: command.stdout, stderr: command.stderr };
}

const calls = () => readFileSync(join(root, "calls"), "utf8").trim().split("\n");

beforeEach(() => {
  root = createTempFolder("first use (ü) & [a] ");
  for (const part of ["package.json", "run.cjs", "setup", "src/disk-sentence.js"])
    cpSync(join(launcher, part), join(root, "packages", "launcher", part), { recursive: true });
  // The fake npm isn't an ES module.
  write("package.json", JSON.stringify({ engines: { node: ">=20.19.0" } }));
  write("package-lock.json", JSON.stringify({ packages }));
  write("program.mjs", "console.log(process.argv.slice(2).join());");
  write("npm-cli.js", npm);
});

it("the first command installs all packages, including dev dependencies, and then runs", async () => {
  const first = await run({ NODE_ENV: "production" });
  expect(first).toMatchObject({ code: 0, stdout: "grade,00\n", stderr: expect.stringContaining("once") });
  expect(calls()).toEqual([expect.stringMatching(/^ci --include=dev /)]);
  expect(await run()).toEqual({ code: 0, stdout: "grade,00\n", stderr: "" });
  expect(calls()).toHaveLength(1);
});

it("the first command adds an exercise that the lock file lacks, which npm ci would reject", async () => {
  write("exercises/50-own/package.json", JSON.stringify({ name: "@workbook/50-own" }));
  expect(await run()).toMatchObject({ code: 0, stderr: expect.stringContaining("Adding exercises/50-own") });
  expect(calls()).toEqual([expect.stringMatching(/^install --include=dev /)]);
});

it("an exercise that pins another Vitest is installed without npm ci, and loses only its own Vitest", async () => {
  const vitests = {
    "node_modules/vitest": { version: "4.1.12" },
    "exercises/50-own": { devDependencies: { vitest: "4.1.11" } },
  };
  write("package-lock.json", JSON.stringify({ packages: { ...packages, ...vitests } }));
  const names = ["vitest", "@vitest/runner", "left-pad"];
  for (const name of names) write(`exercises/50-own/node_modules/${name}/package.json`, "{}");

  expect(await run()).toMatchObject({ code: 0 });
  expect(calls()).toEqual([expect.stringMatching(/^install --no-save /)]);
  expect(names.filter((name) => existsSync(join(root, "exercises/50-own/node_modules", name)))).toEqual(["left-pad"]);
});

it("two commands that start together install the packages once", async () => {
  const both = await Promise.all([run(), run()]);
  expect(both.map(({ code, stdout }) => `${code} ${stdout}`)).toEqual(["0 grade,00\n", "0 grade,00\n"]);
  expect(calls()).toHaveLength(1);
});

it("updates the packages when package-lock.json changes, without deleting them first", async () => {
  await run();
  write("package-lock.json", JSON.stringify({ packages: { ...packages, "node_modules/two": { version: "2.0.1" } } }));
  expect((await run()).stderr).toContain("node_modules/two");
  expect(calls()[1]).toMatch(/^install --no-save /);
});

it("runs npm only once for a package that npm doesn't install", async () => {
  const unneeded = { UNNEEDED: "node_modules/two" };
  expect((await run(unneeded)).stdout).toBe("grade,00\n");
  expect((await run(unneeded)).stderr).toBe("");
  expect(calls()).toHaveLength(1);
  write("package-lock.json", JSON.stringify({ packages: { ...packages, "node_modules/three": { version: "3.0.0" } } }));
  expect((await run(unneeded)).stderr).toContain("Updating the packages");
  expect(calls()).toHaveLength(2);
});

it("doesn't require packages for other platforms", async () => {
  const other = { version: "1.0.0", optional: true, os: ["plan9"], cpu: [process.arch] };
  await run();
  write("package-lock.json", JSON.stringify({ packages: { ...packages, "node_modules/other": other } }));
  await run();
  expect(calls()).toHaveLength(1);
  const own = { ...other, os: [process.platform] };
  write("package-lock.json", JSON.stringify({ packages: { ...packages, "node_modules/own": own } }));
  await run();
  expect(calls()).toHaveLength(2);
});

it("reports a failed installation, and runs nothing", async () => {
  const { code, stdout, stderr } = await run({ OFFLINE: "1" });
  expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
  expect(stderr).toContain("Run the command again to retry.");
  expect(await run()).toMatchObject({ code: 0 });
});

it("stops npm when it's interrupted, and releases the lock for the next command", async () => {
  const stopped = run({ SLOW: "1" });
  await running.waitUntil("npm to start", () => existsSync(join(root, "calls")));
  running.child.kill("SIGTERM");
  expect(await stopped).toMatchObject({ code: 143, stderr: expect.stringContaining("The installation was stopped") });
  expect(existsSync(join(root, ".workbook", "installing"))).toBe(false);
});

it("rejects an unsupported Node with a one-line message", async () => {
  write(
    "node-12.cjs",
    'Object.defineProperty(process, "versions", { value: { ...process.versions, node: "12.22.12" } });',
  );
  const { code, stdout, stderr } = await run({}, "--require", "./node-12.cjs");
  expect({ code, stdout }).toEqual({ code: 1, stdout: "" });
  expect(stderr).toMatch(/^The workbook cannot run on Node.js 12.22.12: install Node.js 20.19 and newer, .*\n$/);
});

it("rejects a folder whose path isn't valid in a URL, before it installs anything", async () => {
  renameSync(root, `${root}100% #1`);
  root += "100% #1";
  const { code, stderr } = await run();
  expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringContaining('a path with "%" and "#": rename') });
  expect(existsSync(join(root, "calls"))).toBe(false);
});

it("checks whether a version is in a range", () => {
  const range = "^20.19.0 || ^22.13.0 || >=24.0.0";
  const versions = ["18.20.0", "20.18.3", "20.19.0", "21.7.0", "22.5.0", "22.13.0", "23.11.0", "24.0.0", "27.1.0"];
  expect(versions.filter((version) => isFit(range, version))).toEqual(["20.19.0", "22.13.0", "24.0.0", "27.1.0"]);
});

it("completes an interrupted update before it loads what the update replaces", async () => {
  const path = "packages/launcher/setup/install.cjs";
  const fitting = readFileSync(join(root, path));
  write(path, "this version does not fit the others");
  const prepared = ".workbook/update";
  write(`${prepared}/files/${path}`, fitting.toString());
  const steps = [{ path, untouched: contentHash(readFileSync(join(root, path))), next: contentHash(fitting) }];
  write(`${prepared}/steps.json`, JSON.stringify({ steps, text: "The course has changed.\n" }));
  cpSync(updateFinisher, join(root, prepared, "finish.cjs"));
  const { code, stdout, stderr } = await run();
  expect({ code, stdout }).toEqual({ code: 0, stdout: "grade,00\n" });
  expect(stderr).toContain("The course has changed.");
  expect(existsSync(join(root, prepared))).toBe(false);
});
