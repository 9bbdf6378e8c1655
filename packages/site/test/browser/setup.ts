/** Runs before each browser test file: a test that fails saves its evidence, and its error says where. */
import { basename, join } from "node:path";
import { afterAll, afterEach } from "vitest";
import { forgetEvidence, saveEvidence } from "./evidence.ts";

const failures = join(import.meta.dirname, "../../../../.turbo/failures");

afterEach(async ({ task }) => {
  const [error] = task.result?.errors ?? [];
  if (!error) return;

  const title = task.name.replace(/\W+/g, "-").slice(0, 60);
  const folder = join(failures, basename(task.file.name, ".test.ts"), title);
  await saveEvidence(folder);
  error.message += `\nScreenshots and the output of servers are in ${folder}`;
});

afterAll(forgetEvidence);
