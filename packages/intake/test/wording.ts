/** Prepares messages for snapshots, which `vitest -u` updates after a rewording. */
import { tmpdir } from "node:os";

/**
 * Removes what differs between runs and courses: temporary folders, and the ends of the lists of exercises and
 * settings.
 */
export function portable(messages: string | readonly string[]): string {
  return [messages]
    .flat()
    .join("\n")
    .replaceAll(tmpdir(), "TMP")
    .replace(/TMP[/\\][\w-]+[/\\]?/g, "")
    .replace(/(00-warm-up|schema, name), .*/g, "$1, …");
}

/** The message of the error that a function must throw. */
export function errorOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    return portable((error as Error).message);
  }
  throw new Error("it did not throw");
}
