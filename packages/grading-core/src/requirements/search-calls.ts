/**
 * Watches how a requirement's body uses its tools, to find a search that it doesn't await, or a failure that it doesn't
 * look at.
 */
import type { SearchResult } from "@workbook/harness";
import { platform } from "../platform.ts";
import type { SearchLog } from "../searches/search-log.ts";
import type { RequirementTools } from "./test-case.ts";

/** One call of a tool. */
export interface SearchCall {
  readonly tool: string;
  /** Its stack trace has the line of the call. */
  readonly site: Error;
}

type Tool = (...args: unknown[]) => Promise<SearchResult>;

/** A body that reads one of these fields has noticed a violation. `toReach` and `toBlock` can pass without doing so. */
const violationFields: ReadonlySet<PropertyKey> = new Set(["outcome", "violation", "brokenIn"]);
/** A body that reads one of these decides for itself which goals matter, and whether the search has to finish. */
const verdictFields: ReadonlySet<PropertyKey> = new Set([...violationFields, "unreached", "missed", "blocked", "runs"]);

export class SearchCalls {
  /** The results that `toHold` would reject, and whose verdict neither a matcher nor the body has read. */
  readonly unread = new Map<SearchCall, SearchResult>();
  /** The calls that have thrown, by their errors. */
  readonly byError = new Map<unknown, SearchCall>();
  /** The latest call, until any search ends. A body that throws during that time hasn't waited for it. */
  justStarted: SearchCall | undefined;
  private readonly running = new Map<SearchCall, Promise<void>>();
  private isClosed = false;
  private readonly log: SearchLog;

  constructor(log: SearchLog) {
    this.log = log;
  }

  /** The earliest call whose search is still running. */
  get firstRunning(): SearchCall | undefined {
    return [...this.running.keys()][0];
  }

  /** Returns tools that report to this object. */
  watch(tools: RequirementTools): RequirementTools {
    const entries = Object.entries(tools).map(([tool, search]: [string, Tool]) => {
      const watchedTool: Tool = (...args) => this.track({ tool, site: new Error() }, search(...args));
      return [tool, watchedTool];
    });
    return Object.fromEntries(entries);
  }

  /**
   * Waits for the searches that the body has left running. The promises that their callers hold never settle, because
   * code that resumed now would run during the next requirement.
   */
  async close(): Promise<void> {
    this.isClosed = true;
    await Promise.all(this.running.values());
  }

  private track(call: SearchCall, search: Promise<SearchResult>): Promise<SearchResult> {
    this.justStarted = call;
    return new Promise((resolve, reject) => {
      const ending = Promise.allSettled([search]).then(async ([outcome]) => {
        await this.waitForLaterCalls(call);
        this.running.delete(call);
        this.justStarted = undefined;
        if (this.isClosed) return;
        if (outcome.status === "fulfilled") return resolve(this.watchReads(call, outcome.value));

        this.byError.set(outcome.reason, call);
        reject(outcome.reason);
      });
      this.running.set(call, ending);
    });
  }

  /**
   * Holds a call's result back until all later calls have returned. If the body forgets to await a helper, the helper's
   * search is therefore still pending when the body ends. We can then report the missing `await`, and the helper can't
   * cause an unhandled rejection.
   */
  private async waitForLaterCalls(call: SearchCall): Promise<void> {
    for (;;) {
      const [latestCall, ending] = [...this.running].at(-1)!;
      if (latestCall === call) return;

      await ending;
      // Lets the body start its next search, or end.
      await platform().turn();
    }
  }

  private watchReads(call: SearchCall, result: SearchResult): SearchResult {
    const isUnfinished = result.outcome === "bounded" && !result.tested;
    if (!result.violation && result.unreached.length === 0 && !isUnfinished) return result;

    const revealingFields = result.violation ? violationFields : verdictFields;
    const proxy = new Proxy(result, {
      get: (target, field) => {
        if (revealingFields.has(field)) this.unread.delete(call);
        return Reflect.get(target, field);
      },
      has: (target, field) => {
        if (field === "violation") this.unread.delete(call);
        return Reflect.has(target, field);
      },
    });

    this.unread.set(call, result);
    this.log.resultsByProxy.set(proxy, result);
    return proxy;
  }
}
