/**
 * The test and each node have their own copies of the service's modules. If the test has set up its copy, or if a
 * property reads that copy while the nodes change theirs, the verdict is about a different program than the author
 * thinks. This audit detects both.
 */

import { CannotCheckError, refuseWith } from "../cannot-check.ts";
import type { ClusterSource } from "../cluster.ts";
import { isData } from "../plain-objects.ts";
import type { Property } from "../properties.ts";
import type { ModuleVariable } from "../standalone/module-variables.ts";
import type { ServiceBundle } from "../standalone/service-bundle.ts";
import { Comparison } from "./comparison.ts";
import { type FreshCopies, type Hook, loadFreshCopies } from "./fresh-copies.ts";
import { type Heap, isObject } from "./heap.ts";
import { findImplementation, isMock } from "./mocks.ts";
import { traceReads } from "./predicate-reads.ts";
import { findCreator } from "./singletons.ts";
import { applyChange, describeChanges, describeMock, findRandomMocks, readTestModules } from "./test-setup.ts";
import { createInspector, createUnusable, findTwin, type TestValues, ValueCopier } from "./test-values.ts";

export interface Audit {
  /** A bundle that stops the check as soon as a node changes a variable that a property reads. */
  readonly fresh: ServiceBundle;
  /**
   * If the test has any setup: a bundle that repeats it in each node, and the error to throw if that changes the
   * verdict.
   */
  readonly setup?: { readonly bundle: ServiceBundle; readonly refusal: CannotCheckError };
}

export async function auditModules(
  source: ClusterSource,
  properties: readonly Property[],
  isSearch: boolean,
  heap: Heap,
): Promise<Audit> {
  const copies = await loadFreshCopies(source, isSearch);
  const { bundle, first } = copies;

  const readers = properties.map((property) => ({ property, canRead: traceReads(property.holds, heap) }));
  const isObserved = (value: unknown) => {
    const records = isMock(value) ? [Object(value).mock, Object(value).mock?.calls] : [];
    return [value, ...records].some((part) => readers.some(({ canRead }) => canRead("", part)));
  };
  const diff = await compareWithTest(source, copies, heap, isObserved);

  const withNode = new Comparison(heap, bundle, findSample(copies));
  const reads = readers.flatMap(({ property, canRead }) =>
    [...diff.values].flatMap(([variable, value]) => (canRead(variable.name, value) ? { property, variable } : [])),
  );
  const watch = (watched: ServiceBundle, watchedReads: typeof reads) =>
    watchSteps(watched, (variables) => {
      for (const { property, variable } of watchedReads) {
        const twin = findTwin(variable, variables);
        const isChanged = twin && compare(withNode, copies, variable, twin.read()).length > 0;
        if (isChanged) refuseWith(describeRead(property, variable));
      }
    });

  const fresh = watch(bundle, reads);
  const refusal = describeSetup(diff);
  if (!refusal) return { fresh };

  const creators = diff.changes.flatMap((change) => findCreator(change, first, bundle) ?? []);
  const created = creators.length > 0 && (await loadFreshCopies(source, isSearch, creators).catch(() => undefined));
  const rest = created ? await compareWithTest(source, created, heap, isObserved) : diff;

  // If a property reads a variable that the test has changed, we can't watch for further changes by a node. In that
  // case, don't connect copied fakes to the node's modules, where they could change the variable unnoticed.
  const watchable = reads.filter(({ variable }) => !diff.changes.some((change) => change.variable === variable));
  const test = watchable.length < reads.length ? { ...rest.test, variables: new Map() } : rest.test;
  const repeating = repeatSetup(await copies.compileWithMocks(), { ...rest, test });
  return { fresh, setup: { bundle: watch(repeating, watchable), refusal } };
}

type Diff = Awaited<ReturnType<typeof compareWithTest>>;

async function compareWithTest(
  source: ClusterSource,
  copies: FreshCopies,
  heap: Heap,
  isObserved: TestValues["isObserved"],
) {
  const { values, scripts } = await readTestModules(copies.first, source, heap);
  const comparison = new Comparison(heap, copies.bundle, findSample(copies), scripts);
  comparison.unwrapMock = (mock) => (isObserved(mock) ? undefined : findImplementation(mock, heap));
  const changes = [...values].flatMap(([variable, root]) =>
    compare(comparison, copies, variable, root).map((difference) => ({ ...difference, variable, root })),
  );

  const replaced = new Set(changes.flatMap(({ variable, path }) => (path.length === 0 ? variable : [])));
  const kept = [...values].filter(([variable, value]) => isObject(value) && !replaced.has(variable));
  const test: TestValues = {
    variables: new Map(kept.reverse().map(([variable, value]) => [value, variable])),
    isVariable: (name, value) =>
      [...values].some(([variable, current]) => variable.name === name && Object.is(current, value)),
    isObserved,
    inspect: createInspector(heap),
  };
  return { copies, values, changes, test, randomMocks: findRandomMocks(copies.bundle.globalNames.mentioned, heap) };
}

function compare(comparison: Comparison, { second }: FreshCopies, variable: ModuleVariable, actual: unknown) {
  return comparison.findDifferences([actual, variable.read(), findTwin(variable, second)?.read()]);
}

/** Returns an arbitrary function of the bundle, from which the inspector can find the bundle's script id. */
function findSample({ first }: FreshCopies): object {
  return first.find(({ file }) => file)?.read ?? {};
}

function repeatSetup(bundle: ServiceBundle, { copies, changes, test, randomMocks }: Diff): ServiceBundle {
  const evaluate: ServiceBundle["evaluate"] = (host) => {
    const copier = new ValueCopier(test, host.scope);
    for (const { owner, key, mock } of randomMocks)
      Object(host.scope)[owner][key] = copier.copy(mock, () => refuseWith(describeMock(`${owner}.${key}`)));

    const importMock = (id: string, nodeOriginal: object, variables: readonly ModuleVariable[]) => {
      const { specifier, location, exports, original } = bundle.mocks.get(id)!;
      const reject = () => refuseWith(describeMock(specifier, location));
      const copy = (value: unknown) =>
        isObject(value) && test.isObserved(exports) ? createUnusable(value, reject) : copier.copy(value, reject);

      copier.variables = variables;
      if (original && original !== exports) copier.addOriginals(original, nodeOriginal);
      return Object.fromEntries(Object.entries(exports ?? reject()).map(([name, value]) => [name, copy(value)]));
    };
    const evaluated = bundle.evaluate({ ...host, importMock });

    const build = (params: unknown) => {
      copier.variables = evaluated.variables;
      for (const create of copies.creators) create(evaluated.variables);
      for (const change of changes) {
        const reject = () => refuseWith(describeChanges([change]));
        const value = isData(change.value) ? structuredClone(change.value) : copier.copy(change.value, reject);
        applyChange(change, findTwin(change.variable, evaluated.variables) ?? reject(), value);
      }
      return evaluated.build(params);
    };
    return { ...evaluated, build };
  };
  return { ...bundle, evaluate };
}

function watchSteps(bundle: ServiceBundle, afterStep: Hook): ServiceBundle {
  const evaluate: ServiceBundle["evaluate"] = (host) => {
    const evaluated = bundle.evaluate(host);
    const build = (params: unknown) => {
      const built = evaluated.build(params);
      const findSharedChange = () => {
        const name = built.findSharedChange();
        if (name === undefined) afterStep(evaluated.variables);
        return name;
      };
      return { ...built, findSharedChange };
    };
    return { ...evaluated, build };
  };
  return { ...bundle, evaluate };
}

function describeSetup({ copies, changes, randomMocks }: Diff): CannotCheckError | undefined {
  const modules = [...copies.bundle.mocks.values()];
  const mocked = [
    ...modules.map(({ specifier }) => specifier),
    ...randomMocks.map(({ owner, key }) => `${owner}.${key}`),
  ];

  if (changes.length > 0) return describeChanges(changes, mocked);
  return mocked.length > 0 ? describeMock(mocked.join('", "'), modules[0]?.location) : undefined;
}

function describeRead(property: Property, { name, location }: ModuleVariable): CannotCheckError {
  const message = `The property "${property.name}" reads ${name}, but each node changes its own copy of that, so the property would never notice. Pass the value to ctx.emit, and read it from emitted`;
  return new CannotCheckError("ERR_SHARED_STATE", message, location);
}
