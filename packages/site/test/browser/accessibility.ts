/** Accessibility checks with axe-core. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { AxeResults } from "axe-core";
import type { Page } from "playwright-core";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** The page's serious and critical violations, as messages. */
export async function findA11yViolations(page: Page): Promise<string[]> {
  // Boards fade in, and half-transparent text fails the contrast check. A real violation is still there afterwards.
  const found = await runAxe(page);
  if (found.length === 0) return found;
  await page.waitForTimeout(3_000);
  return runAxe(page);
}

async function runAxe(page: Page): Promise<string[]> {
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe);
  await page.evaluate(markTexts);
  await page.evaluate('axe.configure({ rules: [{ id: "color-contrast", selector: "[data-measured]" }] })');
  const { violations } = await page.evaluate<AxeResults>("axe.run(document, { resultTypes: ['violations'] })");
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .flatMap(({ help, nodes }) => nodes.map(({ target }) => `${help}: ${target.join(" ")}`));
}

/**
 * Marks one element per combination of text style and background for the contrast check, which would otherwise dominate
 * the test's time. Runs in the page.
 */
function markTexts(): void {
  const known = new Set<string>();
  for (const element of document.body.querySelectorAll<HTMLElement>("*")) {
    const hasText = [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.nodeValue?.trim());
    if (!hasText || !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const { color, fontSize, fontWeight, textShadow } = getComputedStyle(element);
    const look = [element.tagName, element.className, color, fontSize, fontWeight, textShadow];
    // The background depends on all ancestors.
    for (let behind: Element | null = element; behind; behind = behind.parentElement) {
      const { backgroundColor, backgroundImage, opacity, position } = getComputedStyle(behind);
      look.push(backgroundColor, backgroundImage, opacity, position);
    }
    if (known.has(look.join())) continue;
    known.add(look.join());
    element.dataset["measured"] = "";
  }
}
