import { expect, it } from "vitest";
import { confusableId } from "../src/index.ts";

it("neighbouring IDs differ only in case, a prefix or a suffix, and none repeats", () => {
  const ids = Array.from({ length: 100 }, (_, index) => confusableId("order", index));

  expect(ids.slice(0, 6)).toEqual(["order-1", "ORDER-1", "order-10b", "order-01", "re-order-1", "order-2"]);
  expect(new Set(ids).size).toBe(100);
});
