/** `review` with a class's folder: serves its report with controls until Ctrl-C, and then writes the files to upload. */
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { resolve } from "node:path";
import { classFolder, listUndelivered, ReviewSite, readClass } from "@workbook/classroom/internal";
import { root } from "@workbook/course/internal/installation";
import { bold } from "../../output/colours.ts";
import { indented, openInBrowser, print, setStatusLine } from "../../output/print.ts";
import { onFirstSignal, signals } from "../../processes/shutdown.ts";
import { listen } from "../../serving/loopback.ts";
import { handleOneTimeLink, isOneTimeLink } from "../../serving/one-time-links.ts";
import { reviewPorts, startOnFreePort } from "../../serving/ports.ts";
import { keyParameter } from "../../serving/protocol.ts";
import { requireKey } from "../../serving/require-key.ts";
import { displayPath, formatLines, undeliveredText } from "./messages.ts";

export async function reviewClass(path: string): Promise<void> {
  const folder = classFolder(resolve(path));
  if (!existsSync(folder.gradebook))
    throw new Error(`${path} has no grades yet; first run: npm run class -- ${displayPath(path)} DOWNLOADS --task NN`);

  setStatusLine("Reading the class…");
  const key = randomBytes(16).toString("hex");
  const site = new ReviewSite(root, folder.dir, key);
  await site.prepare();

  const listener = await startOnFreePort(reviewPorts, (port) => {
    const server = createServer((request, response) =>
      isOneTimeLink(request) ? handleOneTimeLink(request, response) : site.handle(request, response),
    );
    requireKey(server, key, { name: "the review", path: "/" });
    return listen(server, port);
  });
  const stopped = new Promise<void>((stop) => {
    for (const signal of signals) onFirstSignal(signal, stop);
  });

  const url = `${listener.url}?${keyParameter}=${key}`;
  print(`${bold("Review")}  ${url}\nCtrl-C stops the server, and writes the files to upload.\n`);
  if (process.stdout.isTTY) void openInBrowser(url);
  await stopped;

  // The terminal may have been closed, which mustn't keep the files from being written.
  process.stdout.on("error", () => {});
  process.stderr.on("error", () => {});
  await listener.close();
  const { isCurrent, uploads, problems } = await site.finish(() => print("\nWriting the files…\n"));
  if (!isCurrent)
    throw new Error(`the class has changed meanwhile; to write its files, run: npm run class -- ${displayPath(path)}`);

  print("The report and the files to upload are up to date.\n");
  for (const { file, how, changes, warning } of uploads)
    if (changes !== 0)
      print(`${bold("Upload")}  ${displayPath(file)}\n${indented([how, warning ?? []].flat().join("\n"), 8)}\n`);
  print(formatLines(...problems) + (await undeliveredText(listUndelivered(readClass(folder.dir)))));
}
