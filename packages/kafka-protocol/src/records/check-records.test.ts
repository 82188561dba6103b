import { runs } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { BATCH_HEADER_BYTES, readBatchHeader } from "./batch-header.ts";
import {
  checkBatchRecords,
  checkRecords,
  type RecordRules,
  RecordsCheck,
  reportFromSummary,
  summarizeBatchRecords,
} from "./check-records.ts";
import { encodeBatch, type RecordInput } from "./encode-batch.ts";
import { type DecodedRecord, decodeRecords } from "./record.ts";

const ANY: RecordRules = { timestampMin: -Infinity, timestampMax: Infinity, keysNeeded: false };

function check(batch: Uint8Array, rules = ANY) {
  const read = readBatchHeader(batch);
  if (!read.ok) throw new Error(read.problem);
  return checkRecords(batch.subarray(BATCH_HEADER_BYTES), read.header, rules);
}

function decoded(batch: Uint8Array): readonly DecodedRecord[] | null {
  try {
    return decodeRecords(batch);
  } catch {
    return null;
  }
}

const bytes = fc.option(fc.oneof(fc.uint8Array({ maxLength: 40 }), fc.constant(new Uint8Array(9000))));
const record: fc.Arbitrary<RecordInput> = fc.record({
  timestamp: fc.oneof(fc.integer({ min: 0, max: 20_000 }), fc.integer({ min: -1, max: 2 ** 50 })),
  key: bytes,
  value: bytes,
  headers: fc.oneof(
    { weight: 3, arbitrary: fc.constant([]) },
    { weight: 1, arbitrary: fc.array(fc.record({ key: fc.string({ maxLength: 9 }), value: bytes }), { maxLength: 3 }) },
  ),
});

describe("checkRecords", () => {
  it("finds the max timestamp of any encodable batch", () => {
    fc.assert(
      fc.property(fc.array(record, { minLength: 1, maxLength: 20 }), (records) => {
        const maxTimestamp = Math.max(...records.map(({ timestamp }) => timestamp));
        expect(check(encodeBatch({ records }))).toEqual({ ok: true, maxTimestamp });
      }),
    );
  });

  it("accepts batches with enough records to need multi-byte varints", () => {
    const records = Array.from({ length: 70_000 }, (_, index) => ({ timestamp: index, key: null, value: null }));
    expect(check(encodeBatch({ records }))).toEqual({ ok: true, maxTimestamp: 69_999 });
  });

  it("gives the same result when run incrementally", () => {
    fc.assert(
      fc.property(
        fc.array(record, { minLength: 1, maxLength: 30 }),
        fc.integer({ min: 1, max: 9 }),
        (records, count) => {
          const batch = encodeBatch({ records });
          const read = readBatchHeader(batch);
          if (!read.ok) throw new Error(read.problem);
          const rules = { timestampMin: 100, timestampMax: 2 ** 45, keysNeeded: true };
          const slow = new RecordsCheck(batch, read.header, rules);
          let report = slow.next(count);
          for (let steps = 1; report === null; steps++) {
            expect(steps).toBeLessThan(records.length);
            report = slow.next(count);
          }
          expect(report).toEqual(check(batch, rules));
        },
      ),
    );
  });

  it("lists the first 1,000 invalid records and counts all of them", () => {
    const records = Array.from({ length: 5000 }, () => ({ timestamp: 1, key: null, value: null }));
    const report = check(encodeBatch({ records }), { ...ANY, keysNeeded: true });
    expect(report).toMatchObject({ kind: "faults", count: 5000 });
    expect(!report.ok && report.kind === "faults" && report.faults).toHaveLength(1000);
  });

  it("rejects a record with too many headers", () => {
    const headers = Array.from({ length: 100_001 }, () => ({ key: "", value: null }));
    const message = "it has 100001 headers, but the limit is 100000";
    expect(check(encodeBatch({ records: [{ timestamp: 1, key: null, value: null, headers }] }))).toMatchObject({
      message,
    });
  });

  it("accepts mutated bytes exactly if they decode and have consecutive offsets", () => {
    const changes = fc.array(fc.tuple(fc.nat(), fc.oneof(fc.nat(255), fc.constantFrom(0, 1, 2, 127, 128))), {
      maxLength: 3,
    });
    let passed = 0;
    fc.assert(
      fc.property(fc.array(record, { minLength: 1, maxLength: 4 }), changes, fc.nat(3), (records, edits, cut) => {
        const whole = encodeBatch({ records });
        for (const [at, byte] of edits) {
          whole[BATCH_HEADER_BYTES + (at % Math.min(60, whole.length - BATCH_HEADER_BYTES))] = byte;
        }
        const batch = whole.subarray(0, whole.length - cut);
        new DataView(batch.buffer).setInt32(8, batch.length - 12);
        const found = decoded(batch);
        const isValid = found?.every(({ offset }, index) => offset === index) ?? false;
        if (isValid) passed++;
        expect(check(batch).ok).toBe(isValid);
      }),
      { numRuns: runs(3000) },
    );
    expect(passed).toBeGreaterThan(100);
  });

  it("reports which records violate a rule, and why", () => {
    const records = [500, 1500, -1, 2500].map((timestamp) => ({ timestamp, key: null, value: null }));
    const batch = encodeBatch({ records });
    expect(check(batch, { ...ANY, timestampMin: 1000, timestampMax: 2000 })).toEqual({
      ok: false,
      kind: "faults",
      count: 2,
      faults: [
        { index: 0, kind: "timestamp", message: "timestamp 500 is out of range: it must be at least 1000" },
        { index: 3, kind: "timestamp", message: "timestamp 2500 is out of range: it must be at most 2000" },
      ],
    });
    const keyed = encodeBatch({ records: [{ timestamp: 1, key: Uint8Array.of(1), value: null }, ...records] });
    const report = check(keyed, { ...ANY, keysNeeded: true });
    expect(report).toMatchObject({ kind: "faults", faults: [1, 2, 3, 4].map((index) => ({ index, kind: "key" })) });
  });

  it("reads extreme timestamps and rejects them only if the rules require it", () => {
    const batch = encodeBatch({ records: [{ timestamp: 1_766_000_000_000_000_000, key: null, value: null }] });
    expect(check(batch)).toEqual({ ok: true, maxTimestamp: 1_766_000_000_000_000_000 });
    expect(check(batch, { ...ANY, timestampMax: 2 ** 45 })).toMatchObject({ kind: "faults" });
  });
});

describe("checkBatchRecords", () => {
  const records = [{ timestamp: 7, key: null, value: new Uint8Array(100) }];
  const compressed = encodeBatch({
    records,
    compression: { codec: "gzip", with: { compress: (_, plain) => plain.slice().reverse(), decompress: reversed } },
  });
  const read = readBatchHeader(compressed);
  if (!read.ok) throw new Error(read.problem);

  function reversed(_codec: string, packed: Uint8Array, bytesMax: number): Uint8Array {
    if (packed.length > bytesMax) throw new RangeError("too much");
    if (packed[0] === 255) throw new Error("no sense");
    return packed.slice().reverse();
  }

  it("decompresses what is compressed", () => {
    const decompression = { with: { decompress: reversed }, bytesMax: 1000 };
    expect(checkBatchRecords(compressed, read.header, ANY, decompression)).toEqual({ ok: true, maxTimestamp: 7 });
  });

  it("prefers transient decompression, and reports its errors alike", () => {
    const codecs = { decompress: () => expect.unreachable(), decompressTransient: reversed };
    const check = (bytesMax: number) => checkBatchRecords(compressed, read.header, ANY, { with: codecs, bytesMax });
    expect(check(1000)).toEqual({ ok: true, maxTimestamp: 7 });
    expect(check(10)).toMatchObject({ ok: false, kind: "tooLarge" });
  });

  it("reports why decompression failed", () => {
    const decompression = { with: { decompress: reversed }, bytesMax: 10 };
    const report = checkBatchRecords(compressed, read.header, ANY, decompression);
    expect(report).toEqual({ ok: false, kind: "tooLarge", message: "the decompressed records exceed 10 bytes" });
    const corrupted = compressed.slice();
    corrupted[BATCH_HEADER_BYTES] = 255;
    expect(checkBatchRecords(corrupted, read.header, ANY, { ...decompression, bytesMax: 1000 })).toEqual({
      ok: false,
      kind: "broken",
      index: -1,
      message: "the compressed records cannot be read: gzip failed: no sense",
    });
  });

  it("rejects LZ4 frames whose blocks depend on each other", () => {
    const decompression = { with: { decompress: reversed }, bytesMax: 1000 };
    const frame = (flags: number) => {
      const batch = compressed.slice();
      batch[BATCH_HEADER_BYTES + 4] = flags;
      return checkBatchRecords(batch, { ...read.header, attributes: 3 }, ANY, decompression);
    };
    expect(frame(0x40)).toMatchObject({ kind: "broken", message: expect.stringContaining("depend on each other") });
    expect(JSON.stringify(frame(0x60))).not.toContain("depend");
  });
});

it("a summary proves exactly the reports that a full check gives for valid records", () => {
  const limit = fc.integer({ min: 0, max: 20_000 });
  const anyRules = fc.record({
    timestampMin: fc.oneof(fc.constant(-Infinity), limit),
    timestampMax: fc.oneof(fc.constant(Infinity), limit),
    keysNeeded: fc.boolean(),
  });
  const decompression = { with: { decompress: () => new Uint8Array() }, bytesMax: 0 };
  fc.assert(
    fc.property(fc.array(record, { minLength: 1, maxLength: 4 }), anyRules, (records, rules) => {
      const batch = encodeBatch({ records });
      const read = readBatchHeader(batch);
      if (!read.ok) throw new Error(read.problem);
      const summary = summarizeBatchRecords(batch, read.header, [], decompression)!;
      const full = check(batch, rules);
      // A record without a timestamp passes the full check, but lies outside the range.
      const isProven = full.ok && summary.minTimestamp >= rules.timestampMin;
      expect(reportFromSummary(summary, rules)).toEqual(isProven ? full : null);
      expect(reportFromSummary(summary, { ...rules, schemaIds: { key: true, value: true } as never })).toBeNull();
    }),
  );
});
