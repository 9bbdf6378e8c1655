/** The format of `line-comments.jsonl`, the append-only log of all comments. Each entry is one version of a comment. */
import type { ClassFolder } from "@workbook/intake";
import * as z from "zod";
import { sha256 } from "../grade/results.ts";
import { readLog } from "../storage/log-file.ts";

const version = {
  at: z.iso.datetime({ offset: true }),
  by: z.string(),
  id: z.string(),
  /** An empty text deletes the comment. */
  text: z.string(),
  /** The times of the versions that its author saw. */
  replaces: z.array(z.string()),
};

const onSubmissionSchema = z.strictObject({
  ...version,
  student: z.string(),
  task: z.string(),
  /** Out of 100, so that they scale with the task's worth. */
  points: z.number().optional(),
});

/** A group has an entry for each member, so that forgetting one leaves the others theirs. */
const onLinesSchema = onSubmissionSchema.extend({
  /** The attempt that has the lines. */
  hash: z.string(),
  file: z.string(),
  from: z.number().int().positive(),
  to: z.number().int().positive(),
  quote: z.string(),
});

const onFailureSchema = z.strictObject({ ...version, cluster: z.string() });

const entrySchema = z.union([onLinesSchema, onSubmissionSchema, onFailureSchema]);
export type CommentEntry = z.infer<typeof entrySchema>;
export type Lines = Pick<z.infer<typeof onLinesSchema>, "hash" | "file" | "from" | "to" | "quote">;

export const readCommentLog = ({ comments }: ClassFolder) => readLog(comments, entrySchema, "comment");

/** Two colleagues who comment on the same subject get the same id, so that a merge sees two versions of one comment. */
export const identifyComment = (...subject: readonly string[]) => sha256(subject.join("\n"), 32);
