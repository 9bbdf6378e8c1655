/** Loads the site's bug hunts. */

import urls from "virtual:workbench/hunts";
import type { KeptHunt } from "@workbook/adversary";
import type { Difficulty } from "@workbook/adversary/internal";
import type { Bundle } from "@workbook/compiler/browser";
import type { ShownProtocol } from "@workbook/workbook";
import { fetchCompressed } from "../supervision/download.ts";

export interface ListedHunt {
  readonly number: number;
  /** The length of a shortest counterexample. */
  readonly moves: number;
  readonly difficulty: Difficulty;
  readonly guarantee: string;
}

export interface ExerciseHunts {
  /** The number of all its hunts. Those that aren't offered still open by their URL. */
  readonly count: number;
  readonly offered: readonly ListedHunt[];
}

export interface PackedHunt extends KeptHunt {
  /** The buggy protocol, with only the files that differ from the correct one. */
  readonly protocol?: Omit<ShownProtocol, "right">;
  /**
   * True if the counterexample is shown up front, because a bug in a pure function can't be found by scheduling
   * messages.
   */
  readonly isShown?: boolean;
  /** The compiled protocol, in an edition for students, which must not include its source. */
  readonly bundle?: Bundle;
}

/** An exercise's hunts, easiest first. */
export interface PackedHunts {
  /** The files of the correct protocol. */
  readonly right: Readonly<Record<string, string>>;
  readonly hunts: readonly PackedHunt[];
}

/** All hunts by exercise id. */
export async function loadList(): Promise<Readonly<Record<string, ExerciseHunts>>> {
  return (await fetchCompressed(urls.list!)).json();
}

export async function loadHunts(exercise: string): Promise<PackedHunts> {
  return (await fetchCompressed(urls[exercise]!)).json();
}
