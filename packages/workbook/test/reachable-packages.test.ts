/** The packages that stay in the lock file of a learner's edition, and those that npm may leave out. */
import { expect, it } from "vitest";
import { reachablePackages } from "../src/handout/reachable-packages.ts";

it("a package that only optional ones need becomes optional, and an unused one is removed", () => {
  const lock = {
    "": { workspaces: ["tool"] },
    tool: { dependencies: { bundler: "1" } },
    "node_modules/tool": { resolved: "tool", link: true },
    "node_modules/bundler": { dependencies: { parser: "1" }, optionalDependencies: { "other-platform": "1" } },
    "node_modules/parser": {},
    "node_modules/other-platform": { optional: true, dependencies: { helpers: "1" } },
    "node_modules/helpers": {},
    "node_modules/server": { dependencies: { helpers: "1" } },
  };
  const kept = reachablePackages(lock);
  expect(Object.keys(kept)).toEqual(Object.keys(lock).filter((path) => path !== "node_modules/server"));
  const optional = Object.entries(kept).flatMap(([path, locked]) => (locked.optional ? [path] : []));
  expect(optional).toEqual(["node_modules/other-platform", "node_modules/helpers"]);
});
