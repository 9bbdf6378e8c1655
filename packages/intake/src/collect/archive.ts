/** Archives. Zip and tar archives are read alike, from front to back, whether a submission or a whole download. */

import { isUtf8 } from "node:buffer";
import { closeSync, createReadStream, openSync, readFileSync, readSync, statSync } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { extract } from "tar-stream";
import { fromBufferPromise, getFileNameLowLevel, openPromise, type Entry as ZipEntry, type ZipFile } from "yauzl";
import { momentAt } from "../read/moment.ts";
import { diskPath, nameOfBytes } from "../read/spelling.ts";
import { pathOf } from "./file-names.ts";

/** A format that can be read, or the name of one that cannot. */
export type ArchiveFormat = Packed["format"] | { readonly unreadable: string };

/** Bytes at the beginning that are enough to tell a format. */
const headLength = 512;

const starts: readonly (readonly [start: string, format: ArchiveFormat])[] = [
  ["PK\u0003\u0004", "zip"],
  ["PK\u0005\u0006", "zip"],
  ["\u001f\u008b", "gzip"],
  ["7z\u00bc\u00af\u0027\u001c", { unreadable: "a 7-Zip archive" }],
  ["Rar!", { unreadable: "a RAR archive" }],
  ["BZh", { unreadable: "a bzip2 archive" }],
  ["\u00fd7zXZ", { unreadable: "an xz archive" }],
  ["\u0028\u00b5\u002f\u00fd", { unreadable: "a Zstandard archive" }],
];

/** Tells the format of an archive by its first bytes; `undefined` if they are those of no archive. */
export function formatOf(archive: Packed["archive"]): ArchiveFormat | undefined {
  const head = (typeof archive === "string" ? headOf(archive) : archive).toString("latin1", 0, headLength);
  return starts.find(([start]) => head.startsWith(start))?.[1] ?? (head.startsWith("ustar", 257) ? "tar" : undefined);
}

function headOf(file: string): Buffer {
  const descriptor = openSync(diskPath(file), "r");
  try {
    const head = Buffer.alloc(headLength);
    return head.subarray(0, readSync(descriptor, head));
  } finally {
    closeSync(descriptor);
  }
}

/** The reason why nothing can be read from a broken archive. */
export const damaged = "is damaged, or is no archive; download it again";

const sentences: readonly (readonly [pattern: RegExp, sentence: string])[] = [
  [/multi-disk/i, "is one part of a split archive; join the parts to one archive, and collect again"],
  [/encryption/i, "is encrypted; unpack it with its password into a folder, and collect again"],
  [/compression method/i, "is compressed in a way that this command cannot read; unpack it, and collect again"],
  [
    /central directory|header signature|file bounds|extra field|tar header|checksum|unexpected (eof|end)|header check|(invalid|incorrect) (data|block|distance|code|stored|literal)|end of archive/i,
    damaged,
  ],
  [
    /needed a single revision/i,
    "has no commit on its current branch; check out the branch that counts, or ask the student to commit and push the work",
  ],
];

/** Explains an error. Errors of this project are sentences already. */
export function reasonOf({ message }: Error): string {
  return sentences.find(([pattern]) => pattern.test(message))?.[1] ?? message;
}

/** One file in an archive. */
export interface PackedFile {
  /** The path in the archive, with `/`. Names in an old encoding are as `nameOfBytes` writes them. */
  readonly path: string;
  /** The time of the last change. */
  readonly changed: Date | undefined;
  readonly bytes: number;
  /** The kind of an entry that is no readable file, such as a link. */
  readonly other: string | undefined;
  readonly open: () => Promise<Readable>;
}

type Use = (file: PackedFile) => Promise<void>;

/** An archive that can be read. */
export interface Packed {
  /** A file on this disk, or the contents. */
  readonly archive: string | Buffer;
  readonly format: "zip" | "tar" | "gzip";
  /** The time zone of times that name none. */
  readonly zone: string;
}

/** Limit for an archive in memory, which is read faster. Larger archives stay on disk. */
const mostInMemory = 128 * 2 ** 20;
/** Limit for the bytes between two files of a tar archive: the library keeps a name in memory until it is complete. */
const mostBetween = 2 ** 20;
const pieceLength = 2 ** 16;

/** Hands each file of an archive to `use`, one after another. An archive can be larger than the memory. */
export function forEachFile(packed: Packed, use: Use): Promise<void> {
  return packed.format === "zip" ? forEachInZip(packed, use) : forEachInTar(packed, use);
}

/** Lists the paths in an archive on this disk; none if it cannot be read. */
export async function pathsIn(archive: string): Promise<string[]> {
  const paths: string[] = [];
  const format = formatOf(archive) ?? "zip";
  if (typeof format === "string")
    await forEachFile({ archive, format, zone: "UTC" }, async ({ path }) => void paths.push(path)).catch(() => {});
  return paths;
}

async function forEachInTar({ archive, format }: Packed, use: Use): Promise<void> {
  const unpacker = extract();
  let between = 0;
  const counted = async function* (pieces: AsyncIterable<Buffer>) {
    for await (const piece of pieces)
      for (let at = 0; at < piece.length; at += pieceLength) {
        const part = piece.subarray(at, at + pieceLength);
        between += part.length;
        if (between > mostBetween) throw new Error("holds a name that is too long");
        yield part;
      }
  };
  unpacker.on("entry", ({ name, type, size = 0, mtime }, stream, next) => {
    between = -size;
    const other = type === "file" || type === "contiguous-file" ? undefined : "a link or a device";
    const path = pathOf(name.replace(/^(\.\/)+/, ""));
    const file = { path, changed: mtime, bytes: size, other, open: async () => stream };
    // Contents that nobody reads would stop the archive.
    (type === "directory" ? Promise.resolve() : use(file)).then(() => stream.resume()).then(() => next(), next);
  });
  const packed = typeof archive === "string" ? createReadStream(diskPath(archive)) : Readable.from([archive]);
  if (format === "gzip") await pipeline(packed, createGunzip(), counted, unpacker);
  else await pipeline(packed, counted, unpacker);
}

async function forEachInZip({ archive, zone }: Packed, use: Use): Promise<void> {
  // The library refuses a file that is larger than the directory says. This module decodes and checks the names.
  const manner = { autoClose: false, validateEntrySizes: true, decodeStrings: false };
  const isLarge = typeof archive === "string" && statSync(diskPath(archive)).size > mostInMemory;
  // The library also opens a path of bytes, though its types do not say so.
  const zip = isLarge
    ? await openPromise(diskPath(archive) as string, manner)
    : await fromBufferPromise(typeof archive === "string" ? readFileSync(diskPath(archive)) : archive, manner);
  try {
    for await (const found of zip.eachEntry()) {
      const file = zippedFile(zip, found, zone);
      if (!file.path.endsWith("/")) await use(file);
    }
  } finally {
    zip.close();
  }
}

const [fileType, regular, encrypted, namesAreUtf8] = [0o170000, 0o100000, 1, 0x800];
/** The extra field with a name in UTF-8. */
const unicodeName = 0x7075;
/** Extra fields with a time that needs no time zone: those of Unix and of Windows. */
const moments = [0x5455, 0x000a];

function zippedFile(zip: ZipFile, found: ZipEntry, zone: string): PackedFile {
  const { externalFileAttributes, generalPurposeBitFlag, extraFields, fileNameRaw, uncompressedSize } = found;
  const has = (...ids: number[]) => extraFields.some(({ id }) => ids.includes(id));
  // Some programs for macOS write UTF-8 without saying so, some for Windows write `\`, and old ones use the encoding of their country.
  const path =
    isUtf8(fileNameRaw) || has(unicodeName)
      ? getFileNameLowLevel(generalPurposeBitFlag | namesAreUtf8, fileNameRaw, extraFields, false)
      : pathOf(nameOfBytes(fileNameRaw));
  const type = (externalFileAttributes >>> 16) & fileType;
  const locked = generalPurposeBitFlag & encrypted ? "encrypted; unpack it with its password" : undefined;
  const time = found.getLastModDate({ timezone: "UTC" });
  return {
    path: path.replace(/^(\.\/)+/, ""),
    // In this machine's zone, the same archive would have another time on each machine.
    changed: has(...moments) ? time : new Date(momentAt(time.toISOString().replace("Z", ""), zone)),
    bytes: uncompressedSize,
    other: type !== 0 && type !== regular ? "a link or a device" : locked,
    open: () => zip.openReadStreamPromise(found),
  };
}
