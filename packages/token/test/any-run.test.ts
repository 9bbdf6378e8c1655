/** A token holds any run, and any other text is refused in a sentence. */
import fc from "fast-check";
import { expect, it } from "vitest";
import { decodeToken, encodeToken, type Token } from "../src/index.ts";

const node = fc.string({ minLength: 1, unit: "binary" });
const message = fc.nat();
const at = fc.double({ min: 0, noNaN: true, noDefaultInfinity: true });
const crash = fc.record({ afterEffects: fc.nat(), survivors: fc.nat() });
const timed = { requiredKeys: ["kind", "node", "early"] } as const;

const choice = fc.oneof(
  fc.record({ kind: fc.constant("start"), node, seed: fc.integer(), at, crash }, { requiredKeys: ["kind", "node"] }),
  fc.record({ kind: fc.constant("deliver"), message, at, crash }, { requiredKeys: ["kind", "message"] }),
  fc.record({ kind: fc.constantFrom("drop", "duplicate"), message }),
  fc.record(
    { kind: fc.constant("timer"), node, name: fc.string(), early: fc.boolean(), at, crash },
    { requiredKeys: [...timed.requiredKeys, "name"] },
  ),
  fc.record({ kind: fc.constant("crash"), node, survivors: fc.nat() }),
  fc.record({ kind: fc.constant("partition"), side: fc.array(node) }),
  fc.record({ kind: fc.constantFrom("pause", "resume"), node }),
);

/** Data as it comes out of a text: without a zero below zero, which JSON does not write. */
const plain = fc.jsonValue().map((value) => JSON.parse(JSON.stringify(value)));

const token = fc.record(
  {
    exercise: fc.string(),
    target: fc.string(),
    version: fc.string(),
    hash: fc.string({ maxLength: 12 }),
    cluster: fc.record({ name: fc.string(), params: plain }),
    network: fc.constantFrom("multiset", "forgetless"),
    crashCuts: fc.constantFrom("effects", "handlers"),
    choices: fc.array(choice),
    violation: fc.record({ property: fc.string(), sentence: fc.string({ unit: "binary" }), step: fc.nat() }),
  },
  { requiredKeys: ["exercise", "target", "version", "hash", "cluster", "network", "crashCuts", "choices"] },
);

it("any run survives a round trip through a token, which has no whitespace", () => {
  const comesBack = fc.property(token, (run) => {
    const word = encodeToken(run as Token);
    expect(word).toMatch(/^wb1\.[\w-]+$/);
    expect(decodeToken(` ${word}\n`)).toEqual(run);
  });
  fc.assert(comesBack, { seed: 1, numRuns: 25 });
});

it("a corrupted token either still decodes or is rejected with a message", () => {
  const isTold = fc.property(token, fc.nat(), fc.string({ maxLength: 2 }), (run, place, other) => {
    const word = encodeToken(run as Token);
    const cut = place % word.length;
    try {
      decodeToken(word.slice(0, cut) + other + word.slice(cut + 1));
    } catch (error) {
      expect((error as Error).message).toMatch(/^this (isn't a replay token|token is damaged)/);
    }
  });
  fc.assert(isTold, { seed: 1, numRuns: 25 });
});

it("a violation's code and data don't change its token", () => {
  const [run] = fc.sample(token, { seed: 1, numRuns: 1 }) as Token[];
  const violation = { property: "agreement", sentence: "p1 differs", step: 1 };
  const coded = { ...violation, code: "differs", nodes: ["p1"], subjects: ["p2"], data: { by: 1 } };
  expect(encodeToken({ ...run!, violation: coded })).toBe(encodeToken({ ...run!, violation }));
});
