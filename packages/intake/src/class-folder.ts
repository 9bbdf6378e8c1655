/** Places of a class's files. A class is one folder of plain files. */
import { join } from "node:path";

/** The places in a class's folder. */
export type ClassFolder = Readonly<ReturnType<typeof classFolder>>;

/** Names the places in a class's folder. It reads and creates nothing. */
export function classFolder(dir: string) {
  return {
    /** The folder itself. */
    dir,
    /** The instructor's settings. */
    settings: join(dir, "class.json"),
    /** The locked grader of the handout, if the class has to be graded by it. */
    grader: join(dir, "grader.json"),
    /** The students. */
    roster: join(dir, "roster.csv"),
    /** The collected submissions, with the files that were left out. */
    collected: join(dir, "collected.json"),
    /** All submissions, with one folder for each student. */
    submissions: join(dir, "submissions"),
    /** The files of one submission. */
    submission: (student: string, task: string) => join(dir, "submissions", student, task),
    /** All earlier attempts, with one folder for each student. */
    attempts: join(dir, "attempts"),
    /** The files of an earlier attempt, by the hash of the attempt. */
    attempt: (student: string, task: string, hash: string) => join(dir, "attempts", student, task, hash),
    /** Results, each in a file that is named by its key. */
    results: join(dir, "results"),
    /** The table of grades. */
    gradebook: join(dir, "gradebook.json"),
    /** Points by hand. Lines are only ever added. */
    overrides: join(dir, "overrides.jsonl"),
    /** An instructor's comments on misconceptions. */
    comments: join(dir, "comments.json"),
    /** Notes on single grades: comments, hand-in times, and changes. */
    notes: join(dir, "notes.json"),
    /** The report's pages. */
    report: join(dir, "report"),
    /** Files for other systems. */
    exports: join(dir, "exports"),
    /** Copies of the files that the instructor has downloaded, by kind. */
    downloads: join(dir, "downloads"),
  };
}
