/** Plans an update as a three-way merge of whole files. */
import { type Tree, workFolderOf } from "./files.ts";

export interface Versions {
  /** The merge base: the files as the learner received them. */
  readonly before: Tree;
  /** The learner's current files. */
  readonly now: Tree;
  /** The files of the new version. */
  readonly next: Tree;
}

/** One file that changes. */
export interface UpdateStep {
  readonly path: string;
  /** The hash of the current file, if the learner hasn't modified it. Any other contents must be backed up. */
  readonly untouched?: string;
  /** The hash of the new file; left out if the course no longer has the file. */
  readonly next?: string;
}

/**
 * Unmodified files follow the course. In a conflict the course wins, because the grader needs its version, and the
 * learner's file is backed up. `src/` is left to `starters.ts`.
 */
export function planUpdate(versions: Versions): UpdateStep[] {
  const paths = [...new Set([...versions.next.keys(), ...versions.before.keys()])].sort();
  return paths.filter((path) => !workFolderOf(path)).flatMap((path) => planFile(path, versions) ?? []);
}

function planFile(path: string, { before, now, next }: Versions): UpdateStep | undefined {
  const base = before.get(path);
  const ours = now.get(path);
  const theirs = next.get(path);
  // Nothing to do if the file is up to date, or if only the learner has changed it.
  if (ours === theirs || (ours !== undefined && theirs === base)) return undefined;
  return {
    path,
    ...(ours !== undefined && ours === base ? { untouched: ours } : {}),
    ...(theirs === undefined ? {} : { next: theirs }),
  };
}
