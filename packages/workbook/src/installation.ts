/** Where the course is, and what kind of installation it is. */
export {
  isFullClone,
  isHandout,
  isInstalled,
  learnerFolder,
  root,
  version,
} from "@workbook/course/internal/installation";
