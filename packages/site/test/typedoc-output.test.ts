/** TypeDoc empties its output folder, so a plain `npx typedoc` must never choose one that has a user's files. */
import { join } from "node:path";
import { Logger, Options, TSConfigReader, TypeDocReader } from "typedoc";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../../..");

async function findOutputFolder(folder: string): Promise<string> {
  const options = new Options();
  options.addReader(new TypeDocReader());
  options.addReader(new TSConfigReader());

  // The silent logger ignores the options of plugins, which aren't loaded here.
  await options.read(new Logger(), join(root, folder));
  return join(options.getValue("out"));
}

it.each([
  [".", "docs/api"],
  ["docs", "docs/api"],
  ["exercises/00-warm-up", "exercises/00-warm-up/.workbook/typedoc"],
  ["solutions/00-warm-up", "solutions/00-warm-up/.workbook/typedoc"],
  ["packages/harness", "packages/harness/.workbook/typedoc"],
  ["exercises", ".workbook/typedoc"],
])("TypeDoc in %s writes to %s", async (folder, expected) => {
  expect(await findOutputFolder(folder)).toBe(join(root, expected));
});
