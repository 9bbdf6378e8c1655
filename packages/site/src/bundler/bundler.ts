/** The page's client for the bundler's worker. */

import type { Files } from "../files/drafts.ts";
import type { BundledExercise, BundleResult, CompiledTests, ToBundler } from "../grader/messages.ts";
import { SiteError } from "../supervision/problem.ts";
import { Supervisor, startScript } from "../supervision/supervisor.ts";

/**
 * Bundles learners' files without running them. esbuild takes seconds of CPU time to warm up, so one worker serves all
 * workbenches of a page for as long as the page is open. Its methods throw a `SiteError` when the worker fails.
 */
export class Bundler {
  private markWarm = () => {};
  /** Resolves when the first job is done, so that other work can stay out of its way. */
  readonly warmedUp = new Promise<void>((resolve) => {
    this.markWarm = resolve;
  });
  private readonly worker: Supervisor<ToBundler, unknown>;

  /** @param wasm esbuild's WebAssembly binary */
  constructor(script: string, wasm: ArrayBuffer) {
    this.worker = new Supervisor({
      role: "compiler",
      start: () => startScript(script),
      setUp: (connection) => connection.request({ kind: "start", wasm }),
    });
  }

  /** @param debug true for a bundle that reports the source location of each step */
  bundle({ id, given, outer }: BundledExercise, files: Files, debug = false): Promise<BundleResult> {
    return this.request({ kind: "bundle", exercise: { id, given, outer }, files, debug });
  }

  /** Bundles a learner's own tests, given by path relative to `test`. */
  buildTests(files: Files, courseHashes: readonly string[]): Promise<CompiledTests> {
    return this.request({ kind: "tests", files, courseHashes });
  }

  private async request<Reply>(message: ToBundler): Promise<Reply> {
    try {
      if (typeof WebAssembly === "undefined") throw new SiteError({ code: "no-webassembly" });
      return (await this.worker.run((connection) => connection.request(message))) as Reply;
    } finally {
      this.markWarm();
    }
  }
}
