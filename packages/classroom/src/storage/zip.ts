/** Writes zip archives. */
import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { unwritten } from "@workbook/intake/internal";
import { replaceFileFrom } from "@workbook/launcher";
import { ZipFile } from "yazl";

/** A function is called only when it's that file's turn, so that one file at a time is in memory. */
export type ZipEntry = readonly [path: string, contents: string | Buffer | (() => Promise<string | Buffer>)];

/**
 * Writes a zip archive, in which scripts are executable.
 * @returns its size in bytes
 * @throws Error when it can't be written; an existing archive is then unchanged
 */
export async function writeZip(file: string, files: Iterable<ZipEntry>): Promise<number> {
  try {
    mkdirSync(dirname(file), { recursive: true });
    await replaceFileFrom(file, streamZip(files));
  } catch (error) {
    throw unwritten(dirname(file), error as NodeJS.ErrnoException);
  }
  return statSync(file).size;
}

export function createZip(files: Iterable<ZipEntry>): Promise<Buffer> {
  return buffer(streamZip(files));
}

function streamZip(files: Iterable<ZipEntry>): Readable {
  const zip = new ZipFile();
  const output = zip.outputStream as Readable;

  for (const [path, contents] of files) {
    if (typeof contents === "function") {
      zip.addReadStreamLazy(path, { mode: 0o100644 }, (onStream) => {
        contents().then(
          (text) => onStream(null, Readable.from([Buffer.from(text)])),
          (error) => output.destroy(error),
        );
      });
    } else {
      const bytes = Buffer.from(contents);
      zip.addBuffer(bytes, path, { mode: bytes.subarray(0, 2).toString() === "#!" ? 0o100755 : 0o100644 });
    }
  }

  zip.end();
  return output;
}
