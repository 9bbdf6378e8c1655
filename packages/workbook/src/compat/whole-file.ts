/** The released entry `@workbook/workbook/whole-file`. */

export {
  /** @deprecated Internal to the workbook. @hidden */
  save,
} from "@workbook/course/internal/save";
export {
  /** @deprecated Use `writeAtomic` from `@workbook/launcher`. @hidden */
  writeAtomic as writeWhole,
} from "@workbook/launcher";
