/**
 * The rule that tells whose a name, an entry or a row is, for all platforms: an exact id, login or address decides, then an exact full name
 * that only one student has. A part of a name proves nothing, and a contradiction tells nobody.
 */

import { grouped, unique } from "../lists.ts";
import { readingsOf } from "../read/spelling.ts";
import { idIn, isParticipant } from "../read/student-id.ts";
import { lettersOf, spaced, wordsOf } from "../read/words.ts";
import type { KnownStudent, Student } from "../roster.ts";

/**
 * The clue that tells a student: a name, or an id, a login or an address. Of the latter, `whole` is the whole text, and `mark` stands among
 * other words. There, a short `number` can also be that of a task or a section.
 */
export type Certainty = "name" | "whole" | "mark" | "number";

/** The id of the student, or the reason why nobody is certain. */
export type Identified = { readonly student: string; readonly by: Certainty } | { readonly why: string };

/** A person as a platform describes one. */
export interface Person {
  readonly name: string;
  /** Cells that can have an id, a login or an address. */
  readonly marks?: readonly string[];
  /** The platform's own numbers. One can be a student's id by chance, so it counts only beside the student's name. */
  readonly numbers?: readonly string[];
}

/** The reason why a text without any student's name, id, login or address tells nobody. */
export const nobody =
  "no student in the roster has this name or id; add the student to roster.csv, or rename this to the id of its student";

/** Words that people and platforms write beside a name. They are no part of it. */
const idle =
  /^(\d+|v\d+|hw\d*|homework|assignment|submissions?|submitted|task\d*|exercises?|solutions?|final|week\d*|lab\d*|copy|work|project|late|main|master|abgabe|aufgabe|hausaufgabe|losung|kopie|text|link|html|eml|tsx?|txt|git|zip|rar|7z|tar|t?gz|part|crdownload|download)$/;

/** A login of a university, or a name on GitHub. */
type LoginKind = "login" | "handle";

/** Short numbers keep their zeros, because they can be those of tasks. */
const withoutZeros = (mark: string) => mark.replace(/^0+(?=[1-9]\d{3,}$)/, "");

function knownOf({ email = "", logins = [], ...student }: KnownStudent) {
  return {
    ...student,
    email,
    /** Tells whether the class list has a login of the student, so that another one is that of another person. */
    hasLogin: logins.some((login) => /^[^@]*\p{L}[^@]*$/u.test(login) && !isParticipant(login)),
    /** The id, the logins and the address. */
    marks: [student.id, ...logins, ...(student.handles ?? []), email].map(spaced).filter(Boolean),
  };
}
type Known = ReturnType<typeof knownOf>;
type Index = ReadonlyMap<string, Known[]>;

/** The students of a class, and the one finder for them. */
export class People {
  readonly #byId: Index;
  readonly #byName: Index;
  readonly #byMark: Index;
  /** By the part of an address before its `@`. It is often a login, but also often a common word, so it counts only alone. */
  readonly #byMailbox: Index;
  readonly #byWord: Index;
  readonly #byGroup: Index;

  constructor(students: readonly KnownStudent[]) {
    const all = students.map(knownOf);
    const by = (keysOf: (one: Known) => string[]) => {
      const index = new Map<string, Known[]>();
      for (const one of all)
        for (const key of unique(keysOf(one))) if (key) index.set(key, [...(index.get(key) ?? []), one]);
      return index;
    };
    this.#byId = grouped(all, ({ id }) => id);
    this.#byName = by((one) => (isUnnamed(one) ? [one.name, one.id] : [one.name]).flatMap(namesOf));
    this.#byMark = by(({ marks }) => marks.map(withoutZeros));
    this.#byMailbox = by(({ hasLogin, handles, email }) =>
      hasLogin || handles ? [] : [spaced(email.replace(/@.*/, ""))],
    );
    this.#byWord = by(({ name }) => wordsOf(name));
    this.#byGroup = by(({ groups = [] }) => groups.map(lettersOf));
  }

  /** Finds the student of a person whom a platform describes. */
  find({ name, marks = [], numbers = [] }: Person): Identified {
    const named = this.#called(name);
    const own = marks.filter((mark) => mark.trim() !== "");
    const keys = own.flatMap((mark) => [spaced(mark), spaced(idIn(mark.trim()))]);
    const byAddress = unique(
      keys.flatMap((key) => (this.#marked(key) ?? []).filter((one) => spaced(one.email) === key)),
    );
    const exact = unique(keys.flatMap((key) => this.#marked(key) ?? this.#byMailbox.get(key) ?? []));
    const byNumber = numbers.flatMap((number) => this.#marked(spaced(number)) ?? []);
    const marked = unique([...exact, ...byNumber]);
    const both = marked.filter((one) => named.includes(one));
    const best = [byAddress, both, marked, named].find(({ length }) => length > 0) ?? [];
    const [only, ...others] = best;
    if (!only) return { why: nobody };
    if (others.length > 0) return severalOf(best);
    if (marked.length === 0) {
      const isLogin = (mark: string) => /^[^\s@]*\p{L}[^\s@]*$/u.test(mark) && !isParticipant(mark);
      if (!isAnother(only, own) && !(only.hasLogin && own.some(isLogin))) return { student: only.id, by: "name" };
      return { why: `the name is that of ${only.id} (${only.name}), but the id or the address is another one` };
    }
    if (named[0] && !named.includes(only)) return contradiction(named[0], only);
    const isSure = named.includes(only) || byAddress.length > 0 || isUnnamed(only);
    if (isSure || (exact.includes(only) && !isAnother(only, own) && isLike(name, only.name)))
      return { student: only.id, by: "whole" };
    return {
      why: `the number is that of ${only.id} (${only.name}), but the name is not; if it is the name of a group, add a column group to roster.csv; if this is the student's work, give its path in the column source`,
    };
  }

  /** Finds the id in this class of a student from another list. */
  idOf({ id, name, email = "", logins = [] }: KnownStudent): string | undefined {
    const found = this.find({ name, marks: [id, email, ...logins] });
    return "student" in found ? found.student : undefined;
  }

  /**
   * Finds the student whose name, id, login or address a text has, with nothing else that could be a part of a name.
   * @param by says that a platform writes a login there, which can look like the name of another person
   */
  identify(text: string, by?: LoginKind): Identified {
    const found = readingsOf(text).map((reading) => this.#inText(reading, by));
    const told = found.filter((one) => "student" in one);
    const [first] = found;
    if ("student" in first! || told.length === 0 || first!.why !== nobody) return first!;
    // In different encodings, a name can be that of different students.
    const students = unique(told.map(({ student }) => student));
    return students.length === 1 ? told[0]! : severalOf(students.map((id) => ({ id })));
  }

  /**
   * Tells whether a name has the parts of a student's name in the wrong order, so that it can be another person's: Lee Ann, and not Ann Lee.
   * @param isFamilyFirst tells that the platform writes the family's name first
   */
  isTurned(id: string, name: string, isFamilyFirst: boolean): boolean {
    const student = this.#byId.get(id)?.findLast(({ family }) => family);
    const [all, last] = [lettersOf(student?.name ?? ""), lettersOf(student?.family ?? "")];
    const first = all.startsWith(last) ? all.slice(last.length) : all.slice(0, all.length - last.length);
    return first + last !== last + first && lettersOf(name) === (isFamilyFirst ? first + last : last + first);
  }

  /** Finds the members of the group that the name of a submission tells. Platforms put a number behind the group's name. */
  membersOf(group: string): string[] {
    return (this.#byGroup.get(lettersOf(group.replace(/(_LATE)?_\d+$/, ""))) ?? []).map(({ id }) => id);
  }

  /** Finds the students whom a person may mean by an id, a login, an address or a whole name. */
  named(text: string): string[] {
    const marked = [text, idIn(text.trim())].map((mark) => this.#marked(spaced(mark)) ?? []);
    const found = [...marked, this.#called(text)].find(({ length }) => length > 0) ?? [];
    const exact = found.filter(({ id }) => spaced(id) === spaced(text));
    return (exact.length === 1 ? exact : found).map(({ id }) => id);
  }

  /** An exact mark wins over one that differs by leading zeros, which spreadsheets drop. */
  #marked(mark: string): Known[] | undefined {
    const found = this.#byMark.get(withoutZeros(mark));
    return found?.some(({ marks }) => marks.includes(mark)) ? found.filter(({ marks }) => marks.includes(mark)) : found;
  }

  #called(name: string): Known[] {
    const [first = [], ...others] = readingsOf(name).map((reading) => this.#byName.get(lettersOf(reading)) ?? []);
    return first.length > 0 ? first : unique(others.flat());
  }

  #inText(written: string, by: LoginKind | undefined): Identified {
    const text = spaced(written);
    // A first name is also the mailbox of some students, but not of all who have it.
    const byMailbox = by || !this.#byWord.has(text) ? this.#byMailbox.get(text) : undefined;
    const whole = this.#marked(text) ?? byMailbox ?? [];
    if (whole.length > 1) return severalOf(whole);
    if (whole[0]) return { student: whole[0].id, by: "whole" };
    const words = text.split(" ");
    const runs = this.#runsIn(words);
    const named = unique(runs.flatMap((run) => run.named));
    const marked = unique(runs.flatMap((run) => run.marked));
    const both = named.filter((one) => marked.includes(one));
    const left = both.length > 0 ? both : named.length === 0 ? marked : marked.length === 0 ? named : [];
    const [only, ...others] = left;
    if (!only) return named[0] && marked[0] ? contradiction(named[0], marked[0]) : { why: nobody };
    if (others.length > 0) return severalOf(left);
    const isCovered = (at: number) => runs.some(({ from, to }) => from <= at && at < to);
    const rest = words.filter((word, at) => !isCovered(at) && (!idle.test(word) || isAnother(only, [word])));
    // A dash can stand in a login, but other signs end it. No word contradicts an address, or a login where the roster has no name.
    const all = written.split(/[^\p{L}\p{M}\p{N}.@-]+/u);
    rest.push(...all.filter((part) => part.includes("@") && isAnother(only, [part])));
    const parts = all.filter((part) => only.marks.includes(spaced(part)));
    if (rest.length > 0 && !parts.some((part) => part.includes("@") || isUnnamed(only)))
      return {
        why: `has the name, the id or the login of ${only.id} (${only.name}), but also "${rest.join(" ")}", so it can be another person's; if it is this student's, rename it to ${only.id}`,
      };
    if (marked.length === 0 && ((by === "login" && only.hasLogin) || (by === "handle" && only.handles)))
      return {
        why: `this is the name of ${only.id} (${only.name}), but not the login; if it is this student's, rename it to ${only.id}`,
      };
    const certainty = /^\d{1,3}$/.test(only.id) ? "number" : "mark";
    return { student: only.id, by: named.length > 0 ? "name" : certainty };
  }

  /** Finds the longest runs of words that are a name or a mark. */
  #runsIn(words: readonly string[]) {
    const runs = words.flatMap((_, from) =>
      words.slice(from, from + 12).flatMap((_, more) => {
        const own = words.slice(from, from + more + 1);
        const [named, marked] = [this.#byName.get(own.join("")) ?? [], this.#marked(own.join(" ")) ?? []];
        return named.length + marked.length > 0 ? [{ from, to: from + more + 1, named, marked }] : [];
      }),
    );
    return runs.filter((run) => !runs.some((one) => one !== run && one.from <= run.from && run.to <= one.to));
  }

  /**
   * Lists the students whose work this could be, because it has a word of their name. Their grade is then no zero.
   * @param isNameless tells that the text has no name, so that it can be anybody's
   */
  perhaps(text: string, isNameless = false): string[] {
    const words = unique(readingsOf(text).flatMap((reading) => spaced(reading).split(" ")));
    const marked = words.flatMap((word) => this.#marked(word) ?? this.#byMailbox.get(word) ?? []);
    // Canvas writes `leeann`.
    const isPart = (word: string) =>
      words.some((one) => one === word || (word.length > 2 && (one.startsWith(word) || one.endsWith(word))));
    const named = [...this.#byWord].flatMap(([word, students]) => (isPart(word) ? students : []));
    const found = [...named, ...marked];
    const all = isNameless ? [...this.#byWord.values()].flat() : [];
    // An unknown login can look like the name of one student, and be that of another.
    found.push(...all.filter(({ hasLogin, handles }) => found.length === 0 || !(hasLogin || handles?.length)));
    return unique(found).map(({ id }) => id);
  }
}

/**
 * Finds a student as people name one: by id, address or name. `undefined` if nobody has it.
 * @throws Error when several students have it
 */
export function studentNamed(students: readonly Student[], text: string): Student | undefined {
  const found = new People(students).named(text);
  if (found.length > 1) throw new Error(`${text} can be ${found.join(" or ")}; write the id`);
  return students.find(({ id }) => id === found[0]);
}

function severalOf(students: readonly Pick<Known, "id">[]): Identified {
  return { why: `it could be ${students.map(({ id }) => id).join(" or ")}; rename this to the id of its student` };
}

function contradiction(name: Known, mark: Known): Identified {
  return {
    why: `the name is that of ${name.id} (${name.name}), but a number or a login is that of ${mark.id} (${mark.name}); to take it, give its path in the roster's column source`,
  };
}

/** Tells whether an id or an address of a student's kind is another one: the numbers have as many digits, or the addresses one domain. */
function isAnother({ marks }: Known, others: readonly string[]): boolean {
  const kindOf = (mark: string) => (/^\d{4,}$/.test(mark) && !/^(19|20)\d\d$/.test(mark) ? mark.length : undefined);
  return others.some((other) => {
    const key = spaced(other);
    const [, domain] = /@(.+)$/.exec(other.trim()) ?? [];
    if (domain !== undefined) return !marks.includes(key) && marks.some((mark) => mark.endsWith(` ${spaced(domain)}`));
    return kindOf(key) !== undefined && !marks.includes(key) && marks.some((mark) => kindOf(mark) === kindOf(key));
  });
}

/** Tells whether a list has an id in place of the name: `17,Student 17`. */
function isUnnamed({ id, name }: Known): boolean {
  const [mark, words] = [spaced(id), spaced(name)];
  return words.replace(/^student /, "") === mark || (/^\d+$/.test(mark) && words.split(" ").includes(mark));
}

/** Tells whether a name does not contradict an id: it is empty, in another script, or has further parts. */
function isLike(one: string, other: string): boolean {
  const [a, b] = [wordsOf(one), wordsOf(other)];
  const isLatin = (words: readonly string[]) => words.some((word) => /\p{Script=Latin}/u.test(word));
  if (a.length === 0 || isLatin(a) !== isLatin(b)) return true;
  return a.every((word) => b.includes(word)) || b.every((word) => a.includes(word));
}

/** Platforms write the family's name first or last, and it can have several words. Germans write Mueller where there is no ü. */
function namesOf(name: string): string[] {
  const german = name.normalize("NFD").replace(/(?<=[aou])\u0308(?!\p{M})/giu, "e");
  const rotations = (words: string[]) =>
    words.map((_, first) => [...words.slice(first), ...words.slice(0, first)].join(""));
  return [name, german].map(wordsOf).flatMap(rotations);
}
