/** Compares paths. Unlike files.js, this loads no other file, so a sandboxed worker can use it. */
import { isAbsolute, relative, sep } from "node:path";

export function isInside(folder, path) {
  const relativePath = relative(folder, path);
  const isOnOtherDrive = isAbsolute(relativePath);
  return !isOnOtherDrive && relativePath.split(sep)[0] !== "..";
}
