import type { RemoteBatches } from "@chronik/broker/internal";
import { batchOf } from "@chronik/broker/internal";
import { encodeBatch, readBatches } from "@chronik/kafka-protocol";
import { ManualTime } from "@chronik/testkit";
import type { Task } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { Bucket, emptyStats } from "../bucket/bucket.ts";
import type { Abort, Span } from "../bucket/chain.ts";
import { HEADER_BYTES, segmentDirectory, segmentKey } from "../bucket/segment.ts";
import { encodeSealed } from "../sealed/sealed-index.ts";
import { blocksOf, SegmentWriter } from "../sealed/segment-writer.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { backupScope } from "../task-errors.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { batchAt, CHAIN_KEY, offsetsBetween, TOPIC_ID } from "../testing/segments.ts";
import { Tier } from "./tier.ts";

const LATENCY_MS = 80;
const VALUE = "x".repeat(2000);
const BATCH_BYTES = batchAt(0, VALUE).length;
/** Each segment has two records. */
const SEGMENT_BYTES = 2 * BATCH_BYTES;
const FETCH_BYTES = 1024 * 1024;

interface Shape {
  readonly segments: number;
  readonly blockBytes?: number;
  readonly aborts?: readonly Abort[];
  /** The offset from which the log has lost the aborted transactions. */
  readonly lostOffset?: number;
}

function* sealEach(
  bucket: Bucket,
  { segments, blockBytes = SEGMENT_BYTES, aborts = [], lostOffset = Infinity }: Shape,
): Task<Span[]> {
  const name = { version: 1, leaderEpoch: 0, round: 0 };
  const writer = new SegmentWriter({
    bucket,
    tuning: { ...DEFAULT_TUNING, segmentBytes: SEGMENT_BYTES },
    newKey: (range) => segmentKey(segmentDirectory(CHAIN_KEY), { ...range, ...name }, "0".repeat(32)),
  });
  const records = [{ key: null, value: new TextEncoder().encode(VALUE), timestamp: 0 }];
  const batches = offsetsBetween(0, 2 * segments).map((baseOffset) =>
    batchOf(encodeBatch({ baseOffset, partitionLeaderEpoch: 0, records })),
  );
  for (const block of blocksOf(batches, { baseOffset: 0, maxTimestamp: 0, aborts }, blockBytes)) {
    yield* writer.add(block.baseOffset < lostOffset ? block : { ...block, aborts: [] });
  }
  return yield* writer.finish();
}

/** A partition whose records are all in small segments, and one consumer. */
function fixture(shape: Shape, { cacheBytes = 128 * FETCH_BYTES, reconnects = false } = {}) {
  const time = new ManualTime();
  const store = new MemoryStore(time);
  const spans = store.run(sealEach(new Bucket(store, ""), shape));
  store.network = () => ({ delayMs: LATENCY_MS });
  const stats = emptyStats();
  const node = {
    directory: "",
    bucket: new Bucket(store, "", undefined, stats),
    settings: { ...DEFAULT_TUNING, cacheBytes },
    host: { ports: { clock: { monotonicMs: () => time.elapsedMs }, logger: { warn: () => {} } } },
    describe: ({ message }: Error) => message,
  };
  const tier = new Tier(node as never, backupScope(time), null);
  const endOffset = 2 * shape.segments;
  const index = { version: 1, endOffset, lastEpoch: 0, spans, atMs: 0 };
  let isWoken = false;
  const partition = {
    key: { topicId: TOPIC_ID, partition: 0 },
    image: { tieredStartOffset: 0, sealed: encodeSealed(index, { directory: "", location: "" }) },
    config: { compaction: null },
    logStart: { isTiered: true },
    startOffset: 0,
    replica: { logStartOffset: endOffset },
    wakeFetches: () => {
      isWoken = true;
    },
  };
  let consumer = { isOver: false };

  /** Waits like a fetch request, but without a time limit. */
  function fetch(offset: number): RemoteBatches {
    consumer.isOver = reconnects;
    if (reconnects) consumer = { isOver: false };
    const request = { consumer, bytesMax: 50 * FETCH_BYTES };
    for (const endMs = time.elapsedMs + 10_000; ;) {
      isWoken = false;
      const batches = tier.read(partition as never, offset, request);
      if (batches instanceof Error) throw batches;
      if (batches !== null) return batches as RemoteBatches;
      while (!isWoken) if (!time.step() || time.elapsedMs > endMs) throw new Error(`offset ${offset} is not loaded`);
    }
  }

  /** Reads at least up to an offset, and returns the offsets of each response. */
  function consume(untilOffset: number, { pauseMs = 1, bytesMax = FETCH_BYTES, fromOffset = 0 } = {}): number[][] {
    const responses: number[][] = [];
    for (let offset = fromOffset; offset < untilOffset; offset = responses.at(-1)!.at(-1)! + 1) {
      const bytes = fetch(offset).read(bytesMax, endOffset)!;
      responses.push(Array.from(readBatches(bytes), ({ header }) => header.baseOffset));
      time.advance(pauseMs);
    }
    return responses;
  }
  return { time, store, stats, tier, partition, fetch, consume };
}

it("reads each small segment with one request, many at a time, and returns several in one response", () => {
  const { time, stats, consume } = fixture({ segments: 320 });
  const startMs = time.elapsedMs;
  const responses = consume(640);
  expect(responses.flat()).toEqual(offsetsBetween(0, 640));
  // The root, and ten index pages.
  expect(stats.requests).toBe(320 + 1 + 10);
  expect((time.elapsedMs - startMs) / LATENCY_MS).toBeLessThan(40);
  expect(responses.length).toBeLessThan(40);
});

it("reads ahead for a consumer that opens a new connection for each fetch", () => {
  const { time, stats, consume } = fixture({ segments: 30 }, { reconnects: true });
  const startMs = time.elapsedMs;
  expect(consume(60).flat()).toEqual(offsetsBetween(0, 60));
  expect(stats.requests).toBe(30 + 1);
  expect((time.elapsedMs - startMs) / LATENCY_MS).toBeLessThan(10);
});

it("downloads one segment for each consumer that reads one and leaves", () => {
  const { time, stats, consume } = fixture({ segments: 30 }, { reconnects: true });
  for (let offset = 0; offset < 60; offset += 4) consume(offset + 1, { fromOffset: offset });
  time.advance(10_000);
  expect(stats.requests).toBe(15 + 1);
});

it("downloads one segment for a consumer that reads one record and leaves", () => {
  const { time, stats, consume } = fixture({ segments: 20 });
  expect(consume(1, { bytesMax: 1 })).toEqual([[0]]);
  time.advance(10_000);
  expect(stats.requests).toBe(2);
});

it("reads little ahead of a slow consumer", () => {
  const { time, stats, consume } = fixture({ segments: 320 });
  const segments = consume(400, { pauseMs: 1000 }).flat().length / 2;
  time.advance(10_000);
  // Seven requests are for the index.
  expect(stats.requests - 8).toBeLessThanOrEqual(1.05 * segments);
});

it("downloads each segment once if the cache holds only a few", () => {
  const { stats, consume } = fixture({ segments: 20 }, { cacheBytes: 5 * SEGMENT_BYTES });
  expect(consume(40).flat()).toEqual(offsetsBetween(0, 40));
  expect(stats.requests).toBe(20 + 1);
});

it("ends a response at its size limit, at the last stable offset, and where the local log begins", () => {
  const { time, partition, fetch, consume } = fixture({ segments: 100 });
  const sizes = consume(100, { bytesMax: 7 * BATCH_BYTES }).map(({ length }) => length);
  expect(Math.max(...sizes)).toBe(6);
  const offset = sizes.reduce((sum, size) => sum + size);
  fetch(offset);
  time.advance(1000);
  partition.replica.logStartOffset = offset + 7;
  expect(fetch(offset).read(FETCH_BYTES, offset + 5)).toHaveLength(4 * BATCH_BYTES);
  expect(fetch(offset).read(FETCH_BYTES, 200)).toHaveLength(6 * BATCH_BYTES);
});

it("lists the aborted transactions of all segments in a response once", () => {
  const { time, fetch, consume } = fixture({
    segments: 100,
    aborts: [
      [7, 1, 1000],
      [8, 152, 1001],
    ],
  });
  const offset = consume(100).flat().length;
  expect(offset).toBeLessThan(152);
  const [first, second] = [
    { producerId: 7, firstOffset: 1, lastOffset: 1000 },
    { producerId: 8, firstOffset: 152, lastOffset: 1001 },
  ];
  fetch(148);
  time.advance(1000);
  const batches = fetch(148);
  expect(batches.read(FETCH_BYTES, 156)).toHaveLength(8 * BATCH_BYTES);
  expect(batches.abortedTransactions(148, 156)).toEqual([first, second]);
});

it("reads small segments with several blocks, and a flipped bit costs only one of these", () => {
  const { store, consume, fetch } = fixture({ segments: 10, blockBytes: BATCH_BYTES });
  store.flipBit(store.keys()[5]!, HEADER_BYTES + BATCH_BYTES + 100);
  expect(consume(11).flat()).toEqual(offsetsBetween(0, 11));
  expect(() => fetch(11)).toThrow(expect.objectContaining({ code: "OBJECT_CORRUPT" }));
  expect(consume(20, { fromOffset: 12 }).flat()).toEqual(offsetsBetween(12, 20));
});

it("uses the second copy of a damaged page, and stops at a missing segment", () => {
  const { store, consume, fetch } = fixture({ segments: 10 });
  const keys = store.keys();
  store.flipBit(keys[3]!, HEADER_BYTES + SEGMENT_BYTES + 5);
  store.remove(keys[6]!);
  expect(consume(12).flat()).toEqual(offsetsBetween(0, 12));
  const offsets = expect.objectContaining({ baseOffset: 12, endOffset: 14 });
  expect(() => fetch(12)).toThrow(expect.objectContaining({ code: "OBJECT_MISSING", offsets }));
});

it("offers a cached small segment to a repair as its block", () => {
  const { store, tier, consume } = fixture({ segments: 1 });
  consume(2);
  const [copy] = tier.blocks.copies(() => true);
  expect(copy!.span).toMatchObject({ isPage: false, baseOffset: 0, endOffset: 2 });
  expect(copy!.stored).toEqual(store.bytesOf(copy!.span.object, copy!.span));
});

it("ends a response where the log has lost the marker of an aborted transaction", () => {
  const { time, fetch, consume } = fixture({ segments: 100, aborts: [[7, 149, 1000]], lostOffset: 152 });
  consume(100);
  fetch(148);
  time.advance(1000);
  expect(fetch(148).read(FETCH_BYTES, 156)).toHaveLength(4 * BATCH_BYTES);
  expect(fetch(152).abortedTransactions(152, 156)).toEqual([]);
});
