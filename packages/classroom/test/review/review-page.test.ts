/** @module-tag course */
import { findRoot, type RequirementRecord, readVariants } from "@workbook/grading";
import { describe, expect, it } from "vitest";
import { renderReview } from "../../src/review/index.ts";

const root = findRoot(import.meta.dirname);
const id = "00-warm-up";

function record(more: Partial<RequirementRecord>): RequirementRecord {
  const searches = [{ setting: "warm-up orders=1; multiset, 1 drop", seen: 1, elapsedMs: 1 }];
  const limits = [{ fault: "drops", count: 1, at: [] }];
  const scopes = [{ kind: "exploration", description: "", network: "multiset", limits }];
  const known = {
    exercise: id,
    id: "heard",
    title: "the receipt comes",
    outOf: 30,
    searches,
    scopes,
    steps: 0,
    trace: "",
  };
  return { ...known, visibility: "hidden", hint: "a-lost-receipt", message: "", ...more } as RequirementRecord;
}

describe("the review of an exercise", () => {
  const failed = { target: "mutant:orders-once", status: "failed", message: "<b> waits for {{ ever }}" } as const;
  const { pages } = renderReview(root, [id], [record({ target: "solution" }), record(failed)]);
  const page = pages.get(id)!;

  it("has a section for each requirement, and says under which faults it is checked", () => {
    expect(page).toContain("### heard: the receipt comes {#heard}");
    expect(page).toContain("**Hidden**, 30 points. Checked with: 1 lost message.");
  });

  it("has a known bug with its question and its diff against the reference", () => {
    const mistake = page.slice(page.indexOf('<details class="mistake">'));
    expect(mistake).toContain('<h4 id="orders-once"');
    expect(mistake).toMatch(/<strong>Ask:<\/strong> .+\?<\/p>/);
    expect(mistake).toMatch(/\/\/ \[!code (--|\+\+)\]/);
  });

  it("shows what a protocol said as text, and not as markup or as code of the site", () => {
    expect(page).not.toMatch(/<b>|\{\{ ever/);
    expect(page).toContain("&#60;b&#62; waits for &#123;&#123; ever");
  });

  it("has a page that leads to all exercises", () => {
    const others = readVariants(root, id).length;
    expect(pages.get("index")).toContain(`](/review/${id}.md) | 0 | 1 | 1 | ${others} |`);
  });
});
