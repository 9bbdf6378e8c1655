/**
 * Internal: the types with which exercises 07 and 09 test their learners' functions.
 *
 * @packageDocumentation
 */
export type { FunctionTest, Mismatch, Reduction, TestedFunction } from "@workbook/grading-core/internal";
