import type { Choice } from "@workbook/harness";
import { encodeToken } from "@workbook/token";
import { beforeAll, describe, expect, it } from "vitest";
import {
  easiestFirst,
  helpOn,
  indexOfTheDay,
  type KeptHunt,
  parOf,
  resultOf,
  simplifyViolation,
  solve,
} from "../src/index.ts";
import { addHintedMove, describeGuarantee, isOffered, pickHuntOfTheDay } from "../src/internal.ts";
import { board, game } from "./support/hasty.ts";

/** The hunt for the mistake that a run shows. */
function huntOf(choices: readonly Choice[]): KeptHunt {
  const { exercise, target, faults } = game;
  const violation = { property: "agreement", sentence: "they disagree", step: choices.length - 1 };
  const cluster = { name: "hasty", params: {} };
  const run = { exercise, target, version: "0", hash: "", cluster, network: "multiset", crashCuts: "effects" } as const;
  return { run: encodeToken({ ...run, choices: [...choices], violation }), faults };
}

describe("a hunt", () => {
  let shortest: readonly Choice[];
  beforeAll(async () => {
    shortest = (await solve(board)).choices;
  });

  it("counts the moves of its shortest run without the starts, and names the guarantee", () => {
    const par = parOf(huntOf(shortest));
    expect(par).toMatchObject({ starts: 3, moves: shortest.length - 3, faults: [] });
    expect(helpOn(par)).toEqual([
      "In the run you're looking for, they disagree.",
      "You don't need any faults, only the right order.",
    ]);
  });

  it.each([
    ["G2: T2 did not see T1's write to y", `T2 did not see T1's write to y (the anomaly "G2")`],
    ["internal: T1 read nothing from x", 'T1 read nothing from x (the anomaly "internal")'],
    ["p1: it decided twice", "p1: it decided twice"],
  ])("doesn't begin a guarantee with the name of an anomaly: %s", (sentence, plain) => {
    expect(simplifyViolation({ sentence }).sentence).toBe(plain);
  });

  it("comes before one that needs more moves, or as many with a fault", () => {
    const short = huntOf(shortest);
    const lossy = huntOf([...shortest.slice(0, -1), { kind: "drop", message: 0 }]);
    const long = huntOf([...shortest, shortest.at(-1)!, shortest.at(-1)!]);
    expect(easiestFirst([long, lossy, short])).toEqual([short, lossy, long]);
  });

  it("changes daily, and is the same for everybody", () => {
    const days = Array.from({ length: 28 }, (_, index) => `2027-02-${String(index + 1).padStart(2, "0")}`);
    const places = days.map((day) => indexOfTheDay(day, 485));
    expect(new Set(places).size).toBe(28);
    expect(places.every((place) => Number.isInteger(place) && place >= 0 && place < 485)).toBe(true);
  });

  it.each([
    { moves: 3, choices: 12, firstChoicesWin: false, offered: true },
    { moves: 12, choices: 2, firstChoicesWin: false, offered: true },
    { moves: 2, choices: 2, firstChoicesWin: false, offered: false },
    { moves: 13, choices: 2, firstChoicesWin: false, offered: false },
    { moves: 3, choices: 13, firstChoicesWin: false, offered: false },
    { moves: 3, choices: 2, firstChoicesWin: true, offered: false },
  ])("is offered only within the limits: %o", ({ moves, offered, ...measured }) => {
    const deliveries = Array.from({ length: moves }, (_, message) => ({ kind: "deliver", message }) as const);
    expect(isOffered({ ...huntOf(deliveries), measured })).toBe(offered);
  });

  it("is picked for a day whatever the order of the list", () => {
    const hunts = ["12-b", "01-a", "05-c"].flatMap((exercise) => [3, 10].map((number) => ({ exercise, number })));
    const day = new Date(2027, 2, 1);
    expect(pickHuntOfTheDay(hunts.toReversed(), day)).toBe(pickHuntOfTheDay(hunts, day));
  });

  it("describes the violation if nobody has put its guarantee into words", () => {
    expect(describeGuarantee(huntOf(shortest))).toBe("This must never happen: they disagree.");
  });

  it("hints at the move after the player's last good one", () => {
    const par = parOf(huntOf(shortest));
    expect(addHintedMove(par, shortest.slice(0, par.starts))).toEqual(shortest.slice(0, par.starts + 1));
    const goodMoves = shortest.slice(0, par.starts + 1);
    for (const run of [goodMoves, [...goodMoves, { kind: "drop", message: 1 } as const]])
      expect(addHintedMove(par, run)).toEqual(shortest.slice(0, par.starts + 2));
  });

  it("has a result that reveals neither the bug nor its line", () => {
    const result = resultOf("01-7", { moves: 6, misses: 0, helps: 1 }, parOf(huntOf(shortest)));
    const needed = shortest.length - 3;
    expect(result).toBe(`Hunt 01-7: broken in 6 moves (${needed} needed), line found on the first try, with one hint`);
  });
});
