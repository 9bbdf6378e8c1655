/**
 * Model-checks and simulates a distributed protocol of your own, from an ordinary test. You give it your nodes, the
 * faults that may happen and what must hold. It tries every schedule, and fails the test with a diagram of a shortest
 * run that breaks a property.
 *
 * @example A shop that ships a duplicate order only once
 * ```ts
 * import { always, defineCluster, explore, sometimes } from "@workbook/checker";
 *
 * const shop = defineCluster("shop", () => ({
 *   nodes: {
 *     client: (ctx) => ({ onStart: () => ctx.send("shop", { type: "order" }) }),
 *     shop: (ctx) => ({
 *       onOrder() {
 *         // Remove this line, and the checker draws a run that ships twice.
 *         if (ctx.log.records.length > 0) return;
 *         ctx.log.force("shipped");
 *         ctx.emit("shipped");
 *       },
 *     }),
 *   },
 * }));
 *
 * await explore(shop(), {
 *   faults: { duplicates: 1, crashes: 1 },
 *   properties: [
 *     always("at most once", ({ emitted }) => emitted.length <= 1),
 *     sometimes("it ships", ({ emitted }) => emitted.length === 1),
 *   ],
 * });
 * ```
 * @see [Check your own protocol](/docs/CHECK-YOUR-OWN-PROTOCOL.md) starts from an empty project.
 * @see {@link checker/explore!explore | explore} lists the faults, and
 * {@link checker/grading-core/observer!Observations | Observations} what a predicate can read.
 * @see {@link checker/simulate!simulate | simulate} takes over when a cluster is too large to explore.
 * @packageDocumentation
 */

// For checking your own protocol.

export type { Context, Message, Node, NodeId, Plain, RequestFor } from "@workbook/harness";
export type { History, RegisterOperation } from "@workbook/properties";
export { CannotCheckError } from "./cannot-check.ts";
export { type Client, createClient } from "./client.ts";
export { type Cluster, defineCluster } from "./cluster.ts";
export type { CheckResult, ExploreResult, SimulateResult } from "./coverage.ts";
export { type ExploreOptions, explore } from "./explore.ts";
export { assertIsolation, assertLinearizable } from "./histories.ts";
export type { JepsenOperation } from "./jepsen.ts";
export { always, eventually, type Observations, type Property, sometimes } from "./properties.ts";
export { type SimulateOptions, simulate } from "./simulate.ts";
export { ModelError, ViolationError } from "./violation.ts";
