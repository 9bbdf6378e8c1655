/** Adapters for the module systems of Vitest, Jest and Node.js. Vitest has no public API for this inside a test. */
import { createRequire, isBuiltin } from "node:module";
import { isAbsolute } from "node:path";
import { pathToFileURL } from "node:url";
import { runInThisContext } from "node:vm";
import { isSameFile, type TestRunner } from "./standalone/test-runner.ts";

type Resolve = (specifier: string, importer: string, environment: string) => Promise<{ id: string } | null>;
type Modules = ReadonlyMap<
  string,
  { exports?: object; mockedExports?: object; code?: string; meta?: { code?: string } }
>;

/** `moduleCache`, `resolveId` and `transformMode` are Vitest 3's. */
interface VitestWorker {
  readonly evaluatedModules?: { readonly idToModuleMap: Modules };
  readonly moduleCache: Modules;
  readonly rpc: { readonly resolve: Resolve; readonly resolveId: Resolve };
  readonly environment: { readonly name: string; readonly viteEnvironment?: string; readonly transformMode: string };
}

/** Vitest replaces the worker's state for each test file, so it can't be cached. */
const findWorker = (): VitestWorker => Reflect.get(globalThis, "__vitest_worker__");

export function findTestRunner(): TestRunner {
  if (findWorker()) return vitest;
  const hasOwnRealm = runInThisContext("Object") !== Object;
  return hasOwnRealm ? jest : node;
}

const flags = `${process.execArgv.join(" ")} ${process.env["NODE_OPTIONS"]}`;

const node: TestRunner = {
  conditions: [...flags.matchAll(/(?:^| )(?:--conditions|-C)[= ](\S+)/g)].map(([, condition]) => condition!),
  resolve: async () => undefined,
  findMock: () => undefined,
  findCode: () => undefined,
  async findExports(file, isLazy) {
    const required = createRequire(file).cache[file];
    if (required || isLazy) return required?.exports;
    return import(pathToFileURL(file).href).catch(() => undefined);
  },
};

/** Jest replaces `createRequire`, so that it follows `moduleNameMapper`, and returns mocks. */
const jest: TestRunner = {
  ...node,
  async resolve(specifier, importer) {
    return isBuiltin(specifier) ? undefined : attempt(() => createRequire(importer).resolve(specifier));
  },
  async findExports(file, isLazy) {
    const require = createRequire(file);
    return isLazy ? require.cache[file]?.exports : attempt(() => require(file));
  },
};

const vitest: TestRunner = {
  conditions: node.conditions,
  async resolve(specifier, importer) {
    if (isBuiltin(specifier)) return undefined;

    const { rpc, evaluatedModules, environment } = findWorker();
    const from = importer.replaceAll("\\", "/");
    const request = evaluatedModules
      ? rpc.resolve(specifier, from, environment.viteEnvironment ?? environment.name)
      : rpc.resolveId(specifier, from, environment.transformMode);
    return (await request)?.id;
  },
  findMock(id) {
    const mock = Reflect.get(globalThis, "__vitest_mocker__")?.getDependencyMock(id.replace(/^node:/, ""));
    if (!mock) return undefined;

    const ids = [id, mock.id, mock.url].map((name) => `mock:${name}`);
    const module = mock.redirect ? findModule(mock.redirect) : listModules().find(([name]) => ids.includes(name))?.[1];
    const original = isBuiltin(id) ? createRequire(process.execPath)(id) : findModule(id)?.exports;
    return { exports: module?.mockedExports ?? module?.exports, original };
  },
  findCode(file) {
    const module = findModule(file);
    return module?.meta?.code ?? module?.code;
  },
  findExports: async (file) => findModule(file)?.exports ?? node.findExports(file, true),
};

function listModules() {
  const { evaluatedModules, moduleCache } = findWorker();
  return [...(evaluatedModules?.idToModuleMap ?? moduleCache)];
}

function findModule(file: string) {
  const isFile = (id: string) => isAbsolute(id) && isSameFile(id.replace("?_vitest_original", ""), file);
  return listModules().find(([id, { exports }]) => exports && isFile(id))?.[1];
}

function attempt<T>(load: () => T): T | undefined {
  try {
    return load();
  } catch {
    return undefined;
  }
}
