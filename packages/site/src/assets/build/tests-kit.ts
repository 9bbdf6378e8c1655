/** Packages what a page needs to grade a learner's own tests. It is loaded only when the learner writes tests. */
import { join } from "node:path";
import { readCurrentRecord } from "@workbook/course/internal/update/record";
import { asSubmission, openBlackBox, readBlackBoxes, readMutants, readVariants } from "@workbook/grading";
import { readSources } from "@workbook/grading/course";
import { classifyTestSources } from "@workbook/grading/internal/test-files";
import { hashCourseTests } from "@workbook/grading/run";
import { firstTest } from "@workbook/workbook";
import type { KitProtocol, TestsKit } from "../../grader/messages.ts";
import { bundleForGrader, readReference } from "./exercise.ts";

/** `undefined` if the exercise has no protocols to run tests against. */
export async function buildTestsKit(root: string, id: string): Promise<TestsKit | undefined> {
  const protocols = await readProtocols(root, id);
  if (protocols.length === 0) return undefined;

  const folder = join(root, "exercises", id);
  const courseFiles = readCourseTests(root, id);

  const names = [
    ...Object.keys(readSources(join(folder, "given"))).map((path) => `#given/${path}`),
    ...courseFiles.map(([path]) => `./${path}`),
    "@workbook/checker",
  ].map((name) => JSON.stringify(name));
  const contents = `module.exports = { ${names.map((name) => `${name}: () => require(${name})`).join(", ")} };`;
  const { code: library } = await bundleForGrader(root, { stdin: { contents, resolveDir: join(folder, "test") } });

  const reference = readReference(root, id) ?? {};
  const beside = Object.fromEntries(courseFiles);
  return { first: firstTest(root, id), beside, hashes: await hashCourseTests(root, id), library, reference, protocols };
}

/** The files of `test/` that aren't a learner's. */
function readCourseTests(root: string, id: string): [path: string, text: string][] {
  const folder = `exercises/${id}/test`;
  const { own, exercise: imported } = classifyTestSources(root, id);
  const files = Object.entries(readSources(join(root, folder))).filter(([path]) => !own.has(`test/${path}`));

  const isForDashboard = process.env["SITE_MODE"] !== undefined;
  if (!isForDashboard) return files;

  // On a learner's machine, a file that no test imports is theirs too, unless it came with their edition.
  const received = readCurrentRecord(root)?.files;
  return files.filter(([path]) => imported.has(`test/${path}`) || received?.has(`${folder}/${path}`));
}

/**
 * The correct and buggy protocols to run the tests against. An edition without solutions ships them precompiled ("black
 * boxes"). Otherwise they ship as source and the browser bundles them, because hundreds of bundles would slow down the
 * site's build.
 */
function readProtocols(root: string, id: string): Promise<KitProtocol[]> {
  const reference = readReference(root, id);
  const patches = { mutant: readMutants(root, id), variant: readVariants(root, id) };

  const protocols = readBlackBoxes(root, id).map(async (box): Promise<KitProtocol> => {
    const { isRight, run, target } = box;
    if (!reference) return { isRight, run, bundle: await openBlackBox(root, id, box) };

    const patch = patches[isRight ? "variant" : "mutant"].find(({ name }) => name === target.name);
    const files = Object.entries(patch ? asSubmission(patch, reference) : {});
    return { isRight, run, files: Object.fromEntries(files.filter(([path, text]) => reference[path] !== text)) };
  });
  return Promise.all(protocols);
}
