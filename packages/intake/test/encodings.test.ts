import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createTempFolder } from "@workbook/test-kit";
import iconv from "iconv-lite";
import { describe, expect, it } from "vitest";
import { readRoster } from "../src/index.ts";

/** Reads a class list in some encoding. Returns the names or the error, and the warnings. */
function namesIn(bytes: Buffer): { names: string[] | string; warnings: string[] } {
  const file = join(createTempFolder("class-"), "roster.csv");
  writeFileSync(file, bytes);
  const warnings: string[] = [];
  const warn = (warning: string) => void warnings.push(warning.replace(file, "FILE"));
  try {
    return { names: readRoster(file, warn).map(({ name }) => name), warnings };
  } catch (error) {
    return { names: (error as Error).message.replace(file, "FILE"), warnings };
  }
}

const listOf = (names: readonly string[]) =>
  `id,name\r\n${names.map((name, index) => `s${index},${name}\r\n`).join("")}`;
const western = ["Jörg Müller", "Niamh O’Brien", "José Núñez", "Élodie Brontë", "Bo Ågård", "Ágnes Kovács"];

describe("a class list is read in the encoding that it was saved in", () => {
  it.each(["utf-8", "utf-16le", "utf-16be"])("reads %s with and without a byte order mark", (encoding) => {
    for (const addBOM of [true, false])
      expect(namesIn(iconv.encode(listOf(western), encoding, { addBOM }))).toEqual({ names: western, warnings: [] });
  });

  it.each([["windows-1252"], ["macroman"]])(
    "reads %s, which has no byte order mark, and reports the guess",
    (encoding) => {
      const { names, warnings } = namesIn(iconv.encode(listOf(western), encoding));
      expect(names).toEqual(western);
      expect(warnings).toMatchSnapshot();
    },
  );

  it.each([
    ["Windows-1250", "Łucja Wałęsa"],
    ["Windows-1251", "Иван Петров"],
  ])("detects %s from the letters of %s", (encoding, name) => {
    const { names, warnings } = namesIn(iconv.encode(listOf(["Ann", name]), encoding));
    expect(names).toEqual(["Ann", name]);
    expect(warnings).toMatchSnapshot();
  });

  it.each(western)("%s is enough to distinguish Windows-1252 from Mac Roman", (name) => {
    expect(namesIn(iconv.encode(listOf([name]), "windows-1252")).names).toEqual([name]);
  });

  it("a lone dash isn't mistaken for a Mac Roman letter", () => {
    const { names } = namesIn(iconv.encode("id,name,note\n1,Ann,a – b\n", "windows-1252"));
    expect(names).toEqual(["Ann"]);
  });

  it("repairs double-encoded UTF-8", () => {
    const names = ["Álvaro Müller", "Zoë"];
    const twice = Buffer.from(Buffer.from(listOf(names)).toString("latin1"));
    expect(namesIn(twice).names).toEqual(names);
    expect(namesIn(twice).warnings).toMatchInlineSnapshot(`
      [
        "FILE was converted to UTF-8 twice; it is read as Álvaro Müller.",
      ]
    `);
  });
});

describe("characters are never lost silently", () => {
  it.each([
    ["Russian, in an encoding of Unix", iconv.encode(listOf(["Ann", "Иван Петров"]), "koi8-r")],
    ["a name that is one in Windows-1252 and another in Mac Roman", iconv.encode(listOf(["Jörg"]), "macroman")],
    [
      "one letter of Windows-1252 in UTF-8",
      Buffer.concat([Buffer.from(listOf(["Zoë"])), Buffer.from("s9,Ren\xe9\n", "latin1")]),
    ],
  ])("%s", (_, bytes) => {
    expect(namesIn(bytes).names).toMatchSnapshot();
  });

  it("rejects a spreadsheet file, which isn't text", () => {
    expect(namesIn(Buffer.from("PK\u0003\u0004rest")).names).toMatchInlineSnapshot(
      `"FILE is a workbook or an archive, not a text file; open it and save it as UTF-8 (in Excel: CSV UTF-8)"`,
    );
  });
});
