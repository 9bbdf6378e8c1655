/** The platforms that grade where students upload: where they put a submission, what they expect, and how long they wait. */
import { chmodSync, existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  type ClassSettings,
  classSettingsSchema,
  People,
  settingsFor,
  studentSchema,
  writeWhole,
} from "@workbook/intake";
import { z } from "zod";
import { type Graded, githubFiles, gradescopeFile, prairieLearnFile } from "../../exports/results-files.ts";

/** A platform, as the command line names it. */
export type Platform = "gradescope" | "prairielearn" | "github";

/** The name of the file with the rules, in the grader's folder. */
export const rulesFile = "autograder.json";

/** The schema of the file. */
export const classRulesSchema = z.strictObject({
  schema: z.literal("workbook.autograder/1"),
  task: z.string(),
  /** The class's settings, with this task alone. */
  settings: classSettingsSchema,
  /** The students, if some of them have extensions: the autograder then has to know whose work it grades. */
  students: z.array(studentSchema),
});
/** The rules of a class for one task. */
export type ClassRules = z.infer<typeof classRulesSchema>;

/** The place of one submission on a platform. */
export interface Site {
  /** The class's settings, with the deadline of this submission's students. */
  readonly settings: ClassSettings;
  /** The folder or the archive that was handed in. */
  readonly from: string;
  /** The time at which the platform received it, if that decides lateness. */
  readonly receivedAt?: string | undefined;
  /** Folders with requirements, results, or other people's data. */
  readonly private: readonly string[];
  /** Seconds after which the platform ends the grader. */
  readonly seconds: number;
  /** Writes the results; without an outcome, those for work that could not be graded. */
  write(graded: Graded | undefined): void;
}

/** Finds the submission on each platform. The words name its folder where it is not the usual one. */
export const sites: Readonly<Record<Platform, (rules: ClassRules, ...words: string[]) => Site>> = {
  gradescope(rules, home = "/autograder") {
    const { created_at: createdAt, users = [] } = readMetadata(join(home, "submission_metadata.json")) ?? {};
    const settings = withExtension(rules, users);
    return {
      from: join(home, "submission"),
      settings,
      receivedAt: createdAt?.toISOString(),
      private: ["source", "results", "submission"].map((name) => join(home, name)),
      seconds: 600,
      write: (graded) => writeResults(home, gradescopeFile(graded, settings)),
    };
  },
  // PrairieLearn takes points for lateness by the rules of its assessments.
  prairielearn({ settings }, home = "/grade") {
    const write: Site["write"] = (graded) => writeResults(home, prairieLearnFile(graded, settings, Date.now()));
    return { from: join(home, "student"), settings, private: [home], seconds: 600, write };
  },
  // The dates of commits can be forged, so lateness is left to `grade-class`.
  github({ settings }, from, results) {
    if (from === undefined || results === undefined) throw new Error("name the archive, and a folder for the results");
    const write: Site["write"] = (graded) => {
      for (const [name, text] of Object.entries(githubFiles(graded, settings, Date.now())))
        writeWhole(join(results, name), `${text}\n`);
    };
    return { from, settings, private: [results, dirname(from)], seconds: 900, write };
  },
};

const metadataSchema = z.object({
  created_at: z.string().pipe(z.coerce.date()),
  users: z.array(z.object({ name: z.string().nullish(), email: z.string().nullish() })).default([]),
});

/** Reads what Gradescope says of a submission. Without it, work is graded and does not count as late. */
function readMetadata(file: string) {
  try {
    return metadataSchema.parse(JSON.parse(readFileSync(file, "utf8")));
  } catch {
    return undefined;
  }
}

/** The deadline of the submission's students. A group has the latest deadline of its members. */
function withExtension(
  { settings, students, task }: ClassRules,
  users: z.output<typeof metadataSchema>["users"],
): ClassSettings {
  const register = new People(students);
  const own = users.flatMap(({ name, email }) => {
    const found = register.find({ name: name ?? "", marks: [email ?? ""] });
    return "student" in found ? [settingsFor(settings, found.student)] : [];
  });
  const dueOf = ({ tasks }: ClassSettings) => Date.parse(tasks[task]?.due ?? "");
  return own.sort((a, b) => dueOf(b) - dueOf(a))[0] ?? settings;
}

/** Half of a pair of code units, and characters that are none. Databases and queues refuse a result that has one. */
const unstorable = /\p{Surrogate}|[\0\ufffe\uffff]/gu;

function writeResults(home: string, results: object): void {
  const storable = (_: string, value: unknown) =>
    typeof value === "string" ? value.replace(unstorable, "\ufffd") : value;
  writeWhole(join(home, "results", "results.json"), `${JSON.stringify(results, storable, 1)}\n`);
}

/**
 * Allows the grader's own user alone to enter these folders, where students' code runs as another user of the same container.
 * @throws Error when a folder stays open: some file systems ignore the change
 */
export function closeFolders(folders: readonly string[]): void {
  for (const folder of folders.filter((folder) => existsSync(folder))) {
    chmodSync(folder, 0o700);
    if ((statSync(folder).mode & 0o077) !== 0) throw new Error(`${folder} stays open to other users`);
  }
}
