/** `new`: creates an exercise and its solution, ready to be filled in. It never changes existing files. */

import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { formatJson } from "@workbook/course/internal/json";
import { Command } from "commander";
import { root } from "../installation.ts";

export function newCommand(): Command {
  return new Command("new")
    .description("Create a new exercise and its solution.")
    .argument("<NN-name>", "two digits and a name in kebab case, such as 20-two-generals")
    .action(create);
}

function create(id: string): void {
  if (!/^\d\d-[a-z0-9]+(-[a-z0-9]+)*$/.test(id))
    throw new Error(`"${id}" isn't a valid exercise name; use two digits and a name, such as 20-two-generals`);
  const folders = [`exercises/${id}`, `solutions/${id}`];
  for (const folder of folders)
    if (existsSync(join(root, folder))) throw new Error(`${folder} already exists; nothing was changed`);
  writeAllOrNone(
    folders.map((folder) => join(root, folder)),
    scaffold(id).map(([file, text]) => [join(root, file), text]),
  );
  process.stdout.write(
    `Created exercises/${id} and solutions/${id}.\nNow run npm install, then npm run grade -- ${id.slice(0, 2)} --solution\n`,
  );
}

/** Writes all of the files or, if the disk fills up, none: half an exercise would break every command. */
export function writeAllOrNone(folders: readonly string[], files: readonly File[]): void {
  try {
    for (const [file, text] of files) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    }
  } catch (error) {
    for (const folder of folders) rmSync(folder, { recursive: true, force: true });
    throw error;
  }
}

type File = readonly [path: string, text: string];

/** The files of the smallest gradable exercise and its solution, by path from the root. */
export function scaffold(id: string): File[] {
  return [...exerciseFiles(id), ...solutionFiles(id)];
}

function exerciseFiles(id: string): File[] {
  const at = (path: string) => `exercises/${id}/${path}`;
  const imports = { "#submission/*": "./src/*", "#given/*": "./given/*" };
  return [
    [at("package.json"), manifestJson(`@workbook/${id}`, imports, exerciseScripts(id), exerciseExports)],
    [at("tsconfig.json"), tsconfig(["given", "src", "test", "grading"])],
    [at("vitest.config.ts"), vitestConfig],
    [at("exercise.json"), exerciseJson(id)],
    [at("hints.json"), hintsJson(id)],
    [at("README.md"), lessonText(id)],
    [at("given/messages.ts"), messagesSource],
    [at("given/cluster.ts"), clusterSource(id)],
    [at("given/labels.json"), labelsJson],
    [at("starter/node.ts"), nodeSource('todo("1a: what do you say first?");', "type Context, todo")],
    [at("src/.gitkeep"), ""],
    [at("test/visible.test.ts"), requirementSource("greeted", 60, "none")],
    [at("grading/hidden.test.ts"), requirementSource("greeted-late", 40, "{ ...none, timeouts: 1 }")],
  ];
}

function solutionFiles(id: string): File[] {
  const at = (path: string) => `solutions/${id}/${path}`;
  const imports = { "#submission/*": "./src/*", "#reference/*": "./src/*", "#given/*": `@workbook/${id}/given/*` };
  const dependencies = { [`@workbook/${id}`]: "0.1.0" };
  const notes = `# Notes on ${id}\n\n**Why this design.**\n\n**Other designs.**\n\n## Answers to the lesson's questions\n`;
  return [
    [at("package.json"), manifestJson(`@workbook/solution-${id}`, imports, proveScript, undefined, dependencies)],
    [at("tsconfig.json"), tsconfig(["src", "variants"])],
    [at("NOTES.md"), notes],
    [at("src/node.ts"), nodeSource('this.ctx.emit("hello");', "type Context")],
    [at("QUESTIONS.md"), questions],
    [at("mutants.diff"), mutantsDiff(id)],
  ];
}

const exerciseExports = { "./given/*": "./given/*", "./starter/*": "./starter/*" };

const exerciseScripts = (id: string) => ({
  test: "vitest run",
  dev: "vitest",
  typecheck: "tsc -p .",
  grade: `run-source ../../packages/workbook/src/main.ts grade ${id.slice(0, 2)}`,
});

/** The launcher replaces this expression wherever it appears in a source file, even in a string, so it's written in parts. */
const ownUrl = ["import", "meta", "url"].join(".");

const vitestConfig = `/** Makes this exercise a Vitest project: \`npm test\` here runs its requirements against \`src/\`. */
import { defineExercise } from "@workbook/course/vitest";

export default defineExercise(${ownUrl});
`;

const questions = `# Questions for students

For each known bug in \`mutants.diff\`, here is a question that helps a student find that bug in their own code.

- \`greets-twice\`: How often does your node greet the world?
`;

const proveScript = {
  prove: "run-source ../../packages/tools/src/tasks/prove-exercise.ts",
  "prove-rest": "run-source ../../packages/tools/src/tasks/prove-exercise.ts rest",
  "prove-variants": "run-source ../../packages/tools/src/tasks/prove-exercise.ts variants",
};

function manifestJson(
  name: string,
  imports: Record<string, string>,
  ownScripts: Record<string, string>,
  exports?: Record<string, string>,
  dependencies: Record<string, string> = { "@workbook/properties": "0.1.0" },
): string {
  const allDependencies = { ...dependencies, "@workbook/grading": "0.1.0", "@workbook/harness": "0.1.0" };
  const sortedDependencies = Object.fromEntries(Object.entries(allDependencies).sort(([a], [b]) => (a < b ? -1 : 1)));
  const head = { name, version: "0.1.0", private: true, license: "MIT", type: "module", imports };
  return formatJson({
    ...head,
    ...(exports ? { exports } : {}),
    scripts: { check: "tsc -p .", ...ownScripts },
    dependencies: sortedDependencies,
    ...(exports ? { devDependencies: exerciseDevDependencies() } : {}),
  });
}

/** What an exercise's tests and its Vitest configuration import. */
function exerciseDevDependencies(): Record<string, string | undefined> {
  const { dependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  return { "@workbook/course": "0.1.0", vitest: dependencies.vitest };
}

function tsconfig(include: readonly string[]): string {
  return formatJson({ extends: "../../tsconfig.base.json", compilerOptions: { types: ["node"] }, include });
}

function exerciseJson(id: string): string {
  return formatJson({
    id,
    title: id.slice(3).replaceAll("-", " "),
    subtrack: "Two-Phase Commit",
    concepts: ["2PC"],
    prerequisites: [],
    papers: [],
    minutes: 30,
    expectedLines: 10,
  });
}

function hintsJson(id: string): string {
  const hint = (name: string) => ({ name, levels: ["A question?", "A direction.", "The line."] });
  return formatJson({
    for: `npm run hint -- ${id.slice(0, 2)}, which shows one level at a time. Reading this file spoils the answers`,
    hints: [hint("first"), hint("second"), hint("third")],
  });
}

/** The sections of every lesson, in order, with the text that they start out with. */
const sections: readonly (readonly [title: string, text?: string])[] = [
  ["Your task"],
  ["A run that goes wrong"],
  ["The rules"],
  ["The messages"],
  ["What's fixed and what's up to you"],
  [
    "How your code is checked",
    "[Writing nodes](../../docs/WRITING-NODES.md) explains `ctx`, the faults, and how exhaustive search differs from fuzzing.",
  ],
  ["Questions to think about"],
  ["What real systems do"],
  ["Further reading"],
];

function lessonText(id: string): string {
  const parts = sections.map(([title, text]) => `## ${title}\n${text ? `\n${text}\n` : ""}`);
  return `# ${id.slice(3).replaceAll("-", " ")}\n\n${parts.join("\n")}`;
}

const messagesSource = `/** The messages that the nodes exchange. */

/** A greeting. */
export interface Greeting {
  readonly type: "greeting";
}
`;

const labelsJson = `{
  "messages": {
    "greeting": { "label": "greeting", "noun": "a greeting", "verb": "greets {$to}" }
  },
  "emits": {
    "hello": { "label": "says hello", "verb": "says hello to the world" }
  }
}
`;

function clusterSource(id: string): string {
  return `/** The cluster: its nodes, and their names. */
import { type Context, defineCluster } from "@workbook/harness";
import { Greeter } from "#submission/node.ts";

/** One node. */
export const greeting = defineCluster("${id.slice(3)}", (_: Record<string, never>) => ({
  nodes: { greeter: (ctx: Context) => new Greeter(ctx) },
  inFlightCap: 4,
}));
`;
}

function nodeSource(body: string, imports: string): string {
  return `/** A node that greets the world once. */
import ${imports.startsWith("type") && !imports.includes(",") ? "type { Context }" : `{ ${imports} }`} from "@workbook/harness";

/** Greets the world. */
export class Greeter {
  readonly ctx: Context;

  constructor(ctx: Context) {
    this.ctx = ctx;
  }

  onStart(): void {
    ${body}
  }
}
`;
}

function requirementSource(id: string, points: number, faults: string): string {
  return `/** The requirements. Use \`explore\` to check every schedule, and \`fuzz\` to sample those of a larger cluster. */
import { requirement } from "@workbook/grading";
import { none, sometimes } from "@workbook/harness";
import { effect, noEffectTwice } from "@workbook/properties";
import { expect } from "vitest";
import { greeting } from "#given/cluster.ts";

requirement("the world is greeted once", { id: "${id}", points: ${points}, hint: "first" }, async ({ explore }) => {
  const result = await explore(greeting({}), {
    network: "multiset",
    faults: ${faults},
    always: [noEffectTwice],
    sometimes: [effect(sometimes, "a greeting", "greeter", "hello")],
  });
  expect(result).toHold();
});
`;
}

function mutantsDiff(id: string): string {
  return `# The bugs that the grader must find, as edits of src/. docs/HACKING.md explains how to write one.

greets-twice: greets the world a second time, just in case
fails greeted: ${id.slice(3)}; multiset
@@ node.ts onStart
+    this.ctx.emit("hello");
`;
}
