/** An exercise's starter as the course handed it out, which tells a learner's edit from an update. */
import { homeOf, isPackage } from "@workbook/grading/course";
import { isInConflict } from "../compat/pull-conflict.ts";
import type { Tree } from "./files.ts";
import { findUpstream, isClone, listLocallyCommitted, readTree, tryGit } from "./git.ts";
import { hasInstalledVersion, readRecord, recordFile, settledFile } from "./record.ts";

/**
 * The hashes of the starter's files according to git, and according to each record. These can differ, because a pull
 * leaves the records behind, and an update may be uncommitted. There are none for an exercise that its author is
 * writing here, or while a new version is arriving.
 */
export function listReceivedStarters(root: string, id: string): Tree[] {
  if (isPackage(root)) {
    const record = hasInstalledVersion(root) ? readRecord(homeOf(root), recordFile) : undefined;
    return selectFolder([record?.files], `exercises/${id}/src/`);
  }
  if (isInConflict(root)) return [];

  const folder = `exercises/${id}/starter/`;
  const gitTree = isClone(root) ? readTree(root, findReceivedCommit(root, folder), folder) : undefined;
  return selectFolder([gitTree, readRecord(root, recordFile)?.files, readRecord(root, settledFile)?.files], folder);
}

/** Committing an edit doesn't make it the course's. */
function findReceivedCommit(root: string, folder: string): string {
  const upstream = listLocallyCommitted(root, folder).length > 0 ? findUpstream(root) : undefined;
  return (upstream && tryGit(root, "merge-base", "HEAD", upstream)?.trim()) || "HEAD";
}

/** What each tree has below a folder, without the trees that have nothing there. */
function selectFolder(trees: readonly (Tree | undefined)[], folder: string): Tree[] {
  return trees
    .map((tree) => [...(tree ?? [])].filter(([path]) => path.startsWith(folder)))
    .filter((files) => files.length > 0)
    .map((files) => new Map(files.map(([path, hash]) => [path.slice(folder.length), hash])));
}
