import { describe, expect, test } from "vitest";
import { WalFixture } from "../test/wal-fixture.ts";
import { SMALL } from "../test/wal-rig.ts";

const PARTITIONS = 40;

function manyPartitions(filesOpenMax: number, more: { awaitingFilesBytes?: number } = {}): WalFixture {
  const fixture = new WalFixture({ options: { ...SMALL, filesOpenMax, checkpointIntervalMs: 1_000_000, ...more } });
  for (let partition = 0; partition < PARTITIONS; partition++) fixture.create(partition);
  return fixture;
}

function appendToAll(fixture: WalFixture): void {
  for (const log of fixture.wal.partitions()) fixture.append(log, { payloadBytes: 39 });
}

function counts(fixture: WalFixture): number[] {
  return [...fixture.wal.partitions()].map((log) => fixture.offsets(log).length);
}

/** Expects no rejections or faults, and `count` batches in every partition, now and after a restart. */
function expectAll(fixture: WalFixture, count: number): void {
  const everywhere = Array.from({ length: PARTITIONS }, () => count);
  expect(fixture.outcomes.calls.filter(([, error]) => error !== null)).toEqual([]);
  expect([fixture.failures, fixture.faults, fixture.wal.diskFull]).toEqual([[], [], false]);
  expect(counts(fixture)).toEqual(everywhere);
  fixture.cutPower(count);
  expect(counts(fixture)).toEqual(everywhere);
}

describe("more partitions than files that may be open", () => {
  test("are written, read, truncated and recovered within the limit", () => {
    const fixture = manyPartitions(12);
    const { disk } = fixture;
    const open = disk.open.bind(disk);
    let mostOpen = 0;
    disk.open = (path, mode) => {
      const file = open(path, mode);
      mostOpen = Math.max(mostOpen, disk.openFiles);
      return file;
    };
    for (let round = 1; round <= 5; round++) {
      appendToAll(fixture);
      expect(counts(fixture)).toEqual(Array.from({ length: PARTITIONS }, () => round));
      fixture.scheduler.advance(500);
    }
    // Data after a checkpoint is truncated and rewritten at startup.
    fixture.checkpoint();
    appendToAll(fixture);
    fixture.scheduler.advance(500);
    fixture.kill();
    for (const log of fixture.wal.partitions()) log.truncateTo(5, fixture.outcomes.done("truncate"));
    fixture.scheduler.advance(1000);
    expectAll(fixture, 5);
    // Plus the journal's files and auxiliary files.
    expect(mostOpen).toBeLessThanOrEqual(12 + 10);
  });
});

describe("a process that temporarily cannot open files", () => {
  test("rejects appends beyond awaitingFilesBytes", () => {
    const fixture = manyPartitions(12, { awaitingFilesBytes: 1000 });
    fixture.disk.plant({ on: "open", code: "EMFILE" });
    appendToAll(fixture);
    fixture.scheduler.advance(1000);
    expect(() => appendToAll(fixture)).toThrow(expect.objectContaining({ code: "overloaded" }));
  });

  test.each(["EMFILE", "ENFILE"] as const)("accepts records, takes no log offline, and loses nothing (%s)", (code) => {
    const fixture = manyPartitions(12);
    appendToAll(fixture);
    fixture.scheduler.advance(1000);
    const lifts = (["open", "create", "syncFolder"] as const).map((on) => fixture.disk.plant({ on, code }));
    for (let round = 0; round < 3; round++) {
      appendToAll(fixture);
      fixture.scheduler.advance(1000);
    }
    fixture.wal.checkpoint(() => {});
    fixture.scheduler.advance(5000);
    expect([fixture.failures, fixture.faults, fixture.wal.diskFull]).toEqual([[], [], false]);
    for (const lift of lifts) lift();
    fixture.scheduler.advance(5000);
    appendToAll(fixture);
    fixture.scheduler.advance(1000);
    expectAll(fixture, 5);
  });
});
