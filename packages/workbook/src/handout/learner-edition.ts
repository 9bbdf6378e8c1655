/**
 * Selects the files of a learner's edition: everything except solutions, hidden requirements and instructor-only files.
 * The edition is generated from the one source, so nothing has to be kept in sync.
 */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { formatJson } from "@workbook/course/internal/json";
import { tryGit } from "@workbook/course/internal/update/git";
import { isInBlackBox } from "./black-boxes.ts";
import { instructorScripts, instructorsOnly, withoutHiddenDependencies } from "./instructors-only.ts";
import { type LockedPackage, reachablePackages } from "./reachable-packages.ts";
import type { EditionSettings } from "./selection.ts";

/**
 * Excluded paths. The packages' tests are among them, because they contain protocols that learners are asked to write.
 */
const excludedPaths = [
  /^solutions\//,
  /^docs\/CARDS\.md$/,
  // Created from the starter by the first command, so that unpacking an archive over a course overwrites no work.
  /^exercises\/[^/]+\/src\//,
  // `reset` keeps the instructor's own work in these.
  /^exercises\/[^/]+\/(src|starter|test)\.backup-\d+\//,
  /^exercises\/[^/]+\/grading\//,
  /^packages\/(?!harness\/)[^/]+\/test\//,
  /^packages\/harness\/test\/protocols\//,
  /^packages\/tools\/src\/(bench\/|screenshots\/|measurements\/(protocol-costs|paxos-commit-cost)\.ts$)/,
  /^\.ci\/|^\.github\/workflows\/(advisories|gate|release-checks)\.yml$/,
  /^\.github\/(CONTRIBUTING|SECURITY)\.md$/,
  /^docs\/(ARCHITECTURE\.md|pictures\/architecture\.svg)$/,
  // These pages are for maintainers. Only the checker's README is for its users.
  /^docs\/HACKING\.md$/,
  /^packages\/(?!checker\/README\.md$)(.+\/)?README\.md$/,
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

/**
 * The root's `package.json` without the workspaces and commands that learners do not have.
 * @param commit the commit that the edition is made from
 */
export function learnerManifest(text: string, settings?: EditionSettings, commit?: string): string {
  const { files = [], workspaces, scripts, ...manifest } = JSON.parse(text) as RootManifest;
  const learnerScripts = Object.entries(scripts).filter(([name]) => !instructorScripts.includes(name));
  return formatJson({
    ...manifest,
    files: files.filter((pattern) => isForLearners(pattern.replace("*", "x"))),
    workspaces: workspaces.filter(isWorkspaceForLearners),
    scripts: Object.fromEntries(learnerScripts),
    workbook: settings,
    gitHead: commit,
  });
}

/**
 * The lock file without the packages that learners do not have, and without those that only these need.
 *
 * @param isIncluded says whether the edition has the workspace that a path is in
 */
export function learnerLock(text: string, isIncluded: (path: string) => boolean = () => true): string {
  const isKept = (folder: string) => isForLearners(`${folder}/`) && isIncluded(`${folder}/`);
  const lock = JSON.parse(text) as LockFile;

  const omittedNames = Object.entries(lock.packages)
    .filter(([, { link, resolved = "" }]) => link && !isKept(resolved))
    .map(([path]) => path.replace("node_modules/", ""));
  const learnerEntries = Object.entries(lock.packages).filter(
    ([path, { link, resolved }]) => isKept(path) && !(link && resolved && !isKept(resolved)),
  );

  const packages = Object.fromEntries(
    learnerEntries.map(([path, entry]) => [path, withoutHiddenDependencies(entry, omittedNames)]),
  );
  for (const folder of Object.keys(packages).filter((path) => /^exercises\/[^/]+$/.test(path))) {
    packages[folder] = unpinVitest(packages[folder]!);
    delete packages[`${folder}/node_modules/vitest`];
  }

  const rootPackage = packages[""];
  if (rootPackage?.workspaces)
    packages[""] = { ...rootPackage, workspaces: rootPackage.workspaces.filter(isWorkspaceForLearners) };

  return formatJson({ ...lock, packages: reachablePackages(packages) });
}

/**
 * An exercise's manifest, or its entry in the lock file, that accepts the course's Vitest. With another version, a
 * student's `npm ci` would fail on npm 10.
 */
export function unpinVitest(entry: LockedPackage): LockedPackage {
  const { dependencies, devDependencies } = entry;
  return {
    ...entry,
    ...(dependencies?.["vitest"] && { dependencies: { ...dependencies, vitest: "*" } }),
    ...(devDependencies?.["vitest"] && { devDependencies: { ...devDependencies, vitest: "*" } }),
  };
}

/** Adds the exercises that were created since `npm install` last wrote the lock file. Without them, `npm ci` fails. */
export function lockNewExercises(text: string, root: string, ids: readonly string[]): string {
  const lock = JSON.parse(text) as LockFile;
  for (const folder of ids.map((id) => `exercises/${id}`)) {
    const file = join(root, folder, "package.json");
    if (folder in lock.packages || !existsSync(file)) continue;

    const { name, version, license, dependencies, devDependencies } = JSON.parse(readFileSync(file, "utf8"));
    const entry = { name, version, license, dependencies, devDependencies };
    lock.packages[folder] = entry;
    lock.packages[`node_modules/${name}`] = { resolved: folder, link: true };
  }
  return formatJson(lock);
}

function isWorkspaceForLearners(pattern: string): boolean {
  return isForLearners(pattern.replace("*", "x/"));
}
