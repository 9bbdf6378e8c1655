/** Runs the type check of a workspace's Vue components in its own process, so that others needn't load a compiler. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runSource } from "@workbook/launcher";

/** Returns the diagnostics, one line each. A workspace with components declares them to `tsc` in `src/vue.d.ts`. */
export function checkVueTypes(workspace: string): string[] {
  if (!existsSync(join(workspace, "src", "vue.d.ts"))) return [];

  const program = fileURLToPath(new URL("check-vue-types.ts", import.meta.url));
  const { status, stdout, stderr } = spawnSync(process.execPath, [runSource, program], {
    cwd: workspace,
    encoding: "utf8",
  });
  if (status === 0) return [];

  const diagnostics = `${stdout}${stderr}`.replaceAll(/\n\s+/g, " ").split(/\r?\n/).filter(Boolean);
  return diagnostics.length > 0 ? diagnostics : [`the check of the .vue files exited with code ${status}`];
}
