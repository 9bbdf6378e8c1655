/**
 * Two people share a class. Each makes random decisions in their own clone, while one model takes all of them in the
 * order of time. However the clones are merged, the class must then agree with the model, or list the difference.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, onTestFinished, vi } from "vitest";
import { contentsOf } from "../../../intake/src/files.ts";
import { day, first } from "../class-course.ts";
import { type Action, adjust, anyDetails, click, commentOnLine, dateOf, nameOf, pick, type } from "./actions.ts";
import { commit, copyTo, pull, share } from "./clones.ts";
import * as invariants from "./invariants.ts";
import { Model, type Platform, type Student } from "./model.ts";
import type { Course } from "./platform.ts";
import { startTerm } from "./terms.ts";

/** The state of one term. `course.dir` is the clone in which the next command is typed. */
interface Term {
  readonly model: Model;
  readonly course: Course;
  /** The comments, reasons and code that each student's files have had. */
  readonly texts: Map<Student, string[]>;
  /** Those of students who were forgotten since. */
  readonly forgottenTexts: string[];
}

type Decide = (details: Omit<Action, "kind">, student: Student, term: Term) => Promise<unknown>;

const decide = (student: Student, { course }: Term, ...options: string[]) =>
  type("class", course, "--student", course.idOf(student), ...options);

const gradeOf = (student: Student, { course }: Term) => ({ student: course.idOf(student), task: first });

/** Returns a text that nothing else in the class has. */
function inventText(student: Student, { texts }: Term): string {
  const text = `remark ${[...texts.values()].flat().length}.`;
  texts.get(student)!.push(text);
  return text;
}

async function download({ course }: Term): Promise<void> {
  await type("class", course, ...(await course.download()));
}

const decisions = {
  points({ points: score, days, isInBrowser }, student, term) {
    student.manualGrade = days === 1 ? undefined : score / 10 + days;
    const points = days === 1 ? "" : `${student.manualGrade}/20`;
    const reason = points && inventText(student, term);
    if (isInBrowser) return click(term.course, { kind: "points", ...gradeOf(student, term), points, reason });
    return decide(student, term, "--points", points, ...(points ? ["--reason", reason] : []));
  },

  extension({ days, isInBrowser }, student, term) {
    student.extension = days === 1 ? undefined : term.model.deadline + days;
    const due = student.extension === undefined ? "" : dateOf(student.extension);
    if (isInBrowser) return click(term.course, { kind: "due", ...gradeOf(student, term), due });
    return decide(student, term, "--due", due);
  },

  lineComment: (_, student, term) => commentOnLine(student, term.course, inventText(student, term)),

  adjustment: (action, student, term) => adjust(student, term.course, inventText(student, term), action),

  comment(_, student, term) {
    student.comment = inventText(student, term);
    return decide(student, term, "--comment", student.comment);
  },

  /** The time is for the latest attempt that this clone has. */
  async time({ days }, student, term) {
    const file = join(term.course.dir, "submissions", term.course.idOf(student), first, "customer.ts");
    const code = existsSync(file) ? readFileSync(file, "utf8") : "";
    const upload = [...student.downloaded].find(({ day }) => code.endsWith(` on ${day}`));
    if (!upload) return;

    upload.handedIn = 9 + days;
    await decide(student, term, "--handed-in", `${dateOf(upload.handedIn)} 12:00`);
  },

  async email({ points }, student, term) {
    await decide(student, term, await term.course.email(student, points));
  },

  async submit({ points }, student, term) {
    term.course.submit(student, points);
    await download(term);
  },

  async excuse(_, student, term) {
    if (term.model.platform !== "canvas") return;

    student.platformGrade = "EX";
    await download(term);
  },

  async forget(_, student, term) {
    if (student.isForgotten) return;

    student.isEnrolled = false;
    student.isForgotten = true;
    await type("forget", term.course, nameOf(student), "--yes");
  },
} satisfies Record<string, Decide>;

const kinds = [
  ...Object.keys(decisions),
  "extension",
  "extension",
  "lineComment",
  "adjustment",
] as (keyof typeof decisions)[];
const termLength = { minLength: kinds.length, maxLength: kinds.length };

const anyMerge = fc.record({
  order: fc.shuffledSubarray(kinds, termLength),
  details: fc.array(fc.tuple(anyDetails, fc.nat(2)), termLength),
  /** The clone in which the forgotten student enrolls again, if any. */
  returnsIn: fc.option(fc.nat(1), { freq: 2 }),
  keepsOurs: fc.func(fc.boolean()),
});
type Merge = typeof anyMerge extends fc.Arbitrary<infer Value> ? Value : never;

export async function checkMerges(platform: Platform, runs: { seed: number; numRuns: number }): Promise<void> {
  onTestFinished(() => {
    vi.useRealTimers();
  });

  const property = fc.asyncProperty(fc.noBias(anyMerge), async (merge) => {
    vi.setSystemTime(day(14));
    const model = new Model(platform, "latest");
    const course = await startTerm(model);
    const texts = new Map(model.students.map((student) => [student, []]));
    const term: Term = { model, course, texts, forgottenTexts: [] };
    const clones = await decideInClones(merge, term);

    // Both directions keep the same sides, and then the opposite ones.
    for (const [index, clone] of clones.entries()) {
      for (const isFlipped of [false, true]) {
        course.dir = copyTo(clone, `${clone}-merged`);
        const kept = pull(course.dir, clones[1 - index]!, (path) => merge.keepsOurs(path) !== isFlipped);
        try {
          await type("class", course);
          expectNothingUndone(term);
        } catch (cause) {
          throw new Error(`in clone ${index}, with ${kept.join(", ")}: ${(cause as Error).message}`, { cause });
        }
        rmSync(course.dir, { recursive: true });
      }
    }
  });

  await fc.assert(property, { ...runs, endOnFailure: true });
}

/** The first two decisions are shared, and each of the others is made in one clone. */
async function decideInClones({ order, details, returnsIn }: Merge, term: Term): Promise<string[]> {
  const { model, course } = term;
  const students = model.enrolled;
  const clones = [course.dir];

  for (const [step, kind] of order.entries()) {
    if (step === 2) clones.push(share(course.dir));
    const [action, side] = details[step]!;
    course.dir = clones[(step + side) % clones.length]!;
    vi.setSystemTime(day(model.today).getTime() + (30 + step) * 60_000);

    // Whoever hasn't heard that a student is forgotten may still decide on that student.
    const isListed = (student: Student) =>
      readFileSync(join(course.dir, "roster.csv"), "utf8").includes(givenName(student));
    const candidates = students.filter((one) => isListed(one) && (returnsIn === null || !one.isForgotten));
    await decisions[kind](action, pick(candidates, action)!, term);
  }

  const forgotten = students.find(({ isForgotten }) => isForgotten)!;
  const code = [...forgotten.downloaded].map(({ day }) => `// ${forgotten.index} on ${day}\n`);
  term.forgottenTexts.push(...term.texts.get(forgotten)!, ...code);
  if (returnsIn !== null) {
    course.dir = clones[returnsIn]!;
    await enrollAgain(forgotten, term);
  }

  vi.setSystemTime(day(model.today + 1));
  for (const clone of clones) commit(clone);
  return clones;
}

const givenName = (student: Student) => nameOf(student).split(" ")[0]!;

async function enrollAgain(student: Student, term: Term): Promise<void> {
  const cleared = { extension: undefined, manualGrade: undefined, comment: undefined, platformGrade: undefined };
  Object.assign(student, { ...cleared, lineComments: [], isEnrolled: true, isForgotten: false });
  student.downloaded.clear();
  student.adjustments.clear();

  term.course.submit(student, 100);
  vi.setSystemTime(day(term.model.today).getTime() + 60 * 60_000);
  await download(term);
}

function expectNothingUndone({ model, course, forgottenTexts }: Term): void {
  const view = invariants.observe(model, course);
  const [task] = Object.values<{ extensions?: Record<string, string> }>(JSON.parse(view.read("class.json")).tasks);

  for (const [student, grade] of view.grades) {
    const id = course.idOf(student);
    const codes: string[] = view.reasonsFor(student).map(({ code }) => code);
    const extension = task?.extensions?.[id]?.slice(0, 10);
    const hasExtension = extension === (student.extension && dateOf(student.extension));
    expect(codes.includes("extension-differs"), `${id} is listed for the extension ${extension}`).toBe(!hasExtension);

    const isExcused = student.platformGrade === "EX";
    const mayDiffer =
      !isExcused && student.manualGrade === undefined && codes.some((code) => invariants.mergeLosses.includes(code));
    if (!mayDiffer) expect(grade, `the grade of ${id}`).toBe(isExcused ? undefined : model.gradeOf(student));
    if (student.comment) expect(view.read(`report/students/${id}.html`)).toContain(student.comment);
  }

  invariants.expectLineComments(view);
  rmSync(join(course.dir, ".git"), { recursive: true });
  invariants.expectNoTraceOfTheForgotten(view);
  const ids = model.students.flatMap((student) => (student.isForgotten ? course.idOf(student) : []));
  const traces = [...forgottenTexts, ...ids.flatMap((id) => [`"${id}"`, `/${id}/`])];
  const found = [...contentsOf(course.dir)].flatMap(([path, bytes]) =>
    traces.filter((text) => `${path}\n${bytes}\n`.includes(text)).map((text) => `${path} has ${text}`),
  );
  expect(found).toEqual([]);
}
