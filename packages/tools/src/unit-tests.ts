/** Runs the workbook's own Vitest tests, and reports each package as soon as its last file has ended. */
import { relative, sep } from "node:path";
import { Writable } from "node:stream";
import type { TestProjectInlineConfiguration } from "vitest/config";
import {
  createVitest,
  type Reporter,
  type SerializedError,
  type TestCase,
  type TestModule,
  type TestSpecification,
} from "vitest/node";
import type { Fact, Group } from "./fact.ts";
import { progress } from "./screen.ts";
import { browserFolder } from "./tasks/unit-test-projects.ts";

/** The tests to run. */
export interface UnitTests {
  readonly projects: readonly TestProjectInlineConfiguration[];
  /** Only the tests with this tag; or, after a `!`, only those without it. */
  readonly tag?: string | undefined;
  /** The number of test files that run at the same time. */
  readonly workers: number;
}

/** Runs tests, and hands over the results of each package. */
export async function runUnitTests(root: string, tests: UnitTests, onGroup: (group: Group) => void): Promise<void> {
  const vitest = await createVitest(
    "test",
    {
      root,
      config: false,
      watch: false,
      projects: [...tests.projects],
      maxWorkers: tests.workers,
      tagsFilter: tests.tag ? [tests.tag] : [],
      reporters: [new PackageReporter(root, tests.tag, onGroup)],
    },
    {},
    { stdout: discard(), stderr: discard() },
  );
  try {
    await vitest.start();
  } finally {
    await vitest.close();
  }
}

/** A stream for what tests print. `npx vitest run --project NAME` shows it. */
function discard(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}

class PackageReporter implements Reporter {
  private readonly root: string;
  private readonly tag: string | undefined;
  private readonly onGroup: (group: Group) => void;
  /** The packages that are still running: the files that have not ended, and the results of the others. */
  private readonly open = new Map<string, { files: Set<string>; facts: Fact[]; skipped: string[] }>();

  constructor(root: string, tag: string | undefined, onGroup: (group: Group) => void) {
    this.root = root;
    this.tag = tag;
    this.onGroup = onGroup;
  }

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    for (const { moduleId } of specifications) {
      const { name, file } = this.locate(moduleId);
      const group = this.open.get(name) ?? { files: new Set(), facts: [], skipped: [] };
      this.open.set(name, group);
      group.files.add(file);
    }
  }

  onTestModuleStart({ moduleId }: TestModule): void {
    progress(this.locate(moduleId).file);
  }

  onTestModuleEnd(module: TestModule): void {
    const { name, file } = this.locate(module.moduleId);
    const group = this.open.get(name)!;
    // These errors come from loading the file, and from hooks.
    for (const suite of [module, ...module.children.allSuites()])
      if (suite.errors().length > 0) group.facts.push(toFact(file, suite.errors()));
    for (const test of module.children.allTests()) {
      const { state, errors = [] } = test.result();
      const title = `${file} > ${test.fullName}`;
      if (state === "passed") group.facts.push({ name: title, ok: true });
      else if (state !== "skipped") group.facts.push(toFact(title, errors));
      else if (this.isSelected(test)) group.skipped.push(`${file} > ${outermostSkipped(test)}`);
    }
    group.files.delete(file);
    if (group.files.size > 0) return;
    this.open.delete(name);
    this.onGroup({ name, facts: group.facts, skipped: group.skipped });
  }

  onTestRunEnd(_modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    for (const [name, { files, facts, skipped }] of this.open) {
      const lost = [...files].map((file) => ({ name: file, ok: false, detail: "The file did not run to its end." }));
      this.onGroup({ name, facts: [...facts, ...lost], skipped });
    }
    if (unhandled.length > 0) this.onGroup({ name: "outside any test", facts: [toFact("an error", unhandled)] });
  }

  /** Vitest also reports the tests that the tag has filtered out as skipped. */
  private isSelected({ tags }: TestCase): boolean {
    return this.tag === undefined || tags.includes(this.tag.replace("!", "")) !== this.tag.startsWith("!");
  }

  private locate(moduleId: string): { name: string; file: string } {
    const file = relative(this.root, moduleId).split(sep).join("/");
    return { file, name: file.startsWith(browserFolder) ? "in a browser" : file.split("/", 2).join("/") };
  }
}

/** The name under which a skipped test is listed: that of its suite, if the whole suite is skipped. */
function outermostSkipped(test: TestCase): string {
  let { fullName: name, parent } = test;
  for (; parent.type === "suite" && parent.options.mode === "skip"; parent = parent.parent) name = parent.fullName;
  return name;
}

/** A diff of a large value would bury the other failures. */
const maxDiffLines = 40;

function toFact(name: string, errors: readonly SerializedError[]): Fact {
  const texts = errors.flatMap(({ message, diff, stacks: [frame] = [] }) => [
    message,
    ...(typeof diff === "string" ? [diff.split("\n", maxDiffLines).join("\n")] : []),
    ...(frame ? [`at ${frame.file}:${frame.line}`] : []),
  ]);
  return { name, ok: false, detail: texts.join("\n") };
}
