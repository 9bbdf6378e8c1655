/** `report`: writes a class's grades as pages. */

import { resolve } from "node:path";
import { plural } from "@workbook/harness/internal";
import { Command } from "commander";
import { root } from "../../installation.ts";
import { changeClass, publishEdits } from "./change.ts";
import { extensionWarning } from "./summary.ts";

interface Options {
  readonly comment?: string;
  readonly text?: string;
}

export function reportCommand(): Command {
  return new Command("report")
    .description(
      "Write a class's report: an overview, a page for each student, and misconceptions with an example of each.",
    )
    .argument("<CLASS>", "the class folder")
    .option("--comment <CLUSTER>", "add a comment for all students in this cluster")
    .option("--text <TEXT>", "the comment; an empty string removes it")
    .action(report);
}

async function report(dir: string, { comment: cluster, text }: Options): Promise<void> {
  const { readClass, writeReport } = await import("@workbook/classroom");
  if (cluster === undefined && text !== undefined)
    throw new Error("--text needs --comment CLUSTER, the cluster that it is for");

  if (cluster === undefined) {
    await publishEdits(dir);
    const file = writeReport(root, resolve(dir));
    process.stdout.write(await extensionWarning(readClass(resolve(dir))));
    process.stdout.write(`The report is ${file}. Its students/ folder has a page to give to each student.\n`);
    return;
  }

  if (text === undefined) throw new Error('--comment needs --text TEXT; --text "" removes the comment');
  await changeClass(dir, {}, async (folder) => {
    process.stdout.write(await commentOnCluster(folder.dir, cluster, text));
    return {};
  });
}

/** Records a comment for all students in a cluster of failures, and returns the confirmation. */
export async function commentOnCluster(dir: string, cluster: string, text: string): Promise<string> {
  const { commentOn } = await import("@workbook/classroom");
  const count = commentOn(dir, cluster, text);
  return `comment ${text === "" ? "removed" : "saved"} for ${plural(count, "student")}\n`;
}
