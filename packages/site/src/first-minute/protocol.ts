/** The minimal two-phase commit on the home page. The reader edits one line of its coordinator. */
import type { Board } from "@workbook/adversary";
import {
  type Context,
  defineCluster,
  type Executor,
  inProcessExecutor,
  type LabelTable,
  type NodeId,
  none,
  type StepRequest,
  type StepResult,
  sourceOf,
} from "@workbook/harness";
import { nobodyCommits } from "@workbook/properties";
import { workerHost } from "../grader-worker/host.ts";
import { handlerLines, type Vote } from "./handler.ts";

type VoteMessage = { readonly type: "vote"; readonly vote: Vote };
type Handler = (this: Coordinator, from: NodeId, vote: Vote) => void;

const labels: LabelTable = {
  messages: {
    prepare: { label: "prepare", noun: "a prepare request", verb: "asks {$to} to prepare" },
    vote: [
      { when: { vote: "yes" }, label: "vote yes", noun: "a Yes vote", verb: "votes Yes" },
      { when: { vote: "no" }, label: "vote no", noun: "a No vote", verb: "votes No" },
    ],
  },
};

class Coordinator {
  readonly ctx: Context;
  readonly participants: readonly NodeId[];
  /** The number of participants. */
  readonly asked: number;
  count = 0;
  readonly voters = new Set<NodeId>();
  outcome: "commit" | "abort" | undefined;
  private readonly handler: Handler;

  constructor(ctx: Context, participants: readonly NodeId[], handler: Handler) {
    this.ctx = ctx;
    this.participants = participants;
    this.asked = participants.length;
    this.handler = handler;
  }

  onStart(): void {
    for (const id of this.participants) this.ctx.send(id, { type: "prepare" });
  }

  onVote(from: NodeId, { vote }: VoteMessage): void {
    this.handler(from, vote);
  }

  commit(): void {
    this.decide("commit");
  }

  abort(): void {
    this.decide("abort");
  }

  private decide(outcome: "commit" | "abort"): void {
    if (this.outcome) return;
    this.outcome = outcome;
    this.ctx.decide(outcome);
    for (const id of this.participants) this.ctx.send(id, { type: outcome });
  }
}

class Participant {
  readonly ctx: Context;
  readonly vote: Vote;
  outcome: "commit" | "abort" | undefined;

  constructor(ctx: Context, vote: Vote) {
    this.ctx = ctx;
    this.vote = vote;
  }

  onPrepare(from: NodeId): void {
    if (this.vote === "no") this.decide("abort");
    const reply: VoteMessage = { type: "vote", vote: this.vote };
    this.ctx.send(from, reply);
  }

  onCommit(): void {
    this.decide("commit");
  }

  onAbort(): void {
    this.decide("abort");
  }

  private decide(outcome: "commit" | "abort"): void {
    if (this.outcome) return;
    this.outcome = outcome;
    this.ctx.decide(outcome);
  }
}

/**
 * Compiles the protocol with the reader's line.
 * @throws SyntaxError when the line isn't valid JavaScript
 */
export function createBoard(line: string, votes: readonly Vote[]): Board {
  const handler = new Function("from", "vote", handlerLines(line).slice(1, -1).join("\n")) as Handler;
  const participants = votes.map((_, index) => `p${index + 1}`);

  const cluster = defineCluster("first-minute", () => ({
    nodes: {
      coordinator: (ctx) => new Coordinator(ctx, participants, handler),
      ...Object.fromEntries(
        participants.map((id, index) => [id, (ctx: Context) => new Participant(ctx, votes[index]!)]),
      ),
    },
    inFlightCap: 40,
    labels,
  }))({ votes: [...votes] });

  const hasNoVote = votes.includes("no");
  return {
    cluster,
    executor: memoize(inProcessExecutor(sourceOf(cluster), workerHost)),
    game: {
      id: "first-minute",
      title: "",
      task: "",
      moral: "",
      exercise: "01-two-phase-commit",
      target: "first-minute",
      cluster: { name: cluster.name, params: cluster.params },
      faults: hasNoVote ? { ...none, duplicates: 1, drops: 1 } : none,
      aim: { kind: "break", property: nobodyCommits.name },
      always: hasNoVote ? [nobodyCommits] : [],
    },
  };
}

/** Memoizes steps, because the page replays the same prefixes over and over. */
function memoize(executor: Executor): Executor {
  const cache = new Map<string, Promise<StepResult>>();
  const executeOnce = (request: StepRequest) => {
    const key = JSON.stringify([request.node, request.history, request.input]);
    const promise = cache.get(key) ?? executor.execute([request]).then(([result]) => result!);
    cache.set(key, promise);
    return promise;
  };

  return { execute: (requests) => Promise.all(requests.map(executeOnce)) };
}
