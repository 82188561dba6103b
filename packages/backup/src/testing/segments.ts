import { batchOf } from "@chronik/broker/internal";
import { decodeRecords, encodeBatch } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Span } from "../bucket/chain.ts";
import { ChainReader, chainOfSpans } from "../bucket/chain-reader.ts";
import { segmentDirectory, segmentKey } from "../bucket/segment.ts";
import { isDamage } from "../error.ts";
import { blocksOf, SegmentWriter } from "../sealed/segment-writer.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { attempt } from "../task-errors.ts";

export const TOPIC_ID = "a".repeat(32);
export const CHAIN_KEY = `${TOPIC_ID}/0`;

/** Returns a batch with one record. */
export function batchAt(baseOffset: number, value = "x", fields: object = {}): Uint8Array {
  const records = [{ key: null, value: new TextEncoder().encode(value), timestamp: baseOffset }];
  return encodeBatch({ baseOffset, partitionLeaderEpoch: 0, records, ...fields });
}

export function offsetsBetween(baseOffset: number, endOffset: number): number[] {
  return Array.from({ length: endOffset - baseOffset }, (_, at) => baseOffset + at);
}

export interface SealOptions {
  readonly version: number;
  readonly offsets: readonly number[];
  /** The index to continue. */
  readonly after?: readonly Span[];
  readonly key?: string;
  readonly leaderEpoch?: number;
  readonly round?: number;
  /** The value of every record. */
  readonly value?: string;
}

/** Writes segments of two blocks with two records each, and index pages of three entries. Returns the root. */
export function* seal(bucket: Bucket, options: SealOptions): Task<Span[]> {
  const { version, offsets, after = [], key = CHAIN_KEY, leaderEpoch = 0, round = 0, value } = options;
  const blockBytes = 2 * batchAt(0, value).length;
  const writer = new SegmentWriter({
    bucket,
    tuning: { ...DEFAULT_TUNING, segmentBytes: 2 * blockBytes, indexFanOut: 3 },
    newKey: (range) => segmentKey(segmentDirectory(key), { ...range, version, leaderEpoch, round }, "0".repeat(32)),
  });
  yield* writer.continueAfter(after);
  const batches = offsets.map((offset) => batchOf(batchAt(offset, value)));
  const source = { baseOffset: 0, maxTimestamp: 0, aborts: [] };
  for (const block of blocksOf(batches, source, blockBytes)) yield* writer.add(block);
  return yield* writer.finish();
}

/** Returns the values of the records that can be read, by offset. It continues after damage. */
export function* readValues(bucket: Bucket, spans: readonly Span[]): Task<Map<number, string>> {
  const values = new Map<number, string>();
  for (let reader = new ChainReader(bucket, chainOfSpans(spans)); ;) {
    const next = yield* attempt(reader.next());
    if (next === null) return values;
    if (isDamage(next)) reader = new ChainReader(bucket, chainOfSpans(spans), next.offsets!.endOffset);
    else if (next instanceof Error) throw next;
    else {
      for (const { header, bytes } of next.batches) {
        values.set(header.baseOffset, new TextDecoder().decode(decodeRecords(bytes)[0]!.value!));
      }
    }
  }
}
