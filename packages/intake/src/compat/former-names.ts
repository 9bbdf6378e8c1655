/** Old names of exports and exercises, kept so that released programs and existing classes still work. */
import { saveFile } from "../files.ts";

/**
 * Titles from earlier releases, by exercise. Instructors have named assignments after them, and used them in
 * `class.json`.
 */
export const formerTitles: Readonly<Record<string, readonly string[]>> = {
  "03-three-phase-commit": ["Three-phase commit"],
  "04-saga": ["Sagas: undo instead of lock"],
  "06-three-phase-commit-protocol": ["The three-phase commit protocol"],
  "11-saga-compensation": ["Sagas that survive crashes"],
  "14-saga-idempotency": ["Exactly once in effect"],
  "15-checkout-saga": ["A checkout, whole"],
  "17-outbox": ["The outbox"],
};

/**
 * @deprecated Use `writeAtomic` from `@workbook/launcher`.
 * @hidden
 */
export const writeWhole = saveFile;

export {
  /** @deprecated Use `Log`. @hidden */
  type Log as Tell,
  /** @deprecated Use `logToStderr`. @hidden */
  logToStderr as tellOnTerminal,
} from "../read/text.ts";
