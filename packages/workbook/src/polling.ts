/**
 * File watchers poll instead of using `fs.watch`. The system limits inotify watches per user, an editor may have taken
 * them all, and Vite crashes when it gets none. Change events also don't cross some Docker and WSL mounts.
 */

/** Watcher options for Vite. */
export function pollEvery(intervalMs: number) {
  return { usePolling: true, interval: intervalMs, binaryInterval: 5000 };
}
