/** A client that starts after all the others have finished, and reads the values they left behind. */
import type { NodeId } from "@workbook/harness";
import { Client, type ClientSettings } from "./client.ts";

/** A client has finished. */
export interface Over {
  readonly type: "over";
}

/**
 * The last client. Its transactions are the oldest of all, so no other transaction can block them forever. Every other
 * client notifies it just once on finishing, so a search proves nothing if the last client crashes or one of those
 * messages is lost.
 */
export class LastClient extends Client {
  readonly waitsForOthers: Set<NodeId>;

  constructor(ctx: Client["ctx"], settings: ClientSettings, others: readonly NodeId[]) {
    super(ctx, settings);
    this.waitsForOthers = new Set(others);
  }

  override onStart(): void {}

  /** Another client has finished. */
  onOver(from: NodeId): void {
    if (!this.waitsForOthers.has(from)) return;

    this.waitsForOthers.delete(from);
    if (this.waitsForOthers.size === 0) this.begin();
  }

  protected override ageAtBirth(): number {
    return 0;
  }

  /** Later than the frozen time of all other clients, and later with each attempt. */
  protected override now(): number {
    return 1 + this.attempt;
  }
}
