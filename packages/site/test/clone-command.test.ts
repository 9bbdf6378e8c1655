/** @module-tag thorough */

import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { findRepositoryUrl, formatCloneCommand, toPublicUrl } from "../src/markdown/clone-command.ts";

describe("the clone command", () => {
  it.each([
    ["https://example.org/ann/course.git", "https://example.org/ann/course.git"],
    ["https://ann:password@example.org:8443/ann/course?key=1", "https://example.org:8443/ann/course"],
    ["git@example.org:ann/course.git", "https://example.org/ann/course.git"],
    ["ssh://git@example.org:2222/ann/course.git", "https://example.org/ann/course.git"],
    ["git@alias:ann/course.git", undefined],
    ["../course", undefined],
    ["C:\\course", undefined],
    ["file:///course", undefined],
  ])("shows the remote %s as %s", (remote, expected) => {
    expect(toPublicUrl(remote)).toBe(expected);
  });

  it("changes into the new folder, and starts the course", () => {
    expect(formatCloneCommand("https://example.org/ann/course.git")).toBe(
      "git clone https://example.org/ann/course.git\ncd course\nnpm start\n",
    );
  });

  it("names the origin of a clone, but not for an edition inside it, whose readers must not get the solutions", () => {
    const clone = createTempFolder("clone-");
    execFileSync("git", ["init", "--quiet"], { cwd: clone });
    expect(findRepositoryUrl(clone)).toBeUndefined();
    execFileSync("git", ["remote", "add", "origin", "https://example.org/course.git"], { cwd: clone });
    mkdirSync(join(clone, "edition"));
    expect(findRepositoryUrl(clone)).toBe("https://example.org/course.git");
    expect(findRepositoryUrl(join(clone, "edition"))).toBeUndefined();
  });
});
