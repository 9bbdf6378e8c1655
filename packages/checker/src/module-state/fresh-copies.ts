/**
 * Loads two untouched copies of a cluster's modules, as a baseline for finding what the test has changed. The copies
 * get different clocks, seeds and host names, so that `comparison.ts` can ignore values that differ on every load.
 */

import type { Input } from "@workbook/harness";
import { CannotCheckError, watchRefusals } from "../cannot-check.ts";
import type { ClusterSource } from "../cluster.ts";
import { SearchPlatform } from "../platform/search-platform.ts";
import { ServiceExecutor } from "../platform/service-executor.ts";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import type { EvaluatedService, ServiceBundle } from "../standalone/service-bundle.ts";
import { findTestRunner } from "../test-runners.ts";

export type Hook = (variables: readonly ModuleVariable[]) => void;

/** A bundle, and two copies of its variables that no node has touched. */
export interface FreshCopies {
  readonly bundle: ServiceBundle;
  readonly first: readonly ModuleVariable[];
  readonly second: readonly ModuleVariable[];
  /** The calls that were made in each copy after loading, to create lazy singletons (see `singletons.ts`). */
  readonly creators: readonly Hook[];
  compileWithMocks(): Promise<ServiceBundle>;
}

/** After this long, every field of a date has changed. */
const laterMs = Date.UTC(1971, 1, 2, 1, 1, 1, 1);
/** A top-level `await` may wait for this many timers. */
const maxTimers = 1000;

export function loadFreshCopies(
  source: ClusterSource,
  isSearch: boolean,
  creators: readonly Hook[] = [],
): Promise<FreshCopies> {
  const load = (skipsBareImports: boolean) =>
    watchRefusals(async () => {
      const bundle = await source.compileService({ isSearch, skipsBareImports, usesMocks: false });
      const first = await loadCopy(source, bundle, creators, true);
      const second = await loadCopy(source, bundle, creators, false);
      const compileWithMocks = () =>
        source.compileService({ isSearch, skipsBareImports, usesMocks: bundle.mocks.size > 0 });
      return { bundle, first, second, creators, compileWithMocks };
    });

  // If loading fails, retry without side-effect imports of packages. Should one matter, the audit finds its changes.
  return load(false).catch(() => load(true));
}

/**
 * @param isLikeNode true to use the current environment and call the cluster's function, as a node does. Only one of
 * the two copies does so, and the comparison therefore ignores whatever that changes
 */
async function loadCopy(source: ClusterSource, bundle: ServiceBundle, creators: readonly Hook[], isLikeNode: boolean) {
  const id = isLikeNode ? "first" : "second";
  let variables: readonly ModuleVariable[] | undefined;
  const evaluate: ServiceBundle["evaluate"] = (host) => {
    if (!isLikeNode) Object(host.scope).process.env = { ...source.env };
    const evaluated = bundle.evaluate({ ...host, hooks: new SearchPlatform(host.sandbox, "", false).hooks });

    const build: EvaluatedService["build"] = (params) => {
      for (const create of creators) create(evaluated.variables);
      if (isLikeNode) evaluated.build(params);
      variables = evaluated.variables;
      const node = { onStart: () => loadLazyModules(evaluated.variables) };
      return { nodes: { [id]: () => node }, findSharedChange: () => undefined };
    };
    return { ...evaluated, build };
  };

  const run = new ServiceExecutor({ ...source.cluster, inFlightCap: 0 }, { ...bundle, evaluate }, false, false).begin();
  const at = isLikeNode ? 0 : laterMs;
  const inputs: (Input & { at: number })[] = [{ kind: "start", incarnation: 0, log: [], at, seed: Number(isLikeNode) }];
  try {
    for (let count = 0; !variables && count <= maxTimers; count++) {
      const input = inputs.shift();
      if (!input) break;

      const { effects } = await run.step(id, input);
      for (const effect of effects)
        if (effect.kind === "setTimer") inputs.push({ kind: "timer", name: effect.name, at: input.at + effect.ms });
      inputs.sort((left, right) => left.at - right.at);
    }
  } finally {
    run.close();
  }

  if (variables) return variables;
  throw new CannotCheckError(
    "ERR_CANNOT_LOAD",
    "A top-level await in the nodes' modules never finishes. Wait in onStart instead",
  );
}

/** Catches up with the test, which may have imported a module that the nodes load on demand. */
async function loadLazyModules(variables: readonly ModuleVariable[]): Promise<void> {
  for (const { file, isLazy, read } of variables)
    if (file && isLazy && (await findTestRunner().findExports(file, true))) read();
}
