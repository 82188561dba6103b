import { describe, expect, test } from "vitest";
import { WalFixture } from "../test/wal-fixture.ts";
import { SMALL } from "../test/wal-rig.ts";
import type { WalError } from "./errors.ts";

/** Ten readable batches on a disk with no free space, even for overwrites. */
function fullFixture(): WalFixture {
  const fixture = new WalFixture({ options: { ...SMALL, checkpointIntervalMs: 1_000_000 } });
  const log = fixture.create();
  for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 39 });
  fixture.settle();
  fixture.disk.copiesOnWrite = true;
  fixture.disk.capacityBytes = fixture.disk.usedBytes;
  return fixture;
}

/** Appends until rejected, and returns the number of accepted appends. */
function fill(fixture: WalFixture): number {
  for (let count = 0; count < 1000; count++) {
    try {
      fixture.append(fixture.log(), { payloadBytes: 39 });
    } catch (error) {
      expect((error as WalError).code).toBe("diskFull");
      return count;
    }
    fixture.scheduler.advance(1);
  }
  throw new Error("appends were never rejected");
}

describe("a full copy-on-write disk", () => {
  test("rejects appends, serves reads, and resumes when space is available", () => {
    const fixture = fullFixture();
    const accepted = fill(fixture);
    fixture.scheduler.advance(5000);
    expect([fixture.failures, fixture.faults]).toEqual([[], []]);
    expect(fixture.offsets(fixture.log()).slice(0, 10)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
    fixture.scheduler.advance(2000);
    fixture.append(fixture.log(), { payloadBytes: 39 });
    fixture.settle();
    expect(fixture.outcomes.calls.filter(([, error]) => error !== null)).toEqual([]);
    expect(fixture.offsets(fixture.log())).toHaveLength(10 + accepted + 1);
    fixture.cutPower(1);
    expect(fixture.offsets(fixture.log())).toHaveLength(10 + accepted + 1);
  });

  test("allows deleting records to free space", () => {
    const fixture = fullFixture();
    fixture.wal.checkpoint(() => {});
    fixture.scheduler.advance(2000);
    fixture.log().deleteBefore(10, fixture.outcomes.done("deleteBefore"));
    fixture.scheduler.advance(2000);
    expect(fixture.outcomes.errorOf("deleteBefore")).toBeNull();
    expect(fixture.log().segments()).toHaveLength(1);
  });

  test("does not prevent startup after a kill or a power failure", () => {
    for (let seed = 0; seed < 20; seed++) {
      const fixture = fullFixture();
      if (seed === 0) fixture.kill();
      else fixture.cutPower(seed);
      expect([fixture.log().state, fixture.offsets(fixture.log()).length]).toEqual(["online", 10]);
      fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
      fixture.scheduler.advance(2000);
      fixture.append(fixture.log(), { payloadBytes: 39 });
      fixture.settle();
      expect(fixture.offsets(fixture.log())).toHaveLength(11);
    }
  });
});
