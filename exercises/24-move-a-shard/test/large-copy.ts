/**
 * Rule 4 for a copy of several pages. It's for simulations without faults, in which x moves from a to b, and x1 is its
 * only row that changes.
 */
import { type Always, always, type Diagnosis, type Monitor, type Observed } from "@workbook/harness";
import { listExtraRows, type Plan } from "#given/stories.ts";
import { findRefusal, mayReachDestination } from "./availability.ts";
import { findOverdue, observeWaits, type Waits } from "./waits.ts";
import { recordOf } from "./world.ts";

/** How far the copy has come. Each row has a unique balance, which stands for it in these lists. */
interface Progress {
  /** The rows that haven't reached b. */
  readonly missing: readonly number[];
  /** The rows that a has sent after they had reached b. */
  readonly resent: readonly number[];
  readonly waits: Waits;
  readonly isOver?: boolean;
  readonly outage?: Diagnosis;
}

type Judge = (progress: Progress, event: Observed, nowMs: number) => Diagnosis | undefined;

function watchCopy(plan: Plan, judge: Judge): Always {
  const balances = new Set(listExtraRows(plan).map(({ balance }) => balance));
  const listRowsIn = (event: Observed) =>
    (JSON.stringify(event).match(/\d+/g) ?? []).map(Number).filter((number) => balances.has(number));

  const observe = (state: Progress, event: Observed, { nowMs } = { nowMs: 0 }): Progress => {
    if (state.isOver || state.outage) return state;
    if (recordOf(event)?.type === "routed") return { ...state, isOver: true };

    const outage = judge(state, event, nowMs);
    if (outage) return { ...state, outage };

    const arrived = mayReachDestination(event) ? listRowsIn(event) : [];
    const sent = event.node === "a" && event.kind === "send" ? listRowsIn(event) : [];
    return {
      missing: state.missing.filter((row) => !arrived.includes(row)),
      resent: [...new Set([...state.resent, ...sent.filter((row) => !state.missing.includes(row))])],
      waits: observeWaits(state.waits, event, nowMs, "start"),
    };
  };

  const monitor: Monitor<Progress> = {
    name: "the pages of the bulk copy",
    watches: ["send", "deliver", "stable"],
    initial: () => ({ missing: [...balances], resent: [], waits: {} }),
    observe,
    observeTimed: observe,
  };
  return always("the bulk copy stops nobody", monitor, ({ outage }) => outage);
}

/** Until the last row has reached b, a neither rejects a write nor holds it back. */
export function servesUntilLastPage(plan: Plan): Always {
  return watchCopy(plan, ({ missing, waits }, event, nowMs) => {
    if (missing.length === 0) return undefined;

    const isRefused = event.kind === "send" && event.to === "ann" && findRefusal(event);
    if (!isRefused && !findOverdue(waits, nowMs)) return undefined;

    const symptom = isRefused ? "turns ann away" : "keeps ann waiting";
    const sentence = `a ${symptom} while b still lacks ${missing.length} of the bulk copy's rows`;
    return { code: "freezes-early", sentence, subjects: ["a"] };
  });
}

/** Shard a doesn't copy the range twice. Pages may overlap or be retransmitted, so it may resend half of the rows. */
export function copiesOnce(plan: Plan): Always {
  return watchCopy(plan, ({ resent }) => {
    if (resent.length <= (plan.extraRows ?? 0) / 2) return undefined;

    const sentence = `a sends ${resent.length} rows again, although they haven't changed since the bulk copy`;
    return { code: "copies-twice", sentence, subjects: [] };
  });
}
