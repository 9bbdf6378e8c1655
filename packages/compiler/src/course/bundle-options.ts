/** What to compile, and for whom. */
import type { Target } from "./target.ts";

/** The target to bundle. */
export interface BundleOptions {
  /** The course's folder. */
  readonly root: string;
  readonly exerciseId: string;
  readonly target: Target;
  /** For a debugger: the bundle includes its sources, and each of the target's own functions can pause on entry. */
  readonly debug?: boolean;
  /** For a student's tests: nothing in the bundle but its code shows whether it's a mutant or a variant, or which. */
  readonly isAnonymous?: boolean;
  /** For watch mode: the bundle records which of its functions run. */
  readonly notesRuns?: boolean;
}
