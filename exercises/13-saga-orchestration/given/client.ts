/** The clients. One sends each `begin` only once, and the others retry until they get a reply. */
import type { Context, NodeId } from "@workbook/harness";
import { nameOfSaga } from "./fate.ts";
import type { Begin, Inquire, StatusReport } from "./messages.ts";

/** A client's behavior. */
export interface Wishes {
  /** How many sagas it starts. */
  readonly sagas: number;
  /** Its pause before the next `begin`. */
  readonly everyMs?: number;
  /** The number of status inquiries about the first saga. */
  readonly inquiries?: number;
  /** The request that it polls with. A duplicate `begin` also returns the status. */
  readonly by?: "inquire" | "begin";
}

/**
 * Sends one `begin` per saga. If the orchestrator is down when it arrives, the saga never starts. Inquiries are retried
 * until they get a reply.
 */
export class Client {
  readonly ctx: Context<Begin | Inquire>;
  readonly orchestrator: NodeId;
  readonly wishes: Wishes;

  constructor(ctx: Context<Begin | Inquire>, orchestrator: NodeId, wishes: Wishes) {
    this.ctx = ctx;
    this.orchestrator = orchestrator;
    this.wishes = wishes;
  }

  async onStart(): Promise<void> {
    const { sagas, everyMs, inquiries = 0, by = "inquire" } = this.wishes;

    for (let index = 0; index < sagas; index++) {
      if (index > 0 && everyMs !== undefined) await this.ctx.sleep(everyMs);
      this.ctx.send(this.orchestrator, { type: "begin", saga: nameOfSaga(index) });
    }

    for (let count = 0; count < inquiries; count++)
      await this.ctx.call(this.orchestrator, { type: by, saga: nameOfSaga(0) }, { retry: "until-reply" });
  }
}

/**
 * The pause before the n-th inquiry, counted from 1. It's one second for the first 60, and then doubles each time.
 */
function pollMs(inquiry: number): number {
  return 1_000 * 2 ** Math.max(0, inquiry - 60);
}

/** Starts all sagas together and polls each one until it ends, emitting every status that it receives. */
export class Crowd {
  readonly ctx: Context<Begin | Inquire>;
  readonly orchestrator: NodeId;
  readonly sagas: number;
  /** True if its pauses never grow. */
  readonly tireless: boolean;

  constructor(ctx: Context<Begin | Inquire>, orchestrator: NodeId, sagas: number, tireless = false) {
    this.ctx = ctx;
    this.orchestrator = orchestrator;
    this.sagas = sagas;
    this.tireless = tireless;
  }

  async onStart(): Promise<void> {
    await Promise.all(Array.from({ length: this.sagas }, (_, index) => this.follow(nameOfSaga(index))));
  }

  private async follow(saga: string): Promise<void> {
    let status = await this.ask({ type: "begin", saga });
    for (let inquiry = 1; !isTerminal(status); inquiry++) {
      await this.ctx.sleep(pollMs(this.tireless ? 1 : inquiry));
      status = await this.ask({ type: "inquire", saga });
    }
  }

  protected async ask(request: Begin | Inquire): Promise<StatusReport["status"]> {
    const result = await this.ctx.call<StatusReport>(this.orchestrator, request, { retry: "until-reply" });
    if (!result.ok) return "unknown";

    this.ctx.emit({ ...result.reply, type: "told" });
    return result.reply.status;
  }
}

/**
 * Starts its sagas one after another, and polls with `inquire` or `begin`, even before a saga starts and long after it
 * ends.
 */
export class RestlessCrowd extends Crowd {
  readonly names: readonly string[];
  readonly everyMs: number;

  constructor(ctx: Context<Begin | Inquire>, names: readonly string[], everyMs: number) {
    super(ctx, "orchestrator", names.length);
    this.names = names;
    this.everyMs = everyMs;
  }

  override async onStart(): Promise<void> {
    await Promise.all(this.names.map((saga, index) => this.pester(saga, index * this.everyMs)));
  }

  private async pester(saga: string, delayMs: number): Promise<void> {
    const askAgain = () => this.ask({ type: this.ctx.random() < 0.5 ? "begin" : "inquire", saga });

    if (delayMs > 0) await this.ctx.sleep(delayMs);
    if (this.ctx.random() < 0.2) await this.ask({ type: "inquire", saga });

    let status = await this.ask({ type: "begin", saga });
    for (let inquiry = 1; !isTerminal(status); inquiry++) {
      await this.ctx.sleep(1_000 * 1.2 ** inquiry);
      status = await askAgain();
    }

    // Ask once more after the saga has ended: either seconds later, or almost a day later.
    await this.ctx.sleep(this.ctx.random() < 0.5 ? 3_000 : 80_000_000);
    await askAgain();
  }
}

function isTerminal(status: StatusReport["status"]): boolean {
  return status === "completed" || status === "compensated" || status === "dead";
}
