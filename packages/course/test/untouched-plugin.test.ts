/**
 * Skipping an untouched exercise relies on a private part of Vitest, which another version may not have.
 *
 * @module-tag thorough
 */
import { expect, it, vi } from "vitest";
import { ForksPoolWorker } from "vitest/node";
import { untouchedPlugin } from "../src/vitest/untouched-plugin.ts";

vi.mock("../src/vitest/untouched.ts", () => ({ describeUntouched: () => "1: who votes?" }));

interface Reporter {
  onTestRunStart(files: readonly object[]): void;
}

interface PluginHooks {
  config(): { test: { pool: { createPoolWorker(options: object): object } } };
  configureVitest(context: object): void;
}

/** The worker that an untouched exercise gets in a run of two exercises. */
function createWorker(testRun: object | undefined): object {
  const plugin = untouchedPlugin("00-warm-up") as unknown as PluginHooks;
  const vitest = { config: { reporters: [] as Reporter[] }, logger: {}, _testRun: testRun };
  const project = { vitest };
  const files = [project, {}].map((owner) => ({ project: owner, moduleId: "/test/visible.test.ts" }));

  plugin.configureVitest({ vitest });
  for (const reporter of vitest.config.reporters) reporter.onTestRunStart(files);
  return plugin.config().test.pool.createPoolWorker({ project, method: "run", distPath: "" });
}

it("an untouched exercise starts no process", () => {
  expect(createWorker({ collected() {}, updated() {} })).not.toBeInstanceOf(ForksPoolWorker);
});

it.each([
  ["is missing", undefined],
  ["lacks a method", { collected() {} }],
])("an untouched exercise gets an ordinary worker if Vitest's private test run %s", (_, testRun) => {
  expect(createWorker(testRun)).toBeInstanceOf(ForksPoolWorker);
});
