import { ManualTime } from "@chronik/testkit";
import { expect, it } from "vitest";
import { DEFAULT_TUNING } from "../settings.ts";
import { backupScope } from "../task-errors.ts";
import { Uploader } from "./uploader.ts";

it("waits for a silent controller before its cut, but does not hold a cut for it", () => {
  const time = new ManualTime();
  const ports = { timers: time, clock: { monotonicMs: () => time.elapsedMs } };
  const host = { ports, image: () => ({}), partitions: () => [], pauseCommits: () => {} };
  const node = { host, settings: DEFAULT_TUNING, createScope: () => backupScope(time) };
  const uploader = new Uploader(node as never, null as never);
  uploader.handle({ kind: "prepare", attempt: "a", round: 1, base: null, full: false });
  while (time.step());
  expect(uploader.handle({ kind: "pause", attempt: "a", limitMs: 100 })).toEqual({});
  while (time.step());
  expect(uploader.handle({ kind: "resume", attempt: "a" })).toEqual({
    error: "it has restarted or given up the round",
  });
});
