/** Line diffs between two sets of files. */
import { listHunks } from "@workbook/grading/line-diff";
import type { Files } from "./drafts.ts";

interface ChangedLine {
  readonly kind: "added" | "removed" | "same" | "place";
  readonly text: string;
}

interface ChangedFile {
  readonly path: string;
  readonly lines: readonly ChangedLine[];
}

const kinds = { "+": "added", "-": "removed", " ": "same" } as const;

/** The files that differ, with three lines of context around each change. */
export function diffFiles(before: Files, after: Files): readonly ChangedFile[] {
  const paths = [...new Set([...before.keys(), ...after.keys()])].sort();
  return paths
    .filter((path) => before.get(path) !== after.get(path))
    .map((path) => ({ path, lines: diffLines(before.get(path) ?? "", after.get(path) ?? "") }));
}

function diffLines(before: string, after: string): ChangedLine[] {
  return listHunks(before, after, 3).flatMap(({ newStart, lines }) => [
    { kind: "place", text: `from line ${newStart}` } as const,
    ...lines.map(({ sign, text }) => ({ kind: kinds[sign], text })),
  ]);
}
