/**
 * A violation should carry its details as data, such as a code and the nodes involved. If it doesn't, the `compat-*`
 * modules guess them from its message. This checks that the course's own exercises never rely on that fallback.
 */
import type { RequirementRecord } from "@workbook/grading";
import type { Trace } from "@workbook/harness";

/** One line for each property whose failing runs need such a file. */
export function listCompatUses(records: readonly Pick<RequirementRecord, "exercise" | "run">[]): string[] {
  const uses = records.flatMap(({ exercise, run }) => {
    const problem = run && findCompatUse(run);
    return problem ? `${exercise}: "${run.violation?.property}" ${problem}` : [];
  });
  return [...new Set(uses)];
}

function findCompatUse({ violation }: Trace): string | undefined {
  if (!violation) return undefined;

  const { code, kind, nodes, subjects } = violation;
  if (code === undefined) return "has no code, so compat-messages.ts and cited-phrases.ts read its message";
  if (code === "goal-missed")
    return "returns a bare message, whose grammar compat-messages.ts guesses; return a Diagnosis";

  const needsNodes = kind !== "unreached" && !nodes && !subjects;
  return needsNodes ? "names no nodes; return a Diagnosis with nodes or subjects" : undefined;
}
