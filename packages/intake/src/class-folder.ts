/** Paths within a class directory. All of a class's state is stored there as plain files. */
import { existsSync, lstatSync, readlinkSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";

/** The paths within a class directory. */
export type ClassFolder = Readonly<ReturnType<typeof classFolder>>;

/** Builds the paths within a class directory, without touching the disk. */
export function classFolder(dir: string) {
  return {
    dir,
    /** The instructor's settings. */
    settings: join(dir, "class.json"),
    /** The grader lock: identifies the grader that the handout was made with, if the class must use that version. */
    grader: join(dir, "grader.json"),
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
    /** Backups of submissions and uploads that the instructor edited in place, so that the edits aren't lost. */
    edited: join(dir, "edited"),
    /** Cached grading results, one file each. */
    results: join(dir, "results"),
    gradebook: join(dir, "gradebook.json"),
    /** Manual overrides, as an append-only log. */
    overrides: join(dir, "overrides.jsonl"),
    /** Who decided what about a grade, and when, as an append-only log. */
    decisions: join(dir, "decisions.jsonl"),
    /** Tombstones of the students who were forgotten, as an append-only log. */
    forgotten: join(dir, "forgotten.jsonl"),
    /** When each download arrived, as an append-only log. */
    downloadLog: join(dir, "downloads.jsonl"),
    /** The encoding of each stored file that isn't UTF-8, as an append-only log. */
    encodings: join(dir, "encodings.jsonl"),
    /** All of the instructor's comments, as an append-only log. */
    comments: join(dir, "line-comments.jsonl"),
    /** Where versions up to 0.9.0 kept the comments on failures. */
    formerComments: join(dir, "comments.json"),
    /** Their log of changes to those. */
    formerCommentLog: join(dir, "comments.jsonl"),
    /** Whose work is marked as reviewed, as an append-only log. */
    reviewed: join(dir, "reviewed.jsonl"),
    /** Notes on individual grades: submission times and changes. */
    notes: join(dir, "notes.json"),
    /** When each download arrived, and other facts that are recorded once. */
    history: join(dir, "history.json"),
    /** Every grade that was published. */
    published: join(dir, "published.json"),
    /** What only this copy of the class has seen and written. Git ignores it. */
    local: join(dir, ".local"),
    /** What the instructor has typed in the browser and not saved, in a file for each student. */
    drafts: join(dir, ".local", "drafts"),
    report: join(dir, "report"),
    /** Files for other systems. */
    exports: join(dir, "exports"),
    /** Copies of the instructor's downloads, by kind. */
    downloads: join(dir, "downloads"),
  };
}

/** Returns a test for whether work came from a stored download, even if the class's folder has moved since. */
export function createSourceTest(download: string): (work: { readonly source: string }) => boolean {
  const storedName = join(basename(dirname(download)), basename(download));
  if (!lstatSync(download).isSymbolicLink()) return ({ source }) => source.includes(storedName);

  const target = existsSync(download) ? realpathSync(download) : readlinkSync(download);
  return ({ source }) => join(source, "/").startsWith(join(target, "/"));
}
