/**
 * Ordinary situations in a course on Moodle, whose worksheet knows more than the submissions.
 *
 * @module-tag thorough
 */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { unzipSync } from "fflate";
import { expect, test } from "vitest";
import {
  code,
  course,
  first,
  moodleDay,
  onMoodle,
  second,
  secondTask,
  stubCourse,
  worksheet,
  zip,
} from "./class-course.ts";

stubCourse();

const has = (text: string) => expect.stringContaining(text);
const sheet = "Grades-DS-Warm-up--51.csv";
const all = "DS-Warm-up-51.zip";
const right = await zip(code(100));
const handedIn = (...students: number[]) =>
  zip(Object.fromEntries(students.map((at) => [onMoodle(at, `${first}.zip`), right])));

test("the worksheet's times and extensions count, and drafts are named", async () => {
  const { download, update } = course();
  const rows = [
    {},
    { status: "Submitted for grading - 3 days 12 hours late", on: 14 },
    { status: `Submitted for grading - Extension granted until: ${moodleDay(15)}`, on: 14 },
    { status: "Draft (not submitted)" },
    { status: "No submission - Extension granted until: 31 December 2999, 11:59 PM", on: 0 },
    { status: "No submission - Assignment is overdue by: 5 days", on: 0 },
    { status: "Submitted for grading", on: 12 },
    { status: "No submission", on: 0 },
  ];
  download(16, { [sheet]: worksheet(rows), [all]: await handedIn(0, 1, 2, 3, 6) });
  const { points, reasons } = await update();
  expect(points()).toEqual([20, 12, 20, 20, null, 0, 16, 0]);
  expect(reasons()).toMatchObject([
    [],
    [],
    [],
    [{ code: "draft", status: has("Draft") }],
    [],
    [],
    [{ code: "lateness-disputed", isLate: true }],
    [{ code: "missing-disputed" }],
  ]);
});

test("a worksheet in German is read, too", async () => {
  const { download, update } = course();
  const text = `ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)
Teilnehmer/in701,Ann Lee,a@example.org,Zur Bewertung abgegeben - 1 Tag zu spät,,"20,00",Ja,"Donnerstag, 12. März 2020, 10:00",-
Teilnehmer/in702,Bo Ek,b@example.org,"Entwurf - Verlängertes Abgabeende bis: Sonntag, 15. März 2020, 10:00",,"20,00",Ja,"Donnerstag, 12. März 2020, 10:00",-
`;
  download(16, { [sheet]: text, [all]: await handedIn(0, 1) });
  const { points, reasons } = await update();
  expect([points(), reasons()]).toEqual([
    [16, 20],
    [[], [{ code: "draft", status: has("Entwurf") }]],
  ]);
});

test("a worksheet gives its time to no other attempt than the one that it shows", async () => {
  const { download, update } = course();
  download(11, { [sheet]: worksheet([{}, {}]), [all]: await handedIn(0, 1) });
  await update();
  const later = { [onMoodle(0, `${first}.zip`)]: right, [onMoodle(1, `${first}.zip`)]: await zip(code(50), 13) };
  download(14, { "DS-Warm-up-51 (1).zip": await zip(later) });
  const stale = await update();
  expect([stale.points(), stale.reasons()]).toEqual([
    [20, 7],
    [
      [],
      [
        { code: "changed", from: 20, to: 7, by: "submission" },
        { code: "attempts-differ" },
        { code: "timely-work-unused", hash: expect.any(String) },
      ],
    ],
  ]);
  download(18, {
    [sheet]: worksheet([
      { status: "Submitted for grading - 7 days late", on: 17 },
      { status: "Submitted for grading - 3 days late", on: 13 },
    ]),
  });
  const ahead = await update("--accept");
  expect([ahead.points(), ahead.reasons()]).toEqual([
    [20, 7],
    [[{ code: "attempts-differ" }], []],
  ]);
});

test.each(["Essay", "Warm-up essay"])("the downloads of the assignment %s are passed over", async (name) => {
  const { dir, download, update } = course();
  download(11, { [sheet]: worksheet([{}, { status: "No submission", on: 0 }]), [all]: await handedIn(0) });
  const essays = await zip({ [onMoodle(0, "essay.pdf", 851)]: "", [onMoodle(1, "essay.pdf", 851)]: "" });
  download(12, {
    [`Grades-DS-${name}--52.csv`]: worksheet([{ grade: "15" }, { grade: "15" }], 851),
    [`DS-${name}-52.zip`]: essays,
  });
  for (const options of [[], secondTask]) {
    const { uploads, unused, look, points } = await update(...options);
    expect(uploads.map(({ file }) => basename(file))).toEqual([`${first}.csv`, `${first}-feedback.zip`]);
    expect([unused.length, look, points()]).toEqual([2, [], [20, 0]]);
  }
  const feedback = unzipSync(readFileSync(join(dir, "exports", "moodle", `${first}-feedback.zip`)));
  expect(Object.keys(feedback)).toEqual([has("Ann Lee_701_")]);
});

test("an assignment with a name of its own is known by its participants, and a comment reaches a student without work", async () => {
  const { dir, download, update } = course();
  download(11, {
    "Grades-DS-Homework 1--51.csv": worksheet([{}, { status: "No submission", on: 0 }]),
    "DS-Homework 1-51.zip": await handedIn(0),
  });
  await update();
  await update("--student", "Bo Ek", "--comment", "Please see me");
  const feedback = unzipSync(readFileSync(join(dir, "exports", "moodle", `${first}-feedback.zip`)));
  expect(Object.values(feedback).map((page) => Buffer.from(page).includes("Please see me"))).toEqual([false, true]);
});

test("without an email column, the second assignment has the same students, also beside a new one", async () => {
  const { download, update, read } = course();
  download(11, { [sheet]: worksheet([{}, {}], 701, false), [all]: await handedIn(0, 1) });
  expect((await update()).err.replace(/\S*[/\\]/g, "")).toMatchInlineSnapshot(`
    "roster.csv: line 2: ids are used as folder names, so Participant 701 becomes Participant-701.
    class list: 2 students, from Grades-DS-Warm-up--51.csv
    collected: DS-Warm-up-51.zip
    "
  `);
  const uploads = [100, 50, 30].map(async (points, at) => [
    onMoodle(at, `${second}.zip`, 811),
    await zip(code(points, second)),
  ]);
  const next = await zip(Object.fromEntries(await Promise.all(uploads)));
  download(21, {
    "Grades-DS-Two-phase commit--52.csv": worksheet([{}, {}, {}], 811, false),
    "DS-Two-phase commit-52.zip": next,
  });
  const { points } = await update(...secondTask);
  expect([points(), points(second)]).toEqual([
    [20, 20, 0],
    [20, 10, 6],
  ]);
  expect(read(`exports/moodle/${second}.csv`)).toContain('Participant 812,Bo Ek,"Submitted for grading",10,');
});

test("a worksheet that takes no points still has times, and stops no grading", async () => {
  const { download, update } = course();
  const text = worksheet([{ status: "Submitted for grading - 1 day late", on: 11 }]).replace("20.00", "Pass or fail");
  download(12, { [sheet]: text, [all]: await handedIn(0) });
  const { points, problems } = await update();
  expect([points(), problems]).toEqual([[18], [has("has no column for points")]]);
});

test.each([
  ["English", "Allow submissions from,Due date,Cut-off date"],
  ["German", "Abgabebeginn,Fälligkeitsdatum,Letzte Abgabemöglichkeit"],
])("a later due date in the worksheet is an extension, and an earlier one is only listed (%s)", async (_, titles) => {
  const { download, update } = course();
  const usual = "Tuesday, 10 March 2020, 11:59 PM";
  const late = "Submitted for grading - 1 day late";
  const rows = [
    { due: usual },
    { due: moodleDay(15), on: 14 },
    { due: moodleDay(13), on: 14, status: late },
    { due: moodleDay(8), status: late },
    { due: "31 December 2999, 11:59 PM", on: 0, status: "No submission" },
    { due: moodleDay(8), on: 14, status: `Submitted for grading - Extension granted until: ${moodleDay(15)}` },
    { due: "" },
  ];
  const dates = [titles, ...rows.map(({ due }) => `"${moodleDay(1)}","${due}",`)];
  const table = worksheet(rows).replace(/(?=,Grade,)|(?=,,20\.00)/g, () => `,${dates.shift()}`);
  download(16, { [sheet]: table, [all]: await handedIn(0, 1, 2, 3, 5, 6) });

  const { points, reasons } = await update();
  expect(points()).toEqual([20, 20, 18, 20, null, 20, 20]);
  const earlier = { code: "due-earlier", due: "2020-03-08T12:00:00Z" };
  expect(reasons()).toEqual([[], [], [], [earlier], [], [], []]);

  const postponed = await update("--due", "2020-03-11 23:59");
  expect(postponed.reasons()).toEqual(reasons());
});
