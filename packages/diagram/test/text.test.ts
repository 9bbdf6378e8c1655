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

             coordinator            p1                     p2                     p3
      start  ├ prepare → p1, p2, p3 │                      │                      │
          1  ├────── prepare ──────►│                      │                      │
             │                      □ writes voted yes     │                      │
             │                      ├ vote yes → coordinator                      │
             │                      │ · cancels timer prepare                     │
          2  ├──────────────────────┼────── prepare ──────►│                      │
             │                      │                      □ writes voted yes     │
             │                      │                      ├ vote yes → coordinator
             │                      │                      │ · cancels timer prepare
          3  ├──────────────────────┼──────────────────────┼────── prepare ──────►│
             │                      │                      │                      □ writes voted yes
             │                      │                      │                      ├ vote yes → coordinator
             │                      │                     · cancels timer prepare │
          4  │◄───── vote yes ──────┤                      │                      │
             ≡ prints “1 of 3 voted yes”                   │                      │
             │ · yes: +p1           │                      │                      │
          5  │◄───── vote yes ──────┼──────────────────────┤                      │
             ≡ prints “2 of 3 voted yes”                   │                      │
             │ · yes: +p2           │                      │                      │
          6  │◄───── vote yes ──────┼──────────────────────┼──────────────────────┤
             ≡ prints “3 of 3 voted yes”                   │                      │
             ├ decision commit → p1 │                      │                      │
             ╳ crashes after it sends decision commit to p1                       │
             ┊ · cancels timer votes                       │                      │
          7  ┊── decision commit ──►│                      │                      │
             ┊                      ■ forces decided commit                       │
             ┊                      ● decides commit       │                      │
             ┊                      ├ ack → coordinator (lost: coordinator is     │
             ┊                      │ down)                │                      │
             ┊                      │ · decision: none → commit                   │
          8  ┬ restarts             │                      │                      │
             ├ decision abort → p1 (in flight)             │                      │
             ├ decision abort → p2  │                      │                      │
             ├ decision abort → p3 (in flight)             │                      │
             ■ forces decided abort │                      │                      │
             ○ decides abort        │                      │                      │
             │ · yes: −p1, −p2      │                      │                      │
             │ · decision: none → abort                    │                      │
         ✗9  ├──────────────────────┼─── decision abort ──►│                      │
             │                      │                      ■ forces decided abort │
             │                      │                      ○ decides abort        │
             │                      │                      ├ ack → coordinator (in flight)
             │                      │                      │ · decision: none → abort
             coordinator            p1                     p2                     p3
             aborted                committed              aborted                undecided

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

             coordinator             p1                      p2
      start  ├ prepare → p1, p2      │                       │
          1  ├─────── prepare ──────►│                       │
             │                       □ writes voted yes      │
             │                       ├ vote yes → coordinator
             │                       │ · cancels its last timer (prepare)
          2  ├───────────────────────┼─────── prepare ──────►│
             │                       │                       □ writes voted yes
             │                       │                       ├ vote yes → coordinator
             │            · cancels its last timer (prepare) │
          3  │◄───── vote yes ───────┤                       │
             ≡ prints “1 of 2 voted yes”                     │
             │ · yes: +p1            │                       │
         ✗4  │◄───── vote yes ───────┼───────────────────────┤
             ≡ prints “2 of 2 voted yes”                     │
             ■ forces decided commit │                       │
             ● decides commit        │                       │
             ╳ crashes after it decides commit               │
             ┊ · cancels timer votes │                       │
             ┊◄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┤                       │
             ┊                       │ waits for coordinator, which is down
             ┊◄┄┄┄ waits for coordinator, which is down ┄┄┄┄┄┤
             coordinator             p1                      p2
             committed, down         undecided               undecided

      ✗ p1 and p2 are blocked: up and undecided, and no continuation without a further
        fault or a repair leads to a decision
      "
    `);
  });

  it("shows losses, duplicates and early timers, and says when an older message was sent", async () => {
    expect(draw(await runs.faultyNetwork(), 100)).toMatchInlineSnapshot(`
      "
      two-phase-commit votes=yes,yes,no

             coordinator            p1                     p2                     p3
      start  ├ prepare → p1, p2, p3 │                      │                      │
          1  ├────── prepare ──────►│                      │                      │
             │                      □ writes voted yes     │                      │
             │                      ├ vote yes → coordinator                      │
             │                      │ · cancels timer prepare                     │
          2  ├──────────────────────┼── prepare dropped ──╳│                      │
          3  │┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┄┤                      │                      │
             │                      │ vote yes ×2 → coordinator                   │
          4  │◄───── vote yes ──────┤                      │                      │
             ≡ prints “1 of 3 voted yes”                   │                      │
             │ · yes: +p1           │                      │                      │
          5  │                      │                      ◊ timer prepare (early)
             │                      │                      ■ forces decided abort │
             │                      │                      ○ decides abort        │
             │                      │                      │ · decision: none → abort
          6  │◄─────────────────────┤                      │                      │
             │ vote yes (duplicate) │                      │                      │
             ≡ prints “1 of 3 voted yes”                   │                      │
             │ · stores nothing     │                      │                      │
          7  ├────────────────────── prepare, sent at start ─────────────────────►│
             │                      │                      │                      ■ forces decided abort
             │                      │                      │                      ○ decides abort
             │                      │                      │                      ├ vote no → coordinator
             │                      │                    · decision: none → abort │
             │                      │                     · cancels timer prepare │
          8  │◄───── vote no ───────┼──────────────────────┼──────────────────────┤
             ■ forces decided abort │                      │                      │
             ○ decides abort        │                      │                      │
             ├ decision abort → p1  │                      │                      │
             ├ decision abort → p2 (in flight)             │                      │
             ├ decision abort → p3  │                      │                      │
             │ · decision: none → abort                    │                      │
             │ · cancels timer votes                       │                      │
          9  │                      ╳ crashes, loses voted yes                    │
             ├─────────────────────╳┊                      │                      │
             │                      ┊ decision abort lost: p1 is down             │
         10  ├──────────────────────┼──────────────────────┼─── decision abort ──►│
             │                      ┊                      │                      ├ ack → coordinator
             │                      ┊                      │                      │ · stores nothing
         11  │                      ┬ restarts             │                      │
         12  │╳─── ack dropped ─────┼──────────────────────┼──────────────────────┤
             coordinator            p1                     p2                     p3
             aborted                undecided              aborted                aborted
      "
    `);
  });

  it("shows a partition, the side that it cuts off and what it loses", async () => {
    expect(draw(await runs.partitioned(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit votes=yes,yes

             coordinator             p1                      p2
      start  ├ prepare → p1, p2      │                       │
          1  ├─────── prepare ──────►│                       │
             │                       □ writes voted yes      │
             │                       ├ vote yes → coordinator
             │                       │ · cancels timer prepare
          2  ══ partition: coordinator, p1 | p2 ══════════════
             ├──────────── prepare lost: cut off ───────────╳║
          3  │◄───── vote yes ───────┤                       ║
             ≡ prints “1 of 2 voted yes”                     ║
             │ · yes: +p1            │                       ║
          4  ◊ timer votes           │                       ║
             ■ forces decided abort  │                       ║
             ○ decides abort         │                       ║
             ├ decision abort → p1   │                       ║
             ├ decision abort → p2 (lost: cut off)           ║
             │ · decision: none → abort                      ║
          5  ══ the partition heals ══════════════════════════
          6  ├─── decision abort ───►│                       │
             │                       ■ forces decided abort  │
             │                       ○ decides abort         │
             │                       ├ ack → coordinator (in flight)
             │                       │ · decision: none → abort
             coordinator             p1                      p2
             aborted                 aborted                 undecided
      "
    `);
  });

  it("shows calls, replies, retransmissions, expiries and failures", async () => {
    expect(draw(await runs.calls(), 80)).toMatchInlineSnapshot(`
      "
      shop-and-bank

             shop                                bank
      start  ├ call debit account=ann amount=5 → │
             │ bank                              │
          1  ├─ call debit account=ann amount=5 ►│
             │                                   ├ reply ok → shop
             │                                   │ · served: 0 → 1
          2  │◄─────────── reply ok ─────────────┤
             ▲ emits shipped to=ann certain      │
             ├ call debit account=bob amount=7 → │
             │ bank (in flight)                  │
             │ · paid: +ann                      │
          3  ◊ retransmits (early)               │
             ├ call debit account=bob amount=7 → │
             │ bank                              │
          4  ◊ call debit account=bob amount=7   │
             │ times out (early)                 │
             ▲ emits shipped to=bob              │
             │ certain=false                     │
             │ · paid: +bob                      │
          5  ├──────────────────────────────────►│
             │                                   │ call debit account=bob amount=7,
             │                                   │ sent at 3
             │                                   ! fails: bank's onDebit threw Error:
             │                                   │ the bank is closed
             │                                   │ · served: 1 → 2
             shop                                bank
      "
    `);
  });

  it("shows that a message arrives again, and what a forgetless network forgets", async () => {
    expect(draw(await runs.forgetless(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit · any message may arrive again, or never

             coordinator                         p1
      start  ├ prepare → p1                      │
          1  ├───────────── prepare ────────────►│
             │                                   □ writes voted yes
             │                                   ├ vote yes → coordinator
             │                                   │ · cancels timer prepare
          2  ├───────── prepare (again) ────────►│
             │                                   □ writes voted yes
             │                                   ├ vote yes → coordinator (in flight)
          3  ══ the network discards a message that was already delivered ══
          4  │◄────── vote yes, sent at 1 ───────┤
             ≡ prints “1 of 1 voted yes”         │
             ■ forces decided commit             │
             ● decides commit                    │
             ├ decision commit → p1 (in flight)  │
             │ · yes: +p1                        │
             │ · decision: none → commit         │
             │ · cancels timer votes             │
             coordinator                         p1
             committed                           undecided
      "
    `);
  });

  it("shows messages to oneself, sleeps, compacted logs, lost records and a crash at the start", async () => {
    expect(draw(await runs.loners(), 80)).toMatchInlineSnapshot(`
      "
      loners

             night                               stillborn
      start  ├ tick → night                      │
          1  │                                   ┬ starts
             │                                   ╳ crashes before any effect
          2  │                                   ┬ restarts
             │                                   ■ forces born
             │                                   ▲ emits a cry
          3  │◄┐ tick, from itself               │
             │ · stores nothing                  │
          4  ◊ sleep ends                        │
             ■ compacts its log to [dawn]        │
             □ writes egg n=1                    │
             □ writes egg n=2                    │
          5  ╳ crashes, loses egg n=2            │
             night                               stillborn
             down
      "
    `);
  });

  it("shows each step's virtual time, if the trace has it", async () => {
    expect(draw(await runs.timed(), 80)).toMatchInlineSnapshot(`
      "
      two-phase-commit

                      coordinator                     p1
      start           ├ prepare → p1                  │
          1    12 ms  ├─────────── prepare ──────────►│
                      │                               □ writes voted yes
                      │                               ├ vote yes → coordinator
                      │                               │ · cancels timer prepare
          2    31 ms  │◄───────── vote yes ───────────┤
                      ≡ prints “1 of 1 voted yes”     │
                      ■ forces decided commit         │
                      ● decides commit                │
                      ├ decision commit → p1          │
                      │ · yes: +p1                    │
                      │ · decision: none → commit     │
                      │ · cancels timer votes         │
          3  12.35 s  ├─────── decision commit ──────►│
                      │                               ■ forces decided commit
                      │                               ● decides commit
                      │                               ├ ack → coordinator (in flight)
                      │                               │ · decision: none → commit
                      coordinator                     p1
                      committed                       committed
      "
    `);
  });

  it("prints hostile strings without letting them control the terminal", async () => {
    expect(draw(await runs.hostile(), 80)).toMatchInlineSnapshot(`
      "
      ✗ </script><img src=x onerror=alert(4)> �
        <i>P</i>, violated at event 1 · </title><script>alert(3)</script>

             <b>"a"</b>                          b&c
      start  ├ <script>alert(1)</script> → b&c   │
         ✗1  ├──── <script>alert(1)</script> ───►│
             │                                   ■ forces ␛[2Jwiped
             │                                   │ </script><script>alert(2)</script>
             │                                   ▲ emits �␀�<!--
             <b>"a"</b>                          b&c

      ✗ </script><img src=x onerror=alert(4)> �
      "
    `);
  });
});
