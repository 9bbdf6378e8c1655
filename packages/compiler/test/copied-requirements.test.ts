import { createHash } from "node:crypto";
import { transform } from "esbuild";
import { expect, it } from "vitest";
import { disableCopies, hashStatements } from "../src/index.ts";

const tools = { transform, sha256: (text: string) => createHash("sha256").update(text).digest("hex") };

const helper = "export const orders = 2;";
const visible = `import { orders } from "./helper.ts";
const faults = { drops: 1 };
requirement("it ships", { id: "ships", points: 10 }, async ({ explore }) => explore(orders, faults));`;
const hidden = 'requirement("it is secret", { id: "secret", points: 10 }, async ({ play }) => play());';
const factory = "function check(n) { requirement('each', { id: 'each' }, () => n); }\ncheck(1);";
const importsOwn = visible.replace("./helper.ts", "./lib/own.js");

const hashes = [
  ...(await hashStatements(`${visible}\n${factory}`, "public", tools)),
  ...(await hashStatements(helper, "public", tools)),
  ...(await hashStatements(hidden, "hidden", tools)),
];

it.each<[string, string, string[], string?]>([
  ["the same text", visible, ["ships"]],
  ["another title, id and points", visible.replaceAll("ships", "mine").replace("10", "0"), ["mine"]],
  ["other comments, types and layout", visible.replace("faults =", "faults: Faults /* mine */\n="), ["ships"]],
  ["a test of one's own beside it", `${visible}\nrequirement("a", { id: "a" }, () => faults);`, ["ships"]],
  ["a copy of its helper", importsOwn, ["ships"], `${helper}\nexport const more = 3;`],
  ["its helper pasted in", visible.replace(/.*/, "const orders = 2;"), ["ships"]],
  ["a changed body", visible.replace("explore(orders", "explore(orders + 1"), []],
  ["a changed constant", visible.replace("drops: 1", "drops: 2"), []],
  ["a changed helper", importsOwn, [], helper.replace("2", "3")],
  ["a function that defines it", factory, ["each"]],
  ["other arguments for that function", factory.replace("check(1)", "check(2)"), []],
  ["the text of a hidden one", hidden, ["secret"]],
  ["only the body of a hidden one", hidden.replace("it is secret", "it plays"), []],
  ["a syntax error", `${visible} (`, []],
])("finds the copies in a file with %s", async (_, source, ids, own = "") => {
  const files = new Map(Object.entries({ "mine.test.ts": source, "lib/own.ts": own }));
  const disabled = await disableCopies(files, hashes, tools);

  expect(disabled.flatMap((file) => file.ids)).toEqual(ids);
});
