/** @module-tag course */
import { readTracks } from "@workbook/grading/course";
import { root } from "@workbook/workbook";
import { describe, expect, it } from "vitest";
import { findNextLesson, sidebar } from "../src/navigation.ts";

describe("the path through the course", () => {
  it("is in the sidebar, as one group for each track with its hours", () => {
    const tracks = sidebar(root).filter(({ items }) => items?.[0]?.link?.startsWith("/exercises/"));
    const shown = tracks.map(({ text, items }) => [text, items?.map((item) => item.text?.slice(0, 2)).join(" ")]);
    expect(shown).toEqual(
      readTracks(root).map(({ name, exercises }) => [
        expect.stringMatching(new RegExp(`^${name} · \\d+ hours?$`)),
        exercises.map(({ id }) => id.slice(0, 2)).join(" "),
      ]),
    );
  });

  it.each(["21-replicated-commit", "20-fencing-tokens"])(
    "links from %s to the exercise that ends both tracks",
    (id) => {
      expect(findNextLesson(sidebar(root), `exercises/${id}/index.md`)?.link).toBe("/exercises/22-design-a-protocol/");
    },
  );
});
