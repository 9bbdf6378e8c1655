/** Checks an exercise's label table against the runs of its self-test: it must cover them, and name only fields that exist. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { labelRun } from "@workbook/diagram/internal";
import { type RequirementRecord, sourcesIn } from "@workbook/grading";
import type { CheckResult } from "@workbook/grading/run";
import type { LabelTable, Trace } from "@workbook/harness";
import { parseLabelTable, parseTablesFile, selectTables } from "@workbook/harness/internal";
import { toResult } from "../cli/tally.ts";
import { findTableProblems, listPaths } from "./table-names.ts";

/** A run, and the target that it is a run of. */
export type TargetRun = Pick<RequirementRecord, "target"> & { readonly run: Trace };

/** Returns no result for an exercise without a table, or in an edition without solutions. */
export function checkLabels(root: string, id: string, records: readonly RequirementRecord[]): CheckResult[] {
  const given = join(root, "exercises", id, "given");
  const file = `exercises/${id}/given/labels.json`;
  if (!existsSync(join(root, file)) || !existsSync(join(root, "solutions", id))) return [];
  const table = parseLabelTable(readFileSync(join(root, file), "utf8"), file);
  const sources = sourcesIn(given).filter((path) => path.endsWith(".ts"));
  const code = sources.map((path) => readFileSync(join(given, path), "utf8")).join("\n");
  const runs = records.flatMap(({ target, run }) => (run ? [{ target, run }] : []));
  const problems = findLabelProblems(table, runs, code).map((problem) => `${file}: ${problem}`);
  return [toResult(`${id}: the label table covers every run`, [...problems, ...checkTables(root, id, runs)])];
}

function checkTables(root: string, id: string, runs: readonly TargetRun[]): string[] {
  const file = `exercises/${id}/given/tables.json`;
  if (!existsSync(join(root, file))) return [];
  const tables = selectTables(parseTablesFile(readFileSync(join(root, file), "utf8"), file), true);
  const referenceRuns = runs.flatMap(({ target, run }) => (/^(solution|mutant)\b/.test(target) ? [run] : []));
  return findTableProblems(tables, referenceRuns).map((problem) => `${file}: ${problem}`);
}

/** @param code the given code, which also declares fields that none of the runs has */
export function findLabelProblems(table: LabelTable, runs: readonly TargetRun[], code: string): string[] {
  const gaps = new Map<string, string>();
  const fields = new Set(code.match(/[\w-]+/g));
  for (const { target, run } of runs) {
    const labels = labelRun({ ...run, labels: table });
    for (const occurrence of labels.occurrences) {
      const { section, value } = occurrence;
      const text = JSON.stringify(value);
      for (const [, name] of text.matchAll(/"([\w-]+)":/g)) fields.add(name!);
      // A mutant may invent log records, as a learner may.
      const needsRule = section !== "records" || target.startsWith("solution");
      if (!needsRule || !labels.word(occurrence).isGeneric) continue;
      const kind = `${section} ${Object(value).type}`;
      if (!gaps.has(kind)) gaps.set(kind, `no rule in "${section}" fits ${text}, which occurs in a run of ${target}`);
    }
  }
  const names = new Set([...fields, ...runs.flatMap(({ run }) => run.nodes)]);
  return [...gaps.values(), ...findUnknownFields(table, fields), ...findUnknownNames(table, names)];
}

/** @param names the words of the given code, and the nodes of the runs */
function findUnknownNames(
  { provided = [], scripted = {}, inputs = {} }: LabelTable,
  names: ReadonlySet<string>,
): string[] {
  const inputNames = Object.entries(inputs).flatMap(([type, paths]) => [
    type,
    ...paths.flatMap((path) => path.split(".")),
  ]);
  return Object.entries({ provided, scripted: Object.keys(scripted), inputs: inputNames }).flatMap(
    ([section, listed]) =>
      listed.filter((name) => !names.has(name)).map((name) => `"${section}" names "${name}", which doesn't exist`),
  );
}

const builtInNames = ["$from", "$to", "$request", "$trigger", "$key"];

function findUnknownFields(table: LabelTable, fields: ReadonlySet<string>): string[] {
  const { messages, records, emits, timers, violations, ignore = [] } = table;
  const sections = { messages, records, emits, timers, violations };
  const problems = Object.entries(sections).flatMap(([section, entries = {}]) =>
    Object.entries(entries).flatMap(([key, entry]) =>
      [entry].flat().flatMap((rule) => {
        const { when = {}, ...templates } = typeof rule === "string" ? { label: rule } : rule;
        const knownNames = [...builtInNames, ...Object.values(when).flatMap(listPaths)];
        return [...Object.keys(when), ...Object.values(templates).flatMap(listPaths)]
          .flatMap((path) => path.split("."))
          .filter((name) => name !== "" && !fields.has(name) && !knownNames.includes(name))
          .map((name) => `"${key}" in "${section}" names the field "${name}", which doesn't exist`);
      }),
    ),
  );
  const unknownIgnored = ignore.filter((name) => !fields.has(name));
  return [
    ...new Set(problems),
    ...unknownIgnored.map((name) => `"ignore" names the field "${name}", which doesn't exist`),
  ];
}
