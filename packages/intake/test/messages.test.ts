/** The wording of the collector's problems. After rewording one, run this file with `-u`. */
import { expect, test } from "vitest";
import { describeForStudent, describeProblem, type Problem } from "../src/problems/problem.ts";
import { exampleProblems } from "./example-problems.ts";

test("each problem has a message for the instructor", () => {
  expect(
    exampleProblems.map((problem) => `${problem.code}: ${describeProblem(problem)}`).join("\n"),
  ).toMatchInlineSnapshot(`
    "not-source: is not a TypeScript source file
    course-file: is a file of the course
    changed-starter-file: was changed in the starter's folder, whose files are not graded
    duplicate-name: another file has this name
    past-file-limit: comes after the limit of 64 files
    past-size-limit: comes after the limit of 64 bytes for all files
    link: is a link
    link-or-device: is a link or a device
    not-a-file: is no file
    submodule: is another repository
    encrypted-file: is encrypted; unpack it with its password
    long-name: its path is longer than the limit of 200 characters
    control-character: its name contains control characters
    forbidden-character: its name contains a character that some systems don't allow
    escaping-path: its path points outside the folder
    reserved-name: its name is reserved on some systems
    too-large: is larger than the limit of 64 bytes
    replaced-while-read: is no file any more
    grown-while-read: has grown while it was read
    damaged: is damaged or is not an archive; download it again
    split-archive: is one part of a split archive; join the parts into one archive, and run the command again
    encrypted-archive: is encrypted; unpack it with its password into a folder, and run the command again
    unknown-compression: is compressed in a way that this command cannot read; unpack it, and run the command again
    unsupported-archive: is a RAR archive, which this command cannot read; unpack it into a folder named ann, put that in its place, and run the command again
    unsupported-download: is a RAR archive, which this command cannot read; unpack it and pass the folder
    single-file: is a single file; put it in a folder and pass the folder
    not-a-download: is neither a folder nor an archive; download it again
    not-a-source: is not a folder, an archive or a repository
    empty-archive: is empty
    long-entry-name: holds a path that is longer than the limit of 4096 characters
    absolute-entry: absolute path: ../shop.ts
    escaping-entry: invalid relative path: ../shop.ts
    unpacks-too-large: unpacks to more than the limit of 64 bytes
    too-many-files: has more than the limit of 64 files
    nested-too-deeply: is past the limit of 64 levels of archives inside an archive; unpack the outer ones, and run the command again
    too-many-archives: comes after the limit of 64 archives in one submission; remove those that don't count, and run the command again
    no-git: is a repository, but Git is not installed; install git
    no-commit: has no commit on its current branch; check out the branch to grade, or ask the student to commit and push
    mixed-attempts: these files come from several attempts, and Canvas's numbers do not show which belong together: a.ts, b.ts; put those that count into a folder named ann, remove the others, and run the command again
    other: EIO
    no-source: holds essay.pdf, but no TypeScript source; ask the student for the files that end with .ts
    only-archive-part: holds essay.pdf, but no TypeScript source; it is one part of a split archive; join the parts into one archive, and run the command again
    only-partial-download: holds essay.pdf, but no TypeScript source; the download is not complete; download it again
    only-email: holds essay.pdf, but no TypeScript source; save the email's attachments in a folder named after the student, and run the command again
    only-text: holds essay.pdf, but no TypeScript source; the student entered text or a link on the platform instead of uploading a file; ask the student for the files that end with .ts
    no-task-folder: holds essay.pdf, but no folder 00-warm-up; rename the submission's folder to 00-warm-up, and run the command again
    unclear-task: holds essay.pdf, but no folder 00-warm-up; if all of this download is for one task, name it with --task; if not, pass the download of each task by itself
    unclear-tests: holds tests, but no name shows which exercise they are for; name it with --task
    no-tests: holds no tests for 00-warm-up in a file such as mine.test.ts
    other-task: holds a submission for 04-saga, but none for 00-warm-up
    no-usable-source: /from/ann.zip holds no usable source file; the reason is listed next to each file
    work-in-submodule: work is another repository; put a clone of it into the student's folder, and run the command again
    other-branch: the branch solution has other commits; if they count, check it out, and run the command again
    unchanged-starter: these are the unchanged starter files; ask the student if they meant to submit something else
    kept: kept from an earlier collection
    newer-is-starter: /from/ann.zip holds only the unchanged starter
    newer-is-incomplete: /from/ann.zip has no a.ts, b.ts
    several-folders: the work is in a/ and in b/; that in a/ was taken
    other-version: a/ was taken, and not the other version in old/shop.ts
    merged: shop.ts was taken from /from/ann.zip
    working-tree: the last commit has none of these files; the working tree was used instead
    uncommitted: the last commit was used, without uncommitted changes to a.ts and b.ts; if they count, remove .git from the folder, and run the command again
    newer-branch: the branch solution has newer work, from 2026-12-02, which was not graded; if it counts, check it out, and run the command again
    took-newest: 3 sources hold this task; the newest was taken
    took-last-by-name: 3 sources hold this task; of several equally recent ones, the last by name was taken
    took-complete: 3 sources hold this task; the newest that is complete was taken, and not /from/ann.zip
    took-earlier-commit: the last commit lacks the work, so the last one before the deadline was taken
    took-highest-count: a.ts and b.ts were taken, because they have the highest count; if others count, remove these, and run the command again
    took-original: shop.ts was taken, and not a.ts and b.ts, which differs; if the other counts, remove shop.ts there, and run the command again
    renamed: a.ts and b.ts was taken as shop.ts
    conflicting-copies: a.ts and b.ts could each be shop.ts, and differ; none was taken for it; remove all but the one that counts, and run the command again
    empty-file: shop.ts is empty; ask the student to resubmit
    empty-files: a.ts and b.ts are empty; ask the student to resubmit
    many-left-out: 3 files were left out, of which 64 are listed
    late-without-deadline: the platform marks it as late, but class.json names no deadline for this task; add it as "due"
    late-with-extension: the platform marks it as late, perhaps by the class's deadline; with the extension, it does not count as late
    late-without-time: the platform marks it as late, but does not say how late; it counts as submitted just after the deadline
    unknown-time: it is not known when this was submitted, so it does not count as late: it could be ann or bo; rename this to the student's id
    not-marked-late: its files are from 2026-12-02, but the platform does not mark it
    no-dates: its files have no dates
    download-dates: its file dates come from the platform's download
    shared-dates: all students' files have the same date, which comes from a download or a copy
    copy-dates: its file dates only show when they were copied to this disk; copy with cp -a
    no-commit-date: no commit dates it
    rewritten-commit: the last commit was made on time, but rebased or amended after the deadline
    shallow-clone: the clone is shallow; clone the whole history
    no-match: no student in the roster has this name or id; add the student to roster.csv, or rename this to the student's id
    no-match-or-group: no student or group in the roster has this name; add the student or a group column to roster.csv, or rename this to the student's id
    no-match-or-anonymous: no student in the roster has this name; if the platform hides the students' names, turn this off in the assignment, and download again
    no-match-or-encoding: this name is not UTF-8, and no student in the roster has it as it was read; pass the download again on its own, with the encoding of its names, as in --encoding gbk
    anonymous: the platform hides the students' names; turn this off in the assignment, and download again
    not-a-submission: is not a submission and matches no student; you can ignore it
    ambiguous: it could be ann or bo; rename this to the student's id
    id-differs: the name is that of ann (Ann Lee), but the id or the email address differs
    name-differs: the number is that of ann (Ann Lee), but the name is not; if it is the name of a group, add a group column to roster.csv; if this is the student's submission, put its path in the source column
    login-differs: this is the name of ann (Ann Lee), but not the login; if it is this student's, rename it to ann
    extra-words: has the name, the id or the login of ann (Ann Lee), but also "van dijk", so it may be someone else's; if it is this student's, rename it to ann
    two-students: the name is that of ann (Ann Lee), but a number or a login is that of bo (Bo Ek); to collect it, put its path in the roster's source column
    number-differs: the name is that of ann, but Canvas numbers this person 509, and the student 501; if it is the student's, rename it to ann
    name-order: the name is that of ann, but its parts are in the wrong order; if it is the student's, rename it to ann
    shared-name: the name is that of ann, but another person has it, too; if it is the student's, rename it to ann
    namesakes: /from/ann_1 and /from/ann_2 may belong to other people with this name, because the platform numbers them differently; put the files of this student into a folder named ann, remove the others, and run the command again
    left-roster: this id is no longer in the roster; add it back, or pass the download of this task again
    listed-as: the platform's list says Ann Lee, ann@example.org: it could be ann or bo; rename this to the student's id
    maybe-theirs: /from/ann.zip was not collected, but may be this student's: it could be ann or bo; rename this to the student's id"
  `);
});

test("a student sees neither the instructor's folders nor the advice", () => {
  const problems: Problem[] = [
    { code: "unsupported-archive", at: "/from/ann.7z", format: "a 7-Zip archive", student: "ann" },
    { code: "no-usable-source", path: "/from/ann.zip" },
    { code: "maybe-theirs", path: "section/work.zip", cause: { code: "no-match" } },
    { code: "namesakes", paths: ["/from/ann_1", "/from/ann_2"], student: "ann" },
  ];
  expect(problems.map(describeForStudent)).toMatchInlineSnapshot(`
    [
      "ann.7z: is a 7-Zip archive, which cannot be read",
      "ann.zip holds no usable source file",
      "work.zip was not collected, but may be this student's: no student in the roster has this name or id",
      "ann_1 and ann_2 may belong to other people with this name, because the platform numbers them differently",
    ]
  `);
});
