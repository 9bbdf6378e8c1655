/**
 * Messages. The harness knows only that each has a `type`, which selects its handler.
 *
 * @packageDocumentation
 */

/**
 * A protocol's messages form a discriminated union on `type`. All other fields must be plain data.
 *
 * @example Two messages, and their union
 * ```ts
 * import type { Message } from "@workbook/harness";
 *
 * interface Vote extends Message {
 *   readonly type: "vote";
 *   readonly vote: "yes" | "no";
 * }
 *
 * interface Ack extends Message {
 *   readonly type: "ack";
 * }
 *
 * type ToCoordinator = Vote | Ack;
 * ```
 */
export interface Message {
  /** Selects the receiver's handler: a `vote` goes to `onVote`. */
  readonly type: string;
}

declare const replyType: unique symbol;

/**
 * A request that declares the type of its reply. {@link harness/context!Context.call | ctx.call} then resolves with a
 * reply of that type, and the handler must return it.
 *
 * @example The reply to a charge is a balance
 * ```ts
 * import type { RequestFor } from "@workbook/harness";
 *
 * interface Charge extends RequestFor<{ readonly balance: number }> {
 *   readonly type: "charge";
 *   readonly amount: number;
 * }
 * ```
 */
export interface RequestFor<Reply> extends Message {
  /** A phantom field that only carries the type. No message has it at run time. */
  readonly [replyType]?: Reply;
}

/** The reply type that a request declares, or `unknown` if it declares none. */
export type ReplyTo<M> = [M] extends [never] ? unknown : M extends RequestFor<infer Reply> ? Reply : unknown;

const handlerNames = new Map<string, string>();

/** The handler's name for a message type: `vote` → `onVote`. */
export function handlerName(type: string): string {
  const cachedName = handlerNames.get(type);
  if (cachedName !== undefined) return cachedName;

  const name = `on${type.charAt(0).toUpperCase()}${type.slice(1)}`;
  handlerNames.set(type, name);
  return name;
}
