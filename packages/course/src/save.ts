/** Writes whose failure is reported but not fatal. */
import { diskSentence } from "@workbook/launcher/internal";

/** Runs a write. A system error is printed and sets the exit code, but doesn't end the command or watch mode. */
export function save(what: string, write: () => void): void {
  try {
    write();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    process.stderr.write(`${what} was not saved. ${diskSentence(error) ?? String(error)}\n`);
    process.exitCode = 1;
  }
}
