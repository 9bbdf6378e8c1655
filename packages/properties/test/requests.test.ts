import type { Observed } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { asksAgain, everyRequestAnswered, repeatsOnlyAfterWaiting } from "../src/index.ts";
import { deliver, reaches, send, violationOf } from "./support.ts";

describe("a request", () => {
  const nodes = ["customer", "shop"];
  const order = (id: number) => deliver("shop", "customer", { type: "order", id });
  const receipt = (id: number) => send("shop", "customer", { type: "receipt", id });

  const goal = everyRequestAnswered({ node: "shop", request: "order", answer: "receipt", key: "id" });

  it("needs a reply each time that it arrives", () => {
    expect(reaches(goal, nodes, [order(1), receipt(1)])).toBe(true);
    expect(reaches(goal, nodes, [order(1), receipt(1), order(1)])).toBe(false);
    expect(reaches(goal, nodes, [order(1), order(1), receipt(1)])).toBe(true);
  });

  it("is answered only by the matching reply", () => {
    expect(reaches(goal, nodes, [order(1), order(2), receipt(2)])).toBe(false);
    expect(reaches(goal, nodes, [order(1), order(2), receipt(2), receipt(1)])).toBe(true);
  });

  it("needs no reply after its receiver crashes", () => {
    expect(reaches(goal, nodes, [order(1), { kind: "crash", node: "customer" }])).toBe(false);
    expect(reaches(goal, nodes, [order(1), { kind: "crash", node: "shop" }])).toBe(true);
  });

  it("is matched to its reply by node if the messages have no key", () => {
    const asks = (from: string) => deliver("shop", from, { type: "question" });
    const answers = everyRequestAnswered({ node: "shop", request: "question", answer: "reply" });
    expect(reaches(answers, nodes, [asks("a"), asks("b"), send("shop", "a", { type: "reply" })])).toBe(false);
  });
});

describe("a request", () => {
  const order = (id: number, client = "customer") => send(client, "shop", { type: "order", id });
  const receipt = (id: number) => deliver("customer", "shop", { type: "receipt", id });
  const timer = (node: string): Observed => ({ kind: "timer", node, name: "patience" });

  const rule = repeatsOnlyAfterWaiting({ node: "shop", request: "order", answer: "receipt", key: "id" });
  const violationAfter = (...events: Observed[]) => violationOf(rule, ["customer", "shop"], events);

  it("may be retried after a timer or a sleep", () => {
    expect(violationAfter(order(1), timer("customer"), order(1), receipt(1), order(2))).toBeUndefined();
    expect(violationAfter(order(1), { kind: "wake", node: "customer" }, order(1))).toBeUndefined();
  });

  it("may not be retried immediately", () => {
    const early = "customer sends the order id=2 again, without waiting for the receipt";
    expect(violationAfter(order(1), receipt(1), order(2), receipt(1), order(2))).toBe(early);
    expect(violationAfter(order(2), timer("shop"), order(2))).toBe(early);
    expect(violationAfter(order(2), order(2, "neighbour"))).toBeUndefined();
  });

  it("may not be retried after its reply", () => {
    const needless = "customer sends the order id=1 again, although it already has the receipt";
    expect(violationAfter(order(1), receipt(1), timer("customer"), order(1))).toBe(needless);
  });

  it("may be retried after its sender crashes", () => {
    expect(violationAfter(order(1), receipt(1), { kind: "crash", node: "customer" }, order(1))).toBeUndefined();
  });
});

describe("a client that is told to try later", () => {
  const { eventually, sometimes } = asksAgain("customer", "busy");
  const busy = (to: string) => send("shop", to, { type: "busy" });

  it.each<[string, Observed[], boolean]>([
    ["owes a request", [busy("customer")], true],
    ["owes none once it has asked again", [busy("customer"), send("customer", "shop", { type: "order" })], false],
    ["owes none after another reply", [busy("customer"), send("shop", "customer", { type: "receipt" })], false],
    ["is the only one to owe a request", [busy("neighbour")], false],
  ])("%s", (_, events, owesRequest) => {
    expect(reaches(eventually[0]!, [], events)).toBe(!owesRequest);
    expect(reaches(sometimes[0]!, [], events)).toBe(owesRequest);
  });
});
