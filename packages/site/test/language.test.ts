/**
 * The editor's language service, with the files that the site's build collects for it.
 *
 * @module-tag thorough
 */
import { join } from "node:path";
import { exerciseIds } from "@workbook/grading";
import { readSources } from "@workbook/grading/course";
import { sampleForGate } from "@workbook/test-kit";
import { firstTest, root } from "@workbook/workbook";
import { describe, expect, it } from "vitest";
import { readReference } from "../src/assets/build/exercise.ts";
import { collectTypes } from "../src/assets/build/types.ts";
import type { Project } from "../src/workbench/language/protocol.ts";
import { LanguageQueries } from "../src/workbench/language/queries.ts";

type Texts = Readonly<Record<string, string>>;

const ids = exerciseIds(root);
/** `npm run check` types every exercise, so the gate tries the editor on a few: 07 and 13 import other workspaces. */
const isTypedInGate = (id: string) => ["01", "07", "13", "16"].includes(id.slice(0, 2));
const types = collectTypes(root, ids);
const read = (id: string, folder: string) => readSources(join(root, "exercises", id, folder));

function startService(...assets: string[]): LanguageQueries {
  const queries = new LanguageQueries();
  for (const asset of ["shared", ...assets]) queries.addTypes(types[asset]!);
  return queries;
}

/** All files count as editable, so that the given ones are checked too. */
function createProject(exercise: string, own: Texts, tests: Texts = {}): Project {
  const inFolder = (folder: string, texts: Texts) =>
    Object.entries(texts).map(([path, text]) => ({ path: folder + path, text, readOnly: false }));
  return {
    exercise,
    files: [...inFolder("", own), ...inFolder("given/", read(exercise, "given")), ...inFolder("test/", tests)],
  };
}

for (const [cases, options] of sampleForGate(ids, isTypedInGate))
  it.for(cases)("%s: the starter and the reference have no type errors", options, (id) => {
    const queries = startService(id);
    expect(queries.findProblems(createProject(id, read(id, "starter")))).toEqual([]);
    expect(queries.findProblems(createProject(id, readReference(root, id)!))).toEqual([]);
  });

for (const [cases, options] of sampleForGate(ids, isTypedInGate))
  it.for(cases)("%s: the learner's first test and the course's tests have no type errors", options, (id) => {
    const tests = { ...read(id, "test"), "mine.test.ts": firstTest(root, id) };
    expect(startService(id, "tests").findProblems(createProject(id, read(id, "starter"), tests))).toEqual([]);
  });

it("collects no exercise's src or hidden requirements, and references only for the black boxes", () => {
  const paths = Object.values(types).flatMap(Object.keys);
  expect(paths.filter((path) => /\/\d\d-[^/]+\/(src|grading|test)\//.test(path))).toEqual([]);
  const withReference = Object.keys(types).filter((name) =>
    Object.keys(types[name]!).some((path) => path.includes("solution-")),
  );
  // A class's edition has only a declaration file in this package.
  expect(withReference).toEqual(ids.filter((id) => "/node_modules/@workbook/protocols/src/index.ts" in types[id]!));
});

describe("in lesson 01", () => {
  const id = "01-two-phase-commit";
  const queries = startService(id, "tests");
  const starter = read(id, "starter");
  /** The starter with this code in `onVote`, and the position of the `‸` in it. */
  function write(code: string, path = "coordinator.ts") {
    const text = starter[path]!.replace(/todo\("1b.*/, code);
    const project = createProject(id, { ...starter, [path]: text.replace("‸", "") });
    return [project, { path, offset: text.indexOf("‸") }] as const;
  }
  const messages = (code: string) => queries.findProblems(write(code)[0]).map(({ message }) => message);
  const names = (code: string) => queries.suggest(...write(code))?.items.map(({ name }) => name);

  it("finds a misspelled vote, and a message that the protocol doesn't have", () => {
    expect(messages('if (_message.vote === "No") return;')).toEqual([expect.stringContaining("have no overlap")]);
    expect(messages('this.ctx.send("p1", { type: "hello" });')).toEqual([expect.stringContaining('"hello"')]);
  });

  it("uses the exercise's compiler options", () => {
    expect(messages("this.participants[0].length;")).toEqual(["Object is possibly 'undefined'."]);
    expect(messages("console.log(structuredClone([1]).toSorted());")).toEqual([]);
    expect(messages("document;")).toEqual([expect.stringContaining("Cannot find name 'document'")]);
  });

  it("says where to import an unknown name from", () => {
    expect(messages("canonical(1);")).toEqual([expect.stringContaining('import from "@workbook/harness"')]);
    expect(messages("nowhere(1);")).toEqual(["Cannot find name 'nowhere'."]);
  });

  it("shows a link to another module by its name alone", () => {
    expect(queries.describe(...write("this.ctx.‸call;"))?.html).toContain("is a\n<code>RequestFor</code>, the reply");
  });

  it("leaves a syntax error to the bundler, and accepts an empty file", () => {
    expect(messages("missing(;")).toEqual([]);
    expect(queries.findProblems(createProject(id, { ...starter, "notes.ts": "" }))).toEqual([]);
  });

  it("suggests members and string literals", () => {
    expect(names("this.ctx.‸")).toEqual(expect.arrayContaining(["send", "setTimer", "decide"]));
    expect(names('_message.vote === "‸"')?.sort()).toEqual(["no", "yes"]);
  });

  it("imports names only from modules that a submission may import", () => {
    const { items } = queries.suggest(...write("‸"))!;
    const modules = new Set(items.flatMap(({ importFrom }) => importFrom ?? []));
    expect([...modules].filter((name) => !name.startsWith("#given/")).sort()).toEqual([
      "./participant.ts",
      "@workbook/harness",
    ]);
    const canonical = items.find(({ name }) => name === "canonical")!;
    expect(queries.describeSuggestion(...write("‸"), canonical)?.imports).toMatchObject([
      { insert: expect.stringContaining("canonical") },
    ]);
  });

  it("marks the current parameter of a call", () => {
    const { code } = queries.describeCall(...write('this.ctx.send("p1", ‸)'))!;
    expect(code.filter(({ kind }) => kind === "activeParameter")).toMatchObject([
      { text: expect.stringMatching(/^message: /) },
    ]);
  });

  it("renders a doc comment, without its HTML, links and images", () => {
    const comment = "/** `a` {@link Coordinator} <img src=x> [b](https://b.test) ![c](c.png)\n@param n a *count* */";
    const { html } = queries.describe(...write(`\n${comment}\nfunction f(n: number) {}\n‸f(1);`))!;
    expect(html).toBe(
      "<p><code>a</code> <code>Coordinator</code> &lt;img src=x&gt; b !c</p>\n<p><code>n</code> a <em>count</em></p>\n",
    );
  });

  it.each([
    ["type A = ‸Vote;", `exercises/${id}/given/messages.ts Vote`],
    ["declare const c: Coordinator; c.ctx.‸send;", "packages/harness/src/nodes/context.ts Context.send"],
  ])("names the declaration behind %s as the API reference does", (code, declaration) => {
    expect(queries.describe(...write(`\n${code}`))!.declarations).toContain(declaration);
  });

  it("knows the matchers of a learner's tests", () => {
    const test = firstTest(root, id);
    const check = (text: string) =>
      queries.findProblems(createProject(id, starter, { ...read(id, "test"), "mine.test.ts": text }));
    expect(check(test)).toEqual([]);
    expect(check(test.replace("toHold", "toHolt"))).toMatchObject([{ path: "test/mine.test.ts" }]);
  });
});
