/** Opens the folds that hide what a link points to. */

/**
 * Opens each fold around the target. If the target is a subheading, such as a rule's, also opens the fold directly
 * below it.
 */
export function openFolds(target: Element): void {
  const below = target.closest("h3")?.nextElementSibling;
  if (below instanceof HTMLDetailsElement) below.open = true;

  let fold = target.closest("details");
  while (fold) {
    fold.open = true;
    fold = fold.parentElement?.closest("details") ?? null;
  }
}
