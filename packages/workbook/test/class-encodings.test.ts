/**
 * `class --encoding`, and what a class remembers of it.
 *
 * @module-tag thorough
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { contentsOf } from "../../intake/src/files.ts";
import { encoded } from "../../intake/src/read/text.ts";
import { packed } from "../../intake/test/packed.ts";
import { code, course, first, stubCourse, type } from "./class-course.ts";
import { inThisProcess } from "./command.ts";

stubCourse();

const listOf = (encoding: string, ...names: string[]) =>
  encoded({ encoding, text: `学号,姓名\n${names.map((name, index) => `s${index + 1},${name}\n`).join("")}` });
const uploadOf = (name: string, encoding: string) =>
  packed(code(100, first, `${name}_701_assignsubmission_file/`), encoding);
const namesIn = ({ grades }: Awaited<ReturnType<typeof type>>) => grades.map(({ name }) => name);

async function classInGbk() {
  const made = course();
  made.download(11, { "list.csv": listOf("gbk", "王小明", "张三"), "work.zip": uploadOf("王小明", "gbk") });
  return { ...made, outcome: await made.update("--encoding", "gbk") };
}

it("a list in a legacy encoding is rejected with its line, until --encoding names it", async () => {
  const { dir, downloads, download } = course();
  download(11, { "list.csv": listOf("gbk", "王小明") });
  const { err } = await inThisProcess("class", dir, join(downloads, "list.csv"));
  expect(err).toMatch(/list\.csv: line 1 is not valid UTF-8.*--encoding/);

  const { outcome } = await classInGbk();
  expect([namesIn(outcome), outcome.points(), outcome.unused]).toEqual([["王小明", "张三"], [20, 0], []]);
});

it("the class remembers the option, and each stored file keeps the encoding that it came in", async () => {
  const { dir, download, update } = await classInGbk();

  download(12, { "list2.csv": listOf("gbk", "王小明", "张三", "李雷") });
  expect(namesIn(await update())).toEqual(["王小明", "张三", "李雷"]);

  download(13, { "list3.csv": encoded({ encoding: "big5", text: "id,name\ns1,王小明\ns3,李雷\ns4,陳美玲\n" }) });
  await update("--encoding", "big5");
  const outcome = await type(dir);
  expect([namesIn(outcome), outcome.points()[0]]).toEqual([["王小明", "李雷", "陳美玲"], 20]);
  expect(outcome.look.filter(({ student }) => student === undefined)).toEqual([]);
});

it("the same command with the right encoding corrects a wrong one", async () => {
  const { download, update } = course();
  const list = encoded({ encoding: "windows-1250", text: "id,name\ns1,Petr Kučera\n" });
  download(11, { "list.csv": list, "s1.zip": packed(code(100)) });

  expect(namesIn(await update("--encoding", "windows-1252"))).toEqual(["Petr Kuèera"]);
  expect(namesIn(await update("--encoding", "windows-1250"))).toEqual(["Petr Kučera"]);
  expect(namesIn(await update())).toEqual(["Petr Kučera"]);
});

it("the command shows how it has read a new table, also in the encoding that it remembers", async () => {
  const { download, update } = course();
  const listIn = (encoding: string, row: string) => encoded({ encoding, text: `id,name\ns1,Ann Lee\n${row}\n` });

  download(11, { "list.csv": listIn("windows-1252", "s2,José Núñez") });
  expect((await update("--encoding", "windows-1252")).err).toContain('read as windows-1252: "José Núñez"');
  expect((await update()).err).not.toContain("read as");

  download(12, { "list2.csv": listIn("macroman", "s3,Jörg Müller") });
  expect((await update()).err).toContain('read as windows-1252: "Jšrg MŸller"');
});

it.each([
  ["Jörg Müller", "windows-1252", "cp437"],
  ["Søren Bjørn", "windows-1252", "cp850"],
  ["Jörg Müller", "windows-1252", "windows-1252"],
  ["Иван Петров", "windows-1251", "cp866"],
])("%s is in a table in %s, and in an archive in %s", async (name, encoding, inArchive) => {
  const { dir, download, update } = course();
  download(11, {
    "list.csv": encoded({ encoding, text: `id,name\ns1,${name}\n` }),
    "all.zip": uploadOf(name, inArchive),
  });

  expect((await update("--encoding", encoding)).points()).toEqual([20]);
  const { grades, look } = await type(dir);
  expect(grades).toMatchObject([{ name, final: 20 }]);
  expect(look.filter(({ student }) => student === undefined)).toEqual([]);
});

it("an archive's code page isn't remembered for tables", async () => {
  const { dir, downloads, download, update } = course();
  download(11, { "list.csv": "id,name\ns1,Jörg Müller\n", "all.zip": uploadOf("Jörg Müller", "cp850") });
  await update("--encoding", "cp850");

  download(12, { "list2.csv": encoded({ encoding: "windows-1252", text: "id,name\ns1,Jörg Müller\n" }) });
  expect((await type(dir, join(downloads, "list2.csv"))).unused).toMatchObject([
    { why: expect.stringContaining("not valid UTF-8") },
  ]);
});

it("a class without records gets them from its gradebook, and no download changes", async () => {
  const { dir, read, outcome: original } = await classInGbk();
  const downloads = contentsOf(join(dir, "downloads"));
  rmSync(join(dir, "encodings.jsonl"));

  const outcome = await type(dir);
  expect([namesIn(outcome), outcome.points(), outcome.look]).toEqual([["王小明", "张三"], [20, 0], original.look]);
  expect(read("encodings.jsonl").match(/"gbk"/g)).toHaveLength(3);
  expect(contentsOf(join(dir, "downloads"))).toEqual(downloads);
});

it("a class without records or a gradebook asks for --encoding, and doesn't change", async () => {
  const { dir } = await classInGbk();
  for (const name of ["encodings.jsonl", "gradebook.json"]) rmSync(join(dir, name));
  const before = contentsOf(dir);

  expect((await inThisProcess("class", dir)).err).toMatch(/roster\.csv: line 1 .*--encoding/);
  expect(contentsOf(dir)).toEqual(before);
  expect(namesIn(await type(dir, "--encoding", "gbk"))).toEqual(["王小明", "张三"]);
});
