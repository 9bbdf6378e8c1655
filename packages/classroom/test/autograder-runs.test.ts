/**
 * Autograders at work, in folders laid out as the platforms do. Packages are linked and not installed, so no network is
 * needed.
 *
 * @module-tag thorough
 */

import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { probeLevels } from "@workbook/grading";
import { createTempFolder, newClass, writeFiles } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";
import type { Platform } from "../src/autograder/run/platforms.ts";
import { autograderFiles } from "../src/index.ts";

const root = join(import.meta.dirname, "../../..");
const task = "00-warm-up";
const probes = await probeLevels();
/** Students' code runs at no weaker level on a platform. */
const isHeld = probes.some(({ level, available }) => available && level !== "D");

const source = (name: string) => readFileSync(join(root, "solutions", task, "src", name), "utf8");
const right = { "shop.ts": source("shop.ts"), "customer.ts": source("customer.ts") };
const broken = { ...right, "shop.ts": "export class Shop {" };
/** A duplicate of the first order shows the bug, and a second order leads to the `todo`. */
const unfinishedShop = right["shop.ts"].replace("add(id);", 'delete(id);\nif (id > 1) todo("more orders");');
const wrong = { ...right, "shop.ts": `import { todo } from "@workbook/harness";\n${unfinishedShop}` };

/**
 * A class whose deadline has passed. Lateness costs nothing where the platform does not tell when it received the work.
 */
const { dir: classDir } = newClass([], []);
writeFiles(classDir, {
  "class.json": JSON.stringify({
    schema: "workbook.class/1",
    name: "DS",
    tasks: { [task]: { due: "2020-12-01T23:59Z" } },
    late: { percentADay: 10 },
  }),
});

/** Unpacks an autograder, and links the packages that npm would install. */
async function unpacked(platform: Platform, grader: string): Promise<string> {
  const home = createTempFolder(`${platform}-`);
  const files = await autograderFiles({ root, platform, task, classDir, reachable: (packages) => packages });
  writeFiles(home, Object.fromEntries(files));
  const { packages } = JSON.parse(String(files.get(`${grader}/package-lock.json`))) as {
    packages: Record<string, { resolved?: string; link?: boolean }>;
  };
  for (const [path, { resolved = "", link }] of Object.entries(packages)) {
    const installed = link ? join(home, grader, resolved) : join(root, path);
    if (!/^node_modules\/(@[^/]+\/)?[^/]+$/.test(path) || !existsSync(installed)) continue;
    mkdirSync(dirname(join(home, grader, path)), { recursive: true });
    symlinkSync(installed, join(home, grader, path));
  }
  return home;
}

const read = (...path: string[]) => readFileSync(join(...path), "utf8");

describe.runIf(isHeld)("an autograder grades right, wrong, broken and missing work", () => {
  test("on Gradescope", async () => {
    const source = await unpacked("gradescope", "grader");
    const home = createTempFolder("autograder-");
    symlinkSync(source, join(home, "source"));
    const results = (work: Record<string, string>) => {
      const submission = join(home, "submission");
      mkdirSync(submission, { recursive: true });
      writeFiles(submission, work);
      const { status, stdout } = spawnSync("bash", [join(source, "run_autograder"), home], { encoding: "utf8" });
      expect(status, stdout).toBe(0);
      return JSON.parse(read(home, "results", "results.json"));
    };
    expect(results({})).toMatchObject({ score: 0, output: expect.stringContaining("Nothing was submitted.") });
    const passed = results(right);
    expect(passed).toMatchObject({ score: 100 });
    expect(passed.tests[0].output).toMatch(/^Checked every schedule /);

    const { score, tests } = results(wrong);
    const [todo, bug] = tests.map(({ output }: { output: string }) => output);
    expect(score).toBeLessThan(100);
    expect(bug).toMatch(/^✗ The shop shipped order 1 twice\nWhat must hold: \w.* \(rule 1.*\nIn this run, /);
    expect(bug).toContain("The network duplicates order 1.");
    expect(bug).toContain("this.shipped.delete(id);");
    expect(bug).not.toContain("npm run");
    expect(todo).toMatch(/^To do: shop\.ts:\d+: more orders/);

    // The score stands if drawing dies, as it would for lack of memory.
    const reportProcess = "grader/packages/classroom/src/autograder/run/report-process.ts";
    writeFiles(source, { [reportProcess]: 'process.kill(process.pid, "SIGKILL");' });
    expect(results(broken)).toMatchObject({ score: 0, output: expect.stringContaining("shop.ts:1") });
  });

  test("on PrairieLearn", async () => {
    const home = await unpacked("prairielearn", "question/tests/grader");
    const question = join(home, "question");
    writeFiles(question, Object.fromEntries(Object.entries(right).map(([name, text]) => [`student/${name}`, text])));
    // The grader is copied into the folder of the image, here with its links. The image has the manifests of all tasks.
    const image = createTempFolder("image-");
    cpSync(join(home, "image", "manifests"), image, { recursive: true });
    const { stdout, status } = spawnSync("bash", [join(question, "tests", "run.sh"), question, image]);
    expect(status, String(stdout)).toBe(0);
    expect(JSON.parse(read(question, "results", "results.json"))).toMatchObject({ gradable: true, score: 1 });
  });

  test("from a private repository on GitHub", async () => {
    const home = await unpacked("github", "grader");
    const work = createTempFolder("student-");
    writeFiles(work, {
      [`course/${task}/src/shop.ts`]: right["shop.ts"],
      [`course/${task}/src/customer.ts`]: right["customer.ts"],
    });
    spawnSync("tar", ["--create", "--gzip", "--file", join(work, "work.tar.gz"), "--directory", work, "course"]);
    appendFileSync(join(home, "repositories.txt"), "class/ann\n");
    const gh = `#!/usr/bin/env bash
case "$2" in
  */commits/HEAD) echo 1234 ;;
  */commits/1234/statuses*) echo new ;;
  */tarball/1234) cat "${work}/work.tar.gz" ;;
  *) echo "$@" >>"${work}/told" ;;
esac
`;
    writeFiles(work, { "bin/gh": gh, "bin/sudo": '#!/usr/bin/env bash\nexec "$@"\n' });
    spawnSync("chmod", ["--recursive", "+x", join(work, "bin")]);
    const env = { PATH: `${join(work, "bin")}:${process.env["PATH"]}`, GITHUB_STEP_SUMMARY: join(work, "summary") };
    const { stdout } = spawnSync("bash", [join(home, "grade.sh")], { env, encoding: "utf8" });
    expect(stdout).toContain("::notice title=class/ann::100 of 100 points");
    expect(read(work, "summary")).toContain("| class/ann | 100 of 100 points |");
    expect(read(work, "told")).toMatch(/repos\/class\/ann\/statuses\/1234 .*state=success/);
  });
});
