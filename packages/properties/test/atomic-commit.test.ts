import { type Always, type Decision, eventually, type Observed } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import {
  aFirstNoStands,
  agreement,
  announcesOwnDecision,
  asksEveryNode,
  commitNeedsEveryYes,
  decidesWithoutTimeout,
  everybody,
  everybodyDecides,
  everyDecisionAcknowledged,
  fallsSilent,
  finality,
  nobodyAborts,
  nobodyCommits,
  noDecisionInDoubt,
  oneValueChosen,
  silentOnceAcknowledged,
  tellsOneStory,
} from "../src/index.ts";
import { decide, deliver, reaches, rng, send, violationOf } from "./support.ts";

const nodes = ["coordinator", "p1", "p2"];
const yes = { type: "vote", vote: "yes" };
const decision = (what: string) => ({ type: "decision", decision: what });
const violationAfter = (property: Always, ...events: Observed[]) => violationOf(property, nodes, events);

describe("atomic commitment", () => {
  it("AC1 is violated only by two different decisions", () => {
    expect(violationAfter(agreement, decide("p1", "commit"), decide("p2", "commit"))).toBeUndefined();
    expect(violationAfter(agreement, decide("p1", "commit"), decide("p2", "abort"))).toBe(
      "p1 committed, but p2 aborted",
    );
  });

  it("AC1 allows all nodes to abort", () => {
    expect(violationAfter(agreement, decide("p1", "abort"), decide("p2", "abort"))).toBeUndefined();
  });

  it("a goal's name, which identifies it in stored results, says the outcome", () => {
    expect(everybody(eventually, "abort").name).toBe("an abort by every process");
    expect(everybody(eventually, "commit").name).toBe("a commit by every process");
  });

  it("AC2 is violated by a node that changes its decision after a crash", () => {
    const crashed: Observed[] = [
      decide("p1", "commit"),
      { kind: "crash", node: "p1" },
      { kind: "restart", node: "p1" },
    ];
    expect(violationAfter(finality, ...crashed, decide("p1", "commit"))).toBeUndefined();
    expect(violationAfter(finality, ...crashed, decide("p1", "abort"))).toBe(
      "p1 decided commit, and later it decided abort",
    );
  });

  it("AC3 and AC4 name who decided against the votes", () => {
    expect(violationAfter(nobodyCommits, decide("p2", "commit"))).toMatch(/^p2 committed/);
    expect(violationAfter(nobodyAborts, decide("p2", "abort"))).toMatch(/^p2 aborted/);
    expect(violationAfter(nobodyCommits, decide("p2", "abort"))).toBeUndefined();
    expect(violationAfter(nobodyAborts, decide("p2", "commit"))).toBeUndefined();
  });

  it("AC5 is reached when the last node has decided", () => {
    const { monitor, reached } = everybodyDecides(eventually);
    let state = monitor.initial(nodes);
    for (const node of nodes) {
      expect(reached(state)).toBe(false);
      state = monitor.observe(state, decide(node, "abort"));
    }
    expect(reached(state)).toBe(true);
  });

  it("only the listed deciders have to decide", () => {
    const participants = ["p1", "p2"];
    const committed = participants.map((id) => decide(id, "commit"));
    expect(reaches(everybodyDecides(eventually, participants), nodes, committed)).toBe(true);
    expect(reaches(everybody(eventually, "commit", participants), nodes, committed)).toBe(true);
    expect(reaches(everybody(eventually, "commit"), nodes, committed)).toBe(false);
    expect(reaches(everybody(eventually, "commit", participants), nodes, committed.slice(1))).toBe(false);
  });
});

describe("uncertainty", () => {
  it("forbids a decision between a Yes and the outcome", () => {
    const voted = send("p1", "coordinator", yes);
    expect(violationAfter(noDecisionInDoubt, voted, decide("p1", "abort"))).toMatch(/^p1 decided unilaterally/);
    const told = deliver("p1", "coordinator", decision("abort"));
    expect(violationAfter(noDecisionInDoubt, voted, told, decide("p1", "abort"))).toBeUndefined();
    expect(violationAfter(noDecisionInDoubt, decide("p1", "abort"))).toBeUndefined();
  });

  it("counts a Yes that arrives twice as one", () => {
    const rule = commitNeedsEveryYes("coordinator", ["p1", "p2"]);
    const vote = (from: string) => deliver("coordinator", from, yes);
    expect(violationAfter(rule, vote("p1"), vote("p1"), decide("coordinator", "commit"))).toMatch(
      /without a Yes from p2/,
    );
    expect(violationAfter(rule, vote("p1"), vote("p2"), decide("coordinator", "commit"))).toBeUndefined();
  });

  it("requires every Yes before a pre-commit", () => {
    const rule = commitNeedsEveryYes("coordinator", ["p1", "p2"]);
    const [first, second] = ["p1", "p2"].map((from) => deliver("coordinator", from, yes));
    const preCommit = send("coordinator", "p1", { type: "preCommit" });
    expect(violationAfter(rule, first!, preCommit)).toMatch(/sent a pre-commit without a Yes from p2/);
    expect(violationAfter(rule, first!, second!, preCommit)).toBeUndefined();
  });
});

describe("the property on inquiries", () => {
  const nodes = ["coordinator", "p1", "p2"];
  const rule = asksEveryNode("inquiry", { askers: ["p1"] });
  const ask = (to: string, times = 1) => Array.from({ length: times }, () => send("p1", to, { type: "inquiry" }));

  it("lets a node ask one peer more often, but not skip another", () => {
    const round = [...ask("coordinator", 8), ...ask("p2")];
    expect(violationOf(rule, nodes, [...round, ...round])).toBeUndefined();
    expect(violationOf(rule, nodes, [...round, ...ask("coordinator", 9)])).toMatch(
      /keeps resending its inquiry, but not to p2/,
    );
  });

  it("counts only inquiries, and only those of the nodes that have to ask", () => {
    const others = Array.from({ length: 9 }, () => send("p2", "coordinator", { type: "inquiry" }));
    const ack = send("p1", "p2", { type: "ack" });

    expect(violationOf(rule, nodes, others)).toBeUndefined();
    expect(violationOf(rule, nodes, [ack, ...ask("coordinator", 9)])).toMatch(/but not to p2/);
  });

  it("resets its counts after a crash", () => {
    const life = [...ask("coordinator", 8), { kind: "crash", node: "p1" } as const];
    expect(violationOf(rule, nodes, [...life, ...life])).toBeUndefined();
  });
});

describe("a decision message", () => {
  const rule = silentOnceAcknowledged("coordinator");
  const tell = (to: string, what = "commit") => send("coordinator", to, decision(what));
  const ack = (from: string) => deliver("coordinator", from, { type: "ack" });

  it("may be retransmitted until every participant has acknowledged it", () => {
    expect(violationAfter(rule, tell("p1"), tell("p2"), ack("p1"), tell("p1"), tell("p2"))).toBeUndefined();
  });

  it("may not be retransmitted after the last acknowledgment", () => {
    expect(violationAfter(rule, tell("p1"), tell("p2"), ack("p1"), ack("p2"), tell("p2"))).toMatch(
      /^coordinator sends the decision to p2 again/,
    );
  });

  it("is acknowledged each time, unless a crash excuses it", () => {
    const goal = everyDecisionAcknowledged("coordinator");
    const told = deliver("p1", "coordinator", decision("commit"));
    const acknowledged = send("p1", "coordinator", { type: "ack" });
    expect(reaches(goal, nodes, [told, acknowledged])).toBe(true);
    expect(reaches(goal, nodes, [told, acknowledged, told])).toBe(false);
    expect(reaches(goal, nodes, [told, { kind: "crash", node: "p1" }])).toBe(true);
  });

  it("must carry the same decision for every participant", () => {
    const one = tellsOneStory("coordinator");
    expect(violationAfter(one, tell("p1"), tell("p2"))).toBeUndefined();
    expect(violationAfter(one, tell("p1"), tell("p2", "abort"))).toBe(
      "coordinator sent the decision commit first, and the decision abort later",
    );
  });
});

describe("an announcement of the outcome", () => {
  const rule = announcesOwnDecision(["coordinator"]);

  it.each([
    ["commit", "abort", { type: "doCommit" }],
    ["commit", "abort", decision("commit")],
    ["commit", "abort", { type: "stateReply", state: "committed" }],
    ["abort", "commit", { type: "abort" }],
    ["abort", "commit", decision("abort")],
    ["abort", "commit", { type: "stateReply", state: "aborted" }],
  ] as const)("may say %s unless its sender has decided %s: %j", (announced, other, message) => {
    const announce = send("p1", "p2", message);

    expect(violationAfter(rule, decide("p2", other), announce, decide("p1", announced), announce)).toBeUndefined();
    expect(violationAfter(rule, decide("p1", other), announce)).toMatch(`p1 decided ${other}, and then told p2`);
  });

  it("may be the presumed one at a node that is allowed to forget", () => {
    const presumption = send("coordinator", "p1", decision("abort"));
    expect(violationAfter(rule, decide("coordinator", "commit"), presumption)).toBeUndefined();
  });
});

describe("the end of a run", () => {
  const nodes = ["coordinator", "p1", "p2"];
  const timer = (node: string): Observed => ({ kind: "timer", node, name: "t" });
  const tell = (to: string) => send("coordinator", to, { type: "decision", decision: "commit" });
  const ack = (from: string) => deliver("coordinator", from, { type: "ack" });
  const vote = (from: string, what: string) => deliver("coordinator", from, { type: "vote", vote: what });

  describe("quiescence", () => {
    const again = [timer("coordinator"), tell("p1"), tell("p2")];
    const rule = fallsSilent({ teller: "coordinator", by: ["p1", "p2"] });

    it("allows one retransmission after the decision, but not two", () => {
      const once = [decide("coordinator", "commit"), tell("p1"), tell("p2"), ...again];
      expect(violationOf(fallsSilent(), nodes, once)).toBeUndefined();
      expect(violationOf(fallsSilent(), nodes, [...once, ...again])).toMatch(
        /^coordinator waits for nothing, but keeps sending/,
      );
    });

    it("is required of a coordinator after the last ack, and resets after a crash", () => {
      const waiting = [decide("coordinator", "commit"), ack("p1"), ...again, ...again, ...again];
      expect(violationOf(rule, nodes, waiting)).toBeUndefined();
      const restarted: Observed[] = [
        ack("p2"),
        { kind: "crash", node: "coordinator" },
        decide("coordinator", "commit"),
      ];
      expect(violationOf(rule, nodes, [...waiting, ...restarted, ...again, ...again])).toBeUndefined();
      expect(violationOf(rule, nodes, [...waiting, ack("p2"), ...again, ...again])).toMatch(
        /^coordinator waits for nothing/,
      );
    });

    it("allows a leftover timer in each incarnation", () => {
      const leftover = [decide("p1", "commit"), timer("p1"), send("p1", "p2", { type: "inquiry" })];
      const twoIncarnations: Observed[] = [...leftover, { kind: "crash", node: "p1" }, ...leftover];
      expect(violationOf(rule, nodes, twoIncarnations)).toBeUndefined();
      expect(violationOf(rule, nodes, [...twoIncarnations, ...leftover])).toMatch(/^p1 waits for nothing/);
    });

    describe.each([
      { request: "prepare", reply: "vote", asker: "coordinator" },
      { request: "decision", reply: "ack", asker: "coordinator" },
      { request: "inquiry", reply: "decision", asker: "p2" },
    ])("with a $reply that waits for a flush", ({ request, reply, asker }) => {
      const decided = decide("p1", "commit");
      const asked = deliver("p1", asker, { type: request });
      const flush = [timer("p1"), send("p1", asker, { type: reply })];

      it("allows one for each request", () => {
        const inTurn = [asked, ...flush, asked, ...flush, asked, ...flush];
        expect(violationOf(rule, nodes, [decided, ...inTurn])).toBeUndefined();
        expect(violationOf(rule, nodes, [decided, asked, asked, asked, ...flush, ...flush, ...flush])).toBeUndefined();
      });

      it("rejects a node that keeps resending it", () => {
        expect(violationOf(rule, nodes, [decided, asked, ...flush, ...flush, ...flush])).toMatch(
          /^p1 waits for nothing/,
        );
      });

      it("rejects a node that keeps sending something else", () => {
        const ask = [timer("p1"), send("p1", asker, { type: "inquiry" })];
        expect(violationOf(rule, nodes, [decided, asked, ...ask, asked, ...ask])).toMatch(/^p1 waits for nothing/);
      });
    });

    it("allows any number of replies", () => {
      const answer = [deliver("p1", "p2", { type: "inquiry" }), send("p1", "p2", { type: "decision" })];
      expect(violationOf(rule, nodes, [decide("p1", "commit"), ...answer, ...answer, ...answer])).toBeUndefined();
    });
  });

  describe("a timeout without a failure", () => {
    const no = send("p1", "coordinator", { type: "vote", vote: "no" });

    it("may trigger a decision only in a participant that voted No", () => {
      expect(violationOf(decidesWithoutTimeout, nodes, [no, timer("p1"), decide("p1", "abort")])).toBeUndefined();
      expect(violationOf(decidesWithoutTimeout, nodes, [timer("p2"), decide("p2", "abort")])).toMatch(
        /^p2 decided only when its timer fired/,
      );
      const told = deliver("p2", "coordinator", { type: "abort" });
      expect(violationOf(decidesWithoutTimeout, nodes, [timer("p2"), told, decide("p2", "abort")])).toBeUndefined();
    });
  });

  describe("a first No", () => {
    const rule = aFirstNoStands("coordinator");
    const commit = decide("coordinator", "commit");

    it("forbids the commit, whatever the same participant votes later", () => {
      expect(violationOf(rule, nodes, [vote("p1", "yes"), vote("p1", "no"), commit])).toBeUndefined();
      expect(violationOf(rule, nodes, [vote("p1", "no"), vote("p1", "yes"), commit])).toMatch(
        /the first vote of p1 was No$/,
      );
    });
  });
});

describe("a lasting property stays broken once it is broken, whatever happens next", () => {
  const nodes = ["a", "b", "c"];

  /** A random event that may matter for a decision. */
  function anyEvent(roll: (below: number) => number): Observed {
    const node = nodes[roll(3)]!;
    const decision: Decision = roll(8) === 0 ? "abort" : "commit";
    const value = roll(4) === 0 ? "aborted" : "prepared";
    const events: Observed[] = [
      { kind: "crash", node },
      { kind: "restart", node },
      { kind: "decide", node, decision },
      { kind: "send", node, to: "a", message: { type: "phase2b", ballot: roll(2), values: { rm1: value } } },
    ];
    return events[roll(events.length)]!;
  }

  it.each([agreement, finality, nobodyCommits, nobodyAborts, oneValueChosen(3)])(
    "$name",
    ({ monitor, check, lasting }) => {
      expect(lasting).toBe(true);
      let broken = 0;
      for (let seed = 1; seed <= 200; seed++) {
        const roll = rng(seed);
        let state = monitor.initial(nodes);
        const verdicts = Array.from({ length: 20 }, () => {
          const event = anyEvent(roll);
          if (monitor.watches.includes(event.kind)) state = monitor.observe(state, event);
          return Boolean(check(state));
        });
        if (verdicts.includes(true)) broken++;
        expect(verdicts.lastIndexOf(false)).toBeLessThan(verdicts.includes(true) ? verdicts.indexOf(true) : 20);
      }
      expect(broken).toBeGreaterThan(20);
    },
  );
});
