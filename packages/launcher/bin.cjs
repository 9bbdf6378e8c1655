#!/usr/bin/env node
/**
 * The `workbook` binary: `npx workbook grade 01`. The root's scripts call it by its path, because npm links it only
 * once the course is installed. Like run.cjs, it must parse on any version of Node.
 */
const { engines } = require("../../package.json");
const { isFit } = require("./setup/node-versions.cjs");

// The user may mean another copy of the course. Searching for it needs a supported version of Node; run.cjs rejects the
// others.
const canSearch = isFit(engines.node, process.versions.node) && process.argv[2] !== "init";
const other = canSearch ? require("./setup/nearest-course.cjs").nearestCourse() : undefined;
if (other !== undefined) require(other);
else {
  process.argv.splice(2, 0, `${__dirname}/../workbook/src/main.ts`);
  require("./run.cjs");
}
