/** The orders of the shop, and the question about an order that each service can answer. */

/** An order. The price is in integer cents. */
export interface Order {
  readonly item: string;
  readonly account: string;
  readonly cents: number;
  readonly address: string;
}

/** The fate of an order: `well`, or the reason for which a service refuses it. */
export type Fate = "well" | "out of stock" | "no money" | "undeliverable";

/** All fates. */
export const fates: readonly Fate[] = ["well", "out of stock", "no money", "undeliverable"];

/** An order with this fate. */
export function orderOf(fate: Fate): Order {
  return {
    item: fate === "out of stock" ? "unicorn" : "book",
    account: fate === "no money" ? "bob" : "ann",
    cents: 4200,
    address: fate === "undeliverable" ? "the moon" : "Main Street 1",
  };
}

/** An order with this fate, whose other contents are drawn. */
export function oddOrderOf(fate: Fate, random: () => number): Order {
  const oneOf = <T>(...items: T[]) => items[Math.floor(random() * items.length)]!;
  const usual = orderOf(fate);
  const long = "Flat 2/b, Märchenweg 10\n".repeat(12);
  return {
    item: isInStock(usual) ? oneOf(usual.item, "Unicorn", "unicorn horn", " unicorn", "", long) : usual.item,
    account: canPay(usual) ? oneOf(usual.account, "Bob", "bob ", "", long) : usual.account,
    cents: oneOf(usual.cents, 0, 1, 2 ** 40),
    address: isDeliverable(usual)
      ? oneOf(usual.address, "The Moon", "the moon ", "the  moon", "the moon inn", "", long)
      : usual.address,
  };
}

/** Only inventory may ask this. */
export function isInStock({ item }: Order): boolean {
  return item !== "unicorn";
}

/** Only payment may ask this. */
export function canPay({ account }: Order): boolean {
  return account !== "bob";
}

/** Only shipping may ask this. */
export function isDeliverable({ address }: Order): boolean {
  return address !== "the moon";
}
