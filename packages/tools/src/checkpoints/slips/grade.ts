/**
 * Grades a slip as the learner at its step would, and again in the finished code if it passes. A failing search ends
 * early and a passing one doesn't, so the requirements that are most likely to fail run first.
 */
import type { RequirementRecord } from "@workbook/grading";
import { type Files, writeFiles } from "@workbook/grading/checkpoints";
import { createFeedback, failedToLoad, findStage, type Lesson, type OfferedHint } from "@workbook/grading/feedback";
import type { LoadedRequirement, WarmGrade, WarmGrader } from "@workbook/grading/internal/warm-grader";
import { rules as codeErrors } from "@workbook/harness";
import { withTempDir } from "../../cli/temp-dir.ts";
import type { SeededSlip } from "./list.ts";

export type Failure = Pick<RequirementRecord, "id" | "visibility" | "message">;

/** What the learner is told about a slip that fails its step. */
export interface Help {
  readonly requirement: string;
  readonly verdict: string;
  readonly property: string | undefined;
  /** True if the code threw or stopped at a `todo`. The line and the error are then the help. */
  readonly threw: boolean;
  readonly rules: readonly number[];
  /** Each hint's first level. Only a `cited` one and a `symptom` rest on evidence from the run. */
  readonly hints: readonly { readonly kind: OfferedHint["kind"]; readonly name: string; readonly text: string }[];
}

export type SlipGrade =
  | { readonly outcome: "caught"; readonly failure: Failure; readonly help: Help | undefined }
  /** It passes its step, and `failure` is the first that was found in the finished code. */
  | { readonly outcome: "passing"; readonly failure: Failure }
  /** It passes its step, and the finished code either passes with it too, or doesn't have the statement. */
  | { readonly outcome: "harmless" | "rewritten later" };

/** The harness reports these like an exception, but no line of the code is to blame. */
const errorsWithoutLine = new Set(["never-settles", "never-stops-sending"]);

export class SlipGrader {
  private readonly grader: WarmGrader;
  private readonly lesson: Lesson;
  /** The executions that each requirement took when it last passed. */
  private readonly costs = new Map<string, number>();

  constructor(grader: WarmGrader, lesson: Lesson) {
    this.grader = grader;
    this.lesson = lesson;
  }

  /** @param explains whether to find out what the learner is told, which takes all requirements up to the step */
  async grade({ step, files, finishedFiles }: SeededSlip, { explains = false } = {}): Promise<SlipGrade> {
    const { length: lastStep } = this.lesson.steps;
    const reachedSteps = range(1, step).reverse();
    const records = await (explains ? this.gradeAll(files, reachedSteps) : this.gradeUntilFailure(files, reachedSteps));
    const failure = findFailure(records);
    if (failure)
      return { outcome: "caught", failure, help: explains ? findHelp(this.lesson, records, step) : undefined };
    if (!finishedFiles) return { outcome: "rewritten later" };

    // At the last step, the code is the finished code, and has just passed all steps.
    const steps = step === lastStep ? [] : [...range(step + 1, lastStep), ...reachedSteps];
    const outsideSteps = 0;
    const hidden = lastStep + 1;
    const laterFailure = findFailure(await this.gradeUntilFailure(finishedFiles, [...steps, outsideSteps, hidden]));
    return laterFailure ? { outcome: "passing", failure: laterFailure } : { outcome: "harmless" };
  }

  /** The first of a step's own visible requirements that this code fails. */
  async findFailureInStep(files: Files, step: number): Promise<Failure | undefined> {
    return findFailure(await this.gradeUntilFailure(files, [step]));
  }

  /** Grades as a learner does: every requirement of these stages, with shrunk runs. */
  private gradeAll(files: Files, stages: readonly number[]): Promise<RequirementRecord[]> {
    const select: WarmGrade["select"] = (requirements) =>
      stages.flatMap((stage) => this.listStage(requirements, stage));
    return this.collectRecords(files, { depth: "full", select }, () => false);
  }

  /** Tries each stage's cheapest requirements first, and ends at the first failure, without shrinking its run. */
  private gradeUntilFailure(files: Files, stages: readonly number[]): Promise<RequirementRecord[]> {
    const costOf = ({ id }: LoadedRequirement) => this.costs.get(id) ?? 0;
    const select: WarmGrade["select"] = (requirements) =>
      stages.flatMap((stage) =>
        this.listStage(requirements, stage).sort((left, right) => costOf(left) - costOf(right)),
      );
    return this.collectRecords(files, { depth: "found", select }, ({ status }) => status !== "passed");
  }

  private listStage<T extends LoadedRequirement>(requirements: readonly T[], stage: number): T[] {
    return requirements.filter((requirement) => findStage(this.lesson.steps, requirement) === stage);
  }

  private collectRecords(files: Files, grade: Omit<WarmGrade, "dir">, isLast: (record: RequirementRecord) => boolean) {
    return withTempDir("slip-", async (dir) => {
      writeFiles(dir, files);
      const records: RequirementRecord[] = [];
      for await (const record of this.grader({ ...grade, dir })) {
        if (record.outOf === 0) continue;

        records.push(record);
        if (record.status === "passed") this.costs.set(record.id, record.executions);
        if (isLast(record)) break;
      }
      return records;
    });
  }
}

function findFailure(records: readonly RequirementRecord[]): Failure | undefined {
  const record = records.find(({ status }) => status !== "passed");
  return record && { id: record.id, visibility: record.visibility, message: record.message };
}

function findHelp(lesson: Lesson, records: readonly RequirementRecord[], step: number): Help | undefined {
  const feedback = createFeedback(lesson, records, { reached: step });
  if (feedback.next === "move on") return undefined;
  if (feedback.next === "write") {
    const { id, message } = feedback.todo;
    return { requirement: id, verdict: message, property: undefined, threw: true, rules: [], hints: [] };
  }

  const { record, rules, hints } = feedback.failure;
  const property = record.run?.violation?.property;
  return {
    requirement: record.id,
    verdict: record.message,
    property,
    threw: failedToLoad(record) || codeErrors.some((name) => name === property && !errorsWithoutLine.has(name)),
    rules: rules.map(({ number }) => number),
    hints: hints.map(({ kind, name, levels: [text = ""] }) => ({ kind, name, text })),
  };
}

function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}
