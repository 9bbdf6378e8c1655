/**
 * The look of descriptions and of the line with type errors. Colors are CSS variables, which follow the site's light
 * and dark themes.
 */
import { EditorView } from "@codemirror/view";

const text = { fontFamily: "var(--vp-font-family-base)", fontSize: "14px", lineHeight: "20px" };
const code = { fontFamily: "var(--vp-font-family-mono)", fontSize: "13px" };

export const theme = EditorView.theme({
  ".cm-description": {
    ...text,
    maxHeight: "min(260px, 35vh)",
    padding: "6px 10px",
    overflow: "auto",
    whiteSpace: "normal",
  },
  ".cm-description > *": { margin: "6px 0 0", lineHeight: "inherit" },
  ".cm-description > :first-child": { margin: "0" },
  ".cm-description > a": { display: "inline-block", textDecoration: "underline" },
  ".cm-description pre": { ...code, whiteSpace: "pre-wrap", overflowWrap: "anywhere" },
  ".cm-description code": { ...code, color: "inherit" },
  ".cm-tooltip.cm-completionInfo": { padding: "0" },
  // A phone has no room beside the list, and the details must not cover it.
  "@media (max-width: 640px)": {
    ".cm-tooltip-autocomplete": { width: "100vw" },
    ".cm-tooltip.cm-completionInfo": { inset: "100% 0 auto !important", width: "auto", maxWidth: "none !important" },
    ".cm-tooltip-above > .cm-tooltip.cm-completionInfo": { inset: "auto 0 100% !important" },
  },
  ".cm-part-keyword": { color: "var(--code-keyword)" },
  ".cm-part-stringLiteral": { color: "var(--code-string)" },
  ".cm-part-className, .cm-part-interfaceName, .cm-part-aliasName, .cm-part-typeParameterName": {
    color: "var(--code-name)",
  },
  ".cm-part-activeParameter": { fontWeight: "700", textDecoration: "underline" },
  ".cm-diagnostic": { ...text, padding: "6px 10px" },
  ".cm-diagnosticSource": { display: "none" },
  ".cm-problems": { ...text, padding: "6px 10px", borderLeft: "4px solid var(--vp-c-danger-1)" },
  ".cm-problems strong": { color: "var(--vp-c-danger-1)" },
  ".cm-problems button.place": { marginLeft: "12px" },
  ".cm-problems [hidden]": { display: "none" },
  ".cm-problems > div": { maxHeight: "80px", overflow: "auto", whiteSpace: "pre-wrap", overflowWrap: "anywhere" },
});
