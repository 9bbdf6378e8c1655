/** Reconstructs the base of the three-way merge: the course's files as the learner received them. */
import { isFromFirstRelease } from "../compat/first-release.ts";
import { type Tree, withStarters } from "./files.ts";
import { isClone, readUpstreamTree } from "./git.ts";
import type { CourseRecord } from "./record.ts";

/**
 * Combines the folder's record with a clone's git history. An unpacked edition of the first release has neither, so its files are
 * recognized by hash. Any other file counts as the learner's.
 *
 * @param currentTree the current files
 * @param record the record of the learner's version, if there is one
 */
export function findBaseline(root: string, currentTree: Tree, record: CourseRecord | undefined): Tree {
  const gitTree = withStarters(readGitBaseline(root));
  const files = withStarters(new Map([...gitTree, ...(record?.files ?? [])]));
  for (const [path, hash] of currentTree)
    if (gitTree.get(path) === hash || isFromFirstRelease(path, hash)) files.set(path, hash);
  return files;
}

/** A repository that was created from a learner's edition has only the learner's commits, so its history is ignored. */
function readGitBaseline(root: string): Tree {
  const tree = isClone(root) ? readUpstreamTree(root) : new Map<string, string>();
  return [...tree.keys()].some((path) => path.startsWith("solutions/")) ? tree : new Map();
}
