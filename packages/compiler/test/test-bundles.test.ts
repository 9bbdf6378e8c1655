/** A full test run compiles each of the course's mutants once, and shares nothing that can change. */
import { readdirSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Bundle } from "../src/bundle/compile.ts";
import type { BundleOptions } from "../src/course/bundle-options.ts";
import { shareAmongTests } from "../src/course/test-bundles.ts";

const root = process.env["WORKBOOK_TEST_COURSE"]!;
const mutant: BundleOptions = { root, exerciseId: "00-warm-up", target: { kind: "mutant", name: "forgets" } };

let cache: string;
beforeEach(() => {
  cache = createTempFolder("bundles-");
  vi.stubEnv("WORKBOOK_TEST_BUNDLES", cache);
});
afterEach(() => vi.unstubAllEnvs());

async function compileTo(code: string, options = mutant): Promise<string> {
  return (await shareAmongTests(options, async () => ({ code }) as Bundle)).code;
}

it("each mutant is compiled once", async () => {
  await compileTo("first");

  expect(await compileTo("second")).toBe("first");
  expect(await compileTo("third", { ...mutant, target: { kind: "mutant", name: "other" } })).toBe("third");
  expect(await compileTo("fourth", { ...mutant, exerciseId: "04-saga" })).toBe("fourth");
});

it.each<[string, Partial<BundleOptions>]>([
  ["a submission", { target: { kind: "submission" } }],
  ["a mutant in a copy of the course", { root: join(root, "copy") }],
  ["a bundle for the debugger", { debug: true }],
  ["a bundle for the watch", { notesRuns: true }],
])("%s is compiled every time", async (_, change) => {
  await compileTo("first", { ...mutant, ...change });

  expect(await compileTo("second", { ...mutant, ...change })).toBe("second");
});

it("a half-written file is a cache miss", async () => {
  await compileTo("first");
  truncateSync(join(cache, readdirSync(cache)[0]!), 8);

  expect(await compileTo("second")).toBe("second");
});
