/** Namesakes: other people with a student's name. The name alone would give their work to the student. */
import { basename, join } from "node:path";
import type { ClassFolder } from "../class-folder.ts";
import { grouped } from "../lists.ts";
import { readable } from "../read/spelling.ts";
import { knownStudents } from "../roster.ts";
import { filesBelow } from "../write-whole.ts";
import type { People } from "./people.ts";
import { isSource, isStranger, type Lead, type Source, type Stranger } from "./source.ts";
import { personsName } from "./whose-name.ts";

/**
 * Sets aside the work of other people with a student's name: a table of the platform has another number for the student, or the parts of the
 * name stand in the wrong order.
 */
export function withoutNamesakes(leads: readonly Lead[], folder: ClassFolder, people: People): Lead[] {
  const [sources, strangers] = [leads.filter(isSource), leads.filter(isStranger)];
  const numbers = grouped(numbersIn(folder, people), ({ student, platform }) => `${student} ${platform}`);
  const rightOf = ({ student, person }: Source) =>
    numbers.get(`${student} ${person?.platform}`)?.map(({ number }) => number) ?? [];
  // A student's own id beside the name decides, whatever number the platform has.
  const isForeign = (one: Source) =>
    !one.person?.isKnown && rightOf(one).length > 0 && !rightOf(one).includes(one.person?.number ?? "");
  // Moodle numbers the participants of each assignment anew, so its table counts only if it has almost all of these numbers.
  const ofMoodle = sources.filter((one) => one.person?.platform === "Moodle" && rightOf(one).length > 0);
  const foreign = ofMoodle.filter(isForeign).length;
  const isThisAssignment = foreign < ofMoodle.length && (foreign === 1 || foreign * 5 <= ofMoodle.length);
  const hasOtherNumber = (one: Source) => isForeign(one) && (one.person?.platform !== "Moodle" || isThisAssignment);
  // In some languages, Moodle writes the family's name first, and then in almost all names.
  const turned = sources.filter(({ person }) => person?.isTurned);
  const isRare = turned.length === 1 || turned.length * 2 <= sources.length;
  const isTurned = ({ person }: Source) => person?.isTurned === true && (person.platform === "Canvas" || isRare);
  // If one of two people with a name was not taken, nothing tells that the other one is the student.
  const doubted = new Set(strangers.map(({ path }) => personsName(path)));
  const isDoubted = ({ person, path }: Source) => person?.isKnown === false && doubted.has(personsName(path));
  const isOthers = (one: Source) => hasOtherNumber(one) || isTurned(one) || isDoubted(one);
  const others = sources.filter(isOthers).map((one): Stranger => {
    const { student, person, path, task } = one;
    const contradiction = hasOtherNumber(one)
      ? `${person?.platform} numbers this person ${person?.number}, and the student ${rightOf(one)[0]}`
      : isTurned(one)
        ? "its parts stand in the wrong order"
        : "another person has it, too";
    const why = `the name is that of ${student}, but ${contradiction}; if it is the student's, rename it to ${student}`;
    return { source: readable(basename(path)), why, perhaps: [student], path, task };
  });
  return [...sources.filter((one) => !isOthers(one)), ...strangers, ...others];
}

/** Finds the students' numbers on platforms, in the class list and in the tables that the class has kept. */
function numbersIn({ roster, downloads }: ClassFolder, people: People) {
  const tables = ["canvas", "worksheet"].flatMap((kind) => filesBelow(downloads, kind));
  const listed = tables.flatMap((table) => {
    try {
      return knownStudents(join(downloads, table));
    } catch {
      return []; // The table of an anonymous assignment has no names.
    }
  });
  return [...knownStudents(roster), ...listed].flatMap((one) => {
    const student = people.idOf(one);
    return student === undefined ? [] : (one.numbers ?? []).map((number) => ({ student, ...number }));
  });
}
