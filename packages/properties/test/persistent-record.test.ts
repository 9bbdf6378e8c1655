/** @module-tag thorough */
import { canonical, type Plain } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { fieldOf, fieldsOf, noFields, type PersistentRecord, withField } from "../src/index.ts";
import { rng } from "./support.ts";

type Numbers = PersistentRecord<number>;

/** A record with these fields, set one after the other. */
function recordOf(fields: Iterable<readonly [string, number]>): Numbers {
  let record: Numbers = noFields;
  for (const [name, value] of fields) record = withField(record, name, value);
  return record;
}

/** Equal text for equal data, by which a search tells states apart. */
const textOf = (record: Numbers) => canonical(record as unknown as Plain);

describe("a persistent record", () => {
  it("behaves like a Map under any sequence of writes and deletions", () => {
    const below = rng(1);
    const map = new Map<string, number>();
    let record: Numbers = noFields;
    for (let change = 0; change < 2000; change++) {
      const name = `order ${below(60)}`;
      const value = below(3) === 0 ? undefined : below(3);
      if (value === undefined) map.delete(name);
      else map.set(name, value);
      record = withField(record, name, value);
      expect(fieldOf(record, name)).toBe(value);
      expect(fieldsOf(record)).toEqual([...map].sort(([one], [other]) => (one < other ? -1 : 1)));
      expect(fieldsOf(record, (value) => value % 2 === 0)).toEqual(
        fieldsOf(record).filter(([, value]) => value % 2 === 0),
      );
    }
  });

  it("is equal to every other one with the same fields, in whatever order they were set", () => {
    const below = rng(2);
    for (let round = 0; round < 200; round++) {
      const fields = Array.from({ length: below(12) }, (_, at) => [`T${at}`, below(5)] as const);
      const other = withField(recordOf([...fields].reverse()), "U", 1);
      expect(textOf(withField(other, "U", undefined))).toBe(textOf(recordOf(fields)));
    }
  });

  it("is never mutated, and an update that changes nothing returns the same record", () => {
    const before = recordOf([
      ["a", 1],
      ["b", 2],
    ]);
    const text = textOf(before);
    for (const [name, value] of [
      ["a", 3],
      ["c", 3],
      ["b", undefined],
    ] as const)
      withField(before, name, value);
    expect(textOf(before)).toBe(text);
    expect(withField(before, "a", 1)).toBe(before);
    expect(withField(before, "c", undefined)).toBe(before);
  });

  it("shares all but a few fields with its previous version", () => {
    const names = Array.from({ length: 4096 }, (_, at) => `c${at % 5}.${at >> 3}.${at % 8}`);
    const before = recordOf(names.map((name) => [name, 0]));
    const known = new Set(partsOf(before));
    const copied = names.map((name) => partsOf(withField(before, name, 1), known).length);
    expect(Math.max(...copied)).toBeLessThan(40);
  });
});

/** The fields of which a record is made, without those that are known. */
function partsOf(record: Numbers, known: ReadonlySet<unknown> = new Set()): unknown[] {
  if (record === null || known.has(record)) return [];
  return [record, ...partsOf(record.before, known), ...partsOf(record.after, known)];
}
