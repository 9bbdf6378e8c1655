/**
 * Model-based testing of who sees what, in an assignment for groups. Every piece of code, comment and reason has a text
 * that nothing else has, and the model knows who may read it. After each command, the test looks for those texts in
 * every file, on behalf of everybody to whom the platform would show that file.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readClass } from "@workbook/classroom";
import fc from "fast-check";
import { unzipSync } from "fflate";
import { expect } from "vitest";
import { code, course, first, gradebook, names, worksheet, zip } from "../class-course.ts";
import { click, type } from "./actions.ts";
import { commit, copyTo, git, pull } from "./clones.ts";

export interface Setup {
  readonly platform: "canvas" | "moodle";
  /** Whether the instructor passes the list of groups. */
  readonly hasList: boolean;
}

const students = [0, 1, 2, 3];
const groupNames = ["Red", "Blue"];

class Term {
  readonly setup: Setup;
  readonly files = course();
  /** The copy of the class in which the next command is typed. */
  dir = this.files.dir;
  today = 1;
  /** Each student's group, as an index. */
  readonly groups = [0, 0, 1, 1];
  readonly uploads: { group: number; text: string; day: number }[] = [];
  /** Who may read each text. A comment on lines has the same set as their code. */
  readonly readers = new Map<string, Set<number>>();
  /** The comments on each student's submission. */
  readonly personal = students.map((): string[] => []);

  constructor(setup: Setup) {
    this.setup = setup;
  }

  idOf = (student: number) => (this.setup.platform === "moodle" ? `s${student}` : `${501 + student}`);
  membersOf = (group: number) => students.filter((student) => this.groups[student] === group);

  invent(readers: Set<number>): string {
    const text = `secret ${this.readers.size}.`;
    this.readers.set(text, readers);
    return text;
  }

  submit(group: number): void {
    this.uploads.push({ group, text: this.invent(new Set(this.membersOf(group))), day: ++this.today });
  }

  async email(student: number, text: string): Promise<void> {
    const name = `mail ${++this.today}.zip`;
    this.files.download(this.today, { [name]: await packWork(text, this.today) });
    await type("class", this, join(this.files.downloads, name), "--student", this.idOf(student));
  }

  async download(): Promise<void> {
    const archive: Record<string, Buffer> = {};
    for (const [group, name] of groupNames.entries()) {
      const { text, day } = this.uploads.findLast((upload) => upload.group === group)!;
      // Moodle numbers its groups like its participants, but independently.
      const path =
        this.setup.platform === "moodle"
          ? `${name}_${701 + group}_assignsubmission_file/${first}.zip`
          : `${name.toLowerCase()}_${501 + this.membersOf(group)[0]!}_${9000 + day}_${first}.zip`;
      archive[path] = await packWork(text, day);
    }

    const files = {
      ...this.#writeTables(++this.today),
      [`Warm-up (${this.today}).zip`]: await zip(archive, this.today),
    };
    this.files.download(this.today, files);
    await type(
      "class",
      this,
      ...Object.keys(files).map((name) => join(this.files.downloads, name)),
      "--format",
      "gradescope",
    );
  }

  #writeTables(day: number): Record<string, string> {
    const { platform, hasList } = this.setup;
    const groupOf = (student: number) => groupNames[this.groups[student]!]!;
    const toTable = (header: string, toRow: (student: number) => string) =>
      [header, ...students.map(toRow), ""].join("\n");

    if (platform === "canvas") {
      const list = toTable("name,canvas_user_id,group_name", (one) => `${names[one]},${501 + one},${groupOf(one)}`);
      return {
        [`Grades (${day}).csv`]: gradebook(["", "", "", ""]),
        ...(hasList && { [`groups (${day}).csv`]: list }),
      };
    }

    const [header = "", ...rows] = worksheet(students.map(() => ({ on: 0 }))).split("\n");
    const sheet = toTable(header.replace("Status,", "Status,Group,"), (one) =>
      rows[one]!.replace('grading",', `$&${groupOf(one)},`),
    );
    const list = toTable(
      "email,name,groups",
      (one) => `s${one}@example.org,${names[one]},${hasList ? groupOf(one) : ""}`,
    );
    return { [`participants (${day}).csv`]: list, [`Grades-DS-Warm-up (${day}).csv`]: sheet };
  }
}

const packWork = (text: string, day: number) => zip({ ...code(70), [`${first}/src/customer.ts`]: `// ${text}` }, day);

async function commentOnLines(term: Term, student: number): Promise<void> {
  const id = term.idOf(student);
  const { hash } = readClass(term.dir).submissionOf(id, first) ?? {};
  if (!hash) return;

  const line = readFileSync(join(term.dir, "submissions", id, first, "customer.ts"), "utf8");
  const text = term.invent(term.readers.get(line.replace("// ", ""))!);
  const place = { hash, file: "customer.ts", from: 1, to: 1 };
  await click(term, { kind: "line-comment", student: id, task: first, id: text, text, points: "-1", place });
}

async function commentOnSubmission(term: Term, student: number): Promise<void> {
  const text = term.invent(new Set([student]));
  term.personal[student]!.push(text);
  await type("class", term, "--student", term.idOf(student), "--adjust", "+0.01", "--reason", text);
}

const actions = {
  commentOnLines,
  commentOnSubmission,

  async manualGrade(term, student) {
    const reason = term.invent(new Set([student]));
    await type("class", term, "--student", term.idOf(student), "--points", "3.33", "--reason", reason);
  },

  async resubmit(term, student) {
    term.submit(term.groups[student]!);
    await term.download();
  },

  async email(term, student) {
    await term.email(student, term.invent(new Set([student])));
    await commentOnLines(term, student);
  },

  /** The work is somebody else's, so once it's withdrawn, the student may see nothing of it. */
  async emailByMistake(term, student) {
    const readers = new Set([student]);
    await term.email(student, term.invent(readers));
    await commentOnLines(term, student);
    await type("class", term, "--student", term.idOf(student), "--withdraw");
    readers.clear();
  },

  /** Two students swap. On the platform, a new member sees the group's earlier uploads too. */
  async changeGroups(term, student) {
    const own = term.groups[student]!;
    term.groups[term.membersOf(1 - own)[0]!] = own;
    term.groups[student] = 1 - own;
    for (const { group, text } of term.uploads)
      for (const member of term.membersOf(group)) term.readers.get(text)!.add(member);
    await term.download();
  },

  /** A colleague comments on the work that was there before a resubmission. */
  async merge(term, student) {
    const ours = term.dir;
    git(ours, "init");
    commit(ours);
    const theirs = copyTo(ours, `${ours}-${term.readers.size}`);

    term.dir = theirs;
    await commentOnLines(term, student);
    await commentOnSubmission(term, student);
    term.dir = ours;
    term.submit(term.groups[student]!);
    await term.download();

    for (const dir of [ours, theirs]) commit(dir);
    pull(ours, theirs, () => true);
    await type("class", term);
  },
} satisfies Record<string, (term: Term, student: number) => Promise<void>>;

interface Shown {
  readonly name: string;
  readonly text: string;
  readonly readers: readonly number[];
}

/** Lists the files for the platform, each with the students to whom it would show them. */
function listUploaded(term: Term): Shown[] {
  const { platform } = term.setup;
  const archive = join(term.dir, "exports", platform, `${first}-feedback.zip`);
  const pages = Object.entries(existsSync(archive) ? unzipSync(readFileSync(archive)) : {}).map(([name, bytes]) => {
    const number = Number(/_(\d{3})_/.exec(name)![1]);
    const group = platform === "moodle" ? number - 701 : term.groups[number - 501]!;
    const page = platform === "moodle" ? bytes : unzipSync(bytes)["feedback.html"]!;
    return { name, text: Buffer.from(page).toString(), readers: term.membersOf(group) };
  });

  // Gradescope's own downloads name a group's members, so only a class that knows them has these files.
  const results = (term.setup.hasList ? students : []).flatMap((student) => {
    const name = join(term.dir, "exports/gradescope", first, term.idOf(student), "results.json");
    return existsSync(name)
      ? { name, text: readFileSync(name, "utf8"), readers: term.membersOf(term.groups[student]!) }
      : [];
  });
  return [...pages, ...results];
}

function expectRightAudiences(term: Term): void {
  const ownPages = students.map((student) => {
    const name = join(term.dir, "report/students", `${term.idOf(student)}.html`);
    return { name, text: readFileSync(name, "utf8"), readers: [student] };
  });
  const uploaded = listUploaded(term);
  const ownNames = students.map((student) => [names[student]!.split(" ").at(-1)!, new Set([student])] as const);

  const leaks = [...ownPages, ...uploaded].flatMap(({ name, text, readers }) => {
    const body = text.replace(/<(script|style)>.*?<\/\1>|data:[^"]+/gs, "");
    return [...term.readers, ...ownNames].flatMap(([secret, allowed]) => {
      const isShown = new RegExp(`\\b${secret.replace(".", "\\.")}(?!\\w)`).test(body);
      return readers.flatMap((reader) =>
        isShown && !allowed.has(reader) ? `${name} shows ${names[reader]} "${secret}"` : [],
      );
    });
  });
  expect(leaks).toEqual([]);

  // Only personal points have hundredths.
  expect(uploaded.filter(({ text }) => /\.\d\d of 20|"score": \d+\.\d/.test(text)).map(({ name }) => name)).toEqual([]);
  for (const student of students)
    for (const text of term.personal[student]!) expect(ownPages[student]!.text).toContain(text);
}

export async function checkAudiences(setup: Setup, runs: { seed: number; numRuns: number }): Promise<void> {
  const kinds = [...Object.keys(actions), "commentOnLines", "commentOnSubmission"] as (keyof typeof actions)[];
  const length = { minLength: kinds.length, maxLength: kinds.length };
  const anyTerm = fc.tuple(fc.shuffledSubarray(kinds, length), fc.array(fc.constantFrom(...students), length));

  const property = fc.asyncProperty(fc.noBias(anyTerm), async ([order, who]) => {
    const term = new Term(setup);
    term.submit(0);
    term.submit(1);
    await term.download();

    for (const [step, kind] of order.entries()) {
      try {
        await actions[kind](term, who[step]!);
        expectRightAudiences(term);
      } catch (cause) {
        throw new Error(`after action ${step + 1}, ${kind}: ${(cause as Error).message}`, { cause });
      }
    }
  });
  await fc.assert(property, { ...runs, endOnFailure: true });
}

export const setups: readonly Setup[] = [
  { platform: "canvas", hasList: true },
  { platform: "canvas", hasList: false },
  { platform: "moodle", hasList: true },
  { platform: "moodle", hasList: false },
];
