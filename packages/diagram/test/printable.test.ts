/** @module-tag thorough */
import type { Trace } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { clip, displayWidth, printable, wrap, wrapWithin } from "../src/strings/printable.ts";
import { toText } from "../src/text/text.ts";
import { TextLine } from "../src/text/text-line.ts";
import { randomRun } from "./support/random-runs.ts";
import * as runs from "./support/runs.ts";

describe("untrusted text", () => {
  it("shows control characters as pictures, so that none moves the cursor", () => {
    expect(printable("\u001b[2J\r\n\t\u0000\u007f")).toBe("␛[2J␍␊␉␀␡");
  });

  it("has its bidirectional overrides replaced", () => {
    for (const character of ["\u061c", "\u200e", "\u200f", "\u202a", "\u202e", "\u2066", "\u2069"])
      expect(printable(`a${character}b`)).toBe("a\ufffdb");
  });

  it("has invisible characters, and those that XML forbids, replaced", () => {
    for (const character of [
      "\u0085",
      "\u00ad",
      "\u200b",
      "\u2028",
      "\u3164",
      "\ufeff",
      "\uffff",
      "\ud800",
      "\u{e0041}",
    ])
      expect(printable(`a${character}b`)).toBe("a\ufffdb");
  });

  it("keeps letters of all scripts, accents and emoji", () => {
    const text = "größe naïve 東京 שלום 🎉 e\u0301";
    expect(printable(text)).toBe(text);
  });

  it("keeps at most three combining marks on one character", () => {
    expect(printable(`a${"\u0301".repeat(50)}`)).toBe("a\u0301\u0301\u0301");
  });
});

describe("the display width", () => {
  it("is two columns for a wide character, and zero for a combining mark", () => {
    expect(displayWidth("abc")).toBe(3);
    expect(displayWidth("東京")).toBe(4);
    expect(displayWidth("\u{20000}")).toBe(2);
    expect(displayWidth("🎉")).toBe(2);
    expect(displayWidth("e\u0301")).toBe(1);
    expect(displayWidth("├►■●")).toBe(4);
  });
});

describe("clipping", () => {
  it("keeps text that fits, and ends longer text with an ellipsis", () => {
    expect(clip("commit", 6)).toBe("commit");
    expect(clip("committed", 6)).toBe("commi…");
    expect(clip("all of it", 5)).toBe("all…");
  });

  it("does not cut a wide character in two", () => {
    expect(clip("東京都", 4)).toBe("東…");
  });
});

describe("wrapping", () => {
  it("breaks between words, and cuts a word that is longer than the line", () => {
    expect(wrap("one two three", 7)).toEqual(["one two", "three"]);
    expect(wrap("abcdefgh i", 3)).toEqual(["abc", "def", "gh", "i"]);
  });

  it("ends with an ellipsis if the text exceeds the line limit", () => {
    expect(wrapWithin("one two three four", 7, 2)).toEqual(["one two", "three…"]);
    expect(wrapWithin("one two", 7, 1)).toEqual(["one two"]);
  });
});

describe("the widths of a diagram in text", () => {
  const lines = (trace: Trace, width?: number) => toText(trace, width === undefined ? {} : { width }).split("\n");

  describe("a diagram in text, at any width", () => {
    const widths = Array.from({ length: 36 }, (_, index) => 20 + 4 * index);

    it.each(Object.entries(runs))("keeps every line of %s within the width", async (_, run) => {
      const trace = await run();
      for (const width of widths) {
        const tooLong = lines(trace, width).filter((line) => displayWidth(line) > width);
        expect({ width, tooLong }).toEqual({ width, tooLong: [] });
      }
    });

    it("keeps every line of a random run within the width", async () => {
      for (let seed = 0; seed < 12; seed++) {
        const trace = await randomRun(seed, 2 + (seed % 4), 20);
        for (const width of [60, 80, 120]) {
          const tooLong = lines(trace, width).filter((line) => displayWidth(line) > width);
          expect({ seed, tooLong }).toEqual({ seed, tooLong: [] });
        }
      }
    });

    it("fits six nodes into 80 columns", async () => {
      const text = toText(await runs.manyNodes(6));
      expect(text).toContain("coordinator   p1  p2  p3  p4  p5");
      expect(text).toContain("├── prepare ─►□");
    });

    it("draws only the lanes with an event if they would be too close together", async () => {
      const text = toText(await runs.manyNodes(9));
      expect(text).toMatch(/^ +coordinator +p1 +p8 +□ logged, not forced$/m);
      expect(text).toContain("├─ prepare ─►□");
    });

    it("is 80 columns wide by default", async () => {
      const trace = await runs.splitDecision();
      expect(lines(trace)).toEqual(lines(trace, 80));
    });

    it("clips words that are too long for a lane, with an ellipsis", async () => {
      const long = `a${"b".repeat(5000)}`;
      const trace = await runs.saying(long);
      const text = toText(trace);
      expect(text).toMatch(/“ab{11}…b{6}”/);
      expect(lines(trace).length).toBeLessThan(20);
    });
  });

  describe("a diagram in text, painted", () => {
    it("has the same text without its colours", async () => {
      for (const run of Object.values(runs)) {
        const trace = await run();
        const painted = toText(trace, { paint: (text, style) => `\u0001${style}\u0002${text}\u0003` });
        // biome-ignore lint/suspicious/noControlCharactersInRegex: the painter marks its pieces with them
        expect(painted.replace(/\u0001\w+\u0002|\u0003/g, "")).toBe(toText(trace));
      }
    });

    it("hands each piece to the painter with its style", async () => {
      const seen = new Map<string, string>();
      toText(await runs.splitDecision(), {
        paint: (text, style) => {
          seen.set(text, style);
          return text;
        },
      });
      expect(seen.get("✗ p1 committed, p2 aborted")).toBe("violation");
      expect(seen.get("╳")).toBe("crash");
      expect(seen.get("■")).toBe("force");
      expect(seen.get("┊")).toBe("lane");
    });
  });
});

describe("a line of text", () => {
  it("can be written at any column, and later writes overwrite earlier ones", () => {
    const line = new TextLine(20).write(4, "─────").write(8, "►").write(0, "12");
    expect(line.toString()).toBe("12  ────►");
  });

  it("is clipped to its width without splitting a wide character", () => {
    expect(new TextLine(5).write(2, "abcdef").toString()).toBe("  abc");
    expect(new TextLine(5).write(2, "東京").toString()).toBe("  東");
  });

  it("counts a wide character as two columns and an accent as none", () => {
    const line = new TextLine(20).write(0, "東e\u0301").write(4, "│");
    expect(line.toString()).toBe("東e\u0301 │");
  });

  it("has no trailing spaces", () => {
    expect(new TextLine(20).write(0, "a   ").toString()).toBe("a");
    expect(new TextLine(20).toString()).toBe("");
  });

  it("is painted piece by piece, each piece once", () => {
    const line = new TextLine(20).write(0, "│", "lane").write(2, "commit", "commit").write(9, "!");
    expect(line.toString((text, style) => `<${style} ${text}>`)).toBe("<lane │> <commit commit> !");
  });

  it("never contains a control character", () => {
    expect(new TextLine(20).write(0, "\u001b[2J").toString()).toBe("␛[2J");
  });
});
