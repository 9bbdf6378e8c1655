/** Shares a class through Git. */
import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";

export function git(cwd: string, ...args: string[]): string {
  const user = ["-c", "user.name=s", "-c", "user.email=s@example.org"];
  return spawnSync("git", [...user, ...args], { cwd, encoding: "utf8" }).stdout;
}

export function commit(dir: string): void {
  git(dir, "add", "-A");
  git(dir, "commit", "-m", "change");
}

/** Returns a colleague's copy, which has the files that Git ignores too. */
export function share(dir: string): string {
  git(dir, "init");
  commit(dir);
  return copyTo(dir, `${dir}-colleague`);
}

export function copyTo(dir: string, copy: string): string {
  cpSync(dir, copy, { recursive: true, verbatimSymlinks: true });
  return copy;
}

/**
 * Merges another copy's commits, and resolves each conflict by keeping one side's whole file.
 * @returns the side that was kept of each file with a conflict
 */
export function pull(dir: string, from: string, keepsOurs: (path: string) => boolean): string[] {
  git(dir, "pull", "--no-rebase", "--no-commit", from);
  const conflicts = git(dir, "diff", "--name-only", "-z", "--diff-filter=U").split("\0").filter(Boolean);

  for (const source of ["HEAD", "MERGE_HEAD"]) {
    const paths = conflicts.filter((path) => keepsOurs(path) === (source === "HEAD"));
    if (paths.length === 0) continue;

    // A file that this side has deleted stays deleted.
    git(dir, "rm", "-f", "--", ...paths);
    const present = git(dir, "ls-tree", "-r", "--name-only", "-z", source, "--", ...paths)
      .split("\0")
      .filter(Boolean);
    if (present.length > 0) git(dir, "checkout", source, "--", ...present);
  }
  return conflicts.map((path) => `${keepsOurs(path) ? "our" : "their"} ${path}`);
}
