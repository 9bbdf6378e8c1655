import { expect, test } from "vitest";
import { lookalike } from "../src/index.ts";

const namesUpTo = (length: number) => Array.from({ length }, (_, index) => lookalike("order", index));

test("no two names that look alike are equal", () => {
  expect(new Set(namesUpTo(2_000)).size).toBe(2_000);
});

test.each<[string, (one: string, other: string) => boolean]>([
  ["ignores the case", (one, other) => one.toLowerCase() === other.toLowerCase()],
  ["trims spaces", (one, other) => one.trim() === other.trim()],
  ["compares the beginning", (one, other) => one.startsWith(other)],
  ["compares the end", (one, other) => one.endsWith(other)],
  ["reads the number", (one, other) => Number(one.slice(6)) === Number(other.slice(6))],
  ["cuts at 255 characters", (one, other) => one.slice(0, 255) === other.slice(0, 255)],
  ["splits at a colon", (one, other) => one.split(":")[0] === other.split(":")[0]],
  ["drops letters beyond ASCII", (one, other) => one.replace(/[^ -~]/g, "") === other.replace(/[^ -~]/g, "")],
  ["normalises Unicode", (one, other) => one.normalize("NFKC") === other.normalize("NFKC")],
])("code that %s confuses two of the first ten names", (_, confuses) => {
  const names = namesUpTo(10);
  expect(names.some((one) => names.some((other) => one !== other && confuses(one, other)))).toBe(true);
});

test.each([...":/,|;#._=+ -"])("one of the first ten names holds the separator '%s'", (separator) => {
  expect(namesUpTo(10).join("")).toContain(separator);
});
