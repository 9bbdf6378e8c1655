/**
 * The files that `init` writes to a learner's folder: those that learners read and edit, adapted to the folder.
 * Everything else stays in the installed package.
 */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createSharedScripts, sharedCommands } from "../exercise-scripts.ts";
import { formatJson } from "../json.ts";
import { adaptExamples } from "../pages/examples.ts";
import { dropInstructorSections } from "../pages/instructor-sections.ts";
import { type Files, listCourseFiles, listExercises, withStarters } from "../update/files.ts";

/** The name of the installed package. */
export const packageName = "distributed-transactions-workbook";

/** The commands that get an npm script, because the workbook's messages refer to them that way. */
const commands: readonly string[] = [...sharedCommands, "grade", "check"];

/** The scripts in the folder's `package.json`. */
export const scripts: Readonly<Record<string, string>> = {
  ...Object.fromEntries(commands.map((command) => [command, `workbook ${command}`])),
  test: "vitest run",
  dev: "workbook start",
  typecheck: "workbook check",
  build: "workbook check",
};

/**
 * Each exercise is a workspace, so that `npm test -w` finds it, and so that it can import the given files of another
 * one.
 */
export const workspaces: readonly string[] = ["exercises/*"];

/** The module that `vitest.config.ts` files import, as the installed package has it. */
const vitestEntry = `${packageName}/packages/course/src/vitest/index.js`;

const courseConfig = `/** Each exercise is a Vitest project: \`npm test -- 01\` tests your code for exercise 01. */
import { defineCourse } from "${vitestEntry}";

export default defineCourse();
`;

/** TypeDoc's default output folder is `docs/`, which it would empty first. In an exercise, the tsconfig redirects it. */
const typedocConfigPaths = ["typedoc.config.js", "docs/typedoc.config.js"];
const typedocConfig = `/** Stops \`npx typedoc\`, which would otherwise replace the folder \`docs/\`. */
console.error("Your course comes with its API reference, so there's nothing to generate. To read it, run: npm start");
process.exit(1);
`;

/** The files of an exercise that are copied unchanged. `src/` comes from the starter. */
const exerciseFile = /^exercises\/[^/]+\/((README\.md|tsconfig\.json)$|(pictures|given|test|src)\/)/;

/** The pages that lessons link to. The rest are for instructors and maintainers. */
const pagePattern =
  /^docs\/(?!(ARCHITECTURE|DEPENDENCIES|HACKING|README|TEACHING|UPGRADING|index|instructors)\.md$)[^/]+\.md$/;

/** Those pages' screenshots, the first chapter's pictures, and those of exercises that the edition leaves out. */
const pagePicture = /^docs\/pictures\/(editor\.png$|vitest-ui\.png$|first-chapter\/|\d\d-)/;

/** The remaining files, each with the function that adapts it. */
const rewriters: readonly (readonly [path: RegExp, rewrite: (text: string, path: string, course: Files) => string])[] =
  [
    [/^README\.md$/, (_text, _path, course) => folderReadme(listExercises(course))],
    [/^docs\/(README|UPGRADING)\.md$/, dropInstructorSections],
    [/^exercises\/README\.md$/, (text) => text],
    [/^tsconfig\.base\.json$/, rewriteTsconfig],
    [/^\.vscode\/launch\.json$/, (text) => text.replaceAll("/packages/", `/node_modules/${packageName}/packages/`)],
    [/^\.vscode\/(extensions|settings)\.json$/, (text) => text],
    [/^vitest\.config\.ts$/, () => courseConfig],
    [/^exercises\/[^/]+\/package\.json$/, rewriteExerciseManifest],
    [/^exercises\/[^/]+\/vitest\.config\.ts$/, (text) => text.replace("@workbook/course/vitest", vitestEntry)],
  ];

/** Selects and adapts the course's files for a learner's folder. */
export function learnerFiles(course: Files): Files {
  const files = [...withStarters(course)].flatMap(([path, read]): [string, () => Buffer][] => {
    if (exerciseFile.test(path) || pagePattern.test(path) || pagePicture.test(path)) return [[path, read]];
    const rewrite = rewriters.find(([pattern]) => pattern.test(path))?.[1];
    return rewrite ? [[path, () => Buffer.from(rewrite(read().toString("utf8"), path, course))]] : [];
  });
  const typedocGuards = typedocConfigPaths.map((path) => [path, () => Buffer.from(typedocConfig)] as const);
  return new Map([...files, ...typedocGuards]);
}

function folderReadme(ids: readonly string[]): string {
  const start = ids.includes("00-warm-up")
    ? "[the warm-up](exercises/00-warm-up/README.md)"
    : "the first one in [the course](docs/COURSE.md)";
  const readme = `# Distributed transactions: your course

Run \`npm start\` to open the dashboard. It shows your progress and what to do next, and starts the course site.

- [\`exercises/\`](exercises/README.md) has one folder per exercise. Start with ${start}.
- Write your code in the exercise's \`src/\` folder. [Writing nodes](docs/WRITING-NODES.md) explains what it can call.

| command | what it does |
| --- | --- |
| \`npm run grade -- 01 --watch\` | Grades your code for exercise 01 whenever you save. |
| \`npm test -- 01\` | Tests it with Vitest. |
| \`npm run hint -- 01 voters\` | Shows the hint that a failure names. |
| \`npm run replay -- 01 repeated-vote\` | Replays a failing run step by step. |
| \`npm run status\` | Shows your progress in each track, and what failed last. |
| \`npm run help\` | Lists the commands. |

For a command's options, run \`npm run help COMMAND\`. Your progress is stored only in \`.workbook/progress.json\`.

[The index](docs/README.md) lists all pages, including [the glossary](docs/GLOSSARY.md).
`;
  return adaptExamples(readme, ids);
}

/** Adds `paths` to the tsconfig, so that editors find the course's packages in node_modules. */
function rewriteTsconfig(text: string): string {
  const settings = JSON.parse(text) as { compilerOptions: object };
  const packages = `./node_modules/${packageName}/packages`;
  // In a learner's edition, the `protocols` package is minified, so it has an `index.d.ts` but no `index.ts`.
  const paths = {
    "@workbook/*": [`${packages}/*/src/index.ts`, `${packages}/*/src/index.d.ts`],
    "@workbook/grading/internal/function-tests": [`${packages}/grading/src/function-tests.ts`],
    "@workbook/properties/internal/anomalies": [`${packages}/properties/src/isolation/report.ts`],
  };
  return formatJson({ ...settings, compilerOptions: { ...settings.compilerOptions, paths } });
}

/**
 * Rewrites an exercise's package.json: drops the workspace dependencies, which no registry has, and runs the installed
 * programs.
 */
function rewriteExerciseManifest(text: string, path: string): string {
  const { name, description, type, imports, scripts } = JSON.parse(text) as ExerciseManifest;
  const packagesPath = `../../node_modules/${packageName}/packages`;
  const programs = Object.entries(scripts).flatMap(([command, script]) => {
    const program = /^run-source \.\.\/\.\.\/packages(\/.*)$/.exec(script)?.[1];
    return program ? [[command, `node ${packagesPath}/launcher/run.cjs ${packagesPath}${program}`]] : [];
  });
  const number = path.split("/")[1]!.slice(0, 2);
  const standardScripts = { test: "vitest run", dev: "vitest" };
  const workbookScripts = { typecheck: `workbook check ${number}`, grade: `workbook grade ${number}` };
  return formatJson({
    name,
    private: true,
    description,
    type,
    imports,
    scripts: {
      ...standardScripts,
      ...Object.fromEntries(programs),
      ...workbookScripts,
      ...createSharedScripts("workbook"),
    },
  });
}

interface ExerciseManifest extends Readonly<Record<string, unknown>> {
  readonly scripts: Readonly<Record<string, string>>;
}

/** Without this, npm 12 warns about install scripts on every `npm install`. */
const npmrc = `; None of the course's packages needs its install scripts.
ignore-scripts=true
audit=false
fund=false
`;

/** The package of the course, as the learner's `package.json` has it. */
export interface CoursePackage {
  /** A version, or the vendored tarball: `file:course/….tgz`. */
  readonly dependency: string;
  /** The repository that updates come from, if any. */
  readonly origin?: string | undefined;
}

/**
 * Writes everything except node_modules. `package.json` comes last, so its presence means that the folder is complete.
 */
export function writeLearnerFolder(root: string, folder: string, name: string, coursePackage: CoursePackage): void {
  const { dependency, origin } = coursePackage;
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
    ...learnerFiles(listCourseFiles(root, { skipsWork: true })),
    [".gitignore", () => Buffer.from("node_modules/\n.workbook/\n*.log\n.DS_Store\n._*\nThumbs.db\ndesktop.ini\n")],
    [".npmrc", () => Buffer.from(npmrc)],
    ["package.json", () => Buffer.from(formatJson(manifest))],
  ]);
  for (const [path, read] of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), read());
  }
}
