/** Packages an exercise's bug hunts for the site: protocols with one bug each, and their shortest counterexamples. */
import { parOf } from "@workbook/adversary";
import { describeGuarantee, isOffered, rateDifficulty } from "@workbook/adversary/internal";
import { openBlackBox } from "@workbook/grading";
import { huntsOf } from "@workbook/workbook";
import type { ExerciseHunts, PackedHunt, PackedHunts } from "../../hunts/hunts.ts";

/** An exercise's hunts, in order; `undefined` if it has none. */
export async function packHunts(root: string, id: string): Promise<PackedHunts | undefined> {
  const hunts = huntsOf(root, id);
  if (hunts.length === 0) return undefined;

  const packedHunts = hunts.map(async ({ target, protocol, isShown = false, ...hunt }): Promise<PackedHunt> => {
    const { run, faults, guarantee, measured } = hunt;
    const kept = { run, faults, guarantee, measured };
    if (!protocol) return { ...kept, bundle: await openBlackBox(root, id, { target, isRight: false }) };

    const { right: referenceFiles, files, ...rest } = protocol;
    const changedFiles = Object.entries(files).filter(([path, text]) => referenceFiles[path] !== text);
    return { ...kept, isShown, protocol: { ...rest, files: Object.fromEntries(changedFiles) } };
  });
  return { right: hunts[0]!.protocol?.right ?? {}, hunts: await Promise.all(packedHunts) };
}

/** What the entrance shows of an exercise's hunts. It says nothing about their bugs. */
export function summarizeHunts({ hunts }: PackedHunts): ExerciseHunts {
  const offered = hunts.flatMap((hunt, index) => {
    if (!isOffered(hunt)) return [];
    const par = parOf(hunt);
    return { number: index + 1, moves: par.moves, difficulty: rateDifficulty(par), guarantee: describeGuarantee(hunt) };
  });
  return { count: hunts.length, offered };
}
