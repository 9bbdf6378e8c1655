/**
 * A queue on a Redis server that fails: each test has a server of its own.
 *
 * @module-tag thorough
 */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createConnection, createServer } from "node:net";
import { createTempFolder, WatchedProcess, waitUntil } from "@workbook/test-kit";
import { Redis } from "ioredis";
import { afterEach, describe, expect, test } from "vitest";
import { QueueConsumer, QueueProducer, requireQueue, type SentJob } from "../src/grade/queue.ts";
import type { Result } from "../src/grade/results.ts";

const hasRedis = spawnSync("redis-server", ["--version"]).status === 0;
const sent: SentJob = { key: "one", task: "00-warm-up", grader: "g", files: {} };
const result = { key: "one", task: "00-warm-up", verdict: "graded" } as Result;

const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as { port: number };
  server.close();
  await once(server, "close");
  return port;
}

/** Starts a server that keeps nothing on disk. */
async function startRedis(port: number, ...words: string[]): Promise<ChildProcess> {
  const place = ["--port", String(port), "--bind", "127.0.0.1", "--dir", createTempFolder("redis-")];
  const server = spawn("redis-server", [...place, "--save", "", ...words]);
  ends.push(() => stop(server));
  await new WatchedProcess(server).waitUntil("Redis to accept connections", () => answers(port));
  return server;
}

async function stop(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return;
  server.kill("SIGKILL");
  await once(server, "exit");
}

/** Waits until the server has the job. */
async function untilKept(url: string): Promise<void> {
  const redis = new Redis(url);
  await waitUntil("Redis to have the job", async () => (await redis.exists("bull:workbook-grade:one")) > 0);
  redis.disconnect();
}

function answers(port: number): Promise<boolean> {
  const socket = createConnection(port, "127.0.0.1");
  return new Promise((resolve) => {
    socket.on("error", () => resolve(false)).on("connect", () => resolve(true));
    socket.on("connect", () => socket.destroy());
  });
}

describe.runIf(hasRedis)("a queue", () => {
  test("resubmits a job that its server has lost, and reports the lost connection", async () => {
    const port = await freePort();
    const url = `redis://127.0.0.1:${port}`;
    const first = await startRedis(port);
    const told: string[] = [];
    const asking = new QueueProducer(url, (sentence) => told.push(sentence), 100);
    ends.push(() => asking.close());
    const answer = asking.ask(sent);
    await untilKept(url);
    await stop(first);
    await startRedis(port);
    const grading = new QueueConsumer(url, 1, async () => result);
    ends.push(() => grading.close());
    expect(await answer).toEqual(result);
    expect(told).toEqual([
      `the connection to the Redis server at ${url} was lost; grading will resume when the server is back`,
      `the Redis server at ${url} is back`,
    ]);
  });

  test("gives a job to another grader if one has a fault of its own, and says so once", async () => {
    const port = await freePort();
    const url = `redis://127.0.0.1:${port}`;
    await startRedis(port);
    const told = { asking: [] as string[], grading: [] as string[] };
    let tries = 0;
    const full = async () => {
      tries++;
      throw new Error("the disk is full");
    };
    const broken = new QueueConsumer(url, 1, full, (sentence) => told.grading.push(sentence), 50);
    ends.push(() => broken.close());
    const asking = new QueueProducer(url, (sentence) => told.asking.push(sentence), 100);
    ends.push(() => asking.close());
    const answer = asking.ask(sent);
    await waitUntil("the broken grader's third try", () => tries >= 3);
    const grading = new QueueConsumer(url, 1, async () => result);
    ends.push(() => grading.close());
    expect(await answer).toEqual(result);
    expect(told.grading).toEqual([
      "this grader is returning its jobs to the queue and will retry periodically: the disk is full",
    ]);
    expect(told.asking).toEqual([
      expect.stringMatching(/is returning its jobs to the queue: the disk is full; other graders will continue$/),
    ]);
  });

  test("can be closed after its server has gone", async () => {
    const port = await freePort();
    const url = `redis://127.0.0.1:${port}`;
    const server = await startRedis(port);
    const asking = new QueueProducer(url);
    asking.ask(sent).catch(() => {});
    await untilKept(url);
    const grading = new QueueConsumer(url, 1, () => new Promise(() => {}));
    await stop(server);
    await grading.close();
    await asking.close();
  });

  test("rejects a server that evicts keys", async () => {
    const port = await freePort();
    await startRedis(port, "--maxmemory-policy", "allkeys-lru");
    await expect(requireQueue(`redis://127.0.0.1:${port}`)).rejects.toThrow(
      /deletes jobs and results when its memory is full \(maxmemory-policy allkeys-lru\); set the policy to noeviction/,
    );
  });

  test("without a server gives a clear error", async () => {
    const url = `redis://127.0.0.1:${await freePort()}`;
    await expect(requireQueue(url)).rejects.toThrow(`no Redis answers at ${url}: `);
  });
});
