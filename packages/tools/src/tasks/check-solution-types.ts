/**
 * The `typecheck` task of a solution. Its mutants, variants and checkpoints are patches, which `tsc` alone can't read.
 */
import { basename } from "node:path";
import { findRoot } from "@workbook/grading";
import { checkTypes } from "../check/type-check.ts";
import { Tally } from "../cli/tally.ts";
import { withSharedBuildInfo } from "./shared-build-info.ts";

const isThisSolution = (folder: string) => folder === `solutions/${basename(process.cwd())}`;
const results = await withSharedBuildInfo(".", (args) => checkTypes(findRoot(process.cwd()), isThisSolution, args));

const tally = new Tally();
tally.add(...results);
tally.close();
