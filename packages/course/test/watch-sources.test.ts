import { renameSync, rmSync, utimesSync } from "node:fs";
import { join, relative } from "node:path";
import { folderWith, writeFiles } from "@workbook/test-kit";
import { expect, it, onTestFinished, vi } from "vitest";
import { watchSources } from "../src/watch-sources.ts";

/** Watches `src`, and returns a function that polls once and lists the changes. */
function watch(home: string): () => string[] {
  vi.useFakeTimers();
  const seen: string[] = [];
  const watcher = watchSources([join(home, "src")], (changes) => {
    seen.push(...changes.map(({ kind, file }) => `${kind} ${relative(join(home, "src"), file)}`));
  });
  onTestFinished(() => {
    watcher.close();
    vi.useRealTimers();
  });

  return () => {
    vi.advanceTimersToNextTimer();
    return seen.splice(0);
  };
}

it("follows a folder that is missing, created, deleted and created again", () => {
  const home = folderWith({});
  const poll = watch(home);

  for (let round = 0; round < 2; round++) {
    writeFiles(home, { "src/shop.ts": "" });
    expect(poll()).toEqual(["add shop.ts"]);
    writeFiles(home, { "src/shop.ts": "saved" });
    expect(poll()).toEqual(["change shop.ts"]);
    rmSync(join(home, "src"), { recursive: true });
    expect(poll()).toEqual(["unlink shop.ts"]);
  }
});

it("notices a restored backup whose file has the same size and date", () => {
  const home = folderWith({ "src/shop.ts": "new", "backup/shop.ts": "old" });
  for (const folder of ["src", "backup"]) utimesSync(join(home, folder, "shop.ts"), 1, 1);
  const poll = watch(home);

  renameSync(join(home, "src"), join(home, "aside"));
  renameSync(join(home, "backup"), join(home, "src"));

  expect([poll(), poll()]).toEqual([["change shop.ts"], []]);
});

it("looks into subfolders, and ignores an editor's temporary files", () => {
  const home = folderWith({ "src/shop.ts": "" });
  const poll = watch(home);

  writeFiles(home, { "src/.shop.ts.swp": "", "src/.#shop.ts": "", "src/shop.ts~": "", "src/lib/ids.ts": "" });

  expect(poll()).toEqual([`add ${join("lib", "ids.ts")}`]);
});
