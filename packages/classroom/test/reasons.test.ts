/** The wording of the reasons to look at a student. After rewording one, run this file with `-u`. */
import { expect, test } from "vitest";
import { describeReason, type Reason } from "../src/reasons/reasons.ts";

const reasons: readonly Reason[] = [
  { code: "changed", from: 20, to: 10, by: "submission" },
  { code: "changed", from: 20, to: "not due", by: "settings" },
  { code: "would-fall", from: 20, to: 16, requirements: ["once"], detail: "version 0.6.0 to 0.7.0" },
  { code: "identical", hash: "0123456789abcdef", others: 1 },
  { code: "new-work-after-override" },
  { code: "group-differs", points: [14, 20] },
  { code: "upload-replaces", before: "18.00", after: "0" },
  { code: "upload-leaves", before: "18.00" },
  { code: "upload-locked", after: "20" },
  { code: "upload-cannot-clear" },
  { code: "not-in-upload" },
  { code: "resubmitted" },
  { code: "refused", task: "00-warm-up", problems: [{ code: "damaged", at: "ann.zip" }] },
  { code: "refused", task: "00-warm-up", problems: [{ code: "no-git", at: "ann" }] },
  {
    code: "refused",
    task: "00-warm-up",
    problems: [{ code: "maybe-theirs", path: "x.zip", cause: { code: "ambiguous", ids: ["ann", "bo"] } }],
  },
  { code: "no-verdict", hash: "1", detail: "once: gave no answer" },
  { code: "missing-files", files: ["shop.ts"] },
  { code: "unchanged-starter" },
  { code: "does-not-run", hash: "1", detail: "a brace is missing" },
  { code: "left-out", path: "shop.ts", problem: { code: "link" } },
  { code: "remark", problem: { code: "newer-is-starter", path: "ann.zip" }, isKept: true },
  { code: "missing-disputed", status: "Submitted" },
  { code: "maybe-in-group" },
  { code: "draft", status: "Draft" },
  { code: "due-earlier", due: "2026-11-24T23:59:00Z" },
  { code: "attempts-differ" },
  { code: "unknown-time" },
  { code: "lateness-disputed", isLate: true, status: "Submitted" },
  { code: "lateness-guessed", isLate: true },
  { code: "lateness-unconfirmed", platform: "Canvas" },
  { code: "lateness-lower-bound", days: 1 },
  { code: "lateness-lower-bound", days: 1, absent: { on: "2026-12-08", days: 7 } },
  { code: "upload-capped", points: 22, max: 20 },
  { code: "remark", problem: { code: "newer-branch", branch: "fix", time: "2026-12-03T10:00:00Z" }, isKept: false },
  { code: "copy", percent: 100, hash: "1" },
  { code: "copy", variant: "table-of-states", percent: 91, hash: "1" },
  { code: "unmatched", source: "x.zip", problem: { code: "not-a-submission" } },
];

test("each reason has a sentence and a next step", () => {
  expect(
    reasons
      .map((reason) => describeReason(reason))
      .map(({ why, next }) => `${why} → ${next}`)
      .join("\n"),
  ).toMatchInlineSnapshot(`
    "changed from 20 to 10: a new submission arrived → check the student's page before you upload
    changed from 20 to empty (not due): a deadline, a time or a setting changed → check the student's page before you upload
    keeps 20 for now: the grader changed from version 0.6.0 to 0.7.0, and gives 16, with fewer points on once → to keep the earlier grades for good, pass --keep-grades; to publish the lower ones: npm run class -- CLASS --no-keep-grades
    handed in exactly the same files (01234567) as 1 other student → see Similar submissions in the report, and ask the students about it
    a new submission arrived after you set the grade manually, and your grade still counts → check the student's page before you upload
    the group has different grades for one file: 14, 20 → give all members the same extension, submission time or points
    the upload replaces 18.00 on the platform with 0 → to keep the platform's grade, set it manually with --points
    has no grade any more, but keeps the 18.00 that someone entered on the platform → if that shouldn't count, delete it there
    doesn't get the grade 20, because the grade is locked or overridden in Moodle's gradebook → change it there by hand, or remove the lock or the override and pass a new download of the worksheet
    has no grade any more, but Moodle's worksheet can't remove the one from an earlier upload → delete the grade in Moodle by hand, and pass a new download of the worksheet
    is not in the upload → if the student is in the course, download the table again
    resubmitted since grading: grade the class again → 
    ann.zip: is damaged or is not an archive; download it again → ask the student to run npm run pack -- 00 and upload the archive; or grade it manually
    ann: is a repository, but Git is not installed; install git → install git; or grade it manually
    x.zip was not collected, but may be this student's: it could be ann or bo; rename this to the student's id → rename this to the student's id; or grade it manually
    no verdict: once: gave no answer → try again with --retry, or read the code and grade it manually
    the submission is missing shop.ts → check the files on the student's page; ask for a new upload, or grade it manually
    submitted the unchanged starter → check the files on the student's page; ask for a new upload, or grade it manually
    the submission does not run: a brace is missing → check the files on the student's page; ask for a new upload, or grade it manually
    shop.ts was left out: is a link → check the files on the student's page; ask for a new upload, or grade it manually
    ann.zip holds only the unchanged starter, so the earlier submission counts → check the files on the student's page; ask for a new upload, or grade it manually
    gets 0 for missing work, but Moodle says "Submitted" → download the worksheet and the submissions again, or give an extension with --due
    gets 0 for missing work, but may be in a group whose upload was not collected → download the group list and pass it to the command
    was graded, but Moodle says "Draft" → if the draft should not count, set the grade manually
    is due on 2026-11-24 at 23:59 in Moodle, but the class's later deadline counts → check the deadline and the time zone in class.json; if Moodle is right about this student, grade late work manually
    the worksheet and the submissions show different attempts → download the worksheet and the submissions again, or give an extension with --due
    the submission time is unknown, so it does not count as late → look up the time on your platform, and enter it with --handed-in
    counts as late, but Moodle says "Submitted" → check the deadline and the time zone in class.json, or give an extension with --due
    Canvas does not say how late the submission is, so it counts as 1 day late → look up the time on your platform, and enter it with --handed-in
    is late according to its file dates, which Canvas does not confirm → look up the time on your platform, and enter it with --handed-in
    counts as 1 day late, which is only a lower bound: that is when it was packed, and Canvas does not say when it was uploaded → look up the time on your platform, and enter it with --handed-in
    counts as 1 day late, which is only a lower bound: the upload is not in your download of 2026-12-08, so it was at least 7 days late → look up the time on your platform, and enter it with --handed-in
    the upload has 20 instead of 22, because Moodle's import accepts no grade above the maximum → add the extra credit in Moodle's gradebook
    the branch fix has newer work, from 2026-12-03, which was not graded → if it counts, check it out, and run the command again
    has 100% of the code of the reference, which is public → compare the code on the student's page, and ask the student about it; hints and checkpoints reveal code of the reference too
    has 91% of the code of the alternative solution table-of-states, which is public → compare the code on the student's page, and ask the student about it; hints and checkpoints reveal code of the reference too
    x.zip: is not a submission and matches no student → you can ignore it"
  `);
});
