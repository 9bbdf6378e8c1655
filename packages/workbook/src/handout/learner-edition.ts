/**
 * Selects the files of a learner's edition: everything except solutions, hidden requirements and instructor-only files. The edition is
 * generated from the one source, so nothing has to be kept in sync.
 */

import { formatJson } from "@workbook/course/internal/json";
import { tryGit } from "@workbook/course/internal/update/git";
import { isInBlackBox } from "./black-boxes.ts";
import { instructorScripts, instructorsOnly, withoutHiddenPackages } from "./instructors-only.ts";
import { type LockedPackage, reachablePackages } from "./reachable-packages.ts";

/** Excluded paths. The packages' tests are among them, because they contain protocols that learners are asked to write. */
const excludedPaths = [
  /^solutions\//,
  // Created from the starter by the first command, so that unpacking an archive over a course overwrites no work.
  /^exercises\/[^/]+\/src\//,
  /^exercises\/[^/]+\/grading\//,
  /^packages\/(?!harness\/)[^/]+\/test\//,
  /^packages\/harness\/test\/protocols\//,
  /^packages\/tools\/src\/(bench\/|screenshots\/|measurements\/(protocol-costs|paxos-commit-cost)\.ts$)/,
  /^\.ci\/|^\.github\/workflows\/(gate|release-checks)\.yml$/,
  // These pages discuss the solutions throughout.
  /^(docs\/HACKING|packages\/tools\/README)\.md$/,
  ...instructorsOnly,
];

/** True if a file belongs to the learner's edition. */
export function isForLearners(path: string): boolean {
  return !isInBlackBox(path) && !excludedPaths.some((pattern) => pattern.test(path));
}

/**
 * Lists the files that git tracks, relative to the root.
 * @throws Error when the folder isn't a clone: a handout can't be handed out again
 */
export function listTrackedFiles(root: string): string[] {
  const output = tryGit(root, "ls-files", "-z");
  if (output === undefined)
    throw new Error(`${root} is not a git clone of the course; run this command in the folder that you cloned`);
  return output.split("\0").filter((path) => path !== "");
}

interface RootManifest {
  /** The files of the package that npm makes of the course. */
  files?: string[];
  workspaces: string[];
  scripts: Record<string, string>;
}

interface LockFile {
  packages: Record<string, LockedPackage>;
}

/** The root's `package.json` without the workspaces and commands that learners do not have. */
export function learnerManifest(text: string): string {
  const { files = [], workspaces, scripts, ...manifest } = JSON.parse(text) as RootManifest;
  const learnerScripts = Object.entries(scripts).filter(([name]) => !instructorScripts.includes(name));
  return formatJson({
    ...manifest,
    files: files.filter((pattern) => isForLearners(pattern.replace("*", "x"))),
    workspaces: workspaces.filter(isWorkspaceForLearners),
    scripts: Object.fromEntries(learnerScripts),
  });
}

/**
 * The lock file without the packages that learners do not have, and without those that only these need.
 *
 * @param hasExercise false for the folder of an exercise that was deleted since the lock file was written
 */
export function learnerLock(text: string, hasExercise: (folder: string) => boolean = () => true): string {
  const isKept = (folder: string) =>
    isForLearners(`${folder}/`) && (!/^exercises\/[^/]+$/.test(folder) || hasExercise(folder));
  const lock = JSON.parse(text) as LockFile;
  const learnerEntries = Object.entries(lock.packages).filter(
    ([path, { link, resolved }]) => isKept(path) && !(link && resolved && !isKept(resolved)),
  );
  const packages = Object.fromEntries(learnerEntries.map(([path, entry]) => [path, withoutHidden(entry)]));
  const rootPackage = packages[""];
  if (rootPackage?.workspaces)
    packages[""] = { ...rootPackage, workspaces: rootPackage.workspaces.filter(isWorkspaceForLearners) };
  return formatJson({ ...lock, packages: reachablePackages(packages) });
}

function withoutHidden(entry: LockedPackage): LockedPackage {
  const { dependencies } = entry;
  return dependencies ? { ...entry, dependencies: withoutHiddenPackages(dependencies) } : entry;
}

function isWorkspaceForLearners(pattern: string): boolean {
  return isForLearners(pattern.replace("*", "x/"));
}
