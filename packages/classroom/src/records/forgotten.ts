/**
 * Tombstones for forgotten students, in the append-only log `forgotten.jsonl`. A deletion can't survive a Git merge by
 * itself, so each leaves a record by which every copy of the class recognizes the student. That has only salted hashes.
 */
import { createHash, randomBytes } from "node:crypto";
import {
  type ClassFolder,
  isParticipant,
  type KnownStudent,
  memoize,
  normalizeWords,
  tokenize,
  unique,
} from "@workbook/intake/internal";
import * as z from "zod";
import { appendToLog, readLog } from "../storage/log-file.ts";

const tombstoneSchema = z.strictObject({
  at: z.iso.datetime({ offset: true }),
  /** It also identifies the tombstone. */
  salt: z.string(),
  /** The hash of the student's id. */
  student: z.string(),
  /** The hashes of the ids, logins, addresses and names that no classmate has. */
  marks: z.array(z.string()),
  /** The hashes of the student's extensions, as `class.json` had them. */
  extensions: z.array(z.string()),
  /** The downloads that the class had, by their keys in `history.json`. */
  downloads: z.array(z.string()),
});

/** The most words that a name or a mark can span within a file's name. */
const maxRunWords = 6;

export function hashWithSalt(salt: string, text: string): string {
  return createHash("sha256").update(`${salt}\n${text}`).digest("base64url").slice(0, 16);
}

/** Moodle renumbers its participants for each assignment, so their numbers identify nobody. */
function listIds({ id, email = "", logins = [] }: KnownStudent): string[] {
  return [id, email, ...logins].flatMap((mark) => (isParticipant(mark) ? [] : normalizeWords(mark) || []));
}

/** Either part of a name can come first, and Canvas writes them as one word. */
function listNames({ name }: KnownStudent): string[] {
  const words = tokenize(name);
  return words.map((_, first) => `name ${[...words.slice(first), ...words.slice(0, first)].join("")}`);
}

function listOwnMarks(rows: readonly KnownStudent[], classmates: readonly KnownStudent[]): string[] {
  const listMarks = (row: KnownStudent) => [...listIds(row), ...listNames(row)];
  const shared = new Set(classmates.flatMap(listMarks));
  return unique(rows.flatMap(listMarks)).filter((mark) => !shared.has(mark));
}

const toMarks = (words: readonly string[]) => [words.join(" "), `name ${words.join("")}`];

/** Whether a text has an id, an address or a name from these rows that no classmate has. */
export function mentions(text: string, rows: readonly KnownStudent[], classmates: readonly KnownStudent[]): boolean {
  const found = new Set(listRuns(tokenize(text)).flatMap(toMarks));
  return listOwnMarks(rows, classmates).some((mark) => found.has(mark));
}

interface Forgotten {
  readonly at: string;
  readonly student: string;
  /** Each way in which a table lists the student. */
  readonly rows: readonly KnownStudent[];
  readonly classmates: readonly KnownStudent[];
  readonly extensions: readonly string[];
  readonly downloads: readonly string[];
}

export function addTombstone(folder: ClassFolder, { at, student, rows, classmates, ...known }: Forgotten): void {
  const salt = randomBytes(12).toString("base64url");
  const hash = (text: string) => hashWithSalt(salt, text);

  const marks = listOwnMarks(rows, classmates);
  const hashes = { student: hash(student), marks: marks.map(hash).sort(), extensions: known.extensions.map(hash) };
  appendToLog(folder.forgotten, tombstoneSchema.parse({ at, salt, ...hashes, downloads: known.downloads }));
}

export type Tombstone = ReturnType<typeof readTombstones>[number];

/** Reads the tombstones, oldest first, each with its tests for the student. */
export function readTombstones(folder: ClassFolder) {
  return readLog(folder.forgotten, tombstoneSchema, "record of a forgotten student").map((entry) => {
    const { at, salt, downloads } = entry;
    const hash = memoize((text: string) => hashWithSalt(salt, text));
    const isMark = (mark: string) => entry.marks.includes(hash(mark));
    const hasId = (id: string) => hash(id) === entry.student;
    const isSpelledBy = (words: readonly string[]) => toMarks(words).some(isMark);

    return {
      at,
      salt,
      downloads,
      hasId,
      /** A name counts only in a row without an id, because a namesake may join the class. */
      hasRow: (row: KnownStudent) => [...listIds(row), ...(isParticipant(row.id) ? listNames(row) : [])].some(isMark),
      hadExtension: (due: string) => entry.extensions.includes(hash(due)),
      /** Whether a text is the student's id, address or name. */
      isNamedBy: (text: string) => hasId(text) || isSpelledBy(tokenize(text)),
      /** Whether a text, such as the name of an upload, contains one of those. */
      isMentionedIn: (text: string) => listRuns(tokenize(text)).some(isSpelledBy),
    };
  });
}

function listRuns(words: readonly string[]): string[][] {
  return words.flatMap((_, from) =>
    words.slice(from, from + maxRunWords).map((_, offset) => words.slice(from, from + offset + 1)),
  );
}

/** The tombstones of one student, whose new decisions must be dated after them. */
export function findTombstones(folder: ClassFolder, student: string): Tombstone[] {
  return readTombstones(folder).filter(({ hasId }) => hasId(student));
}
