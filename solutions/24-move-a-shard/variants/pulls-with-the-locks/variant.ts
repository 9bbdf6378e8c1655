/** No row passes through the mover, and nobody waits for a transfer. */
import type { Variant } from "@workbook/grading";

export const variant: Variant = {
  shape: "a destination that pulls pages and takes the prepared transfers along, and a mover without a log",
};
