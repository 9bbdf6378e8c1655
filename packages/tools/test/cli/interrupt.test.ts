/**
 * Ctrl-C signals a whole process group, so a command can hear of it first from a child, or twice.
 *
 * @module-tag thorough
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { runSource } from "@workbook/launcher";
import { isUnix } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";

const program = fileURLToPath(new URL("interrupted-program.ts", import.meta.url));

function run(...script: string[]) {
  const { status, stdout } = spawnSync(process.execPath, [runSource, program, ...script], { encoding: "utf8" });
  return { status, stdout };
}

describe.runIf(isUnix)("a command (needs Unix)", () => {
  it.each([
    ["its child dies of SIGINT first", ["kill -INT $$"]],
    ["its child handles SIGINT and exits first", ["exit 130"]],
    ["SIGINT arrives twice", []],
  ])("cleans up once and exits with 130 if %s", (_, script) => {
    expect(run(...script)).toEqual({ status: 130, stdout: "cleaned up\nstopped\n" });
  });

  it("doesn't take a child's failure for Ctrl-C", () => {
    expect(run("exit 1")).toEqual({ status: 0, stdout: "" });
  });
});
