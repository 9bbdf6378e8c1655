/** Finds the imports that the test has mocked, and can replace each with a stub that gets its exports at run time. */
import { readFileSync } from "node:fs";
import { dirname, isAbsolute } from "node:path";
import type { Plugin } from "esbuild";
import { displayPath, findPackage, type TestRunner } from "./test-runner.ts";

export interface ModuleMock {
  readonly specifier: string;
  /** The file and line of an import of the module. */
  readonly location: string;
  readonly exports: object | undefined;
  /** The test's copy of the real module, if it has loaded that too. */
  readonly original: object | undefined;
}

/** The function from which a stub gets the exports of its mock. */
export const mockName = "__checkerMock";

/** @param mocks receives the mocks, by the id of their module */
export function createMockPlugin(runner: TestRunner, mocks: Map<string, ModuleMock>, usesMocks: boolean): Plugin {
  return {
    name: "mocks",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /./, namespace: "file" }, async ({ path, importer }) => {
        if (!isAbsolute(importer) || findPackage(importer)) return undefined;
        const id = (await runner.resolve(path, importer)) ?? path;
        const mock = runner.findMock(id);
        if (!mock) return undefined;

        const lines = readFileSync(importer, "utf8").split("\n");
        const index = lines.findIndex((line) => line.split(/["'`]/).includes(path));
        mocks.set(id, { ...mock, specifier: path, location: `${displayPath(importer)}:${Math.max(index, 0) + 1}` });
        return usesMocks ? { path: id, namespace: "mock", pluginData: dirname(importer) } : undefined;
      });
      onLoad({ filter: /./, namespace: "mock" }, ({ path, pluginData }) => ({
        contents: writeStub(JSON.stringify(path), Object.keys(mocks.get(path)?.exports ?? {})),
        resolveDir: pluginData,
      }));
    },
  };
}

/** Generates a module that exports the mock's values. It also loads the real module, which a partial mock needs. */
function writeStub(id: string, names: readonly string[]): string {
  const exports = names
    .map((name) => JSON.stringify(name))
    .map((name, index) => `const export${index} = mock[${name}]; export { export${index} as ${name} };`);
  return `import * as original from ${id}; export * from ${id}; const mock = ${mockName}(${id}, original); ${exports.join(" ")}`;
}
