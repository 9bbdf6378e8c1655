/**
 * A learner's folder, as `init` writes it. It has the files of the course that learners read and change, in the form that fits the folder.
 * All others stay in the installed package.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Files, filesBelow, withStarters } from "../update/files.ts";

/** The name of the installed package. */
export const packageName = "distributed-transactions-workbook";

/** The commands of the folder, which the workbook's messages name. */
const commands: readonly string[] = [
  ...["start", "grade", "check", "hint", "replay", "status", "diff", "reset", "pack", "update", "doctor", "help"],
  ...["cluster", "hunt", "postgres", "postgres-2pc"],
];

/** The same as scripts for the folder's `package.json`. */
export const scripts: Readonly<Record<string, string>> = {
  ...Object.fromEntries(commands.map((command) => [command, `workbook ${command}`])),
  test: "vitest run",
  dev: "workbook start",
  typecheck: "workbook check",
  build: "workbook check",
};

/** Each exercise is a workspace, so that `npm test -w` finds it, and so that it can import the given files of another one. */
export const workspaces: readonly string[] = ["exercises/*"];

/** The module that `vitest.config.ts` files import, as the installed package has it. */
const vitestEntry = `${packageName}/packages/workbook/src/vitest/index.js`;

const courseConfig = `/** Each exercise is a Vitest project: \`npm test -- 01\` tests your code of exercise 01. */
import { defineCourse } from "${vitestEntry}";

export default defineCourse();
`;

/** The parts of a task in the learner's folder. `src/` is made from the starter. */
const partOfTask = /^exercises\/[^/]+\/((README\.md|tsconfig\.json)$|(pictures|given|test|src)\/)/;

/** The pages to which lessons lead. Others tell of the workbook itself, whose sources the folder does not have. */
const page = /^docs\/(?!(ARCHITECTURE|DEPENDENCIES|HACKING|engine|index|instructors)\.md$)[^/]+\.md$/;

/** Other files outside the tasks, and their form in the learner's folder. */
const rewritten: readonly (readonly [path: RegExp, rewrite: (text: string, path: string) => string])[] = [
  [/^README\.md$/, folderReadme],
  [/^\.ignore$/, (text) => text],
  [/^tsconfig\.base\.json$/, typeSettings],
  [/^\.vscode\/launch\.json$/, (text) => text.replaceAll("/packages/", `/node_modules/${packageName}/packages/`)],
  [/^\.vscode\/(extensions|settings)\.json$/, (text) => text],
  [/^vitest\.config\.ts$/, () => courseConfig],
  [/^exercises\/[^/]+\/package\.json$/, taskManifest],
  [/^exercises\/[^/]+\/vitest\.config\.ts$/, (text) => text.replace("@workbook/workbook/vitest", vitestEntry)],
];

/** The files for a learner's folder, of all files of a course. */
export function learnerFiles(course: Files): Files {
  const files = [...withStarters(course)].flatMap(([path, read]): [string, () => Buffer][] => {
    if (partOfTask.test(path) || page.test(path)) return [[path, read]];
    const rewrite = rewritten.find(([pattern]) => pattern.test(path))?.[1];
    return rewrite ? [[path, () => Buffer.from(rewrite(read().toString("utf8"), path))]] : [];
  });
  return new Map(files);
}

/** A row of a table of commands, with the command's name. */
const commandRow = /^\| `npm (?:run |(?=test))(?<name>[\w-]+).*\|$/;
/** A row of a table of pages, with the page's path. */
const pageRow = /^\| \[[^\]]+\]\((?<name>[^)]+)\).*\|$/;

/**
 * Writes the README of a learner's folder.
 *
 * @param course the course's own README, whose tables of commands and pages are the source of this one
 */
function folderReadme(course: string): string {
  const rows = (row: RegExp, isThere: (name: string) => boolean) =>
    course
      .split("\n")
      .filter((line) => isThere(row.exec(line)?.groups?.["name"] ?? ""))
      .join("\n");
  return `# Distributed transactions: your course

\`npm start\` opens your desk. It shows where you stand and what to do next, and opens the course site.

- \`exercises/\` has one folder for each task. Begin with [the warm-up](exercises/00-warm-up/README.md).
- Write your code in the folder \`src/\` of a task.

| command | does |
| --- | --- |
${rows(commandRow, (name) => name in scripts)}

Each command explains itself with \`--help\`. Your progress is kept in \`.workbook/progress.json\`, and nowhere else.

| page | has |
| --- | --- |
${rows(pageRow, (path) => page.test(path))}
`;
}

/** The settings for editors. They find the course's packages where npm has put them. */
function typeSettings(text: string): string {
  const settings = JSON.parse(text) as { compilerOptions: object };
  const sources = `./node_modules/${packageName}/packages/*/src/index`;
  // A learner's edition has the declarations of one package, and not its sources.
  const paths = { "@workbook/*": [`${sources}.ts`, `${sources}.d.ts`] };
  return toText({ compilerOptions: { ...settings.compilerOptions, paths } });
}

/** The manifest of a task without the course's own packages, which no registry has, and with commands that run the installed programs. */
function taskManifest(text: string, path: string): string {
  const { name, description, type, imports, scripts } = JSON.parse(text) as TaskManifest;
  const installed = `../../node_modules/${packageName}/packages`;
  const programs = Object.entries(scripts).flatMap(([command, script]) => {
    const program = /^run-source \.\.\/\.\.\/packages(\/.*)$/.exec(script)?.[1];
    return program ? [[command, `node ${installed}/launcher/run.cjs ${installed}${program}`]] : [];
  });
  const number = path.split("/")[1]!.slice(0, 2);
  const usual = { test: "vitest run", dev: "vitest", typecheck: `workbook check ${number}` };
  return toText({
    name,
    private: true,
    description,
    type,
    imports,
    scripts: { ...usual, ...Object.fromEntries(programs), grade: `workbook grade ${number}` },
  });
}

interface TaskManifest extends Readonly<Record<string, unknown>> {
  readonly scripts: Readonly<Record<string, string>>;
}

/** A value as the text of a JSON file. */
export function toText(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** npm 12 would warn of the scripts whenever the learner types `npm install`. */
const settingsOfNpm = `; No package of the course needs the scripts that it would run after its installation.
ignore-scripts=true
audit=false
fund=false
`;

/** The package of the course, as the learner's `package.json` has it. */
export interface CoursePackage {
  /** The version or the place of the package: `file:course/….tgz`. */
  readonly dependency: string;
  /** The address from which updates come, if the course came from a repository. */
  readonly origin?: string | undefined;
}

/**
 * Writes the folder, but for the packages. `package.json` is written last, so that a folder with one is complete.
 *
 * @param root the course
 */
export function writeLearnerFolder(
  root: string,
  folder: string,
  name: string,
  { dependency, origin }: CoursePackage,
): void {
  const manifest = {
    name,
    private: true,
    type: "module",
    workspaces,
    scripts,
    dependencies: { [packageName]: dependency },
    ...(origin === undefined ? {} : { workbook: { origin } }),
  };
  const files = new Map([
    ...learnerFiles(filesBelow(root)),
    [".gitignore", () => Buffer.from("node_modules/\n.workbook/\n*.log\n")],
    [".npmrc", () => Buffer.from(settingsOfNpm)],
    ["package.json", () => Buffer.from(toText(manifest))],
  ]);
  for (const [path, read] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), read());
  }
}
