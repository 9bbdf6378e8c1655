/**
 * The coordinator retries twice before it aborts, so a participant needs no timer: it just votes and follows the
 * decision.
 */
import type { Variant } from "@workbook/grading";

export const variant: Variant = {
  shape: "only the coordinator has timers, and it retries before it aborts",
};
