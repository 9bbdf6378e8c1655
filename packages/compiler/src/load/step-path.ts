/**
 * Builds a step's path, the list of source lines that it ran, from what the probes of `path-probes.ts` have recorded.
 * That record may come from untrusted code.
 */
import type { TraceStep } from "@workbook/harness";
import type { PathEntry, PathLine } from "@workbook/harness/internal";
import type { Bundle } from "../bundle/compile.ts";
import type { Probe } from "../instrument/path-probes.ts";

/** Returns a function that finds a step's path, and the line at which it entered the submission's code. */
export function createPathReader({ texts = {}, probes = [] }: Bundle) {
  const files = new Map(Object.entries(texts).map(([name, text]) => [name, text.split(/\r\n?|\n/)]));

  return (entries: readonly PathEntry[], { effects }: TraceStep): Pick<TraceStep, "code" | "path"> => {
    const builder = new PathBuilder(files, effects.length);
    for (const entry of entries) {
      builder.add(entry, probes[entry.probe ?? -1]);
      if (builder.isCut) break;
    }
    return builder.finish();
  };
}

class PathBuilder {
  /**
   * True once the path has reached the node's crash. A crash inside a handler is simulated by running the whole handler
   * and discarding its later effects, so the path has to stop at the first discarded one.
   */
  isCut = false;
  /** The lines by location, such as `coordinator.ts:31`. */
  private readonly lines = new Map<string, PathLine>();
  /** The lines in the order in which the step first reached them. */
  private readonly path: PathLine[] = [];
  private entryLine: PathLine | undefined;
  private awaitsEntry = true;
  private nextEffect = 0;
  private readonly files: ReadonlyMap<string, readonly string[]>;
  private readonly effectCount: number;

  constructor(files: ReadonlyMap<string, readonly string[]>, effectCount: number) {
    this.files = files;
    this.effectCount = effectCount;
  }

  add({ kind, location }: PathEntry, probe: Probe | undefined): void {
    if (kind === "onStart") this.awaitsEntry = true;
    else if (kind === "effect") this.addEffect(probe ? `${probe.file}:${probe.line}` : location);
    else if (probe) this.addVisit(kind, probe);
  }

  finish(): Pick<TraceStep, "code" | "path"> {
    if (!this.entryLine) return {};

    const { file, line, text } = this.entryLine;
    return { code: { place: `${file}:${line}`, text: text.trim() }, path: this.path };
  }

  private addVisit(kind: PathEntry["kind"], probe: Probe): void {
    this.openLine(probe, probe.functionLine).startsFunction = true;
    const line = this.openLine(probe, probe.line);
    if (this.awaitsEntry) this.entryLine = line;
    this.awaitsEntry = false;
    if (probe.isEntry) return;

    if (kind === "true" || kind === "false") line.outcomes = [...(line.outcomes ?? []), kind === "true"];
    if (kind === "visit") for (const number of probe.moreLines) this.openLine(probe, number).ran = true;
    line.ran = true;
  }

  /** An effect of provided code has no line, unless the submission has called that code in this step. */
  private addEffect(location = ""): void {
    const index = this.nextEffect++;
    this.isCut = index >= this.effectCount;

    const line = this.bringForward(location);
    if (!line) return;
    if (this.isCut) line.isCut = true;
    else line.effects = [...(line.effects ?? []), index];
  }

  private openLine({ file }: Probe, number: number): PathLine {
    const known = this.lines.get(`${file}:${number}`);
    if (known) return known;

    const line = { file, line: number, text: this.files.get(file)?.[number - 1]?.trimEnd() ?? "", ran: false };
    this.append(line);
    return line;
  }

  /**
   * Repeats a line if a later one has had an effect, as in `send(to, decide())`, so that the effects stay in order. It
   * does so only once, or a loop would fill the path.
   */
  private bringForward(location: string): PathLine | undefined {
    const known = this.lines.get(location);
    if (!known) return undefined;

    const { file, line, text } = known;
    const isOvertaken = this.path.slice(this.path.indexOf(known) + 1).some(({ effects }) => effects);
    const isRepeated = this.path.some((other) => other !== known && other.file === file && other.line === line);
    if (isOvertaken && !isRepeated) this.append({ file, line, text, ran: true });
    return this.lines.get(location);
  }

  private append(line: PathLine): void {
    this.lines.set(`${line.file}:${line.line}`, line);
    this.path.push(line);
  }
}
