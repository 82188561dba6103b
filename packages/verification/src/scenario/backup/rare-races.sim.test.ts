/** @module-tag long */

import { expect, test } from "vitest";
import { generate } from "../generate.ts";
import { runPlan } from "../runner.ts";

test.each([
  // Retention empties the topic of this seed.
  ["a log is compacted while a span is read from it", 2092, 0],
  ["a replica that has tiered more than the elected one leads before the log is uploaded again", 2835, 1],
  ["a point expires while the restore of a topic starts", 4663, 1],
  ["a transaction that is open at the cut commits, and is compacted before the upload", 4782, 1],
])("the backup stays intact if %s", (_, seed, recordsMin) => {
  const { violation, stats } = runPlan(generate(seed));
  expect(violation).toBeUndefined();
  expect(stats.restoredRecords).toBeGreaterThanOrEqual(recordsMin);
});
