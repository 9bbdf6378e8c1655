/**
 * Gradebooks come back from an export as they were downloaded, to the byte, with points where they belong. Except for
 * Brightspace, a download in another encoding comes back in UTF-8.
 *
 * @module-tag thorough
 */

import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { applyEncodings, classFolder } from "@workbook/intake/internal";
import iconv from "iconv-lite";
import { expect, it } from "vitest";
import { readDownloaded } from "../src/tables/downloaded-table.ts";
import { classToExport, past } from "./class-to-export.ts";
import { fillDownload } from "./fill-download.ts";
import { gradebooks } from "./forms/gradebooks.ts";

const task = "01-two-phase-commit";
const dir = classToExport({
  students: [
    { id: "701", name: "Jörg Lee", email: "a@x.org" },
    { id: "702", name: "Bo Ek", email: "b@x.org" },
    { id: "703", name: "Cy Fox", email: "c@x.org" },
  ],
  tasks: { [task]: past },
  grades: [
    { student: "701", task, points: 85 },
    { student: "702", task, points: 50 },
  ],
});
const file = join(dir, "download.csv");

const told: string[] = [];
const choices = { tell: (sentence: string) => void told.push(sentence) };
const returned = {
  canvas: () => fillDownload(dir, "canvas", file, choices),
  blackboard: () => fillDownload(dir, "blackboard", file, choices),
  brightspace: () => fillDownload(dir, "brightspace", file, choices),
  moodle: () => fillDownload(dir, "moodle", file, choices),
  worksheet: () => fillDownload(dir, "worksheet", file, choices),
};

const forms = [
  ["utf-8", false, ",", "\n"],
  ["utf-8", true, ",", "\r\n"],
  ["utf-8", true, ";", "\r\n"],
  ["utf-16le", true, "\t", "\r\n"],
  ["utf-16be", true, ",", "\n"],
  ["windows-1252", false, ";", "\r\n"],
] as const;

/** The encoding, whether it has a mark, and the separator. */
type Form = readonly [encoding: string, addBOM: boolean, separator: string];

/** The form that the platform reads. */
function readable(platform: keyof typeof returned, [encoding, addBOM, separator]: Form): Form {
  if (platform === "brightspace") return [encoding, addBOM, separator];
  const needsCommas = platform === "blackboard" || (platform === "canvas" && separator === "\t");
  return ["utf-8", addBOM && encoding === "utf-8", needsCommas ? "," : separator];
}

const platforms = Object.keys(returned) as (keyof typeof returned)[];
it.each([
  ...platforms.flatMap((platform) => forms.map((form) => [platform, ...form] as const)),
  ["moodle", "utf-8", false, ":", "\n"] as const,
])(
  "a %s gradebook in %s is filled in (byte order mark: %s, separator: %j, line ending: %j)",
  (platform, encoding, addBOM, separator, end) => {
    const bytesWith = (choice: "$1" | "$2", [encoding, addBOM, separator]: Form) => {
      const text = gradebooks[platform]!.replace(/(?<=\||^)<([^<>|]*)>([^<>|]*)>/gm, choice);
      const signs: Readonly<Record<string, string>> = { "|": separator, "¦": "|", "\n": end };
      return iconv.encode(
        text.replace(/[|¦\n]/g, (sign) => signs[sign]!),
        encoding,
        { addBOM },
      );
    };
    const form = [encoding, addBOM, separator] as const;
    writeFileSync(file, bytesWith("$1", form));
    applyEncodings(classFolder(dirname(file)), { encoding: "windows-1252" });
    const { bytes, absent } = returned[platform]();
    const after = readable(platform, form);
    const expected = bytesWith("$2", after);
    expect(iconv.decode(bytes, after[0])).toBe(iconv.decode(expected, after[0]));
    expect(bytes).toEqual(expected);
    expect(absent).toEqual(["703"]);
  },
);

it("the instructor is warned that Moodle's gradebook does not say what an assignment is out of", () => {
  writeFileSync(file, "First name,ID number,Assignment: Two-phase commit (Real)\nBo,702,\n");
  told.length = 0;
  returned.moodle();
  expect(told).toEqual([expect.stringContaining("does not say how many points an assignment has in Moodle")]);
});

it.each([
  ["an item that only the gradebook has", "First name,ID number,Two-phase commit (Real)\nBo,702,<->10>\n"],
  ["signs of other scripts", "名,学号,作业：Two-phase commit (实际分数)\nBo,702,<->10>\n"],
])("a gradebook of Moodle can have %s", (_, text) => {
  const withChoice = (choice: string) => text.replace(/<([^<>]*)>([^<>]*)>/, choice);
  writeFileSync(file, withChoice("$1"));
  expect(returned.moodle().text).toBe(withChoice("$2"));
});

it.each([
  [
    "moodle",
    "Nombre,Número de ID,Tarea: Two-phase commit (Real)<,Tarea: Two-phase commit (Letra),Tarea: Two-phase commit (Comentarios)>,Última descarga",
    "Bo,702,10<,B,bien>,1583000000",
  ],
  [
    "blackboard",
    "Last Name,Kullanıcı,Student ID<,Total [Total Pts: up to 40 Score] |5>,Two-phase commit [Total Pts: 20 Score] |17<,Feedback to Learner>",
    "Ek,bek,702<,3>,10<,good>",
  ],
  [
    "brightspace",
    "OrgDefinedId<,Essay Text Grade,Essay Points Grade>,Two-phase commit Points Grade,End-of-Line Indicator",
    "#702<,good,7>,10,#",
  ],
] as const)("an upload for %s has no other grades or comments", (platform, header, row) => {
  const text = `${header}\n${row}\n`;
  writeFileSync(file, text.replace(/[<>]/g, ""));
  expect(returned[platform]().text).toBe(text.replace(/<.*?>/g, ""));
});

it("a Moodle column can be named without its display type", () => {
  writeFileSync(file, "First name,ID number,Assignment: Homework 1 (Real),Quiz: Homework 1 (Real)\nBo,702,-,-\n");
  const { text } = fillDownload(dir, "moodle", file, { columns: { [task]: "Quiz: Homework 1" } });
  expect(text).toContain("ID number,Quiz: Homework 1 (Real)\nBo,702,10\n");
});

it.each([
  ["moodle", "First name,ID number,Assignment: Two-phase commit (Százalék)\nBo,702,15.00 %\n", "Real"],
  ["blackboard", "Username,Student ID,Two-phase commit [Total Pts: 20 Percentage] |7\nbo,702,\n", "Score"],
] as const)("a column of %s with percentages takes no points", (platform, text, word) => {
  writeFileSync(file, text);
  expect(returned[platform]).toThrow(`has no points; choose "${word}"`);
});

it("columns with the same name cannot be told apart", () => {
  writeFileSync(file, "First name,ID number,Quiz: Two-phase commit (Real),Quiz: Two-phase commit (Real)\nBo,702,-,-\n");
  expect(returned.moodle).toThrow("has two columns Quiz: Two-phase commit (Real); rename one of them");
});

it("a Brightspace login can be an email address", () => {
  const text = "Username,Two-phase commit Points Grade <Numeric MaxPoints:20>,End-of-Line Indicator\n#b@x.org,,#\n";
  writeFileSync(file, text);
  expect(returned.brightspace().text).toBe(text.replace(",,", ",10,"));
});

const spellings = {
  "in lower case": (title: string) => title.toLowerCase(),
  "in upper case": (title: string) => title.toUpperCase(),
  "with spaces around them": (title: string) => title.replace(/[^"]+/, " $& "),
};

it.each(platforms.flatMap((platform) => Object.entries(spellings).map((entry) => [platform, ...entry] as const)))(
  "%s: headers %s give the same grades",
  (platform, _, spell) => {
    const fill = (text: string) => {
      const cells = text.replace(/(?<=\|)<([^<>|]*)>[^<>|]*>/g, "$1");
      writeFileSync(file, cells.replaceAll("|", ",").replaceAll("¦", "|"));
      return returned[platform]().text.split("\n").slice(1);
    };

    const original = gradebooks[platform]!;
    expect(fill(original.replace(/.+/, (header) => header.split("|").map(spell).join("|")))).toEqual(fill(original));
  },
);

const rowsAbove = [
  "Details||||Values\n",
  "Course: DS (Fall)|Student\nExported, by hand|today\n||\nName|Scores (all)\n",
];
it.each(platforms.flatMap((platform) => [",", ";"].map((separator) => [platform, separator] as const)))(
  "a %s gradebook with %j is read below other rows, which its upload leaves out",
  (platform, separator) => {
    const fill = (above: string) => {
      const text = above + gradebooks[platform]!.replace(/(?<=\||^)<([^<>|]*)>([^<>|]*)>/gm, "$1");
      writeFileSync(file, text.replaceAll("|", separator).replaceAll("¦", "|"));
      return returned[platform]().text;
    };
    expect(rowsAbove.map(fill)).toEqual([fill(""), fill("")]);
  },
);

it("a student's row in a plain list isn't taken for a platform's header", () => {
  writeFileSync(file, "login,name,role\nalee,Ann Lee (she/her),Student\ns702,Bo Ek,Student\n");
  expect(readDownloaded(file)).toMatchObject({ header: ["login", "name", "role"], kind: undefined });
});
