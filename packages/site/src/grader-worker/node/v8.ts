/** A stand-in for `node:v8`. A page can't set V8's flags. */

export function setFlagsFromString(): void {}
