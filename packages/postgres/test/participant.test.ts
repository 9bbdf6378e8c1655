import { describe, expect, it } from "vitest";
import { MemoryDatabase } from "../src/memory-database.ts";
import { DatabaseParticipant, ImpossibleRequest } from "../src/participant.ts";

const commit = { type: "decision", decision: "commit" };
const abort = { type: "decision", decision: "abort" };
const yes = { type: "vote", vote: "yes" };
const no = { type: "vote", vote: "no" };

async function participantWith(balance: number, change: number) {
  const database = new MemoryDatabase();
  await database.reset(balance);
  return { database, participant: new DatabaseParticipant("p1", database, "t", change) };
}

describe("a participant that keeps its state in a database", () => {
  it("applies a change only on commit, and only once if the commit is duplicated", async () => {
    const { database, participant } = await participantWith(100, -30);
    expect(await participant.receive({ type: "prepare" })).toEqual(yes);
    expect([await database.balance(), await database.inDoubt()]).toEqual([100, ["t"]]);
    expect(await participant.receive(commit)).toEqual({ type: "ack" });
    expect(await participant.receive(commit)).toEqual({ type: "ack" });
    expect([await database.balance(), await database.inDoubt()]).toEqual([70, []]);
  });

  it("gives the same vote however often it is asked", async () => {
    const { participant } = await participantWith(100, -30);
    const refusing = await participantWith(100, -300);
    for (let time = 0; time < 2; time++) {
      expect(await participant.receive({ type: "prepare" })).toEqual(yes);
      expect(await refusing.participant.receive({ type: "prepare" })).toEqual(no);
      await refusing.database.reset(100_000).then(() => refusing.database.rememberAbort("t"));
    }
    await participant.receive(commit);
    expect(await participant.receive({ type: "prepare" })).toEqual(yes);
  });

  it("doesn't vote Yes if the prepare arrives after the abort", async () => {
    const { database, participant } = await participantWith(100, -30);
    expect(await participant.receive(abort)).toEqual({ type: "ack" });
    expect(await participant.receive({ type: "prepare" })).toEqual(no);
    expect(await database.inDoubt()).toEqual([]);
  });

  it("asks for the outcome exactly while it is in doubt", async () => {
    const { participant } = await participantWith(100, -30);
    expect(await participant.inquiry()).toBeUndefined();
    await participant.receive({ type: "prepare" });
    expect(await participant.inquiry()).toEqual({ type: "inquiry" });
    await participant.receive(abort);
    expect(await participant.inquiry()).toBeUndefined();
  });

  it("answers an inquiry with the outcome, or with abort before it has voted, but not while in doubt", async () => {
    const asked = await participantWith(100, -30);
    const unasked = await participantWith(100, -30);
    expect(await unasked.participant.receive({ type: "inquiry" })).toEqual(abort);
    expect(await unasked.participant.receive({ type: "prepare" })).toEqual(no);
    await asked.participant.receive({ type: "prepare" });
    expect(await asked.participant.receive({ type: "inquiry" })).toBeUndefined();
    await asked.participant.receive(commit);
    expect(await asked.participant.receive({ type: "inquiry" })).toEqual(commit);
  });

  it("neither applies nor acknowledges a commit without its Yes vote, or a conflicting decision", async () => {
    const { database, participant } = await participantWith(100, -30);
    await expect(participant.receive(commit)).rejects.toThrow("told p1 to commit, which has prepared nothing");
    await participant.receive({ type: "prepare" });
    await participant.receive(commit);
    await expect(participant.receive(abort)).rejects.toThrow(ImpossibleRequest);
    expect(await database.balance()).toBe(70);
  });

  it("reports a message that it doesn't understand", async () => {
    const { participant } = await participantWith(100, -30);
    await expect(participant.receive({ type: "hello" })).rejects.toThrow('"hello" to p1');
  });
});
