/** Class lists as learning platforms export them, and as spreadsheets and people change them. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import { describe, expect, it } from "vitest";
import { readRoster } from "../src/index.ts";
import { errorOf, portable } from "./wording.ts";

const warnings: string[] = [];

function read(text: string) {
  const file = join(createTempFolder("class-"), "roster.csv");
  writeFileSync(file, text);
  warnings.length = 0;
  return readRoster(file, (warning) => warnings.push(warning));
}

/** Ids with names, in the list's order. */
const studentsOf = (text: string) => read(text).map(({ id, name }) => `${id} ${name}`);
const both = ["701 Ann Lee", "702 Bo Ek"];

describe("a platform's export is read as a roster", () => {
  it.each([
    [
      "Canvas: neither the points nor the test student is somebody",
      'Student,ID,SIS User ID,SIS Login ID,Section,Quiz (9),Final Score\n,,,,,Manual Posting,\n"    Points Possible",,,,,10,(read only)\n' +
        '"Lee, Ann",701,u1,alee,A,7,70\n"Ek, Bo",702,u2,bek,A,,\n"Student, Test",799,,0a1b,A,,\n',
      ["701 Lee, Ann", "702 Ek, Bo"],
    ],
    [
      "Canvas in German",
      "Student;ID;SIS User ID;SIS Login ID;Abschnitt\n    Punkte, die es gibt;;;;\nAnn Lee;701;u1;alee;A\nBo Ek;702;u2;bek;A\n",
      both,
    ],
    ["Moodle", '"First name","Last name","ID number","Email address"\nAnn,Lee,701,a@x.org\nBo,Ek,702,b@x.org\n', both],
    [
      "Moodle's worksheet for grades: its numbers are others for each task",
      "Identifier,Full name,Email address,Status\nParticipant 17,Ann Lee,alee@x.org,\nParticipant 18,Bo Ek,bek@x.org,\n",
      ["alee Ann Lee", "bek Bo Ek"],
    ],
    [
      "Gradescope: the staff is no part of the class",
      "First Name,Last Name,SID,Email,Role\nAnn,Lee,701,a@x.org,Student\nBo,Ek,702,b@x.org,Student\nEve,Day,,e@x.org,Instructor\n",
      both,
    ],
    [
      "GitHub Classroom",
      '"identifier","github_username","github_id","name"\n"701","ann-l","1","Ann Lee"\n"702","","","Bo Ek"\n',
      both,
    ],
    [
      "GitHub Classroom, where students were invited by name",
      '"identifier","github_username","github_id","name"\n"Ann Lee","ann-l","1",""\n"Bo Ek","bo-ek","2",""\n',
      ["ann-l Ann Lee", "bo-ek Bo Ek"],
    ],
    [
      "Blackboard",
      '"Last Name"\t"First Name"\t"Username"\t"Student ID"\nLee\tAnn\talee\t701\nEk\tBo\tbek\t702\n',
      both,
    ],
    ["Brightspace", "OrgDefinedId,Username,Last Name,First Name,#\n#701,#alee,Lee,Ann,#\n#702,#bek,Ek,Bo,#\n", both],
    [
      "Google Classroom: an address tells a student",
      "Last Name,First Name,Email Address\nLee,Ann,a.lee@x.org\n",
      ["a.lee Ann Lee"],
    ],
  ])("%s", (_, text, students) => {
    expect(studentsOf(text)).toEqual(students);
  });
});

describe("column headers may be in the instructor's language", () => {
  it.each([
    "Vorname;Nachname;Matrikel-Nr.;E-Mail",
    "Vorname;Name;ID-Nummer;E-Mail-Adresse",
    "Prénom;Nom;N° étudiant;Adresse de courriel",
    "Nombre;Apellido(s);Número de ID;Dirección de correo",
    "Nome;Cognome;Matricola;Indirizzo email",
    "Nome;Apelido;Número de identificação;Endereço de e-mail",
    "Voornaam;Achternaam;Studentnummer;E-mailadres",
    "Förnamn;Efternamn;ID-nummer;E-postadress",
    "Imię;Nazwisko;Nr albumu;Adres e-mail",
    "Jméno;Příjmení;Osobní číslo;E-mail",
    "Ad;Soyad;Öğrenci No;E-posta",
    "Имя;Фамилия;Индивидуальный номер;Адрес электронной почты",
    "FIRST NAME;surname;Student ID;E-MAIL",
    "First;Last;Student #;Email (university)",
  ])("%s", (header) => {
    expect(read(`${header}\nAnn;Lee;701;a@x.org\n`)).toEqual([{ id: "701", name: "Ann Lee", email: "a@x.org" }]);
  });

  it("the family name comes first in languages that write it first", () => {
    expect(studentsOf("学籍番号,姓,名\n701,山田,太郎\n")).toEqual(["701 山田太郎"]);
    expect(studentsOf("学号,姓名\n701,王小明\n")).toEqual(["701 王小明"]);
  });
});

describe("edits by people and spreadsheets are tolerated", () => {
  it.each([
    [
      "a title, a date and an empty line above",
      "Distributed Systems;;\nAs of;2026-10-01;\n\nid;name;email\n701;Ann Lee;\n702;Bo Ek;\n",
    ],
    ["Excel's line for the separator", "sep=;\r\nid;name\r\n701;Ann Lee\r\n702;Bo Ek\r\n"],
    ["classic Mac line endings", "id,name\r701,Ann Lee\r702,Bo Ek\r"],
    ["lines that end in two ways", "id,name\r\n701,Ann Lee\n702,Bo Ek"],
    ["rows of nothing but separators", "id,name,,\n701,Ann Lee,,\n,,,\n702,Bo Ek,,\n,,,\n"],
    ["bars between the cells", "id | name\n701 | Ann Lee\n702 | Bo Ek\n"],
    ["a table in one column of another", '"id,name"\n"701,Ann Lee"\n"702,""Bo Ek"""\n'],
    ["spaces that nobody sees", 'id ,\u00a0name\n701\u200b, Ann\u00a0Lee \n 702,"Bo Ek" \n'],
    ["numbers as formulas, as text, and with a fraction", 'id,name\n="701",Ann Lee\n\'702,Bo Ek\n'],
    ["numbers of a data frame", "id,name\n701.0,Ann Lee\n702.0,Bo Ek\n"],
    ["a Markdown code fence", "```csv\nid,name\n701,Ann Lee\n702,Bo Ek\n```\n"],
    ["a zero byte, as databases leave it", "id,name\n701,Ann Lee\u0000\n702,Bo Ek\n"],
    ["the header once more", "id,name\n701,Ann Lee\nid,name\n702,Bo Ek\n"],
    ["columns in another order, and others between", "Group,Name,Phone,ID\nA,Ann Lee,1,701\nB,Bo Ek,2,702\n"],
  ])("%s", (_, text) => {
    expect(studentsOf(text)).toEqual(both);
    expect(warnings).toEqual([]);
  });
});

describe("an id that a spreadsheet has mangled isn't mistaken for another", () => {
  it.each([["1.2E+05"], ["2,02312E+11"], ["01-Mar"], ["12.345.678"], ["#NAME?"]])("%s", (id) => {
    expect(errorOf(() => read(`id;name\nann;Ann\n${id};Bo\n`))).toMatchSnapshot();
  });

  it("lost leading zeros are reported if the list shows that they existed", () => {
    expect(errorOf(() => read("id,name\n00815,Ann\n4712,Bo\n"))).toMatchInlineSnapshot(`
      "roster.csv:
        line 3: id: 4712 has lost its leading zeros; format the column as text, enter the ids again, and save
        The columns are "id", "name"."
    `);
    expect(errorOf(() => read("id,name,email\n10815,Ann,a@x.org\n4712,Bo,s04712@x.org\n"))).toMatchInlineSnapshot(`
      "roster.csv:
        line 3: id: 4712 has lost its leading zeros; format the column as text, enter the ids again, and save
        The columns are "id", "name", "email"."
    `);
  });

  it("a cell that a comma has shifted into the next column is rejected", () => {
    expect(errorOf(() => read("id,name,email\n701,Lee, Ann,a@x.org\n"))).toMatchInlineSnapshot(`
      "roster.csv:
        line 2: there are more cells than columns; quote any cell that contains a separator
        The columns are "id", "name", "email"."
    `);
  });

  it("Canvas's sequential ids aren't suspected of having lost zeros", () => {
    expect(studentsOf("Student,ID,SIS Login ID\nAnn,10815,a\nBo,4712,b\n")).toEqual(["10815 Ann", "4712 Bo"]);
    expect(warnings).toEqual([]);
  });

  it("the instructor is warned about a number that is shorter than the others", () => {
    expect(studentsOf("id,name\n10815,Ann\n4712,Bo\n")).toEqual(["10815 Ann", "4712 Bo"]);
    expect(portable(warnings)).toMatchInlineSnapshot(
      `"roster.csv: line 3: id 4712 has fewer than 5 digits, unlike most. If a spreadsheet has dropped its leading zeros, format the column as text, and write 04712."`,
    );
  });

  it("a student without an id is reported instead of skipped", () => {
    expect(errorOf(() => read("id,login,name\n701,ann,Ann\n,,Bo\n"))).toMatchInlineSnapshot(`
      "roster.csv:
        line 3: id: is empty; enter the id of Bo, or delete the row
        The columns are "id", "login", "name"."
    `);
  });

  it("only the first of many problems are listed", () => {
    const rows = Array.from({ length: 30 }, (_, index) => `1.${index}E+11,Ann\n`).join("");
    expect(errorOf(() => read(`id,name\n${rows}`))).toMatchInlineSnapshot(`
      "roster.csv:
        line 2: id: 1.0E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 3: id: 1.1E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 4: id: 1.2E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 5: id: 1.3E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 6: id: 1.4E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 7: id: 1.5E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 8: id: 1.6E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 9: id: 1.7E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 10: id: 1.8E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        line 11: id: 1.9E+11 is a number that a spreadsheet has shortened, not an id; format the column as text, enter the ids again, and save
        and 20 more
        The columns are "id", "name"."
    `);
  });
});

it.each(["2,Total", "17.5,Average", ",Overall average", "Total,2"])(
  "a totals row isn't read as a student: %s",
  (row) => {
    expect(read(`id,name\n70001,Ann Lee\n70002,Bo Ek\n${row}\n`)).toHaveLength(2);
  },
);
