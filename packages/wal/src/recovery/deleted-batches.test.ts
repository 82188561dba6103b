/** @module-tag long */

import { describe, expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL } from "../../test/wal-rig.ts";

const BATCH_BYTES = 81;
/** A byte of the offset, length, leader epoch, magic, checksum, last offset delta, maximum timestamp and records. */
const FIELDS = [7, 11, 15, 16, 20, 26, 42, 70];
const LIVE = [12, 14, 16, 18];

/** Ten batches of two records. The first six are deleted. */
function trimmed(logStartOffset: number, indexIntervalBytes = 150) {
  const fixture = new WalFixture({ options: { ...SMALL, log: { segmentBytesMax: 1e6, indexIntervalBytes } } });
  const log = fixture.create();
  for (let count = 0; count < 10; count++) append(fixture);
  log.deleteBefore(logStartOffset, () => {});
  fixture.settle();
  fixture.checkpoint();
  return fixture;
}

function append(fixture: WalFixture): void {
  const log = fixture.log();
  fixture.append(log, { payloadBytes: 20, records: 2, maxTimestamp: 1000 + log.logEndOffset });
  fixture.settle();
}

/** Kills the process, corrupts a byte of a batch, and recovers. */
function recover(fixture: WalFixture, { batch = 0, at = 0, bit = 1, hasIndexes = true }): void {
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  const path = fixture.file(segmentFile(0));
  const contents = fixture.disk.contents(path);
  const position = batch * BATCH_BYTES + at;
  fixture.disk.place(path, contents.with(position, contents[position]! ^ bit));
  if (!hasIndexes) for (const kind of ["index", "timeindex"]) fixture.disk.remove(fixture.file(segmentFile(0, kind)));
  fixture.open();
}

/** Checks a corruption of every field of every deleted batch. */
function forEachCorruption(check: (corruption: Parameters<typeof recover>[1], name: string) => void): void {
  for (let batch = 0; batch < 6; batch++) {
    for (const at of FIELDS) {
      for (const bit of [1, 16]) {
        for (const hasIndexes of [true, false]) {
          const corruption = { batch, at, bit, hasIndexes };
          check(corruption, JSON.stringify(corruption));
        }
      }
    }
  }
}

describe.each([12, 13])("corruption below the log start offset %i", (logStartOffset) => {
  test("does not affect crash recovery or reads", () => {
    forEachCorruption((corruption, name) => {
      const fixture = trimmed(logStartOffset);
      append(fixture);
      recover(fixture, corruption);
      expect(fixture.offsets(fixture.log()), name).toEqual([...LIVE, 20]);
    });
  });

  test("does not affect a search by timestamp", () => {
    forEachCorruption((corruption, name) => {
      const fixture = trimmed(logStartOffset);
      recover(fixture, corruption);
      const found = [1005, 1011, 1015].map((timestamp) => fixture.log().offsetForTimestamp(timestamp)?.baseOffset);
      expect(found, name).toEqual([12, 12, 16]);
    });
  });

  test.each(logStartOffset === 12 ? [12, 14] : [14])("does not affect a truncation to %i", (offset) => {
    forEachCorruption((corruption, name) => {
      const fixture = trimmed(logStartOffset);
      recover(fixture, corruption);
      fixture.log().truncateTo(offset, () => {});
      append(fixture);
      fixture.kill();
      expect(fixture.log().state, name).toBe("online");
      expect(fixture.offsets(fixture.log()).at(-1), name).toBe(offset);
    });
  });

  test("does not affect the recovery of a truncation that has reached the file", () => {
    forEachCorruption((corruption, name) => {
      const fixture = trimmed(logStartOffset, 4096);
      fixture.log().truncateTo(14, () => {});
      fixture.settle();
      recover(fixture, corruption);
      expect(fixture.offsets(fixture.log()), name).toEqual([12]);
    });
  });

  test("does not hide the batches of a retained copy", () => {
    forEachCorruption((corruption, name) => {
      const fixture = trimmed(logStartOffset);
      recover(fixture, corruption);
      fixture.log().retained!.retain();
      fixture.log().resetTo(0, () => {});
      fixture.settle();
      const [copy] = fixture.log().retained!.copies;
      const sizes = [16, 12].map((offset) => copy!.read(offset).length / BATCH_BYTES);
      expect([copy!.findStart(), ...sizes], name).toEqual([12, 2, 4]);
    });
  });

  test.each(FIELDS)("is told apart from a corrupt byte %i of the first remaining batch", (at) => {
    const fixture = trimmed(logStartOffset);
    append(fixture);
    recover(fixture, { batch: 6, at });
    expect(() => fixture.offsets(fixture.log())).toThrow(expect.objectContaining({ code: "partitionQuarantined" }));
  });
});
