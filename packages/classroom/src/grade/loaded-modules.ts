/**
 * Finds the course's modules that a program loads, by tree shaking whole files: a search through the imports, which
 * follows a re-export only if some module imports its name. It matches text, because a bundler would take seconds. An
 * import in an unknown form uses every name.
 */
import { existsSync, readFileSync } from "node:fs";
import { join, posix, relative } from "node:path";
import { resolveCourseImport } from "@workbook/grading/edition";
import { memoize } from "@workbook/intake/internal";

/** Stands for all exports of a module. */
const everything = "*";
/** A class asks for its graders again and again, so what depends only on a module's text is cached. */
const maxCachedModules = 2_000;

/** A module that another one needs, and the exports that it uses. */
interface Link {
  readonly specifier: string;
  /** Absent for `export *`, which passes on the names that its own module is asked for. */
  readonly names?: readonly string[];
}

interface Manifest {
  readonly exports?: Readonly<Record<string, string | { readonly default?: string }>>;
  readonly dependencies?: object;
}

/** Comments on lines of their own. The examples in them have imports, too. */
const commentLine = /^[ \t]*(\/\/|\/\*\*|\* )(?!.*\*\/.).*\n/gm;
const typeStatement = /^(import|export) type \{[^}]*\} from "[^"]+";\n/gm;
const namedImport = /^(?:import|export) \{([^}]*)\} from "([^"]+)";\n/gm;
const namedExport = /^export \{([^}]*)\} from "([^"]+)";\n/gm;
const starExport = /^export \* from "([^"]+)";\n/gm;
/**
 * Matches any other import, and the path of a script that runs in another process. The lookahead skips prose such as
 * `from "x" to "y"`, in which a word follows the closing quote.
 */
const otherReference = /\b(?:from|import|require|resolve|new URL)\s*\(?\s*["']([^"'\n]+)["'](?! (?!with|assert)\w)/g;

/**
 * Reads every module that the entries load. Third-party packages aren't followed.
 *
 * @param entries paths from the root, whose exports all count as used
 * @param isFollowed false for an import that doesn't count
 * @returns each module's source by its path from the root, with LF line endings, and without imports of types and
 * unused re-exports
 */
export function readLoadedModules(
  root: string,
  entries: readonly string[],
  isFollowed: (importer: string, specifier: string) => boolean = () => true,
): Map<string, string> {
  const resolveImport = createResolver(root);
  const readModule = memoize((path: string) => parseModule(readFileSync(join(root, path), "utf8")));
  const sources = new Map<string, string>();
  const usedNames = new Map<string, ReadonlySet<string>>();
  const pending = new Set<string>();

  const use = (path: string, names: readonly string[]) => {
    const known = usedNames.get(path);
    if (known && (known.has(everything) || names.every((name) => known.has(name)))) return;

    usedNames.set(path, new Set(readModule(path).hasReexports ? [...(known ?? []), ...names] : [everything]));
    pending.add(path);
  };
  for (const path of entries) if (existsSync(join(root, path))) use(path, [everything]);

  // Iterating a Set also visits the items that are added along the way, so a module comes up again when more of its
  // names are used.
  for (const path of pending) {
    pending.delete(path);
    const names = usedNames.get(path) ?? new Set();
    const source = removeUnusedExports(readModule(path).code, names);
    sources.set(path, source);

    for (const link of listLinks(source).filter(({ specifier }) => isFollowed(path, specifier))) {
      const target = resolveImport(path, link.specifier);
      if (target !== undefined) use(target, link.names ?? [...names]);
    }
  }
  return sources;
}

/** The main modules of the workspaces that an exercise depends on. A learner's tests may use all of their exports. */
export function listDependencyEntries(root: string, exercise: string): string[] {
  const manifest = `exercises/${exercise}/package.json`;
  const resolveImport = createResolver(root);
  const { dependencies = {} } = readManifest(join(root, manifest));
  return Object.keys(dependencies).flatMap((name) => resolveImport(manifest, name) ?? []);
}

const parseModule = memoize((text: string) => {
  const code = text.replaceAll("\r\n", "\n").replace(typeStatement, "");
  return { code, hasReexports: code.search(namedExport) >= 0 || code.search(starExport) >= 0 };
}, maxCachedModules);

function removeUnusedExports(source: string, usedNames: ReadonlySet<string>): string {
  if (usedNames.has(everything)) return source;

  return source.replace(namedExport, (_, list: string, specifier: string) => {
    const used = splitNames(list).filter((item) => usedNames.has(item.replace(/.* as /, "")));
    return used.length === 0 ? "" : `export { ${used.join(", ")} } from "${specifier}";\n`;
  });
}

const listLinks = memoize((source: string): Link[] => {
  const code = source.replace(commentLine, "");
  const named = [...code.matchAll(namedImport)].map(([, list = "", specifier = ""]) => ({
    specifier,
    names: splitNames(list).map((item) => item.replace(/ as .*/, "")),
  }));
  const stars = [...code.matchAll(starExport)].map(([, specifier = ""]) => ({ specifier }));

  const rest = code.replace(namedImport, "").replace(starExport, "");
  const others = [...rest.matchAll(otherReference)].map(([, specifier = ""]) => ({ specifier, names: [everything] }));
  return [...named, ...stars, ...others];
}, maxCachedModules);

/** The values in a list such as `a, b as c, type D`. */
function splitNames(list: string): string[] {
  const items = list.replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, "").split(",");
  return items.map((item) => item.trim().replace(/\s+/g, " ")).filter((item) => item && !item.startsWith("type "));
}

/**
 * Returns a function that finds the module that an import names, if it's a file of the course. Its paths are from the
 * root.
 */
function createResolver(root: string): (importer: string, specifier: string) => string | undefined {
  const isModule = memoize((path: string) => /\.[cm]?[jt]s$/.test(path) && existsSync(join(root, path)));
  const findExport = memoize((specifier: string) => {
    const [, name, subpath] = /^@workbook\/([^/]+)(.*)$/.exec(specifier) ?? [];
    const entry = name && readManifest(join(root, "packages", name, "package.json")).exports?.[`.${subpath}`];
    const path = typeof entry === "object" ? entry.default : entry;
    return path ? posix.join(`packages/${name}`, path) : "";
  });

  return (importer, specifier) => {
    const path = specifier.startsWith(".") ? posix.join(importer, "..", specifier) : findExport(specifier);
    if (isModule(path)) return path;

    const file = resolveCourseImport(root, join(root, importer), specifier, []);
    return file && relative(root, file).replaceAll("\\", "/");
  };
}

function readManifest(file: string): Manifest {
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
}
