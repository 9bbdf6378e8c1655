import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

/** As in the README's table, from the lowest layer up. */
const layers = [
  "migrations",
  "limits",
  "diagnosis",
  "floods",
  "unbounded",
  "searches",
  "records",
  "scripting",
  "calls",
  "fuzzing",
  "requirements",
  "probes",
];

it("a folder imports only from the folders below it", () => {
  const source = join(import.meta.dirname, "../src");
  const folders = readdirSync(source, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  expect(folders.map(({ name }) => name).sort()).toEqual(layers.toSorted());

  const upwardImports = layers.flatMap((folder, level) =>
    readdirSync(join(source, folder)).flatMap((file) => {
      const imports = readFileSync(join(source, folder, file), "utf8").matchAll(/from "\.\.\/([\w-]+)\//g);
      const higher = [...imports].filter(([, imported = ""]) => layers.indexOf(imported) > level);
      return higher.map(([, imported]) => `${folder}/${file} imports ${imported}`);
    }),
  );
  expect(upwardImports).toEqual([]);
});
