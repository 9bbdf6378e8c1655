/**
 * A minimal semver check for `engines.node`: alternatives such as `^20.19.0` and `>=24.0.0`. It must parse on any
 * version of Node, and has no dependencies. During an update, another version's run.cjs may load it, so its export
 * names must not change.
 */

/** Each alternative has a minimum version, and is either open-ended or limited to that major version. */
function parseRange(range) {
  return range.split("||").map((text) => {
    if (text.trim() === "*") return { isOpenEnded: true, min: [0, 0, 0] };
    const [, sign, version] = /^\s*(\^|>=|)\s*(\d+(?:\.(?:\d+|x)){0,2})\s*$/.exec(text) || [];
    if (version === undefined) throw new Error(`"${text.trim()}" is not a version range that the workbook can parse`);
    return { isOpenEnded: sign === ">=", min: parseVersion(version) };
  });
}

function parseVersion(version) {
  const [major, minor = 0, patch = 0] = version.split(/[.-]/).map((part) => Number(part) || 0);
  return [major, minor, patch];
}

/** True if the version satisfies the range. */
function isFit(range, version) {
  const numbers = parseVersion(version);
  return parseRange(range).some(({ isOpenEnded, min }) => {
    const firstDifference = numbers.findIndex((number, index) => number !== min[index]);
    const isAtLeastMin = firstDifference < 0 || numbers[firstDifference] > min[firstDifference];
    return isAtLeastMin && (isOpenEnded || numbers[0] === min[0]);
  });
}

/** Formats a range: `20 (from 20.19), 22 (from 22.13), or 24 and newer`. */
function inWords(range) {
  const parts = parseRange(range).map(({ isOpenEnded, min: [major, minor] }) => {
    const from = minor === 0 ? `${major}` : `${major}.${minor}`;
    if (isOpenEnded) return `${from} and newer`;
    return minor === 0 ? from : `${major} (from ${from})`;
  });
  const last = parts.pop();
  return parts.length === 0 ? last : `${parts.join(", ")}, or ${last}`;
}

/** The error message for an unsupported version. */
function sentenceOn(range, version) {
  return `The workbook cannot run on Node.js ${version}: install Node.js ${inWords(range)}, from https://nodejs.org, and try again.`;
}

module.exports = { isFit, inWords, sentenceOn };
