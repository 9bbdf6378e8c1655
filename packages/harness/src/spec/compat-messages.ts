/**
 * Compatibility with messages that have no error code: the violations in stored traces and tokens, and goals whose
 * `missing` returns a bare string. The patterns are frozen, and don't follow today's messages.
 */
import type { Diagnosis } from "./property.ts";
import type { TraceViolation } from "./trace.ts";

const stuckEnding =
  /: (no message is in flight|the messages and timers that remain|after [^,]+, (the same \w+ can|no schedule changes)|the checker waited)[^:]*$/;

/** Recognizes a missed goal by the wording of its message. */
export function classifyStoredMiss(property: string, sentence: string): TraceViolation["kind"] {
  const startsWith = (start: string) => sentence.startsWith(start);
  if (startsWith(`no schedule within the bounds leads to "${property}"`)) return "unreached";
  if (sentence === `this run ends without "${property}"`) return "unreached";

  const stuckOpenings = [`the goal "${property}" is never reached`, `${property} never comes`];
  return stuckOpenings.some(startsWith) || stuckEnding.test(sentence) ? "stuck" : undefined;
}

const verbPattern =
  /\b(never|still|forever|is|are|was|were|has|have|(is|has|does|ca|wo)n't|can|cannot|does|(wait|stay|remain|keep|hold|get|lack)s?)\b/;

/**
 * A bare string may be a full clause, such as "p2 never decides", or a fragment, such as "an answer". Only a verb tells
 * them apart.
 *
 * @param verdict the clause that introduces a fragment
 */
export function diagnoseBareMessage(missing: string, verdict: string): Diagnosis {
  const details = { code: "goal-missed", data: { missing } };
  if (verbPattern.test(missing)) return { ...details, sentence: missing };
  return { ...details, sentence: `${verdict} (missing: ${missing})`, nodes: [] };
}
