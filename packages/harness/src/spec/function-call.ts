/**
 * Some checks call a learner's function directly, as a unit test does. This is such a call as a report shows it. A
 * failing one is stored as JSON in the `data` of its violation.
 */
import * as z from "zod";
import type { Trace } from "./trace.ts";

const lines = z.array(z.string()).readonly();

const functionCallSchema = z.object({
  /** The call with its whole input, as source code. */
  source: lines,
  expected: lines,
  actual: lines,
  /** What the function printed during this call. */
  printed: lines,
  /** Explains the expected value, in a fixed-width font. */
  figure: lines,
  /**
   * True if the function returns a script (a schedule of events for a cluster), whose run is drawn too. Otherwise there
   * is only the call to show.
   */
  hasRun: z.boolean(),
});

export type FunctionCall = z.infer<typeof functionCallSchema>;

/** The fields to add to a violation's `data`, which holds no objects. */
export function encodeCall(call: FunctionCall): { readonly functionCall: string } {
  return { functionCall: JSON.stringify(call) };
}

/** The call that a run's violation is about, if it's about one. */
export function findFailedCall({ violation }: Pick<Trace, "violation">): FunctionCall | undefined {
  const json = violation?.data?.["functionCall"];
  return typeof json === "string" ? functionCallSchema.parse(JSON.parse(json)) : undefined;
}
