/**
 * Every problem that the collector reports: its code, its data, and its message. Codes and the names of their data are
 * stored, so they never change. The messages may, because nothing parses them.
 */
import { sourceLimits } from "@workbook/compiler/internal/source-limits";
import { formatSize } from "@workbook/harness/json-file";
import { submissionLimits } from "../collect/limits.ts";

/** What happened, and then what the instructor can do or should know. Students see only the first part. */
export type Message = readonly [fact: string, advice?: string | undefined];

type List = readonly string[];
/** A student of the roster. */
type Student = { id: string; name: string };
/** A problem that contains another one gets it as a message. */
type Caused = { cause: Message };

const join = (items: List) => items.join(" and ");
const again = "and run the command again";
const askForSources = "ask the student for the files that end with .ts";
const joinParts = `join the parts into one archive, ${again}`;
const renameToId = "rename this to the student's id";
const showNames = "turn this off in the assignment, and download again";
const renameIfTheirs = (id: string) => `if it is the student's, rename it to ${id}`;
const lacksSource = (example: string) => `holds ${example}, but no TypeScript source`;

/** Why a file was left out. */
const fileMessages = {
  "not-source": () => ["is not a TypeScript source file"],
  "course-file": () => ["is a file of the course"],
  "changed-starter-file": () => ["was changed in the starter's folder, whose files are not graded"],
  "duplicate-name": () => ["another file has this name"],
  "past-file-limit": ({ max }: { max: number }) => [`comes after the limit of ${max} files`],
  "past-size-limit": ({ max }: { max: number }) => [`comes after the limit of ${formatSize(max)} for all files`],
  link: () => ["is a link"],
  "link-or-device": () => ["is a link or a device"],
  "not-a-file": () => ["is no file"],
  submodule: () => ["is another repository"],
  "encrypted-file": () => ["is encrypted", "unpack it with its password"],
  "long-name": () => [`its path is longer than the limit of ${sourceLimits.pathLength} characters`],
  "control-character": () => ["its name contains control characters"],
  "forbidden-character": () => ["its name contains a character that some systems don't allow"],
  "escaping-path": () => ["its path points outside the folder"],
  "reserved-name": () => ["its name is reserved on some systems"],
  "too-large": ({ max }: { max: number }) => [`is larger than the limit of ${formatSize(max)}`],
  "replaced-while-read": () => ["is no file any more"],
  "grown-while-read": () => ["has grown while it was read"],
} satisfies Messages;

/** Why a source or a download can't be opened. */
const sourceMessages = {
  damaged: () => ["is damaged or is not an archive", "download it again"],
  "split-archive": () => ["is one part of a split archive", joinParts],
  "encrypted-archive": () => ["is encrypted", `unpack it with its password into a folder, ${again}`],
  "unknown-compression": () => ["is compressed in a way that this command cannot read", `unpack it, ${again}`],
  "unsupported-archive": ({ format, student }: { format: string; student: string }) => [
    `is ${format}, which this command cannot read`,
    `unpack it into a folder named ${student}, put that in its place, ${again}`,
  ],
  "unsupported-download": ({ format }: { format: string }) => [
    `is ${format}, which this command cannot read`,
    "unpack it and pass the folder",
  ],
  "single-file": () => ["is a single file", "put it in a folder and pass the folder"],
  "not-a-download": () => ["is neither a folder nor an archive", "download it again"],
  "not-a-source": () => ["is not a folder, an archive or a repository"],
  "empty-archive": () => ["is empty"],
  "long-entry-name": () => [`holds a path that is longer than the limit of ${submissionLimits.pathLength} characters`],
  "absolute-entry": ({ entry }: { entry: string }) => [`absolute path: ${entry}`],
  "escaping-entry": ({ entry }: { entry: string }) => [`invalid relative path: ${entry}`],
  "unpacks-too-large": ({ max }: { max: number }) => [`unpacks to more than the limit of ${formatSize(max)}`],
  "too-many-files": ({ max }: { max: number }) => [`has more than the limit of ${max} files`],
  "nested-too-deeply": ({ max }: { max: number }) => [
    `is past the limit of ${max} levels of archives inside an archive`,
    `unpack the outer ones, ${again}`,
  ],
  "too-many-archives": ({ max }: { max: number }) => [
    `comes after the limit of ${max} archives in one submission`,
    `remove those that don't count, ${again}`,
  ],
  "no-git": () => ["is a repository, but Git is not installed", "install git"],
  "no-commit": () => [
    "has no commit on its current branch",
    "check out the branch to grade, or ask the student to commit and push",
  ],
  "mixed-attempts": ({ files, student }: { files: List; student: string }) => [
    `these files come from several attempts, and Canvas's numbers do not show which belong together: ${files.join(", ")}`,
    `put those that count into a folder named ${student}, remove the others, ${again}`,
  ],
  /** A message of a library, of Git or of the operating system, or a stored sentence that has no code. */
  other: ({ text, advice }: { text: string; advice?: string }) => [text, advice],
} satisfies Messages;

/** Why a source has no work for a task. */
const taskMessages = {
  "no-source": ({ example }: { example: string }) => [lacksSource(example), askForSources],
  "only-archive-part": ({ example }: { example: string }) => [
    lacksSource(example),
    `it is one part of a split archive; ${joinParts}`,
  ],
  "only-partial-download": ({ example }: { example: string }) => [
    lacksSource(example),
    "the download is not complete; download it again",
  ],
  "only-email": ({ example }: { example: string }) => [
    lacksSource(example),
    `save the email's attachments in a folder named after the student, ${again}`,
  ],
  "only-text": ({ example }: { example: string }) => [
    lacksSource(example),
    `the student entered text or a link on the platform instead of uploading a file; ${askForSources}`,
  ],
  "no-task-folder": ({ example, task }: { example: string; task: string }) => [
    `holds ${example}, but no folder ${task}`,
    `rename the submission's folder to ${task}, ${again}`,
  ],
  "unclear-task": ({ example, task }: { example: string; task: string }) => [
    `holds ${example}, but no folder ${task}`,
    "if all of this download is for one task, name it with --task; if not, pass the download of each task by itself",
  ],
  "unclear-tests": () => ["holds tests, but no name shows which exercise they are for", "name it with --task"],
  "no-tests": ({ exercise }: { exercise: string }) => [`holds no tests for ${exercise} in a file such as mine.test.ts`],
  "other-task": ({ other, task }: { other: string; task: string }) => [
    `holds a submission for ${other}, but none for ${task}`,
  ],
  "no-usable-source": ({ path }: { path: string }) => [
    `${path} holds no usable source file`,
    "the reason is listed next to each file",
  ],
  "work-in-submodule": ({ module }: { module: string }) => [
    `${module} is another repository`,
    `put a clone of it into the student's folder, ${again}`,
  ],
  "other-branch": ({ branch }: { branch: string }) => [
    `the branch ${branch} has other commits`,
    `if they count, check it out, ${again}`,
  ],
} satisfies Messages;

/** Which files and which attempt were taken. */
const choiceMessages = {
  "unchanged-starter": () => [
    "these are the unchanged starter files",
    "ask the student if they meant to submit something else",
  ],
  kept: () => ["kept from an earlier collection"],
  "newer-is-starter": ({ path }: { path: string }) => [`${path} holds only the unchanged starter`],
  "newer-is-incomplete": ({ path, files }: { path: string; files: List }) => [`${path} has no ${files.join(", ")}`],
  "several-folders": ({ folders, taken }: { folders: List; taken: string }) => [
    `the work is in ${folders.join(" and in ")}`,
    `that in ${taken} was taken`,
  ],
  "other-version": ({ taken, copy }: { taken: string; copy: string }) => [
    `${taken} was taken, and not the other version in ${copy}`,
  ],
  merged: ({ file, path }: { file: string; path: string }) => [`${file} was taken from ${path}`],
  "working-tree": () => ["the last commit has none of these files", "the working tree was used instead"],
  uncommitted: ({ files }: { files: List }) => [
    `the last commit was used, without uncommitted changes to ${join(files)}`,
    `if they count, remove .git from the folder, ${again}`,
  ],
  "newer-branch": ({ branch, time }: { branch: string; time: string }) => [
    `the branch ${branch} has newer work, from ${time.slice(0, 10)}, which was not graded`,
    `if it counts, check it out, ${again}`,
  ],
  "took-newest": ({ count }: { count: number }) => [`${count} sources hold this task`, "the newest was taken"],
  "took-last-by-name": ({ count }: { count: number }) => [
    `${count} sources hold this task`,
    "of several equally recent ones, the last by name was taken",
  ],
  "took-complete": ({ count, path }: { count: number; path: string }) => [
    `${count} sources hold this task`,
    `the newest that is complete was taken, and not ${path}`,
  ],
  "took-earlier-commit": () => ["the last commit lacks the work, so the last one before the deadline was taken"],
  "took-highest-count": ({ files }: { files: List }) => [
    `${join(files)} were taken, because they have the highest count`,
    `if others count, remove these, ${again}`,
  ],
  "took-original": ({ file, files }: { file: string; files: List }) => [
    `${file} was taken, and not ${join(files)}, which differs`,
    `if the other counts, remove ${file} there, ${again}`,
  ],
  renamed: ({ files, file }: { files: List; file: string }) => [`${join(files)} was taken as ${file}`],
  "conflicting-copies": ({ files, file }: { files: List; file: string }) => [
    `${join(files)} could each be ${file}, and differ`,
    `none was taken for it; remove all but the one that counts, ${again}`,
  ],
  "empty-file": ({ file }: { file: string }) => [`${file} is empty`, "ask the student to resubmit"],
  "empty-files": ({ files }: { files: List }) => [`${join(files)} are empty`, "ask the student to resubmit"],
  "many-left-out": ({ count, max }: { count: number; max: number }) => [
    `${count} files were left out, of which ${max} are listed`,
  ],
} satisfies Messages;

/** What is known about the submission time. */
const timeMessages = {
  "late-without-deadline": () => [
    "the platform marks it as late, but class.json names no deadline for this task",
    'add it as "due"',
  ],
  "late-with-extension": () => [
    "the platform marks it as late, perhaps by the class's deadline",
    "with the extension, it does not count as late",
  ],
  "late-without-time": () => [
    "the platform marks it as late, but does not say how late",
    "it counts as submitted just after the deadline",
  ],
  "unknown-time": ({ cause: [fact, advice] }: Caused) => [
    `it is not known when this was submitted, so it does not count as late: ${fact}`,
    advice,
  ],
  "not-marked-late": ({ time }: { time: string }) => [`its files are from ${time}, but the platform does not mark it`],
  "no-dates": () => ["its files have no dates"],
  "download-dates": () => ["its file dates come from the platform's download"],
  "shared-dates": () => ["all students' files have the same date, which comes from a download or a copy"],
  "copy-dates": () => ["its file dates only show when they were copied to this disk", "copy with cp -a"],
  "no-commit-date": () => ["no commit dates it"],
  "rewritten-commit": () => ["the last commit was made on time, but rebased or amended after the deadline"],
  "shallow-clone": () => ["the clone is shallow", "clone the whole history"],
} satisfies Messages;

/** Why work matches no student for certain. */
const matchMessages = {
  "no-match": () => ["no student in the roster has this name or id", `add the student to roster.csv, or ${renameToId}`],
  "no-match-or-group": () => [
    "no student or group in the roster has this name",
    `add the student or a group column to roster.csv, or ${renameToId}`,
  ],
  "no-match-or-anonymous": () => [
    "no student in the roster has this name",
    `if the platform hides the students' names, ${showNames}`,
  ],
  "no-match-or-encoding": () => [
    "this name is not UTF-8, and no student in the roster has it as it was read",
    "pass the download again on its own, with the encoding of its names, as in --encoding gbk",
  ],
  anonymous: () => ["the platform hides the students' names", showNames],
  "not-a-submission": () => ["is not a submission and matches no student", "you can ignore it"],
  ambiguous: ({ ids }: { ids: List }) => [`it could be ${ids.join(" or ")}`, renameToId],
  "id-differs": ({ id, name }: Student) => [
    `the name is that of ${id} (${name}), but the id or the email address differs`,
  ],
  "name-differs": ({ id, name }: Student) => [
    `the number is that of ${id} (${name}), but the name is not`,
    "if it is the name of a group, add a group column to roster.csv; if this is the student's submission, put its path in the source column",
  ],
  "login-differs": ({ id, name }: Student) => [
    `this is the name of ${id} (${name}), but not the login`,
    `if it is this student's, rename it to ${id}`,
  ],
  "extra-words": ({ id, name, words }: Student & { words: List }) => [
    `has the name, the id or the login of ${id} (${name}), but also "${words.join(" ")}", so it may be someone else's`,
    `if it is this student's, rename it to ${id}`,
  ],
  "two-students": ({ id, name, otherId, otherName }: Student & { otherId: string; otherName: string }) => [
    `the name is that of ${id} (${name}), but a number or a login is that of ${otherId} (${otherName})`,
    "to collect it, put its path in the roster's source column",
  ],
  "number-differs": ({ id, platform, number, known }: Record<"id" | "platform" | "number" | "known", string>) => [
    `the name is that of ${id}, but ${platform} numbers this person ${number}, and the student ${known}`,
    renameIfTheirs(id),
  ],
  "name-order": ({ id }: { id: string }) => [
    `the name is that of ${id}, but its parts are in the wrong order`,
    renameIfTheirs(id),
  ],
  "shared-name": ({ id }: { id: string }) => [
    `the name is that of ${id}, but another person has it, too`,
    renameIfTheirs(id),
  ],
  namesakes: ({ paths, student }: { paths: List; student: string }) => [
    `${join(paths)} may belong to other people with this name, because the platform numbers them differently`,
    `put the files of this student into a folder named ${student}, remove the others, ${again}`,
  ],
  "left-roster": () => ["this id is no longer in the roster", "add it back, or pass the download of this task again"],
  "listed-as": ({ person, cause: [fact, advice] }: Caused & { person: List }) => [
    `the platform's list says ${person.join(", ")}: ${fact}`,
    advice,
  ],
  "maybe-theirs": ({ path, cause: [fact, advice] }: Caused & { path: string }) => [
    `${path} was not collected, but may be this student's: ${fact}`,
    advice,
  ],
} satisfies Messages;

type Messages = Record<string, (data: never) => Message>;

export const messages = {
  ...fileMessages,
  ...sourceMessages,
  ...taskMessages,
  ...choiceMessages,
  ...timeMessages,
  ...matchMessages,
};

/** Replacements for facts that mention the instructor's command. */
export const studentMessages = {
  "unsupported-archive": ({ format }: { format: string }) => [`is ${format}, which cannot be read`],
  "unsupported-download": ({ format }: { format: string }) => [`is ${format}, which cannot be read`],
} satisfies Messages;
