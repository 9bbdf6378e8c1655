/** Adapters for autograding platforms: where each puts the submission, what results it expects, and its timeout. */
import { chmodSync, existsSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import type { RequirementRecord } from "@workbook/grading";
import {
  type ClassSettings,
  classSettingsSchema,
  People,
  saveFile,
  settingsFor,
  studentSchema,
} from "@workbook/intake/internal";
import * as z from "zod";
import {
  type GradedSubmission,
  githubFiles,
  gradescopeFile,
  listOpenRecords,
  prairieLearnFile,
  toPlainText,
  visibleAt,
} from "../../feedback/results-files.ts";
import type { Result } from "../../grade/results.ts";

/** A platform, as the command line names it. */
export type Platform = "gradescope" | "prairielearn" | "github";

/** The name of the file with the rules, in the grader's folder. */
export const rulesFile = "autograder.json";

export const classRulesSchema = z.strictObject({
  schema: z.literal("workbook.autograder/1"),
  task: z.string(),
  /** The class's settings, with this task alone. */
  settings: classSettingsSchema,
  /** The students, if some of them have extensions: the autograder then has to know whose work it grades. */
  students: z.array(studentSchema),
  /** The timeout of the assignment in Gradescope, whose metadata doesn't have it. */
  timeoutMinutes: z.number().positive().optional(),
});
export type ClassRules = z.infer<typeof classRulesSchema>;

export interface PlatformAdapter {
  /** The class's settings, with the deadline of this submission's students. */
  readonly settings: ClassSettings;
  /** The submitted folder or archive. */
  readonly from: string;
  /** The time at which the platform received it, if that decides lateness. */
  readonly receivedAt?: string | undefined;
  /** Folders with requirements, results, or other people's data. */
  readonly private: readonly string[];
  /** The platform's timeout. */
  readonly seconds: number;
  /** The records whose reports go into the results. */
  listShown(result: Result): RequirementRecord[];
  /** Writes the results, or with `undefined` the fallback for work that couldn't be graded. */
  write(outcome: GradedSubmission | undefined): void;
}

/** The adapter for each platform. Extra arguments override its default folders. */
export const adapters: Readonly<Record<Platform, (rules: ClassRules, ...argv: string[]) => PlatformAdapter>> = {
  gradescope(rules, home = "/autograder") {
    const { created_at: createdAt, users = [] } = readMetadata(join(home, "submission_metadata.json")) ?? {};
    const settings = withExtension(rules, users);
    return {
      from: join(home, "submission"),
      settings,
      receivedAt: createdAt?.toISOString(),
      private: ["source", "results", "submission"].map((name) => join(home, name)),
      seconds: (rules.timeoutMinutes ?? 10) * 60,
      listShown: (result) => listOpenRecords({ settings, result }),
      write: (outcome) => writeResults(home, gradescopeFile(outcome, settings)),
    };
  },
  // PrairieLearn applies late penalties itself.
  prairielearn({ settings }, home = "/grade") {
    const { now, listShown } = freezeClock(settings);
    const write: PlatformAdapter["write"] = (outcome) => writeResults(home, prairieLearnFile(outcome, settings, now));
    return { from: join(home, "student"), settings, private: [home], seconds: 600, listShown, write };
  },
  // The dates of commits can be forged, so lateness is left to `class`.
  github({ settings }, from, results) {
    if (from === undefined || results === undefined) throw new Error("name the archive, and a folder for the results");

    const { now, listShown } = freezeClock(settings);
    const write: PlatformAdapter["write"] = (outcome) => {
      for (const [name, text] of Object.entries(githubFiles(outcome, settings, now)))
        saveFile(join(results, name), `${text}\n`);
    };
    return { from, settings, private: [results, dirname(from)], seconds: 900, listShown, write };
  },
};

/** One moment decides what the student sees, even if the deadline passes while the reports are drawn. */
function freezeClock(settings: ClassSettings) {
  const now = Date.now();
  return { now, listShown: (result: Result) => listOpenRecords(visibleAt(now, result.task, result, settings)) };
}

const metadataSchema = z.object({
  created_at: z.string().pipe(z.coerce.date()),
  users: z.array(z.object({ name: z.string().nullish(), email: z.string().nullish() })).default([]),
});

/** Reads Gradescope's metadata. Without it, the work is graded as on time. */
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
  const people = new People(students);
  const memberSettings = users.flatMap(({ name, email }) => {
    const match = people.find({ name: name ?? "", marks: [email ?? ""] });
    return "student" in match ? [settingsFor(settings, match.student)] : [];
  });

  const dueOf = ({ tasks }: ClassSettings) => Date.parse(tasks[task]?.due ?? "");
  return memberSettings.sort((a, b) => dueOf(b) - dueOf(a))[0] ?? settings;
}

/** Lone surrogates, NUL and noncharacters, which databases and queues reject. */
const unstorableChars = /\p{Surrogate}|[\0\ufffe\uffff]/gu;

function writeResults(home: string, results: object): void {
  const sanitize = (_: string, value: unknown) =>
    typeof value === "string" ? toPlainText(value.replace(unstorableChars, "\ufffd")) : value;
  saveFile(join(home, "results", "results.json"), `${JSON.stringify(results, sanitize, 1)}\n`);
}

/**
 * Restricts folders to the grader's user, because student code runs as another user in the same container.
 * @throws Error when a folder stays open: some file systems ignore the change
 */
export function restrictFolders(folders: readonly string[]): void {
  for (const folder of folders.filter((folder) => existsSync(folder))) {
    chmodSync(folder, 0o700);
    if ((statSync(folder).mode & 0o077) !== 0) throw new Error(`${folder} is still accessible to other users`);
  }
}
