/**
 * What an instructor knows about a class with one assignment, and the grades that follow from it. Dates are days of
 * March 2020.
 */

export type Platform = "canvas" | "moodle" | "git";
export type Policy = "latest" | "last on time";

export interface Upload {
  readonly day: number;
  /** Out of 100. */
  readonly points: number;
  /** The upload that first had the same files. */
  readonly original?: Upload;
  /** The day that the instructor has entered for it. */
  handedIn?: number;
}

export interface Student {
  /** The position in the list of names. */
  readonly index: number;
  isEnrolled: boolean;
  isForgotten: boolean;
  readonly uploads: Upload[];
  /** The uploads that were in one of the instructor's downloads, and emailed work. */
  readonly downloaded: Set<Upload>;
  extension?: number | undefined;
  moodleExtension?: number;
  /** Out of 20. */
  manualGrade?: number | undefined;
  comment?: string;
  lineComments: string[];
  /** The points of the comments on the submission, out of 20, by their text. */
  readonly adjustments: Map<string, number>;
  isRenamed?: boolean;
  /** The grade that the instructor has uploaded. */
  platformGrade?: string;
}

export class Model {
  readonly platform: Platform;
  readonly policy: Policy;
  /** The last student joins later, if at all. */
  readonly students: readonly Student[] = [0, 1, 2, 3, 4].map((index) => ({
    index,
    isEnrolled: index < 4,
    isForgotten: false,
    uploads: [],
    lineComments: [],
    adjustments: new Map(),
    downloaded: new Set(),
  }));
  today = 7;
  lastDownload = 0;
  deadline = 10;
  hasDeadlineMoved = false;
  maxPoints = 100;

  constructor(platform: Platform, policy: Policy) {
    this.platform = platform;
    this.policy = policy;
  }

  get enrolled(): Student[] {
    return this.students.filter(({ isEnrolled }) => isEnrolled);
  }

  dueFor({ extension = 0, moodleExtension = 0 }: Student): number {
    return Math.max(this.deadline, extension, moodleExtension);
  }

  timelyUpload(student: Student): Upload | undefined {
    return [...student.downloaded].findLast(({ day }) => day <= this.dueFor(student));
  }

  countedUpload(student: Student): Upload | undefined {
    const latest = [...student.downloaded].at(-1);
    return this.policy === "last on time" ? (this.timelyUpload(student) ?? latest) : latest;
  }

  /** The grade out of 20, or `undefined` for an empty one. A late day costs 10%. */
  gradeOf(student: Student): number | undefined {
    if (student.manualGrade !== undefined) return student.manualGrade;

    const upload = this.countedUpload(student);
    const isCollectedSinceDue = this.platform === "git" || this.lastDownload > this.dueFor(student);
    const adjustment = [...student.adjustments.values()].reduce((sum, points) => sum + points, 0);
    if (!upload) return isCollectedSinceDue ? Math.max(0, adjustment) : undefined;

    const lateDays = Math.min(10, Math.max(0, (upload.handedIn ?? upload.day) - this.dueFor(student)));
    return Math.max(0, (Math.min(upload.points, this.maxPoints) * (10 - lateDays) + 50 * adjustment) / 50);
  }
}
