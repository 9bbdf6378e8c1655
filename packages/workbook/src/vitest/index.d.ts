/** An alias of `@workbook/course/vitest`. */
export { defineCourse, defineExercise } from "../../../course/src/vitest/index.js";
