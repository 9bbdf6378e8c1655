/**
 * Reads the stories and pictures of earlier versions. They call the network's copy of a message "a duplicate of" it,
 * even if it arrives first, and don't say "again" of a retransmission.
 */

/** Leaves out the words that say whether a message has arrived before, so that old and new sentences are equal. */
export function omitRepeatWording(sentence: string): string {
  return sentence.replace(/\ba duplicate( of)?\b ?| again\b/g, "");
}
