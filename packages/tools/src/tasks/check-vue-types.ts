/**
 * Type-checks the `.vue` files of the current folder, which `tsc` can't read. `vue-tsc` uses the same two libraries,
 * but it also checks every module that the components import, which `tsc` has already done.
 */
import { proxyCreateProgram } from "@volar/typescript";
import { createParsedCommandLine, createVueLanguagePlugin } from "@vue/language-core";
import ts from "typescript";

const folder = ts.sys.getCurrentDirectory().replaceAll("\\", "/");
const configuration = createParsedCommandLine(ts, ts.sys, `${folder}/tsconfig.json`);
const options = { ...configuration.options, allowNonTsExtensions: true };
const components = ts.sys.readDirectory(`${folder}/src`, [".vue"]);
const declarations = ts.sys.readDirectory(`${folder}/src`, [".d.ts"]);

const createProgram = proxyCreateProgram(ts, ts.createProgram, () => [
  createVueLanguagePlugin<string>(ts, options, configuration.vueOptions, (file) => file),
]);
const host = ts.createCompilerHost(options);
const program = createProgram({ rootNames: [...components, ...declarations], options, host });

const diagnostics = components.flatMap((path) => {
  const file = program.getSourceFile(path);
  if (!file) throw new Error(`the compiler didn't load ${path}`);
  return [...program.getSyntacticDiagnostics(file), ...program.getSemanticDiagnostics(file)];
});

process.stdout.write(ts.formatDiagnostics(diagnostics, host));
if (diagnostics.length > 0) process.exitCode = 1;
