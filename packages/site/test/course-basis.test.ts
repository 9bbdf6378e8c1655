/** What counts as a change of the course for a learner's draft. */
import { expect, test } from "vitest";
import { computeBasis } from "../src/files/drafts.ts";

test("the files that only concern diagrams aren't part of a draft's basis", () => {
  const given = { "cluster.ts": "", "labels.json": "{}", "tables.json": "{}" };
  expect(Object.keys(computeBasis({ starter: {}, given }))).toEqual(["given/cluster.ts"]);
});
