/** The recommended paths through the course. Exercise numbers are only identifiers, and don't say what to do first. */
import { type Exercise, exerciseIds, readExercise } from "./exercise.ts";

/** A sequence of exercises in which each one's prerequisites come earlier, here or in the core track. */
export interface Track {
  readonly name: string;
  /** What the track teaches, as a phrase. */
  readonly summary: string;
  readonly exercises: readonly Exercise[];
  /** The estimated time, rounded to whole hours. */
  readonly hours: number;
}

/** The course's own tracks, in their order. Each exercise names its track in `exercise.json`. */
const summaries: ReadonlyMap<string, string> = new Map([
  [
    "Core",
    "two-phase commit, crash recovery, isolation levels, a sharded key-value store, Percolator and Paxos Commit",
  ],
  ["Microservices", "sagas, idempotency keys, the transactional outbox and durable execution"],
  ["Theory", "three-phase commit, blocking, network partitions and what each protocol costs"],
]);

const defaultTrack = { name: "More exercises", position: 0 };

/** Reads the course's tracks. Tracks that an instructor has added come last, and empty ones are left out. */
export function readTracks(root: string): Track[] {
  const trackOf = ({ track = defaultTrack }: Exercise) => track;
  const allExercises = exerciseIds(root).map((id) => readExercise(root, id));
  const names = new Set([...summaries.keys(), ...allExercises.map((exercise) => trackOf(exercise).name)]);
  return [...names].flatMap((name) => {
    const exercises = allExercises
      .filter((exercise) => trackOf(exercise).name === name)
      .sort((a, b) => trackOf(a).position - trackOf(b).position);
    if (exercises.length === 0) return [];
    const summary = summaries.get(name) ?? "exercises added to this course";
    const minutes = exercises.reduce((sum, exercise) => sum + exercise.minutes, 0);
    return { name, summary, exercises, hours: Math.max(1, Math.round(minutes / 60)) };
  });
}
