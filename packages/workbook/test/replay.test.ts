/**
 * Tokens: each shows its run with the verdict on it, whatever has changed since it was made.
 *
 * @module-tag thorough
 */

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@workbook/course/internal/installation";
import { createTempFolder } from "@workbook/test-kit";
import { afterEach, describe, expect, it } from "vitest";
import { inThisProcess } from "./command.ts";
import released from "./released/tokens-af90f07.json" with { type: "json" };

const made: string[] = [];
afterEach(() => {
  for (const folder of made.splice(0)) rmSync(folder, { recursive: true });
});

/** A folder with these files. */
function folderOf(files: Readonly<Record<string, string>>): string {
  const folder = createTempFolder("replay-");
  made.push(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const [majority = "", repeated = ""] = released.tokens;

describe("a token of an earlier version", () => {
  it("shows the run and its violation in the current wording", async () => {
    const { out, err, code } = await inThisProcess("replay", majority, "--submission", folderOf(released.files));
    expect(code).toBe(0);
    expect(out).toMatch(
      /^✗ The coordinator committed, although not every participant voted Yes\nWhat must hold: [^(]+\(rule 1[^)]+\)\nIn this run, /,
    );
    expect(out).toContain("AC3 a No forbids commit, violated at event 4");
    expect(err).toContain(
      'the run broke "AC3 a No forbids commit": coordinator committed, though not everybody voted Yes',
    );
  });

  it("shows the property that the run was recorded for, though another one breaks earlier", async () => {
    const { out } = await inThisProcess("replay", repeated, "--submission", folderOf(released.files));
    expect(out).toContain("AC1 agreement, violated at event 4");
  });
});

/** The run of the mutant `never-retransmits` of 01. The goal that it misses was called "everybody decides" then. */
const silent =
  "wb1.vZNNCoMwEEavMgdoF2Kg4G1iM2lcZCJxpLjw7p3JpoJtQASXIQPz8953JFlxZkvcEcqY969aiuhvzlrXONMa3zcP5XMmc5cFre7KHtPWtF82VE2rENY7L31yCzh8SuB1qQ3l3TcUMooepw58ThECZgRKHAZ6QUzyCHYckaYbSC3Be1A7GPycWWrBW7lq6VMEMev6AQ";

describe("a token of a goal", () => {
  it("shows that the goal is still missed, though it has another name now", async () => {
    const { out, err } = await inThisProcess("replay", silent);
    expect(out).toContain("a decision by every process, violated at event 3");
    expect(err).toBe(
      'when this token was made, the run broke "everybody decides": everybody decides never comes: from here nothing more happens, even without further faults\n',
    );
  });
});

describe("a token", async () => {
  const solution = join(root, "solutions", "00-warm-up", "src");
  const textOf = (name: string) => readFileSync(join(solution, name), "utf8");
  const right = textOf("shop.ts");
  const customer = textOf("customer.ts");
  const wrong = right.replace("this.shipped.add(id);", "");
  const { out: grade } = await inThisProcess(
    "grade",
    "00",
    "--requirement",
    "once",
    "--submission",
    folderOf({ "shop.ts": wrong, "customer.ts": customer }),
  );
  const token = /npm run replay -- (\S+)/.exec(grade)?.[1] ?? "";
  const replay = (shop: string, other = customer) =>
    inThisProcess("replay", token, "--submission", folderOf({ "shop.ts": shop, "customer.ts": other }));
  const twice = "✗ the shop shipped order 1 twice";

  it("keeps its verdict when comments and output are added", async () => {
    const talking = wrong.replace("{ id }: Order): void {", "$&\n    // Every order.\n    console.log('order', id);");
    const { out, err } = await replay(talking);
    expect(out).toContain(twice);
    expect(out).toContain("prints “order 1”");
    expect(err).toBe("");
  });

  it("shows the lines of an event on request, and rejects an event that the run doesn't have", async () => {
    const args = ["replay", token, "--submission", folderOf({ "shop.ts": wrong, "customer.ts": customer }), "--event"];

    expect((await inThisProcess(...args)).out).toMatch(
      /These lines ran in event \d, in this order\.\n.* shop\.ts:\d+\n[\s\S]*\d .*ctx\.emit/,
    );
    expect((await inThisProcess(...args, "0")).out).toMatch(/ran in event 0,[\s\S]*onStart\(\).* customer\.ts:/);
    expect((await inThisProcess(...args, "99")).err).toContain("this run has no event 99");
  });

  it("says at which step the code diverges, and what is still wrong", async () => {
    const { out, err } = await replay(wrong.replace("shipped: id", "shipped: id, from"));
    expect(out).toContain("✗");
    expect(err).toContain("at event 2, your code behaves differently than in the recorded run\n");
  });

  it("says which step is no longer possible, and shows the run up to there", async () => {
    const { out, err } = await replay(wrong, customer.replace("this.current <= this.orders", "this.ctx.restarted"));
    expect(err).toContain("at the start, your code behaves differently than in the recorded run; ");
    expect(err).toContain("continues with event 1, which your code does not allow: no such message is in flight\n");
    expect(out).toMatch(/^warm-up orders=1\n/);
  });

  it("reports no violation for correct code, and says what the run used to show", async () => {
    const { out, err } = await replay(right);
    expect(out).not.toContain("✗");
    expect(err).toContain('the run broke "no effect twice": the shop shipped order 1 twice');
    expect(err).toContain("in another run: npm run grade -- 00 --submission ");
  });
});
