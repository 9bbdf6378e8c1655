/** The learner's commands as scripts of an exercise, because npm looks for a script only in the nearest package. */

/** `test`, `grade` and `typecheck` aren't here, because each exercise has its own. */
export const sharedCommands: readonly string[] = [
  "start",
  "hint",
  "replay",
  "status",
  "diff",
  "reset",
  "pack",
  "hunt",
  "postgres",
  "cluster",
  "update",
  "doctor",
  "help",
];

/** @param program how a script starts the `workbook` command */
export function createSharedScripts(program = "node ../../packages/launcher/bin.cjs"): Record<string, string> {
  return Object.fromEntries(sharedCommands.map((command) => [command, `${program} ${command}`]));
}
