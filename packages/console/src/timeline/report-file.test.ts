import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ReportFile } from "./report-file.ts";

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-report-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

const timeline = { title: "a run", fromMs: 0, toMs: 1, isWallClock: false, nodes: [1], events: [], series: [] };

test("leaves a writable file unchanged until the report is written", () => {
  const path = join(directory, "run.html");
  const file = new ReportFile(path);
  expect(existsSync(path)).toBe(false);
  file.write(timeline);
  const first = readFileSync(path, "utf8");
  expect(first).toContain("<title>a run</title>");
  new ReportFile(path);
  expect(readFileSync(path, "utf8")).toBe(first);
});

test("rejects an unwritable path immediately and explains the fix", () => {
  writeFileSync(join(directory, "file"), "");
  expect(() => new ReportFile(join(directory, "missing/run.html"))).toThrow("its directory does not exist; create it");
  expect(() => new ReportFile(join(directory, "file/run.html"))).toThrow("its directory does not exist; create it");
  expect(() => new ReportFile(directory)).toThrow("it is a directory; choose a file in it");
});
