/**
 * Where the course is, and what kind of installation it is.
 *
 * The course runs either from a folder with all of its sources, such as a Git clone, or as an npm package that `init`
 * has installed in a learner's folder. Either can be a learner's edition (also called a handout): the copy that an
 * instructor gives to students, without solutions and hidden requirements.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { findRoot, homeOf, isPackage, versionOf } from "@workbook/grading/course";

/** The folder of the course: the clone, or the installed package. */
export const root: string = findRoot(dirname(fileURLToPath(import.meta.url)));

/** The folder with the learner's own files. In a clone it is the same. */
export const learnerFolder: string = homeOf(root);

/** True if the course is an installed package rather than an editable clone. */
export const isInstalled: boolean = isPackage(root);

/** The workbook's version, as its `package.json` has it. */
export const version: string = versionOf(root);

/** True in an edition for learners, without solutions and hidden requirements. */
export const isHandout: boolean = !existsSync(join(root, "solutions"));

/** True in a full clone, as authors and instructors have: with solutions, mutants and the workbook's own tests. */
export const isFullClone: boolean = !isHandout && !isInstalled;
