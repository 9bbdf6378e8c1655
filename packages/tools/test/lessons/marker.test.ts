import { describe, expect, it } from "vitest";
import { parseMarkers } from "../../src/lessons/marker.ts";

describe("markers", () => {
  it("have arguments, options, a line and a body", () => {
    const page = "# Title\n\nIt took <!-- states: 01-x mutant=wrong requirement=AC1 -->1,200<!-- /states --> states.\n";
    const [marker, ...others] = parseMarkers(page);
    expect(others).toEqual([]);
    expect(marker).toMatchObject({
      name: "states",
      args: ["01-x"],
      options: { mutant: "wrong", requirement: "AC1" },
      line: 3,
      body: "1,200",
    });
    expect(page.slice(marker!.from, marker!.to)).toBe("1,200");
  });

  it("are ignored in a fenced block or between backticks", () => {
    const fenced = "```md\n<!-- lines: a.ts -->\n```\n\n~~~~\n<!-- lines: a.ts -->\n```\n~~~~\n";
    expect(parseMarkers(`${fenced}\nWrite \`<!-- lines: a.ts -->0<!-- /lines -->\`.\n`)).toEqual([]);
    expect(parseMarkers(`${fenced}<!-- lines: a.ts -->0<!-- /lines -->`)).toHaveLength(1);
  });

  it("aren't confused with other comments", () => {
    expect(parseMarkers("<!-- prettier-ignore -->\n<!-- A thought. -->\n")).toEqual([]);
  });

  it.each([
    ["\n<!-- lines: a.ts -->0\n", 2, "<!-- lines: a.ts --> is not closed; add <!-- /lines --> after it"],
    ["<!-- lines: a.ts -->\n<!-- lines: b.ts -->0<!-- /lines -->", 1, "<!-- lines: a.ts --> is not closed"],
    ["\n\n<!-- /lines -->", 3, "<!-- /lines --> has no matching opening marker"],
    [
      "<!-- lines: a.ts -->0<!-- /states -->",
      1,
      "<!-- /states --> has no matching opening marker; <!-- lines: a.ts --> is open",
    ],
  ])("%j is rejected with its line", (page, line, message) => {
    expect(() => parseMarkers(page)).toThrow(
      expect.objectContaining({ line, message: expect.stringContaining(message) }),
    );
  });
});
