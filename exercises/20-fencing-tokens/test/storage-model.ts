/**
 * Checks each reply of the storage against a model of its fence and its list. A request without a reply may or may not
 * have taken effect, so the model keeps a lower and an upper bound on both. Its state is too large for a search.
 */
import type { Diagnosis } from "@workbook/harness";
import type { Entries, Reply, Token, ToStorage } from "#given/messages.ts";
import { invariant, messageOf, type Verdict } from "./monitors.ts";

interface Model extends Verdict {
  /** The highest token that the storage has accepted. */
  readonly fence: Token;
  /** The request with the highest token so far. Of a read and a write with that token, it's the write. */
  readonly newest?: ToStorage | undefined;
  /** The entries that the list must have, and those that it may have. */
  readonly required: Entries;
  readonly allowed: Entries;
  /**
   * The request that the storage is handling, and whether it's newer than all before it. A storage may reject a
   * duplicate.
   */
  readonly request?: ToStorage | undefined;
  readonly isNew?: boolean;
}

function applyRequest(model: Model, request: ToStorage): Model {
  const { fence, newest, required, allowed } = model;
  const followsItsRead = request.type === "write" && newest?.type === "read" && request.token === newest.token;
  const isNew = request.token > (newest?.token ?? 0) || followsItsRead;
  const next = { ...model, request, isNew, newest: isNew ? request : newest };
  if (request.type !== "write" || request.token < fence) return next;

  const entries = new Set(request.entries);
  return {
    ...next,
    required: required.filter((entry) => entries.has(entry)),
    allowed: [...new Set([...allowed, ...entries])],
  };
}

/** The first of `entries` that `list` lacks. */
function findMissing(entries: Entries, list: Entries): string | undefined {
  const present = new Set(list);
  return entries.find((entry) => !present.has(entry));
}

function diagnose(code: string, action: string): Diagnosis {
  return { code, sentence: `the storage ${action}`, nodes: ["storage"] };
}

function judgeReply(model: Model, request: ToStorage, reply: Reply<ToStorage>): Diagnosis | undefined {
  const { fence, required, allowed, isNew } = model;
  const { token } = request;
  if (reply.type === "fenced")
    return isNew
      ? diagnose("needless-rejection", `rejects token ${token}, although it has seen no higher one`)
      : undefined;

  if (request.type === "write") {
    // A storage may acknowledge a write that adds nothing, without applying it.
    if (findMissing(request.entries, allowed) === undefined) return undefined;
    return diagnose("stale-write", `accepts a write with token ${token} after a request with token ${fence}`);
  }

  // Only a token's first read must see the current list: a duplicate may get the earlier reply again.
  if (reply.type !== "found" || !isNew) return undefined;

  const lost = findMissing(required, reply.entries);
  if (lost) return diagnose("entry-lost", `returns a list without the entry ${lost}, whose write it has accepted`);

  const extra = findMissing(reply.entries, allowed);
  return extra ? diagnose("stale-entry", `returns the entry ${extra}, which no write above the fence had`) : undefined;
}

/** This model skips a list that isn't an array, because `given/runner.ts` has a clearer error for it. */
function hasMalformedList(message: ToStorage | Reply<ToStorage>): boolean {
  return (message.type === "write" || message.type === "found") && !Array.isArray(message.entries);
}

/** The storage accepts exactly the writes that its fence allows, and a read finds the latest of them. */
export const storageKeepsItsFence = invariant<Model>("the fence guards the list", {
  watches: ["deliver", "send"],
  initial: () => ({ fence: 0, required: [], allowed: [] }),
  observe(model, event) {
    if (event.node !== "storage") return model;

    const message = messageOf(event) as ToStorage | Reply<ToStorage> | undefined;
    if (!message || hasMalformedList(message)) return { ...model, request: undefined };
    if (message.type === "read" || message.type === "write") return applyRequest(model, message);

    const { request } = model;
    if (!request) return model;

    const next = { ...model, request: undefined, violation: judgeReply(model, request, message) };
    if (message.type === "fenced" || request.token < model.fence) return next;
    return { ...next, fence: request.token, required: request.type === "write" ? request.entries : model.required };
  },
});
