/** Finds two requirements of an exercise with the same id. */
import { locateRequirement, type RequirementDefinition } from "./requirement.ts";

/** The ids of the requirements that a grade has loaded so far. */
export class RequirementIds {
  private readonly titles = new Map<string, string>();

  /**
   * Adds a requirement, unless its file may be a learner's own test, which often begins as a copy of a visible
   * requirement.
   *
   * @returns an error message if its id is taken
   */
  add({ title, options: { id }, demonstrates }: RequirementDefinition, file: string): string | undefined {
    const { exercise, visibility } = locateRequirement(file);
    const isAuthorsFile = visibility === "hidden" || /[\\/]visible\.test\.ts$/.test(file);
    if (demonstrates || !isAuthorsFile) return undefined;

    const key = `${exercise} ${id}`;
    const owner = this.titles.get(key);
    if (owner !== undefined) return `the id "${id}" already belongs to "${owner}"; give each requirement its own id`;
    this.titles.set(key, title);
    return undefined;
  }
}
