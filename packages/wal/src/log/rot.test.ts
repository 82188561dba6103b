import { describe, expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";

/** Position of the last byte of the eight-byte base offset. */
const OFFSET_AT = 7;
const EPOCH_AT = 15;
const LAST_OFFSET_DELTA_AT = 26;
const MAX_TIMESTAMP_AT = 42;

/** Three 81-byte batches with epochs 1, 1 and 2, written before a restart. */
function threeBatches(): WalFixture {
  const fixture = new WalFixture();
  const log = fixture.create();
  fixture.append(log, { leaderEpoch: 1, maxTimestamp: 10 });
  fixture.append(log, { leaderEpoch: 1, maxTimestamp: 30 });
  fixture.append(log, { leaderEpoch: 2, maxTimestamp: 50 });
  fixture.settle();
  fixture.close();
  fixture.open();
  return fixture;
}

describe("bit rot in a header", () => {
  test.each([0, 1, 2])("in the unchecksummed leader epoch of batch %i is detected on read", (batch) => {
    const fixture = threeBatches();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, batch * 81 + EPOCH_AT, 0x01);
    expect(() => fixture.offsets(fixture.log())).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: batch * 81 }),
    );
    expect(fixture.log().state).toBe("quarantined");
  });

  test("in a segment's unchecksummed first offset is detected even if the batch covers the requested offset", () => {
    const fixture = new WalFixture({ options: { log: { segmentBytesMax: 100 } } });
    const log = fixture.create();
    fixture.append(log, { records: 5 }, { records: 4 });
    fixture.settle();
    fixture.close();
    fixture.open();
    const file = fixture.file(segmentFile(5));
    // The batch now claims offsets 4 to 7 instead of 5 to 8.
    fixture.disk.rot(file, OFFSET_AT, 0x01);
    expect(() => fixture.log().read({ offset: 5, bytesMax: 1000 })).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: 0 }),
    );
  });

  test("in the offset of the batch at a read hint is detected even if it covers the requested offset", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { records: 5 }, { records: 4 });
    fixture.settle();
    fixture.close();
    fixture.open();
    expect(fixture.log().read({ offset: 0, bytesMax: 1 }).length).toBe(81);
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 81 + OFFSET_AT, 0x01);
    expect(() => fixture.log().read({ offset: 5, bytesMax: 1000 })).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: 81 }),
    );
  });

  test("in a batch's offset is detected by a timestamp lookup", () => {
    const fixture = threeBatches();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 81 + OFFSET_AT, 0x08);
    expect(() => fixture.log().offsetForTimestamp(25)).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: 81 }),
    );
  });

  test("in a last offset that seems to pass the end is not mistaken for an empty read", () => {
    const fixture = threeBatches();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 81 + LAST_OFFSET_DELTA_AT, 0x40);
    const corruption = expect.objectContaining({ code: "partitionQuarantined", file, position: 81 });
    expect(() => fixture.log().read({ offset: 1, bytesMax: 1 })).toThrow(corruption);
  });

  test("in a last offset does not make a truncation remove too much", () => {
    const fixture = threeBatches();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, LAST_OFFSET_DELTA_AT, 0x01);
    fixture.log().truncateTo(1, fixture.outcomes.done("truncate"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("truncate")).toMatchObject({ code: "partitionQuarantined", file, position: 0 });
  });

  test("the epoch of the batch that contains the log start is still known", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, { leaderEpoch: 1, records: 4 }, { leaderEpoch: 3, records: 2 });
    log.deleteBefore(2, fixture.outcomes.done("start"));
    fixture.settle();
    fixture.close();
    fixture.open();
    expect(fixture.offsets(fixture.log())).toEqual([0, 4]);
  });

  test.each([
    ["makes a batch seem later", 0, 0x40, 60],
    ["makes a batch seem earlier", 1, 0x10, 25],
  ])("in a timestamp that %s is detected by a timestamp lookup", (_what, batch, mask, time) => {
    const fixture = threeBatches();
    expect(fixture.log().offsetForTimestamp(25)?.baseOffset).toBe(1);
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, batch * 81 + MAX_TIMESTAMP_AT, mask);
    expect(() => fixture.log().offsetForTimestamp(Math.min(time, 50))).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: batch * 81 }),
    );
  });

  test("in an indexed timestamp is not mistaken for index corruption", () => {
    const fixture = new WalFixture({ options: { log: { segmentBytesMax: 10_000, indexIntervalBytes: 60 } } });
    const log = fixture.create();
    // One timestamp is out of order, so an index rebuilt from the headers alone would skip the corruption.
    for (const maxTimestamp of [10, 20, 15, 40]) fixture.append(log, { maxTimestamp });
    fixture.settle();
    fixture.close();
    fixture.open();
    expect(fixture.disk.contents(fixture.file(segmentFile(0, "timeindex"))).length).toBeGreaterThan(0);
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 81 + MAX_TIMESTAMP_AT, 0x10);
    expect(() => fixture.log().offsetForTimestamp(30)).toThrow(
      expect.objectContaining({ code: "partitionQuarantined", file, position: 81 }),
    );
  });

  test("in a timestamp before a truncation point does not change the age of the remaining batches", () => {
    const fixture = threeBatches();
    const file = fixture.file(segmentFile(0));
    fixture.disk.rot(file, 81 + MAX_TIMESTAMP_AT, 0x40);
    fixture.log().truncateTo(2, fixture.outcomes.done("truncate"));
    fixture.settle();
    expect(fixture.log().fault).toMatchObject({ code: "partitionQuarantined", file, position: 81 });
  });
});

test("no flipped bit in the time index changes the result of a search", () => {
  const timestamps = [0, 1, 2, 30, 30, 35, 30, 30, 40, 40, 45, 40];
  const firstAt = (wanted: number) => timestamps.findIndex((timestamp) => timestamp >= wanted);
  const stored = (indexIntervalBytes: number) => {
    const fixture = new WalFixture({ options: { log: { indexIntervalBytes, segmentBytesMax: 10_000 } } });
    const log = fixture.create();
    for (const maxTimestamp of timestamps) fixture.append(log, { maxTimestamp });
    fixture.settle();
    fixture.close();
    return fixture;
  };
  for (const interval of [1, 200]) {
    // The last bytes of the timestamp and of the offset of each entry.
    for (const position of [0, 1, 2, 3].flatMap((entry) => [12 * entry + 7, 12 * entry + 11])) {
      for (const mask of [1, 2, 4, 8]) {
        const fixture = stored(interval);
        const file = fixture.file(segmentFile(0)).replace(/log$/, "timeindex");
        if (position >= fixture.disk.open(file, "read").size()) continue;
        fixture.disk.rot(file, position, mask);
        fixture.open();
        for (const wanted of [33, 42, 31, 36, 3]) {
          const found = fixture.log().offsetForTimestamp(wanted)?.baseOffset;
          expect(found, `byte ${position}, mask ${mask}, time ${wanted}`).toBe(firstAt(wanted));
        }
      }
    }
  }
});
