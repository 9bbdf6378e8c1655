/** What a class has published, in `published.json`: every grade so far, and the last settings and tables to upload. */
import { existsSync } from "node:fs";
import { type ClassFolder, readData, writeData } from "@workbook/intake";
import * as z from "zod";

/** An empty grade has the points `null`. */
const valueSchema = z.strictObject({ points: z.number().nullable(), worth: z.number() });

const publishedSchema = z.strictObject({
  schema: z.literal("workbook.published/1"),
  /** The values that each grade has had, the current one last. */
  grades: z.array(z.strictObject({ student: z.string(), task: z.string(), values: z.array(valueSchema) })).optional(),
  /** The hash of each table to upload, by its name. */
  tables: z.record(z.string(), z.string()).optional(),
  /** The value of each setting, by its path. */
  settings: z.record(z.string(), z.string()).optional(),
});
type Published = z.infer<typeof publishedSchema>;
export type PublishedGrade = NonNullable<Published["grades"]>[number];

export function readPublished({ published }: ClassFolder): Published {
  return existsSync(published) ? readData(published, publishedSchema) : { schema: "workbook.published/1" };
}

export function updatePublished(folder: ClassFolder, change: Partial<Published>): void {
  writeData(folder.published, publishedSchema.parse({ ...readPublished(folder), ...change }));
}
