/** The worker that runs TypeScript's language service. It runs no learner code. */
import type { Request } from "./protocol.ts";
import { LanguageQueries } from "./queries.ts";

const queries = new LanguageQueries();

addEventListener("message", ({ data: { query, args } }: MessageEvent<Request>) => {
  try {
    postMessage({ answer: Reflect.apply(queries[query], queries, args) });
  } catch {
    // TypeScript throws on some half-written code. The editor does without this one answer.
    postMessage({});
  }
});
