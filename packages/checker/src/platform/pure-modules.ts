/**
 * The parts of Node.js that service code may use as they are, because they are deterministic and don't reach the real
 * world.
 */
import { getDefaultHighWaterMark, setDefaultHighWaterMark } from "node:stream";
import { inspect } from "node:util";

const pureModules = new Set([
  "assert",
  "assert/strict",
  "buffer",
  "constants",
  "events",
  "path",
  "path/posix",
  "path/win32",
  "punycode",
  "querystring",
  "stream",
  "stream/consumers",
  "stream/promises",
  "string_decoder",
  "url",
  "util",
  "util/types",
]);

/** The pure functions of the other modules. */
const pureMembers: Readonly<Record<string, readonly string[]>> = {
  async_hooks: ["AsyncResource"],
  crypto: [
    "createCipheriv",
    "createDecipheriv",
    "createHash",
    "createHmac",
    "createSecretKey",
    "hash",
    "hkdfSync",
    "pbkdf2Sync",
    "scryptSync",
    "timingSafeEqual",
  ],
  net: ["isIP", "isIPv4", "isIPv6"],
  os: ["arch", "endianness", "platform", "release", "type"],
  process: ["cwd"],
  tty: ["isatty"],
};

/** @param name without `node:` */
export function isPureModule(name: string): boolean {
  return pureModules.has(name);
}

/** @param owner a module, or a global such as `Intl` */
export function pickPureMembers(owner: string, real: object): object {
  const names = Object.getOwnPropertyNames(real).filter((name) => isPureMember(owner, name));
  return Object.fromEntries(names.map((name) => [name, Reflect.get(real, name)]));
}

function isPureMember(owner: string, member: string): boolean {
  switch (owner) {
    case "zlib":
      return member.endsWith("Sync");
    case "stream/web":
      // These two work in the thread pool.
      return member !== "CompressionStream" && member !== "DecompressionStream";
    case "Atomics":
      return !member.startsWith("wait");
    case "Intl":
      return member !== "DateTimeFormat";
    default:
      return pureMembers[owner]?.includes(member) ?? false;
  }
}

const describeHighWaterMark = (isObjectMode: boolean): PropertyDescriptor => ({
  enumerable: true,
  get: () => getDefaultHighWaterMark(isObjectMode),
  set: (value) => setDefaultHighWaterMark(isObjectMode, value),
});

const settings: Readonly<Record<string, object>> = {
  stream: Object.defineProperties({}, { bytes: describeHighWaterMark(false), objects: describeHighWaterMark(true) }),
  util: inspect.defaultOptions,
};

/** The objects in which a pure module keeps what code can change. */
export function listMutableParts(name: string, module: object): object[] {
  return [module, Object(module).prototype, settings[name]].filter(Boolean);
}
