/**
 * Reads the comments that versions up to 0.9.0 kept outside the log of comments: those on a submission in
 * `decisions.jsonl` and `notes.json`, and those on failures in `comments.jsonl` and `comments.json`.
 *
 * A Git merge can bring more of them at any time, so they're imported whenever they're present. The result depends only
 * on the records, so importing twice, or in two copies of a class, gives equal entries.
 */
import { existsSync, rmSync } from "node:fs";
import { type ClassFolder, grouped, readData } from "@workbook/intake/internal";
import * as z from "zod";
import { readLog } from "../../storage/log-file.ts";
import { type CommentEntry, identifyComment } from "../comment-log.ts";
import { readDecisions } from "../decisions.ts";
import { readTombstones } from "../forgotten.ts";
import { readNotes, upgradeNotes } from "../notes.ts";

/** The time of a comment from before the logs, which every dated version replaces. */
const undated = new Date(0).toISOString();

const changeSchema = z.strictObject({ at: z.iso.datetime({ offset: true }), cluster: z.string(), text: z.string() });

export function readFormerComments(folder: ClassFolder): CommentEntry[] {
  const versions = grouped([...readOnSubmissions(folder), ...readOnFailures(folder)], ({ id }) => id);

  // The last writer won, and a file only repeated what its log said.
  return [...versions.values()].flatMap((all) => {
    const dated = all.filter(({ at }) => at !== undated);
    if (dated.length === 0) return all.map((entry) => ({ ...entry, replaces: [] }));

    const times = [undated, ...dated.map(({ at }) => at)];
    return dated.map((entry) => ({ ...entry, replaces: times.slice(0, times.indexOf(entry.at)) }));
  });
}

function readOnSubmissions(folder: ClassFolder) {
  const logged = readDecisions(folder).filter(({ kind }) => kind === "comment");
  const noted = readNotes(folder).flatMap(({ student, task, comment }) =>
    comment ? { at: undated, by: "", student, task, value: comment } : [],
  );

  const tombstones = readTombstones(folder);
  return [...logged, ...noted].flatMap(({ at, by, student, task, value: text }) => {
    const isForgotten = tombstones.some((tomb) => tomb.hasId(student) && Date.parse(at) <= Date.parse(tomb.at));
    return isForgotten ? [] : { at, by, id: identifyComment(student, task), student, task, text };
  });
}

function readOnFailures({ formerComments, formerCommentLog }: ClassFolder) {
  const texts = existsSync(formerComments) ? readData(formerComments, z.record(z.string(), z.string())) : {};
  const stored = Object.entries(texts).map(([cluster, text]) => ({ at: undated, cluster, text }));
  const logged = readLog(formerCommentLog, changeSchema, "comment");
  return [...logged, ...stored].map((change) => ({ ...change, by: "", id: identifyComment(change.cluster) }));
}

/**
 * Call this once the log of comments has them all. The two old logs stay as they are: they're append-only, and the
 * counts in `decisions.jsonl` include its comments.
 */
export function removeFormerComments(folder: ClassFolder): void {
  upgradeNotes(folder);
  rmSync(folder.formerComments, { force: true });
}
