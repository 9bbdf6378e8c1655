import { join } from "node:path";
import { createTempFolder, writeFiles } from "@workbook/test-kit";
import iconv from "iconv-lite";
import { describe, expect, it } from "vitest";
import { applyEncodings, classFolder, hashFile, readRoster, readText } from "../src/internal.ts";
import { encodedNames } from "./forms/typed-rosters.ts";
import { errorOf } from "./wording.ts";

const listOf = (names: readonly string[], header = "id,name") =>
  `${header}\r\n${names.map((name, index) => `s${index},${name}\r\n`).join("")}`;
const western = ["Jörg Müller", "Niamh O’Brien", "José Núñez"];

/** Starts a command on a class with these files, and returns a function that reads its students' names. */
function open(files: Record<string, string | Buffer>, encoding?: string): () => string[] {
  const folder = classFolder(createTempFolder("class-"));
  writeFiles(folder.dir, files);
  return () => {
    applyEncodings(folder, { encoding });
    return readRoster(folder.roster, () => {}).map(({ name }) => name);
  };
}

describe("a class list", () => {
  it.each([
    ["utf-8", false],
    ["utf-8", true],
    ["utf-16le", true],
    ["utf-16be", true],
  ])("in %s is read as that, whatever --encoding says (byte order mark: %s)", (encoding, addBOM) => {
    const files = { "roster.csv": iconv.encode(listOf(western), encoding, { addBOM }) };

    expect(open(files)()).toEqual(western);
    expect(open(files, "gbk")()).toEqual(western);
  });

  it.each([...encodedNames, ["koi8-r", "Иван Петров"], ["utf-16le", "Ann Lee"]])(
    "in %s needs --encoding: %s",
    (encoding, ...names) => {
      const files = { "roster.csv": iconv.encode(listOf(names), encoding) };

      expect(open(files)).toThrow(expect.objectContaining({ code: "bad-encoding" }));
      expect(open(files, encoding)()).toEqual(names);
    },
  );

  it("in an unknown encoding is rejected with its line and both remedies", () => {
    const files = { "roster.csv": iconv.encode(listOf(["Ann Lee", "Jörg Müller"]), "windows-1252") };

    expect(errorOf(open(files))).toMatchInlineSnapshot(
      `"roster.csv: line 3 is not valid UTF-8; save it as UTF-8 (in Excel: CSV UTF-8), or name its encoding: --encoding windows-1252 reads "Jörg Müller"; --encoding macroman reads "Jˆrg M¸ller"; --encoding windows-1251 reads "Jцrg Mьller"; --encoding gbk reads "J鰎g M黮ler""`,
    );
    expect(errorOf(open(files, "euc-kr"))).toMatchInlineSnapshot(
      `"roster.csv: line 3 is not valid EUC-KR; save it as UTF-8 (in Excel: CSV UTF-8), or name its encoding: --encoding windows-1252 reads "Jörg Müller"; --encoding macroman reads "Jˆrg M¸ller"; --encoding windows-1251 reads "Jцrg Mьller"; --encoding gbk reads "J鰎g M黮ler""`,
    );
    expect(errorOf(open(files, "ansi"))).toMatchInlineSnapshot(
      `"--encoding ansi: there is no such encoding; write a name such as windows-1252, macroman, gbk or shift_jis"`,
    );
  });

  it("that is marked as UTF-8 and isn't is rejected, even with --encoding", () => {
    const bytes = Buffer.concat([Buffer.from(`\ufeff${listOf(["Zoë"])}`), Buffer.from("s9,Ren\xe9\n", "latin1")]);

    expect(errorOf(open({ "roster.csv": bytes }, "windows-1252"))).toMatchInlineSnapshot(
      `"roster.csv: line 3 is not valid UTF-8; save it as UTF-8 (in Excel: CSV UTF-8)"`,
    );
  });

  it("that was converted to UTF-8 twice is read as it is, with a warning", () => {
    const dir = createTempFolder("class-");
    writeFiles(dir, { "roster.csv": listOf(["MÃ¼ller"]) });
    const warnings: string[] = [];

    expect(readRoster(join(dir, "roster.csv"), (text) => warnings.push(text))).toEqual([{ id: "s0", name: "MÃ¼ller" }]);
    expect(warnings).toEqual([expect.stringContaining("line 2: MÃ¼ller")]);
  });

  it("that is a spreadsheet isn't text", () => {
    expect(errorOf(open({ "roster.csv": "PK\u0003\u0004rest" }))).toMatchInlineSnapshot(
      `"roster.csv is a workbook or an archive, not a text file; open it and save it as UTF-8 (in Excel: CSV UTF-8)"`,
    );
  });
});

describe("a class that an earlier version stored", () => {
  const gradebookOf = (names: readonly string[]) => JSON.stringify({ grades: names.map((name) => ({ name })) });

  it.each([...encodedNames, ["cp850", "Jörg Müller"], ["utf-16le", "王小明"], ["utf-16be", "Ann Lee"]])(
    "in %s has the names of its gradebook, whatever --encoding says: %s",
    (encoding, ...names) => {
      const files = { "roster.csv": iconv.encode(listOf(names), encoding), "gradebook.json": gradebookOf(names) };

      expect(open(files, "koi8-r")()).toEqual(names);
    },
  );

  it("opens if only its header depends on the encoding", () => {
    const roster = iconv.encode(listOf(["Ann Lee"], "学号,姓名"), "gbk");

    expect(open({ "roster.csv": roster, "gradebook.json": gradebookOf(["Ann Lee"]) })()).toEqual(["Ann Lee"]);
  });

  it("keeps the names that it had repaired from double encoding", () => {
    const roster = iconv.decode(Buffer.from(listOf(western)), "windows-1252");

    expect(open({ "roster.csv": roster, "gradebook.json": gradebookOf(western) })()).toEqual(western);
  });

  it("needs --encoding for a name that was added after its gradebook was written", () => {
    const { dir, roster } = classFolder(createTempFolder("class-"));
    writeFiles(dir, { "roster.csv": listOf(["Müller"]), "gradebook.json": gradebookOf(["Müller"]) });
    writeFiles(dir, { "history.json": JSON.stringify({ edits: { "roster.csv": { hash: hashFile(roster) } } }) });
    writeFiles(dir, { "roster.csv": iconv.encode(listOf(["Müller", "Dvořák"]), "windows-1250") });
    applyEncodings(classFolder(createTempFolder("other-")), {});

    expect(() => readText(roster)).toThrow(expect.objectContaining({ code: "bad-encoding" }));
  });
});
