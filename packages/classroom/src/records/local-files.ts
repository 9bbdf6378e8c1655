/** What this copy of a class knows about its report and exports, in `.local/files.json`. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { type ClassFolder, hashFile, readData, saveFile } from "@workbook/intake/internal";
import * as z from "zod";
import { sha256 } from "../grade/results.ts";
import { saveDurably } from "../storage/save-durably.ts";

const formSchema = z.object({ marked: z.boolean().optional(), separator: z.enum([",", ";"]).optional() });
const uploadSchema = z.object({
  file: z.string(),
  how: z.string(),
  changes: z.number().optional(),
  warning: z.string().optional(),
});

const decidedSchema = z.object({
  grade: z.string(),
  at: z.string(),
  /** What it led to. */
  points: z.number().nullable(),
  /** It changed a deadline or a submission's time, and nothing was collected or graded since. */
  isNewTime: z.boolean(),
});

const localFilesSchema = z.object({
  schema: z.literal("workbook.files/1"),
  /** The decisions on grades that were made here, and that no file holds yet. */
  decided: z.array(decidedSchema).default([]),
  /** The fingerprint of what the last collection read and wrote. */
  collected: z.string().optional(),
  /** The formats of the exports that were removed as outdated. */
  formats: z.record(z.string(), formSchema).default({}),
  /** The outcome of the last writing, with the hash of the records that it was based on. Paths are within `exports/`. */
  written: z.object({ records: z.string(), uploads: z.array(uploadSchema), problems: z.array(z.string()) }).optional(),
});
export type LocalFiles = z.infer<typeof localFilesSchema>;

export const localFilesOf = ({ local }: ClassFolder) => join(local, "files.json");

/** A hash, so that this file names no student. */
export const identifyGrade = (student: string, task: string) => sha256(`${student} ${task}`, 16);

export function readLocalFiles(folder: ClassFolder): LocalFiles {
  const file = localFilesOf(folder);
  return existsSync(file) ? readData(file, localFilesSchema) : { schema: "workbook.files/1", decided: [], formats: {} };
}

export function updateLocalFiles(folder: ClassFolder, change: Partial<LocalFiles>): void {
  // Everything but the formats can be worked out again.
  const save = Object.keys(change.formats ?? {}).length > 0 ? saveDurably : saveFile;
  save(localFilesOf(folder), `${JSON.stringify({ ...readLocalFiles(folder), ...change }, null, 1)}\n`);
}

/** The files that a decision can change, apart from the marks, which no report or export shows. */
export function listDecisionFiles(folder: ClassFolder): string[] {
  const { settings, overrides, decisions, notes, comments, formerComments, formerCommentLog } = folder;
  return [settings, overrides, decisions, notes, comments, formerComments, formerCommentLog];
}

/** The files from which the report and the exports are made. Submissions and results are named there by their hashes. */
function listRecordFiles(folder: ClassFolder): string[] {
  const { roster, collected, gradebook, history, forgotten } = folder;
  return [...listDecisionFiles(folder), roster, collected, gradebook, history, forgotten];
}

export function hashRecords(folder: ClassFolder, files = listRecordFiles(folder)): string {
  return sha256(files.map(hashFile).join(), 32);
}
