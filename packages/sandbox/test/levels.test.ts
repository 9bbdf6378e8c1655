/**
 * The levels of confinement tell the machine's faults from the submission's, and say what to do about them.
 *
 * @module-tag thorough
 */

import { chmodSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { bundleSubmission } from "@workbook/compiler";
import { ask, pingPong } from "@workbook/compiler/internal/test/fixtures/steps";
import { toy, toyCourse } from "@workbook/compiler/internal/test/fixtures/toy-course";
import { createTempFolder, isUnix } from "@workbook/test-kit";
import { afterEach, describe, expect, test, vi } from "vitest";
import { launchAt, libraryPathArgs } from "../src/confinement.ts";
import { childExecutor, endIdleChildren } from "../src/open-executor.ts";
import { addAppArmorHint, findCause } from "../src/start-process.ts";

/** A fake of a system program. */
function program(name: string, script: string): { folder: string; file: string } {
  const folder = createTempFolder("program-");
  const file = join(folder, name);
  writeFileSync(file, `#!/bin/sh\n${script}\n`);
  chmodSync(file, 0o755);
  return { folder, file };
}

const node = process.execPath;
afterEach(() => {
  process.execPath = node;
  vi.unstubAllEnvs();
});

describe.runIf(isUnix)("a process for a submission (needs Unix)", () => {
  test("that fails to start isn't blamed on the submission", async () => {
    const bundle = await bundleSubmission({ root: toyCourse(), exerciseId: toy, target: { kind: "submission" } });
    // A process of an earlier test would be there already.
    await endIdleChildren();
    process.execPath = program("node", "echo 'cannot make a thread' >&2; exit 1").file;
    const executor = childExecutor(bundle, pingPong);
    const failure = { code: "start-failed", cause: "cannot make a thread" };
    await expect(ask(executor)).rejects.toMatchObject({ code: "start-failed", failure });
    await executor.close();
  });

  test("gets only the flags that its container's Node.js supports", () => {
    const { folder } = program(
      "podman",
      'case "$*" in *older*) echo --experimental-permission -r;; *) echo --permission --experimental-permission -r;; esac',
    );
    vi.stubEnv("PATH", `${folder}${delimiter}${process.env["PATH"]}`);
    const flagFor = (image: string) => {
      vi.stubEnv("WORKBOOK_CONTAINER_IMAGE", image);
      return launchAt("B").args.filter((word) => word.endsWith("permission"));
    };
    expect(flagFor("older-node")).toEqual(["--experimental-permission"]);
    expect(flagFor("newer-node")).toEqual(["--permission"]);
  });
});

test.runIf(isUnix)("the sandbox's loader searches the folders of Node's own libraries (needs Unix)", () => {
  const system = ["/lib/gnu/libc.so.6", "/lib/gnu/libm.so.6", "/lib64/ld-linux-x86-64.so.2"];
  const own = ["/conda/bin/../lib/libnode.so.147", "/conda/bin/../lib/./libuv.so.1", "/opt/icu/libicuuc.so.78"];

  expect(libraryPathArgs(system)).toEqual([]);
  expect(libraryPathArgs([...own, ...system])).toEqual(["--setenv", "LD_LIBRARY_PATH", "/conda/lib:/opt/icu"]);
});

describe("a sandbox's startup error", () => {
  test("is reported by the line that names the cause, and not by the last line", () => {
    const place = "node:net:707\n    throw error;\n    ^\n";
    const report = "\n    at new Socket (node:net:707:24) {\n  code: 'ERR_ACCESS_DENIED'\n}\n\nNode.js v26.15.1\n";
    expect(findCause(`${place}\nError: Access has been restricted.${report}`)).toBe(
      "Error: Access has been restricted.",
    );
    expect(findCause("warning: old kernel\nbwrap: No permissions to create new namespace\n")).toMatch(
      /^bwrap: No perm/,
    );
    expect(findCause("")).toBe("");
  });

  test("explains the fix if AppArmor caused it", () => {
    for (const words of [
      "setting up uid map: Permission denied",
      "loopback: Failed RTM_NEWADDR: Operation not permitted",
    ])
      expect(addAppArmorHint(`bwrap: ${words}`, true)).toMatchSnapshot();
  });

  test("keeps its text if it has another cause", () => {
    expect(addAppArmorHint("bwrap: setting up uid map: Permission denied", false)).toBe(
      "bwrap: setting up uid map: Permission denied",
    );
    expect(addAppArmorHint("bwrap: execvp /node: No such file or directory", true)).toContain("bwrap: execvp");
    expect(addAppArmorHint("", true)).toBe("");
  });
});
