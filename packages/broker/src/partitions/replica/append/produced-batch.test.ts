import {
  encodeBatch,
  errorCodes,
  type RecordInput,
  type RecordsReport,
  readBatchHeader,
  stampCrc,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import {
  acceptBatch,
  type BatchRules,
  type CheckedBatch,
  checkProducedBatch,
  frameProducedBatch,
} from "./produced-batch.ts";

const text = new TextEncoder();
const record: RecordInput = { timestamp: 1000, key: null, value: text.encode("value") };
const rules: BatchRules = { bytesMax: 1000, segmentBytesMax: 10_000, zstd: true, logAppendTime: false };

function rejection(bytes: Uint8Array | null, given: Partial<BatchRules> = {}): number {
  const framed = frameProducedBatch(bytes, { ...rules, ...given });
  return framed.kind === "refused" ? framed.error : errorCodes.NONE;
}

function accept(bytes: Uint8Array, report: RecordsReport, appendTimeMs: number | null = null): CheckedBatch {
  const framed = frameProducedBatch(bytes, rules);
  return framed.kind === "refused" ? framed : acceptBatch(framed, report, appendTimeMs);
}

/** A valid batch with some header bytes overwritten and its checksum recomputed. */
function tampered(changes: Record<number, number>): Uint8Array {
  const bytes = encodeBatch({ records: [record, record] });
  for (const [at, byte] of Object.entries(changes)) bytes[Number(at)] = byte;
  stampCrc(bytes, 0, bytes.length);
  return bytes;
}

describe("the frame of a produced batch", () => {
  it("gets a non-retriable error if there is no batch or more than one", () => {
    const bytes = encodeBatch({ records: [record] });
    const twice = Uint8Array.of(...bytes, ...bytes);
    for (const none of [null, new Uint8Array(0), bytes.subarray(0, 20), bytes.subarray(0, bytes.length - 1), twice]) {
      expect(rejection(none)).toBe(errorCodes.INVALID_RECORD);
    }
    for (const magic of [0, 1]) expect(rejection(tampered({ 16: magic }))).toBe(errorCodes.INVALID_RECORD);
  });

  it("gets a retriable error if it may have been corrupted in transit", () => {
    const corrupt = encodeBatch({ records: [record] });
    corrupt[corrupt.length - 1]! ^= 1;
    expect(rejection(corrupt)).toBe(errorCodes.CORRUPT_MESSAGE);
    expect(rejection(tampered({ 16: 3 }))).toBe(errorCodes.CORRUPT_MESSAGE);
    expect(rejection(tampered({ 8: 0xff }))).toBe(errorCodes.CORRUPT_MESSAGE);
  });

  it("is rejected if it exceeds the message or segment size", () => {
    const bytes = encodeBatch({ records: [record] });
    expect(rejection(bytes, { bytesMax: bytes.length - 1 })).toBe(errorCodes.MESSAGE_TOO_LARGE);
    expect(rejection(bytes, { segmentBytesMax: bytes.length - 1 })).toBe(errorCodes.RECORD_LIST_TOO_LARGE);
    expect(rejection(bytes, { bytesMax: bytes.length, segmentBytesMax: bytes.length })).toBe(errorCodes.NONE);
  });

  it("is rejected if it has attributes that clients may not set", () => {
    expect(rejection(encodeBatch({ records: [record], control: true }))).toBe(errorCodes.INVALID_RECORD);
    expect(rejection(encodeBatch({ records: [record], transactional: true }))).toBe(errorCodes.INVALID_RECORD);
    expect(rejection(tampered({ 26: 5 }))).toBe(errorCodes.INVALID_RECORD);
    expect(rejection(tampered({ 22: 7 }))).toBe(errorCodes.UNSUPPORTED_COMPRESSION_TYPE);
    const appended = encodeBatch({ records: [record], logAppendTimeMs: 1 });
    expect([rejection(appended), rejection(appended, { logAppendTime: true })]).toEqual([
      0,
      errorCodes.INVALID_TIMESTAMP,
    ]);
  });

  it("is rejected if its producer fields are invalid", () => {
    expect(rejection(encodeBatch({ records: [record], producerId: 5 }))).toBe(errorCodes.INVALID_RECORD);
    for (const producerId of [-2, 2 ** 53, 2 ** 63]) {
      const bytes = encodeBatch({ records: [record], producerId, producerEpoch: 0, baseSequence: 0 });
      expect(rejection(bytes)).toBe(errorCodes.INVALID_RECORD);
    }
  });

  it("is rejected if it uses zstd in a request version that predates it", () => {
    const zstd = tampered({ 22: 4 });
    expect(rejection(zstd, { zstd: false })).toBe(errorCodes.UNSUPPORTED_COMPRESSION_TYPE);
    expect(rejection(zstd)).toBe(errorCodes.NONE);
  });
});

describe("a batch whose records were read", () => {
  it("is accepted with the fields that the log needs", () => {
    for (const transactional of [false, true]) {
      const producer = { producerId: 9, producerEpoch: 1, baseSequence: 4 };
      const bytes = encodeBatch({ records: [record, record], ...producer, transactional });
      expect(accept(bytes, { ok: true, maxTimestamp: 1000 })).toEqual({
        kind: "accepted",
        appendTimeMs: -1,
        batch: { bytes, recordCount: 2, maxTimestamp: 1000, ...producer, isTransactional: transactional },
      });
    }
  });

  it("gets the maximum timestamp of its records in its header, overriding the producer's", () => {
    for (const maxTimestamp of [-1, 7, 9_000_000]) {
      const bytes = encodeBatch({ records: [record] });
      expect(accept(bytes, { ok: true, maxTimestamp })).toMatchObject({ kind: "accepted", batch: { maxTimestamp } });
      expect(readBatchHeader(bytes)).toMatchObject({ header: { maxTimestamp } });
      expect(verifyBatchCrc(bytes)).toBe(true);
    }
  });

  it("gets the append time only if the topic uses LogAppendTime", () => {
    const bytes = encodeBatch({ records: [record], logAppendTimeMs: 9 });
    expect(accept(bytes, { ok: true, maxTimestamp: 1000 })).toMatchObject({ appendTimeMs: -1 });
    expect(readBatchHeader(bytes)).toMatchObject({ header: { maxTimestamp: 1000, attributes: 0 } });
    const stamped = accept(bytes, { ok: true, maxTimestamp: 1000 }, 5000);
    expect(stamped).toMatchObject({ kind: "accepted", appendTimeMs: 5000, batch: { maxTimestamp: 5000 } });
    expect(readBatchHeader(bytes)).toMatchObject({ header: { maxTimestamp: 5000, attributes: 8 } });
    expect(verifyBatchCrc(bytes)).toBe(true);
  });

  it("is rejected with a list of the invalid records", () => {
    const bytes = encodeBatch({ records: [record] });
    const broken = accept(bytes, { ok: false, kind: "broken", index: 3, message: "no sense" });
    expect(broken).toMatchObject({ error: errorCodes.INVALID_RECORD, records: [{ index: 3, message: "no sense" }] });
    const undone = accept(bytes, { ok: false, kind: "broken", index: -1, message: "gzip failed" });
    expect(undone).toMatchObject({ error: errorCodes.INVALID_RECORD, message: "gzip failed", records: [] });
    const key = { index: 0, kind: "key", message: "no key" } as const;
    const timestamp = { index: 4, kind: "timestamp", message: "too late" } as const;
    const keyless = accept(bytes, { ok: false, kind: "faults", faults: [key], count: 1 });
    expect(keyless).toMatchObject({ error: errorCodes.INVALID_RECORD, records: [key] });
    expect(keyless).toMatchObject({ message: "record 0 of the batch is invalid: no key" });
    const both = accept(bytes, { ok: false, kind: "faults", faults: [key, timestamp], count: 2 });
    expect(both).toMatchObject({ error: errorCodes.INVALID_TIMESTAMP, records: [key, timestamp] });
  });
});

it("a batch created by the node is validated like any other", () => {
  expect(checkProducedBatch(encodeBatch({ records: [record] }), { bytesMax: 1000 })).toMatchObject({
    kind: "accepted",
  });
  const broken = tampered({ 61: 3 });
  expect(checkProducedBatch(broken, { bytesMax: 1000 })).toMatchObject({ error: errorCodes.INVALID_RECORD });
});
