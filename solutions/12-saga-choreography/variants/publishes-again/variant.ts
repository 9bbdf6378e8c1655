/**
 * No outbox: a service remembers the events that it has handled. When a duplicate arrives, it republishes the same
 * result.
 */
import type { Variant } from "@workbook/grading";

export const variant: Variant = {
  shape:
    "uses an inbox instead of an outbox: publishes nothing on restart, and republishes its event when the bus redelivers the cause",
};
