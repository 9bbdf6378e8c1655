import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import { expect, test } from "vitest";
import { isInRoster, knownStudents, People, readRoster, rosterWithout } from "../src/index.ts";
import { errorOf } from "./wording.ts";

function roster(text: string | Buffer): string {
  const file = join(createTempFolder("class-"), "roster.csv");
  writeFileSync(file, text);
  return file;
}

test("reads what spreadsheets write: a byte-order mark, CRLF, quotes, empty cells", () => {
  const file = roster('\ufeffID,Name,Email\r\nann,"Ann ""A"", Jr.",\r\nbob-1,Bob,bob@example.org\r\n\r\n');
  expect(readRoster(file)).toEqual([
    { id: "ann", name: 'Ann "A", Jr.' },
    { id: "bob-1", name: "Bob", email: "bob@example.org" },
  ]);
});

test("names each bad row by its line", () => {
  const file = roster("id,name\nann,Ann\n../etc,Eve\n,Bob\nANN,Other\n.hidden,H\n");
  expect(errorOf(() => readRoster(file))).toMatchInlineSnapshot(`
    "roster.csv:
      line 3: id: use letters, digits, dots, dashes and underscores, and not ../etc
      line 4: id: is empty; enter the id of Bob, or delete the row
      line 5: id: ANN is already on line 2; give each student their own id, or delete a row
      line 6: id: use letters, digits, dots, dashes and underscores, and not .hidden
      The columns are "id", "name"."
  `);
});

test.each([
  ["ann,Ann\nbob,Bob\n"],
  ["Foo,Name\n1,Ann\n"],
  ['id,name\nann,Ann\nbob,"Bob\ncyd,Cyd\n'],
  ["Identifier,Status\nParticipant 7,Submitted\n"],
  ["id,name\n"],
  ["Username,Name\nann,Ann\n,Bob\n"],
  ["id,name\n,Ann\n"],
])("says what is wrong with %j", (text) => {
  expect(errorOf(() => readRoster(roster(text)))).toMatchSnapshot();
});

test.each([
  ["Classroom 50", "username,first_name,last_name,email,github_id\nann-lee,Ann,Lee,,1\nboek,,,,2\n", "Ann Lee, boek"],
  ["only logins", "Group\nusername\nann-lee\nsoma\n", "ann-lee, soma"],
  ["only numbers", "Student ID;Section\n70001;A\n", "70001"],
  ["only addresses", "email\nann@x.org\n", "ann"],
  ["addresses without a header", "ann@x.org\nBo Ek <bo@x.org>\n", "ann, Bo Ek"],
  ["a dash for a name", "id,name\nann,-\n", "ann"],
])("a student without a name goes by their id, with a warning: %s", (_, text, names) => {
  const warnings: string[] = [];
  const students = readRoster(roster(text), (warning) => warnings.push(warning));

  expect(students.map(({ name }) => name).join(", ")).toBe(names);
  expect(warnings).toHaveLength(1);
});

test("a student is recognized across lists with and without names", () => {
  const nameless = roster("username\nboek\n");
  const named = roster("username,name\nboek,Bo Ek\n");
  const findIn = (file: string, other: string) => new People(knownStudents(file)).idOf(knownStudents(other)[0]!);
  expect(findIn(named, nameless)).toBe("boek");

  writeFiles(dirname(nameless), { "class.json": "{}" });
  expect(findIn(nameless, named)).toBe("boek");
  expect(new People(knownStudents(nameless)).identify("boek_my_protocol")).toMatchObject({ student: "boek" });
});

test("a student who was known only by a login keeps it as their id when they get a name and a number", () => {
  const file = roster("id,login,name\n701,boek,Bo Ek\n");
  writeFiles(dirname(file), { "gradebook.json": '{ "student": "boek", "name": "boek" }' });
  expect(readRoster(file)).toEqual([{ id: "boek", name: "Bo Ek" }]);
});

test("a student who has left the class can still be removed", () => {
  const file = roster("id,name,status\nann,Ann,\nbob,Bob,withdrawn\n");
  expect(readRoster(file, () => {}).map(({ id }) => id)).toEqual(["ann"]);
  expect([isInRoster(file, "bob"), isInRoster(file, "cyd")]).toEqual([true, false]);
  expect(rosterWithout(file, "bob").toString()).toBe("id,name,status\nann,Ann,\n");
});

test("ids that a spreadsheet has changed stay as they are if the class has work by them", () => {
  const file = roster("id,name,email\n12345,Ann,s0012345@example.org\n1-Oct,Bob,\n");
  expect(() => readRoster(file)).toThrow(expect.objectContaining({ code: "invalid-rows" }));
  for (const id of ["12345", "1-Oct"]) mkdirSync(join(dirname(file), "submissions", id), { recursive: true });
  expect(readRoster(file).map(({ id }) => id)).toEqual(["12345", "1-Oct"]);
});

test.each([
  ["", "no-students"],
  ["id,name\n", "no-students"],
  ['[{ "id": "ann" }]', "not-a-table"],
  ["<!DOCTYPE html>\n<html></html>", "not-text"],
  ["ann,Ann\nbob,Bob\n", "no-header"],
  ["name\nAnn\n", "missing-column"],
  ["id,name\n,Ann\n", "invalid-rows"],
])("the error for %j has the code %s", (text, code) => {
  expect(() => readRoster(roster(text))).toThrow(expect.objectContaining({ code }));
});
