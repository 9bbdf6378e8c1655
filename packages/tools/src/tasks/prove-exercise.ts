/**
 * The `prove`, `prove-rest` and `prove-variants` tasks: one stage of the self-test of the solution in the current
 * folder.
 */
import { basename } from "node:path";
import { findRoot } from "@workbook/grading";
import { Tally } from "../cli/tally.ts";
import { runStage, type Stage } from "../test/self-test.ts";

const stage = ["prove", ...process.argv.slice(2)].join("-") as Stage;
const { results } = await runStage(findRoot(process.cwd()), basename(process.cwd()), stage);
const tally = new Tally();
tally.add(...results);
tally.close();
