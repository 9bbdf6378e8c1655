/** Tables as spreadsheets open them. */
import { expect, test } from "vitest";
import { csv } from "../src/exports/tables.ts";

test.each(["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", "\n=1", " =1", "＝1"])("the text %j stays text", (text) => {
  expect(csv([[text]]).replaceAll('"', "")).toBe(`'${text}\n`);
});

test("numbers stay numbers, including negative ones", () => {
  expect(csv([[-1.5, "Zoë", "a-b", undefined]])).toBe("-1.5,Zoë,a-b,\n");
});

test("a table for Excel has a byte order mark, and decimal commas if it uses semicolons", () => {
  const rows = [["Zoë; Ann", 6.5]];
  expect(csv(rows, { marked: true })).toBe("\ufeffZoë; Ann,6.5\n");
  expect(csv(rows, { marked: true, separator: ";" })).toBe('\ufeff"Zoë; Ann";6,5\n');
});
