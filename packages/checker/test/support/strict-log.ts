/** A module that serves as a log, and rejects late records. */
export function force(record: { at: number }): void {
  if (record.at > 200) throw new Error("the record is late");
}
