import { paced, type Task } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { ScanRunner } from "./scan-runner.ts";

const KIB = 1024;

it.each([
  { sizeBytes: 128 * KIB, perSecond: 8 },
  { sizeBytes: 100, perSecond: 16 },
])("makes $perSecond reads of $sizeBytes bytes per second at the default rate", ({ sizeBytes, perSecond }) => {
  const scheduler = new SimScheduler(new SeededRandom(1));
  let reads = 0;
  const runner = new ScanRunner({
    wal: { overloaded: false, flushed: (done) => done(null) },
    clock: { monotonicMs: () => scheduler.nowMs(), nowMs: () => scheduler.nowMs() },
    timers: { ...scheduler.timers, defer: scheduler.defer },
    stepBytes: 128 * KIB,
    bytesPerSecond: () => 1024 * KIB,
    onRead: () => reads++,
  });
  function* scan(): Task {
    for (;;) yield* paced(sizeBytes, (done) => done());
  }
  runner.run(scan(), 0, (outcome) => expect.unreachable(String(outcome)));
  scheduler.advance(9999);
  expect(reads).toBe(10 * perSecond);
});
