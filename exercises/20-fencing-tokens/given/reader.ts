/** A scripted client that keeps taking the lease to read the list, and so fences every worker that has lost it. */
import type { Context } from "@workbook/harness";
import type { ToLeases, ToStorage } from "./messages.ts";

/** Acquires the lease, reads the list and releases the lease, as a correct client would, in an endless loop. */
export class Reader {
  readonly ctx: Context<ToLeases | ToStorage>;
  readonly intervalMs: number;

  constructor(ctx: Reader["ctx"], intervalMs: number) {
    this.ctx = ctx;
    this.intervalMs = intervalMs;
  }

  async onStart(): Promise<void> {
    for (;;) {
      await this.ctx.sleep(this.intervalMs);
      const result = await this.ctx.call("leases", { type: "acquire" });
      if (!result.ok || result.reply?.type !== "granted") continue;

      const { token } = result.reply;
      await this.ctx.call("storage", { type: "read", token });
      await this.ctx.call("leases", { type: "release", token });
    }
  }
}
