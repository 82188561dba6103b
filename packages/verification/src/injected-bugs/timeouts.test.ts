import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { detectBug } from "@chronik/testkit/verification";
import { expect, onTestFinished, test } from "vitest";
import { TESTED_BUGS } from "./tested-bugs.ts";
import { judgeTimeout } from "./timeouts.ts";

test("a timeout is reported, and catches only a bug that is declared to hang", async () => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-timeout-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const worker = join(directory, "worker.mjs");
  writeFileSync(worker, "export default () => { for (;;); };");
  const options = { worker, tasks: [{ seed: 1 }], taskMsMax: 50, failureOf: () => undefined };
  const outcome = await detectBug(TESTED_BUGS[0]!, options);
  const detail = '{"seed":1}: timed out after 0.05 s';
  expect(judgeTimeout({}, outcome)).toEqual({ isCaught: false, end: `TIMEOUT, but not declared to hang: ${detail}` });
  expect(judgeTimeout({ hangs: true }, outcome)).toEqual({ isCaught: true, end: `TIMEOUT, as declared: ${detail}` });
});

test("a violation that mentions a timeout is not one", () => {
  const outcome = { isCaught: true, end: "seed 3, scenario: timed out after 5 s" };
  expect(judgeTimeout({}, outcome)).toBe(outcome);
});
