/** Lists the comments that need the instructor: those that met in a merge, reach nobody, or whose points have lapsed. */
import { listStrandedComments } from "../failures/regraded-comments.ts";
import { formatCommentPoints } from "../grade/typed-points.ts";
import type { Reason } from "../reasons/reasons.ts";
import type { Register } from "../records/comments.ts";
import { listComments } from "../standings/comments.ts";
import type { ClassData } from "../standings/graded-class.ts";

export function checkComments(data: ClassData): { student: string; task: string; reason: Reason }[] {
  return data.gradebook.grades.flatMap(({ student, task, worth, override }) =>
    listComments(data, student, task).flatMap(({ text, points, rivals, audience, hasLapsed }) => {
      if (audience.kind === "nobody") return { student, task, reason: { code: "comment-unread", text } as const };

      const reasons: Reason[] = [];
      if (rivals.length > 0) reasons.push({ code: "comments-met", versions: toVersions(rivals, worth) });
      if (hasLapsed && points !== 0 && !override)
        reasons.push({ code: "points-lapsed", text, points: formatCommentPoints(points, worth) });
      return reasons.map((reason) => ({ student, task, reason }));
    }),
  );
}

/** These belong to no single grade. */
export function checkFailureComments(data: ClassData): Reason[] {
  const merged = [...data.comments.values()].flatMap(({ first, rivals }): Reason | [] =>
    "cluster" in first && rivals.length > 0
      ? { code: "comments-met", versions: toVersions(rivals, 100), cluster: first.cluster }
      : [],
  );
  return [...merged, ...listStrandedComments(data)];
}

function toVersions(rivals: Register["rivals"], worth: number) {
  return rivals.map((version) => ({ ...version, points: formatCommentPoints(version.points, worth) }));
}
