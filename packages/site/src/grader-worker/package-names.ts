/**
 * The packages that the grader worker provides to requirement files. Every other import is bundled into those files,
 * except a subpath of one of these, which has to be listed too.
 */
export const packageNames = [
  "@workbook/grading",
  "@workbook/harness",
  "@workbook/properties",
  "@workbook/properties/internal/anomalies",
  "@workbook/simulator",
  "vitest",
] as const;
