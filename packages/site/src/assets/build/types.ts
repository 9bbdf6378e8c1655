/**
 * Collects the files that TypeScript reads in an exercise, by following imports, for the editor's language service.
 * They keep their paths in the course, so imports resolve in the page as they do on disk.
 */
import { existsSync, readFileSync } from "node:fs";
import { sourcesIn } from "@workbook/grading";
import { dirname, join } from "pathe";
import ts from "typescript";
import { packageNames } from "../../grader-worker/package-names.ts";
import { libFolder, type TypeFiles } from "../../workbench/language/protocol.ts";

/** In the page, these packages have only what the grader's worker provides. */
const standIns: TypeFiles = {
  "/node_modules/@workbook/checker/src/index.ts": 'export * from "./properties.ts";',
  "/node_modules/@workbook/grading/src/index.ts": 'export * from "@workbook/grading-core";',
  "/node_modules/vitest/dist/index.d.ts": `
    import type { ExpectStatic } from "@vitest/expect";
    import type { ExplorationMatchers } from "@workbook/grading-core";
    declare module "@vitest/expect" {
      interface Matchers<T> extends ExplorationMatchers<T> {}
    }
    export declare const expect: ExpectStatic;`,
};

/** Of an exercise, only `given` is followed: `src` is the code of whoever builds the site, and `grading` is hidden. */
const privateFile = /^\/(exercises|node_modules\/@workbook)\/\d\d-[^/]+\/(?!given\/)/;

/**
 * The asset `shared` is for all exercises, and `tests` is for all learners' own tests. Each exercise's asset has its
 * configuration, and whatever else it imports. The exercise's own files come from the editor.
 */
export function collectTypes(root: string, ids: readonly string[]): Record<string, TypeFiles> {
  const graph = new ImportGraph(root, `/exercises/${ids[0]}`);
  const shared = graph.collect([...graph.globals, graph.findPackage("@workbook/harness")]);
  const testPackages = [...packageNames, "@workbook/checker"].map((name) => graph.findPackage(name));
  const tests = omit(graph.collect(testPackages), shared);

  const byExercise = ids.map((id) => {
    const folder = `/exercises/${id}`;
    const importedBy = (part: string) =>
      graph.collect(sourcesIn(join(root, folder, part)).map((path) => `${folder}/${part}/${path}`));
    const imported = { ...omit(importedBy("test"), tests), ...importedBy("given") };
    const outside = Object.entries(omit(imported, shared)).filter(([path]) => !path.startsWith(`${folder}/`));
    const settings = [`${folder}/package.json`, `${folder}/tsconfig.json`, "/tsconfig.base.json"];
    return [id, Object.fromEntries([...outside, ...settings.map((path) => [path, graph.read(path)])])];
  });

  return { shared, tests, ...Object.fromEntries(byExercise) };
}

function omit(files: TypeFiles, others: TypeFiles): TypeFiles {
  return Object.fromEntries(Object.entries(files).filter(([path]) => !(path in others)));
}

/** Which files a file needs. All paths are virtual: they start at the course's root, and don't follow links. */
class ImportGraph {
  private readonly root: string;
  private readonly exerciseFolder: string;
  private readonly options: ts.CompilerOptions;
  private readonly host: ts.ModuleResolutionHost;
  private readonly cache: ts.ModuleResolutionCache;
  private readonly imports = new Map<string, readonly string[]>();

  constructor(root: string, exerciseFolder: string) {
    this.root = root;
    this.exerciseFolder = exerciseFolder;
    const fileExists = (path: string) => ts.sys.fileExists(join(root, path));
    this.host = { fileExists, readFile: (path) => this.read(path), getCurrentDirectory: () => "/" };

    const configHost = { ...this.host, readDirectory: () => [], useCaseSensitiveFileNames: true };
    const { config } = ts.readConfigFile(`${exerciseFolder}/tsconfig.json`, this.host.readFile);
    this.options = ts.parseJsonConfigFileContent(config, configHost, exerciseFolder).options;
    this.cache = ts.createModuleResolutionCache("/", (path) => path, this.options);
  }

  /** The files that the options `lib` and `types` name. */
  get globals(): string[] {
    const { lib = [], types = [] } = this.options;
    const from = `${this.exerciseFolder}/tsconfig.json`;
    return [...lib.map((name) => `${libFolder}/${name}`), ...types.flatMap((name) => this.resolveTypes(name, from))];
  }

  findPackage(name: string): string {
    return this.resolveModule(name, `${this.exerciseFolder}/package.json`)[0]!;
  }

  read(path: string): string {
    return standIns[path] ?? readFileSync(join(this.root, path), "utf8");
  }

  /** These files, all that they need, and the manifests of their packages. */
  collect(entries: readonly string[]): TypeFiles {
    const paths = new Set(entries);
    for (const path of paths) for (const imported of this.listImports(path)) paths.add(imported);

    const folders = new Set([...paths].map((path) => dirname(path)));
    for (const folder of folders) folders.add(dirname(folder));

    const manifests = [...folders]
      .map((folder) => join(folder, "package.json"))
      .filter((path) => path !== "/package.json" && existsSync(join(this.root, path)));
    return Object.fromEntries([...paths, ...manifests].map((path) => [path, this.read(path)]));
  }

  private listImports(path: string): readonly string[] {
    if (!this.imports.has(path)) {
      const found = ts.preProcessFile(this.read(path));
      const paths = [
        ...found.importedFiles.flatMap(({ fileName }) => this.resolveModule(fileName, path)),
        ...found.referencedFiles.map(({ fileName }) => join(dirname(path), fileName)),
        ...found.typeReferenceDirectives.flatMap(({ fileName }) => this.resolveTypes(fileName, path)),
        ...found.libReferenceDirectives.map(({ fileName }) => `${libFolder}/lib.${fileName}.d.ts`),
      ];

      this.imports.set(
        path,
        paths.filter((imported) => /\.([cm]?ts|json)$/.test(imported) && !privateFile.test(imported)),
      );
    }
    return this.imports.get(path)!;
  }

  private resolveModule(name: string, from: string): string[] {
    const mode = from.endsWith(".cts") ? ts.ModuleKind.CommonJS : ts.ModuleKind.ESNext;
    const { resolvedModule } = ts.resolveModuleName(name, from, this.options, this.host, this.cache, undefined, mode);
    return resolvedModule ? [resolvedModule.resolvedFileName] : [];
  }

  private resolveTypes(name: string, from: string): string[] {
    const { resolvedTypeReferenceDirective: found } = ts.resolveTypeReferenceDirective(
      name,
      from,
      this.options,
      this.host,
    );
    return found?.resolvedFileName ? [found.resolvedFileName] : [];
  }
}
