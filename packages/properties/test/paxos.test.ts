import type { Observed, Plain } from "@workbook/harness";
import { expect, it } from "vitest";
import { commitIsChosen, forcesBeforeItTells, oneAnnouncement, oneValueChosen } from "../src/index.ts";
import { decide, deliver, send, violationOf } from "./support.ts";

const phase2b = (ballot: number, values: Plain) => ({ type: "phase2b", ballot, values });
const accepts = (node: string, ballot: number, values: Plain) => send(node, "l0", phase2b(ballot, values));
const prepared = { rm1: "prepared", rm2: "prepared" };
const force = (node: string): Observed => ({ kind: "stable", node, record: "r" });

it("a value is chosen by a majority in one ballot, and no other value may be chosen in that instance", () => {
  const property = oneValueChosen(3);
  const chosen = [accepts("a1", 0, prepared), accepts("a2", 0, prepared)];
  const other = [accepts("a2", 1, { rm1: "prepared", rm2: "aborted" }), accepts("a3", 1, { rm2: "aborted" })];
  expect(violationOf(property, [], [...chosen, other[1]!, accepts("a3", 1, prepared)])).toBeUndefined();
  expect(violationOf(property, [], [...chosen, ...other])).toBe(
    "the instance of rm2 chose prepared in ballot 0, but aborted in ballot 1",
  );
});

it("duplicate acceptances, or acceptances in different ballots, don't form a majority", () => {
  const aborted = { rm1: "aborted" };
  const split = [accepts("a1", 0, { rm1: "prepared" }), accepts("a2", 1, { rm1: "prepared" })];
  const chosen = [accepts("a2", 2, aborted), accepts("a3", 2, aborted)];
  expect(violationOf(oneValueChosen(3), [], [...split, split[0]!, ...chosen])).toBeUndefined();
});

it("nobody commits before every instance has chosen prepared", () => {
  const property = commitIsChosen(["rm1", "rm2"], 3);
  const commits = decide("l0", "commit");
  const first = accepts("a1", 0, prepared);
  const second = accepts("a2", 0, { rm1: "prepared" });
  expect(violationOf(property, [], [first, second, commits])).toBe(
    'l0 committed, but no majority of the acceptors had accepted "prepared" for rm2 in one ballot',
  );
  expect(violationOf(property, [], [first, second, accepts("a3", 0, { rm2: "prepared" }), commits])).toBeUndefined();
  expect(violationOf(property, [], [first, second, accepts("a3", 1, { rm2: "prepared" }), commits])).toMatch(
    /^l0 committed/,
  );
  expect(violationOf(property, [], [first, second, accepts("a3", 0, { rm2: "aborted" }), commits])).toMatch(
    /^l0 committed/,
  );
  expect(violationOf(property, [], [decide("rm1", "abort")])).toBeUndefined();
});

it("an acceptance counts even if only a later promise reports it", () => {
  const accepted = { rm1: { ballot: 0, value: "prepared" } };
  const promises = send("a2", "l1", { type: "phase1b", ballot: 1, accepted });
  const first = accepts("a1", 0, { rm1: "prepared" });
  const commits = decide("l1", "commit");
  expect(violationOf(commitIsChosen(["rm1"], 3), [], [first, commits])).toMatch(/^l1 committed/);
  expect(violationOf(commitIsChosen(["rm1"], 3), [], [first, promises, commits])).toBeUndefined();
  expect(
    violationOf(
      oneValueChosen(3),
      [],
      [first, promises, ...["a2", "a3"].map((id) => accepts(id, 2, { rm1: "aborted" }))],
    ),
  ).toBe("the instance of rm1 chose prepared in ballot 0, but aborted in ballot 2");
});

it("all announced decisions must agree, whichever node announces them", () => {
  const announces = (node: string, decision: string) => send(node, "rm1", { type: "decision", decision });
  expect(violationOf(oneAnnouncement, [], [announces("l0", "commit"), announces("l1", "commit")])).toBeUndefined();
  expect(violationOf(oneAnnouncement, [], [announces("l0", "commit"), announces("l1", "abort")])).toBe(
    "l0 announced commit, but l1 announced abort",
  );
});

it("a node must force its log before it sends anything new", () => {
  const property = forcesBeforeItTells(["a1"]);
  const asked = deliver("a1", "rm1", "x");
  const first = accepts("a1", 0, prepared);
  const second = accepts("a1", 1, prepared);
  expect(violationOf(property, [], [asked, first])).toMatch(
    /^a1 announced that it had accepted prepared for rm1 in ballot 0 before forcing that/,
  );
  expect(violationOf(property, [], [asked, force("a1"), first, asked, first])).toBeUndefined();
  expect(violationOf(property, [], [asked, force("a1"), first, asked, second])).toMatch(/^a1 announced that it had/);
  expect(violationOf(property, [], [asked, force("a1"), first, asked, force("a1"), second])).toBeUndefined();
  expect(violationOf(property, [], [asked, force("a1"), first, force("a1"), asked, second])).toBeUndefined();
});

it("one forced write covers the messages of its own step, or of the next", () => {
  const property = forcesBeforeItTells(["a1"]);
  const asked = deliver("a1", "rm1", "x");
  const first = accepts("a1", 0, { rm1: "prepared" });
  const second = accepts("a1", 0, { rm2: "prepared" });
  expect(violationOf(property, [], [asked, force("a1"), first, second])).toBeUndefined();
  expect(violationOf(property, [], [asked, force("a1"), asked, first])).toBeUndefined();
  expect(violationOf(property, [], [asked, force("a2"), first])).toMatch(/^a1 announced that it had/);
  expect(violationOf(property, [], [deliver("a2", "rm1", "x"), accepts("a2", 0, prepared)])).toBeUndefined();
  expect(violationOf(property, [], [asked, send("a1", "l0", { type: "phase1a", ballot: 1 })])).toBeUndefined();
});

it("a new promise needs a forced write, but the earlier acceptances that it reports don't", () => {
  const property = forcesBeforeItTells(["a1", "rm1"]);
  const asked = deliver("a1", "l1", "x");
  const accepted = { rm1: { ballot: 0, value: "prepared" }, rm2: { ballot: 0, value: "prepared" } };
  const promises = (ballot: number) => send("a1", "l1", { type: "phase1b", ballot, accepted });
  const known = [asked, force("a1"), accepts("a1", 0, prepared), asked, force("a1"), promises(1)];
  expect(violationOf(property, [], [...known, asked, promises(1)])).toBeUndefined();
  expect(violationOf(property, [], [...known, asked, promises(2)])).toMatch(/promised ballot 2/);
  expect(violationOf(property, [], [...known.slice(0, 4), promises(1)])).toMatch(/promised ballot 1/);
  const accepting = [asked, force("a1"), accepts("a1", 1, prepared), asked];
  expect(
    violationOf(property, [], [...accepting, send("a1", "l1", { type: "phase1b", ballot: 1, accepted: {} })]),
  ).toBeUndefined();
  const proposes = send("rm1", "a1", { type: "phase2a", ballot: 0, values: { rm1: "prepared" } });
  expect(violationOf(property, [], [proposes])).toMatch(
    /^rm1 announced that it had proposed prepared for rm1 in ballot 0/,
  );
});
