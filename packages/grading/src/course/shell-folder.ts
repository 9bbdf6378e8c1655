/** The folder in which the learner typed a command. It decides what a path means, and which scripts npm finds. */
import { existsSync, readFileSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { homeOf, shownPath, type Target, workFolder } from "@workbook/compiler/target";
import { isInside } from "@workbook/launcher/internal/paths";

/** npm runs a script in its package's folder, and says where the command was typed. */
function findShellFolder(root: string): string {
  const folder = process.env["INIT_CWD"];
  return folder !== undefined && isInside(homeOf(root), folder) ? folder : process.cwd();
}

/** The name of the folder in `exercises/` that the learner's shell is in, if any. */
export function findShellExercise(root: string): string | undefined {
  const [top, id] = relative(homeOf(root), findShellFolder(root)).split(sep);
  return top === "exercises" ? id : undefined;
}

/** Finds a path that the learner typed, or copied from a report, whose paths start at the course's folder. */
export function resolveTypedPath(root: string, path: string): string {
  const candidates = [process.cwd(), findShellFolder(root), homeOf(root)].map((folder) => resolve(folder, path));
  return candidates.find((candidate) => existsSync(candidate)) ?? resolve(path);
}

/** The folder of a submission's files, as a report names it; `undefined` for the course's own code. */
export function locateSources(root: string, exercise: string, { kind, dir }: Target): string | undefined {
  return kind === "submission" ? shownPath(homeOf(root), dir ?? workFolder(root, exercise)) : undefined;
}

/**
 * The start of a command that runs one of the course's scripts from the learner's shell: `npm run hint`. If the shell
 * is in an older exercise whose `package.json` lacks that script, `--prefix` points npm to the course's.
 */
export function npmRun(root: string, script: string): string {
  const id = findShellExercise(root);
  if (id === undefined) return `npm run ${script}`;

  const manifest = join(homeOf(root), "exercises", id, "package.json");
  const lacksScript = existsSync(manifest) && !JSON.parse(readFileSync(manifest, "utf8")).scripts?.[script];
  const home = relative(findShellFolder(root), homeOf(root)).split(sep).join("/");
  return lacksScript ? `npm run ${script} --prefix ${home}/` : `npm run ${script}`;
}
