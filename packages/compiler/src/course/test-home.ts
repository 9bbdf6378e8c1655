/**
 * Internal: keeps the workbook's own tests, and the commands that they start, away from the work of whoever owns the
 * clone.
 */
import { relative } from "node:path";

/**
 * While this course's own tests run, the temporary folder that stands in for its `exercises/ID/src` and `.workbook`. A
 * copy of the course that a test has made keeps its own.
 */
export function findTestHome(root: string): string | undefined {
  const { WORKBOOK_TEST_COURSE: course, WORKBOOK_TEST_HOME: home } = process.env;
  return course !== undefined && relative(course, root) === "" ? home : undefined;
}
