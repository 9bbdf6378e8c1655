/** The packages that requirement files import. They are bundled into the grader worker once, for all exercises. */

import * as gradingCore from "@workbook/grading-core";
import { expect } from "@workbook/grading-core/expect";
import * as harness from "@workbook/harness";
import * as properties from "@workbook/properties";
import * as anomalies from "@workbook/properties/internal/anomalies";
import * as simulator from "@workbook/simulator";
import type { packageNames } from "./package-names.ts";

/** Of Vitest, only `expect` is available. */
export const packages: Readonly<Record<(typeof packageNames)[number], object>> = {
  "@workbook/grading": gradingCore,
  "@workbook/harness": harness,
  "@workbook/properties": properties,
  "@workbook/properties/internal/anomalies": anomalies,
  "@workbook/simulator": simulator,
  vitest: { expect },
};
