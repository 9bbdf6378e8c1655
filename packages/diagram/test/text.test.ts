import type { Trace } from "@workbook/harness";
import { describe, expect, it } from "vitest";
import { toText } from "../src/text/text.ts";
import * as runs from "./support/runs.ts";

const draw = (trace: Trace, width: number) => `\n${toText(trace, { width })}\n`;

describe("a diagram in text", () => {
  it("begins with its lanes when the heading is turned off", async () => {
    const trace = await runs.splitDecision();
    const lines = toText(trace, { width: 100 }).split("\n");
    expect(toText(trace, { width: 100, heading: false }).split("\n")).toEqual(lines.slice(3));
  });

  it("shows a crash between two effects, the dead lane, and the step that breaks the property", async () => {
    expect(draw(await runs.splitDecision(), 100)).toMatchInlineSnapshot(`
      "
      ✗ p1 committed, p2 aborted
        AC1 agreement, violated at event 9 · two-phase-commit votes=yes,yes,yes

          coordinator          p1    p2  p3  ■ forced to disk  □ logged, not forced
        0 ├                    │     │   │  The coordinator starts and sends “prepare” to p1, p2 and p3.
          │                    │     │   │  p1, p2 and p3 start.
        1 ├───── prepare ─────►□     │   │  p1 receives “prepare” from the coordinator, writes “voted yes”
          │                    │     │   │  to its log, and sends “vote yes” to the coordinator.
          │                    │     │   │  · cancels timer prepare
        2 ├──────── prepare ────────►□   │  p2 receives “prepare” from the coordinator, writes “voted yes”
          │                    │     │   │  to its log, and sends “vote yes” to the coordinator.
          │                    │     │   │  · cancels timer prepare
        3 ├────────── prepare ──────────►□  p3 receives “prepare” from the coordinator, writes “voted yes”
          │                    │     │   │  to its log, and sends “vote yes” to the coordinator.
          │                    │     │   │  · cancels timer prepare
        4 │◄──── vote yes ─────┤     │   │  The coordinator receives “vote yes” from p1 and prints “1 of 3
          │                    │     │   │  voted yes”.  · yes: +p1
        5 │◄─────── vote yes ────────┤   │  The coordinator receives “vote yes” from p2 and prints “2 of 3
          │                    │     │   │  voted yes”.  · yes: +p2
        6 ╳◄───────── vote yes ──────────┤  The coordinator receives “vote yes” from p3, prints “3 of 3
          ┊                    │     │   │  voted yes”, and sends “decision commit” to p1. The coordinator
          ┊                    │     │   │  then crashes.  · cancels timer votes
        7 ├─ decision commit ─►■     │   │  p1 receives “decision commit” from the coordinator, forces
          ┊                    │     │   │  “decided commit” to its log, and decides to commit. p1 sends
          ┊                    │     │   │  “ack” to the coordinator. The network loses “ack” from p1 to
          ┊                    │     │   │  the coordinator (coordinator is down).
          ┊                    │     │   │  · decision: none → commit
        8 ■                    │     │   │  The coordinator restarts, sends “decision abort” to p1, p2 and
          │                    │     │   │  p3, and forces “decided abort” to its log. The coordinator
          │                    │     │   │  decides to abort.  · yes: −p1, −p2 · decision: none → abort
       ✗9 ├───── decision abort ────►■   │  p2 receives “decision abort” from the coordinator, forces
          │                    │     │   │  “decided abort” to its log, and decides to abort. p2 sends
          │                    │     │   │  “ack” to the coordinator.  · decision: none → abort
          coordinator          p1    p2  p3  ■ forced to disk  □ logged, not forced
          At the end: coordinator aborted; p1 committed; p2 aborted; p3 undecided.

      ✗ p1 committed, p2 aborted
      "
    `);
  });

  it("shows who waits for whom forever", async () => {
    expect(draw(await runs.blocked(), 80)).toMatchInlineSnapshot(`
      "
      ✗ p1 and p2 are blocked: up and undecided, and no continuation without a further
        fault or a repair leads to a decision
        non-blocking, violated at event 4 · two-phase-commit votes=yes,yes

          coordinator   p1  p2  ■ forced to disk  □ logged, not forced
        0 ├             │   │  The coordinator starts and sends “prepare” to p1 and
          │             │   │  p2. p1 and p2 start.
        1 ├── prepare ─►□   │  p1 receives “prepare” from the coordinator, writes
          │             │   │  “voted yes” to its log, and sends “vote yes” to the
          │             │   │  coordinator.  · cancels its last timer (prepare)
        2 ├──── prepare ───►□  p2 receives “prepare” from the coordinator, writes
          │             │   │  “voted yes” to its log, and sends “vote yes” to the
          │             │   │  coordinator.  · cancels its last timer (prepare)
        3 │◄ vote yes ──┤   │  The coordinator receives “vote yes” from p1 and prints
          │             │   │  “1 of 2 voted yes”.  · yes: +p1
       ✗4 ■◄── vote yes ────┤  The coordinator receives “vote yes” from p2, prints “2
          ┊             │   │  of 2 voted yes”, and forces “decided commit” to its
          ┊             │   │  log. The coordinator decides to commit and then
          ┊             │   │  crashes.  · cancels timer votes
          coordinator   p1  p2  ■ forced to disk  □ logged, not forced
          p1 waits for coordinator, which is down. p2 waits for coordinator, which is
          down.
          At the end: coordinator committed, down; p1 undecided; p2 undecided.

      ✗ p1 and p2 are blocked: up and undecided, and no continuation without a further
        fault or a repair leads to a decision
      "
    `);
  });

  it("shows losses, duplicates and early timers, and says when an older message was sent", async () => {
    expect(draw(await runs.faultyNetwork(), 100)).toMatchInlineSnapshot(`
      "
      two-phase-commit votes=yes,yes,no

          coordinator   p1  p2  p3  ■ forced to disk  □ logged, not forced
        0 ├             │   │   │  The coordinator starts and sends “prepare” to p1, p2 and p3. p1, p2 and
          │             │   │   │  p3 start.
        1 ├── prepare ─►□   │   │  p1 receives “prepare” from the coordinator, writes “voted yes” to its
          │             │   │   │  log, and sends “vote yes” to the coordinator.  · cancels timer prepare
        2 ├──── prepare ───╳│   │  The network loses “prepare” from the coordinator to p2.
        3 │┄ vote yes ┄┄┤   │   │  The network duplicates “vote yes” from p1 to the coordinator.
        4 │◄ vote yes ──┤   │   │  The coordinator receives “vote yes” from p1 and prints “1 of 3 voted
          │             │   │   │  yes”.  · yes: +p1
        5 │             │   ■   │  p2's “prepare” timer fires early. p2 forces “decided abort” to its log
          │             │   │   │  and decides to abort.  · decision: none → abort
        6 │◄ vote yes ──┤   │   │  The coordinator receives “vote yes” from p1 again and prints “1 of 3
          │             │   │   │  voted yes”.  · stores nothing
        7 ├────── prepare ─────►■  p3 receives “prepare” from the coordinator, forces “decided abort” to
          │             │   │   │  its log, and decides to abort. p3 sends “vote no” to the coordinator.
          │             │   │   │  · sent at the start · decision: none → abort · cancels timer prepare
        8 ■◄───── vote no ──────┤  The coordinator receives “vote no” from p3, forces “decided abort” to
          │             │   │   │  its log, and decides to abort. The coordinator sends “decision abort”
          │             │   │   │  to p1, p2 and p3.  · decision: none → abort · cancels timer votes
        9 │             ╳   │   │  p1 crashes, losing “voted yes”, which it had not forced. The network
          │             ┊   │   │  loses “decision abort” from the coordinator to p1 (p1 is down).
       10 ├── decision abort ──►│  p3 receives “decision abort” from the coordinator and sends “ack” to
          │             ┊   │   │  the coordinator.  · stores nothing
       11 │             ├   │   │  p1 restarts.
       12 │╳─────── ack ────────┤  The network loses “ack” from p3 to the coordinator.
          coordinator   p1  p2  p3  ■ forced to disk  □ logged, not forced
          At the end: coordinator aborted; p1 undecided; p2 aborted; p3 aborted.
      "
    `);
  });

  it("shows a partition, the side that it cuts off and what it loses", async () => {
    expect(draw(await runs.partitioned(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit votes=yes,yes

          coordinator         p1  p2  ■ forced to disk  □ logged, not forced
        0 ├                   │   │  The coordinator starts and sends “prepare” to p1
          │                   │   │  and p2. p1 and p2 start.
        1 ├───── prepare ────►□   │  p1 receives “prepare” from the coordinator,
          │                   │   │  writes “voted yes” to its log, and sends “vote
          │                   │   │  yes” to the coordinator.  · cancels timer prepare
        2 │                   │   │  A partition separates the coordinator and p1 from
          │                   │   ║  p2. The network loses “prepare” from the
          │                   │   ║  coordinator to p2 (cut off).
        3 │◄─── vote yes ─────┤   ║  The coordinator receives “vote yes” from p1 and
          │                   │   ║  prints “1 of 2 voted yes”.  · yes: +p1
        4 ■                   │   ║  The coordinator's “votes” timer fires. The
          │                   │   ║  coordinator forces “decided abort” to its log,
          │                   │   ║  decides to abort, and sends “decision abort” to
          │                   │   ║  p1 and p2. The network loses “decision abort”
          │                   │   ║  from the coordinator to p2 (cut off).
          │                   │   ║  · decision: none → abort
        5 │                   │   ║  The partition heals.
        6 ├─ decision abort ─►■   │  p1 receives “decision abort” from the
          │                   │   │  coordinator, forces “decided abort” to its log,
          │                   │   │  and decides to abort. p1 sends “ack” to the
          │                   │   │  coordinator.  · decision: none → abort
          coordinator         p1  p2  ■ forced to disk  □ logged, not forced
          At the end: coordinator aborted; p1 aborted; p2 undecided.
      "
    `);
  });

  it("shows calls, replies, retransmissions, expiries and failures", async () => {
    expect(draw(await runs.calls(), 80)).toMatchInlineSnapshot(`
      "
      shop-and-bank

          shop          bank
        0 ├             │  The shop starts and sends the request “debit account=ann
          │             │  amount=5” to the bank. The bank starts.
        1 ├────────────►│  The bank receives the request “debit account=ann amount=5”
          │             │  from the shop and sends the reply “ok” to the shop.
          │             │  · served: 0 → 1
        2 │◄ reply ok ──┤  The shop receives the reply “ok” from the bank, reports
          │             │  “shipped to=ann certain”, and sends the request “debit
          │             │  account=bob amount=7” to the bank.  · paid: +ann
        3 ├             │  The shop retransmits the request “debit account=bob
          │             │  amount=7” early.
        4 ├             │  The shop times out early waiting for a reply to the request
          │             │  “debit account=bob amount=7” and reports “shipped to=bob
          │             │  certain=false”.  · paid: +bob
        5 ├────────────►│  The bank receives the request “debit account=bob amount=7”
          │             │  from the shop and fails: bank's onDebit threw Error: the
          │             │  bank is closed.  · sent in event 3 · served: 1 → 2
          shop          bank
      "
    `);
  });

  it("shows that a message arrives again, and what a forgetless network forgets", async () => {
    expect(draw(await runs.forgetless(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit · any message may arrive again, or never

          coordinator   p1  ■ forced to disk  □ logged, not forced
        0 ├             │  The coordinator starts and sends “prepare” to p1. p1
          │             │  starts.
        1 ├── prepare ─►□  p1 receives “prepare” from the coordinator, writes “voted
          │             │  yes” to its log, and sends “vote yes” to the coordinator.
          │             │  · cancels timer prepare
        2 ├── prepare ─►□  p1 receives “prepare” from the coordinator again, writes
          │             │  “voted yes” to its log, and sends “vote yes” to the
          │             │  coordinator.
        3 │             │  The network forgets “prepare” from the coordinator to p1.
        4 ■◄ vote yes ──┤  The coordinator receives “vote yes” from p1, prints “1 of 1
          │             │  voted yes”, and forces “decided commit” to its log. The
          │             │  coordinator decides to commit and sends “decision commit”
          │             │  to p1.  · sent in event 1 · yes: +p1
          │             │  · decision: none → commit · cancels timer votes
          coordinator   p1  ■ forced to disk  □ logged, not forced
          At the end: coordinator committed; p1 undecided.
      "
    `);
  });

  it("shows messages to oneself, sleeps, compacted logs, lost records and a crash at the start", async () => {
    expect(draw(await runs.loners(), 80)).toMatchInlineSnapshot(`
      "
      loners

          night  stillborn  ■ forced to disk
        0 ├      │  night starts and sends “tick” to night.
        1 │      ╳  stillborn starts and crashes before it does anything.
        2 │      ■  stillborn restarts, forces “born” to its log, and reports “a cry”.
        3 │◄     │  night receives “tick” from night.  · stores nothing
        4 ■      │  night wakes up, replaces its log with “dawn”, and writes “egg n=1”
          │      │  to its log. night writes “egg n=2” to its log.
        5 ╳      │  night crashes, losing “egg n=2”, which it had not forced.
          night  stillborn  ■ forced to disk
          At the end: night down.
      "
    `);
  });

  it("shows each step's virtual time, if the trace has it", async () => {
    expect(draw(await runs.timed(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit

                  coordinator          p1  ■ forced to disk  □ logged, not forced
        0         ├                    │  The coordinator starts and sends “prepare”
                  │                    │  to p1. p1 starts.
        1   12 ms ├───── prepare ─────►□  p1 receives “prepare” from the coordinator,
                  │                    │  writes “voted yes” to its log, and sends
                  │                    │  “vote yes” to the coordinator.
                  │                    │  · cancels timer prepare
        2   31 ms ■◄──── vote yes ─────┤  The coordinator receives “vote yes” from p1,
                  │                    │  prints “1 of 1 voted yes”, and forces
                  │                    │  “decided commit” to its log. The coordinator
                  │                    │  decides to commit and sends “decision
                  │                    │  commit” to p1.  · yes: +p1
                  │                    │  · decision: none → commit
                  │                    │  · cancels timer votes
        3 12.35 s ├─ decision commit ─►■  p1 receives “decision commit” from the
                  │                    │  coordinator, forces “decided commit” to its
                  │                    │  log, and decides to commit. p1 sends “ack”
                  │                    │  to the coordinator.
                  │                    │  · decision: none → commit
                  coordinator          p1  ■ forced to disk  □ logged, not forced
          At the end: coordinator committed; p1 committed.
      "
    `);
  });

  it("prints hostile strings without letting them control the terminal", async () => {
    expect(draw(await runs.hostile(), 80)).toMatchInlineSnapshot(`
      "
      ✗ </script><img src=x onerror=alert(4)> �
        <i>P</i>, violated at event 1 · </title><script>alert(3)</script>

          <b>"a"</b>                     b&c  ■ forced to disk
        0 ├                              │  <b>"a"</b> starts and sends
          │                              │  “<script>alert(1)</script>” to b&c. b&c
          │                              │  starts.
       ✗1 ├─ <script>alert(1)</script> ─►■  b&c receives “<script>alert(1)</script>”
          │                              │  from <b>"a"</b>, forces “␛[2Jwiped
          │                              │  </script><script>alert(2)</script>” to its
          │                              │  log, and reports “�␀�<!--”.
          <b>"a"</b>                     b&c  ■ forced to disk

      ✗ </script><img src=x onerror=alert(4)> �
      "
    `);
  });
});
