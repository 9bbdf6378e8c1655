/**
 * The script that grades repositories on GitHub, with stand-ins for GitHub's program and for the grader.
 *
 * @module-tag thorough
 */

import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { describe, expect, test } from "vitest";

const template = join(import.meta.dirname, "../src/autograder/files/github/grade.sh");

/** Answers for the commit c1 of each repository but `class/gone`, and notes what it is told to write. */
const gh = `#!/usr/bin/env bash
case "$2" in
  repos/class/gone/*) exit 1 ;;
  repos/class/quiet/*/comments | repos/class/closed/*/comments | repos/class/closed/issues) exit 1 ;;
  */issues) echo "$2" | tee --append "$STAND/told" ;;
  */commits/HEAD) echo c1 ;;
  */commits/c1/statuses*) cat "$STAND/last" ;;
  */tarball/c1) echo archive ;;
  *) echo "$2 $*" >>"$STAND/told" ;;
esac
`;
/** Writes results in place of the grader. */
const sudo = `#!/usr/bin/env bash
[ "$1" = env ] || exit 0
results="\${@: -1}"
mkdir "$results"
for name in state description row comment.md; do cp "$STAND/$name" "$results"; done
echo "::error::a file of this name"
`;

interface Given {
  readonly repositories: string;
  /** The last grade of the commit. */
  readonly last?: string;
  readonly state?: string;
}

function run({ repositories, last = "new", state = "failure" }: Given) {
  const home = createTempFolder("github-");
  writeFiles(home, {
    "grade.sh": readFileSync(template, "utf8").replaceAll("{{task}}", "00-warm-up"),
    "grader/package.json": "{}",
    "repositories.txt": repositories,
    "bin/gh": gh,
    "bin/sudo": sudo,
    last: `${last}\n`,
    state: `${state}\n`,
    description: "40 of 100 points\n",
    row: "40\n",
    "comment.md": "Hello\n",
  });
  for (const name of ["gh", "sudo"]) chmodSync(join(home, "bin", name), 0o755);
  const env = {
    PATH: `${join(home, "bin")}:${process.env["PATH"]}`,
    GITHUB_STEP_SUMMARY: join(home, "summary"),
    STAND: home,
  };
  const { stdout, status } = spawnSync("bash", [join(home, "grade.sh")], { env, encoding: "utf8" });
  const told = existsSync(join(home, "told")) ? readFileSync(join(home, "told"), "utf8").trim().split("\n") : [];
  const description = /description=(.*) --silent/.exec(told.at(-1) ?? "")?.[1];
  return { stdout, status, description, told: told.map((line) => line.split(" ")[0]) };
}

const toldOf = (name: string) => [`repos/${name}/statuses/c1`, `repos/${name}/commits/c1/comments`];

describe.runIf(process.platform === "linux")("the script for GitHub", () => {
  test("accepts repository names and URLs, with any line endings", () => {
    const repositories = "# the class\r\nclass/ann\r\n https://github.com/class/bob.git\r\nclass/cyd";
    expect(run({ repositories }).told).toEqual(["class/ann", "class/bob", "class/cyd"].flatMap(toldOf));
  });

  test("grades a commit once, and again when students may see more", () => {
    const graded = (last: string) => run({ repositories: "class/ann\n", last }).told.length > 0;
    expect(graded("success 100 of 100 points")).toBe(false);
    expect(graded("failure 40 of 100 points")).toBe(false);
    expect(graded("failure 40 of 100 points, more after 2999-12-01T23:59:00Z")).toBe(false);
    expect(graded("failure 40 of 100 points, more after 2020-12-01T23:59:00Z")).toBe(true);
  });

  test("tries again after a fault of the grader, but tells the student once", () => {
    const fault = { repositories: "class/ann\n", state: "error" };
    expect(run(fault).told).toEqual(toldOf("class/ann"));
    expect(run({ ...fault, last: "error not graded" }).told).toEqual(toldOf("class/ann").slice(0, 1));
    expect(run({ ...fault, last: "error not graded", state: "success" }).told).toEqual(toldOf("class/ann"));
  });

  test("opens an issue if commit comments are turned off", () => {
    const told = ["repos/class/quiet/statuses/c1", "repos/class/quiet/issues"];
    expect(run({ repositories: "class/quiet\n" })).toMatchObject({ status: 0, told });
  });

  test("fails if GitHub refuses the issue too, and posts the feedback in a later run", () => {
    const { status, description } = run({ repositories: "class/closed\n" });
    expect([status, description]).toEqual([1, expect.stringContaining("40 of 100 points")]);
    expect(run({ repositories: "class/ann\n", last: `failure ${description}` }).told).toEqual(toldOf("class/ann"));
  });

  test("fails if the token reaches no repository, and only then", () => {
    expect(run({ repositories: "class/gone\n" }).status).toBe(1);
    expect(run({ repositories: "class/gone\nclass/ann\n" })).toMatchObject({ status: 0, told: toldOf("class/ann") });
    expect(run({ repositories: "# none yet\n" }).status).toBe(0);
  });

  test("doesn't let the grader's log inject workflow commands", () => {
    const { stdout } = run({ repositories: "class/ann\n" });
    const [, word] = /^::stop-commands::(\S+)$/m.exec(stdout) ?? [];
    const [before, after] = ["::error::a file", `\n::${word}::\n`].map((text) => stdout.indexOf(text));
    expect(before).toBeGreaterThan(0);
    expect(after).toBeGreaterThan(before!);
  });
});
