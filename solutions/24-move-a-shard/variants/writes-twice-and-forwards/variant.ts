/** There's no catch-up, no timer and no cancellation. */
import type { Variant } from "@workbook/grading";

export const variant: Variant = {
  shape: "a source that runs the move itself, writes to both shards during the copy, and forwards requests afterwards",
};
