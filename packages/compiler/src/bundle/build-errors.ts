/** Turns esbuild's errors into one message for the author of the code. */
import { Refusal } from "@workbook/harness";
import type { BuildFailure, Message } from "esbuild";
import { harnessModule } from "../load/harness-module.ts";
import { findNearExport } from "./missing-export.ts";
import type { ImportErrorDetail, LoadedModules } from "./module-resolution.ts";

const missingExportPatterns = [
  /^No matching export in "(?<file>.+)" for import "(?<name>.+)"$/,
  /^Import "(?<name>.+)" will always be undefined because (?:the file|there is no matching export in) "(?<file>.+?)"/,
];

/**
 * Explains a build's first error, by file and line so that the choice is deterministic.
 * @returns a Refusal for a bug in the submission, or an Error for one in the course
 */
export function explainBuildFailure({ errors }: BuildFailure, modules: LoadedModules): Error {
  const refusal = errors.find(({ detail }) => detail instanceof Refusal);
  if (refusal) return refusal.detail;

  const [first] = errors.toSorted(compareLocations);
  if (!first) return new Error("the submission could not be bundled, and the bundler gave no reason");

  const detail = first.detail as ImportErrorDetail | undefined;
  const { file: module = "", line = 1 } = first.location ?? {};
  const file = displayName(module);

  if (detail?.otherCase !== undefined)
    return new Refusal(
      "import",
      `${detail.missing} is missing, because letter case counts: rename ${detail.otherCase} to ${detail.missing}`,
    );
  if (detail?.missing !== undefined)
    return new Refusal("import", `${detail.missing} is missing; ${file} imports it: create it in your submission`);

  for (const pattern of missingExportPatterns) {
    const groups = pattern.exec(first.text)?.groups;
    if (groups) return explainMissingExport(module, line, groups["file"] ?? "", groups["name"] ?? "", modules);
  }

  if (detail !== undefined) return blame(module, "import", `${file}:${line} ${first.text}`);
  return blame(module, "syntax", `${file}:${line}:${editorColumn(first)}: ${explainSyntaxError(first.text)}`);
}

function compareLocations({ location: left }: Message, { location: right }: Message): number {
  return (
    (left?.file ?? "").localeCompare(right?.file ?? "", "en") ||
    (left?.line ?? 0) - (right?.line ?? 0) ||
    (left?.column ?? 0) - (right?.column ?? 0)
  );
}

/**
 * A module's name in messages: `submission:coordinator.ts` is `coordinator.ts`, and `given:cluster.ts` is
 * `given/cluster.ts`.
 */
export function displayName(module: string): string {
  return module.replace(/^submission:/, "").replace(/^(given|reference):/, "$1/");
}

/** True if a module belongs to the target, not to the exercise. */
export function isLearnerModule(module: string): boolean {
  return module.startsWith("submission:") || module.startsWith("reference:");
}

function explainMissingExport(
  importer: string,
  line: number,
  exporter: string,
  name: string,
  modules: LoadedModules,
): Error {
  const from = displayName(importer);
  const to = displayName(exporter);
  const imports = `${from}:${line} imports ${name} from`;

  if (exporter.startsWith("harness:")) {
    const availableExports = `only its types and ${Object.keys(harnessModule).sort().join(", ")}`;
    return blame(importer, "import", `${imports} "@workbook/harness", which gives protocol code ${availableExports}`);
  }
  if (name === "default" && importer.startsWith("given:"))
    return blame(exporter, "import", `${to} does not have a default export; ${from} imports it from there`);
  if (name === "default") {
    const problem = `${from}:${line} imports the default export of ${to}, which has none`;
    return blame(importer, "import", `${problem}; put the name in braces, as in \`import { … } from\``);
  }

  const near = isLearnerModule(exporter) ? findNearExport(modules.get(exporter)?.text ?? "", name) : undefined;
  if (near)
    return blame(exporter, "import", `${to}:${near.line}: ${from} imports { ${name} }, but this line ${near.advice}`);
  if (importer.startsWith("given:"))
    return blame(exporter, "import", `${to} does not export ${name}; ${from} imports it, so export it under that name`);
  return blame(importer, "import", `${imports} ${to}, which does not export ${name}; fix the name, or export it there`);
}

function blame(module: string, rule: "import" | "syntax", message: string): Error {
  if (isLearnerModule(module)) return new Refusal(rule, message);
  return new Error(`${message} (this file belongs to the course: restore it)`);
}

function explainSyntaxError(text: string): string {
  // PowerShell's `>>` appends UTF-16 to a UTF-8 file.
  if (text.includes('"\\x00"'))
    return "the file has a zero byte here, so part of it may be UTF-16; retype that part, and save it as UTF-8";
  if (text.startsWith("Top-level await"))
    return "top-level await isn't supported, because modules load synchronously; await inside a handler";
  return `${text.replace(/\s+/g, " ")}; fix the syntax`;
}

/** Editors count characters from 1, whereas esbuild counts bytes from 0. */
function editorColumn({ location }: Message): number {
  if (!location) return 1;
  const prefixBytes = new TextEncoder().encode(location.lineText).subarray(0, location.column);
  return new TextDecoder("utf-8", { ignoreBOM: true }).decode(prefixBytes).length + 1;
}
