/** Writes the archives of feedback pages for Canvas and Moodle. */

import { appendFileSync, mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { firstOf } from "@workbook/harness/internal";
import { classFolder, grouped } from "@workbook/intake/internal";
import { type Delivery, planArchive } from "../exports/delivery.ts";
import type { FilledTable } from "../exports/fill-table.ts";
import type { Report } from "../report/page.ts";
import { platformPage } from "../report/submission/student-page.ts";
import { createRecord, joinRecords } from "../storage/zip-records.ts";
import type { PageCache } from "./page-cache.ts";

export interface FeedbackOptions {
  readonly report: Report;
  readonly cache: PageCache;
  /** The folder to write to, in place of `exports`. */
  readonly staging: string;
}

/** Writes an archive for each task that the platform's tables hold. */
export function writeFeedback(tables: readonly FilledTable[], platform: string, options: FeedbackOptions) {
  const { data } = options.report;

  return data.tasks.flatMap((task) => {
    const deliveries = planArchive(data, task, platform, tables);
    if (!deliveries) return [];

    // A group gets one page, which the platform gives to every member.
    const identify = ({ student, view }: Delivery) => (view.reader === "group" ? view.standing.student : student);
    const pages = [...grouped(deliveries, identify).values()].map(firstOf);
    return { file: writeArchive(`${platform}/${task}-feedback.zip`, pages, options), students: pages.length };
  });
}

/** Keeps one page at a time in memory. Returns the path that the archive will have. */
function writeArchive(path: string, pages: readonly Delivery[], { report, cache, staging }: FeedbackOptions): string {
  const file = join(classFolder(report.data.dir).exports, path);
  const ranges = new Map<string, [offset: number, length: number]>();

  function* listRecords() {
    let offset = 0;
    for (const { name, view } of pages) {
      const key = cache.identify(`${path}/${name}`, view.reader, cache.describeStudent(view.standing.student));
      const record = cache.read(key, file) ?? compress(name, platformPage(view, report));
      ranges.set(key, [offset, record.length]);
      offset += record.length;
      yield record;
    }
  }

  const staged = join(staging, path);
  mkdirSync(dirname(staged), { recursive: true });
  for (const chunk of joinRecords(listRecords())) appendFileSync(staged, chunk);
  for (const [key, range] of ranges) cache.add(key, staged, range);
  return file;
}

function compress(name: string, page: string): Buffer {
  if (!/\.zip$/i.test(name)) return createRecord(name, page);
  return createRecord(name, Buffer.concat([...joinRecords([createRecord("feedback.html", page)])]));
}
