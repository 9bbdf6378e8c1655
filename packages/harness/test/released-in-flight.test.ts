/** `InFlight` as its first release had it: a network by itself, whose methods take and return message numbers. */
import { type Envelope, InFlight } from "@workbook/harness";
import { expect, it } from "vitest";

const ping: Envelope = { from: "a", to: "b", kind: "message", body: { type: "ping" } };

it("numbers and records the messages that are sent", () => {
  const network = new InFlight("multiset");
  expect([network.send(ping, 0), network.send(ping, 7, 0)]).toEqual([0, 1]);
  expect(network.messages).toStrictEqual([
    { ...ping, number: 0, sentAt: 0 },
    { ...ping, number: 1, sentAt: 7, copyOf: 0 },
  ]);
});

it.each([
  ["multiset", []],
  ["forgetless", [0]],
] as const)("delivers a message by its number on a %s network", (kind, left) => {
  const network = new InFlight(kind);
  expect(network.deliver(network.send(ping, 0))).toEqual(ping);
  expect(network.numbers).toEqual(left);
});

it("loses the messages that match, and returns those that never arrived", () => {
  const network = new InFlight("forgetless");
  for (const to of ["b", "b", "c"]) network.send({ ...ping, to }, 0);
  network.deliver(0);
  expect(network.lose(({ to }) => to === "b")).toEqual([1]);
  expect(network.numbers).toEqual([2]);
});

it("retires a call: its replies are lost, and its requests stay without the call", () => {
  const network = new InFlight("multiset");
  network.send({ ...ping, kind: "request", call: "0.1" }, 0);
  network.send({ from: "b", to: "a", kind: "reply", body: 1, call: "0.1" }, 1);
  network.send({ from: "b", to: "c", kind: "reply", body: 1, call: "0.1" }, 1);
  expect(network.retire("a", "0.1")).toEqual([1]);
  expect(network.numbers).toEqual([0, 2]);
  expect(network.find(0).call).toBeUndefined();
});
