/**
 * Reads what a mock function of Vitest or Jest would do, without calling it, and makes the mocks of nodes. Neither
 * library has a public API for all of that.
 */
import type { Sandbox } from "@workbook/harness";
import { refuse } from "../cannot-check.ts";
import type { Heap } from "./heap.ts";

export function isMock(value: unknown): boolean {
  return typeof value === "function" && Reflect.get(value, "_isMockFunction") === true;
}

function doNothing(): void {}

/**
 * Returns the function that each call of a mock runs. There's none if the calls differ, or if the mock comes from an
 * unknown library.
 */
export function findImplementation(mock: object, heap: Heap): object | undefined {
  const { getMockImplementation, _protoImpl } = Object(mock);
  if (!getMockImplementation) return undefined;
  const scope = Object(heap.readClosure(getMockImplementation));

  // Vitest 4 and later
  if (scope.config?.onceMockImplementations) {
    const configs = [scope.config, heap.readClosure(mock)["prototypeConfig"]].filter(Boolean);
    if (configs.some((config) => config.onceMockImplementations.length > 0)) return undefined;
    return configs.map((config) => config.mockImplementation).find(Boolean) ?? scope.config.mockOriginal ?? doNothing;
  }

  // Vitest 3
  if (scope.onceImplementations?.length === 0) return getMockImplementation() ?? scope.state.getOriginal() ?? doNothing;

  // Jest, whose spies wrap the original
  const config = scope.mocker?._ensureMockConfig?.(mock);
  if (config?.specificMockImpls?.length !== 0) return undefined;
  const isSpy = /^function \(\) \{\s*return original\.apply\(this, arguments\);\s*\}$/.test(config.mockImpl);
  return isSpy ? Object(heap.readClosure(config.mockImpl)["original"]) : (config.mockImpl ?? _protoImpl ?? doNothing);
}

/** True for a field that belongs to the mocking library, and not to the function that is mocked. */
export function isMockField(key: string | symbol): boolean {
  return typeof key === "symbol" || /mock/i.test(key) || key === "withImplementation";
}

/** True for a mock of Vitest 4 or later that still does what it was created with, or for any mock that does nothing. */
export function isUnconfigured(mock: object, heap: Heap): boolean {
  const implementation = findImplementation(mock, heap);
  if (!implementation) return false;

  const initial = heap.readClosure(Object(mock).getMockImplementation)["mockImplementation"];
  return implementation === (initial ?? doNothing);
}

type Implementation = (...args: unknown[]) => unknown;

const nodeMocks = new WeakMap<object, { isConfigured: boolean }>();

/** Returns `undefined` unless {@link createMock} has made the value. */
export function findNodeMock(value: unknown): { readonly isConfigured: boolean } | undefined {
  return nodeMocks.get(value as object);
}

/** The methods that configure a mock, each of which also has a form that ends in `Once`. */
const setters: Readonly<Record<string, (argument: unknown) => Implementation>> = {
  mockImplementation: (implementation) => implementation as Implementation,
  mockReturnValue: (value) => () => value,
  mockResolvedValue: (value) => async () => value,
  mockRejectedValue: (error) => () => Promise.reject(error),
  mockReturnThis: () => Object.prototype.valueOf,
};

/** Stands in for `vi.fn` and `jest.fn`, which would keep every node that has called a mock in memory. */
export function createMock(reject: () => never, initial?: Implementation): object {
  const state = { isConfigured: false };
  const queued: Implementation[] = [];
  let current = initial ?? doNothing;

  const createSetter = (name: string) => {
    const toImplementation = setters[name.replace(/Once$/, "")] ?? reject();
    return (argument: unknown) => {
      state.isConfigured = true;
      if (name.endsWith("Once")) queued.push(toImplementation(argument));
      else current = toImplementation(argument);
      return mock;
    };
  };

  // Each mock needs a target of its own, which can be constructed.
  function empty(): void {}
  const mock: object = new Proxy(initial ?? empty, {
    apply: (_, self, args) => Reflect.apply(queued.shift() ?? current, self, args),
    construct: (_, args) => Reflect.construct(queued.shift() ?? current, args),
    get: (target, key) => (String(key).startsWith("mock") ? createSetter(String(key)) : Reflect.get(target, key)),
  });
  nodeMocks.set(mock, state);
  return mock;
}

/** Stands in for `vi` and `jest`. */
export function createMockLibrary(reject: () => never): object {
  const members = {
    fn: (implementation?: Implementation) => createMock(reject, implementation),
    hoisted: (create: () => unknown) => create(),
    mocked: (value: unknown) => value,
  };
  return new Proxy({}, { get: (_, name) => Reflect.get(members, name) ?? reject() });
}

/**
 * Stands in for the module `vitest`. The bundler's interop keeps a module's prototype, which therefore has the exports.
 */
export function createVitest(sandbox: Sandbox): { readonly vi: object } {
  const message =
    "of Vitest, a node can only use vi.fn, and can't read its calls; use node:assert for a check, and ctx.emit to record a call";
  const reject = () => refuse(sandbox, "ERR_CANNOT_LOAD", message);
  const vi = createMockLibrary(reject);
  return Object.create(new Proxy({}, { get: (_, name) => (name === "vi" ? vi : name === "__esModule" || reject()) }));
}
