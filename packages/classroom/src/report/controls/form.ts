/**
 * The controls of a served page are buttons that carry data: a form for the script to open, or a decision to send as it
 * is. The script knows no kind of decision but the comment on lines, whose place it fills in.
 */
import { realpathSync } from "node:fs";
import { sha256 } from "../../grade/results.ts";
import type { Decision } from "../../review/decision.ts";
import type { ClassData } from "../../standings/graded-class.ts";
import { type Html, type HtmlValue, html } from "../page.ts";

export interface Form {
  /** What the form changes. Opening a form resumes the draft that has its subject. */
  readonly subject: string;
  readonly title: string;
  /** Who will read it, or what it does. */
  readonly explanation: string;
  readonly task: string;
  /** Has the fields' values. */
  readonly decision: Decision;
  readonly fields: readonly Field[];
  /** The label of the button that sends empty fields. Absent if there is nothing to undo. */
  readonly undo?: string | undefined;
}

export interface Field {
  /** A property of the decision. */
  readonly name: "text" | "points" | "reason" | "due" | "time";
  readonly label: string;
  /** Only a field of one line has an example. */
  readonly example?: string;
}

export const commentField: Field = { name: "text", label: "Comment" };

export function renderFormButton(label: HtmlValue, form: Form, key?: string): Html {
  return html`<button type="button" class="control" data-form="${JSON.stringify(form)}">${renderKey(key)}${label}</button>`;
}

export function renderDecisionButton(label: HtmlValue, decision: Decision, key?: string): Html {
  const json = JSON.stringify(decision);
  return html`<button type="button" class="control" data-decision="${json}">${renderKey(key)}${label}</button>`;
}

export function renderKey(key: string | undefined): Html | false {
  return key !== undefined && html`<kbd>${key}</kbd> `;
}

/** Where the script says "Saved", and lists the drafts. Several classes can be served at one origin, in turn. */
export function renderStatus({ dir }: ClassData, student = ""): Html {
  return html`<div id="status" role="status" data-class="${sha256(realpathSync(dir), 16)}" data-student="${student}"></div>
<div id="drafts"></div>`;
}
