/** Runs a program in a headless terminal, and captures the screen whenever its output pauses. */

import { type ChildProcessByStdio, execFileSync, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import type { Readable, Writable } from "node:stream";
import { waitUntil, withTimeout } from "@workbook/test-kit/waits";
import type { Terminal } from "@xterm/headless";
import headless from "@xterm/headless";

/** A run of characters with the same style. */
export interface StyledText {
  readonly text: string;
  /** The column of its first character, from 0. */
  readonly column: number;
  /** An index into the 16 ANSI colours; undefined for the default. */
  readonly colour: number | undefined;
  readonly bold: boolean;
  readonly dim: boolean;
}

/** Row by row. */
export type Screen = readonly (readonly StyledText[])[];

/** The size of a terminal, in characters. */
export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** A screen is captured after this long without output. */
const idleMs = 250;

export class TerminalRecording {
  readonly screens: Screen[] = [];
  private readonly terminal: Terminal;
  private readonly child: ChildProcessByStdio<Writable, Readable, null>;
  private readonly ended: Promise<void>;
  private size: Size;
  private hasEnded = false;
  private idleTimer: NodeJS.Timeout | undefined;

  /** Runs a shell command in a folder. */
  constructor(command: string, cwd: string, size: Size) {
    this.size = size;
    // In a headless terminal, reading the buffer is a proposed API.
    this.terminal = new headless.Terminal({ cols: size.columns, rows: size.rows, allowProposedApi: true });

    // script(1) gives the command a pseudo-terminal.
    const args = ["-qefc", `stty cols ${size.columns} rows ${size.rows}; ${command}`, "/dev/null"];
    const env = { ...process.env, TERM: "xterm-256color", FORCE_COLOR: "1", NO_COLOR: undefined };
    this.child = spawn("script", args, { cwd, env, stdio: ["pipe", "pipe", "ignore"] });
    this.ended = new Promise((resolve) => this.child.once("close", () => resolve()));
    void this.ended.then(() => {
      this.hasEnded = true;
    });

    this.child.stdout.on("data", (data: Buffer) => {
      clearTimeout(this.idleTimer);
      this.terminal.write(data, () => {
        this.idleTimer = setTimeout(() => this.capture(), idleMs);
      });
    });
  }

  /** The rows that are on the screen now. */
  get rows(): string[] {
    return this.readVisibleLines().map((line) => line.translateToString(true, 0, this.size.columns).trimEnd());
  }

  /**
   * Waits until the screen shows this text, and returns its rows.
   * @throws Error that quotes the screen, if the program ends first or the wait times out
   */
  async waitForText(text: string | RegExp): Promise<string> {
    const findText = () => {
      const screen = this.readText();
      const isShown = typeof text === "string" ? screen.includes(text) : text.test(screen);
      return isShown && !this.terminal.modes.synchronizedOutputMode && screen;
    };
    const options = { hasEnded: () => this.hasEnded, readOutput: () => this.readText() };
    return await waitUntil(`the screen to show ${text}`, findText, options);
  }

  /** True if the terminal delivers each key as it's pressed, instead of whole lines. */
  get isRaw(): boolean {
    return /-icanon/.test(this.stty("-a"));
  }

  resize({ columns, rows }: Size): void {
    this.size = { columns, rows };
    this.terminal.resize(columns, rows);
    this.stty("cols", String(columns), "rows", String(rows));
  }

  /** Hangs up, as closing a terminal's window does. */
  close(): Promise<void> {
    this.child.kill("SIGKILL");
    return this.ended;
  }

  private stty(...args: string[]): string {
    const { pid } = this.child;
    const [shell] = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ");
    return execFileSync("stty", ["-F", `/proc/${shell}/fd/0`, ...args], { encoding: "utf8" });
  }

  press(keys: string): void {
    this.child.stdin.write(keys);
  }

  /** Waits until the program has ended, and captures its last screen. */
  async end(): Promise<void> {
    await withTimeout("the program to end", this.ended, { readOutput: () => this.readText() });
    // The terminal parses its input asynchronously.
    await new Promise<void>((resolve) => this.terminal.write("", resolve));

    clearTimeout(this.idleTimer);
    this.capture();
  }

  private capture(): void {
    const screen = this.readScreen();
    if (JSON.stringify(screen) !== JSON.stringify(this.screens.at(-1))) this.screens.push(screen);
  }

  private readText(): string {
    return this.rows.join("\n");
  }

  private readScreen(): Screen {
    return this.readVisibleLines().map((line) => splitByStyle(line, this.size.columns));
  }

  private readVisibleLines(): Line[] {
    const { active } = this.terminal.buffer;
    return Array.from({ length: this.size.rows }, (_, row) => {
      const line = active.getLine(active.viewportY + row);
      if (!line) throw new RangeError(`the terminal has no row ${row}`);
      return line;
    });
  }
}

type Line = NonNullable<ReturnType<Terminal["buffer"]["active"]["getLine"]>>;

function splitByStyle(line: Line, columns: number): StyledText[] {
  const pieces: StyledText[] = [];
  for (let column = 0; column < columns; column++) {
    const cell = line.getCell(column)!;
    const text = cell.getChars() || " ";
    const style = {
      colour: cell.isFgPalette() ? cell.getFgColor() : undefined,
      bold: cell.isBold() !== 0,
      dim: cell.isDim() !== 0,
    };
    const last = pieces.at(-1);
    if (last && hasSameStyle(last, style)) pieces[pieces.length - 1] = { ...last, text: last.text + text };
    else pieces.push({ ...style, text, column });
  }
  return pieces.map((piece) => ({ ...piece, text: piece.text.trimEnd() })).filter(({ text }) => text !== "");
}

function hasSameStyle(left: StyledText, right: Omit<StyledText, "text" | "column">): boolean {
  return left.colour === right.colour && left.bold === right.bold && left.dim === right.dim;
}
