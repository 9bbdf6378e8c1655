/**
 * A content-addressed cache of esbuild bundles, invalidated by the mtime and size of their inputs. Without bundling, a
 * process would spend seconds resolving, transpiling and loading hundreds of modules. The exports are documented in
 * index.d.ts.
 */
import { createHash, randomUUID } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { removedExercisesPlugin } from "./removed-exercises.js";
import { writeAtomic } from "./write-atomic.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const cache = join(root, "node_modules", ".cache", "workbook", "programs");

export async function programFile(module) {
  const source = fileURLToPath(module);
  const name = basename(source, ".ts");
  const folder = await buildOnce(cache, source, () => buildSources(root, { [name]: source }, cache));
  return join(folder, `${name}.mjs`);
}

export async function buildOnce(cache, key, build) {
  const entryFile = join(cache, `${shortHash(key)}.json`);
  const entry = existsSync(entryFile) ? JSON.parse(readFileSync(entryFile, "utf8")) : undefined;
  // The entry's path is relative, because courses may share a cache through links that don't outlive them.
  const cachedFolder = entry && resolve(cache, entry.folder);
  if (entry && existsSync(cachedFolder) && entry.state === fingerprint(entry.inputs)) return cachedFolder;

  const startedAt = readDiskClock(cache);
  const { folder, inputs } = await build();
  try {
    // Take the fingerprint first: a later save invalidates it, and the check below catches an earlier one.
    const state = fingerprint(inputs);
    if (hasChangedSince(startedAt, inputs, cache)) rmSync(entryFile, { force: true });
    else writeAtomic(entryFile, JSON.stringify({ folder: relative(cache, folder), inputs, state }));
  } catch {
    // On a full or read-only disk, the next process rebuilds.
  }
  return folder;
}

/**
 * True if the build may have read a stale version of one of these files. The inputs are known only after the build, so
 * they can't be fingerprinted before it. Unlike mtime, ctime also shows a file that was renamed into place, and a
 * folder's ctime shows a deletion.
 */
function hasChangedSince(startedAt, files, cache) {
  const stats = files.map((file) => statSync(existsSync(file) ? file : dirname(file), { throwIfNoEntry: false }));
  const endedAt = readDiskClock(cache);
  if (startedAt === undefined || endedAt === undefined) return true;
  // Ignore future timestamps, left by a clock that was set back: they would disable caching until then.
  return stats.some((stat) => stat === undefined || (startedAt <= stat.ctimeMs && stat.ctimeMs <= endedAt));
}

/**
 * The file system's current time; `undefined` if it is not writable. File times are coarser than `Date.now()`, and lag
 * behind it.
 */
function readDiskClock(cache) {
  const probe = join(cache, `${randomUUID()}.clock`);
  try {
    writeAtomic(probe, "");
    const { ctimeMs } = statSync(probe);
    rmSync(probe);
    return ctimeMs;
  } catch {
    return undefined;
  }
}

export async function loadSource(module) {
  return import(pathToFileURL(await programFile(module)).href);
}

function fingerprint(files) {
  const states = files.map((file) => {
    const stat = statSync(file, { throwIfNoEntry: false });
    return stat ? `${stat.mtimeMs} ${stat.size}` : "none";
  });
  return shortHash(states.join());
}

function shortHash(text) {
  return createHash("sha256").update(text).digest("hex").slice(0, 16);
}

export async function buildSources(root, entries, cache, plugins = []) {
  // Imported lazily, so that a cache hit doesn't load esbuild.
  const { build } = await import("esbuild");
  // A placeholder at the same depth as the final folder, whose name isn't known yet: source maps use relative paths.
  const outdir = join(cache, "draft");
  const removedFolders = new Set();
  const { outputFiles, metafile } = await build({
    entryPoints: Object.entries(entries).map(([name, source]) => ({ in: source, out: name })),
    absWorkingDir: root,
    bundle: true,
    splitting: true,
    write: false,
    metafile: true,
    outdir,
    outExtension: { ".js": ".mjs" },
    format: "esm",
    platform: "node",
    target: "node20",
    charset: "utf8",
    sourcemap: "linked",
    // The sources are on disk.
    sourcesContent: false,
    logLevel: "silent",
    // Such an import in a learner's test would work on Windows and macOS, and fail on the Linux that grades a class.
    logOverride: { "different-path-case": "error" },
    plugins: [...plugins, removedExercisesPlugin(root, removedFolders), externalsPlugin, rewritePlugin],
  });
  const folder = join(cache, hashOutputs(outputFiles));
  if (!existsSync(folder)) evictOldBuilds(cache);
  for (const { path, contents } of outputFiles) {
    const file = join(folder, relative(outdir, path));
    if (!existsSync(file)) writeAtomic(file, contents);
  }
  return { folder, inputs: [...listInputs(root, metafile), ...removedFolders] };
}

function hashOutputs(files) {
  const hash = createHash("sha256");
  for (const { path, contents } of files) hash.update(`${path} ${contents.length}\n`).update(contents);
  return hash.digest("hex").slice(0, 16);
}

/**
 * All files that the result depends on: the sources, the package.json files that resolve their imports, and this file.
 */
function listInputs(root, { inputs }) {
  // Skip virtual modules, such as `placeholder:…`.
  const files = Object.keys(inputs).filter((path) => !/^[a-z-]{2,}:/.test(path));
  const sources = files.map((path) => join(root, path));
  const folders = new Set(sources.flatMap(ancestors));
  const manifests = [...folders].map((folder) => join(folder, "package.json")).filter((file) => existsSync(file));
  return [fileURLToPath(import.meta.url), ...sources, ...manifests];
}

function ancestors(path) {
  const folder = dirname(path);
  return folder === path ? [] : [folder, ...ancestors(folder)];
}

/**
 * The packages to bundle: ours, and third-party ones with so many modules that loading them would dominate most
 * commands.
 */
const bundledPackages =
  /^(@workbook|@jridgewell|acorn|acorn-walk|diff|eslint-scope|esrecurse|estraverse|fflate|zod)(\/|$)/;

const externalsPlugin = {
  name: "only-own",
  setup({ onResolve }) {
    onResolve({ filter: /^[^./#]/ }, ({ path, kind }) =>
      kind === "entry-point" || bundledPackages.test(path) ? undefined : { path, external: true },
    );
  },
};

/** Pins `import.meta.url` to each module's source, so that relative paths still work. */
const rewritePlugin = {
  name: "rewritten",
  setup({ onLoad }) {
    onLoad({ filter: /\.([mc]?[jt]s|json)$/ }, async ({ path }) => {
      const bytes = readFileSync(path);
      const encoding = detectEncoding(bytes);
      const text = new TextDecoder(encoding).decode(bytes);
      if (path.endsWith(".json")) return { contents: text, loader: "json" };
      const contents = await pinModuleUrl(text, path);
      return contents === text && encoding === "utf-8" ? undefined : { contents, loader: "ts" };
    });
  },
};

/** A build's `define` has one value for all modules, so a module that may need its own is transformed first. */
async function pinModuleUrl(text, path) {
  if (!text.includes("import.meta.url")) return text;
  const { transform } = await import("esbuild");
  const options = {
    loader: "ts",
    define: { "import.meta.url": JSON.stringify(pathToFileURL(path).href) },
    tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } },
    sourcefile: basename(path),
    sourcemap: "inline",
    logLevel: "silent",
  };
  // The build reports a syntax error itself, with the file's path.
  const { code } = await transform(text, options).catch(() => ({ code: text }));
  return code;
}

/**
 * Learners' tests are built here too, and Windows PowerShell saves files as UTF-16. The compiler has the same rule for
 * their code.
 */
function detectEncoding([first, second]) {
  if (first === 0 || (first === 0xfe && second === 0xff)) return "utf-16be";
  return second === 0 || (first === 0xff && second === 0xfe) ? "utf-16le" : "utf-8";
}

const weekMs = 7 * 24 * 60 * 60 * 1000;

/** After a week, only a forgotten watch process could still be using a build. */
function evictOldBuilds(cache) {
  if (!existsSync(cache)) return;
  for (const name of readdirSync(cache)) {
    const path = join(cache, name);
    const { mtimeMs = Date.now() } = statSync(path, { throwIfNoEntry: false }) ?? {};
    if (Date.now() - mtimeMs > weekMs) rmSync(path, { recursive: true, force: true });
  }
}
