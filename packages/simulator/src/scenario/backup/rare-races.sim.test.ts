/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "../generate.ts";
import { runPlan } from "../runner.ts";

test.each([
  ["a log is compacted while a span is read from it", 2092],
  ["a replica that has tiered more than the elected one leads before the log is uploaded again", 2835],
  ["a point expires while the restore of a topic starts", 4663],
  ["a transaction that is open at the cut commits, and is compacted before the upload", 4782],
])("the backup stays intact if %s", (_, seed) => {
  const { violation, stats } = runPlan(generate(seed));
  expect(violation).toBeUndefined();
  expect(stats).toHaveProperty("restoredRecords", expect.any(Number));
});
