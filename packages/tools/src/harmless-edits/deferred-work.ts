/** The edits that make a class put work off, as real code does: with one alarm for all its deadlines, or group commit. */
import ts from "typescript";
import { type Edit, type Insert, redirectCalls } from "./edits.ts";

const alarmMembers = `
  dueAt = new Map();
  setDeadline(name, ms) { this.dueAt.set(name, this.ctx.now() + ms); this.setAlarm(); }
  clearDeadline(name) { this.dueAt.delete(name); this.setAlarm(); }
  setAlarm() {
    if (this.dueAt.size === 0) return this.ctx.cancelTimer("alarm");
    this.ctx.setTimer("alarm", Math.max(0, Math.min(...this.dueAt.values()) - this.ctx.now()));
  }`;

const alarmHandler = `
  onTimer() {
    for (const [name, at] of [...this.dueAt]) {
      if (at > this.ctx.now() || this.dueAt.get(name) !== at) continue;
      this.dueAt.delete(name);
      void this.handleDeadline(name);
    }
    this.setAlarm();
  }`;

/** Replaces a class's timers with one, which is set for the earliest deadline. */
export const deadlines: Edit = ({ node }, insert) => {
  if (!ts.isClassDeclaration(node)) return;

  const onTimer = node.members.filter(ts.isMethodDeclaration).find(({ name }) => name.getText() === "onTimer");
  if (onTimer) {
    insert(onTimer.name.getStart(), "handleDeadline", onTimer.name.getWidth());
    insert(onTimer.end, toOneLine(alarmHandler));
  }
  addMembers(node, alarmMembers, insert);
  redirectCalls(node, { setTimer: "setDeadline", cancelTimer: "clearDeadline" }, insert);
};

const batchMembers = `
  batch = undefined;
  addToBatch(record) { if (record !== undefined) this.ctx.log.write(record); if (!this.batch) void this.commitSoon(); }
  async commitSoon() { this.batch = []; await this.ctx.sleep(0); this.commitBatch(); }
  commitBatch() {
    const held = this.batch;
    if (!held) return;
    this.batch = undefined;
    this.ctx.log.force();
    for (const effect of held) this.holdOrRun(effect);
  }
  holdOrRun(effect) {
    if (this.batch) this.batch.push(effect);
    else if (effect.kind === "send") this.ctx.send(effect.to, effect.value);
    else if (effect.kind === "decide") this.ctx.decide(effect.value);
    else this.ctx.emit(effect.value);
  }
  sendAfterBatch(to, value) { this.holdOrRun({ kind: "send", to, value }); }
  decideAfterBatch(value) { this.holdOrRun({ kind: "decide", value }); }
  emitAfterBatch(value) { this.holdOrRun({ kind: "emit", value }); }
  callAfterBatch(to, request, options) { this.commitBatch(); return this.ctx.call(to, request, options); }`;

/** Makes a class force its records together, after a sleep of 0 ms. Its messages and reports wait until then. */
export const groupCommit: Edit = ({ node }, insert) => {
  if (!ts.isClassDeclaration(node)) return;

  addMembers(node, batchMembers, insert);
  const methods = {
    "log.force": "addToBatch",
    send: "sendAfterBatch",
    decide: "decideAfterBatch",
    emit: "emitAfterBatch",
    call: "callAfterBatch",
  };
  redirectCalls(node, methods, insert);
};

/** Only the class that stores the context gets them, and its subclasses inherit them. */
function addMembers(node: ts.ClassDeclaration, members: string, insert: Insert): void {
  if (node.getText().includes("this.ctx = ctx")) insert(node.members.pos, toOneLine(members));
}

/** The edited file keeps its line numbers. */
function toOneLine(members: string): string {
  return members.replaceAll(/\n */g, " ");
}
