import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { detectBug } from "./detect-bug.ts";

const directory = mkdtempSync(join(tmpdir(), "chronik-detect-"));
const worker = join(directory, "worker.mjs");
writeFileSync(worker, "export default () => { for (;;); };");
afterAll(() => rmSync(directory, { recursive: true }));

const bug = { name: "a bug", package: "testkit", find: "return this.below(0x7fffffff);", replace: "return 0;" };

test.each([
  [true, "{}: timed out after 2 s"],
  [false, "not detected in 1 runs, of which 1 timed out"],
])("a timeout counts as a detection: %s", async (timeoutDetects, end) => {
  // Node.js can abort the process if a thread is terminated while it loads its modules, so let the thread start.
  const options = { worker, tasks: [{}], taskMsMax: 2000, timeoutDetects, failureOf: () => undefined };
  expect(await detectBug(bug, options)).toEqual({ isCaught: timeoutDetects, end });
});
