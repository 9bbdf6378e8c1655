/** The course site of a class's edition, built in the folder that students get. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { runSource } from "@workbook/launcher";
import { root } from "@workbook/workbook";

/**
 * Hands the course out to a new folder, and builds the site there.
 * @returns the folder of the built site
 */
export function buildClassSite(edition: string): string {
  run(root, runSource, "packages/workbook/src/main.ts", "handout", "--out", edition);
  linkPackages(edition);
  run(edition, join(edition, relative(root, runSource)), "packages/site/src/build.ts");
  return join(edition, "docs", ".vitepress", "dist");
}

/**
 * Gives the edition the packages that are installed here, which saves an installation. The course's own packages are
 * those of the edition.
 */
export function linkPackages(edition: string): void {
  const from = join(root, "node_modules");
  const to = join(edition, "node_modules");
  mkdirSync(to);
  for (const name of readdirSync(from))
    if (!name.startsWith(".") && name !== "@workbook") symlinkSync(join(from, name), join(to, name));
  // These links lead from `node_modules` to the folders beside it. A link to what students do not have leads nowhere.
  cpSync(join(from, "@workbook"), join(to, "@workbook"), { recursive: true, verbatimSymlinks: true });
}

function run(cwd: string, ...words: readonly string[]): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
  if (status !== 0) throw new Error(`${words.slice(1).join(" ")} failed:\n${stdout}${stderr}`);
}
