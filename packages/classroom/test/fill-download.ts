/** Fills in a downloaded table, without storing it in the class. Every student of the class keeps their row. */

import { fillGradebook, fillWorksheet } from "../src/exports/fill-table.ts";
import { readClass } from "../src/index.ts";
import type { GradebookKind } from "../src/tables/downloaded-table.ts";

export interface FillOptions {
  /** The `column` setting, by task. */
  readonly columns?: Readonly<Record<string, string>>;
  readonly tell?: (message: string) => void;
}

/** A worksheet is filled in for the class's first task. */
export function fillDownload(dir: string, kind: GradebookKind | "worksheet", file: string, options: FillOptions = {}) {
  const { columns = {}, tell = () => {} } = options;
  const data = readClass(dir);
  for (const [task, column] of Object.entries(columns)) Object.assign(data.settings.tasks[task]!, { column });

  const table =
    kind === "worksheet" ? fillWorksheet(data, data.tasks[0]!, file, tell) : fillGradebook(data, kind, file, tell);
  const bytes = table.serialize(table.cells);
  return { ...table, bytes, text: bytes.toString() };
}
