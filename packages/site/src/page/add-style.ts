/**
 * VitePress bundles all style sheets into one, which every page loads. Those of the workbench come with its own chunks
 * instead.
 */

const added = new Set<string>();

/** Adds a style sheet that was imported with `?inline`, unless the page has it already. */
export function addStyle(css: string): void {
  if (added.has(css)) return;
  added.add(css);
  document.head.append(Object.assign(document.createElement("style"), { textContent: css }));
}
