/**
 * Checks that the course's own runs need no `compat` file, which guess from a message's wording what a violation
 * doesn't say as data.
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
  return needsNodes
    ? "leaves compat-nodes.ts to search its message; return a Diagnosis with nodes or subjects"
    : undefined;
}
