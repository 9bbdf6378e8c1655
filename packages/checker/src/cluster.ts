/** Cluster definitions. Each remembers its file, because the checker runs an instrumented copy of the code. */
import { normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { type Context, copyPlain, type Cluster as EngineCluster } from "@workbook/harness";
import { mutableCopy } from "@workbook/harness/internal";
import * as z from "zod";
import { CannotCheckError, locateCall } from "./cannot-check.ts";
import { type ClusterBundle, compileCluster } from "./standalone/compile-cluster.ts";
import { hasSecondParameter } from "./standalone/outer-writes.ts";
import { compileService, type ServiceBundle, type ServiceOptions } from "./standalone/service-bundle.ts";
import { findTestRunner } from "./test-runners.ts";
import { parse, strictObject } from "./validation.ts";

/** A set of nodes to check, which a function from {@link defineCluster} returns. */
export interface Cluster {
  /** The name of its definition. */
  readonly name: string;
  /** The names of its nodes, in the order in which they start. */
  readonly nodes: readonly string[];
}

/** What the engine needs to know about a cluster. */
export interface ClusterSource {
  readonly cluster: Omit<EngineCluster, "inFlightCap">;
  readonly file: string;
  /** The cluster's function, as the test has loaded it. */
  readonly build: object;
  /** The environment variables at the time when the test loaded the cluster. */
  readonly env: Readonly<Record<string, string | undefined>>;
  compile(isSearch: boolean): Promise<ClusterBundle>;
  compileService(options: ServiceOptions): Promise<ServiceBundle>;
}

const sources = new WeakMap<Cluster, ClusterSource>();

const factorySchema = z.custom((node) => typeof node === "function", "expected a function: (ctx) => new MyNode(ctx)");
const shapeSchema = strictObject({ nodes: z.record(z.string(), factorySchema), stepLimit: z.int().min(1).optional() });

/**
 * Defines a cluster of nodes, and returns a function that builds it from its parameters.
 *
 * Call it at the top level of a file, which may be the test file. The checker compiles its own copy of the nodes from
 * that file.
 *
 * @param name a string literal that is unique in the file
 * @param build takes plain data, and returns a factory for each node. A factory runs at the first start and after each
 * crash, and returns an object with handlers: `onStart()`, `onTimer(name)`, and `onPing(from, message)` for a message
 * of type `ping`. `stepLimit` is the number of calls and loop iterations after which a handler counts as an infinite
 * loop: 200,000 by default.
 * @example
 * ```ts
 * import { defineCluster } from "@workbook/checker";
 *
 * const ping = defineCluster("ping", ({ text }: { text: string }) => ({
 *   nodes: {
 *     client: (ctx) => ({ onStart: () => ctx.send("server", { type: "ping", text }) }),
 *     server: (ctx) => ({ onPing: (_from, message) => ctx.emit(message.text) }),
 *   },
 * }));
 * console.log(ping({ text: "hello" }).nodes); // ["client", "server"]
 * ```
 */
export function defineCluster<Params = void>(
  name: string,
  build: (params: Params) => {
    /** A factory for each node, by its name. Nodes start in this order. */
    nodes: Record<
      string,
      // biome-ignore lint/suspicious/noExplicitAny: each node narrows the context and the messages to those of its protocol
      (ctx: Context<any, any>) => object | Record<`on${string}`, (from: string, ...args: any[]) => unknown>
    >;
    /** The number of calls and loop iterations after which a handler counts as an infinite loop. Default: 200,000. */
    stepLimit?: number;
  },
): (params: Params) => Cluster {
  if (typeof name !== "string" || typeof build !== "function")
    throw new TypeError('defineCluster takes a name and a function: defineCluster("name", () => ({ nodes: { … } }))');

  const file = findCallingFile();
  const origin = { file, name, runner: findTestRunner() };
  const bundles: Record<string, Promise<ClusterBundle>> = {};
  const serviceBundles: Record<string, Promise<ServiceBundle>> = {};
  const compilers: Omit<ClusterSource, "cluster"> = {
    file,
    build,
    env: { ...process.env },
    compile: (isSearch) => (bundles[`${isSearch}`] ??= compileCluster(origin, isSearch)),
    compileService(options) {
      const key = JSON.stringify(options, Object.keys(options).sort());
      serviceBundles[key] ??= compileService(origin, options);
      return serviceBundles[key];
    },
  };

  return function create(givenParams, ...others: unknown[]) {
    if (others.length > 0 && hasSecondParameter(build)) {
      const call = new Error();
      Error.captureStackTrace(call, create);
      const message = `the cluster "${name}" takes only one parameter; put its values into one object`;
      throw new CannotCheckError("ERR_UNSUPPORTED", message, locateCall(call));
    }

    const params = givenParams === undefined ? null : copyPlain(givenParams, `the parameters of ${name}`);
    const shape = build((mutableCopy(params) ?? undefined) as Params);
    parse(shapeSchema, shape, `the cluster ${name}`);

    const cluster = { name, nodes: Object.keys(shape.nodes) };
    sources.set(cluster, { cluster: { name, params, nodes: shape.nodes }, ...compilers });
    return cluster;
  };
}

export function findSource(cluster: Cluster): ClusterSource {
  const source = sources.get(cluster);
  if (source) return source;
  throw new TypeError(
    'Expected a cluster. Define one with const mine = defineCluster("mine", () => ({ nodes: { … } })), and pass mine()',
  );
}

/** Reads V8's call sites, because test runners rewrite the text of a stack trace. */
function findCallingFile(): string {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: NodeJS.CallSite[] } = {};

  Object.assign(Error, { prepareStackTrace: (_: Error, sites: unknown) => sites, stackTraceLimit: 1 });
  Error.captureStackTrace(holder, defineCluster);
  const file = holder.stack?.[0]?.getFileName() ?? "";

  Object.assign(Error, { prepareStackTrace, stackTraceLimit });

  return file.startsWith("file:") ? fileURLToPath(file) : normalize(file);
}
