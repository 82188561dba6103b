import { expect, test } from "vitest";
import { loadCodec } from "./load-codec.ts";

test.runIf(process.platform === "linux")("an addon's loader gets the shared objects without a full report", () => {
  const { getReport } = process.report;
  const report = loadCodec("addon", () => process.report.getReport());
  expect(report).toEqual({ sharedObjects: expect.arrayContaining([expect.stringMatching(/libc|ld-musl/)]) });
  expect(process.report.getReport).toBe(getReport);
});
