/** The report of a grade, as `--json` writes it. */
import * as z from "zod";

/**
 * The outcome of a requirement. Only `passed` and `failed` judge the learner's code; the message of an `error` names
 * its cause.
 */
export const statusSchema = z.enum(["passed", "failed", "not-started", "error"]);
/** The outcome of a requirement. */
export type Status = z.infer<typeof statusSchema>;

/** The time of one search, and its size: states, or the events of a simulation. */
export const searchTimeSchema = z.strictObject({
  setting: z.string(),
  seen: z.number().int(),
  elapsedMs: z.number(),
});
/** The time and the size of one search. */
export type SearchTime = z.infer<typeof searchTimeSchema>;

/** One requirement's result. */
export const requirementResultSchema = z.strictObject({
  id: z.string(),
  title: z.string(),
  points: z.number(),
  outOf: z.number(),
  visibility: z.enum(["public", "hidden"]),
  status: statusSchema,
  /** One line; empty when there is nothing to say. */
  message: z.string(),
  /** A token for `npm run replay`: the counterexample, or the run of a script. Empty if there is neither. */
  trace: z.string(),
  /** A summary of the searches. */
  coverage: z.string(),
  /** The time that the requirement took; absent in reports of the first release. */
  elapsedMs: z.number().optional(),
  /** The searches, in the order in which they ran. */
  searches: z.array(searchTimeSchema).readonly().optional(),
});
/** One requirement's result. */
export type RequirementResult = z.infer<typeof requirementResultSchema>;

/** One exercise's result for one target. */
export const exerciseResultSchema = z.strictObject({
  id: z.string(),
  /** The graded target: `submission`, `starter`, `solution`, `mutant:NAME`, `variant:NAME`. */
  target: z.string(),
  points: z.number(),
  outOf: z.number(),
  /** Distinct states of all searches together. */
  states: z.number().int(),
  transitions: z.number().int(),
  /** Executions of protocol code, excluding audits. */
  executions: z.number().int(),
  elapsedMs: z.number(),
  requirements: z.array(requirementResultSchema),
});
/** One exercise's result for one target. */
export type ExerciseResult = z.infer<typeof exerciseResultSchema>;

/** The schema of a whole report. */
export const reportSchema = z.strictObject({
  schema: z.literal("workbook.report/1"),
  /** The course's version, and its commit where that's known. Reports of 0.1.0 have neither. */
  version: z.string().optional(),
  commit: z.string().optional(),
  exercises: z.array(exerciseResultSchema),
});
/** A whole report. Two reports on the same sources differ only in their fields `elapsedMs`. */
export type Report = z.infer<typeof reportSchema>;
