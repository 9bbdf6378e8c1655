/** Renders what the instructor has written to a student: gathered above the panes, and beside the lines of the code. */

import { formatCommentPoints } from "../../grade/typed-points.ts";
import type { Comment } from "../../standings/comments.ts";
import { type Standing, worthOf } from "../../standings/graded-class.ts";
import { listCauses } from "../causes.ts";
import { createEditForm, createLinesForm, formatPlace } from "../controls/comment-forms.ts";
import { renderFormButton } from "../controls/form.ts";
import { createGradeForm } from "../controls/toolbar.ts";
import { highlightLines, renderComment } from "../markup.ts";
import { type Html, type HtmlValue, html } from "../page.ts";
import { listComments } from "./failures.ts";
import { hasControls, listReadable, nameAuthor, type View } from "./view.ts";

/** Of a concealed failure, students see just the comment. */
export function renderGatheredComments(standing: Standing, view: View): Html | false {
  const { records, grade, comments } = standing;
  const { data } = view.report;
  const isEditable = hasControls(view);
  const renderRows = (isOnLines: boolean) =>
    comments.filter(({ lines }) => !!lines === isOnLines).map((comment) => renderCommentRow(comment, standing, view));

  const rows = [
    grade?.override &&
      renderRow(
        html`<b class="manual">Manual grade: ${grade.final} of ${grade.worth}</b>`,
        renderComment(grade.override.reason),
        isEditable && renderFormButton("Edit", createGradeForm(data, standing)),
      ),
    ...renderRows(false),
    ...listComments(records, view).map((text) => renderRow(linkFailure(text, standing, view), renderComment(text))),
    ...renderRows(true),
  ].filter(Boolean);

  // The instructor needs the room, so the list starts folded if the panes show all that it has.
  const isOnlyHere = ({ lines, hasLapsed }: Comment) => !lines || hasLapsed;
  const isOpen = view.reader === "student" || !!grade?.override || comments.some(isOnlyHere);
  return (
    rows.length > 0 &&
    html`<details class="gathered"${isOpen && html` open`}><summary>${nameAuthor(view)} (${rows.length})</summary>
<dl>${rows}</dl></details>`
  );
}

function linkFailure(comment: string, { task, records }: Standing, view: View): HtmlValue {
  const causes = listCauses(view.report, listReadable(task, records, view));
  const cause = causes.find((candidate) => listComments(candidate.records, view).includes(comment));
  return cause ? html`<a href="#${cause.id}">${cause.label}</a>` : "A hidden requirement";
}

function renderRow(label: HtmlValue, body: HtmlValue, button?: HtmlValue): Html {
  return html`<dt>${label}</dt><dd>${body}${button}</dd>`;
}

/** A comment on another version has the lines that it was about, because their numbers mean nothing in this one. */
function renderCommentRow(comment: Comment, standing: Standing, view: View): Html {
  const { id, lines, hasLapsed } = comment;
  const body = renderText(comment, standing, view);
  const button = renderEditButton(comment, standing, view);
  if (!lines) return renderRow("Overall", body, button);
  if (hasLapsed || standing.isOld)
    return renderRow(`${lines.file}, another version`, html`<pre>${lines.quote}</pre>${body}`, button);

  return renderRow(html`<a href="#comment-${id}">${formatPlace(lines)}</a>`, body, button);
}

function renderText({ text, points, hasLapsed }: Comment, { task, grade, gap }: Standing, view: View): Html {
  const amount = formatCommentPoints(points, worthOf(view.report.data, task));
  const isCounted = !hasLapsed && !gap && !grade?.override;
  return renderComment(text, amount && html`<b>${amount}${!isCounted && ", not counted"}</b> `);
}

function renderEditButton(comment: Comment, standing: Standing, view: View): Html | false {
  return hasControls(view) && renderFormButton("Edit", createEditForm(view.report.data, standing, comment));
}

/** One file of the attempt with this hash. */
interface Listing {
  readonly hash: string;
  readonly path: string;
  readonly text: string;
}

/** Renders a file, with each comment below the last of its lines. */
export function renderCommentedCode({ hash, path, text }: Listing, standing: Standing, view: View): Html {
  const comments = standing.comments.flatMap(({ lines, ...comment }) =>
    lines?.hash === hash && lines.file === path ? { ...comment, lines } : [],
  );
  const renderNote = (comment: (typeof comments)[number]) => {
    const place = formatPlace(comment.lines);
    const label = view.reader === "student" ? `${nameAuthor(view)}, on ${place}` : place;
    return html`<li class="note" id="comment-${comment.id}">${renderEditButton(comment, standing, view)}
<span class="muted">${label}</span>${renderText(comment, standing, view)}</li>`;
  };

  const lines = highlightLines(text).map((line, index) => {
    const covering = comments.filter(({ lines: { from, to } }) => from <= index + 1 && index + 1 <= to);
    const notes = covering.filter(({ lines }) => lines.to === index + 1).map(renderNote);
    return html`<li${covering.length > 0 && html` class="noted"`}>${line}</li>${notes}`;
  });

  const form = hasControls(view) && createLinesForm(view.report.data, standing, hash, path);
  const controls = form && html` data-hash="${hash}" data-lines-form="${JSON.stringify(form)}"`;
  return html`<ol class="code" data-path="${path}"${controls}>${lines}</ol>`;
}
