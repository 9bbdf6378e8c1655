/** House rules on dependencies and workspaces. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { firstOf } from "@workbook/harness/internal";
import { buildSync } from "esbuild";
import { readWorkspaces, type Workspace } from "../tasks/workspaces.ts";
import type { Finding, Project, Rule } from "./rule.ts";

const page = "docs/DEPENDENCIES.md";

export const dependencies: Rule = {
  title: `each dependency is pinned exactly and is explained in ${page}`,
  findings(project) {
    const documentedNames = project.has(page) ? parseFirstColumn(project.text(page)) : [];
    return project.matching(/(^|\/)package\.json$/).flatMap((path) => {
      const { dependencies = {}, devDependencies = {} } = readManifest(project, path);
      // The root's `overrides` choose an exercise's Vitest.
      const isChosenByCourse = (name: string) => name === "vitest" && /^(exercises|solutions)\//.test(path);
      return Object.entries({ ...dependencies, ...devDependencies })
        .filter(([name]) => !name.startsWith("@workbook/") && !isChosenByCourse(name))
        .flatMap(([name, version]): Finding[] => {
          const line = project.lineAt(path, project.text(path).indexOf(`"${name}"`));
          const isPinned = /^(npm:.+@)?\d/.test(version);

          const messages: string[] = [];
          if (!isPinned) messages.push(`"${name}" is not pinned: use an exact version instead of "${version}"`);
          if (!documentedNames.includes(name))
            messages.push(`"${name}" isn't listed in ${page}: add a line that says what it's for`);
          return messages.map((message) => ({ path, line, message }));
        });
    });
  },
};

interface Manifest {
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

function readManifest(project: Project, path: string): Manifest {
  return JSON.parse(project.text(path)) as Manifest;
}

/** The names in the first column of the page's tables; a row may name several. */
function parseFirstColumn(text: string): string[] {
  return [...text.matchAll(/^\|([^|]+)\|/gm)].flatMap(([, cell = ""]) => cell.split(",").map((name) => name.trim()));
}

/**
 * Workspaces whose dependencies learners don't need. Learners do run exercise 15's report from `tools`, but it needs
 * none of them.
 */
const notForLearners = ["classroom", "intake", "site", "tools"].map((name) => `packages/${name}/package.json`);
/** Packages that only a git clone needs, because an installed course comes with its site prebuilt. */
const notInstalled = ["vitepress"];

/**
 * When the course is installed as a package instead of cloned, npm installs only the dependencies in the root's
 * package.json, not those of the workspaces.
 */
export const installedCourse: Rule = {
  title: "package.json lists every runtime dependency of an installed course, at the same version",
  findings(project) {
    const { dependencies: rootDependencies = {} } = readManifest(project, "package.json");
    const manifests = project
      .matching(/^packages\/[^/]+\/package\.json$/)
      .filter((path) => !notForLearners.includes(path));
    return manifests.flatMap((path) =>
      Object.entries(readManifest(project, path).dependencies ?? {}).flatMap(([name, version]): Finding[] => {
        if (name.startsWith("@workbook/") || notInstalled.includes(name) || rootDependencies[name] === version)
          return [];
        const message = `${path} needs ${name} ${version}: add it to "dependencies" here`;
        return [{ path: "package.json", message }];
      }),
    );
  },
};

/** The lock file names no registry, so that packages come from the registry of the user's choice. */
export const lockFile: Rule = {
  title: "the lock file names no registry",
  findings: (project) =>
    project.matching(/^package-lock\.json$/).flatMap((path) =>
      project.lines(path).flatMap((text, index) => {
        const message = "run npm install again with the settings in .npmrc";
        return /"resolved":\s*"[a-z+]+:/.test(text) ? [{ path, line: index + 1, message }] : [];
      }),
    ),
};

export const workspaceTasks: Rule = {
  title: "each workspace has its tasks, and each exercise has a solution",
  findings: ({ root }) =>
    readWorkspaces(root).flatMap((workspace) => {
      const { folder, scripts } = workspace;
      const path = `${folder}/package.json`;
      const missing = requiredScripts(root, workspace).filter((script) => scripts[script] === undefined);
      const solution = folder.replace(/^exercises/, "solutions");
      const lacksSolution = existsSync(join(root, "solutions")) && !existsSync(join(root, solution));
      return [
        ...missing.map((script) => `the "${script}" script is missing; copy it from a similar workspace`),
        ...(lacksSolution ? [`there is no ${solution}`] : []),
      ].map((message) => ({ path, message }));
    }),
};

function requiredScripts(root: string, { folder }: Workspace): string[] {
  const [kind] = folder.split("/");
  const scripts: string[] = [];
  if (existsSync(join(root, folder, "tsconfig.json"))) scripts.push("check");
  if (kind === "packages" && existsSync(join(root, folder, "test"))) scripts.push("test");
  if (kind === "exercises") scripts.push("grade", "test");
  if (kind === "solutions") scripts.push("prove", "prove-rest", "prove-variants");
  return scripts;
}

/**
 * A generated module that holds the script for a run's HTML page. The script is stored as a string, because both
 * Node.js and browsers generate such pages.
 */
export const pageScript = "packages/diagram/src/page-script.ts";

export function buildPageScript(root: string): string {
  const source = join(root, "packages/diagram/src/board/page.ts");
  const options = { bundle: true, minify: true, write: false, format: "esm", target: "es2022" } as const;
  const { outputFiles } = buildSync({ ...options, entryPoints: [source] });
  const script = firstOf(outputFiles).text.trimEnd();
  const hash = createHash("sha256").update(script).digest("base64");
  return `/** The script of a run's page, built from board/page.ts: \`npm run check -- --write\` writes this file. */
export const script: string = ${JSON.stringify(script)};

/** The hash of the script, by which the page's policy allows it. */
export const scriptHash = "sha256-${hash}";
`;
}

export const builtPageScript: Rule = {
  title: `${pageScript} is built from the current source`,
  findings: (project) =>
    project.text(pageScript) === buildPageScript(project.root)
      ? []
      : [{ path: pageScript, message: "run npm run check -- --write to regenerate it" }],
};

export const packageRules: readonly Rule[] = [dependencies, installedCourse, lockFile, workspaceTasks, builtPageScript];
