/** What a leader has to do when it takes over: which ballots it starts, whom it asks, and which value it keeps. */
import { type Always, always, eventually, type Goal, type Monitor, type NodeId } from "@workbook/harness";
import { is } from "@workbook/properties";
import type { Ballot, Phase1a, Phase2a, Value } from "#given/messages.ts";

/** The first message of this type that is `isWrong`, with its sender. */
function findFirstWrong<M extends Phase1a | Phase2a>(
  type: M["type"],
  isWrong: (message: M, node: NodeId) => boolean,
): Monitor<{ readonly node: NodeId; readonly ballot: Ballot } | null> {
  return {
    name: `first wrong ${type}`,
    watches: ["send"],
    initial: () => null,
    observe: (found, event) => {
      if (found || event.kind !== "send" || !is(event.message, { type })) return found;

      const message = event.message as unknown as M;
      return isWrong(message, event.node) ? { node: event.node, ballot: message.ballot } : null;
    },
  };
}

/** Rules 3 and 7: a leader starts only its own ballots, and ballot 0 belongs to the resource managers. */
export function startsOwnBallots(leaderOf: readonly NodeId[]): Always {
  const monitor = findFirstWrong<Phase1a>("phase1a", ({ ballot }, node) => ballot === 0 || leaderOf[ballot] !== node);
  return always("a leader's own ballots", monitor, (found) => {
    if (!found) return undefined;

    const sentence = `${found.node} asks for promises in ballot ${found.ballot}, which isn't one of those that it may start`;
    return { code: "foreign-ballot", sentence, subjects: [found.node] };
  });
}

/** Rule 5: an earlier ballot has chosen this value for rm1, so no leader proposes the other one. */
export function proposesOnly(chosen: Value): Always {
  const monitor = findFirstWrong<Phase2a>("phase2a", ({ values }) => values["rm1"] !== chosen);
  return always("a chosen value stands", monitor, (found) => {
    if (!found) return undefined;

    const sentence = `${found.node} doesn't propose ${chosen} in ballot ${found.ballot}, although an earlier ballot has chosen it`;
    return { code: "chosen-value-replaced", sentence, subjects: [found.node] };
  });
}

/** Rule 8: a leader that gets no reply starts each of these ballots, and asks every acceptor in each. */
export function asksInEveryBallot(leader: NodeId, ballots: readonly Ballot[], acceptors: readonly NodeId[]): Goal {
  const unsent: Monitor<readonly { readonly ballot: Ballot; readonly to: NodeId }[]> = {
    name: "unsent requests for promises",
    watches: ["send"],
    initial: () => ballots.flatMap((ballot) => acceptors.map((to) => ({ ballot, to }))),
    observe: (requests, event) => {
      if (event.kind !== "send" || event.node !== leader) return requests;
      return requests.filter(({ ballot, to }) => to !== event.to || !is(event.message, { type: "phase1a", ballot }));
    },
  };

  return eventually(
    "a request to every acceptor in every ballot",
    unsent,
    (requests) => requests.length === 0,
    ([first]) => {
      const sentence = `${leader} gets no reply, but never asks ${first?.to} to promise ballot ${first?.ballot}`;
      return { code: "promise-not-requested", sentence, nodes: [leader] };
    },
  );
}

/** Rule 8: a leader that gets no reply keeps its timer running, so it times out at least this often. */
export function keepsTimingOut(leader: NodeId, times: number): Goal {
  const timeouts: Monitor<number> = {
    name: `timeouts of ${leader}`,
    watches: ["timer", "wake"],
    initial: () => 0,
    observe: (count, { node }) => (node === leader ? Math.min(count + 1, times) : count),
  };

  return eventually(
    "another timeout of an undecided leader",
    timeouts,
    (count) => count === times,
    () => ({
      code: "timer-stopped",
      sentence: `${leader} is undecided, but doesn't restart its timer`,
      nodes: [leader],
    }),
  );
}
