/**
 * Maelstrom's wire protocol: one JSON object per line, each with a source, a destination and a body. A request has an
 * id, which its reply echoes. An error is definite if the request had no effect and never will. [Maelstrom]
 */
import * as z from "zod";

const envelope = z.object({
  src: z.string(),
  dest: z.string(),
  body: z.looseObject({ type: z.string(), msg_id: z.int().optional(), in_reply_to: z.int().optional() }),
});

/** A message between two nodes, or a client and a node. */
export type Envelope = z.infer<typeof envelope>;

export type Body = Envelope["body"];

/** Returns `undefined` if the line isn't a message. */
export function parseLine(line: string): Envelope | undefined {
  try {
    return envelope.safeParse(JSON.parse(line)).data;
  } catch {
    return undefined;
  }
}

/** The errors that are used here, with their codes. Codes below 1000 mean the same to all programs. */
export const errorCodes = {
  timeout: 0,
  "node-not-found": 1,
  "not-supported": 10,
  "temporarily-unavailable": 11,
  "malformed-request": 12,
  crash: 13,
  abort: 14,
  "txn-conflict": 30,
} as const;

const indefiniteCodes: readonly number[] = [errorCodes.timeout, errorCodes.crash];

/** Returns whether an error is definite: the request certainly had no effect. Unknown codes are not. */
export function isDefinite(code: unknown): boolean {
  const knownCode = Object.values(errorCodes).find((it) => it === code);
  return knownCode !== undefined && !indefiniteCodes.includes(knownCode);
}

/** The error with which a request is answered. */
export class RequestError extends Error {
  readonly code: number;

  constructor(name: keyof typeof errorCodes, message: string) {
    super(message);
    this.code = errorCodes[name];
  }
}

const init = z.object({ node_id: z.string(), node_ids: z.array(z.string()).min(1) });

/** The first request to a node: its name, and the names of all. */
export type Init = z.infer<typeof init>;

/**
 * Parses an `init`.
 * @throws RequestError when it is malformed
 */
export function parseInit(body: Body): Init {
  const parseResult = init.safeParse(body);
  if (!parseResult.success || !parseResult.data.node_ids.includes(parseResult.data.node_id))
    throw new RequestError("malformed-request", "an init needs node_id, and a node_ids list that includes it");
  return parseResult.data;
}
