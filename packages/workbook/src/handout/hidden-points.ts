/**
 * Records in a learner's edition what each exercise's hidden requirements are worth, since the edition doesn't have
 * them.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { outlineTest } from "@workbook/compiler";
import { hiddenFiles } from "@workbook/grading/run";

/**
 * Each `exercise.json` with its `hiddenPoints`, by path. An exercise that computes some of these points is left as it
 * is.
 */
export function addHiddenPoints(root: string, ids: readonly string[]): Record<string, string> {
  const files = ids.flatMap((id) => {
    const outlines = hiddenFiles(root, id).map((file) => outlineTest(readFileSync(file, "utf8")));
    const allPoints = outlines.flatMap((outline) => outline?.requirements.map(({ points }) => points));
    if (!allPoints.every((points) => points !== undefined)) return [];

    const hiddenPoints = allPoints.reduce((sum, points) => sum + points, 0);
    const path = `exercises/${id}/exercise.json`;
    // Inserting a line keeps the file's formatting.
    const text = readFileSync(join(root, path), "utf8").replace("{", `{\n  "hiddenPoints": ${hiddenPoints},`);
    return [[path, text] as const];
  });
  return Object.fromEntries(files);
}
