/** Whose work is marked as reviewed, in the append-only log `reviewed.jsonl`. */
import type { ClassFolder } from "@workbook/intake";
import * as z from "zod";
import { readLog } from "../storage/log-file.ts";

/** A mark is for the attempt with this hash. */
const markSchema = z.strictObject({
  at: z.iso.datetime({ offset: true }),
  by: z.string(),
  student: z.string(),
  task: z.string(),
  hash: z.string(),
  isReviewed: z.boolean(),
});
export type Mark = z.infer<typeof markSchema>;

export const readMarks = ({ reviewed }: ClassFolder) => readLog(reviewed, markSchema, "mark");
