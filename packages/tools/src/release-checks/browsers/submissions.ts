/**
 * The code that every engine grades: reference solutions, each with one edit that engines are known to treat
 * differently.
 */
import { join } from "node:path";
import { readSources } from "@workbook/grading/course";
import { root } from "@workbook/workbook";

export interface Submission {
  readonly name: string;
  /** The file to edit, a text in it, and its replacement. */
  readonly edit: readonly [path: string, before: string, after: string];
  /**
   * `proved`: full points from exhaustive searches. `line`: the report names the edited line. `handler`: the editor
   * marks it.
   */
  readonly expects: "proved" | "line" | { readonly handler: string };
}

const inShop = (code: string) => ["shop.ts", "this.shipped.add(id);", code] as const;

export const submissionsByExercise: Readonly<Record<string, readonly Submission[]>> = {
  "00-warm-up": [
    { name: "a thrown error", edit: inShop('throw new Error("no");'), expects: "line" },
    {
      name: "a broken rule in a tail call",
      edit: inShop('return this.ctx.send("nobody", { type: "x" });'),
      expects: "line",
    },
    {
      name: "an unhandled rejection after many awaits",
      edit: inShop('(async () => { for (let n = 0; n < 50; n++) await null; throw new Error("no"); })();'),
      expects: "line",
    },
  ],
  "01-two-phase-commit": [
    {
      name: "a broken invariant",
      edit: ["coordinator.ts", "=== this.participants.length", ">= 1"],
      expects: { handler: "onVote(" },
    },
    {
      name: "a bound method",
      edit: ["coordinator.ts", "readonly yes =", "readonly finish = this.decide.bind(this); readonly yes ="],
      expects: "proved",
    },
  ],
};

/** A submission's files, and the location of its edit. */
export function applyEdit(exercise: string, [path, before, after]: Submission["edit"]) {
  const folder = join(root, "solutions", exercise, "src");
  const reference = readSources(folder);
  const text = reference[path] ?? "";

  const line = text.split("\n").findIndex((each) => each.includes(before)) + 1;
  if (line === 0) throw new Error(`${join(folder, path)} no longer has "${before}"; update browsers/submissions.ts`);
  return { files: { ...reference, [path]: text.replace(before, after) }, location: `${path}:${line}` };
}
