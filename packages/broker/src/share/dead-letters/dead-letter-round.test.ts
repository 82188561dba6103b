import { gunzipSync, gzipSync } from "node:zlib";
import {
  type BatchInput,
  type Compression,
  type DecodedRecord,
  decodeRecords,
  encodeBatch,
  errorCodes,
  readBatches,
  recompressBatch,
} from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { Partition } from "../../partitions/replica/partition.ts";
import type { BatchRecompressor, Timers } from "../../ports.ts";
import { DeadLetterRound } from "./dead-letter-round.ts";
import { SourceRecords } from "./source-records.ts";

const { MESSAGE_TOO_LARGE, NONE, NOT_ENOUGH_REPLICAS } = errorCodes;
const text = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString();
const gzip: Compression = { compress: (_, bytes) => gzipSync(bytes), decompress: (_, bytes) => gunzipSync(bytes) };

/** Returns a batch whose records have the keys `k<offset>`, and the values `v<offset>` padded to `valueBytes`. */
function batchOf(offsets: readonly number[], more: Partial<BatchInput> = {}, valueBytes = 0): Uint8Array {
  const baseOffset = offsets[0]!;
  const records = offsets.map((offset) => ({
    timestamp: 1,
    offsetDelta: offset - baseOffset,
    key: Buffer.from(`k${offset}`),
    value: Buffer.from(`v${offset}`.padEnd(valueBytes)),
    headers: [{ key: "own", value: null }],
  }));
  return encodeBatch({ baseOffset, records, ...more });
}

interface Case {
  readonly log: readonly Uint8Array[];
  readonly ranges: readonly (readonly [number, number])[];
  readonly copies?: boolean;
  readonly copiesHeaders?: boolean;
  readonly logStartOffset?: number;
  readonly bytesMax?: number;
  readonly unreadableOffset?: number;
  readonly leaderError?: (batch: Uint8Array, appendedCount: number) => number;
}

function write({
  log,
  ranges,
  copies = true,
  copiesHeaders = false,
  logStartOffset = 0,
  bytesMax = 1_000_000,
  leaderError,
  unreadableOffset,
}: Case) {
  const turns: (() => void)[] = [];
  const timers = { defer: (work: () => void) => void turns.push(work) } as Timers;
  const read = ({ offset }: { offset: number }) => {
    if (offset === unreadableOffset) throw new Error("the batch is corrupt");
    return log.find((one) => [...readBatches(one)].some(({ header: h }) => offset <= h.baseOffset + h.lastOffsetDelta));
  };
  const partition = {
    startOffset: logStartOffset,
    leadingSinceEpoch: 1,
    fail: () => {},
    replica: { logStartOffset, isRecent: () => true, read },
  };
  const recompressor: BatchRecompressor = {
    recompress: (batch, { codec }, done) => {
      const { header } = [...readBatches(batch)][0]!;
      timers.defer(() => done(recompressBatch(batch, header, { codec, compression: gzip })));
    },
  };
  const result = { letters: [] as DecodedRecord[], sizes: [] as number[], outcomes: [] as number[], omittedCount: 0 };
  const pending = ranges.map(([firstOffset, lastOffset], index) => ({
    letters: {
      groupId: "g",
      topicId: "",
      partition: 3,
      firstOffset,
      lastOffset,
      deliveryCount: 2,
      cause: "rejected" as const,
    },
    done: (error: number) => {
      result.outcomes[index] = error;
    },
  }));
  new DeadLetterRound(pending, {
    source: copies
      ? new SourceRecords({ timers, decompression: gzip }, partition as unknown as Partition, copiesHeaders)
      : null,
    sourceTopic: "jobs",
    bytesMax,
    recompressor,
    append: (batch, done) => {
      const error = leaderError?.(batch, result.letters.length) ?? NONE;
      if (error === NONE) result.letters.push(...decodeRecords(batch, 0, { compression: gzip }));
      result.sizes.push(batch.length);
      timers.defer(() => done({ error, message: null }));
    },
    onCopyOmitted: () => result.omittedCount++,
    onWritten: (written) => {
      for (const { done } of written) done(NONE);
    },
    onEnd: (failure, unwritten) => {
      for (const { done } of unwritten) done(failure!.error);
    },
  }).run();
  for (const turn of turns) turn();
  const offsets = result.letters.map(({ headers }) => Number(text(headers[2]!.value)));
  return { ...result, offsets, keys: result.letters.map(({ key }) => text(key)) };
}

it("writes the key, the value and Kafka's headers", () => {
  const [letter] = write({ log: [batchOf([4, 5])], ranges: [[5, 5]] }).letters;
  expect([text(letter!.key), text(letter!.value)]).toEqual(["k5", "v5"]);
  expect(letter!.headers.map(({ key, value }) => `${key}=${text(value)}`)).toEqual([
    "__dlq.errors.topic=jobs",
    "__dlq.errors.partition=3",
    "__dlq.errors.offset=5",
    "__dlq.errors.group=g",
    "__dlq.errors.delivery.count=2",
    "__dlq.errors.message=Offset rejected by client.",
  ]);
});

it("copies the record's headers, except those of an earlier failure, and omits them with an oversized copy", () => {
  const headers = [
    { key: "tenant", value: Buffer.from("acme") },
    { key: "__dlq.errors.offset", value: Buffer.from("9") },
    { key: "empty", value: null },
  ];
  const log = [encodeBatch({ records: [{ timestamp: 1, key: null, value: null, headers }] })];
  const headersOf = (more: Partial<Case>) => {
    const [letter] = write({ log, ranges: [[0, 0]], copiesHeaders: true, ...more }).letters;
    return letter!.headers.map(({ key, value }) => `${key}=${text(value)}`);
  };
  const plain = headersOf({ copiesHeaders: false });
  expect(headersOf({})).toEqual(["tenant=acme", "empty=null", ...plain]);
  const leaderError = (batch: Uint8Array) => (text(batch)!.includes("acme") ? MESSAGE_TOO_LARGE : NONE);
  expect(headersOf({ leaderError })).toEqual(plain);
});

it.each([true, false])("writes letters for records that were deleted or compacted (copies: %s)", (copies) => {
  const compression = { codec: "gzip", with: gzip } as const;
  const log = [batchOf([0, 1, 2]), batchOf([4, 6, 8], { compression }), batchOf([20])];
  const { offsets, keys, outcomes } = write({
    log,
    logStartOffset: 2,
    copies,
    ranges: [
      [7, 9],
      [1, 5],
    ],
  });
  expect(offsets).toEqual([1, 2, 3, 4, 5, 7, 8, 9]);
  expect(keys.filter((key) => key !== null)).toEqual(copies ? ["k2", "k4", "k8"] : []);
  expect(outcomes).toEqual([NONE, NONE]);
});

it("writes a long range in several batches", () => {
  const offsets = Array.from({ length: 1200 }, (_, offset) => offset);
  const leaderError = ({ length }: Uint8Array) => (length > 60_000 ? NOT_ENOUGH_REPLICAS : NONE);
  expect(write({ log: [batchOf(offsets)], ranges: [[0, 1199]], bytesMax: 50_000, leaderError }).offsets).toEqual(
    offsets,
  );
});

it("compresses a record that fitted its topic only when compressed", () => {
  const log = [batchOf([0, 1], { compression: { codec: "gzip", with: gzip } }, 100_000)];
  const { letters, sizes } = write({ log, ranges: [[0, 1]], bytesMax: 1000 });
  expect(letters.map(({ value }) => text(value))).toEqual(["v0", "v1"].map((value) => value.padEnd(100_000)));
  expect(Math.max(...sizes)).toBeLessThan(1000);
});

it("exceeds the topic's limit only with a single record", () => {
  const log = [batchOf([0, 1, 2], {}, 230), batchOf([3], {}, 2000), batchOf([4])];
  const { keys, sizes } = write({ log, ranges: [[0, 4]], bytesMax: 1000 });
  expect(keys).toEqual(["k0", "k1", "k2", "k3", "k4"]);
  expect(sizes.filter((size) => size > 1000)).toEqual([expect.closeTo(2250, -2)]);
});

it("writes no letter for a record that cannot be read", () => {
  const { offsets, outcomes } = write({ log: [batchOf([0]), batchOf([1])], ranges: [[0, 1]], unreadableOffset: 1 });
  expect([offsets, outcomes]).toEqual([[], [errorCodes.KAFKA_STORAGE_ERROR]]);
});

it.each([1000, 1_000_000])("omits the copy of a record that the leader cannot store (local limit: %d)", (bytesMax) => {
  const log = [batchOf([0]), batchOf([1], {}, 2000), batchOf([2])];
  const leaderError = ({ length }: Uint8Array) => (length > 1000 ? MESSAGE_TOO_LARGE : NONE);
  const result = write({ log, ranges: [[0, 2]], bytesMax, leaderError });
  expect(result).toMatchObject({ keys: ["k0", null, "k2"], omittedCount: 1, outcomes: [NONE] });
});

it("omits the copies of a batch that cannot be decompressed", () => {
  const compression = { codec: "gzip", with: { ...gzip, compress: () => new Uint8Array(9) } } as const;
  expect(write({ log: [batchOf([0, 1], { compression })], ranges: [[0, 1]] }).keys).toEqual([null, null]);
});

it("confirms only the ranges that are committed", () => {
  const leaderError = (_: Uint8Array, appendedCount: number) => (appendedCount < 2 ? NONE : NOT_ENOUGH_REPLICAS);
  const log = [batchOf([0, 1, 2], {}, 600)];
  const { outcomes } = write({
    log,
    ranges: [
      [0, 0],
      [1, 2],
    ],
    bytesMax: 1000,
    leaderError,
  });
  expect(outcomes).toEqual([NONE, NOT_ENOUGH_REPLICAS]);
});
