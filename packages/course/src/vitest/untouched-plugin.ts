/**
 * Skips an untouched exercise without starting a process for it, when Vitest runs several exercises. Loading the model
 * checker and searching up to a `todo` takes seconds per exercise, and we know the result: for an exercise marked
 * `strict`, the grader's self-test checks that the starter stops at a `todo` in every requirement.
 */
import { EventEmitter } from "node:events";
import { relative, sep } from "node:path";
import type { Plugin } from "vitest/config";
import {
  ForksPoolWorker,
  type PoolOptions,
  type PoolWorker,
  type RunnerTestFile,
  type TestSpecification,
  type WorkerRequest,
} from "vitest/node";
import { describeUntouched } from "./untouched.ts";

declare module "vitest" {
  interface TaskMeta {
    /** In the file of an exercise that was skipped as untouched, its first `todo` with file and line. */
    firstTodo?: string;
  }
}

const poolName = "workbook";

/**
 * The plugin for an exercise's project. It gives the project a custom pool, which is Vitest's `forks` unless the
 * exercise is skipped.
 */
export function untouchedPlugin(exercise: string): Plugin {
  let currentRun: readonly TestSpecification[] = [];
  let wasGraded = false;

  const createPoolWorker = (options: PoolOptions): PoolWorker => {
    const [file, ...otherFiles] = currentRun.filter(({ project }) => project === options.project);
    const hasOwnTests = otherFiles.length > 0 || !file?.moduleId.endsWith("/test/visible.test.ts");
    const isOneOfSeveral = currentRun.some(({ project }) => project !== options.project);
    // Never skip an exercise that has been graded in this session, or its requirements would vanish from the UI.
    const maySkip = options.method === "run" && isOneOfSeveral && !hasOwnTests && !wasGraded;
    const todo = maySkip ? describeUntouched(exercise) : undefined;
    const testRun = findTestRun(options);
    if (file && testRun && todo !== undefined) return new SkippingWorker(file, todo, testRun);

    wasGraded = true;
    return new ForksPoolWorker(options);
  };

  return {
    name: "workbook:untouched",
    config: () => ({ test: { pool: { name: poolName, createPoolWorker } } }),
    configureVitest({ vitest }) {
      vitest.config.reporters.push({
        onTestRunStart(files) {
          currentRun = files;
        },
      });
    },
  };
}

/** The private Vitest object that receives results. Its own type checker uses it too; there is no public API. */
interface TestRun {
  collected(project: TestSpecification["project"], files: RunnerTestFile[]): Promise<void>;
  updated(results: unknown[], events: unknown[]): Promise<void>;
}

/** Returns `undefined` in a version of Vitest that lacks it. The exercise is then graded, which only takes longer. */
function findTestRun({ project }: PoolOptions): TestRun | undefined {
  const { _testRun: testRun } = project.vitest as unknown as { _testRun?: TestRun };
  const isUsable = typeof testRun?.collected === "function" && typeof testRun.updated === "function";
  return isUsable ? testRun : undefined;
}

const responseTypes = { start: "started", run: "testfileFinished", collect: "testfileFinished", stop: "stopped" };

/** A worker in Vitest's own process, which reports one file as skipped. */
class SkippingWorker extends EventEmitter implements PoolWorker {
  readonly name = poolName;
  private readonly specification: TestSpecification;
  private readonly todo: string;
  private readonly testRun: TestRun;

  constructor(specification: TestSpecification, todo: string, testRun: TestRun) {
    super();
    this.specification = specification;
    this.todo = todo;
    this.testRun = testRun;
  }

  async start(): Promise<void> {}

  async stop(): Promise<void> {}

  deserialize(data: unknown): unknown {
    return data;
  }

  send({ type }: WorkerRequest): void {
    if (type === "cancel") return;

    const respond = (error: unknown) =>
      this.emit("message", { __vitest_worker_response__: true, type: responseTypes[type], error });
    const work = type === "run" ? this.reportSkipped() : Promise.resolve();
    work.then(respond, respond);
  }

  private async reportSkipped(): Promise<void> {
    const { project } = this.specification;
    const file = createSkippedFile(this.specification, this.todo);

    await this.testRun.collected(project, [file]);
    await this.testRun.updated(
      [[file.id, file.result, file.meta]],
      [
        [file.id, "suite-prepare"],
        [file.id, "suite-finished"],
      ],
    );
  }
}

function createSkippedFile({ project, moduleId, taskId }: TestSpecification, todo: string): RunnerTestFile {
  const name = relative(project.config.root, moduleId).split(sep).join("/");
  const skipped = { mode: "skip", result: { state: "skip" }, meta: {} };
  const identity = { type: "suite", id: taskId, name, fullName: name, filepath: moduleId, projectName: project.name };
  const file = { ...skipped, ...identity, meta: { firstTodo: todo } } as RunnerTestFile;

  const title = `Not started: ${todo}`;
  const names = { id: `${taskId}_0`, name: title, fullName: `${name} > ${title}`, fullTestName: title };
  const test = { ...skipped, ...names, type: "test", file, annotations: [], artifacts: [] };
  // In the UI, leave the file empty, which makes `serveBanner` grade it when the learner opens it. Other reporters need
  // a placeholder test, because they count only tests.
  return Object.assign(file, { file, tasks: project.vitest.config.ui ? [] : [test] });
}
