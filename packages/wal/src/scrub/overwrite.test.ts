/** @module-tag long */

import { describe, expect, test } from "vitest";
import { emptyBatch } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import type { LogCorruption, LogVerdict } from "./log-scan.ts";
import type { ScanPosition } from "./next-batch.ts";

const BATCH_BYTES = 81;
const OFFSETS = Array.from({ length: 12 }, (_, offset) => offset);

/** Twelve batches in the active segment, with an index entry for every other one. */
function setup() {
  const suspects: ScanPosition[] = [];
  const fixture = new WalFixture({
    options: { log: { segmentBytesMax: 10_000, indexIntervalBytes: 100 } },
    onCorruptRead: (_, location) => suspects.push(location),
  });
  const log = fixture.create();
  for (const at of OFFSETS) fixture.append(log, { leaderEpoch: at < 5 ? 1 : 2, maxTimestamp: 10 * at });
  fixture.settle();
  fixture.checkpoint();
  const file = fixture.file(segmentFile(0));
  const intact = fixture.disk.contents(file).slice();
  const scan = (suspect: ScanPosition): LogVerdict => {
    const steps = fixture.wal.scrubber.scrubSuspect(log, suspect, { stepBytes: 100 });
    return finishScan(steps, () => fixture.settle());
  };
  const isReadable = (offset: number): boolean => {
    try {
      const bytes = log.read({ offset, bytesMax: 1 });
      expect(bytes).toEqual(intact.subarray(offset * BATCH_BYTES, (offset + 1) * BATCH_BYTES));
      return true;
    } catch (error) {
      expect(error).toMatchObject({ code: "corruptBatch", retriable: true, file });
      return false;
    }
  };
  /** Reads the offset, and measures what the read has met. */
  const find = (offset: number): LogCorruption => {
    expect(isReadable(offset)).toBe(false);
    return scan(suspects.at(-1)!) as LogCorruption;
  };
  const copyOf = ({ position, endPosition }: LogCorruption) => intact.slice(position, endPosition);
  return { fixture, log, file, intact, scan, isReadable, find, copyOf };
}

describe("a corrupt batch", () => {
  test.each([0, 4, 5, 11])(
    "at offset %i affects no other batch and is repaired, whichever byte is corrupt",
    (offset) => {
      const { fixture, log, file, intact, scan, isReadable, find, copyOf } = setup();
      for (let at = 0; at < BATCH_BYTES; at++) {
        fixture.disk.rot(file, offset * BATCH_BYTES + at, at % 2 === 0 ? 0x01 : 0x80);
        const found = find(offset);
        expect(found, `byte ${at}`).toMatchObject({ offset, endOffset: offset + 1, position: offset * BATCH_BYTES });
        expect(OFFSETS.toReversed().filter((each) => !isReadable(each))).toEqual([offset]);
        expect(found.overwrite(copyOf(found), (error) => expect(error).toBeNull())).toBe(true);
        fixture.settle();
        expect([scan(found), found.isCurrent(), log.state]).toEqual(["intact", false, "online"]);
        expect(log.offsetForTimestamp(10 * offset)?.baseOffset).toBe(offset);
      }
      fixture.cutPower(1);
      expect(fixture.disk.contents(file)).toEqual(intact);
    },
  );

  test("ends a read that starts before it, and does not stop appends", () => {
    const { fixture, log, file, isReadable } = setup();
    fixture.disk.rot(file, 3 * BATCH_BYTES + 70);
    expect(log.read({ offset: 0, bytesMax: 10_000 })).toHaveLength(3 * BATCH_BYTES);
    expect(isReadable(3)).toBe(false);
    fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    expect(log.read({ offset: 12, bytesMax: 1 })).toHaveLength(BATCH_BYTES);
  });

  test("whose header claims the next offsets does not mislead a prefetch", () => {
    const { fixture, log, file, find } = setup();
    // The last byte of the offset delta.
    fixture.disk.rot(file, 4 * BATCH_BYTES + 26, 0x10);
    find(4);
    const range = { offset: 5, bytesMax: 1 };
    const sizes: number[] = [];
    log.readAhead(range, (loaded) => sizes.push(log.read({ ...range, loaded: loaded! }).length));
    fixture.settle();
    expect(sizes).toEqual([BATCH_BYTES]);
  });

  test("has a copy in the journal until the next checkpoint", () => {
    const { fixture, log, file, scan } = setup();
    for (const _ of [12, 13, 14]) fixture.append(log, { leaderEpoch: 2 });
    fixture.settle();
    const intact = log.read({ offset: 13, bytesMax: 2 * BATCH_BYTES });
    const range = { offset: 13, endOffset: 15, position: 13 * BATCH_BYTES, endPosition: 15 * BATCH_BYTES };
    expect(fixture.wal.scrubber.journaledCopy(log, range)).toEqual(intact);
    fixture.checkpoint();
    fixture.disk.rot(file, range.position + 70);
    expect(fixture.wal.scrubber.journaledCopy(log, scan(range) as LogCorruption)).toBeNull();
  });

  test("extends over a zeroed block", () => {
    const { fixture, file, intact, isReadable, find } = setup();
    for (let at = 3 * BATCH_BYTES + 40; at < 6 * BATCH_BYTES + 30; at++) {
      if (intact[at] !== 0) fixture.disk.rot(file, at, intact[at]);
    }
    expect(find(5)).toMatchObject({ offset: 3, endOffset: 7 });
    expect(OFFSETS.filter((offset) => !isReadable(offset))).toEqual([3, 4, 5, 6]);
  });

  test("does not extend over an intact batch that a corrupt header follows", () => {
    const { fixture, file, find } = setup();
    fixture.disk.rot(file, 3 * BATCH_BYTES + 70);
    fixture.disk.rot(file, 5 * BATCH_BYTES + 7);
    expect(find(3)).toMatchObject({ offset: 3, endOffset: 4 });
  });

  test("with a wrong length is not read in that length again once it is known", () => {
    const { fixture, log, file, find } = setup();
    fixture.disk.rot(file, BATCH_BYTES + 10, 0x02);
    find(1);
    const range = { offset: 1, bytesMax: 1 };
    const loaded: unknown[] = [];
    log.readAhead(range, (part) => loaded.push(part));
    fixture.settle();
    expect(loaded).toEqual([null]);
    expect(() => log.readInto(range, new Uint8Array(BATCH_BYTES))).toThrow(/length/);
  });

  test("is not overwritten with anything but an intact copy", () => {
    const { fixture, file, intact, find, copyOf } = setup();
    fixture.disk.rot(file, 5 * BATCH_BYTES + 70);
    const found = find(5);
    const changed = (at: number) => copyOf(found).map((byte, index) => (index === at ? byte ^ 1 : byte));
    const compacted = emptyBatch({ baseOffset: 5, lastOffset: 5, leaderEpoch: 2 });
    const [otherEpoch, corrupt, next] = [changed(15), changed(75), intact.slice(6 * BATCH_BYTES, 7 * BATCH_BYTES)];
    for (const batches of [compacted, otherEpoch, corrupt, next])
      expect(found.overwrite(batches, () => {})).toBe(false);
  });

  test("is not overwritten after its offsets were truncated", () => {
    const { fixture, log, file, find, copyOf } = setup();
    fixture.disk.rot(file, 5 * BATCH_BYTES + 70);
    const found = find(5);
    log.truncateTo(3, () => {});
    expect(found.overwrite(copyOf(found), () => {})).toBe(false);
    fixture.settle();
    expect(found.isCurrent()).toBe(false);
  });

  test("quarantines the log if the reader asks for that", () => {
    const { fixture, log, file } = setup();
    fixture.disk.rot(file, 70);
    expect(() => log.read({ offset: 0, bytesMax: 1, staysOnline: false })).toThrow(/checksum/);
    expect(log.state).toBe("quarantined");
  });
});
