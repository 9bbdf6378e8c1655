/**
 * Lets a search finish even if a node makes calls forever. Calls are numbered, so each one makes a new state, unless
 * the id of a finished call is reused. That is sound only if the old call can't get a reply anymore, which would be
 * mistaken for a reply to the new one. So reuse is optimistic: if a node turns out to have a call that may end while
 * its handler waits, the search starts over without that node's reuse.
 */
import type { Exploration } from "@workbook/explorer";
import type { Executor, StepRequest, StepResult } from "@workbook/harness";

export interface CallIdOptions {
  /** Runs nodes whose calls all get new ids. */
  readonly numbering: Executor;
  /** Makes an executor for nodes that reuse ids, if that can help. */
  readonly createReusing: (() => Executor) | undefined;
  /** True if the network may deliver a request twice, so that one handler can reply while another still waits. */
  readonly mayDuplicate: boolean;
}

class UnsafeReuse extends Error {}

/** Searches with numbered calls, and if that reaches a bound, again with reused ids. */
export async function searchWithCallIds(
  options: CallIdOptions,
  search: (executor: Executor) => Promise<Exploration>,
): Promise<Exploration> {
  if (!options.createReusing) return search(options.numbering);

  const calls = new CallWatcher(options);
  const first = await search(calls);
  if (first.outcome !== "bounded") return first;

  while (calls.startReusing()) {
    try {
      return await search(calls);
    } catch (error) {
      if (!(error instanceof UnsafeReuse)) throw error;
    }
  }
  return first;
}

/** Runs each step with its node's kind of ids, and learns which nodes can't reuse them. */
class CallWatcher implements Executor {
  private readonly options: CallIdOptions;
  private reusing: Executor | undefined;
  private readonly callers = new Set<string>();
  private readonly unsafeCallers = new Set<string>();
  /**
   * Two sets of calls, each identified by caller, callee and type. In the first, the caller may move on before the
   * handler replies, after a timeout or the reply to a duplicate. In the second, the handler may reply in a later step.
   * A call that is in both makes reuse unsafe.
   */
  private readonly mayEndEarly = new Set<string>();
  private readonly mayReplyLate = new Set<string>();

  constructor(options: CallIdOptions) {
    this.options = options;
  }

  /** Returns false if no node that has made a call can reuse its ids. */
  startReusing(): boolean {
    if (this.callers.size === this.unsafeCallers.size) return false;
    this.reusing ??= this.options.createReusing!();
    return true;
  }

  async execute(requests: readonly StepRequest[]): Promise<StepResult[]> {
    const results: StepResult[] = [];
    for (const request of requests) {
      const mayReuseIds = !this.unsafeCallers.has(request.node);
      const executor = mayReuseIds && this.reusing ? this.reusing : this.options.numbering;
      const [result] = (await executor.execute([request])) as [StepResult];
      this.watch(request, result);
      results.push(result);
    }
    return results;
  }

  private watch({ node, input }: StepRequest, { effects, failure }: StepResult): void {
    for (const effect of effects) {
      if (effect.kind !== "call") continue;
      this.callers.add(node);
      const mayEndEarly = effect.timeoutMs !== undefined || effect.retry || this.options.mayDuplicate;
      if (mayEndEarly) this.note(this.mayEndEarly, node, effect.to, effect.message.type);
    }

    if (failure || input.kind !== "deliver" || input.call === undefined) return;
    const { from, call, message } = input;
    const hasReplied = effects.some((effect) => effect.kind === "reply" && effect.to === from && effect.call === call);
    if (!hasReplied) this.note(this.mayReplyLate, from, node, message.type);
  }

  private note(kinds: Set<string>, caller: string, callee: string, type: string): void {
    const kind = JSON.stringify([caller, callee, type]);
    kinds.add(kind);

    const isUnsafe = this.mayEndEarly.has(kind) && this.mayReplyLate.has(kind);
    if (!isUnsafe || this.unsafeCallers.has(caller)) return;

    this.unsafeCallers.add(caller);
    if (this.reusing) throw new UnsafeReuse();
  }
}
