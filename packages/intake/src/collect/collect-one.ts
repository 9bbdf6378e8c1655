/** Collection of one student's work for one task: the newest complete attempt, as a whole. */

import type { ClassFolder } from "../class-folder.ts";
import type { Attempt, CollectedSubmission } from "../collection.ts";
import { grouped, unique } from "../lists.ts";
import { exerciseOf, isTests, taskFinder } from "../read/task-name.ts";
import type { Entry } from "./entries.ts";
import { byName, folderOf, isGiven, isSourceName, nameOf, printable } from "./file-names.ts";
import { findTask, findTests, forOther, type Refusal } from "./find-task.ts";
import { keepAttempts, put, withoutMistakes } from "./kept-attempts.ts";
import { type Deadline, type Judged, judgeTime } from "./lateness.ts";
import type { OpenedSource, Place, Source } from "./source.ts";
import { fittingTask, meantFile, type Starter, type Tasks } from "./starter.ts";
import { isSameText, isUnbegun, mostNamed, noSource, summaryOf, type Taken, take } from "./take.ts";

/** A source with its opened contents. */
type SourceToRead = OpenedSource & { readonly source: Source };

/** A student's task, and the knowledge that identifies work for it. */
export interface Wanted {
  readonly student: string;
  readonly task: string;
  readonly tasks: Tasks;
  readonly deadline: Deadline;
  /** The folder for the files. */
  readonly folder: string;
  /** The class, which keeps earlier attempts. Without it, none are kept. */
  readonly ofClass?: ClassFolder;
  /** The earlier submission. */
  readonly earlier?: CollectedSubmission | undefined;
}

/** Work for one student and task from one place. */
type Candidate = Taken & { readonly place: Place; readonly time: Judged };

/** Collects one task from a student's sources. An earlier submission stays if the sources hold nothing as good. */
export async function collectOne(wanted: Wanted, sources: readonly SourceToRead[]): Promise<CollectedSubmission> {
  const { student, task, tasks, ofClass } = wanted;
  const starter = tasks.starterOf(task);
  const { candidates, problems, remarks, besides, isMistake } = await candidatesIn(sources, wanted);
  const earlier = wanted.earlier && ofClass && withoutMistakes(ofClass, wanted.earlier, isMistake);
  const isUsed = ({ place, isStarter }: Candidate) =>
    !place.isSpare || candidates.every((one) => one.place.isSpare || (one.isStarter && !isStarter));
  const [chosen, ...others] = ranked(withoutOtherNumbers(student, candidates.filter(isUsed), problems), starter);
  if (chosen ? chosen.isStarter : remarks.length > 0) problems.push(...(await otherPlacesIn(sources)));
  for (const one of candidates) if (chosen && !isUsed(one)) problems.push(...uncommittedIn(one, chosen, starter));
  const without = { ...wanted, earlier, source: sources[0]?.source.path ?? "" };
  if (!chosen) return withoutWork(without, [...problems, ...unique(remarks)], []);
  if (chosen.contents.size === 0) {
    const empty = `${chosen.place.path} holds no source file that could be taken; the reasons stand beside the files`;
    return withoutWork(without, isUnbegun(chosen) ? problems : [...problems, empty], chosen.leftOut);
  }
  const worse = earlier && worseThan(earlier, chosen, starter);
  if (worse) return kept(earlier, [...problems, worse]);
  problems.push(...remarksOn(chosen, others));
  if (chosen.isStarter)
    problems.push("these are the unchanged files of the starter; ask the student if there is other work");
  const leftOut = [...chosen.leftOut, ...besides].slice(0, mostNamed);
  const latest = attemptOf({ ...chosen, leftOut, problems: [...problems, ...chosen.problems] });
  // Platforms pack all attempts of a student.
  const isWhole = (one: Candidate) => rankOf(one) === 0 && !one.place.isSpare;
  const before = isWhole(chosen) ? others.filter(isWhole).reverse() : [];
  const read = { attempts: [...before.map(attemptOf), latest], contents: before };
  const attempts = ofClass ? keepAttempts(ofClass, { student, task, earlier }, read) : [];
  put(wanted.folder, chosen.contents);
  return { student, task, status: "collected", ...latest, ...(attempts.length > 0 && { attempts }) };
}

function attemptOf({ place, hash, files, lacks, leftOut, time, problems }: Candidate): Attempt {
  const attempt = { source: place.path, hash, files, leftOut, ...time, problems: [...problems, ...time.problems] };
  return lacks.length === 0 ? attempt : { ...attempt, lacks };
}

/** Keeps earlier work if the sources hold none: platforms pack a download for each task, so another download may lack this task. */
function withoutWork(wanted: Wanted & { source: string }, problems: string[], leftOut: Attempt["leftOut"]) {
  const { student, task, tasks, earlier, source } = wanted;
  const status = problems.length === 0 ? "missing" : "refused";
  // In a download for one named task, the absence of other tasks means nothing.
  if (earlier && status === "missing" && (tasks.told ?? task) !== task) return earlier;
  if (earlier?.status === "collected" || (earlier?.status === "refused" && status === "missing"))
    return kept(earlier, problems);
  const empty = { student, task, source: status === "refused" ? source : "", hash: "", files: [], leftOut, problems };
  return { ...empty, status } as CollectedSubmission;
}

function kept(earlier: CollectedSubmission, problems: readonly string[]): CollectedSubmission {
  return { ...earlier, problems: unique([...earlier.problems, ...problems, "kept from an earlier collection"]) };
}

/** Explains why new work does not replace earlier work: a student may hand in one file again, or a course for its next task. */
function worseThan(earlier: CollectedSubmission, { place, lacks, isStarter, hash }: Candidate, starter: Starter) {
  if (earlier.status !== "collected" || earlier.hash === hash) return undefined;
  if (isStarter) return `${place.path} holds only the unchanged starter`;
  const wasWhole = [...starter.keys()].every((file) => earlier.files.some(({ path }) => path === file));
  return wasWhole && lacks.length > 0 ? `${place.path} has no ${lacks.join(", ")}` : undefined;
}

/** Lists a task's work in the sources, the reasons why other work is refused, and files that are no work. */
async function candidatesIn(sources: readonly SourceToRead[], wanted: Wanted) {
  const [candidates, besides]: [Candidate[], Attempt["leftOut"]] = [[], []];
  const [problems, remarks, refused]: [string[], string[], string[]] = [[], [], []];
  for (const { source, places, problems: unread } of sources) {
    const said = source.task ?? wanted.tasks.told;
    const isOthers = said !== undefined && said !== exerciseOf(wanted.task) && wanted.tasks.ofClass.includes(said);
    if (!isOthers) problems.push(...unread);
    for (const place of places) {
      const found = await workIn(place, wanted);
      if (found && "contents" in found) candidates.push(found);
      if (!found || "contents" in found) continue;
      const isWork = found.holds !== "no work";
      (isWork && !place.isSpare ? problems : remarks).push(`${place.path}: ${found.problem}`);
      if (found.holds === "other work") refused.push(place.path);
      if (!isWork) besides.push(...place.entries.map(({ path }) => ({ path: printable(path), why: noSource })));
    }
  }
  // If the earlier work turns out to be for another task, it was collected by mistake.
  const isMistake = (source: string) => refused.some((path) => `${source}/`.startsWith(`${path}/`));
  return { candidates, problems, remarks, besides, isMistake };
}

/** Takes the task's work from a place, or gives the reason for a refusal. */
async function workIn(place: Place, { task, tasks, deadline }: Wanted): Promise<Candidate | Refusal | undefined> {
  const found = (isTests(task) ? findTests : findTask)(place, task, tasks);
  if (!found || "problem" in found) return found;
  const { folder, rivals = [], entries = place.entries } = found;
  const taken = await take(entries, folder, tasks.starterOf(task));
  // Students also upload the right archive with the wrong files in it.
  const fitting = fittingTask(taken.contents, tasks) ?? task;
  if (fitting !== task) return forOther(fitting, task);
  const all = [folder, ...rivals].map(printable);
  if (rivals.length > 0) taken.problems.push(`the work is in ${all.join(" and in ")}; that in ${all[0]} was taken`);
  else if (!isTests(task)) taken.problems.push(...(await findCopies(entries, folder, taken, task, tasks)));
  return { ...taken, place, time: await judgeTime(place, folder, deadline) };
}

/** Names other versions of the task's files, such as those in a backup folder. The folder that was taken is only the likeliest one. */
async function findCopies(entries: readonly Entry[], folder: string, { contents }: Taken, task: string, tasks: Tasks) {
  const [starter, taskOf, copies] = [tasks.starterOf(task), taskFinder(tasks.known, tasks.known), [] as string[]];
  for (const { path, read } of entries) {
    const file = isSourceName(path) && folderOf(path) !== folder && meantFile(nameOf(path), starter);
    if (!file || isGiven(path) || /(^|\/)(packages|docs)\//.test(path) || (taskOf(path) ?? task) !== task) continue;
    // A module that the work imports is a part of it.
    const imported = `./${path.replace(folder, "").slice(0, -3)}`;
    if ([...contents.values()].some((text) => text.includes(imported))) continue;
    const copy = await read(2 ** 20).catch(() => undefined);
    if (copy && ![contents, starter].some((files) => isSameText(copy, files.get(file)))) copies.push(printable(path));
  }
  return copies.length === 0
    ? []
    : [`${printable(folder) || "./"} was taken, and not the other version in ${copies[0]}`];
}

/**
 * Leaves out the work of other people with the student's name, whom platforms number differently. If no number tells whose work is the
 * student's, none of it is taken.
 * @param problems receives the reason
 */
function withoutOtherNumbers(student: string, candidates: Candidate[], problems: string[]): Candidate[] {
  if (unique(candidates.flatMap(({ place }) => place.source.person?.number ?? [])).length < 2) return candidates;
  const others = candidates.filter(({ place }) => place.source.person?.isKnown === false);
  const why = "can be of other people with this name, because the platform numbers them differently";
  const advice = `put the files of this student into a folder named ${student}, remove the others, and collect again`;
  problems.push(`${others.map(({ place }) => place.path).join(" and ")} ${why}; ${advice}`);
  return candidates.filter((one) => !others.includes(one));
}

/** Sorts candidates, the best first. Parts that were handed in one by one are joined, but never those of two attempts. */
function ranked(candidates: readonly Candidate[], starter: Starter): Candidate[] {
  const attempts = [...grouped(candidates, ({ place }) => place.source.attempt).values()];
  const whole = attempts.flatMap((parts) => joined(parts.sort(bestFirst), starter) ?? parts);
  return whole.map((one) => withFinishedFiles(one, starter)).sort(bestFirst);
}

/** Completes work that only lacks files in which the lesson leaves nothing to do. */
function withFinishedFiles(work: Candidate, starter: Starter): Candidate {
  if (work.lacks.length === 0 || work.lacks.some((file) => starter.get(file)!.includes("todo("))) return work;
  return { ...work, ...summaryOf(new Map([...starter, ...work.contents]), starter) };
}

/** Ranks complete work before incomplete work, and both before the unchanged starter, which whole courses hold for each task. */
function rankOf({ contents, isStarter, lacks }: Candidate): number {
  if (contents.size === 0) return 3;
  return isStarter ? 2 : lacks.length > 0 ? 1 : 0;
}

/** Sorts by rank, then the newest first, then by name, because platforms put an attempt's date into the name. */
function bestFirst(a: Candidate, b: Candidate): number {
  return rankOf(a) - rankOf(b) || newestFirst(a, b) || byName(b.place.path, a.place.path);
}

/** Compares by the platform's order, which counts before the dates of files. */
function newestFirst(a: Candidate, b: Candidate): number {
  const time = ({ time: { handedIn } }: Candidate) => (handedIn === undefined ? 0 : Date.parse(handedIn));
  const compare = (key: "attempt" | "number") => {
    const [one, other] = [a.place.source[key], b.place.source[key]];
    return one === undefined || other === undefined ? 0 : other - one;
  };
  return compare("attempt") || compare("number") || time(b) - time(a);
}

/** Adds missing files to the best part, if all other parts that have such a file agree on its contents; `undefined` if it gains none. */
function joined([work, ...others]: readonly Candidate[], starter: Starter): Candidate | undefined {
  if (!work?.contents.size) return undefined;
  const contents = new Map(work.contents);
  const problems = [...work.problems];
  for (const file of work.lacks) {
    const [part, ...more] = others.filter((other) => !other.isStarter && other.contents.has(file));
    const content = part?.contents.get(file);
    if (!part || !content || !more.every((other) => other.contents.get(file)?.equals(content))) continue;
    contents.set(file, content);
    problems.push(`${file} was taken from ${part.place.path}`);
  }
  return contents.size > work.contents.size ? { ...work, ...summaryOf(contents, starter), problems } : undefined;
}

/** Tells the instructor which of several attempts was taken. */
function remarksOn(chosen: Candidate, others: readonly Candidate[]): string[] {
  if (chosen.place.isSpare) return ["the last commit has none of this work; the folder's own files were taken"];
  if (!others[0]) return [];
  const newer = others.find((one) => rankOf(one) > rankOf(chosen) && newestFirst(one, chosen) < 0);
  const isTie = newestFirst(chosen, others[0]) === 0;
  const newest = isTie ? "of the newest, which are equally old, the last by name" : "the newest";
  const which = newer ? `the newest that is complete was taken, and not ${newer.place.path}` : `${newest} was taken`;
  return [`${others.length + 1} sources hold this task; ${which}`];
}

/** Names the branches and modules that can hold the work. */
async function otherPlacesIn(sources: readonly OpenedSource[]): Promise<string[]> {
  const sentences: string[] = [];
  for (const { path, history } of sources.flatMap(({ places }) => places))
    for (const sentence of (await history?.elsewhere()) ?? []) sentences.push(`${path}: ${sentence}`);
  return sentences;
}

/** Names the task's files that have changed in a repository's folder since the commit that was taken. */
function uncommittedIn({ place, contents, isStarter }: Candidate, taken: Candidate, starter: Starter): string[] {
  const isChanged = (file: string) => contents.has(file) && !isSameText(contents.get(file)!, taken.contents.get(file));
  const changed = [...starter.keys()].filter(isChanged).join(" and ");
  if (place.path !== taken.place.path || isStarter || changed === "") return [];
  const advice = "if they count, remove .git from the folder, and collect again";
  return [`the last commit was taken, without later changes of ${changed}; ${advice}`];
}
