/**
 * An alias of `@workbook/course/vitest`, for exercises and learners' folders that were written for an earlier version.
 * The path is relative, because an installed course has no links to its own packages until that module makes them.
 */
export { defineCourse, defineExercise } from "../../../course/src/vitest/index.js";
