/**
 * The fictional class in the manual's pictures. Its students fill in the starter of exercise 01 with code of their own,
 * because submissions made from the course's solutions would all be listed as copies.
 */
import { join } from "node:path";
import { readSources } from "@workbook/grading/course";
import { fictionalNames, type Upload, writeDownloads } from "../release-checks/class-trial/write-downloads.ts";

const task = "01-two-phase-commit";
const hourMs = 3_600_000;

/** What a student adds to one class of the starter: some members, and the body of each handler. */
type Answers = Readonly<Record<string, string>>;

const tracksReplies: Answers = {
  members: `replies: Record<string, string> = {};
    missing(reply: string) { return this.participants.filter((id) => this.replies[id] !== reply); }
    finish(outcome: Decision) {
      this.decision ??= outcome;
      this.ctx.decide(this.decision);
      this.missing("ack").forEach((id) => this.ctx.send(id, { type: "decision", decision: this.decision! }));
    }`,
  onStart: `this.ctx.setTimer("tick", 200);
    this.participants.forEach((id) => { this.replies[id] = "none"; this.ctx.send(id, { type: "prepare" }); });`,
  onVote: `if (this.decision === undefined) {
      this.replies[_from] = _message.vote;
      if (_message.vote !== "yes") { this.finish("abort"); } else if (!this.missing("yes").length) { this.finish("commit"); }
    }`,
  onTimer: `if (this.missing("ack").length > 0) { this.finish("abort"); this.ctx.setTimer("tick", 200); }`,
  onAck: `this.replies[_from] = "ack";`,
};
const neverRetransmits: Answers = { ...tracksReplies, onTimer: `if (!this.decision) this.finish("abort");` };

const waitsForDecision: Answers = {
  onPrepare: `const { vote } = this; this.ctx.send(_from, { type: "vote", vote });`,
  onDecision: `this.decision ??= this.vote === "yes" ? _message.decision : "abort";
    this.ctx.decide(this.decision);
    this.ctx.send(_from, { type: "ack" });`,
};
const acknowledgesOnce: Answers = {
  ...waitsForDecision,
  onDecision: `if (this.decision) return; ${waitsForDecision["onDecision"]}`,
};
const abortsInDoubt: Answers = {
  ...waitsForDecision,
  onStart: `this.ctx.setTimer("give up", 1000);`,
  onTimer: `this.decision ??= "abort"; this.ctx.decide(this.decision);`,
};

/**
 * Writes Canvas's downloads. Besides correct and buggy work, they have one late upload, one copy and one unreadable
 * archive.
 */
export async function writeSampleClass(root: string, folder: string, due: Date): Promise<void> {
  const starter = readSources(join(root, "exercises", task, "starter"));
  const solve = (coordinator: Answers, participant: Answers) => ({
    files: {
      "coordinator.ts": fillIn(starter["coordinator.ts"]!, coordinator),
      "participant.ts": fillIn(starter["participant.ts"]!, participant),
    },
  });
  const correct = solve(tracksReplies, waitsForDecision);

  // The last student of the list submits nothing.
  const handedIn: Omit<Upload, "student" | "at">[] = [
    { submission: correct },
    { submission: solve(tracksReplies, acknowledgesOnce) },
    { submission: correct },
    { submission: correct, isLate: true },
    { submission: solve(neverRetransmits, waitsForDecision) },
    { submission: correct },
    { submission: correct },
    { submission: correct, isUnreadableArchive: true },
    { submission: correct },
    { submission: solve(tracksReplies, abortsInDoubt) },
    { submission: { files: readSources(join(root, "solutions", task, "src")) } },
  ];
  const uploads = handedIn.map((upload, student) => {
    const hoursAfterDeadline = upload.isLate ? 1 : -3 * (student + 1);
    const at = new Date(due.getTime() + hoursAfterDeadline * hourMs);

    // Each student signs their files, because identical submissions are graded only once.
    const signature = `// ${fictionalNames[student]}\n`;
    const signed = Object.entries(upload.submission.files).map(([path, text]) => [path, signature + text]);
    return { ...upload, student, at, submission: { files: Object.fromEntries(signed) } };
  });

  await writeDownloads(root, folder, { platform: "canvas", students: fictionalNames, task, uploads });
}

/** A handler without an answer just loses its `todo`. */
function fillIn(starter: string, answers: Answers): string {
  const handlerWithTodo = /(\b(on[A-Z]\w+)\(.*\{\s+)todo\(\s*".*",?\s*\);/g;
  return starter
    .replace(handlerWithTodo, (_, signature: string, name: string) => `${signature}${answers[name] ?? ""}`)
    .replace("constructor(", `${answers["members"] ?? ""}\n  constructor(`);
}
