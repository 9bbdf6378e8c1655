/** An instructor's decision, as data. Points and dates are as they were typed, and an empty text takes one back. */
import * as z from "zod";
import { reasonSchema } from "../reasons/reasons.ts";

/** The most characters in a comment or a reason. */
export const maxCommentLength = 10_000;

/** The version that the instructor saw, from `readReviewState`. Without one, the decision replaces whatever is there. */
const seen = z.string().optional();
const grade = { student: z.string(), task: z.string(), seen };
const place = z.strictObject({ hash: z.string(), file: z.string(), from: z.number().int(), to: z.number().int() });

export const decisionSchema = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("comment"), ...grade, text: z.string() }),
  z.strictObject({
    kind: z.literal("line-comment"),
    ...grade,
    /** The caller chooses it, so that a retry doesn't add a second comment. */
    id: z.string().min(1).max(100),
    text: z.string(),
    /** Only a new comment needs it. */
    place: place.optional(),
  }),
  z.strictObject({ kind: z.literal("cluster-comment"), clusters: z.array(z.string()).min(1), text: z.string(), seen }),
  z.strictObject({ kind: z.literal("points"), ...grade, points: z.string(), reason: z.string() }),
  z.strictObject({ kind: z.literal("due"), ...grade, due: z.string() }),
  z.strictObject({ kind: z.literal("handed-in"), ...grade, time: z.string() }),
  z.strictObject({ kind: z.literal("accept"), ...grade, reasons: z.array(reasonSchema), isAccepted: z.boolean() }),
  z.strictObject({ kind: z.literal("accept-unmatched"), sources: z.array(z.string()), isAccepted: z.boolean() }),
  z.strictObject({ kind: z.literal("reviewed"), ...grade, isReviewed: z.boolean() }),
]);
export type Decision = z.infer<typeof decisionSchema>;
export type DecisionOf<Kind extends Decision["kind"]> = Extract<Decision, { kind: Kind }>;
