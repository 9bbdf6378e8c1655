#!/usr/bin/env node
/** Runs a program from its source: `run-source packages/workbook/src/main.ts grade 01`. */
import modules from "node:module";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { diskSentence } from "./disk-sentence.js";
import { programFile } from "./program-file.js";

// Removes this script's own argument, so that the program finds its words in the usual place.
const [module = ""] = process.argv.splice(2, 1);
process.setSourceMapsEnabled(true);
// The reader of a pipe may close it early: `npm run doctor | head`.
process.stdout.on("error", (error) => {
  if (error.code === "EPIPE") process.exit();
  throw error;
});
try {
  const file = await programFile(pathToFileURL(module));
  // From version 22 on, Node keeps what it has compiled. It lies in the build's folder, and is removed with it.
  modules.enableCompileCache?.(join(dirname(file), "compiled"));
  await import(pathToFileURL(file).href);
} catch (error) {
  const sentence = diskSentence(error);
  if (sentence === undefined) throw error;
  process.stderr.write(`${sentence}\n`);
  process.exitCode = 1;
}
