/** Runs the analyses that tell a search what a node's state may leave out, and which limits to exceed. */
import type { FieldLimits } from "@workbook/harness";
import type { Node, Program } from "acorn";
import { type CodeConstants, findConstants } from "./capacity-constants.ts";
import { CounterSaturation } from "./counter-saturation.ts";
import { findIgnoredReads } from "./ignored-reads.ts";
import { MemberDefinitions } from "./member-definitions.ts";
import { isCaptured, type SyntaxIndex } from "./syntax-index.ts";

/** The saturation limits of fields, and the constants that may be limits of another kind. */
export interface CodeLimits extends FieldLimits, CodeConstants {}

export function findLimits(program: Program, syntax: SyntaxIndex, isOwn: (node: Node) => boolean) {
  const definitions = new MemberDefinitions(program, syntax);
  const counters = new CounterSaturation(syntax, definitions, isOwn);
  const variables = counters.findVariables();
  const ofNode = counters.findNodeFields();

  const times = findIgnoredReads("now", syntax, definitions, isOwn);
  const draws = findIgnoredReads("random", syntax, definitions, isOwn);
  return {
    variables,
    fields: counters.findClassFields(),
    ...(ofNode && { ofNode }),
    inClosures: [...variables.keys()].some(isCaptured),
    ignoredReads: [...times.calls, ...draws.calls],
    stillClock: times.areConstant,
    pausesAtRandom: draws.areConstant,
    ...findConstants(program, syntax, isOwn),
  };
}
