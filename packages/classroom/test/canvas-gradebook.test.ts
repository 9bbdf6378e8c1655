/** Grades in a gradebook that was downloaded from Canvas. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { describe, expect, test } from "vitest";
import { classToExport, future, past } from "./class-to-export.ts";
import { type FillOptions, fillDownload } from "./fill-download.ts";

const first = "01-two-phase-commit";
const second = "02-coordinator-recovery";
const students = [
  { id: "1001", name: "Zoë Müller", email: "zm@example.org" },
  { id: "1002", name: "Bo Lee", email: "bo@example.org" },
  { id: "1003", name: "Cy Day", email: "cy@example.org" },
];
const points = { "1001": 85, "1002": 50, "1003": 0 };
const grades = Object.entries(points).map(([student, points]) => ({ student, task: first, points }));
const dir = classToExport({ students, tasks: { [first]: past }, grades });

const header = "Student,ID,SIS User ID,SIS Login ID,Section";
/** A gradebook as Canvas exports it, with assignments and a sum. */
const gradebook = `${header},Notes,Two-phase commit (71),Essay (72),Final Score
    Points Possible,,,,,,10.00,5.00,(read only)
"Lee, Bo",501,1002,blee,A,"says ""hi"", often",,4.50,90.00
"Müller, Zoë",502,1001,zmuller,B,,3.00,,
"=""=Guest""",503,1009,guest,B,,1.00,,
"Student, Test",504,,5b1b9f,A,,,,
`;

function returned(text: string | Buffer, options: FillOptions = {}, from = dir) {
  const file = join(from, "download.csv");
  writeFileSync(file, text);
  const table = fillDownload(from, "canvas", file, options);
  expect(readFileSync(file)).toEqual(Buffer.from(text));
  return table;
}

/** The last cell of each student, by the first one. */
const lastCells = ({ text }: { text: string }) => (parse(text) as string[][]).slice(2).map((row) => row.at(-1));

test("points go into the assignment's column, on its scale, and other assignments and people are left out", () => {
  const { text, columns, absent } = returned(gradebook);
  expect(text).toBe(`${header},Two-phase commit (71)
    Points Possible,,,,,10.00
"Lee, Bo",501,1002,blee,A,5
"Müller, Zoë",502,1001,zmuller,B,8.5
`);
  expect(absent).toEqual(["1003"]);
  expect(columns).toEqual([{ task: first, column: "Two-phase commit (71)" }]);
});

describe("students", () => {
  const table = (...rows: string[]) =>
    `${header},Two-phase commit (71)\n    Points Possible,,,,,20\n${rows.join("\n")}\n`;

  test.each([
    ["ID", '"Lee, Bo",1002,x,y,A,', '"Müller, Zoë",1001,z,w,A,'],
    ["SIS Login ID", '"Lee, Bo",1,x,1002,A,', '"Müller, Zoë",2,z,1001@example.org,A,'],
    ["an address as login", '"Lee, Bo",1,x,BO@example.org,A,', '"Müller, Zoë",2,z,zm@example.org,A,'],
    ["a name that nobody else has", '"Lee, Bo",1,x,y,A,', '"Müller, Zoë",2,z,w,A,'],
  ])("are matched by %s", (_, ...rows) => {
    expect(lastCells(returned(table(...rows)))).toEqual(["10", "17"]);
  });

  test("don't get the grade of a classmate whose id equals their Canvas number", () => {
    const rows = ['"Lee, Bo",1001,1002,bo,A,', '"Müller, Zoë",1003,1001,zoe,A,', '"Day, Cy",1002,1003,cy,A,'];
    expect(lastCells(returned(table(...rows)))).toEqual(["10", "17", "0"]);
    const withoutSis = table('"Kim, Al",1001,,al,A,', '"Fox, Di",1002,,di,A,');
    expect(returned(withoutSis)).toMatchObject({ absent: ["1001", "1002", "1003"], text: `${table().trimEnd()}\n` });
  });

  test("are matched by email address, even if their numbers and names disagree", () => {
    const rows = ['"Bee",1001,x,bo@example.org,A,', '"Zed",1002,y,zm@example.org,A,'];
    expect(lastCells(returned(table(...rows)))).toEqual(["10", "17"]);
  });

  test("who share a name need an id", () => {
    const rows = ['"Lee, Bo",1,x,y,A,', '"Lee, Bo",2,z,w,A,'];
    expect(lastCells(returned(table(...rows)))).toEqual([]);
  });

  test("keep an excuse, and Canvas's grade for work that isn't due", () => {
    const rows = ['"Lee, Bo",501,1002,bo,A,EX', '"Müller, Zoë",502,1001,zoe,A,N/A', '"Day, Cy",503,1003,cy,A,7'];
    expect(lastCells(returned(table(...rows)))).toEqual(["EX", "N/A", "0"]);
    const missing = students.map(({ id }) => ({ student: id, task: first, status: "missing" as const }));
    const early = classToExport({ students, tasks: { [first]: future }, grades: missing });
    const zero = [rows[0]!, rows[1]!.replace("N/A", "0.00"), rows[2]!];
    expect(lastCells(returned(table(...zero), {}, early))).toEqual(["EX", "0.00", "7"]);
  });
});

describe("columns", () => {
  const both = classToExport({ students, tasks: { [first]: past, [second]: past }, grades });
  const table = (...names: string[]) =>
    `${header},${names.join()}\n"Lee, Bo",501,1002,bo,A${",".repeat(names.length)}\n`;
  const chosen = (columns: Readonly<Record<string, string>>, ...names: string[]) =>
    returned(table(...names), { columns }, both).columns.map(({ task, column }) => [task, column]);

  test("are matched by a task's name, and not by part of another task's name", () => {
    const names = ["Resit: two-phase commit (1)", "02 Coordinator Recovery (2)", "Two-Phase Commit (3)"];
    expect(chosen({}, ...names)).toEqual([
      [first, names[2]],
      [second, names[1]],
    ]);
    expect(
      returned(table("Three-phase commit unblocks two-phase commit (1)", "Our two-phase commit (2)"), {}, both),
    ).toMatchObject({
      columns: [{ column: "Our two-phase commit (2)" }],
    });
  });

  test.each(["Homework 1 (1)", "Homework 1", "1"])("can be named: %s", (word) => {
    expect(chosen({ [first]: word }, "Homework 2 (2)", "Homework 1 (1)")).toEqual([[first, "Homework 1 (1)"]]);
  });

  test.each([
    [{}, ["Homework 1 (1)", "Homework 2 (2)"], first, "no column name matches"],
    [
      {},
      ["Two-phase commit A (1)", "Two-phase commit B (2)"],
      first,
      'both "Two-phase commit A (1)" and "Two-phase commit B (2)" match',
    ],
    [
      { [second]: "Homework 3" },
      ["Homework 1 (1)", "Homework 2 (2)"],
      second,
      'there is no grade column "Homework 3" for',
    ],
  ])("that are ambiguous are listed, with a way to choose one: %j %j", (columns, names, task, problem) => {
    const sentence = `${problem} ${task}. Specify the column, as in --column "${task}=${names[0]}". The columns are:\n  ${names.join("\n  ")}`;
    expect(() => chosen(columns, ...names)).toThrow(sentence);
  });
});

test("a gradebook keeps its separators, decimal format and byte order mark", () => {
  const german =
    "\ufeffStudent;ID;SIS Login ID;Section;Two-phase commit (71)\n    Points Possible;;;;10,00\nLee, Bo;1;1002;A;\n";
  expect(returned(german).text).toBe(german.replace("1002;A;", "1002;A;5"));
  const zoe =
    "Student;ID;SIS Login ID;Section;Two-phase commit (71)\n    Points Possible;;;;10,00\nMüller, Zoë;1;1001;A;\n";
  expect(returned(zoe).text).toBe(zoe.replace("1001;A;", "1001;A;8,5"));
});

test("a gradebook with semicolons and no decimals gets decimal commas", () => {
  const table =
    "Student;ID;SIS Login ID;Section;Two-phase commit (71)\n    Points Possible;;;;10\nMüller, Zoë;1;1001;A;\n";
  expect(returned(table).text).toBe(table.replace("1001;A;", "1001;A;8,5"));
});

test("an unchanged grade keeps Canvas's formatting", () => {
  const table = `${header},Two-phase commit (71)\n    Points Possible,,,,,20.00\n"Müller, Zoë",1,1001,z,A,17.00\n`;
  expect(returned(table)).toMatchObject({ text: table });
});

test("an assignment with the class's own scale takes the points of the report", () => {
  const published = classToExport({
    students,
    tasks: { [first]: past },
    grades: [{ student: "1001", task: first, points: 42.57, final: 8.52 }],
  });
  const table = `${header},Two-phase commit (71)\n    Points Possible,,,,,20\n"Müller, Zoë",1,1001,z,A,\n`;
  expect(lastCells(returned(table, {}, published))).toEqual(["8.52"]);
});

test("a gradebook without points possible takes the class's own scale, and says so", () => {
  const told: string[] = [];
  const table = `${header},Two-phase commit (71)\n"Lee, Bo",1,1002,b,A,\n`;
  expect(returned(table, { tell: (sentence) => void told.push(sentence) }).text).toBe(table.replace("A,", "A,10"));
  expect(told).toEqual([expect.stringContaining("does not say how many points an assignment has in Canvas")]);
});

test.each([
  ["20. Jan", "", 'has "20. Jan" as a grade in the column Two-phase commit (71)'],
  ["20", "Aug 50", 'has "Aug 50" as a grade in the column Essay (72)'],
  ["#REF!20", "", 'Two-phase commit (71) is out of "#REF!20", which is not a number'],
])("numbers that a spreadsheet has changed are refused: %j, %j", (limit, grade, sentence) => {
  const table = `${header},Two-phase commit (71),Essay (72)\n    Points Possible,,,,,${limit},5\n"Lee, Bo",1,1002,b,A,,${grade}\n`;
  expect(() => returned(table)).toThrow(sentence);
});

test("a gradebook can have names in two columns, and a line on how grades are posted", () => {
  const table = `LastName,FirstName,ID,SIS Login ID,Section,Two-phase commit (71)
,,,,,Manual Posting
    Points Possible,,,,,20.00
Lee,Bo,9,x,A,
`;
  expect(returned(table).text).toBe(table.replace("x,A,", "x,A,10"));
});

test("an assignment worth zero points gets points on the class's scale", () => {
  const table = `${header},Two-phase commit (71)\n    Points Possible,,,,,0.00\n"Lee, Bo",501,1002,bo,A,\n`;
  expect(returned(table)).toMatchObject({ text: table.replace("bo,A,", "bo,A,10") });
});

test.each(["sep=,\n", "Table 1\n"])("a line that a spreadsheet added above the header is dropped: %j", (line) => {
  expect(returned(line + gradebook).text).toBe(returned(gradebook).text);
});
