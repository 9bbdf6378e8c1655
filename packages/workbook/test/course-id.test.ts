/** A course's id follows its folder, and no other. */
import { cpSync, mkdirSync, readdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { beforeEach, expect, it, vi } from "vitest";
import { createKey } from "../src/site/access.ts";
import { identifyCourse } from "../src/site/course-id.ts";

let first: string;
let second: string;

beforeEach(() => {
  vi.stubEnv("WORKBOOK_STATE_DIR", undefined);
  first = join(createTempFolder(), "course");
  second = join(createTempFolder(), "course");
  mkdirSync(first);
  return () => vi.unstubAllEnvs();
});

it("folders with the same name have different ids", () => {
  expect(identifyCourse(first).course).not.toBe(identifyCourse(second).course);
});

it("a renamed folder keeps its id and its former name", () => {
  const identity = identifyCourse(first);
  renameSync(first, `${second}-renamed`);
  expect(identifyCourse(`${second}-renamed`)).toEqual(identity);
});

it("a copy gets an id of its own, and drops the original's keys", () => {
  const identity = identifyCourse(first);
  createKey(first);
  cpSync(first, second, { recursive: true });

  expect(identifyCourse(second).course).not.toBe(identity.course);
  expect(readdirSync(join(second, ".workbook"))).toEqual(["course-id.json"]);
  expect(identifyCourse(first)).toEqual(identity);
});
