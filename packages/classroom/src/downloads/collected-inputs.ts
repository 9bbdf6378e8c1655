/** Tells whether collecting a class's downloads again could change anything. */
import { lstatSync } from "node:fs";
import { type ClassFolder, listArrivals, readClassSettings } from "@workbook/intake/internal";
import { fingerprint, fingerprintCourse } from "../records/fingerprint.ts";
import { hashRecords, readLocalFiles, updateLocalFiles } from "../records/local-files.ts";

export function markCollected(root: string, folder: ClassFolder): void {
  updateLocalFiles(folder, { collected: describeInputs(root, folder) });
}

/** Work in a linked folder can change at any time. */
export function isCollected(root: string, folder: ClassFolder): boolean {
  const hasLink = listArrivals(folder).some(({ path }) => lstatSync(path).isSymbolicLink());
  return !hasLink && readLocalFiles(folder).collected === describeInputs(root, folder);
}

function describeInputs(root: string, folder: ClassFolder): string {
  const { settings, roster, history, collected, encodings, forgotten, downloads, submissions, attempts } = folder;
  return [
    hashRecords(folder, [settings, roster, history, collected, encodings, forgotten]),
    fingerprint([downloads, submissions, attempts]),
    fingerprintCourse(root, Object.keys(readClassSettings(settings, () => {}).tasks)),
  ].join();
}
