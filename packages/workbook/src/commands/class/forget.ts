/** `forget`: deletes a student's data from a class. */
import { existsSync } from "node:fs";
import type { ClassFolder } from "@workbook/classroom";
import { root } from "@workbook/course/internal/installation";
import { Command } from "commander";
import { changeClass } from "./change.ts";
import { print } from "./messages.ts";

export function forgetCommand(): Command {
  return new Command("forget")
    .description("List the data that a class folder holds about a student, and delete it with --yes.")
    .argument("<CLASS>", "the class folder")
    .argument("<STUDENT>", "the student's id, email address or name")
    .option("--yes", "delete it")
    .action(forget);
}

async function forget(dir: string, studentQuery: string, { yes }: { readonly yes?: boolean }): Promise<void> {
  const { finishCollecting, forgetStudent, listedIn } = await import("@workbook/classroom/internal");

  await changeClass(dir, {}, async (folder) => {
    const student = await findStudent(folder, studentQuery);
    if (yes) await finishCollecting(folder);

    const plan = forgetStudent(root, folder.dir, student);
    print(plan.map(({ what }) => `  ${what}\n`).join(""));
    if (!yes) {
      print("\nNothing was deleted. To delete all this for good, add --yes.\n");
      return undefined;
    }

    for (const { carryOut } of plan) carryOut();
    print(`\n${student} is forgotten.\n`);
    return listedIn(folder.roster).length > 0 ? {} : undefined;
  });
}

/** Also finds a student who has left the class. */
async function findStudent(folder: ClassFolder, query: string): Promise<string> {
  const { isInRoster, namesAt, readEveryone, studentNamed } = await import("@workbook/classroom/internal");
  if (!existsSync(folder.roster)) throw new Error(`${folder.dir} has no class list, so there is nobody to forget`);
  if (isInRoster(folder.roster, query) || namesAt(folder.submissions).includes(query)) return query;

  const id = studentNamed(readEveryone(folder), query)?.id;
  if (id === undefined) throw new Error(`${folder.roster} has no student ${query}; nothing was deleted`);
  return id;
}
