/** @module-tag thorough */
import { always, type Context, decisions, type Message, type NodeId, none, sometimes } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { paxosCommit } from "../oracle/paxos-commit.ts";
import { searchSpecification } from "../oracle/search-specification.ts";
import { twoPhase } from "../oracle/two-phase.ts";
import { clusterOf, exploreHere } from "./support/toy.ts";

describe("TwoPhase, written as nodes", () => {
  /**
   * The public TLA+ example TwoPhase as nodes. Timers stand for actions that a process may take at any time. TLC,
   * Stateright and Spin agree on these counts. [GL06]
   */
  class Manager {
    readonly ctx: Context<Message>;
    state: "working" | "prepared" | "committed" | "aborted" = "working";

    constructor(ctx: Context<Message>) {
      this.ctx = ctx;
    }

    onStart() {
      this.ctx.setTimer("prepare", 1);
      this.ctx.setTimer("abort", 1);
    }

    onTimer(action: string) {
      this.moveTo(action === "prepare" ? "prepared" : "aborted");
      if (action === "prepare") this.ctx.send("coordinator", { type: "prepared" });
    }

    onCommit() {
      this.moveTo("committed");
    }

    onAbort() {
      this.moveTo("aborted");
    }

    private moveTo(state: Manager["state"]) {
      this.state = state;
      this.ctx.cancelTimer("prepare");
      this.ctx.cancelTimer("abort");
    }
  }

  class Coordinator {
    readonly ctx: Context<Message>;
    readonly managers: readonly NodeId[];
    state: "init" | "decided" = "init";
    readonly prepared: Record<NodeId, boolean>;

    constructor(ctx: Context<Message>, managers: readonly NodeId[]) {
      this.ctx = ctx;
      this.managers = managers;

      this.prepared = Object.fromEntries(managers.map((id) => [id, false]));
    }

    onStart() {
      this.ctx.setTimer("abort", 1);
    }

    onPrepared(from: NodeId) {
      if (this.state === "decided" || this.prepared[from]) return;
      this.prepared[from] = true;
      if (Object.values(this.prepared).every((prepared) => prepared)) this.ctx.setTimer("commit", 1);
    }

    onTimer(type: string) {
      this.state = "decided";
      this.ctx.cancelTimer("abort");
      this.ctx.cancelTimer("commit");
      for (const id of this.managers) this.ctx.send(id, { type });
    }
  }

  function twoPhase(count: number) {
    const managers = Array.from({ length: count }, (_, index) => `m${index + 1}`);
    return clusterOf({
      coordinator: (ctx) => new Coordinator(ctx, managers),
      ...Object.fromEntries(managers.map((id) => [id, (ctx: Context<Message>) => new Manager(ctx)])),
    });
  }

  it.each([
    { managers: 3, published: 288 },
    { managers: 4, published: 1_568 },
    { managers: 5, published: 8_832 },
    { managers: 6, published: 50_816 },
  ])("the search finds the published $published states with $managers managers", async ({ managers, published }) => {
    const { outcome, coverage } = await exploreHere(twoPhase(managers), {
      network: "forgetless",
      faults: { ...none, timeouts: Number.POSITIVE_INFINITY },
      sometimes: [sometimes("everybody is up", ({ nodes }) => nodes.every(({ up }) => up))],
    });
    expect(outcome).toBe("exhausted");
    // The monitor of the world counts the nodes that have started: before the last start there is one state for each
    // node.
    expect(coverage.states - (managers + 1)).toBe(published);
  });
});

describe("specifications", () => {
  const final = always("final", ({ nodes }) => {
    const fickle = nodes.find(({ reversed }) => reversed);
    return fickle && `${fickle.id} decided ${fickle.decision}, and later ${fickle.reversed}`;
  });

  const consistent = always("consistent", (view) => {
    const committed = decisions(view).find(({ decision }) => decision === "commit");
    const aborted = decisions(view).find(({ decision }) => decision === "abort");
    return committed && aborted && `${committed.id} committed, ${aborted.id} aborted`;
  });

  /** Distinct and generated as TLC counts them. [GL06] */
  const published = [
    { managers: 3, distinct: 288, generated: 1_146 },
    { managers: 5, distinct: 8_832, generated: 58_146 },
    { managers: 6, distinct: 50_816, generated: 402_306 },
    { managers: 7, distinct: 296_448, generated: 2_744_706 },
  ];

  describe("the specification TwoPhase", () => {
    it.each(published)(
      "TwoPhase has the published $distinct states and $generated steps with $managers managers",
      async ({ managers, distinct, generated }) => {
        expect(await searchSpecification(twoPhase(managers))).toEqual({ distinct, generated });
      },
    );

    it("TwoPhase has the published 1,568 states with 4 managers", async () => {
      expect((await searchSpecification(twoPhase(4))).distinct).toBe(1_568);
    });

    it("no manager commits while another aborts", async () => {
      expect(await searchSpecification(twoPhase(4), { always: [consistent] })).not.toHaveProperty("violation");
    });

    it("a coordinator that doesn't wait for the last manager gets a shortest counterexample", async () => {
      const { violation } = await searchSpecification(twoPhase(3, 2), { always: [consistent] });
      expect(violation).toEqual({
        sentence: "m1 committed, m3 aborted",
        steps: [
          "m1 prepares",
          'coordinator hears "prepared" from m1',
          "m2 prepares",
          'coordinator hears "prepared" from m2',
          "coordinator decides commit",
          'm1 hears "commit" from coordinator',
          "m3 aborts",
        ],
      });
    });
  });

  describe("the specification PaxosCommit", () => {
    const single = { managers: 1, acceptors: 3, ballots: 2 };

    it("has the published 1,461 states and 9,936 steps with 1 manager, 3 acceptors and 2 ballots", async () => {
      expect(await searchSpecification(paxosCommit(single))).toEqual({ distinct: 1_461, generated: 9_936 });
    });

    it("no manager commits after it has aborted", async () => {
      expect(await searchSpecification(paxosCommit(single), { always: [final] })).not.toHaveProperty("violation");
    });

    it("a leader that proposes prepared when it's free to choose gets a shortest counterexample", async () => {
      const { violation } = await searchSpecification(paxosCommit({ ...single, whenFree: "prepared" }), {
        always: [final],
      });
      const proposal = '{"type":"phase2a","instance":"m1","bal":1,"val":"prepared"}';
      expect(violation).toEqual({
        sentence: "m1 decided abort, and later commit",
        steps: [
          "m1 aborts",
          "leader begins ballot 1 of m1",
          'a1 hears {"type":"phase1a","instance":"m1","bal":1} from leader',
          'a2 hears {"type":"phase1a","instance":"m1","bal":1} from leader',
          "leader proposes prepared in ballot 1 of m1",
          `a1 hears ${proposal} from leader`,
          `a2 hears ${proposal} from leader`,
          "leader decides commit",
          'm1 hears "commit" from leader',
        ],
      });
    });
  });
});
