/** The `test:…` and `browser:…` tasks: run the suite that has the name of the npm script, in the current workspace. */
import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { TestModule } from "vitest/node";
import { type ResultGroup, Tally, toResult } from "../cli/tally.ts";
import { print } from "../cli/terminal.ts";
import { readCpuSeconds } from "../test/processor-time.ts";
import { countWorkers, maxJobs, selectProjects } from "../test/projects.ts";
import { runVitest } from "../test/run-vitest.ts";
import { formatEvent } from "../test/suite-events.ts";
import { listSuites, type Part, type Suite, toTagFilter } from "../test/suites.ts";
import { findUnhashedReads } from "../test/unhashed-reads.ts";
import { isHashBlindToNode } from "./turbo.ts";

const root = resolve(fileURLToPath(new URL("../../../..", import.meta.url)));
const { npm_package_name: workspace, npm_lifecycle_event: task } = process.env;
/** `npm test` sets these. Without them, all tests of the suite run, and the report is for a person. */
const { WORKBOOK_TEST_RUN: runId, WORKBOOK_TEST_BAIL: bail } = process.env;
const part = process.env["WORKBOOK_TEST_PART"] as Part | undefined;

const suite = listSuites(root, part).find(({ id }) => id === `${workspace}#${task}`);
if (!suite) throw new Error(`${workspace} has no test file for the script "${task}"; remove the script`);
if (isHashBlindToNode(root, suite.id, process.env)) {
  print(`turbo would reuse this result on any version of Node.js. Start it with npx: npx turbo run ${suite.id}`);
  process.exit(1);
}

// The commands that tests run behave differently in a workspace's folder.
process.chdir(root);
Object.assign(process.env, { INIT_CWD: root, PWD: root });

const group = await runSuite(suite);
if (runId) print(formatEvent({ kind: "ended", id: suite.id, runId, group }));
else new Tally().addGroup(group);
if (group.results.some(({ ok }) => !ok)) process.exitCode = 1;

async function runSuite({ id, folder, task, files }: Suite): Promise<ResultGroup> {
  const name = `${folder} ${task}`;
  const modules: TestModule[] = [];
  const onFileEnd = (module: TestModule) => {
    modules.push(module);
    if (runId) print(formatEvent({ kind: "progress", text: `${name}: ${modules.length} of ${files.length} files` }));
  };

  const groups: ResultGroup[] = [];
  const workers = runId ? countWorkers(task) : maxJobs;
  const run = { projects: selectProjects(root, files), tag: toTagFilter(part), workers };
  await runVitest(root, { ...run, bails: bail === "true", onFileEnd }, (group) => groups.push(group));

  const reads = findUnhashedReads(root, id, modules);
  const advice = `Give the test a wider @module-tag, or add the file to the inputs of ${task} in ${folder}/turbo.json.`;
  const inputFailures = reads.length > 0 ? [toResult(`${id} hashes what its tests read`, [...reads, advice])] : [];

  return {
    name,
    results: [...groups.flatMap(({ results }) => results), ...inputFailures],
    skipped: groups.flatMap(({ skipped = [] }) => skipped),
    timings: groups.flatMap(({ timings = [] }) => timings),
    cpuSeconds: readCpuSeconds(),
    rerunArgs: groups.flatMap(({ rerunArgs = [] }) => rerunArgs),
  };
}
