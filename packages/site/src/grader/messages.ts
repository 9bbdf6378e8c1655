/** The data and messages that pass between the page, the bundler worker and the grader workers. */

import type { PlayedRun, RunRequest } from "@workbook/adversary/play";
import type { Bundle, BundleMap } from "@workbook/compiler/browser";
import type { Practice } from "@workbook/course/internal/practice";
import type { NarratedRun } from "@workbook/diagram/board";
import type { Exercise, Hint } from "@workbook/grading";
import type { Edition } from "@workbook/grading/edition";
import type { Diagnosis, Lesson } from "@workbook/grading/feedback";
import type { ChangedLines } from "@workbook/grading/internal/changed-lines";
import type { Depth, RequirementRecord, SearchDefaults, TestedProtocol } from "@workbook/grading-core";
import type { Failure } from "@workbook/harness";
import type { GameRequest, GameResponse } from "../adversary/rpc.ts";
import type { Schedule } from "./schedules.ts";

/** An exercise as the site's build packages it. */
export interface WorkbenchExercise {
  readonly id: string;
  readonly steps: NonNullable<Exercise["steps"]>;
  /** Which rule and hint a failing run cites. */
  readonly citations?: Exercise["citations"];
  readonly guarantees?: Exercise["guarantees"];
  readonly rules: Lesson["rules"];
  readonly situations?: Lesson["situations"];
  readonly searchDefaults?: SearchDefaults | undefined;
  /** What the requirements that this edition lacks are worth. */
  readonly hiddenPoints?: Exercise["hiddenPoints"];
  /** The course's release and requirements, for the archive that a learner hands in. */
  readonly edition?: Edition;
  /** Identifies the sources of `tests`. The dashboard records a grade only if it has the same ones. */
  readonly testsHash?: string;
  readonly hints: readonly Hint[];
  /** The number of steps, from the first on, that have a checkpoint. */
  readonly checkpointCount?: number;
  /** What to offer once it's solved. */
  readonly practice?: Practice;
  /** The workbook's version, for replay tokens. */
  readonly version: string;
  /** The files that the learner starts from, by path below `src`. */
  readonly starter: Readonly<Record<string, string>>;
  /** The files in `given`, by path below that folder. */
  readonly given: Readonly<Record<string, string>>;
  /** The modules from elsewhere in the course that the files in `given` import. */
  readonly outer: OuterModules;
  /** The compiled requirement files: the visible ones, followed by the hidden ones if this edition has them. */
  readonly tests: readonly CompiledRequirements[];
}

/** Modules that an exercise imports but doesn't show. Paths are relative to the course's root. */
export interface OuterModules {
  /** Their texts by path. */
  readonly texts: Readonly<Record<string, string>>;
  /** Resolved paths, keyed by the importer's folder and the import specifier, separated by a space. */
  readonly imports: Readonly<Record<string, string>>;
}

/** A buggy protocol whose counterexample a lesson shows. */
export interface BuggyProtocol {
  /** The bug, phrased to follow "This protocol". */
  readonly mistake: string;
  readonly buggyFile: string;
  /** True if its files give the solution away. */
  readonly spoils: boolean;
  /** The id of the requirement that fails. */
  readonly fails: string;
  /** Its files, by path below `src`. */
  readonly files: Readonly<Record<string, string>>;
}

export interface CompiledRequirements {
  /** The path of its source: `exercises/00-warm-up/test/visible.test.ts`. */
  readonly source: string;
  /** Present if only these of its requirements belong to the exercise. */
  readonly scoredIds?: readonly string[] | undefined;
  /** A CommonJS module. */
  readonly code: string;
  /** Lets an error in a requirement name its line. */
  readonly map: BundleMap;
}

/** What the course provides for a learner's own tests. */
export interface TestsKit {
  /** A starter test. */
  readonly first: string;
  /** The course's files in `test`, by path below that folder. */
  readonly beside: Readonly<Record<string, string>>;
  /** Identifies the code of the course's tests, because copies of them don't count. */
  readonly hashes: readonly string[];
  /** A CommonJS module that maps each course file that a test may import to a function that loads it. */
  readonly library: string;
  /** The reference solution; empty in a class's edition. */
  readonly reference: Readonly<Record<string, string>>;
  readonly protocols: readonly KitProtocol[];
}

/** A protocol to run tests against: either the files that differ from the reference solution, or a black box. */
export interface KitProtocol extends TestedProtocol {
  readonly files?: Readonly<Record<string, string>>;
  readonly bundle?: Bundle;
}

/** A learner's compiled tests with the ids of the copies that were left out, or the first compile error. */
export type CompiledTests =
  | (Omit<CompiledRequirements, "source"> & { readonly copies: readonly string[] })
  | { readonly error: string };

/** What a grader worker loads. A learner's own tests also need their kit's library. */
export type LoadedTests = Pick<WorkbenchExercise, "version" | "tests" | "searchDefaults"> &
  Partial<Lesson> & { readonly library?: string | undefined };

/** A message to the bundler worker. The first carries esbuild's WebAssembly. */
export type ToBundler =
  | { readonly kind: "start"; readonly wasm: ArrayBuffer }
  | { readonly kind: "tests"; readonly files: ReadonlyMap<string, string>; readonly courseHashes: readonly string[] }
  | {
      readonly kind: "bundle";
      readonly exercise: BundledExercise;
      readonly files: ReadonlyMap<string, string>;
      /** Instrument the code to report the source location of each step. */
      readonly debug: boolean;
    };

/** The parts of an exercise that are bundled with the learner's files. */
export type BundledExercise = Pick<WorkbenchExercise, "id" | "given" | "outer">;

/** The result of bundling: a bundle, or an error in the learner's code. */
export type BundleResult =
  | { readonly kind: "bundle"; readonly bundle: Bundle }
  | { readonly kind: "refused"; readonly failure: Failure };

/** A message to a grader worker: first `load`, then `open`, and then `grade` for one requirement at a time. */
export type ToGrader =
  | { readonly kind: "load"; readonly exercise: LoadedTests }
  | { readonly kind: "open"; readonly submission: BundleResult }
  | { readonly kind: "grade"; readonly index: number; readonly depth?: Depth | undefined }
  /** Replays a token's run on this code. */
  | ({ readonly kind: "replay"; readonly submission: BundleResult } & ReplayRequest)
  /** A request of the adversary game, against this code. */
  | {
      readonly kind: "play";
      readonly request: GameRequest;
      readonly submission: BundleResult;
      readonly version: string;
      readonly inFlightCap: number;
    };

/** A run to replay. With `messages`, it is the schedule of a failing run that is tried on fixed code. */
export type ReplayRequest = RunRequest &
  Partial<Schedule> & {
    /** The id of the requirement that found the run. */
    readonly foundBy?: string | undefined;
    /** The lines to mark, if the run fails. */
    readonly changes?: ChangedLines | undefined;
  };

/** A replayed run. Only a schedule that was tried on fixed code has the further fields. */
export interface ReplayedRun extends PlayedRun {
  /** The number of the first step at which the schedule no longer applies as it was. */
  readonly departsAt?: number | undefined;
  /** The number of fault-free steps that follow the schedule. */
  readonly addedSteps?: number;
}

export interface RequirementInfo {
  readonly id: string;
  readonly title: string;
  readonly points: number;
  /** `hidden` if learners of a class do not see it. */
  readonly visibility: "public" | "hidden";
}

/** What earlier versions stored instead of a `hintChoice`. The earliest have only the record's hint. */
interface EarlierHints {
  readonly hints?: readonly string[];
  readonly symptom?: { readonly pattern: string; readonly text: string };
  readonly generalHint?: string;
}

/** Grades that earlier versions stored have only some of the diagnosis. */
export interface RequirementResult extends Partial<Diagnosis>, EarlierHints {
  readonly record: Omit<RequirementRecord, "run">;
  /** The counterexample. It isn't stored with a grade, because it can be replayed. */
  readonly run?: NarratedRun | undefined;
  /** True if fuzzing found the run. Such runs mix many faults, so simpler ones are replayed first. */
  readonly isTimed?: boolean | undefined;
}

/**
 * A message from a grader worker. Learner code runs there, so the page displays these messages but never trusts them.
 * Requirements finish in any order, and `done` follows the last.
 */
export type FromGrader =
  | { readonly kind: "loaded"; readonly requirements: readonly RequirementInfo[] }
  | { readonly kind: "progress"; readonly text: string }
  | ({ readonly kind: "graded"; readonly index: number } & RequirementResult)
  | { readonly kind: "done" }
  | { readonly kind: "replayed"; readonly played: ReplayedRun }
  | { readonly kind: "played"; readonly response: GameResponse }
  | { readonly kind: "error"; readonly message: string };
