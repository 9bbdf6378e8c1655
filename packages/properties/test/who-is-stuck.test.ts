import { eventually, type Goal, type Observed } from "@workbook/harness";
import { expect, it } from "vitest";
import {
  answersOnceDecided,
  everybody,
  everybodyDecides,
  everybodyUpDecides,
  everybodyUpDecidesButForTotalFailure,
} from "../src/index.ts";
import { decide, deliver } from "./support.ts";

const nodes = ["p1", "p2", "p3", "p4"];

function clauseAfter({ monitor, missing }: Goal, ...events: Observed[]) {
  const all = [...nodes.map((node): Observed => ({ kind: "start", node })), ...events];
  const seen = all.filter(({ kind }) => monitor.watches.includes(kind));
  return missing?.(seen.reduce((state, event) => monitor.observe(state, event), monitor.initial(nodes)));
}

it("a missing decision names the nodes that owe it, and counts them if they are many", () => {
  expect(clauseAfter(everybodyDecides(eventually, ["p1", "p2"]), decide("p1", "abort"))).toBe("p2 never decides");
  expect(clauseAfter(everybodyDecides(eventually))).toBe("p1, p2 and 2 other nodes never decide");
});

it("a node that may stay down is not called stuck", () => {
  const crash: Observed = { kind: "crash", node: "p2" };
  expect(clauseAfter(everybodyUpDecides(eventually), crash)).toBe("p1, p3 and p4 never decide");
  expect(clauseAfter(everybodyUpDecidesButForTotalFailure(eventually, ["p1", "p2"]), crash)).toBe("p1 never decides");
});

it("a node with the other decision is not called undecided", () => {
  const clause = clauseAfter(everybody(eventually, "commit"), decide("p2", "abort"));
  expect(clause).toBe("p2 has decided abort instead of commit");
});

it("an unanswered question names both nodes, even if their names contain spaces", () => {
  const events = [decide("p 1", "abort"), deliver("p 1", "p 2", { type: "inquiry" })];
  expect(clauseAfter(answersOnceDecided("inquiry", ["decision"]), ...events)).toBe(
    "p 1 knows the decision, but never answers the inquiry from p 2",
  );
});
