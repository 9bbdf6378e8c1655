/**
 * Reuses the pages of the last report and of its archives. A page's key is a hash of everything that it's rendered
 * from. The index in `.local/pages.json` names no student.
 */
import { closeSync, linkSync, openSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import { type ClassFolder, classFolder, grouped, readData, writeData } from "@workbook/intake/internal";
import * as z from "zod";
import { knownOriginals } from "../copies/copies.ts";
import { withConcealment } from "../feedback/concealment.ts";
import { sha256 } from "../grade/results.ts";
import type { Original } from "../reasons/reasons.ts";
import { fingerprint, fingerprintCourse } from "../records/fingerprint.ts";
import type { Report } from "../report/page.ts";
import { getStanding } from "../standings/graded-class.ts";

const indexSchema = z.object({
  /** By key: the size and date of the file that has the page, and for an archive, where in it. */
  pages: z.record(z.string(), z.object({ stamp: z.string(), range: z.tuple([z.number(), z.number()]).optional() })),
  /** What is slow to work out, and doesn't depend on decisions. */
  values: z.record(z.string(), z.unknown()),
  originals: z.record(z.string(), z.custom<Original | null>()),
});
type Index = z.infer<typeof indexSchema>;

const indexFile = ({ local }: ClassFolder) => join(local, "pages.json");
const createIndex = (): Index => ({ pages: {}, values: {}, originals: {} });

/** A missing or damaged index only costs time. */
function readIndex(folder: ClassFolder): Index {
  try {
    return readData(indexFile(folder), indexSchema);
  } catch {
    return createIndex();
  }
}

function stampOf(file: string): string | undefined {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats && `${stats.size} ${stats.mtimeMs}`;
}

export class PageCache {
  readonly #report: Report;
  readonly #old: Index;
  readonly #new = createIndex();
  /** What all pages depend on. */
  readonly #common: string;
  readonly #commentsByStudent;

  /** @param reuses false renders every page again */
  constructor(report: Report, reuses: boolean) {
    const { root, data, clusters } = report;
    const folder = classFolder(data.dir);
    this.#report = report;
    this.#old = reuses ? readIndex(folder) : createIndex();
    for (const [key, original] of Object.entries(this.#old.originals)) knownOriginals.set(key, original);

    const { grades, ...gradebook } = data.gradebook;
    const common = [
      process.cwd(),
      fingerprintCourse(root, data.tasks),
      fingerprint([folder.results, folder.submissions, folder.attempts]),
      data.tasks.map((task) => withConcealment(data.settings, task)),
      [data.students, data.collection, gradebook, grades.map(({ key }) => key)],
    ];
    this.#common = sha256(JSON.stringify(common), 32);

    const comments = clusters.flatMap(({ name, students, comment }) =>
      students.map((student) => ({ student, name, comment })),
    );
    this.#commentsByStudent = grouped(comments, ({ student }) => student);
  }

  /** @param inputs what the page depends on beyond the class's students, settings, work and results */
  identify(path: string, ...inputs: unknown[]): string {
    return sha256(JSON.stringify([this.#common, path, inputs]), 32);
  }

  /** The inputs of every page that shows a student's work. */
  describeStudent(student: string): unknown[] {
    const { data } = this.#report;
    const tasks = data.tasks.map((task) => {
      const { grade, gap, comments } = getStanding(data, student, task);
      return [grade, gap, comments];
    });
    return [tasks, this.#commentsByStudent.get(student)];
  }

  /** Reuses a value that depends only on what all pages depend on. It mustn't name a student. */
  remember<Value>(name: string, compute: () => Value): Value {
    const key = this.identify(name);
    this.#new.values[key] = this.#old.values[key] ?? compute();
    return this.#new.values[key] as Value;
  }

  /** Links an old page to its new place. Returns false if it's outdated, or the disk has no hard links. */
  link(key: string, old: string, target: string): boolean {
    if (!this.#find(key, old)) return false;
    try {
      linkSync(old, target);
      return true;
    } catch {
      return false;
    }
  }

  /** Reads a page's record from an old archive, unless it's outdated. A decision can remove that at any time. */
  read(key: string, archive: string): Buffer | undefined {
    const [offset, length] = this.#find(key, archive)?.range ?? [];
    if (length === undefined) return undefined;

    let descriptor: number;
    try {
      descriptor = openSync(archive, "r");
    } catch {
      return undefined;
    }
    const record = Buffer.allocUnsafe(length);
    readSync(descriptor, record, 0, length, offset ?? 0);
    closeSync(descriptor);
    return record;
  }

  /** Call this once the file is complete. */
  add(key: string, file: string, range?: [offset: number, length: number]): void {
    this.#new.pages[key] = { stamp: stampOf(file) ?? "", range };
  }

  save(): void {
    const originals = Object.fromEntries(knownOriginals);
    writeData(indexFile(classFolder(this.#report.data.dir)), { ...this.#new, originals });
  }

  #find(key: string, file: string) {
    const entry = this.#old.pages[key];
    return entry && entry.stamp === stampOf(file) ? entry : undefined;
  }
}
