/**
 * Prunes a lock file to the packages reachable from a workspace. npm installs no others, so with extra entries the lock
 * file would never match node_modules.
 */

/** One package in `package-lock.json`. */
export interface LockedPackage {
  readonly workspaces?: string[];
  readonly resolved?: string;
  readonly link?: boolean;
  readonly optional?: boolean;
  readonly devOptional?: boolean;
  readonly dependencies?: Record<string, string>;
  readonly devDependencies?: Record<string, string>;
  readonly optionalDependencies?: Record<string, string>;
  readonly peerDependencies?: Record<string, string>;
  readonly peerDependenciesMeta?: Record<string, { readonly optional?: boolean }>;
}

/**
 * Leaves out packages that neither the root nor a workspace depends on. Packages that only optional ones depend on
 * become optional: npm does not install them on a platform that cannot use them.
 */
export function reachablePackages(packages: Readonly<Record<string, LockedPackage>>): Record<string, LockedPackage> {
  const reachablePaths = findReachable(packages, (entry) => ({
    ...requiredDependencies(entry),
    ...entry.optionalDependencies,
  }));
  const requiredPaths = findReachable(packages, requiredDependencies);
  const entries = Object.entries(packages).filter(([path]) => reachablePaths.has(path));
  return Object.fromEntries(
    entries.map(([path, entry]) => [path, requiredPaths.has(path) ? entry : markOptional(entry)]),
  );
}

function markOptional(entry: LockedPackage): LockedPackage {
  return entry.optional || entry.devOptional ? entry : { ...entry, optional: true };
}

/** Breadth-first search from the root and the workspaces, along the given kind of dependencies. */
function findReachable(
  packages: Readonly<Record<string, LockedPackage>>,
  dependenciesOf: (entry: LockedPackage) => Readonly<Record<string, string>>,
): Set<string> {
  const queue = Object.keys(packages).filter((path) => !path.includes("node_modules/") || packages[path]?.link);
  const reachablePaths = new Set(queue);

  for (const path of queue) {
    const entry = packages[path]!;
    for (const name of Object.keys(dependenciesOf(entry))) {
      const dependencyPath = resolve(packages, entry.link ? (entry.resolved ?? path) : path, name);
      if (dependencyPath === undefined || reachablePaths.has(dependencyPath)) continue;
      reachablePaths.add(dependencyPath);
      queue.push(dependencyPath);
    }
  }

  return reachablePaths;
}

/** The dependencies that are not optional. npm lists optional ones among the others, too. */
function requiredDependencies(entry: LockedPackage): Record<string, string> {
  const {
    dependencies,
    devDependencies,
    optionalDependencies = {},
    peerDependencies = {},
    peerDependenciesMeta,
  } = entry;
  const peers = Object.entries(peerDependencies).filter(([name]) => !peerDependenciesMeta?.[name]?.optional);
  const entries = Object.entries({ ...dependencies, ...devDependencies, ...Object.fromEntries(peers) });
  return Object.fromEntries(entries.filter(([name]) => !(name in optionalDependencies)));
}

/** Node's module resolution: looks in the dependent's own node_modules, then in each ancestor's. */
function resolve(packages: Readonly<Record<string, unknown>>, from: string, name: string): string | undefined {
  for (let folder = from; ; folder = folder.slice(0, Math.max(0, folder.lastIndexOf("/")))) {
    const path = folder === "" ? `node_modules/${name}` : `${folder}/node_modules/${name}`;
    if (path in packages) return path;
    if (folder === "") return undefined;
  }
}
