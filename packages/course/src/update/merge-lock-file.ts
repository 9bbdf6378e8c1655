/** Carries the locked versions of an instructor's dependencies over to the lock file of a new version. */
import { formatJson } from "../json.ts";

type Dependencies = Readonly<Record<string, string>> | undefined;

interface LockFile {
  readonly packages: Record<string, LockedPackage>;
}

interface LockedPackage {
  readonly link?: boolean;
  readonly dependencies?: Dependencies;
  readonly devDependencies?: Dependencies;
  readonly optionalDependencies?: Dependencies;
  readonly peerDependencies?: Dependencies;
}

/**
 * Adds the packages that these workspaces need and that only the old lock file has. Otherwise `npm install`, which has
 * to follow, would choose their newest versions.
 *
 * @param workspaces their folders
 */
export function mergeLockFile(oldText: string, newText: string, workspaces: readonly string[]): string {
  const oldPackages = (JSON.parse(oldText) as LockFile).packages;
  const lockFile = JSON.parse(newText) as LockFile;

  const pendingPaths = [...workspaces];
  for (const path of pendingPaths) {
    const { dependencies, devDependencies, optionalDependencies, peerDependencies } = oldPackages[path] ?? {};
    const names = Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies, ...peerDependencies });

    for (const name of names) {
      const location = listLocations(path, name).find((candidate) => candidate in oldPackages) ?? "";
      const locked = oldPackages[location];
      if (!locked || locked.link || location in lockFile.packages) continue;

      lockFile.packages[location] = locked;
      pendingPaths.push(location);
    }
  }
  return formatJson(lockFile);
}

/** Where Node.js looks for a package that is imported in a folder, nearest first. */
function listLocations(folder: string, name: string): string[] {
  const parts = folder.split("/").filter((part) => part !== "");
  const prefixes = [...parts.keys()].map((index) => parts.slice(0, parts.length - index));
  return [...prefixes, []].map((prefix) => [...prefix, "node_modules", name].join("/"));
}
