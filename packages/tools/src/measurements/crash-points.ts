/**
 * The report of `npm run postgres -- 02` on a buggy coordinator, for its notes: the crash points of the first transfer.
 * The databases are in memory, so that every machine can make the report. A test compares it with the report for
 * PostgreSQL.
 */

import { join } from "node:path";
import { createCrashReport, MemoryDatabase, reportText, tryCoordinator } from "@workbook/postgres";
import { root } from "@workbook/workbook";
import { withTempDir } from "../cli/temp-dir.ts";

const [name = ""] = process.argv.slice(2);
await withTempDir("crash-points-", async (folder) => {
  const databases = [new MemoryDatabase(), new MemoryDatabase()];
  const target = { kind: "mutant", name } as const;
  const scenarios = await tryCoordinator({ root, target, databases, logFile: join(folder, "log") });
  process.stdout.write(reportText(createCrashReport(name, "in memory", scenarios.slice(0, 1))));
});
