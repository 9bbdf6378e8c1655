/**
 * A client that sends the lease service random requests at random times, and waits for each reply so that the checker
 * can see it.
 */
import type { Context } from "@workbook/harness";
import { leaseMs, retryMs, type Token, type ToLeases } from "./messages.ts";

/** Kept small so that a failing run is short: shrinking can't remove requests from it. */
const requestsPerRun = 8;

/** Waits that end early in a lease, just before its end, and after it. */
const waitsMs = [0, 0, leaseMs / 3, (2 * leaseMs) / 3, leaseMs - 250, leaseMs + 600];

/** Its requests are what slow, restarted or duplicated workers could send: it uses only tokens that it was granted. */
export class Prober {
  readonly ctx: Context<ToLeases>;
  /** The tokens that it has been granted, oldest first. */
  readonly tokens: Token[] = [];

  constructor(ctx: Context<ToLeases>) {
    this.ctx = ctx;
  }

  async onStart(): Promise<void> {
    for (let sent = 0; sent < requestsPerRun; sent++) {
      const result = await this.ctx.call("leases", this.chooseRequest(), { timeoutMs: retryMs });
      if (result.ok && result.reply?.type === "granted") this.tokens.push(result.reply.token);

      const waitMs = this.pick(waitsMs);
      if (waitMs > 0) await this.ctx.sleep(waitMs);
    }
  }

  private chooseRequest(): ToLeases {
    const latest = this.tokens.at(-1);
    const type = this.pick(["acquire", "acquire", "renew", "renew", "release"] as const);
    if (type === "acquire" || latest === undefined) return { type: "acquire" };

    const previous = this.tokens.at(-2) ?? latest;
    return { type, token: this.pick([latest, previous]) };
  }

  private pick<T>(options: readonly T[]): T {
    return options[Math.floor(this.ctx.random() * options.length)]!;
  }
}
