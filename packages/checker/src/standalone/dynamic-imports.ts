/**
 * Node.js runs other callbacks while `import()` reads a module from the disk. In a bundle, the module is there already,
 * so this adds the wait.
 */

/** The function that a bundle calls with a name for the module, and waits for. */
export const importName = "__checkerImport";

/** esbuild turns `import()` into one of these, and loads the module with the function `init_…` or `require_…`. */
const dynamicImports = [
  /Promise\.resolve\(\)(?=\.then\(\(\) => \((init_[\w$]+)\(\), [\w$]+\)\))/g,
  /Promise\.resolve\(\)(?=\.then\(\(\) => (?:\/\* @__PURE__ \*\/ )?__toESM\((require_[\w$]+)\(\))/g,
];
/** A module with a top-level `await`. */
const asyncImport = /(init_[\w$]+)\(\)(?=\.then\(\(\) => [\w$]+\))/g;

/** No line shifts, so the source map's lines stay valid. */
export function delayImports(js: string): string {
  const topLevelRequires = new Set(js.match(/(?<=^var [\w$]+ = __toESM\()[\w$]+/gm));
  const readsDisk = (loader: string) => {
    const isBuiltIn = js.includes(`var ${loader} = __commonJS({\n  "built-in:`);
    const isLoadedAtStart = js.includes(`\n${loader}();`) || topLevelRequires.has(loader);
    return !isBuiltIn && !isLoadedAtStart;
  };
  const wait = (loader: string) => (readsDisk(loader) ? `${importName}("${loader}")` : "Promise.resolve()");

  const delayed = dynamicImports.reduce((code, pattern) => code.replace(pattern, (_, loader) => wait(loader)), js);
  return delayed.replace(asyncImport, (_, loader) => `${wait(loader)}.then(() => ${loader}())`);
}
