/**
 * Lists the files of a clone that an edition can take: those that Git tracks, and the parts of an exercise that it
 * doesn't track yet.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isBackup, isCourseFile } from "@workbook/course/internal/update/files";
import { tryGit } from "@workbook/course/internal/update/git";
import { needsProtocols } from "./black-boxes.ts";
import { isForLearners, listTrackedFiles } from "./learner-edition.ts";

/** Paths relative to the root. */
export interface SourceFiles {
  readonly files: readonly string[];
  /**
   * Untracked files that aren't clearly part of their exercise. They could be the instructor's notes, or a draft of the
   * solution.
   */
  readonly skippedFiles: readonly string[];
}

/** The parts of an exercise that learners need, by their paths in its folder. */
const exercisePart =
  /^((given|starter|pictures)\/|test\/(visible\.test\.ts$|(?!.*\.test\.ts$))|(README\.md|vitest\.config\.ts|(exercise|hints|package|tsconfig)\.json)$)/;

/** Returns a test that is false for the paths in those workspaces that an edition of these exercises leaves out. */
export function createWorkspaceFilter(root: string, ids: readonly string[]): (path: string) => boolean {
  const hasProtocols = needsProtocols(root, ids);
  return (path) => {
    const id = /^exercises\/([^/]+)\//.exec(path)?.[1];
    return id === undefined ? hasProtocols || !path.startsWith("packages/protocols/") : ids.includes(id);
  };
}

/** @throws Error when the folder isn't a clone, or Git ignores one of the exercises */
export function listSourceFiles(root: string, ids: readonly string[]): SourceFiles {
  const isIncluded = createWorkspaceFilter(root, ids);
  const isWanted = (path: string) => isForLearners(path) && isIncluded(path) && existsSync(join(root, path));
  const trackedFiles = listTrackedFiles(root).filter((path) => isWanted(path) && !isBackup(path));
  const output = tryGit(root, "ls-files", "-z", "--others", "--exclude-standard", "--", "exercises") ?? "";
  const untrackedFiles = output.split("\0").filter((path) => path !== "" && isCourseFile(path) && isWanted(path));

  const isPart = (path: string) => exercisePart.test(path.split("/").slice(2).join("/"));
  const files = [...trackedFiles, ...untrackedFiles.filter(isPart)];

  const ignoredId = ids.find((id) => !files.includes(`exercises/${id}/exercise.json`));
  if (ignoredId !== undefined)
    throw new Error(
      `Git ignores exercises/${ignoredId}/exercise.json, so the exercise can't be handed out. Stop ignoring it, or leave it out with --only.`,
    );

  return { files, skippedFiles: untrackedFiles.filter((path) => !isPart(path)) };
}
