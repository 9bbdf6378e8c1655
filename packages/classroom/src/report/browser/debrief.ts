/** The script of a debrief. Clickers differ in the keys that they send, so all of these turn a screen. */
const directions: Readonly<Record<string, number>> = { PageDown: 1, ArrowRight: 1, PageUp: -1, ArrowLeft: -1 };

addEventListener("keydown", (event) => {
  const direction = directions[event.key];
  if (!direction || event.altKey || event.ctrlKey || event.metaKey) return;

  event.preventDefault();
  scrollBy(0, direction * innerHeight * 0.8);
});
