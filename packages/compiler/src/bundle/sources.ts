/**
 * The compiler's inputs. It reads no disk and imports nothing from Node.js, so Node.js and the browser each implement
 * these.
 */
import type { BuildOptions, BuildResult } from "esbuild";

/** A source file, on disk or in memory. */
export interface SourceFile {
  /** The absolute path, for debuggers. */
  readonly file: string;
  /** The absolute folder from which the file's package imports are resolved. */
  readonly folder: string;
  /** The machine-independent name that messages and hashes use: `coordinator.ts`, or `variants/single-handler.ts`. */
  readonly name: string;
  /** Returns the text, with `\n` line endings. */
  read(): string;
}

/** Finds a file by its normalized path relative to one folder. */
export type FindFile = (path: string) => SourceFile | undefined;

/** Everything that a submission may be compiled from. */
export interface Sources {
  /** The course's absolute folder. */
  readonly root: string;
  readonly exerciseId: string;
  readonly findOwn: FindFile;
  readonly findGiven: FindFile;
  /** Present for targets that may import the reference solution. */
  readonly findReference?: FindFile;
  /** True for the reference solution and its mutants, whose state has the shapes that `given/tables.json` describes. */
  readonly isReference?: boolean;
  hasOwnFolder(path: string): boolean;
  /** Lists what `findOwn` or `findGiven` can find, so that an error can name the file that was meant. */
  listPaths?(owner: "own" | "given"): readonly string[];
  /** Opens a module outside the exercise that a given file imports, by its absolute path. */
  openDependency(file: string): SourceFile;
  /** Resolves an import of such a module to an absolute path. Without this, esbuild looks in `node_modules`. */
  resolveDependency?(folder: string, specifier: string): string | undefined;
}

/** The tools that differ between Node.js and a browser. */
export interface Toolchain {
  build(options: BuildOptions): Promise<BuildResult>;
  /** Returns the hash in hex. */
  sha256(text: string): string;
  toFileUrl(file: string): URL;
}

/**
 * Decodes UTF-8, or the UTF-16 that Windows PowerShell writes, and normalizes line endings. Without a byte order mark,
 * UTF-16 is recognized by the zero byte of the first character, which in source code is ASCII.
 */
export function decodeSource(bytes: Uint8Array): string {
  return new TextDecoder(detectEncoding(bytes)).decode(bytes).replaceAll("\r\n", "\n");
}

function detectEncoding([first, second]: Uint8Array): string {
  if (first === 0 || (first === 0xfe && second === 0xff)) return "utf-16be";
  if (second === 0 || (first === 0xff && second === 0xfe)) return "utf-16le";
  return "utf-8";
}
