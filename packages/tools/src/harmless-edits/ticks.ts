/** The edit that runs each timer and sleep as several shorter ones, as code does that polls or counts ticks. */
import ts from "typescript";
import { type Edit, type Insert, listCalls, redirectCalls } from "./edits.ts";

export function ticks(count: number): Edit {
  return ({ node }, insert) => {
    const calls = listCalls(node);
    for (const call of calls) splitSleep(call, count, insert);
    if (ts.isClassDeclaration(node)) splitTimers(node, calls, count, insert);
  };
}

/** Turns the statement `await ctx.sleep(ms)` into a loop. */
function splitSleep(call: ts.CallExpression, count: number, insert: Insert): void {
  const [delay] = call.arguments;
  const isSleep = ["ctx.sleep", "this.ctx.sleep"].includes(call.expression.getText());
  const isStatement = ts.isAwaitExpression(call.parent) && ts.isExpressionStatement(call.parent.parent);
  if (!delay || !isSleep || !isStatement) return;

  insert(call.parent.getStart(), `for (let tick = 0, wholeMs = ${delay.getText()}; tick < ${count}; tick++) `);
  insert(delay.getStart(), `wholeMs / ${count}`, delay.getWidth());
}

/** Makes a class count the ticks of each timer. One that shares its timers with a base class stays as it is. */
function splitTimers(node: ts.ClassDeclaration, calls: readonly ts.CallExpression[], count: number, insert: Insert) {
  const callees = calls.map(({ expression }) => expression.getText());
  const onTimer = node.members.filter(ts.isMethodDeclaration).find(({ name }) => name.getText() === "onTimer");
  if (!onTimer?.body || !callees.includes("this.ctx.setTimer") || callees.includes("super.onTimer")) return;

  const members = [
    "countdowns = new Map();",
    `startCountdown(name, ms) { this.countdowns.set(name, { ticks: ${count}, ms: ms / ${count} }); this.ctx.setTimer(name, ms / ${count}); }`,
    "stopCountdown(name) { this.countdowns.delete(name); this.ctx.cancelTimer(name); }",
    "countDown(name) { const left = this.countdowns.get(name); if (left && --left.ticks > 0) this.ctx.setTimer(name, left.ms); else this.countdowns.delete(name); return this.countdowns.has(name); }",
  ];
  insert(node.members.pos, ` ${members.join(" ")}`);
  redirectCalls(node, { setTimer: "startCountdown", cancelTimer: "stopCountdown" }, insert);

  const [parameter] = onTimer.parameters;
  if (!parameter) insert(onTimer.parameters.pos, "timer");
  insert(onTimer.body.statements.pos, ` if (this.countDown(${parameter?.name.getText() ?? "timer"})) return;`);
}
