/**
 * Alternative schedules: an auditor who finds too much money, equal values, keys that don't exist yet, and three
 * transactions.
 */
import type { Variant } from "@workbook/grading";
import type { Bank, Level, Sessions, Table } from "#given/schedule.ts";

export const variant: Variant = {
  replaces: "schedules.ts",
  shape: "finds 230, loses one of two equal updates, and books a room twice",
};

export function audit({ transfer, auditor }: Bank): void {
  auditor.read("A");
  for (const site of ["B", "A"] as const) transfer.prepare(site);
  for (const site of ["B", "A"] as const) transfer.commit(site);
  auditor.read("B");
}

export function lostUpdate({ T2, T3 }: Sessions): Level {
  for (const tx of [T2, T3]) tx.read("bob");
  for (const tx of [T2, T3]) tx.write("bob", 110);
  for (const tx of [T3, T2]) tx.commit();
  return "read committed";
}

export function readSkew({ T1, T2, T3 }: Sessions): Level {
  T3.write("kim", 1);
  T1.write("zoe", 1);
  T1.write("ann", 0);
  T2.read("zoe");
  T1.commit();
  T3.abort();
  T2.scan("a");
  T2.commit();
  return "read committed";
}

export function phantom({ T1, T2 }: Sessions): Level {
  T1.write("room/1", 0);
  T2.scan("room/");
  T1.commit();
  T2.scan("");
  T2.commit();
  return "read committed";
}

export function writeSkew({ T1, T2 }: Sessions): Level {
  T1.write("room/ann", 1);
  T2.scan("room/");
  T2.write("room/bob", 1);
  T2.commit();
  T1.scan("room/");
  T1.commit();
  return "repeatable read";
}

export function table(): Table {
  return {
    serializable: [],
    "repeatable read": ["write skew"],
    "read committed": ["write skew", "phantom", "read skew", "lost update"],
  };
}
