/**
 * Brings what the learner has opened into view. The results scroll rather than take the editor's room, so it may be
 * hidden.
 */
import { nextTick } from "vue";

/**
 * Scrolls to an open disclosure once its content is rendered. Of one that is taller than its pane, the beginning is
 * shown.
 */
export async function revealOpened(details: EventTarget | null): Promise<void> {
  await nextTick();
  if (details instanceof HTMLDetailsElement && details.open) details.scrollIntoView({ block: "nearest" });
}
