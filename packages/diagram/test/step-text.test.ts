import { expect, it } from "vitest";
import { layOut } from "../src/layout/layout.ts";
import { listParts } from "../src/text/step-text.ts";
import { splitDecision } from "./support/runs.ts";

it("a step's line shortens its crash, whatever words the last message has", async () => {
  const layout = layOut({ ...(await splitDecision()), labels: { messages: { decision: "wins, loses all" } } });
  const row = layout.rows.findIndex(({ marks }) => marks.some(({ kind }) => kind === "crash"));
  expect(listParts(layout, row).at(-1)?.text).toMatchInlineSnapshot(`"then crashes"`);
});
