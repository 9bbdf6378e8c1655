/** The interactive terminal dashboard of `npm start`, built from Inquirer prompts. */

import { pathToFileURL } from "node:url";
import {
  createPrompt,
  ExitPromptError,
  isDownKey,
  isEnterKey,
  isUpKey,
  useEffect,
  useKeypress,
  useState,
} from "@inquirer/core";
import {
  type CourseStatus,
  describeOffers,
  describeTrack,
  type ExerciseStatus,
  type Grouping,
  readCourseStatus,
} from "@workbook/course/internal/course-status";
import { isHandout, root } from "@workbook/course/internal/installation";
import { describeUnreadableProgress, progressPath, recordHint, recordTrack } from "@workbook/course/internal/progress";
import { describeVanishedWork } from "@workbook/course/internal/update/vanished-work";
import { watchSources } from "@workbook/course/internal/watch-sources";
import { readHints, workFolder } from "@workbook/grading/course";
import { findLearnerStep } from "../checkpoints/access.ts";
import { runPagePath } from "../grade/grade-text.ts";
import { createGradeSettings } from "../options/targets.ts";
import { bold, dim, yellow } from "../output/colours.ts";
import { describeError } from "../output/describe-error.ts";
import { countRows, openInBrowser, openUrl } from "../output/print.ts";
import { wrapLines } from "../terminal/screen.ts";
import { hintLevels } from "../watch/keys.ts";
import { describeStep, runForPage, showPage } from "../watch/pages.ts";
import { WatchSession } from "../watch/session.ts";
import { type CourseLine, courseLines, failureText, scrollLines } from "./overview.ts";
import type { Servers } from "./servers.ts";

/** The arguments for each action that runs a subcommand. */
const subcommands = {
  diff: (number: string) => ["diff", number],
  reference: (number: string) => ["diff", number, "--show-me"],
  reset: (number: string) => ["reset", number],
};

/** Runs the dashboard until the learner quits or the signal aborts. */
export async function runDashboard(servers: Servers, signal: AbortSignal): Promise<void> {
  let selected: string | undefined;
  let grouping: Grouping | undefined;
  try {
    for (;;) {
      const options = { readCourse: () => readCourseStatus(root), selected, grouping, servers };
      const choice = await mainScreen(options, { signal, clearPromptOnDone: true });
      const { action, exercise } = choice;
      if (action === "quit") return;

      grouping = choice.grouping;
      selected = action === "follow" ? undefined : exercise.id;
      if (action === "follow") recordTrack(root, choice.trackToFollow);
      else if (action === "grade" || action === "watch")
        selected = await grade(exercise.id, action === "watch", servers, signal);
      else await runAction(action, exercise, servers, signal);
    }
  } catch (error) {
    const wasEnded = signal.aborted || error instanceof ExitPromptError;
    if (!wasEnded) throw error;
  }
}

/** Grades on watch mode's screen. Returns the exercise that was shown last, since the learner can move on there. */
async function grade(id: string, watch: boolean, servers: Servers, signal: AbortSignal): Promise<string> {
  const options = { watch, executor: "in-process" } as const;
  let session: WatchSession;
  try {
    session = new WatchSession(createGradeSettings([id], options), options, {
      findSite: () => servers.urlOf("Course site"),
    });
  } catch (error) {
    await showPage(() => () => describeError(error), signal);
    return id;
  }

  const leave = () => session.leave("interrupted");
  signal.addEventListener("abort", leave);
  await session.ended;
  signal.removeEventListener("abort", leave);

  void session.close();
  session.keepFailure();
  return session.exercise;
}

async function runAction(
  action: Exclude<Action, "grade" | "watch" | "follow" | "quit">,
  exercise: ExerciseStatus,
  servers: Servers,
  signal: AbortSignal,
): Promise<void> {
  const { id, number } = exercise;
  const context = { signal, clearPromptOnDone: true };
  if (action === "hint" && readHints(root, id).length === 0) process.stdout.write(`${number} has no hints.\n`);
  else if (action === "hint") await hintsScreen({ exercise: id, initialLevels: exercise.hints }, context);
  else if (action === "lesson") await showLesson(id, servers.urlOf("Course site"), signal);
  else if (action === "ui" || action === "view") {
    if (action === "ui") await openOrSuggest(await servers.runInUi?.(id), `npm run grade -- ${number} --ui`);
    else await showRun(exercise);
    await anyKey({}, context);
  } else await showPage((redraw) => runForPage(subcommands[action](number), redraw), signal);
}

async function showLesson(id: string, siteUrl: string | undefined, signal: AbortSignal): Promise<void> {
  const { text, url } = describeStep(id, findLearnerStep(id), siteUrl);
  const key = await showPage(() => () => text, signal, [["o", "open it in your browser"]]);
  if (key === "o") await openInBrowser(url);
}

async function openOrSuggest(url: string | undefined, fallback: string): Promise<void> {
  if (url === undefined) process.stdout.write(`The server isn't running yet. In the meantime, use: ${fallback}\n`);
  else await openUrl(url);
}

/** Opens the page that steps through the last failing run. */
async function showRun({ id, number, failure }: DashboardChoice["exercise"]): Promise<void> {
  if (!failure?.trace) {
    process.stdout.write(`${number} has no failing run to show. Press g to grade it.\n`);
    return;
  }

  const { writeRunPage } = await import("../replay/replay-token.ts");
  try {
    await writeRunPage(failure.trace);
    await openUrl(pathToFileURL(runPagePath(id)).href);
  } catch (error) {
    // Code that was saved since the grade may not load.
    process.stdout.write(`${describeError(error)}\n`);
  }
}

const anyKey = createPrompt<undefined, object>((_, done) => {
  useKeypress(() => done(undefined));
  return dim("Press any key to return to the dashboard.");
});

type Action =
  | "grade"
  | "watch"
  | "view"
  | "hint"
  | "lesson"
  | "ui"
  | "diff"
  | "reference"
  | "reset"
  | "follow"
  | "quit";

export interface DashboardChoice {
  readonly action: Action;
  readonly exercise: ExerciseStatus;
  /** The view that the learner was in, to return to afterwards. */
  readonly grouping: Grouping;
  /** The name of the selected line's track; empty if that is already the chosen one. */
  readonly trackToFollow: string;
}

interface MainScreenOptions {
  readonly readCourse: () => CourseStatus;
  /** The id of the initially selected exercise; defaults to the next one to do. */
  readonly selected?: string | undefined;
  /** The initial view; defaults to the tracks. */
  readonly grouping?: Grouping | undefined;
  /** Their URLs appear below the first line as soon as they are known. */
  readonly servers: Servers;
}

const actions: Readonly<Record<string, Action>> = {
  g: "grade",
  w: "watch",
  v: "view",
  h: "hint",
  l: "lesson",
  u: "ui",
  d: "diff",
  // A learner's edition has no references.
  ...(isHandout ? {} : { s: "reference" }),
  r: "reset",
  f: "follow",
  q: "quit",
};

const help = [
  { "↑↓": "choose", g: "grade", w: "watch", h: "hint", l: "lesson", u: "Vitest UI", q: "quit" },
  { v: "view run", d: "diff starter", ...(isHandout ? {} : { s: "diff reference" }), r: "reset", t: "tracks/parts" },
]
  .map((row) => Object.entries(row).map(([key, action]) => `${bold(key)} ${dim(action)} `))
  .map((row) => row.join(" "))
  .join("\n");

/** Actions that ask for confirmation: the learner presses the key again. */
const confirmations: Partial<Record<Action, (exercise: ExerciseStatus) => string | undefined>> = {
  reset: ({ number }) => `Press r again to reset ${number} to the starter. Your code will be backed up.`,
  reference: ({ number, state }) =>
    state === "solved"
      ? undefined
      : `${number} isn't solved yet. Press s again to see the reference anyway.\nYour progress will record that you looked.`,
};

/** The main screen. Resolves when the learner chooses an action. */
export const mainScreen = createPrompt<DashboardChoice, MainScreenOptions>((options, done) => {
  const { servers } = options;
  const course = useLiveStatus(options.readCourse);
  const { exercise, group, select } = useSelection(course, options.selected);
  const [grouping, setGrouping] = useState<Grouping>(options.grouping ?? "tracks");
  const [pendingAction, setPendingAction] = useState<Action | undefined>(undefined);

  const { columns } = useSize();
  const lines = courseLines(course, grouping, exercise.id, group, columns);
  const choices = lines.filter(({ id }) => id !== undefined);
  const serverStates = useServerStates(servers);
  const selectedTrack = courseLines(course, "tracks", exercise.id, group).find(({ isSelected }) => isSelected)?.group;
  const trackToFollow = selectedTrack === course.chosen?.name ? "" : (selectedTrack ?? "");

  useKeypress((key) => {
    const move = Number(isDownKey(key)) - Number(isUpKey(key));
    if (move !== 0) select(choices.at((findSelected(choices) + move) % choices.length)!);
    if (key.name === "t") setGrouping(grouping === "tracks" ? "parts" : "tracks");

    const action = isEnterKey(key) ? "grade" : actions[key.name];
    if (action === undefined) return setPendingAction(undefined);

    const needsConfirmation = confirmations[action]?.(exercise) !== undefined && pendingAction !== action;
    if (needsConfirmation) setPendingAction(action);
    else done({ action, exercise, grouping, trackToFollow });
  });

  const question = pendingAction && confirmations[pendingAction]?.(exercise);
  const above = [bold(suggestKey(exercise)), serverStates, ...offerTrack(course, trackToFollow), ""];
  const failure = wrapLines(describeProblem(exercise) || describeOffers(course).join("\n"), columns).join("\n");
  const below = ["", ...(failure ? [failure, ""] : []), question ? yellow(question) : help];
  return [...above, useCourse(lines, [...above, ...below]), ...below].join("\n");
});

/** The selected line. When the learner chooses another track, here or on the site, it moves to their next exercise. */
function useSelection(course: CourseStatus, initialId: string | undefined) {
  const chosenName = course.chosen?.name;
  const start = { id: course.next?.id, group: chosenName, chosenName };
  const [selection, setSelection] = useState({ ...start, id: initialId ?? start.id });

  const { id, group } = selection.chosenName === chosenName ? selection : start;
  const exercise = course.exercises.find((candidate) => candidate.id === id) ?? course.next ?? course.exercises[0]!;
  const select = (line: CourseLine) => setSelection({ id: line.id, group: line.group, chosenName });
  return { exercise, group, select };
}

function offerTrack(course: CourseStatus, trackToFollow: string): string[] {
  const offer = trackToFollow ? `follow ${trackToFollow}` : "stop following it";
  return course.tracks.length > 1 ? [`${describeTrack(course)}  ${bold("f")} ${dim(offer)}`] : [];
}

function describeProblem(exercise: ExerciseStatus): string {
  const lostFiles = describeUnreadableProgress(root) ?? describeVanishedWork(root, [exercise.id]);
  return lostFiles ?? (failureText(exercise) || describeVanishedWork(root) || "");
}

/** The first line: the one key that takes the learner forward. */
function suggestKey({ number, state, again, changed, points, outOf }: ExerciseStatus): string {
  if (state === "untouched") return `Press w to start exercise ${number}. It's graded whenever you save.`;
  if (state === "begun") return `Press w to continue exercise ${number}. It's graded whenever you save.`;
  if (again || changed) return `Press g to grade exercise ${number} again. It has changed since it passed.`;
  if (points < outOf) return `Press w to repair exercise ${number}. It passed earlier, but no longer does.`;
  return `Press ↓ to choose another exercise. You've passed ${number}.`;
}

function findSelected(lines: readonly CourseLine[]): number {
  return lines.findIndex(({ isSelected }) => isSelected);
}

/** Tracks the course's status, which changes with a save, and with a grade on the site or in another terminal. */
function useLiveStatus(readCourse: () => CourseStatus): CourseStatus {
  const [status, setStatus] = useState(readCourse);
  useEffect(() => {
    const folders = status.exercises.map(({ id }) => workFolder(root, id));
    const refresh = () => {
      try {
        setStatus(readCourse());
      } catch {
        // An update or a checkout is halfway through. The next change brings another try.
      }
    };

    const watcher = watchSources([progressPath(root), ...folders], refresh, 1000);
    // The watcher reports only what changes from now on, and a save may have come since the status was read.
    refresh();
    return watcher.close;
  }, []);
  return status;
}

/** Tracks the servers' URLs, which become known while the screen is shown. */
function useServerStates(servers: Pick<Servers, "onChange" | "stateOf" | "problems">): string {
  const [text, setText] = useState(serversText(servers));
  useEffect(() => {
    servers.onChange = () => setText(serversText(servers));
    setText(serversText(servers));
    return () => {
      servers.onChange = () => {};
    };
  }, []);
  return text;
}

/** The page has the whole cause of a failure. */
const maxCauseRows = 3;

function serversText(servers: Pick<Servers, "stateOf" | "problems">): string {
  const states = (["Course site", "Vitest UI"] as const).map((name) => `${name}: ${servers.stateOf(name)}`);
  const problems = [...servers.problems.values()].flatMap(({ title, stillWorks, cause }) => {
    const wrap = (text: string) => wrapLines(text, process.stdout.columns ?? 80);
    return [...wrap(`${title}. ${stillWorks}`).map(yellow), ...wrap(cause).slice(0, maxCauseRows)];
  });
  // Side by side, the URLs would wrap at 80 columns, and could no longer be clicked.
  return [...states.map(dim), ...problems].join("\n");
}

/** Enough to show an exercise between the signs that the list goes on. */
const minRows = 3;

/** The scrolling list of exercises, sized to the rows that the other texts leave. */
function useCourse(lines: readonly CourseLine[], otherTexts: readonly string[]): string {
  const { rows, columns } = useSize();
  const usedRows = otherTexts.reduce((sum, text) => sum + countRows(text, columns), 0);
  return scrollLines(lines, Math.max(minRows, rows - usedRows), columns).join("\n");
}

/** Tracks the terminal's size. Without a terminal, the height is unlimited. */
function useSize(): { readonly rows: number; readonly columns: number } {
  const readSize = () => ({ rows: process.stdout.rows ?? Infinity, columns: process.stdout.columns ?? 80 });
  const [size, setSize] = useState(readSize());
  useEffect(() => {
    const onResize = () => {
      // The resize has reflowed what was drawn before.
      console.clear();
      setSize(readSize());
    };
    process.stdout.on("resize", onResize);
    return () => {
      process.stdout.off("resize", onResize);
    };
  }, []);
  return size;
}

interface HintsOptions {
  readonly exercise: string;
  /** The highest level shown so far, by hint name. */
  readonly initialLevels: Readonly<Record<string, number>>;
}

/**
 * The hints screen. Each hint reveals a question, then a direction, then the line itself, and each level shown is
 * saved.
 */
const hintsScreen = createPrompt<undefined, HintsOptions>(({ exercise, initialLevels }, done) => {
  const hints = readHints(root, exercise);
  const [cursor, setCursor] = useState(0);
  const [revealedLevels, setRevealedLevels] = useState<Readonly<Record<string, number>>>(initialLevels);

  useKeypress((key) => {
    const { name } = hints[cursor]!;
    if (isUpKey(key)) setCursor((cursor + hints.length - 1) % hints.length);
    else if (isDownKey(key)) setCursor((cursor + 1) % hints.length);
    else if (isEnterKey(key)) {
      const level = Math.min((revealedLevels[name] ?? 0) + 1, hintLevels);
      recordHint(root, exercise, name, level);
      setRevealedLevels({ ...revealedLevels, [name]: level });
    } else if (["q", "escape", "backspace"].includes(key.name)) done(undefined);
  });

  const lines = hints.flatMap(({ name, levels: texts }, index) => [
    `${index === cursor ? `› ${bold(name)}` : `  ${name}`}  ${dim(`${revealedLevels[name] ?? 0} of ${hintLevels}`)}`,
    ...texts.slice(0, revealedLevels[name] ?? 0).map((text) => `      ${text}`),
  ]);
  const help = `${bold("↑↓")} ${dim("choose")}  ${bold("Enter")} ${dim("show more")}  ${bold("q")} ${dim("back")}`;
  return [bold(`Hints for ${exercise}`), "", ...lines, "", help].join("\n");
});
