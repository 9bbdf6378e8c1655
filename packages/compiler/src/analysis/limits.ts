/** Runs the analyses that tell a search what a node's state may leave out, and which limits to exceed. */
import type { FieldLimits } from "@workbook/harness";
import { type Limit, specialLimits } from "@workbook/harness/internal";
import type { Node, Program } from "acorn";
import type { Variable } from "eslint-scope";
import { Bookkeeping } from "./bookkeeping.ts";
import { type CodeConstants, findConstants, type LimitSites } from "./capacity-constants.ts";
import { CounterSaturation } from "./counter-saturation.ts";
import { findIgnoredReads } from "./ignored-reads.ts";
import { measuresDelays } from "./measured-delays.ts";
import { MemberDefinitions } from "./member-definitions.ts";
import { Places } from "./places.ts";
import { isCaptured, type SyntaxIndex } from "./syntax-index.ts";
import { Wrappers } from "./wrappers.ts";

/** The saturation limits of fields, and the constants that may be limits of another kind. */
export interface CodeLimits extends FieldLimits, CodeConstants {}

/** The limits that go into a bundle, and the places in the code that have to be instrumented for them. */
export interface FoundLimits extends CodeLimits, LimitSites<Node> {
  /** The saturation limits of local variables. */
  readonly variables: ReadonlyMap<Variable, Limit>;
  /** The calls of `ctx.now()` and `ctx.random()` that add nothing to a node's state. */
  readonly ignoredReads: readonly Node[];
  /** The calls of `ctx.now()` whose times end in unread fields of `this`. */
  readonly storedReads: readonly Node[];
  /** The calls of `ctx.now()` whose times end in unread fields of records. */
  readonly recordedReads: readonly Node[];
}

export function findLimits(program: Program, syntax: SyntaxIndex, isLearnerCode: (node: Node) => boolean): FoundLimits {
  const definitions = new MemberDefinitions(program, syntax);
  const places = new Places(syntax, definitions, isLearnerCode);
  const wrappers = new Wrappers(syntax, definitions, places, isLearnerCode);
  const bookkeeping = new Bookkeeping(syntax, places, wrappers);
  const counters = new CounterSaturation(syntax, places, bookkeeping, isLearnerCode);
  const variables = counters.findVariables();
  const ofNode = counters.findNodeFields();

  const analyses = { syntax, definitions, places, wrappers, bookkeeping, isLearnerCode };
  const times = findIgnoredReads("now", analyses);
  const draws = findIgnoredReads("random", analyses);

  // A time may wait in a constant on its way to a field.
  for (const parent of times.stored.map((call) => syntax.requireParent(call))) {
    const variable = parent.type === "VariableDeclarator" && syntax.variableDeclaredBy(parent.id);
    if (variable) variables.set(variable, specialLimits.unread);
  }

  return {
    variables,
    fields: counters.findClassFields(),
    ...(ofNode && { ofNode }),
    inClosures: [...variables.keys()].some(isCaptured),
    ignoredReads: [...times.calls, ...draws.calls],
    storedReads: times.stored,
    recordedReads: times.recorded,
    stillClock: times.onlySetDelays,
    pausesAtRandom: draws.onlySetDelays,
    ...(measuresDelays(syntax, definitions, isLearnerCode) && { measuresDelays: true }),
    ...findConstants(program, syntax, isLearnerCode),
  };
}
