/** An instructor's decision, as data. Points and dates are as they were typed, and an empty text takes one back. */
import * as z from "zod";
import { reasonSchema } from "../reasons/reasons.ts";

/** The most characters in a comment or a reason. */
export const maxCommentLength = 10_000;

/** The version that the instructor saw, from `readReviewState`. Without one, the decision replaces whatever is there. */
const seen = z.string().optional();
const grade = { student: z.string(), task: z.string(), seen };
/** The scale that the page showed. Without one, points are on the task's current scale. */
const worth = z.number().optional();
const place = z.strictObject({ hash: z.string(), file: z.string(), from: z.number().int(), to: z.number().int() });
/** The caller chooses it, so that a retry doesn't add a second comment. */
const id = z.string().min(1).max(100);
const comment = { ...grade, text: z.string(), points: z.string().optional(), worth };

export const decisionSchema = z.discriminatedUnion("kind", [
  /** Without an id, it replaces the comment that has no points, or with points, the one that has the same text. */
  z.strictObject({ kind: z.literal("comment"), ...comment, id: id.optional() }),
  /** Only a new comment needs its place. */
  z.strictObject({ kind: z.literal("line-comment"), ...comment, id, place: place.optional() }),
  z.strictObject({ kind: z.literal("cluster-comment"), clusters: z.array(z.string()).min(1), text: z.string(), seen }),
  z.strictObject({ kind: z.literal("points"), ...grade, points: z.string(), reason: z.string(), worth }),
  z.strictObject({ kind: z.literal("due"), ...grade, due: z.string() }),
  z.strictObject({ kind: z.literal("handed-in"), ...grade, time: z.string() }),
  z.strictObject({ kind: z.literal("accept"), ...grade, reasons: z.array(reasonSchema), isAccepted: z.boolean() }),
  z.strictObject({ kind: z.literal("accept-unmatched"), sources: z.array(z.string()), isAccepted: z.boolean() }),
  z.strictObject({ kind: z.literal("reviewed"), ...grade, isReviewed: z.boolean() }),
]);
export type Decision = z.infer<typeof decisionSchema>;
export type DecisionOf<Kind extends Decision["kind"]> = Extract<Decision, { kind: Kind }>;
