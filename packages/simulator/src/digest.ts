/** A rolling hash of a run (FNV-style multiply and xorshift): runs with equal digests took the same path. */

/** Type tags, chosen so that they can't be mistaken for the length of a string. */
const tags = { record: -1, end: -2, other: -3, list: 2 ** 30 } as const;

/** A 64-bit hash that is updated with each event. */
export class Digest {
  private low = 0x811c9dc5;
  private high = 0x1b873593;

  /** Adds an event: its kind, the number of its subject, and its time in milliseconds. */
  add(kind: number, subject: number, atMs: number): void {
    this.mix(Math.imul(subject, 31) + kind);
    this.mix(atMs * 1000);
  }

  /**
   * Adds plain data, such as the effects of an event. Serializing it as JSON first would take several times as long.
   */
  addData(data: unknown): void {
    if (typeof data === "string") {
      this.addText(data);
    } else if (Array.isArray(data)) {
      this.mix(tags.list + data.length);
      for (const item of data) this.addData(item);
    } else if (typeof data === "object" && data !== null) {
      this.mix(tags.record);
      for (const name in data) {
        this.addText(name);
        this.addData((data as Record<string, unknown>)[name]);
      }
      this.mix(tags.end);
    } else {
      this.mix(tags.other);
      this.addText(String(data));
    }
  }

  /** The digest as sixteen hexadecimal digits. */
  get text(): string {
    return [this.high, this.low].map((half) => (half >>> 0).toString(16).padStart(8, "0")).join("");
  }

  private addText(text: string): void {
    this.mix(text.length);
    for (let index = 0; index < text.length; index++) this.mix(text.charCodeAt(index));
  }

  private mix(value: number): void {
    this.low = Math.imul(this.low ^ value, 0x01000193);
    this.low ^= this.low >>> 15;
    this.high = Math.imul(this.high ^ (this.low + 0x9e3779b9), 0x85ebca6b);
    this.high ^= this.high >>> 13;
  }
}
