import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { folderWith } from "@workbook/test-kit";
import { expect, it, onTestFinished } from "vitest";
import { launch, recordOutput, saveEvidence } from "./evidence.ts";

it("the evidence of a failure has the open page and a dead server's output, and nothing from an earlier run", async () => {
  const browser = await launch();
  onTestFinished(() => browser.close());
  await browser.newPage();
  await once(recordOutput(spawn(process.execPath, ["-e", "console.error(6 * 7); process.exitCode = 3"])), "close");

  const folder = folderWith({ "page-2.png": "" });
  await saveEvidence(folder);

  expect(readdirSync(folder).sort()).toEqual(["page-1.png", "process-1.log"]);
  expect(readFileSync(join(folder, "process-1.log"), "utf8")).toContain("42\n\n[ended with exit code 3]");
});
