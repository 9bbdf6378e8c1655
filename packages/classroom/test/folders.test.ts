import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { expect, it } from "vitest";

/** As in the README's table, from the lowest layer up. */
const layers = [
  "storage",
  "tables",
  "grade",
  "reasons",
  "records",
  "downloads",
  "standings",
  "feedback",
  "autograder",
  "questions",
  "copies",
  "failures",
  "exports",
  "attention",
  "review",
  "report",
  "forget",
  "merges",
  "publish",
  "transaction",
  "server",
];

it("a folder imports only from the folders below it", () => {
  const source = join(import.meta.dirname, "../src");
  const folders = readdirSync(source, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(layers.toSorted());

  const levelOf = (path: string) => layers.indexOf(path.split(sep)[0] ?? "");
  const files = readdirSync(source, { recursive: true, encoding: "utf8" }).filter(
    (path) => path.endsWith(".ts") && levelOf(path) >= 0,
  );
  const upwardImports = files.flatMap((file) => {
    const imports = [...readFileSync(join(source, file), "utf8").matchAll(/from "(\.[^"]+)"/g)];
    const targets = imports.map(([, path = ""]) => relative(source, join(source, dirname(file), path)));
    return targets.filter((target) => levelOf(target) > levelOf(file)).map((target) => `${file} imports ${target}`);
  });
  expect(upwardImports).toEqual([]);
});
