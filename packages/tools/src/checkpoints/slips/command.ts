/** What `npm run checkpoints` does with `--slips` and `--slip`. */

import { appendFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createPatch, readCheckpoints, writeFiles } from "@workbook/grading/checkpoints";
import { shortName, stateFolder } from "@workbook/grading/course";
import { itemAt, plural } from "@workbook/harness/internal";
import { quotePath } from "@workbook/launcher/internal/paths";
import { Tally } from "../../cli/tally.ts";
import { print, showProgress } from "../../cli/terminal.ts";
import { acceptedFileOf, formatEntry } from "./accepted.ts";
import { checkSlips, describeFailure, describeSlip, type GradedSlip, type SlipSelection } from "./check.ts";
import type { Help } from "./grade.ts";
import { listSlips, type SeededSlip } from "./list.ts";

export interface SlipOptions extends SlipSelection {
  readonly verbose?: boolean | undefined;
  /** The file that gets a line of JSON for each slip. */
  readonly json?: string | undefined;
}

export async function runSlips(root: string, exercises: readonly string[], options: SlipOptions): Promise<void> {
  const { ids, verbose, json } = options;
  if (ids) for (const exercise of exercises) requireSlips(root, exercise, ids);
  if (json !== undefined) writeFileSync(json, "");

  const explains = verbose === true || json !== undefined || ids !== undefined;
  const tally = new Tally();
  const all: GradedSlip[] = [];
  for (const exercise of exercises) {
    const results: GradedSlip[] = [];
    const onGraded = (graded: GradedSlip, selected: readonly SeededSlip[]) => {
      results.push(graded);
      if (json !== undefined) appendFileSync(json, `${JSON.stringify(toRow(exercise, graded))}\n`);
      if (ids || verbose || graded.outcome === "passing") print(describeGrade(graded));
      if (ids) showCode(root, exercise, graded);
      else printProgress(exercise, results, selected);
    };

    tally.add(await checkSlips(root, exercise, { ...options, explains, checksBaseline: true, onGraded }));
    all.push(...results);
  }

  print(countOutcomes(all));
  if (explains) print(countHints(all));
  tally.close();
}

function requireSlips(root: string, exercise: string, ids: readonly string[]): void {
  const slips = listSlips(readCheckpoints(root, exercise));
  const unknown = ids.find((id) => !slips.some((slip) => slip.id === id));
  if (unknown === undefined) return;

  const command = `npm run checkpoints -- ${shortName(root, exercise)} --slips --verbose`;
  throw new Error(`${exercise} has no slip ${unknown}. To see them all: ${command}`);
}

/** Prints a line at the end of each step, and shows the count in between. */
function printProgress(exercise: string, results: readonly GradedSlip[], selected: readonly SeededSlip[]): void {
  const { step } = itemAt(selected, results.length - 1);
  const endsStep = selected[results.length]?.step !== step;
  if (endsStep) print(`${exercise}, step ${step}: ${countOutcomes(results.filter(({ slip }) => slip.step === step))}`);
  showProgress(`${exercise}: ${results.length} of ${selected.length} slips`);
}

function nameOutcome({ outcome, isListed }: GradedSlip) {
  return outcome === "passing" && isListed ? "listed" : outcome;
}

function describeGrade(graded: GradedSlip): string {
  const lines = [`${nameOutcome(graded)}: ${describeSlip(graded.slip)}`];
  if (graded.outcome === "passing") lines.push(`the finished code fails ${describeFailure(graded.failure)}`);
  if (graded.outcome === "caught" && graded.help) lines.push(...describeHelp(graded.help));
  return lines.join("\n    ");
}

function describeHelp({ requirement, verdict, threw, rules, hints }: Help): string[] {
  const hintLines = hints.map(({ kind, name, text }) =>
    kind === "choice" ? text : `${kind === "general" ? "general hint" : "hint"} ${name}: ${text}`,
  );
  return [
    `${threw ? "throws in" : "fails"} ${requirement}: ${verdict}`,
    rules.length > 0 ? `cites rule ${rules.join(" or ")}` : "cites no rule",
    ...(hints.length > 0 ? hintLines : ["no hint"]),
  ];
}

/** Prints the slip as a diff, and saves its code where `grade` can draw the failing run. */
function showCode(root: string, exercise: string, graded: GradedSlip): void {
  const { id, step, files, finishedFiles } = graded.slip;
  print(`\n${createPatch(itemAt(readCheckpoints(root, exercise, step), step), files)}`);

  const folder = join(stateFolder(root), "slips", exercise, id);
  rmSync(folder, { recursive: true, force: true });
  writeFiles(join(folder, "step"), files);
  writeFiles(join(folder, "finished"), finishedFiles ?? {});

  const grade = (part: string) =>
    `npm run grade -- ${shortName(root, exercise)} --submission ${quotePath(join(folder, part))}`;
  const requirement = graded.outcome === "caught" ? graded.help?.requirement : undefined;
  print(`Its report at step ${step}: ${grade("step")}${requirement ? ` --requirement ${requirement}` : ""}`);
  if (graded.outcome === "passing") {
    print(`In the finished code: ${grade("finished")} --requirement ${graded.failure.id}`);
    if (!graded.isListed) print(`To accept it, add this to ${acceptedFileOf(exercise)}:\n${formatEntry(graded.slip)}`);
  }
  print();
}

function toRow(exercise: string, graded: GradedSlip): object {
  const { id, step, name, file, line } = graded.slip;
  const row = { exercise, id, step, name, file, line, outcome: nameOutcome(graded) };
  if (graded.outcome === "caught") return { ...row, ...graded.help };
  return graded.outcome === "passing" ? { ...row, finishedCodeFails: graded.failure } : row;
}

export function countOutcomes(results: readonly GradedSlip[]): string {
  const outcomes = ["caught", "passing", "listed", "harmless", "rewritten later"];
  const counts = outcomes.map((name) => `${results.filter((graded) => nameOutcome(graded) === name).length} ${name}`);
  return `${plural(results.length, "slip")}: ${counts.join(", ")}`;
}

export function countHints(results: readonly GradedSlip[]): string {
  const helps = results.flatMap((graded) => (graded.outcome === "caught" && graded.help ? [graded.help] : []));
  const withoutThrow = helps.filter(({ threw }) => !threw);
  const evident = withoutThrow.filter(({ hints }) => hints.some(({ kind }) => kind === "cited" || kind === "symptom"));
  const otherCount = withoutThrow.length - evident.length;
  return `${withoutThrow.length} caught without throwing: ${evident.length} with a hint on evidence, ${otherCount} without`;
}
