/**
 * Collects the commands that real reports suggest, and types each one into a shell in the same folder.
 *
 * @module-tag thorough
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sharedCommands } from "@workbook/course/internal/exercise-scripts";
import { packageName } from "@workbook/course/internal/init/learner-files";
import { root } from "@workbook/course/internal/installation";
import { beforeAll, describe, expect, it } from "vitest";
import { type CourseForm, copyCourse } from "./course-copy.ts";

const exercise = "exercises/00-warm-up";
const starter = readFileSync(join(root, exercise, "starter", "shop.ts"), "utf8");
const withLine = (line: string) => starter.replace(/todo\(".*/, line);
const answer = "this.shipped.add(id);";

/** A learner's shell, in a folder of a fresh course. */
function openShell(form: CourseForm, folder: string) {
  const home = copyCourse(form);
  const launcher = join(form === "a clone" ? home : join(home, "node_modules", packageName), "packages", "launcher");
  const programs = {
    "run-source": join(launcher, "src", "run-source.js"),
    workbook: join(launcher, "bin.cjs"),
    vitest: join(root, "node_modules", "vitest", "vitest.mjs"),
  };
  mkdirSync(join(home, "node_modules", ".bin"));
  for (const [name, file] of Object.entries(programs)) symlinkSync(file, join(home, "node_modules", ".bin", name));

  const env = { ...process.env, NO_COLOR: "1", npm_config_loglevel: "silent", npm_config_update_notifier: "false" };
  const type = (command: string, cwd = join(home, folder)) => {
    const { status, stdout, stderr } = spawnSync(command, { cwd, env, shell: true, input: "", encoding: "utf8" });
    return { code: status, out: stdout + stderr };
  };
  const at = (path: string) => join(home, exercise, path);

  type("npm run status", home);
  return { type, at, save: (line: string) => writeFileSync(at("src/shop.ts"), withLine(line)) };
}

type Shell = ReturnType<typeof openShell>;

/** Runs what these commands suggest, and what those suggest in turn. Returns the names of the scripts that it ran. */
function followSuggestions(shell: Shell, line: string, firstCommands: readonly string[]): string[] {
  const commands = new Set(firstCommands);
  for (const command of commands) {
    shell.save(line);
    const { code, out } = shell.type(command);
    if (!firstCommands.includes(command)) expect(code, `${command}\n${out}`).toBe(0);

    for (const [suggestion] of out.matchAll(/npm run .*?(?=[.,;] |$)/gm)) commands.add(suggestion);
  }

  const suggestions = [...commands].slice(firstCommands.length);
  return [...new Set(suggestions.map((command) => command.split(" ")[2] ?? ""))].sort();
}

const failureScripts = ["diff", "hint", "replay", "reset"];

describe.runIf(process.platform !== "win32")("with a POSIX shell", () => {
  describe("in an exercise's src/", () => {
    let shell: Shell;
    beforeAll(() => {
      shell = openShell("a clone", `${exercise}/src`);
    });

    it("an edited starter is neither packed nor restored, and each command mentions it", () => {
      writeFileSync(shell.at("starter/shop.ts"), withLine(answer));
      const mention = expect.stringContaining("reset -- 00 --starter");
      expect(shell.type("npm run pack")).toEqual({ code: 1, out: mention });

      shell.save(answer);
      expect(shell.type("npm run pack")).toEqual({ code: 0, out: mention });
      expect(shell.type("npm run diff").out).toMatch(/\n\+ +this\.shipped\.add[\s\S]*--starter/);
      expect(shell.type("npm run reset")).toEqual({ code: 0, out: mention });
      expect(readFileSync(shell.at("src/shop.ts"), "utf8")).toBe(starter);
      writeFileSync(shell.at("starter/shop.ts"), starter);
    });

    it("the commands that follow a failure work", () => {
      expect(followSuggestions(shell, "", ["npm run grade"])).toEqual(failureScripts);
    });

    it("a leftover todo is named, and the path that is printed names its exercise", () => {
      shell.save(`${answer} $&`);
      const location = `${exercise}/src/shop.ts:18`;
      expect(shell.type("npm run pack -- shop.ts").out).toContain(`still a todo at ${location}`);
      expect(shell.type(`npm run grade -- ${location}`).out).toContain("stops at this todo");

      shell.save("(;");
      const { out } = shell.type("npm run grade");
      expect(out).toContain(location);
      expect(out).toMatch(/code: +\(;\n/);
    });

    it("grade takes another exercise in place of the folder's own", () => {
      expect(shell.type("npm run grade -- ../../04-saga").out.match(/^\d\d-\S+/gm)).toEqual(["04-saga"]);
    });
  });

  describe("everywhere else", { tags: "release" }, () => {
    it.each([
      ["a clone", "."],
      ["a clone", exercise],
      ["an installed course", "."],
      ["an installed course", exercise],
    ] as const)("the suggested commands work in %s, in the folder %s", (form, folder) => {
      const shell = openShell(form, folder);
      expect(followSuggestions(shell, "", ["npm test -- 00", "npm run grade -- 00 --all"])).toEqual(failureScripts);

      const afterPassing = followSuggestions(shell, `${answer} console.log(id);`, [
        "npm run pack -- 00",
        "npm run status",
      ]);
      expect(afterPassing).toEqual(["grade", "hunt", "replay"]);
    });

    it("the suggested commands work in an exercise that was written without their scripts", () => {
      const shell = openShell("a clone", exercise);
      const manifest = JSON.parse(readFileSync(shell.at("package.json"), "utf8"));
      for (const command of sharedCommands) delete manifest.scripts[command];
      writeFileSync(shell.at("package.json"), JSON.stringify(manifest));

      expect(followSuggestions(shell, "", ["npm run grade"])).toEqual(failureScripts);
    });
  });
});
