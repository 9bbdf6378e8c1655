/** Explains the `TypeError` of code that changes a value which the harness has frozen. */
import type { RequirementRecord } from "@workbook/grading-core";

/**
 * How V8, SpiderMonkey and JavaScriptCore reject an assignment, an addition or a deletion. Their errors have neither a
 * code nor the object, so there's only the wording to go by.
 */
const engineWordings = [
  /^TypeError: Cannot assign to read only property '.*' of object/,
  /^TypeError: Cannot (delete|redefine) property/,
  /^TypeError: Cannot (add\/remove sealed|modify frozen) array elements/,
  /^TypeError: .* is not extensible/,
  /^TypeError: .* is read-only/,
  /^TypeError: .* is non-configurable and can't be deleted/,
  /^TypeError: .* array with non-writable length/,
  /^TypeError: (Attempted to assign to readonly|Unable to delete) property/,
];

export function explainFrozenValue({ run, detail }: Pick<RequirementRecord, "run" | "detail">): string | undefined {
  const thrown = String(run?.violation?.data?.["thrown"] ?? detail);
  if (!engineWordings.some((wording) => wording.test(thrown))) return undefined;

  return (
    "That line changes a frozen value. Log records, messages and the arguments that your code gets are frozen, with " +
    "everything in them. Copy one with `structuredClone` before you keep or change it."
  );
}
