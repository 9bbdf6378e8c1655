/** Keeps learner code out of the grader's process: there, `#submission/…` resolves to a stub of the imported names. */
import { basename, join } from "node:path";
import { type Program, parse } from "acorn";
import { type Plugin, transformSync } from "esbuild";
import { listNames } from "./file-names.ts";
import { isFolder, readSource, sourcesIn, workFolder } from "./target.ts";

/** An esbuild plugin that resolves `#submission/…` to stubs. */
export function placeholders(): Plugin {
  const { resolveId, load } = submissionStubs();
  const namespace = "placeholder";
  return {
    name: "placeholders",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^#submission\// }, ({ path, importer }) => {
        const id = resolveId(path, importer);
        // Vite prefixes the ids of virtual modules with a null byte, which can't be in a path.
        return id === undefined ? undefined : { path: id.slice(1), namespace };
      });
      const loadStub = (path: string) => load.call(undefined, `\0${path}`) ?? "";
      onLoad({ filter: /.*/, namespace }, ({ path }) => ({ contents: loadStub(path), loader: "js" }));
    },
  };
}

/** The part of Vite's plugin interface that is used here. */
interface StubPlugin {
  readonly name: string;
  readonly enforce: "pre";
  resolveId(source: string, importer?: string): string | undefined;
  load(this: { addWatchFile?: (file: string) => void } | undefined, id: string): string | undefined;
}

const prefix = "\0submission-stub:";

/**
 * A Vite plugin that resolves `#submission/…` to stubs, and reruns the importing tests when a file of the submission
 * changes.
 *
 * @param folders the folders of an exercise's other submissions, besides its own `src`
 */
export function submissionStubs(folders: (exerciseId: string) => readonly string[] = () => []): StubPlugin {
  return {
    name: "submission-stubs",
    enforce: "pre",
    resolveId(source, importer) {
      if (!source.startsWith("#submission/") || importer === undefined) return undefined;
      const file = importer.replace(/[?#].*$/, "");
      return `${prefix}${JSON.stringify([source, findExercise(file), file])}`;
    },
    load(id) {
      if (!id.startsWith(prefix)) return undefined;
      const [source, exercise, importer] = JSON.parse(id.slice(prefix.length)) as [string, string, string];

      // Watch every file, because the imported module may import the others.
      const exerciseId = basename(exercise);
      const watchedFolders = this?.addWatchFile
        ? [workFolder(join(exercise, "..", ".."), exerciseId), ...folders(exerciseId)]
        : [];
      for (const folder of watchedFolders.filter(isFolder))
        for (const path of sourcesIn(folder)) this?.addWatchFile?.(join(folder, path));

      const files = [...new Set([...listGivenFiles(exercise), importer])];
      return generateStub(new Set(files.flatMap((file) => findImportedNames(file, source))));
    },
  };
}

/** Finds the exercise folder for a file of an exercise or of its solution. */
function findExercise(file: string): string {
  const [, root, id] = /^(.*)[\\/](?:exercises|solutions)[\\/]([^\\/]+)[\\/]/.exec(file) ?? [];
  if (root === undefined || id === undefined) throw new Error(`${file} doesn't belong to an exercise`);
  return join(root, "exercises", id);
}

function listGivenFiles(exercise: string): string[] {
  const folder = join(exercise, "given");
  if (!isFolder(folder)) return [];
  const names = listNames(folder).filter((name) => name.endsWith(".ts"));
  return names.map((name) => join(folder, name));
}

/** Finds the names that a file imports from a module, ignoring types. */
function findImportedNames(file: string, source: string): string[] {
  const text = readSource(file);
  if (!text.includes(source)) return [];

  const names: string[] = [];
  for (const statement of parseCached(file, text).body) {
    if (statement.type !== "ImportDeclaration" && statement.type !== "ExportNamedDeclaration") continue;
    if (statement.source?.value !== source) continue;

    for (const specifier of statement.specifiers) {
      if (specifier.type === "ImportDefaultSpecifier") names.push("default");
      if (specifier.type === "ImportSpecifier") names.push(specifierName(specifier.imported));
      if (specifier.type === "ExportSpecifier") names.push(specifierName(specifier.local));
    }
  }
  return names;
}

/** A parse cache. Each file is needed once for every module of the submission that a test imports. */
const parseCache = new Map<string, { readonly text: string; readonly program: Program }>();

function parseCached(file: string, text: string): Program {
  const cached = parseCache.get(file);
  if (cached?.text === text) return cached.program;

  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  const { code } = transformSync(text, { loader: "ts", target: "es2023", logLevel: "silent", tsconfigRaw });
  const program = parse(code, { ecmaVersion: "latest", sourceType: "module" });
  parseCache.set(file, { text, program });
  return program;
}

function specifierName(node: { type: "Identifier"; name: string } | { type: "Literal"; value?: unknown }): string {
  return node.type === "Identifier" ? node.name : String(node.value);
}

/** Generates stubs that can be referenced and extended, but not called or constructed. */
function generateStub(names: ReadonlySet<string>): string {
  const placeholders = [...names].map((name, index) => {
    const body = `throw new Error(${JSON.stringify(`${name} is a placeholder: a submission runs only in an executor`)})`;
    return `function stub${index}() { ${body}; }\nexport { stub${index} as ${JSON.stringify(name)} };`;
  });
  return `${placeholders.join("\n")}\nexport {};\n`;
}
