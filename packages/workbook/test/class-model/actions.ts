/** What happens during a term. Each action changes the model, and types the command that an instructor would. */
import { appendFileSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  classFolder,
  type Decision,
  describeNotice,
  lookAt,
  readClass,
  readPublished,
  decide as save,
  updateFiles,
} from "@workbook/classroom/internal";
import { root } from "@workbook/course/internal/installation";
import fc from "fast-check";
import { expect } from "vitest";
import { contentsOf } from "../../../intake/src/files.ts";
import { changeGrader, day, first, names, prepareResults } from "../class-course.ts";
import { inThisProcess } from "../command.ts";
import type { Model, Student } from "./model.ts";
import { type Course, importGrade } from "./platform.ts";

export interface Outcome {
  readonly output: string;
  /** The only student whose grade may change. */
  readonly concerns?: Student | undefined;
  /** Why a student's grade would change. */
  readonly causeFor: (student: Student) => "submission" | "override" | "settings" | "regrade" | "comments";
}

/** Each kind of action reads the fields that it needs. */
export interface Action {
  readonly kind: keyof typeof actions;
  /** Chooses among the students to whom the action can apply. */
  readonly who: number;
  readonly points: number;
  readonly days: number;
  /** Chooses an edit of a file, or a change on the platform, instead of an option of `class`. */
  readonly isOldWay: boolean;
  /** Chooses the browser's way to make a decision. */
  readonly isInBrowser: boolean;
}

type Perform = (action: Action, model: Model, course: Course) => Promise<Outcome | undefined>;

export async function type(command: string, { dir }: Pick<Course, "dir">, ...args: string[]): Promise<string> {
  const prepared = prepareResults();
  const { code, out, err } = await inThisProcess(command, dir, ...args);
  prepared.mockRestore();
  expect(code, err).toBe(0);
  return out;
}

/** Makes a decision as the browser does, and then asks for the files. Returns the notices. */
export async function click({ dir }: Pick<Course, "dir">, decision: Decision): Promise<string> {
  const notices = await save(dir, decision);
  const prepared = prepareResults();
  await updateFiles(root, classFolder(dir)).finally(() => prepared.mockRestore());
  return notices.map((notice) => describeNotice(notice)).join("\n");
}

/** Comments on the first line of the student's latest work, if there is any. */
export async function commentOnLine(student: Student, course: Course, text: string): Promise<string> {
  const id = course.idOf(student);
  const hash = readClass(course.dir).submissionOf(id, first)?.hash;
  if (!hash) return "";

  student.lineComments.push(text);
  const place = { hash, file: "customer.ts", from: 1, to: 1 };
  return click(course, { kind: "line-comment", student: id, task: first, id: text, text, place });
}

/** Adds a comment with points. If the student has one with this text, it removes that instead. */
export function adjust(student: Student, course: Course, text: string, action: Omit<Action, "kind">): Promise<string> {
  const amount = [-9, -2, 1.5, 3][action.days - 1]!;
  const isRemoved = student.adjustments.delete(text);
  if (!isRemoved) student.adjustments.set(text, amount);

  const points = isRemoved ? "" : `${amount < 0 ? "" : "+"}${amount}`;
  return action.isInBrowser
    ? click(course, { kind: "comment", student: course.idOf(student), task: first, text, points })
    : type("class", course, "--student", course.idOf(student), "--adjust", points, "--reason", text);
}

export const pick = (students: readonly Student[], { who }: Pick<Action, "who">) => students[who % students.length];
export const nameOf = ({ index }: Student) => names[index]!;
export const dateOf = (number: number) => day(number).toISOString().slice(0, 10);

async function download(model: Model, course: Course, concerns?: Student): Promise<Outcome> {
  // After an email, time has passed, so the download can show that others have missed their deadline.
  const isCurrent = model.lastDownload === model.today || model.platform === "git";
  await course.download();
  const output = await type("class", course, ...course.inputs);
  return {
    output,
    concerns: isCurrent ? concerns : undefined,
    causeFor: () => (model.platform === "git" ? "submission" : "settings"),
  };
}

async function uploadAndDownload(model: Model, course: Course): Promise<Outcome> {
  const path = model.platform === "moodle" ? `moodle/${first}.csv` : "canvas-gradebook.csv";
  const table = readFileSync(join(course.dir, "exports", path), "utf8");
  for (const student of model.enrolled) student.platformGrade = importGrade(model, student, table);
  return download(model, course);
}

async function decide(
  student: Student,
  cause: "override" | "settings" | "comments",
  output: Promise<string>,
): Promise<Outcome> {
  return { output: await output, concerns: student, causeFor: () => cause };
}

/** Checks that the grades, their late days and the list of students to look at stay the same. */
async function expectNoChange(course: Course, act: () => Promise<string>): Promise<Outcome> {
  const observe = () => [
    readFileSync(join(course.dir, "exports/grades.csv"), "utf8"),
    lookAt(readClass(course.dir)).map(({ student, reason }) => [student, reason]),
  ];
  const before = observe();
  const output = await act();
  expect(observe()).toEqual(before);
  return { output, causeFor: () => "settings" };
}

const slips = [
  ["--points", "16/30", "--reason", "ill"],
  ["--handed-in", "soon"],
  ["--remove-task", "05"],
  ["--jobs", "0"],
];

const actions = {
  async email(action, model, course) {
    const student = pick(model.enrolled, action)!;
    const output = await type(
      "class",
      course,
      await course.email(student, action.points),
      "--student",
      nameOf(student),
    );
    return { output, concerns: student, causeFor: () => "submission" };
  },

  /** Work that was once on time stays on time. */
  async submitSameFiles(action, model, course) {
    const student = model.students[action.who % 2]!;
    const original = student.uploads.at(-1)!;
    if (model.platform === "git") return undefined;

    student.uploads.push({ ...original, day: ++model.today, original });
    return download(model, course);
  },

  async rename(action, model, course) {
    pick(model.enrolled, action)!.isRenamed = true;
    return download(model, course);
  },

  uploadAndDownload: (_, model, course) => uploadAndDownload(model, course),

  /** The instructor types a grade into the platform, preferably one that the class has published before. */
  async editOnPlatform(action, model, course) {
    const outcome = await uploadAndDownload(model, course);
    const student = pick(
      model.enrolled.filter((one) => model.gradeOf(one) !== undefined && one.platformGrade),
      action,
    )!;
    const uploaded = student.platformGrade!;
    const { values } = readPublished(classFolder(course.dir)).grades!.find(
      (one) => one.student === course.idOf(student),
    )!;
    student.platformGrade = `${values.find(({ points }) => points !== null && `${points}` !== uploaded)?.points ?? 0.5}`;
    await download(model, course);

    const reason = { code: "upload-replaces", before: student.platformGrade, after: uploaded };
    expect(lookAt(readClass(course.dir))).toContainEqual(
      expect.objectContaining({ student: course.idOf(student), reason }),
    );
    await uploadAndDownload(model, course);
    return outcome;
  },

  async emailAndWithdraw(action, model, course) {
    const student = pick(model.enrolled, action)!;
    const attachment = await course.email({ ...student, downloaded: new Set() }, action.points);
    const readPage = () => readFileSync(join(course.dir, `report/students/${course.idOf(student)}.html`), "utf8");
    const emailedCode = `// ${student.index} on ${model.today}`;
    await type("class", course, attachment, "--student", nameOf(student));
    expect(readPage()).toContain(emailedCode);

    const outcome = await decide(
      student,
      "settings",
      type("class", course, "--student", nameOf(student), "--withdraw"),
    );
    expect(readPage()).not.toContain(emailedCode);
    return outcome;
  },

  passAgain: (_, __, course) => expectNoChange(course, () => type("class", course, course.copyDownloads())),

  copyClass: (_, __, course) =>
    expectNoChange(course, () => {
      course.copyClass();
      return type("class", course);
    }),

  async slip(action, model, course) {
    const student = pick(model.enrolled, action)!;
    const attachment = await course.email({ ...student, downloaded: new Set() }, 10);
    const options = ["--student", nameOf(student), "--due", dateOf(40), "--accept", ...slips[action.days - 1]!];
    const readFiles = () => [...contentsOf(course.dir)].map(([path, bytes]) => [path, bytes.toString("latin1")]);
    const before = readFiles();

    const { code } = await inThisProcess("class", course.dir, attachment, ...options);
    expect([code, readFiles()]).toEqual([1, before]);
    rmSync(attachment);
    return undefined;
  },

  async submit(action, model, course) {
    const student = pick(model.enrolled, action)!;
    // Only Git has both attempts if there is no download between them.
    if (action.days > 2) course.submit(student, 100);
    course.submit(student, action.points);

    const { output } = await download(model, course);
    return { output, causeFor: (one) => (one === student ? "submission" : "settings") };
  },

  async manualGrade(action, model, course) {
    const student = pick(model.enrolled, action)!;
    student.manualGrade = student.manualGrade === undefined ? action.points / 10 + 1 : undefined;

    const points = student.manualGrade === undefined ? "" : `${student.manualGrade}/20`;
    const reason = points ? ["--reason", "shown in person"] : [];
    const grade = { student: course.idOf(student), task: first };
    const output = action.isInBrowser
      ? click(course, { kind: "points", ...grade, points, reason: reason[1] ?? "" })
      : type("class", course, "--student", nameOf(student), "--points", points, ...reason);
    return decide(student, "override", output);
  },

  async extension(action, model, course) {
    const student = pick(model.enrolled, action)!;
    const due = model.deadline + action.days;
    if (action.isOldWay && model.platform === "moodle") {
      student.moodleExtension = due;
      return download(model, course, student);
    }

    student.extension = student.extension === undefined ? due : undefined;
    const date = student.extension === undefined ? "" : dateOf(due);
    const output = action.isInBrowser
      ? click(course, { kind: "due", student: course.idOf(student), task: first, due: date })
      : type("class", course, "--student", nameOf(student), "--due", date);
    return decide(student, "settings", output);
  },

  async deadline({ days, isOldWay }, model, course) {
    model.deadline = 8 + 2 * days;
    model.hasDeadlineMoved = true;
    if (!isOldWay)
      return { output: await type("class", course, "--due", dateOf(model.deadline)), causeFor: () => "settings" };

    const file = join(course.dir, "class.json");
    writeFileSync(file, readFileSync(file, "utf8").replace(/("due": ?")[^"]+/, `$1${dateOf(model.deadline)}`));
    return { output: await type("class", course), causeFor: () => "settings" };
  },

  async joinOrLeave(action, model, course) {
    const student = pick(
      model.students.slice(2).filter(({ isForgotten }) => !isForgotten),
      action,
    );
    if (!student) return undefined;

    student.isEnrolled = !student.isEnrolled;
    return download(model, course, student);
  },

  async forget(action, model, course) {
    const student = pick(
      model.enrolled.filter(({ index }) => index >= 2),
      action,
    );
    if (!student) return undefined;

    student.isEnrolled = false;
    student.isForgotten = true;
    course.deleteClone(student);
    return decide(student, "settings", type("forget", course, nameOf(student), "--yes"));
  },

  async regrade(_, model, course) {
    const readGrades = () => readFileSync(join(course.dir, "exports/moodle.csv"), "utf8");
    const published = readGrades();
    model.maxPoints -= 10;
    changeGrader(model.maxPoints);

    await type("class", course);
    expect(readGrades()).toBe(published);

    const output = await type("class", course, "--no-keep-grades");
    return { output, causeFor: () => "regrade" };
  },

  async comment(action, model, course) {
    const student = pick(model.enrolled, action)!;
    student.comment = `See me on day ${action.days}`;
    return decide(
      student,
      "settings",
      type("class", course, "--student", nameOf(student), "--comment", student.comment),
    );
  },

  adjustment(action, model, course) {
    const student = pick(model.enrolled, action)!;
    return decide(student, "comments", adjust(student, course, "The oral check", action));
  },

  lineComment(action, model, course) {
    const student = pick(model.enrolled, action)!;
    return decide(student, "settings", commentOnLine(student, course, `Why this, on day ${model.today}?`));
  },

  async repair(action, model, course) {
    const student = pick(model.enrolled, action)!;
    const path = join(course.idOf(student), first, "shop.ts");
    if (!existsSync(join(course.dir, "submissions", path))) return undefined;

    appendFileSync(join(course.dir, "submissions", path), "// repaired");
    const outcome = await decide(student, "settings", type("class", course));
    expect(outcome.output).toContain(join("edited", course.idOf(student), first));
    expect(readFileSync(join(course.dir, "edited", path), "utf8")).toContain("// repaired");
    return outcome;
  },

  async updateCourse(action, model, course) {
    const student = pick(model.enrolled, action)!;
    if (model.platform !== "git" || student.uploads.length === 0) return undefined;

    course.updateCourse(student);
    return download(model, course, student);
  },
} satisfies Record<string, Perform>;

/** Each term has every kind of action. Those that can be undone or repeated come twice. */
const kinds = [
  ...Object.keys(actions),
  "submit",
  "manualGrade",
  "extension",
  "deadline",
  "adjustment",
] as Action["kind"][];
const termLength = { minLength: kinds.length, maxLength: kinds.length };

export const anyDetails = fc.record({
  who: fc.nat(11),
  points: fc.constantFrom(40, 70, 100),
  days: fc.integer({ min: 1, max: 4 }),
  isOldWay: fc.boolean(),
  isInBrowser: fc.boolean(),
});

export const anyTerm: fc.Arbitrary<Action[]> = fc
  .tuple(fc.shuffledSubarray(kinds, termLength), fc.array(anyDetails, termLength))
  .map(([order, details]) => order.map((kind, index) => ({ kind, ...details[index]! })));

/** Returns nothing if the action applies to nobody. */
export function perform(action: Action, model: Model, course: Course): Promise<Outcome | undefined> {
  return actions[action.kind](action, model, course);
}
