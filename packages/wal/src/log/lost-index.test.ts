import { describe, expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";

const NOTHING = new Uint8Array(0);

/** A log with a batch of 81 bytes for each timestamp, and an index entry for each but the first. */
function logOf(timestamps: readonly number[]): WalFixture {
  const fixture = new WalFixture({ options: { log: { segmentBytesMax: 1_000_000, indexIntervalBytes: 60 } } });
  fixture.create();
  for (const maxTimestamp of timestamps) fixture.append(fixture.log(), { maxTimestamp });
  fixture.settle();
  fixture.checkpoint();
  return fixture;
}

/** Simulates a power failure that loses the indexes, which are never synced, and keeps checkpointed data. */
function losePowerAnd(fixture: WalFixture, ...indexes: readonly string[]): void {
  fixture.scheduler.clear();
  fixture.disk.restart(1, "everything");
  for (const kind of indexes) fixture.disk.place(fixture.file(segmentFile(0, kind)), NOTHING);
  fixture.open();
}

const sizeOf = (fixture: WalFixture, kind: string) => fixture.disk.contents(fixture.file(segmentFile(0, kind))).length;

describe("a time index lost in a power failure", () => {
  test("does not make a log seem older than it is", () => {
    const fixture = logOf([10, 99, 20, 30]);
    fixture.append(fixture.log(), { maxTimestamp: 40 });
    fixture.settle();
    losePowerAnd(fixture, "timeindex");
    expect(fixture.log().segments()).toMatchObject([{ endOffset: 5, maxTimestamp: 99 }]);
    expect(fixture.log().offsetForTimestamp(50)?.baseOffset).toBe(1);
  });

  test("does not make it seem older after its latest batch is truncated", () => {
    const fixture = logOf([10, 60, 20, 30, 99]);
    losePowerAnd(fixture, "timeindex");
    fixture.log().truncateTo(4, fixture.outcomes.done("truncate"));
    fixture.settle();
    expect(fixture.log().segments()).toMatchObject([{ endOffset: 4, maxTimestamp: 60 }]);
  });

  test("is rebuilt when a timestamp lookup has to scan far", () => {
    const fixture = logOf(Array.from({ length: 100 }, (_, at) => at));
    const sizeBytes = sizeOf(fixture, "timeindex");
    losePowerAnd(fixture, "timeindex");
    expect(fixture.log().offsetForTimestamp(10)?.baseOffset).toBe(10);
    expect(sizeOf(fixture, "timeindex")).toBe(0);
    expect(fixture.log().offsetForTimestamp(90)?.baseOffset).toBe(90);
    expect(sizeOf(fixture, "timeindex")).toBe(sizeBytes);
  });
});

describe("an offset index lost in a power failure", () => {
  test("is rebuilt when a lookup has to scan far", () => {
    const fixture = logOf(Array.from({ length: 100 }, (_, at) => at));
    const sizeBytes = sizeOf(fixture, "index");
    losePowerAnd(fixture, "index");
    fixture.log().read({ offset: 10, bytesMax: 1 });
    expect(sizeOf(fixture, "index")).toBe(0);
    fixture.log().read({ offset: 90, bytesMax: 1 });
    expect(sizeOf(fixture, "index")).toBe(sizeBytes);
  });

  test("is rebuilt from its last entry, not from the start of the segment", () => {
    const fixture = logOf(Array.from({ length: 200 }, (_, at) => at));
    const path = fixture.file(segmentFile(0, "index"));
    const whole = fixture.disk.contents(path);
    losePowerAnd(fixture);
    fixture.disk.place(path, whole.subarray(0, 100 * 8));
    // Corrupt this batch, so that reading it would fail.
    fixture.disk.rot(fixture.file(segmentFile(0)), 50 * 81 + 70);
    fixture.log().read({ offset: 190, bytesMax: 1 });
    expect(fixture.disk.contents(path)).toEqual(whole);
    expect(fixture.log().state).toBe("online");
  });
});
