/** All that is fixed: what a customer says and hears, and how a provider records a sale. */

/** A trip's id, such as `ann-1`. No two trips share one, even at different agencies. */
export type Trip = string;

/** From a customer to their agency, again and again until they get an answer. */
export type Book = { readonly type: "book"; readonly trip: Trip };

/** To the customer, with `ctx.send`. */
export type Answer =
  | { readonly type: "booked"; readonly trip: Trip }
  | { readonly type: "refused"; readonly trip: Trip };

/**
 * A log record of the airline or the hotel. Once it's on stable storage, one seat or room is sold for good. It may have
 * more fields.
 */
export type Sale = { readonly type: "sale"; readonly trip: Trip };

/** How long a customer waits before repeating a request. It's a good length for your own timers too. */
export const retryMs = 1_000;
