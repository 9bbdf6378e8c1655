/**
 * Classes with namesakes, longer names, shared parts of names, and ids that come later, as eight platforms write their
 * lists and downloads. No student gets the work of another, and no work becomes a zero.
 *
 * @module-tag thorough
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { classOf, task } from "@workbook/intake/internal/test/hand-in";
import { writeFiles } from "@workbook/test-kit";
import { parse } from "csv-parse/sync";
import fc from "fast-check";
import { expect, it, vi } from "vitest";
import { fillGradebook } from "../src/exports/fill-table.ts";
import { canvasTable } from "../src/exports/tables.ts";
import { makeGradebook } from "../src/grade/make-gradebook.ts";
import { type ClassData, collectClass, readClass, readClassSettings, readRoster } from "../src/index.ts";

interface Person {
  readonly first: string;
  readonly last: string;
  readonly id: string;
  readonly login: string;
  /** The platform's own number, which can be the id of another person. */
  readonly number: string;
  readonly isInRoster: boolean;
  /** Tells whether the first class list has the id already. */
  readonly hasId: boolean;
  readonly hasWork: boolean;
}

// The commands tell of each student without an id.
vi.spyOn(process.stderr, "write").mockReturnValue(true);

const firsts = ["Ann", "Ana", "Ann Lee", "Zoë", "Lee"];
const lasts = ["Lee", "Brown", "Lee Brown", "Gómez", "Gómez Ruiz", "Ann"];

const people = fc
  .array(
    fc.record({
      first: fc.constantFrom(...firsts),
      last: fc.constantFrom(...lasts),
      chance: fc.nat(19),
      isInRoster: fc.boolean(),
      hasId: fc.boolean(),
      hasWork: fc.boolean(),
    }),
    { minLength: 2, maxLength: 7 },
  )
  .map((all) =>
    all.map(({ chance, ...person }, at): Person => {
      const earlier = all.slice(0, at).filter((one) => one.chance === chance).length;
      const number = String((chance < 7 ? 70001 : 80001) + chance + earlier * 100);
      // Each login but the first begins with an earlier one.
      return { ...person, id: String(70001 + at), login: `lee${"-brown".repeat(at)}`, number };
    }),
  );

interface Platform {
  /** The header of the class list, and a student's row. */
  readonly list: readonly [header: string, row: (of: Person, id: string) => string];
  /** The folder of a submission. Canvas has no folders, but a name before each file. */
  readonly placeOf: (of: Person, at: number) => string;
  /**
   * Tells that the platform writes nothing but names. An outsider with a student's name is seen only if both have
   * handed in.
   */
  readonly hasOnlyNames?: true;
}

const plain = (name: string) => name.toLowerCase().replaceAll(" ", "");
const moodleList: Platform["list"] = [
  "First name,Last name,ID number,Email address",
  ({ first, last, login }, id) => `${first},${last},${id},${login}@x.org`,
];
const platforms: Readonly<Record<string, Platform>> = {
  Moodle: {
    list: moodleList,
    placeOf: ({ first, last, number }, at) => `${first} ${last}_${number}${at}_assignsubmission_file/`,
    hasOnlyNames: true,
  },
  "Moodle with short numbers": {
    list: moodleList,
    placeOf: ({ first, last, number }) => `${first} ${last}_${number}_assignsubmission_file/`,
    hasOnlyNames: true,
  },
  Canvas: {
    list: [
      "Student Name,Student SIS ID,Email,Section Name",
      ({ first, last, login }, id) => `"${last}, ${first}",${id},${login}@x.org,A`,
    ],
    placeOf: ({ first, last, number }, at) => `${plain(last + first)}_${number}_${900 + at}_`,
    hasOnlyNames: true,
  },
  "Canvas with its gradebook": {
    list: [
      "Student,ID,SIS User ID,SIS Login ID,Section",
      ({ first, last, login, number }, id) => `"${last}, ${first}",${number},${id},${login},A`,
    ],
    placeOf: ({ first, last, number }, at) => `${plain(last + first)}_${number}_${900 + at}_`,
  },
  Brightspace: {
    list: [
      "OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator",
      ({ first, last, login }, id) => `${id && `#${id}`},#${login},${last},${first},${login}@x.org,#`,
    ],
    placeOf: ({ first, last, number }, at) => `${number}-${at} - ${first} ${last} - Nov 30, 2026 1023 AM/`,
    hasOnlyNames: true,
  },
  Sakai: {
    list: ["Name,User ID,Email", ({ first, last, login }) => `"${last}, ${first}",${login},${login}@x.org`],
    placeOf: ({ first, last, login }) => `${last}, ${first}(${login})/`,
  },
  Blackboard: {
    list: [
      "Last Name,First Name,Username,Student ID,Availability",
      ({ first, last, login }, id) => `${last},${first},${login},${id},Yes`,
    ],
    placeOf: ({ login }) => `Week 1_${login}_attempt_2026-11-30-10-23-00/`,
  },
  "GitHub Classroom": {
    // Students get a login there when they join.
    list: [
      "identifier,github_username,github_id,name",
      ({ first, last, login, id: own }, id) => `${own},${id && login},${id},${first} ${last}`,
    ],
    placeOf: ({ login }) => `two-phase-commit-${login}/`,
  },
  Gradescope: {
    list: [
      "First Name,Last Name,SID,Email,Sections",
      ({ first, last, login }, id) => `${first},${last},${id},${login}@x.org,A`,
    ],
    placeOf: (_, at) => `submission_${at}/`,
  },
};

const nameOf = ({ first, last }: Person) => `${first} ${last}`;
const work = (of: Person) => ({ "coordinator.ts": `export const by = ${of.id};\n`, "participant.ts": "export {};\n" });

/** Gradescope's list. People can have left out their number there. */
function submittersOf(all: readonly Person[]): string {
  const entries = all.map(({ first, last, id, login, number }, at) => {
    const sid = number < "80001" ? "" : id;
    return `submission_${at}:\n  :submitters:\n  - :name: ${first} ${last}\n    :sid: '${sid}'\n    :email: ${login}@x.org\n`;
  });
  return entries.join("");
}

/** Reads the class with a gradebook in which each collected submission has all points, in place of the grader. */
function graded(dir: string, submissions: Awaited<ReturnType<typeof collectClass>>["submissions"]): ClassData {
  const record = { id: "a", title: "a", points: 100, outOf: 100, status: "passed", message: "", coverage: "" };
  const result = { verdict: "graded", key: "k", records: [{ ...record, visibility: "public" }] } as never;
  const settings = readClassSettings(join(dir, "class.json"));
  const names = new Map(readRoster(join(dir, "roster.csv"), () => {}).map(({ id, name }) => [id, name]));
  const rest = { names, overrides: [], grader: "g", level: "A" } as const;
  const gradebook = makeGradebook({ settings, submissions, resultOf: () => result, ...rest });
  writeFileSync(join(dir, "gradebook.json"), JSON.stringify(gradebook));
  return readClass(dir);
}

const lastCells = (table: string | Buffer) =>
  new Map((parse(table) as string[][]).slice(2).map((row) => [row[2], row.at(-1)]));
/** The full points of a task. */
const full = expect.stringMatching(/^[1-9]/) as string;

/** Collects, grades and exports a class, and looks at the work and the points of each student. */
async function expectOwnWork(dir: string, from: string, listed: readonly Person[]): Promise<void> {
  const { submissions } = await collectClass(dir, from);
  const ids = readRoster(join(dir, "roster.csv"), () => {}).map(({ id }) => id);
  const ownerOf = new Map(ids.map((id, at) => [id, listed[at]!]));
  expect(ids).toHaveLength(listed.length);
  for (const { student, status } of submissions) {
    const file = join(dir, "submissions", student, task, "coordinator.ts");
    if (status === "collected")
      expect(readFileSync(file, "utf8")).toBe(`export const by = ${ownerOf.get(student)?.id};\n`);
  }
  const data = graded(dir, submissions);
  const exported = (parse(canvasTable(data)) as string[][]).slice(2);
  for (const [at, { hasWork, id: sisId, number }] of listed.entries()) {
    const [, userId, exportedId, , , points] = exported[at]!;
    if (userId) expect([userId, exportedId || sisId]).toEqual([number, sisId]);
    else expect(exportedId).toBe(ids[at]);
    expect([at, points]).not.toEqual([at, hasWork ? "0" : full]);
  }
  const gradebook = listed.map(
    ({ first, last, id, number, login }) => `"${last}, ${first}",${number},${id},${login},A,\n`,
  );
  const header = "Student,ID,SIS User ID,SIS Login ID,Section,Two-phase commit (7)\n    Points Possible,,,,,20\n";
  writeFiles(dir, { "download.csv": header + gradebook.join("") });
  const table = fillGradebook(data, "canvas", join(dir, "download.csv"), () => {});
  const returned = lastCells(table.serialize(table.cells));
  for (const { id, hasWork } of listed) expect([id, returned.get(id)]).not.toEqual([id, hasWork ? "0" : full]);
}

it.each(Object.entries(platforms))(
  "submissions from %s are matched to students with any names",
  async (platform, { list: [header, rowOf], placeOf, hasOnlyNames }) => {
    await fc.assert(
      fc.asyncProperty(people, async (all) => {
        const listed = all.filter(({ isInRoster }, at) => isInRoster || at === 0);
        // Nor can a program, if the platform's number of the outsider is the student's id by chance.
        const isAlone = (one: Person) =>
          !listed.includes(one) &&
          listed.some((other) => nameOf(other) === nameOf(one) && (!other.hasWork || other.id === one.number));
        const rosterOf = (idOf: (one: Person) => string) =>
          `${[header, ...listed.map((one) => rowOf(one, idOf(one)))].join("\n")}\n`;
        const { dir, from } = classOf(rosterOf(({ id, hasId }) => (hasId ? id : "")));
        const handedIn = all.filter((one) => one.hasWork && !(hasOnlyNames && isAlone(one)));
        for (const [at, one] of handedIn.entries())
          for (const [name, text] of Object.entries(work(one))) writeFiles(from, { [placeOf(one, at) + name]: text });
        if (platform === "Gradescope") writeFiles(from, { "submission_metadata.yml": submittersOf(handedIn) });
        await expectOwnWork(dir, from, listed);
        // The next class list has the ids of all students.
        writeFiles(dir, { "roster.csv": rosterOf(({ id }) => id) });
        await expectOwnWork(dir, from, listed);
      }),
      { seed: 48, numRuns: 12 },
    );
  },
);
