/**
 * The packages that the grader worker provides to requirement files. Every other import is bundled into those files.
 */
export const packageNames = [
  "@workbook/grading",
  "@workbook/harness",
  "@workbook/properties",
  "@workbook/simulator",
  "vitest",
] as const;
