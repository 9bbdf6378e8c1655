/**
 * Starts a program, for bin.cjs or a script in the root package.json:
 * `node packages/launcher/run.cjs packages/site/src/build.ts`. This file and node-versions.cjs must parse on any
 * version of Node, however old. Only supported versions load the rest.
 */
const { engines } = require("../../package.json");
const { isFit, sentenceOn } = require("./setup/node-versions.cjs");

if (isFit(engines.node, process.versions.node)) require("./setup/begin.cjs");
else {
  process.stderr.write(`${sentenceOn(engines.node, process.versions.node)}\n`);
  process.exitCode = 1;
}
