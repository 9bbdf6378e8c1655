/**
 * The task `prove` of a solution: proves the exercise and its grader, and leaves a result. With the word `variants` it is
 * `prove-variants`, which grades the variants in full. With `rest` it is `prove-rest`, which does all else that `prove` has left out, and plays the hunts.
 * Started in the solution's folder.
 */
import { basename } from "node:path";
import { findRoot, type RequirementRecord } from "@workbook/grading";
import { versionOf } from "@workbook/grading/course";
import { prove, proveRest } from "@workbook/grading/run";
import { testVariants } from "@workbook/grading/self-test";
import { checkHunts } from "../hunts.ts";
import { say } from "../screen.ts";
import { closingLine, readResult, writeResult } from "./result.ts";

const folder = process.cwd();
const root = findRoot(folder);
const settings = { root, version: versionOf(root), executor: "in-process" } as const;
const records: RequirementRecord[] = [];
const note = (record: RequirementRecord) => {
  records.push(record);
  say(`${record.target} ${record.id}: ${record.status}`);
};
const [part] = process.argv.slice(2);
const exercise = basename(folder);
const facts = await (part === "variants"
  ? testVariants(settings, exercise, note)
  : part === "rest"
    ? testRest()
    : prove(settings, [exercise], note, "quick"));
const failed = facts.filter(({ ok }) => !ok);
const result = { passed: facts.length - failed.length, failed: failed.length, facts, records };
writeResult(folder, part ? `prove-${part}` : "prove", result);
for (const { name, detail } of failed) say(`✗ ${name}: ${detail}`);
say(closingLine(result));
process.exitCode = failed.length > 0 ? 1 : 0;

async function testRest() {
  const quick = readResult(folder, "prove")?.records.filter(({ target }) => !target.startsWith("variant:")) ?? [];
  return [...(await proveRest(settings, quick, note)), ...(await checkHunts(root, [exercise]))];
}
