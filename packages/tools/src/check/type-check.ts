/**
 * Type-checks all workspaces, and the mutants, variants and checkpoints. Workspaces import each other's sources, so a
 * `tsc` for each would check the same files many times. Those with the same compiler options are therefore checked as
 * one program.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative, sep } from "node:path";
import { text } from "node:stream/consumers";
import { readMutants, readVariants } from "@workbook/grading";
import { countCheckpoints, readCheckpoints, writeFiles } from "@workbook/grading/checkpoints";
import type { CheckResult } from "@workbook/grading/run";
import { writeAtomic } from "@workbook/launcher";
import { copyRecursive } from "@workbook/launcher/internal/files";
import * as z from "zod";
import { toResult } from "../cli/tally.ts";
import { showProgress } from "../cli/terminal.ts";
import { tsc } from "../tasks/tsc.ts";
import { checkVueTypes } from "../tasks/vue-types.ts";
import { findTsProjects, readWorkspaces } from "../tasks/workspaces.ts";

const configurationSchema = z.strictObject({
  extends: z.string(),
  compilerOptions: z.record(z.string(), z.unknown()).optional(),
  include: z.array(z.string()),
  exclude: z.array(z.string()).optional(),
});

/** One `tsconfig.json`, with paths from the root. */
interface Configuration {
  readonly workspace: string;
  readonly options: string;
  readonly include: readonly string[];
  readonly exclude: readonly string[];
}

/** Returns a result for each selected workspace. */
export async function checkTypes(
  root: string,
  isSelected: (folder: string) => boolean,
  compilerArgs: readonly string[] = [],
): Promise<CheckResult[]> {
  const folders = readWorkspaces(root)
    .map(({ folder }) => folder)
    .filter(isSelected);
  const diagnostics = new Map(folders.map((folder) => [folder, new Set(writePatchedReferences(root, folder))]));
  const groups = groupByOptions(folders.flatMap((folder) => readConfigurations(root, folder)));
  for (const [index, group] of groups.entries()) {
    showProgress(`types, part ${index + 1} of ${groups.length}`);
    for (const diagnostic of await runCompiler(root, group, compilerArgs))
      for (const workspace of findOwners(diagnostic, group)) diagnostics.get(workspace)?.add(diagnostic);
  }

  return [...diagnostics].map(([workspace, messages]) =>
    toResult(`${workspace} type-checks`, [...messages, ...checkVueTypes(join(root, workspace))]),
  );
}

/** Mutants, variants and checkpoints are stored as patches. They're written out here, so that `tsc` can read them. */
const patchedFolder = join(".workbook", "mutants");

/**
 * Applies each patch of a solution to its own copy of the reference, and writes its checkpoints. Returns the errors in
 * the patches.
 */
function writePatchedReferences(root: string, workspace: string): string[] {
  const solution = join(root, workspace);
  const folder = join(root, workspace, patchedFolder);
  rmSync(folder, { recursive: true, force: true });
  if (!["mutants.diff", "variants.diff", "checkpoints"].some((name) => existsSync(join(solution, name)))) return [];
  try {
    const id = basename(workspace);
    for (let step = 1; step <= countCheckpoints(root, id); step++)
      writeFiles(join(folder, `checkpoint-${step}`), readCheckpoints(root, id, step)[step]!);
    for (const { name, file, texts } of [...readMutants(root, id), ...readVariants(root, id)]) {
      if (!file.endsWith(".diff")) continue;
      copyRecursive(join(solution, "src"), join(folder, name));
      for (const [path, text] of Object.entries(texts)) writeFileSync(join(folder, name, path), text);
    }
    return [];
  } catch (error) {
    return (error as Error).message.split("\n");
  }
}

function readConfigurations(root: string, workspace: string): Configuration[] {
  return findTsProjects(join(root, workspace)).map((folder) => {
    const tsconfig = configurationSchema.parse(JSON.parse(readFileSync(join(folder, "tsconfig.json"), "utf8")));
    const fromRoot = (path: string) => relative(root, join(folder, path)).split(sep).join("/");
    const { exclude = [], compilerOptions = {} } = tsconfig;
    const include = existsSync(join(folder, patchedFolder)) ? [...tsconfig.include, patchedFolder] : tsconfig.include;
    const options = JSON.stringify(compilerOptions);
    return { workspace, options, include: include.map(fromRoot), exclude: exclude.map(fromRoot) };
  });
}

function groupByOptions(configurations: readonly Configuration[]): Configuration[][] {
  const groups = new Map<string, Configuration[]>();
  for (const configuration of configurations)
    groups.set(configuration.options, [...(groups.get(configuration.options) ?? []), configuration]);
  return [...groups.values()];
}

/** The compiler's diagnostics, one line each, with paths from the root. */
async function runCompiler(root: string, group: readonly Configuration[], args: readonly string[]): Promise<string[]> {
  const file = join(root, "node_modules", ".cache", "workbook", `tsconfig.${process.pid}.json`);
  const toAbsolute = (paths: readonly string[]) => paths.map((path) => join(root, path));
  const configuration = {
    extends: join(root, "tsconfig.base.json"),
    compilerOptions: JSON.parse(group[0]!.options),
    include: toAbsolute(group.flatMap(({ include }) => include)),
    exclude: toAbsolute(group.flatMap(({ exclude }) => exclude)),
  };
  writeAtomic(file, JSON.stringify(configuration));
  const child = spawn(process.execPath, [tsc, "-p", file, "--pretty", "false", ...args], { cwd: root });
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  rmSync(file);
  // An indented line continues the previous diagnostic.
  const diagnostics = `${stdout}${stderr}`.replaceAll(/\n\s+/g, " ").split(/\r?\n/).filter(Boolean);
  return code !== 0 && diagnostics.length === 0 ? [`the compiler exited with code ${code}`] : diagnostics;
}

/** The workspace that a diagnostic is about, or all if it names none. */
function findOwners(diagnostic: string, group: readonly Configuration[]): string[] {
  const workspaces = group.map(({ workspace }) => workspace);
  const workspace = workspaces.find((each) => diagnostic.startsWith(`${each}/`));
  return workspace === undefined ? workspaces : [workspace];
}
