/** The commands for a class. In a learner's edition, this file is replaced by a stub without any. */

import { root, version } from "@workbook/course/internal/installation";
import { formatJson } from "@workbook/course/internal/json";
import { writeAtomic } from "@workbook/launcher";
import { quotePath } from "@workbook/launcher/internal/paths";
import type { Command } from "commander";

/** Imported lazily, like all commands. */
export const instructorCommands: Readonly<Record<string, () => Promise<Command>>> = {
  autograder: async () => (await import("./autograder.ts")).autograderCommand(),
  class: async () => (await import("./class.ts")).classCommand(),
  forget: async () => (await import("./forget.ts")).forgetCommand(),
  grader: async () => (await import("./grader.ts")).graderCommand(),
  review: async () => (await import("./review.ts")).reviewCommand(),
};

/** Writes the grader's lock file, which the instructor keeps when handing out the course, and explains it. */
export async function writeGraderBundle(file: string, ids: readonly string[]): Promise<void> {
  process.stderr.write("Locking the grader…\n");
  const { lockGrader } = await import("@workbook/classroom");
  const bundle = await lockGrader(root, version, ids);
  writeAtomic(file, formatJson(bundle, 1));

  const requirements = Object.values(bundle.tasks).flatMap((task) => task.requirements);
  process.stdout.write(
    `\nKeep this private: the grader, with its ${requirements.length} requirements, is locked in ${file}\n`,
  );
  process.stdout.write(
    `To grade with the version that you handed out, run: npm run class -- CLASS ${quotePath(file)}\n`,
  );
}
