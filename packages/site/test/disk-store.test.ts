/**
 * A page loses no edit and overwrites none, whatever happens between it and the disk.
 *
 * @module-tag thorough
 */
import { type FileWrite, Refusal, type Snapshot } from "@workbook/workbook/internal/serving/protocol";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { DiskStore } from "../src/files/disk/disk-store.ts";
import { LearnerFiles } from "../src/files/learner-files.ts";

/** A file's version is its text. */
let disk: Map<string, string>;
let backups: unknown[];
let fault: "disk-full" | "lost-response" | undefined;

beforeEach(() => {
  disk = new Map(Object.entries({ "a.ts": "a", "b.ts": "b" }));
  backups = [];
  fault = undefined;

  const storage = Object.create({
    getItem: (key: string) => storage[key] ?? null,
    setItem: (key: string, value: string) => Reflect.set(storage, key, value),
    removeItem: (key: string) => delete storage[key],
  });
  vi.stubGlobal("localStorage", storage);
  vi.stubGlobal("document", { cookie: "" });
  vi.stubGlobal("location", { port: "" });
  for (const name of ["addEventListener", "removeEventListener", "dispatchEvent"]) vi.stubGlobal(name, () => {});
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function read(): Snapshot {
  const files = Object.fromEntries([...disk].map(([path, text]) => [path, { text, version: text }]));
  return { files, skipped: [], isStarted: true };
}

async function write({ path, text, replaces }: FileWrite): Promise<Snapshot> {
  if (fault === "disk-full") throw new Refusal(fault);
  if ((disk.get(path) ?? null) !== replaces) throw new Refusal("conflict");

  if (text === null) disk.delete(path);
  else disk.set(path, text);
  if (fault === "lost-response") throw new TypeError("Failed to fetch");
  return read();
}

function openPage(): DiskStore {
  const backUp = async ({ files }: { files: object }) => ({ name: `${backups.push([files, disk.get("a.ts")])}` });
  const client = { read: async () => read(), write, backUp, recordGrade: vi.fn(), resetStep: vi.fn() };
  return new DiskStore("00", "src", client, read());
}

const type = (store: DiskStore, text: string) => store.save(new Map([...store.texts.value, ["a.ts", text]]));
const wait = () => vi.advanceTimersByTimeAsync(5_000);
const closePages = () => vi.clearAllTimers();

it("keeps an edit while the disk is full, also over a reload, and saves it later", async () => {
  fault = "disk-full";
  const store = openPage();
  type(store, "typed");
  await wait();
  expect(store.problem.value).toMatchObject({ code: "disk-full" });

  closePages();
  expect(openPage().texts.value.get("a.ts")).toBe("typed");
  fault = undefined;
  await wait();
  expect([disk.get("a.ts"), Object.keys(localStorage)]).toEqual(["typed", []]);
});

it.each([
  ["open", false],
  ["closed", true],
])("keeps a saved text that another editor replaces while the page is %s", async (_, isClosed) => {
  let files = new LearnerFiles(openPage());
  for (const text of ["ty", "typed"]) {
    files.write("a.ts", text);
    await wait();
  }
  expect(files.earlierVersions.value).toEqual([]);

  if (isClosed) closePages();
  for (const text of ["an older copy", "the other editor's next save"]) {
    disk.set("a.ts", text);
    await wait();
  }
  if (isClosed) files = new LearnerFiles(openPage());
  await wait();

  const kept = { "a.ts": "typed", "b.ts": "b" };
  expect(files.earlierVersions.value).toMatchObject([{ files: new Map(Object.entries(kept)), reason: "overwritten" }]);
  expect(backups).toEqual([[kept, expect.anything()]]);
  expect(files.overwritten.value).toEqual(new Map([["a.ts", "typed"]]));
  expect(files.texts.value.get("a.ts")).toBe("the other editor's next save");
});

it("reports no save that builds on the typed text, but an older copy after them, and again once it's restored", async () => {
  const files = new LearnerFiles(openPage());
  const saveInEditor = (text: string) => {
    disk.set("a.ts", text);
    return wait();
  };
  files.write("a.ts", "a\nx = 1");
  await wait();

  for (const text of ["a\nx = 1\nmore", "changed\n  x=1"]) await saveInEditor(text);
  expect([files.overwritten.value.size, backups]).toEqual([0, []]);

  for (const olderCopy of ["a", "a\nolder"]) {
    await saveInEditor(olderCopy);
    expect(files.overwritten.value.get("a.ts")).toBe("a\nx = 1");
    files.restoreOverwritten();
    await wait();
    expect([disk.get("a.ts"), files.overwritten.value.size]).toEqual(["a\nx = 1", 0]);
  }
});

it("doesn't take the files that the page put in place for typed text", async () => {
  const files = new LearnerFiles(openPage());
  files.write("a.ts", "typed");
  files.replace(new Map([["a.ts", "a checkpoint"]]), "checkpoint");
  await wait();
  disk.set("a.ts", "the next step");
  await wait();

  expect(files.earlierVersions.value.map(({ reason }) => reason)).toEqual(["checkpoint"]);
});

it("doesn't mistake its own write for a conflict if the response was lost", async () => {
  fault = "lost-response";
  const store = openPage();
  type(store, "first");
  await store.sync();

  fault = undefined;
  type(store, "second");
  await wait();
  expect(disk.get("a.ts")).toBe("second");
});

it("merges changes to different files", async () => {
  const store = openPage();
  type(store, "typed");
  disk.set("b.ts", "saved");
  await wait();

  expect([...disk.values()]).toEqual(["typed", "saved"]);
  expect(store.texts.value).toEqual(disk);
});

it.each(["page", "disk"] as const)("writes nothing in a conflict until the learner chooses the %s", async (winner) => {
  const store = openPage();
  type(store, "page");
  disk.set("a.ts", "disk");
  await wait();
  expect([store.conflicts.value, disk.get("a.ts")]).toEqual([["a.ts"], "disk"]);

  store.resolve(winner);
  await wait();
  expect([store.texts.value.get("a.ts"), disk.get("a.ts")]).toEqual([winner, winner]);
});

it("keeps the unsaved edits of two closed tabs, as a conflict", async () => {
  for (const [index, tab] of [openPage(), openPage()].entries()) type(tab, `tab ${index}`);
  closePages();

  const store = openPage();
  await wait();
  expect([disk.get("a.ts"), store.texts.value.get("a.ts")]).toEqual(["tab 0", "tab 1"]);
  expect(store.conflicts.value).toEqual(["a.ts"]);
});

it("writes a backup before the files that replace it", async () => {
  const store = openPage();
  store.backUp(store.texts.value);
  store.save(new Map([["a.ts", "starter"]]));
  await wait();

  expect(backups).toEqual([[{ "a.ts": "a", "b.ts": "b" }, "a"]]);
  expect([...disk]).toEqual([["a.ts", "starter"]]);
});
