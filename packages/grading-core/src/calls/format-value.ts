/** Formats plain data as JavaScript that a learner can paste into a test. Nothing is left out. */

/** Leaves room for a report's indentation in a terminal of 100 columns. */
const maxColumns = 96;
const indentation = "  ";

/** Formats a call. The items of the arrays in `indexedFields` get their indexes as comments. */
export function formatCall(name: string, values: readonly unknown[], indexedFields: readonly string[] = []): string[] {
  const texts = values.map((value) => formatValue(value, `${name}()`.length, indexedFields).join("\n"));
  return `${name}(${texts.join(", ")})`.split("\n");
}

/**
 * Formats a value on one line if it fits, and otherwise with a line for each field or item.
 *
 * @param usedColumns the width of what else is on the first line
 */
export function formatValue(value: unknown, usedColumns = 0, indexedFields: readonly string[] = []): string[] {
  const line = formatInline(value);
  if (!isComposite(value) || usedColumns + line.length <= maxColumns) return [line];
  if (Array.isArray(value)) return formatBlock("[", formatItems(value), "]");

  const fields = Object.entries(value).flatMap(([key, field]) => {
    const label = `${formatKey(key)}: `;
    const isIndexed = indexedFields.includes(key) && Array.isArray(field);
    const lines = isIndexed ? formatIndexed(field) : formatValue(field, `${indentation}${label},`.length);
    return `${label}${lines.join("\n")},`.split("\n");
  });
  return formatBlock("{", fields, "}");
}

function formatIndexed(items: readonly unknown[]): string[] {
  const lines = items.map((item, index) => `${formatInline(item)}, // ${index}`);
  return formatBlock("[", lines, "]");
}

/** Numbers and strings fill their lines, and anything larger starts a new one. */
function formatItems(items: readonly unknown[]): string[] {
  const usedColumns = 3 * indentation.length;
  if (items.some(isComposite))
    return items.flatMap((item) => `${formatValue(item, usedColumns).join("\n")},`.split("\n"));

  const lines: string[] = [];
  for (const item of items) {
    const text = `${formatInline(item)},`;
    const fits = lines.length > 0 && usedColumns + `${lines.at(-1)} ${text}`.length <= maxColumns;
    lines.push(fits ? `${lines.pop()} ${text}` : text);
  }
  return lines;
}

function formatBlock(open: string, lines: readonly string[], close: string): string[] {
  return [open, ...lines.map((line) => indentation + line), close];
}

function formatInline(value: unknown): string {
  if (!isComposite(value)) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(formatInline).join(", ")}]`;
  // A value that isn't plain data, such as NaN, arrives as `{ $source: "NaN" }`.
  if ("$source" in value && typeof value.$source === "string") return value.$source;

  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return `{${fields.map(([key, field]) => `${formatKey(key)}: ${formatInline(field)}`).join(", ")}}`;
}

function formatKey(key: string): string {
  return /^[A-Za-z_$][\w$]*$/.test(key) ? key : JSON.stringify(key);
}

function isComposite(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}
