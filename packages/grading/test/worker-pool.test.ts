/**
 * Workers that start before their grade, or serve several grades.
 *
 * @module-tag thorough
 * @module-tag course
 */
import { findRoot } from "@workbook/compiler";
import { expect, it } from "vitest";
import { buildPackages } from "../src/run/package-builds.ts";
import { reuseWorkers, startSpareWorker, takeWorker } from "../src/run/worker-pool.ts";

it("a grade takes the spare worker instead of starting another", async () => {
  const packages = await buildPackages(findRoot(import.meta.dirname));
  const spare = startSpareWorker(packages);
  const taken = takeWorker(packages);
  await taken.end();
  expect(taken).toBe(spare);
}, 60_000);

it("a worker serves the next grade too, until reuse is turned off", async () => {
  const packages = await buildPackages(findRoot(import.meta.dirname));
  const stopReusing = reuseWorkers();
  const first = takeWorker(packages);
  await first.end();
  const second = takeWorker(packages);
  await second.end();
  await stopReusing();

  expect(second).toBe(first);
  expect(first.hasEnded).toBe(true);
}, 60_000);
