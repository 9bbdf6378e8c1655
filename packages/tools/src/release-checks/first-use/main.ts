/**
 * `npm run first-use -w packages/tools`: end-to-end installation tests, on the oldest and the newest version of each supported line of
 * Node.js. Each version gets its own clone, made with the git settings of Windows, and runs with NODE_ENV=production.
 */

import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { CheckResult } from "@workbook/grading/run";
import { root } from "@workbook/workbook";
import { Command } from "commander";
import { runCommand } from "../../cli/run-command.ts";
import { Tally } from "../../cli/tally.ts";
import { withTempDir } from "../../cli/temp-dir.ts";
import { print } from "../../cli/terminal.ts";
import { TerminalRecording } from "../../screenshots/terminal-recording.ts";
import { Toolchain } from "./commands.ts";
import {
  beginTogether,
  fetchStatuses,
  gradeClass,
  initFromFile,
  initFromRepository,
  startArgs,
  type Trial,
  trials,
  type User,
  urlPattern,
} from "./trials.ts";

/** A version of Node.js with the major version of its npm, and what is tried there. */
interface Version {
  readonly node: string;
  readonly npm: number;
  /** The first one installs the packages. */
  readonly trials: readonly Trial[];
  /** True to install the course from its source repository, which makes npm build the site. */
  readonly buildsSite?: true;
}

/**
 * The oldest version of each release line uses its bundled npm, and the newest uses the latest npm that supports it.
 * The oldest and newest versions overall run every trial. The others run only what can vary: package installation and
 * sandboxing for each Node.js, and `workbook init` for each npm.
 */
const versions: readonly Version[] = [
  {
    node: "26",
    npm: 12,
    buildsSite: true,
    trials: [cloneAsOnWindows, ...trials, startSeveralDashboards, useOldNode, useUnsupportedFolderName],
  },
  { node: "20.19.0", npm: 10, trials },
  { node: "24.0.0", npm: 11, trials: [beginTogether, initFromFile, initFromRepository, gradeClass] },
  { node: "26.0.0", npm: 11, trials: [beginTogether, gradeClass] },
  { node: "24", npm: 12, trials: [beginTogether, gradeClass] },
  { node: "22", npm: 12, trials: [beginTogether, gradeClass] },
  { node: "22.13.0", npm: 10, trials: [beginTogether, gradeClass] },
  { node: "20", npm: 11, trials: [beginTogether, gradeClass] },
];
/** Versions tried in parallel. Each waits for the disk half of the time. */
const concurrency = 3;

/** A version that is too old for `??` and `node:fs`. */
const oldNode = "12.22.12";
/** The folder of the distributed course. Each version's folder has a symlink to it. */
const courseFolder = "course";
const packageFile = "course.tgz";
const narrowTerminal = { columns: 60, rows: 24 };

await runCommand(
  new Command("npm run first-use -w packages/tools --")
    .description(
      "Clone the workbook into a temporary folder, and run a new user's first commands there, on each Node.js version.",
    )
    .argument("[VERSION...]", `Node.js versions: ${versions.map(({ node }) => node).join(", ")} (default: all)`)
    .action(tryVersions),
  { usesWork: false },
);

async function tryVersions(selectedVersions: readonly string[]): Promise<void> {
  const tally = new Tally();
  const queue = versions
    .filter(({ node }) => selectedVersions.length === 0 || selectedVersions.includes(node))
    .values();
  await withTempDir("first-use-", async (scratch) => {
    // Submissions run as another user, who needs access to the Node.js binary in this folder.
    chmodSync(scratch, 0o755);
    writeDistribution(join(scratch, courseFolder));
    const worker = async () => {
      for (const version of queue) await tryVersion(version, join(scratch, version.node), tally);
    };
    await Promise.all(Array.from({ length: concurrency }, worker)).finally(() => clearNpxCache(scratch));
  });
  tally.close();
}

/**
 * Writes the course as an instructor would distribute it: as a tarball, and as a repository of the packed files. Both
 * omit the site, which takes minutes to build and is covered by the browser tests. A clone of the source repository
 * goes next to them.
 */
function writeDistribution(folder: string): void {
  const source = join(folder, "source");
  const repository = join(folder, "repository");
  execFileSync("git", ["clone", "--quiet", root, source]);
  // Some npm versions always run `prepare`, so remove the site's build script. It stays in the commit.
  rmSync(join(source, "packages", "site", "src", "build.ts"));
  execFileSync("npm", ["pack", "--silent", "--pack-destination", folder], { cwd: source });
  const tarball = readdirSync(folder).find((name) => name.endsWith(".tgz"))!;
  renameSync(join(folder, tarball), join(folder, packageFile));
  mkdirSync(repository);
  execFileSync("tar", ["--extract", "--file", join(folder, packageFile), "--strip-components", "1"], {
    cwd: repository,
  });
  execFileSync("npm", ["pkg", "delete", "scripts.prepare"], { cwd: repository });
  const git = (...args: string[]) => execFileSync("git", args, { cwd: repository });
  git("init", "--quiet");
  git("add", "--all", "--force");
  git("-c", "user.name=Ann", "-c", "user.email=ann@example.org", "commit", "-qm", "Hand the course out");
}

/** Removes what npx has cached for a folder, which it would keep forever. */
function clearNpxCache(folder: string): void {
  // `npm config` refuses to run in a workspace.
  const npmCache = execFileSync("npm", ["config", "get", "cache"], { cwd: root, encoding: "utf8" }).trim();
  const npxCache = join(npmCache, "_npx");

  for (const name of existsSync(npxCache) ? readdirSync(npxCache) : []) {
    const manifest = join(npxCache, name, "package.json");
    if (existsSync(manifest) && readFileSync(manifest, "utf8").includes(basename(folder)))
      rmSync(join(npxCache, name), { recursive: true });
  }
}

/** Runs all trials of a version in a new folder, and then reports them together. */
async function tryVersion(version: Version, folder: string, tally: Tally): Promise<void> {
  const startMs = performance.now();
  // With a shared URL, npx would install the course only once for all versions that run in parallel.
  const course = join(folder, courseFolder);
  const repository = pathToFileURL(join(course, version.buildsSite ? "source" : "repository")).href;
  const distribution = { file: join(course, packageFile), repository: `git+${repository}` };
  const clone = join(folder, "My course (ü) & [a]");
  const results: CheckResult[] = [];
  let name = `Node.js ${version.node}`;
  try {
    mkdirSync(folder);
    symlinkSync(join("..", courseFolder), course);
    const tools = await Toolchain.install(join(folder, "tools"), version.node, version.npm);
    name = tools.name;
    execFileSync("git", ["-c", "core.autocrlf=true", "clone", "--quiet", root, clone]);
    for (const trial of version.trials) results.push(...(await trial({ tools, folder, clone, distribution })));
  } catch (error) {
    results.push({ name: "every trial finishes", ok: false, detail: String(error) });
  }
  rmSync(folder, { recursive: true, force: true });
  print(`${name}: ${Math.round((performance.now() - startMs) / 1000)} s`);
  tally.add(...results);
}

async function cloneAsOnWindows({ clone }: User): Promise<readonly CheckResult[]> {
  const files = execFileSync("git", ["ls-files", "--eol"], { cwd: clone, encoding: "utf8" }).split("\n");
  const crlfFiles = files.filter((file) => /w\/(crlf|mixed)/.test(file));
  const name = "a clone has the project's line endings, regardless of git's settings";
  return [{ name, ok: crlfFiles.length === 0, detail: crlfFiles.join("\n") }];
}

async function startSeveralDashboards({ tools, clone }: User): Promise<readonly CheckResult[]> {
  const recording = new TerminalRecording("npm start", clone, narrowTerminal);
  const dashboards = [tools.run(clone, "node", ...startArgs), tools.run(clone, "node", ...startArgs)];
  const pages = (await Promise.all(dashboards.map((dashboard) => dashboard.waitForMatches(urlPattern, 2)))).flat();
  // The first one serves the course site for all.
  const vitestPages = new Set(pages.filter((page) => page.includes("vitest")));
  const statuses = await fetchStatuses(pages);
  await recording.waitForText("Vitest UI: http");
  recording.press("q");
  await recording.end();
  await Promise.all(dashboards.map((dashboard) => dashboard.stop()));
  const detail = dashboards.map(({ output }) => output).join("\n");
  return [
    {
      name: "dashboards that start together open all their pages",
      ok: vitestPages.size === 2 && statuses === "200 200 200 200",
      detail,
    },
    { name: "a stopped dashboard prints nothing more", ok: !detail.includes("goroutine"), detail },
  ];
}

async function useOldNode({ folder, clone }: User): Promise<readonly CheckResult[]> {
  const tools = await Toolchain.install(join(folder, "old-node"), oldNode);
  const dashboard = tools.run(clone, "node", ...startArgs);
  const ok =
    (await dashboard.waitForExit()) === 1 && /^The workbook cannot run on Node[^\n]*\n$/.test(dashboard.output);
  return [{ name: "an old Node gets a short message that names the supported versions", ok, detail: dashboard.output }];
}

/** Comes last, because the clone then has another name. */
async function useUnsupportedFolderName({ tools, folder, clone }: User): Promise<readonly CheckResult[]> {
  const newPath = join(folder, "C# 100%");
  renameSync(clone, newPath);
  const doctor = tools.run(newPath, "npm", "run", "doctor");
  const ok = (await doctor.waitForExit()) === 1 && doctor.output.includes("rename the folder");
  return [{ name: "the doctor suggests renaming a folder that Vite can't load from", ok, detail: doctor.output }];
}
