import fs from "node:fs";
import { expect, test, vi } from "vitest";
import { readVolume } from "./read-volume.ts";

test.runIf(process.platform === "linux")("counts in blocks, and not in the transfer size of virtiofs", () => {
  const stats = { ...fs.statfsSync("."), bsize: 1024 * 1024, frsize: 4096, blocks: 10, bavail: 3 };
  vi.spyOn(fs, "statfsSync").mockReturnValue(stats);
  expect(readVolume(".")).toEqual({ totalBytes: 10 * 4096, usableBytes: 3 * 4096 });
});
