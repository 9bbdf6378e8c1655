/**
 * The lookahead for countdowns, on compiled code that retries a call. Each attempt has a new call id.
 *
 * @module-tag thorough
 */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { explore } from "@workbook/explorer";
import { type Executor, none } from "@workbook/harness";
import { createTempFolder } from "@workbook/test-kit";
import { root } from "@workbook/workbook";
import { expect, test } from "vitest";
import { openTarget } from "../../src/bench/open-target.ts";

const exercise = "11-saga-compensation";
const endlessRetry = "if (!result.ok) continue;";

/** Searches the reference, with these statements in place of its reaction to a timeout. */
async function search(onTimeout: string) {
  const dir = createTempFolder("retries-");
  cpSync(join(root, "solutions", exercise, "src"), dir, { recursive: true });
  const file = join(dir, "coordinator.ts");
  const source = readFileSync(file, "utf8").replace("for (;;)", "for (let attempt = 1; ; attempt++)");
  expect(source).toContain(endlessRetry);
  writeFileSync(file, source.replace(endlessRetry, `if (!result.ok) { ${onTimeout} }`));

  const params = { plan: "ship-decides", refuses: "none", busy: 0 };
  const { cluster, executor } = await openTarget({
    exercise,
    target: { kind: "submission", dir },
    name: "order",
    params,
  });
  let longestHistory = 0;
  const execute: Executor["execute"] = (requests) => {
    longestHistory = Math.max(longestHistory, ...requests.map(({ history }) => history.length));
    return executor.execute(requests);
  };

  const { hasCountdowns = false } = await explore(cluster, {
    network: "multiset",
    faults: { ...none, timeouts: { coordinator: 1 } },
    countdowns: { mode: "find", includesResends: true, exempt: [] },
    executor: { execute },
  });
  return { hasCountdowns, longestHistory };
}

test.each(["attempt = 0; continue;", "attempt = 0; await this.ctx.sleep(10); continue;"])(
  "a loop that keeps no count is followed only until it repeats: %s",
  async (onTimeout) => {
    const { hasCountdowns, longestHistory } = await search(onTimeout);
    expect(hasCountdowns).toBe(false);
    expect(longestHistory).toBeLessThan(16);
  },
);

test.each([
  'if (attempt === 20) return "refused"; continue;',
  'if (attempt === 20) return "refused"; await this.ctx.sleep(10); continue;',
])("a loop that gives up is a countdown: %s", async (onTimeout) => {
  expect((await search(onTimeout)).hasCountdowns).toBe(true);
});
