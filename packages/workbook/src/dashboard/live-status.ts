/** Keeps the dashboard's scores true while it waits for a key: the course site grades too, and editors save. */
import { useEffect, useState } from "@inquirer/core";
import { type CourseStatus, readCourseStatus } from "@workbook/course/internal/course-status";
import { watchSources } from "@workbook/course/internal/watch-sources";
import { stateFolder, workFolder } from "@workbook/grading/course";
import { root } from "../installation.ts";

const pollMs = 500;

export function useLiveStatus(initial: CourseStatus, isLive = false): CourseStatus {
  const [course, setCourse] = useState(initial);

  useEffect(() => {
    if (!isLive) return undefined;

    const refresh = () => {
      try {
        setCourse(readCourseStatus(root));
      } catch {
        // Git or an update is replacing files. Their next change brings another try.
      }
    };
    const folders = [stateFolder(root), ...initial.exercises.map(({ id }) => workFolder(root, id))];
    return watchSources(folders, refresh, pollMs).close;
  }, []);
  return course;
}
