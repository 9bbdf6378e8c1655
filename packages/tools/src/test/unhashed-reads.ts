/** Guards against a stale pass: finds the files that a suite has used although its turbo task doesn't hash them. */
import { execFileSync } from "node:child_process";
import { relative, sep } from "node:path";
import type { TestModule } from "vitest/node";
import { TurboPlan } from "../tasks/turbo.ts";

/** Returns a line for each test file with such reads, and one for the modules that the suite has imported. */
export function findUnhashedReads(root: string, taskId: string, modules: readonly TestModule[]): string[] {
  const gitArgs = ["ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", ":!exercises/*/src/*"];
  const output = execFileSync("git", gitArgs, { cwd: root, encoding: "utf8" });
  const hashedFiles = new TurboPlan(root, taskId).listHashedFiles(taskId);
  const unhashedFiles = new Set(output.split("\0").filter((file) => file !== "" && !hashedFiles.has(file)));

  const fromRoot = (file: string) => relative(root, file).replaceAll(sep, "/");
  const describe = (subject: string, files: readonly string[]) => {
    const [first, ...others] = new Set(files.map(fromRoot).filter((file) => unhashedFiles.has(file)));
    return first ? [`${subject} ${first}${others.length > 0 ? ` and ${others.length} more` : ""}`] : [];
  };

  // Vite's graph also has the targets of dynamic imports that never ran, but doesn't transform those.
  const graphs = new Set(modules.flatMap(({ viteEnvironment }) => viteEnvironment?.moduleGraph ?? []));
  const nodes = [...graphs].flatMap(({ idToModuleMap }) => [...idToModuleMap.values()]);
  const imports = nodes.flatMap(({ file, transformResult }) => (file && transformResult ? file : []));

  return [
    ...modules.flatMap((module) => describe(`${fromRoot(module.moduleId)} reads`, module.meta().reads ?? [])),
    ...describe("a test imports", imports),
  ];
}
