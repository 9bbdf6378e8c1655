/** Ann deposits and phones Bob, who then deposits too. The lesson shows this on the variant `uncertainty-restarts`. */
import { demonstration } from "@workbook/grading";
import { bank, type Setup } from "#given/cluster.ts";
import { externallyConsistent } from "../../test/properties.ts";
import { search } from "../../test/search.ts";

demonstration("no audit sees a later deposit without an earlier one", "deposits-in-order", async (tools) => {
  const setup: Setup = { story: "deposits-in-order", fast: ["ann", "x"] };
  await search(tools, setup, [externallyConsistent]);

  // The reference has no such run, so it shows an ordinary one.
  await tools.play(bank(setup), [{ do: "settle" }], { always: [externallyConsistent] });
});
