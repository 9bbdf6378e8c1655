/** Scrolls a newly opened `<details>` into view. The results pane doesn't grow, so the content may be out of sight. */
import { nextTick } from "vue";

/**
 * Scrolls to an open disclosure once its content is rendered. Of one that is taller than its pane, the beginning is
 * shown.
 */
export async function revealOpened(details: EventTarget | null): Promise<void> {
  await nextTick();
  if (details instanceof HTMLDetailsElement && details.open) details.scrollIntoView({ block: "nearest" });
}
