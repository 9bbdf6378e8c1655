/**
 * Programs run from their current sources, in any working folder.
 *
 * @module-tag thorough
 */

import { spawn, spawnSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { programFile, runSource } from "@workbook/launcher";
import { createTempFolder, WatchedProcess } from "@workbook/test-kit";
import { beforeEach, describe, expect, it } from "vitest";

let folder: string;

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

function run(main: string, ...words: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [runSource, main, ...words], { encoding: "utf8" });
  return { status, stdout, stderr };
}

beforeEach(() => {
  folder = createTempFolder("run-source-");
});

describe("a program run from its source", () => {
  it("gets its usual argv, and chooses its own exit code", () => {
    const main = write(
      "main.ts",
      "const words: string[] = process.argv.slice(2); console.log(words); process.exitCode = 3;",
    );
    expect(run(main, "grade", "--json")).toEqual({ status: 3, stdout: "[ 'grade', '--json' ]\n", stderr: "" });
  });

  it("is rebuilt only when one of its imports has changed", async () => {
    write("greeting.ts", 'export const greeting: string = "good morning";');
    const main = write("main.ts", 'import { greeting } from "./greeting.ts"; console.log(greeting);');
    const first = await programFile(pathToFileURL(main));
    expect(await programFile(pathToFileURL(main))).toBe(first);
    expect(run(main).stdout).toBe("good morning\n");
    write("greeting.ts", 'export const greeting: string = "good evening";');
    expect(await programFile(pathToFileURL(main))).not.toBe(first);
    expect(run(main).stdout).toBe("good evening\n");
  });

  it("finds files beside its source", () => {
    const main = write("main.ts", 'console.log(new URL("./data.json", import.meta.url).href);');
    expect(run(main).stdout).toBe(`${pathToFileURL(join(folder, "data.json")).href}\n`);
  });

  it("keeps the text import.meta.url in strings, and its lines in stack traces", () => {
    const lines = [
      "type Text = string;",
      "console.log('import.meta.url' as Text, `import.meta.url`, /import.meta.url/.source);",
      "",
      "throw new Error(import.meta.url);",
    ];
    const main = write("main.ts", lines.join("\n"));
    const { stdout, stderr } = run(main);
    expect(stdout).toBe("import.meta.url import.meta.url import.meta.url\n");
    expect(stderr).toContain(`Error: ${pathToFileURL(main).href}`);
    expect(stderr).toContain(`${main}:4:7`);
  });

  it("reports an error with its location in the source", () => {
    const throws = write("throws.ts", 'type Word = string;\n\nthrow new Error("not today" satisfies Word);\n');
    expect(run(throws).stderr).toContain("throws.ts:3");
    const broken = write("broken.ts", "\nconst = 1;\n");
    expect(run(broken)).toMatchObject({ status: 1, stderr: expect.stringContaining("broken.ts:2") });
  });

  it("has stack traces that point to the project's sources", async () => {
    const file = await programFile(new URL("../../harness/src/index.ts", import.meta.url));
    const { sources } = JSON.parse(readFileSync(`${file}.map`, "utf8")) as { sources: string[] };
    expect(sources.length).toBeGreaterThan(10);
    expect(sources.filter((source) => !existsSync(join(dirname(file), source)))).toEqual([]);
  });

  it("exits silently when its output pipe is closed", async () => {
    const main = write("main.ts", 'setInterval(() => console.log("more and more"), 1);');
    const child = spawn(process.execPath, [runSource, main], { stdio: ["ignore", "pipe", "pipe"] });
    const program = new WatchedProcess(child);
    child.stdout.once("data", () => child.stdout.destroy());
    const code = await program.waitForExit();
    expect({ code, complaints: program.stderr }).toEqual({ code: 0, complaints: "" });
  });

  it("reports a missing source file", () => {
    expect(run(join(folder, "nothing.ts")).stderr).toContain("nothing.ts");
  });
});
