/**
 * Grades and feedback for assignments in Moodle.
 *
 * @module-tag course
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import { forEachFile } from "../../intake/src/collect/archive.ts";
import { returnFeedback, returnToMoodle } from "../src/index.ts";
import { classToExport, past } from "./class-to-export.ts";

const first = "01-two-phase-commit";
const second = "02-coordinator-recovery";
const students = [
  { id: "ann", name: "Ann Lee", email: "ann@example.org" },
  { id: "bob", name: "Bob Fox", email: "bob@example.org" },
  { id: "cyd", name: "Cyd Day", email: "cyd@example.org" },
  { id: "dan", name: "Dan Ox", email: "dan@example.org" },
];
const sourceOf = (name: string, number: number) => `/downloads/${name}_${number}_assignsubmission_file_/work.zip`;
const dir = classToExport({
  students,
  tasks: { [first]: past, [second]: past },
  grades: [
    { student: "ann", task: first, points: 85, source: sourceOf("Ann Lee", 71) },
    { student: "bob", task: first, status: "fault", source: sourceOf("Bob Fox", 72) },
    { student: "cyd", task: first, status: "missing" },
    { student: "dan", task: first, status: "refused", source: sourceOf("Dan_the~Ox", 74) },
  ],
});

/** A worksheet as Moodle writes it in German, with a comment that is there already. */
const worksheet = `ID,"Vollständiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,"Bewertung kann geändert werden","Feedback als Kommentar"
"Teilnehmer/in 71",Ann L.,ann@example.org,Abgegeben,,"10,00",Ja,"<p>""Gut"", sehr</p>"
"Teilnehmer/in 72",Bob Fox,bob@example.org,Abgegeben,"5,00","10,00",Ja,
"Teilnehmer/in 73",Cyd Day,cyd@example.org,"Keine Abgabe",-,"10,00",Ja,
`;

function download(text: string, name = "Bewertungen-DS-Two-phase commit-9.csv") {
  const file = join(dir, name);
  writeFileSync(file, text);
  return file;
}

describe("a grading worksheet", () => {
  test("keeps identifiers, addresses and comments, and takes points in any language", () => {
    const [table] = returnToMoodle(dir, [download(worksheet)]);
    const [before, after] = [worksheet, readFileSync(table!.file, "utf8")].map((text) => parse(text) as string[][]);
    const points = ["Bewertung", "8.5", "5,00", "0"];
    expect(after).toEqual(before!.map((row, index) => row.with(4, points[index]!)));
    expect(table).toMatchObject({
      absent: ["dan"],
      columns: [{ task: first, written: 2, scale: { from: 20, to: 10 }, replaced: [], kept: [{ student: "bob" }] }],
    });
  });

  test("keeps a zero for which the class has no points, since Moodle skips empty cells", () => {
    const zero = worksheet.replace('"5,00"', '"0,00"');
    const [table] = returnToMoodle(dir, [download(zero)]);
    expect(readFileSync(table!.file, "utf8")).toContain('Bob Fox,bob@example.org,Abgegeben,"0,00"');
    expect(table).toMatchObject({ columns: [{ replaced: [], kept: [{ student: "bob", before: "0,00" }] }] });
  });

  test("can have empty rows, which a spreadsheet adds", () => {
    const [table] = returnToMoodle(dir, [download(`${worksheet},,,,,,,\n\n , ,\n`)]);
    expect(readFileSync(table!.file, "utf8").split("\n")).toHaveLength(worksheet.split("\n").length);
  });

  test("of anonymous students is read with the names of their submissions", () => {
    const anonymous = `Identifier,Status,Grade,"Maximum Grade"\n"Participant 74",Submitted,,20\n"Participant 71",Submitted,,20\n`;
    const [table] = returnToMoodle(dir, [download(anonymous)]);
    expect(readFileSync(table!.file, "utf8")).toContain('"Participant 71",Submitted,17,20');
  });

  test("can have other columns with equal numbers", () => {
    const marks = `Identifier,"Full name",Status,"Marker 1","Marker 2",Grade,"Maximum grade","Grade can be changed","Feedback comments","Marker 1 comment"
"Participant 71","Ann Lee",Submitted,3,5,,20.00,Yes,7,9\n`;
    const [table] = returnToMoodle(dir, [download(marks)]);
    expect(readFileSync(table!.file, "utf8")).toBe(marks.replace("3,5,,", "3,5,17,"));
  });

  test("can be passed together with those of other groups", async () => {
    const [header = "", ann = "", , cyd = ""] = worksheet.split("\n");
    const groups = [ann, cyd].map((row, index) =>
      download(`${header}\n${row}\n`, `Grades-DS-Two-phase commit-Group ${index}-9.csv`),
    );
    const tables = returnToMoodle(dir, groups);
    expect(tables.map(({ file }) => readFileSync(file, "utf8").includes("Ann L."))).toEqual([true, false]);
    expect(tables.map(({ columns }) => columns[0]?.written)).toEqual([1, 1]);
    expect(await returnFeedback(dir, tables.reverse())).toMatchObject([{ task: first, students: 1 }]);
  });

  test("of anonymous students who handed in elsewhere stays empty, with a reason", () => {
    const told: string[] = [];
    const anonymous = `Identifier,Status,Grade,"Maximum Grade"\n"Participant 99",Submitted,,20\n`;
    const [table] = returnToMoodle(dir, [download(anonymous)], { tell: (sentence) => void told.push(sentence) });
    expect(readFileSync(table!.file, "utf8")).toBe(anonymous);
    expect(told).toEqual([expect.stringContaining("names no student of the class")]);
  });

  test("gets its task from its file name or from the instructor", () => {
    const taskOf = (word: string) => returnToMoodle(dir, [word])[0]?.columns[0]?.task;
    expect(taskOf(download(worksheet, "Grades-DS-Coordinator recovery-10.csv"))).toBe(second);
    const unnamed = download(worksheet, "grades.csv");
    expect(taskOf(`01=${unnamed}`)).toBe(first);
    expect(() => taskOf(unnamed)).toThrow(`names no task of the class; write ${first}=`);
  });

  test.each([
    ["id,name\n71,Ann\n", "is not a Moodle grading worksheet"],
    [`Identifier,Status,Grade,Scale\n"Participant 71",Submitted,,"good, bad"\n`, "has no column for points"],
    [
      `Identifier,Status,Grade,"Maximum grade"\n"Participant 71",Submitted,04. Okt,"20,00"\n`,
      'has "04. Okt" as a grade in the column Grade',
    ],
  ])("is refused when it cannot take points: %j", (text, sentence) => {
    expect(() => returnToMoodle(dir, [download(text)])).toThrow(sentence);
  });
});

describe("feedback", () => {
  const pagesIn = async (file: string) => {
    const pages: (readonly [string, string])[] = [];
    await forEachFile({ archive: file, format: "zip", zone: "UTC" }, async ({ path, open }) => {
      pages.push([path, await text(await open())]);
    });
    return pages;
  };

  test("has a page for each student with news, named as Moodle names submissions", async () => {
    const [archive] = await returnFeedback(dir);
    const pages = await pagesIn(archive!.file);
    expect(archive).toMatchObject({ task: first, students: 2 });
    expect(pages.map(([path]) => path)).toEqual([
      `Ann Lee_71_assignsubmission_file_${first}.html`,
      `Dan the~Ox_74_assignsubmission_file_${first}.html`,
    ]);
    expect(pages[0]?.[1]).toContain("85 of 100 points as graded");
    expect(pages[0]?.[1]).not.toContain(second);
  });

  test("takes the participants of a worksheet, since each assignment has its own", async () => {
    const [archive] = await returnFeedback(dir, returnToMoodle(dir, [download(worksheet.replace("in 71", "in 99"))]));
    const names = (await pagesIn(archive!.file)).map(([path]) => path);
    expect(names).toEqual([`Ann L._99_assignsubmission_file_${first}.html`]);
  });

  test("is only for the tasks of the worksheets, if there are any", async () => {
    const grades = [first, second].map((task) => ({
      student: "ann",
      task,
      points: 85,
      source: sourceOf("Ann Lee", 71),
    }));
    const both = classToExport({ students, tasks: { [first]: past, [second]: past }, grades });
    const tasksOf = async (tables: ReturnType<typeof returnToMoodle>) =>
      (await returnFeedback(both, tables)).map(({ task }) => task);
    expect(await tasksOf(returnToMoodle(both, [download(worksheet)]))).toEqual([first]);
    expect(await tasksOf([])).toEqual([first, second]);
  });

  test("does not name anonymous participants", async () => {
    const anonymous = `Identifier,Status,Grade,"Maximum Grade"\n"Participant 71",Submitted,,20\n`;
    const [archive] = await returnFeedback(dir, returnToMoodle(dir, [download(anonymous)]));
    const names = (await pagesIn(archive!.file)).map(([path]) => path);
    expect(names).toEqual([`Participant_71_assignsubmission_file_${first}.html`]);
  });

  test("needs to know the participants", async () => {
    const unknown = classToExport({ students, tasks: { [first]: past }, grades: [{ student: "ann", task: first }] });
    await expect(returnFeedback(unknown)).rejects.toThrow("add --moodle FILE");
  });
});
