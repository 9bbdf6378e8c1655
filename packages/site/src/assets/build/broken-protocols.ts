/** Reads the buggy protocols whose counterexamples a lesson shows, as files that a reader can edit. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { asSubmission, type Declared, type Mutant, readMutants } from "@workbook/grading";
import { readSources } from "@workbook/grading/course";
import type { BuggyProtocol } from "../../grader/messages.ts";

/**
 * The buggy protocols that a lesson's page may include, by name.
 *
 * Each is the reference solution with one bug, so it gives the solution away, and only an edition with solutions
 * includes it. The warm-up is the exception: its buggy shop is the starter without the `todo`, which every learner has.
 */
export function readBuggyProtocols(root: string, id: string): ReadonlyMap<string, BuggyProtocol> {
  if (id === "00-warm-up") return new Map([["forgets-what-it-shipped", starterWithoutTodos(root, id)]]);

  const requirements = readMarkers(root, id);
  const mutants = readMutants(root, id).filter(({ name }) => requirements.has(name));
  return new Map(mutants.map((mutant) => [mutant.name, applyMutant(root, id, mutant, requirements.get(mutant.name))]));
}

/** Their names, without applying any mutant. */
export function listBuggyProtocols(root: string, id: string): string[] {
  const hasMutants = id !== "00-warm-up" && existsSync(join(root, "solutions", id));
  return [...(hasMutants ? readMarkers(root, id) : readBuggyProtocols(root, id)).keys()];
}

/** The mutants whose runs the lesson shows, each with the requirement that its marker names. */
function readMarkers(root: string, id: string): Map<string, string | undefined> {
  const lesson = readFileSync(join(root, "exercises", id, "README.md"), "utf8");
  const markers = lesson.matchAll(/<!-- counterexample: \S+ mutant=([\w-]+)(?: requirement=([\w-]+))?/g);
  return new Map([...markers].map(([, name = "", requirement]) => [name, requirement]));
}

function starterWithoutTodos(root: string, id: string): BuggyProtocol {
  const texts = readSources(join(root, "exercises", id, "starter"));
  const files = Object.entries(texts).map(([path, text]) => [
    path,
    text.replace(/^ *todo\(.*\);\n/gm, "").replace(", todo", ""),
  ]);

  return {
    mistake: "ships every order that arrives, even a duplicate",
    buggyFile: "shop.ts",
    spoils: false,
    fails: "once",
    files: Object.fromEntries(files),
  };
}

function applyMutant(root: string, id: string, mutant: Declared<Mutant>, fails = mutant.fails): BuggyProtocol {
  const { mistake, replaces } = mutant;
  const files = asSubmission(mutant, readSources(join(root, "solutions", id, "src")));
  return { mistake, buggyFile: replaces, spoils: true, fails, files };
}
