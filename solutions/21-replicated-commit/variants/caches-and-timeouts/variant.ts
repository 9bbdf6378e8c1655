/**
 * The shape of a production system: it avoids round trips to the log, and makes requests wait instead of dropping them.
 */
import type { Variant } from "@workbook/grading";

export const variant: Variant = {
  shape:
    "a coordinator that caches decisions and has a vote timeout, and a participant that holds reads until their key is unlocked",
};
