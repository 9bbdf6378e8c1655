/** Names the exercise that follows a solved one. */
import { findNext, readCourseStatus } from "./course-status.ts";
import { root } from "./installation.ts";

/** Names the next exercise in track order, and its lesson on a second line. */
export function describeNext(solved: string): string {
  const next = findNext(readCourseStatus(root).tracks, [solved]);
  if (!next) return "That was the last unsolved exercise in the course.";
  return `Next: ${next.number} ${next.title}\nLesson: exercises/${next.id}/README.md`;
}
