/** Turns the model into what an instructor downloads from Canvas or Moodle, or clones with Git. */

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { writeFiles } from "@workbook/test-kit";
import { filesBelow } from "../../../intake/src/files.ts";
import {
  code,
  course,
  day,
  first,
  gradebook,
  moodleDay,
  names,
  onCanvas,
  onMoodle,
  type Row,
  worksheet,
  zip,
} from "../class-course.ts";
import { importTable } from "./importers.ts";
import type { Model, Student, Upload } from "./model.ts";

export class Course {
  dir: string;
  readonly #model: Model;
  readonly #files = course();
  readonly #clones = join(this.#files.dir, "..", "clones");
  #downloadCount = 0;

  constructor(model: Model) {
    this.dir = this.#files.dir;
    this.#model = model;
    mkdirSync(this.#clones);
  }

  /** Everything that the instructor has downloaded so far, as arguments of `class`. */
  get inputs(): string[] {
    return [join(this.#files.downloads, "*"), ...(this.#model.platform === "git" ? [this.#clones] : [])];
  }

  idOf({ index }: Student): string {
    return this.#model.platform === "moodle" ? `s${index}` : `${501 + index}`;
  }

  submit(student: Student, points: number): void {
    const upload = { day: ++this.#model.today, points };
    student.uploads.push(upload);
    if (this.#model.platform !== "git") return;

    student.downloaded.add(upload);
    this.#commit(student, filesOf(student, upload));
  }

  /** Returns the attachment, whose name doesn't say whose it is. */
  async email(student: Student, points: number): Promise<string> {
    const upload = { day: ++this.#model.today, points };
    student.downloaded.add(upload);

    const name = `${first} (${upload.day}).zip`;
    this.#files.download(upload.day, { [name]: await zip(filesOf(student, upload), upload.day) });
    return join(this.#files.downloads, name);
  }

  /** Goes on with a copy of the class in another place. */
  copyClass(): void {
    const original = this.dir;
    this.dir = copyWithoutDates(original);
    rmSync(original, { recursive: true });
  }

  copyDownloads(): string {
    return join(copyWithoutDates(this.#files.downloads), "*");
  }

  /** A commit that changes none of the student's code. */
  updateCourse(student: Student): void {
    const text = `// ${++this.#model.today}`;
    this.#commit(student, { [`${first}/test/visible.test.ts`]: text, [`${first}/src/README.md`]: text });
  }

  deleteClone(student: Student): void {
    rmSync(join(this.#clones, this.idOf(student)), { recursive: true, force: true });
  }

  /** Returns the paths of the new files. */
  async download(): Promise<string[]> {
    const model = this.#model;
    model.lastDownload = model.today;
    const number = ++this.#downloadCount;
    const files: Record<string, string | Buffer> = { [`Grades-DS-Warm-up (${number}).csv`]: this.#table() };

    const uploads: Record<string, Buffer> = {};
    for (const student of model.platform === "git" ? [] : model.enrolled) {
      const upload = student.uploads.at(-1);
      if (!upload) continue;

      student.downloaded.add(upload.original ?? upload);
      const isLate = upload.day > model.deadline;
      const canvasName = onCanvas(student.index, "work.zip", 100 * upload.day, isLate);
      const name = model.platform === "canvas" ? canvasName : onMoodle(student.index, "work.zip");
      uploads[rename(student, name)] = await zip(filesOf(student, upload.original ?? upload), upload.day);
    }
    if (model.platform !== "git") files[`submissions (${number}).zip`] = await zip(uploads, model.today);

    // The minutes keep the downloads of one day in order.
    this.#files.download(model.today, files, number);
    return Object.keys(files).map((name) => join(this.#files.downloads, name));
  }

  #table(): string {
    const { platform, students } = this.#model;
    const text =
      platform === "moodle"
        ? worksheet(students.map(toRow))
        : gradebook(students.map((one) => one.platformGrade ?? ""));
    const lines = text.trimEnd().split("\n");
    const rows = lines
      .splice(-students.length)
      .flatMap((row, index) => (students[index]?.isEnrolled ? rename(students[index], row) : []));
    return [...lines, ...rows, ""].join("\n");
  }

  #commit(student: Student, files: Readonly<Record<string, string | Buffer>>): void {
    const clone = join(this.#clones, this.idOf(student));
    const date = day(this.#model.today).toISOString();
    const env = { ...process.env, GIT_AUTHOR_DATE: date, GIT_COMMITTER_DATE: date };
    const git = (...args: string[]) =>
      execFileSync("git", ["-C", clone, "-c", "user.name=s", "-c", "user.email=s@example.org", ...args], { env });

    writeFiles(clone, files);
    if (!existsSync(join(clone, ".git"))) git("init", "-q", "-b", "main");
    git("add", ".");
    git("commit", "-qm", "work");
  }
}

/** The copy's files are dated in the reverse order of their names, a minute apart. */
function copyWithoutDates(folder: string): string {
  const copy = `${folder}-copy`;
  cpSync(folder, copy, { recursive: true });

  for (const [index, path] of filesBelow(copy).entries()) {
    const date = new Date(day(99).getTime() - index * 60_000);
    utimesSync(join(copy, path), date, date);
  }
  return copy;
}

/** Gives a row or the name of an upload the student's new family name and address. */
function rename({ index, isRenamed }: Student, text: string): string {
  const [, family = ""] = names[index]!.split(" ");
  return isRenamed ? text.replace(new RegExp(family, "i"), "Moss").replace(`s${index}@`, `moss${index}@`) : text;
}

/** No two uploads have the same files. */
function filesOf({ index }: Student, upload: Upload) {
  return { ...code(upload.points), [`${first}/src/customer.ts`]: `// ${index} on ${upload.day}` };
}

function toRow({ uploads, moodleExtension, platformGrade: grade = "" }: Student): Row {
  const on = uploads.at(-1)?.day ?? 0;
  const extension = moodleExtension === undefined ? "" : ` - Extension granted until: ${moodleDay(moodleExtension)}`;
  return { on, grade, status: `${on === 0 ? "No submission" : "Submitted for grading"}${extension}` };
}

/** A student's grade on the platform after a table is imported. Without the student's row, it stays as it is. */
export function importGrade({ platform }: Model, { index, platformGrade = "" }: Student, table: string): string {
  const writes = importTable(platform === "moodle" ? "worksheet" : "canvas", table);
  return writes.find(({ student, column }) => student === index && column === first)?.text ?? platformGrade;
}
