/**
 * Access control for the Vitest UI, which reads the learner's code, saves test files and runs them. The link's key is
 * also Vitest's API token, so the page puts it into every URL that matters. It isn't a cookie, because every other
 * server on this machine would get that too.
 */
import { timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Server } from "node:net";
import { guard } from "../serving/loopback.ts";

export const uiBase = "/__vitest__/";

/** The UI's own scripts, styles and icons. */
const publicFile = /^\/__vitest__\/(assets\/)?[\w-]+\.(js|css|svg|ico|png)$/;

export function requireKey(server: Server, key: string): void {
  const isKey = (text: string) => text.length === key.length && timingSafeEqual(Buffer.from(text), Buffer.from(key));
  const isAllowed = ({ url = "" }: IncomingMessage) => publicFile.test(url) || url.split(/\W/).some(isKey);

  guard(server, isAllowed, "This page needs its key. Open the whole link that your terminal shows for the Vitest UI.");
}
