/**
 * Autograders: the files in their archives, and the results that students see.
 *
 * @module-tag thorough
 */

import { spawnSync } from "node:child_process";
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { createTempFolder, isUnix, newClass, writeFiles } from "@workbook/test-kit";
import { build } from "esbuild";
import { load } from "js-yaml";
import { describe, expect, test } from "vitest";
import { questionUuid, readClassRules } from "../src/autograder/archive.ts";
import type { Platform } from "../src/autograder/run/platforms.ts";
import { adapters, classRulesSchema, restrictFolders } from "../src/autograder/run/platforms.ts";
import type { GradedSubmission } from "../src/feedback/results-files.ts";
import { githubFiles, gradescopeFile, prairieLearnFile } from "../src/feedback/results-files.ts";
import { autograderFiles, type ClassSettings, writeAutograder } from "../src/index.ts";
import { record, task } from "./graded-class.ts";

const root = join(import.meta.dirname, "../../..");
interface Step {
  readonly run?: string;
  readonly env?: object;
  readonly with?: Readonly<Record<string, unknown>>;
}
/** The long-term support release of Node.js that the gate installs. */
const [, ltsMajor] = /node-linux-.*@(\d+)"/.exec(readFileSync(join(root, ".ci/lib.sh"), "utf8")) ?? [];
const filesFor = (platform: Platform) => autograderFiles({ root, platform, task, reachable: (packages) => packages });

describe("an archive", () => {
  test("for Gradescope has its two programs at the top, and the hidden requirements of its task alone", async () => {
    const paths = [...(await filesFor("gradescope")).keys()];
    expect(paths.filter((path) => !path.startsWith("grader/"))).toEqual(["run_autograder", "setup.sh"]);
    const hidden = paths.filter((path) => /^grader\/exercises\/[^/]+\/grading\//.test(path));
    expect(hidden.length).toBeGreaterThan(0);
    expect(hidden.filter((path) => !path.includes(task))).toEqual([]);
    expect(paths.filter((path) => path.startsWith("grader/solutions/"))).toEqual([]);
  });

  test("for PrairieLearn keeps the requirements out of the image, which can be public", async () => {
    const files = await filesFor("prairielearn");
    const image = [...files.keys()].filter((path) => path.startsWith("image/"));
    expect(image.filter((path) => !/\/(Dockerfile|package(-lock)?\.json)$/.test(path))).toEqual([]);
    const { externalGradingOptions } = JSON.parse(String(files.get("question/info.json")));
    expect(files.has(externalGradingOptions.entrypoint.replace("/grade/", "question/"))).toBe(true);
    expect(externalGradingOptions.timeout).toBeLessThanOrEqual(600);
  });

  test("for PrairieLearn doesn't use the deprecated option `enabled`", async () => {
    const info = JSON.parse(String((await filesFor("prairielearn")).get("question/info.json")));
    expect(info.gradingMethod).toBe("External");
    expect(info.externalGradingOptions).not.toHaveProperty("enabled");
  });

  test.each([
    [undefined, 600],
    [25, 1500],
  ])("for Gradescope with a timeout of %s minutes has %i seconds to grade", async (timeoutMinutes, seconds) => {
    const files = await autograderFiles({
      root,
      platform: "gradescope",
      task,
      timeoutMinutes,
      reachable: (all) => all,
    });
    const rules = classRulesSchema.parse(JSON.parse(String(files.get("grader/autograder.json"))));
    expect(adapters.gradescope(rules, tmpdir()).seconds).toBe(seconds);
  });

  test("installs no package that only the exports of a class need", async () => {
    const files = await filesFor("prairielearn");
    const { dependencies } = JSON.parse(String(files.get("image/manifests/packages/classroom/package.json")));
    expect(Object.keys(dependencies)).toContain("@workbook/intake");
    expect(Object.keys(dependencies)).not.toContain("xmlbuilder2");
  });

  test("installs each package that the grader's programs import", async () => {
    const manifest = (await filesFor("gradescope")).get("grader/packages/classroom/package.json");
    const installed = Object.keys(JSON.parse(String(manifest)).dependencies);
    const { metafile } = await build({
      absWorkingDir: join(import.meta.dirname, "../src"),
      entryPoints: ["autograder/run/main.ts", "autograder/run/report-process.ts", "grade/job-process.ts"],
      bundle: true,
      packages: "external",
      format: "esm",
      write: false,
      metafile: true,
      outdir: "unused",
    });
    const imported = Object.values(metafile.outputs).flatMap(({ imports }) => imports.map(({ path }) => path));
    const isInstalled = (path: string) => installed.some((name) => `${path}/`.startsWith(`${name}/`));
    expect(imported).toContain("@workbook/intake");
    expect(imported.filter((path) => !path.startsWith("node:") && !isInstalled(path))).toEqual([]);
  });

  test("has each file that its code imports, and none of the board's browser code", async () => {
    const files = await filesFor("gradescope");
    const sources = [...files.keys()].filter((path) => /^grader\/packages\/.*\.ts$/.test(path));
    const imported = sources.flatMap((path) => {
      const specifiers = String(files.get(path)).matchAll(/^(?:import|export|\}).* from "(\.[^"]+)";$/gm);
      return [...specifiers].map(([, specifier]) => posix.join(path, "..", specifier!));
    });
    expect(imported).toContain("grader/packages/diagram/src/view/run.ts");
    expect(imported.filter((path) => !files.has(path))).toEqual([]);
    expect(sources).not.toContain("grader/packages/diagram/src/board/player.ts");
    expect(sources).not.toContain("grader/packages/diagram/src/html.ts");
  });

  test("for GitHub has a workflow that hands the token to one step alone", async () => {
    const workflow = load(String((await filesFor("github")).get(".github/workflows/grade.yml"))) as {
      jobs: { grade: { steps: Step[] } };
    };
    const { steps } = workflow.jobs.grade;
    expect(steps.filter(({ env }) => env !== undefined).map(({ run }) => run)).toEqual(["bash grade.sh"]);
    const versions = steps.flatMap(({ with: options }) => options?.["node-version"] ?? []);
    expect(versions).toEqual([ltsMajor]);
  });

  test("runs the long-term support release that the gate tests, whichever Node.js has built it", async () => {
    expect((await filesFor("gradescope")).get("setup.sh")).toContain(`major=\${2:-${ltsMajor}}`);
    expect((await filesFor("prairielearn")).get("image/Dockerfile")).toContain(`FROM node:${ltsMajor}-slim`);
  });

  test.runIf(process.platform === "linux")("for Gradescope installs each library that this Node.js needs", async () => {
    const setup = String((await filesFor("gradescope")).get("setup.sh"));
    const needed =
      spawnSync("ldd", [process.execPath], { encoding: "utf8" }).stdout.match(/lib[a-z_+]+\.so\.\d+/g) ?? [];
    const packages = needed.map((library) => library.replace(".so.", ""));
    // The image has the libraries of C and C++.
    const others = packages.filter((name) => !/^lib(c|dl|m|pthread|rt|gcc_s|stdc\+\+)\d+$/.test(name));
    expect(packages).toContain("libc6");
    expect(others.filter((name) => !setup.includes(name))).toEqual([]);
  });

  test("for GitHub tells a refused token from one that belongs to another owner", async () => {
    const home = createTempFolder("github-");
    const script = "grade.sh";
    const list = "repositories.txt";
    const files = await filesFor("github");
    const answer = (toLimit: number) => {
      const gh = `#!/usr/bin/env bash\n[ "$2" = rate_limit ] && exit ${toLimit}\nexit 1\n`;
      writeFiles(home, { [script]: String(files.get(script)), [list]: "ann/course\n", "bin/gh": gh });
      chmodSync(join(home, "bin", "gh"), 0o755);
      const env = { PATH: `${join(home, "bin")}:${process.env["PATH"]}`, GITHUB_STEP_SUMMARY: join(home, "summary") };
      return spawnSync("bash", [join(home, script)], { env, encoding: "utf8" });
    };
    expect(answer(0)).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/::error::The token is valid, .* one owner/),
    });
    expect(answer(1)).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("::error::GitHub rejected the token."),
    });
  });

  test.each(["gradescope", "prairielearn", "github"] as const)(
    "for %s has no unfilled placeholder",
    async (platform) => {
      const files = [...(await filesFor(platform))].filter(([path]) => !path.includes("grader/"));
      expect(files.filter(([, text]) => /(?<!\$)\{\s*\{/.test(String(text))).map(([path]) => path)).toEqual([]);
    },
  );

  test("for PrairieLearn updates the question of the same class, and of no other", () => {
    const identifier = questionUuid("DS", task);
    expect(identifier).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
    expect(questionUuid("DS", task)).toBe(identifier);
    expect(questionUuid("Databases", task)).not.toBe(identifier);
  });
});

test("failing to write an archive gives a clear error, and leaves no partial file", async () => {
  const folder = createTempFolder("autograder-");
  mkdirSync(join(folder, "grader.zip"));
  await expect(writeAutograder(join(folder, "grader.zip"), new Map([["a", "b"]]))).rejects.toMatchObject({
    code: "unwritable",
    message: expect.stringContaining(folder),
  });
  expect(readdirSync(folder)).toEqual(["grader.zip"]);
});

const settings: ClassSettings = {
  schema: "workbook.class/1",
  name: "DS",
  tasks: { [task]: { worth: 20, due: "2026-12-01T23:59:00Z" } },
  late: { graceMinutes: 0, percentADay: 0 },
};
const [before, after] = ["2026-11-01", "2026-12-02"].map((day) => Date.parse(day)) as [number, number];

function graded(verdict: "graded" | "fault" = "graded"): GradedSubmission {
  const hidden = record({ id: "heard", title: "every order is heard of", outOf: 60, visibility: "hidden", points: 0 });
  const records = [record({}), { ...hidden, status: "failed" as const, message: "order 2 is lost" }];
  const empty = { source: "", hash: "", files: [], leftOut: [], problems: [] };
  return {
    submission: { student: "s", task, status: "collected", ...empty },
    grade: {
      student: "s",
      name: "s",
      task,
      status: verdict,
      key: "",
      points: 40,
      lateDays: 0,
      penalty: 0,
      final: verdict === "graded" ? 8 : 0,
      worth: 20,
    },
    result: {
      schema: "workbook.result/1",
      key: "",
      task,
      verdict,
      sentence: "heard: no answer",
      level: "C",
      attempts: 1,
      elapsedMs: 1,
      records,
    },
  };
}

describe("before the deadline", () => {
  const visibilities = (show: ClassSettings["showBeforeDeadline"]) => {
    const { tests } = gradescopeFile(graded(), { ...settings, showBeforeDeadline: show }) as {
      tests: { visibility: string }[];
    };
    return tests.map(({ visibility }) => visibility);
  };

  test("Gradescope hides what the class hides, and shows it later", () => {
    expect(visibilities("all")).toEqual(["visible", "visible"]);
    expect(visibilities("visible")).toEqual(["visible", "after_due_date"]);
    expect(visibilities(undefined)).toEqual(visibilities("visible"));
    expect(visibilities("points")).toEqual(["after_due_date", "after_due_date"]);
    const { output } = gradescopeFile(graded(), { ...settings, showBeforeDeadline: "points" }) as { output: string };
    expect(output).toBe("40 of 100 points");
  });

  test("PrairieLearn and GitHub get nothing of a hidden requirement but its points", () => {
    const texts = [prairieLearnFile(graded(), settings, before), githubFiles(graded(), settings, before)["comment.md"]];
    for (const text of texts.map((one) => JSON.stringify(one))) {
      expect(text).toContain("each order is shipped once");
      expect(text).toContain("0 of 1 passed");
      expect(text).not.toMatch(/heard|lost/);
    }
    expect(JSON.stringify(prairieLearnFile(graded(), settings, after))).toContain("order 2 is lost");
    const points = { ...settings, showBeforeDeadline: "points" } as const;
    expect(prairieLearnFile(graded(), points, before)).toMatchObject({ score: 0.4, tests: [] });
  });

  test("a commit's status on GitHub tells when its comment can say more", () => {
    const told = (now: number, more: Partial<ClassSettings> = {}) =>
      githubFiles(graded(), { ...settings, ...more }, now).description;
    expect(told(before)).toBe("40 of 100 points, more after 2026-12-01T23:59:59Z");
    expect(told(before, { showBeforeDeadline: "points" })).toBe(told(before));
    expect(told(before, { showBeforeDeadline: "all" })).toBe("40 of 100 points");
    expect(told(before, { showHiddenRequirements: false })).toBe("40 of 100 points");
    expect(told(before, { tasks: { [task]: { worth: 20 } } })).toBe("40 of 100 points");
    expect(told(after)).toBe("40 of 100 points");
  });
});

test("work without a verdict gets no 0, and students do not read the instructor's reason", () => {
  const files = [
    gradescopeFile(graded("fault"), settings),
    prairieLearnFile(graded("fault"), settings, after),
    githubFiles(graded("fault"), settings, after)["comment.md"],
  ];
  expect(files[0]).not.toHaveProperty("score");
  expect(files[1]).toMatchObject({ gradable: false });
  expect(JSON.stringify(files)).not.toMatch(/heard|0 of 100/);
});

test("a platform gets points out of 100 without rounding errors, whatever the task is worth", () => {
  const { dir } = newClass([], []);
  const tasks = { [task]: { worth: 1 } };
  writeFiles(dir, { "class.json": JSON.stringify({ schema: "workbook.class/1", name: "DS", tasks }) });
  expect(readClassRules(root, task, dir).settings.tasks[task]?.worth).toBe(100);
  const { grade, ...others } = graded();
  const scores = Array.from({ length: 101 }, (_, final) => {
    const { score } = gradescopeFile({ ...others, grade: { ...grade, final, worth: 100 } }, settings) as {
      score: number;
    };
    return score;
  });
  expect(scores).toEqual(scores.map((_, index) => index));
});

test("a class's extension counts on Gradescope, for the whole group", () => {
  const { dir } = newClass(["ann", "bob"], []);
  const due = "2026-12-01T23:59Z";
  const later = "2026-12-08T23:59Z";
  const tasks = { [task]: { due, extensions: { bob: later } } };
  writeFiles(dir, { "class.json": JSON.stringify({ schema: "workbook.class/1", name: "DS", tasks }) });
  const rules = readClassRules(root, task, dir);
  const home = createTempFolder("site-");
  const dueFor = (...names: string[]) => {
    const users = names.map((id) => ({ id: 1, name: `Student ${id}`, email: `${id}@example.com` }));
    writeFileSync(join(home, "submission_metadata.json"), JSON.stringify({ created_at: "2026-12-02T10:00Z", users }));
    return adapters.gradescope(rules, home).settings.tasks[task]?.due;
  };
  writeFileSync(join(home, "submission_metadata.json"), "{");
  expect(adapters.gradescope(rules, home).receivedAt).toBeUndefined();
  expect([dueFor("ann"), dueFor("ann", "bob"), dueFor("eve")]).toEqual([due, later, due].map(placed));
});

function placed(moment: string): string {
  return moment.replace("Z", ":00Z");
}

test.runIf(isUnix)("other users cannot enter the grader's folders (needs Unix)", () => {
  const folder = createTempFolder("closed-");
  writeFiles(folder, { "open/requirement.ts": "" });
  restrictFolders([join(folder, "open"), join(folder, "missing")]);
  expect(statSync(join(folder, "open")).mode & 0o777).toBe(0o700);
  expect(readFileSync(join(folder, "open", "requirement.ts"), "utf8")).toBe("");
});
