/**
 * Hides a log's placeholders from consumers (ADR 17). Apache Kafka has gaps where Chronik stores placeholders, and some
 * clients cannot read them:
 *
 * - kafka-go 0.4.51 panics on two consecutive empty batches. If a response has only empty batches, it returns to offset
 *   1. It delivers the record of a marker to the application, unless that record precedes the requested offset.
 * - KafkaJS 2.2.4 advances only to the offset of a record. That of a marker counts.
 *
 * No batch moves both clients past a gap, so the Fetch version decides: kafka-go's reader sends at most v10, and
 * KafkaJS v11.
 */
import { type BatchHeader, readBatches } from "@chronik/kafka-protocol";
import type { BufferOwner } from "@chronik/wal";
import { concatenate } from "@chronik/wal/internal";
import { endOffsetOf, OFFSETS_PER_BATCH_MAX } from "../replica/append/copied-batches.ts";
import { emptyBatch, isPlaceholder, neutralMarker } from "../replica/log/batch-framing.ts";

const KAFKA_GO_VERSION_MAX = 10;
const KAFKAJS_VERSION = 11;

export interface ConsumerFetch {
  readonly fetchOffset: number;
  readonly apiVersion: number;
  /** Holds the memory of a copy. */
  readonly owner?: BufferOwner | undefined;
}

/**
 * Returns the batches without their placeholders. If nothing else is left, returns one batch that moves the consumer
 * past them. Never modifies `batches`, which other readers may share.
 */
export function withoutPlaceholders(batches: Uint8Array, fetch: ConsumerFetch): Uint8Array {
  const { apiVersion, owner } = fetch;
  const runs: Uint8Array[] = [];
  let runStart = 0;
  let last: BatchHeader | undefined;
  for (const { header, position } of readBatches(batches)) {
    // Later versions keep the markers, from which a mirror learns that compaction has removed nothing there.
    const isOmitted = apiVersion <= KAFKA_GO_VERSION_MAX ? isPlaceholder(header) : header.recordsCount === 0;
    if (!isOmitted) continue;
    if (runStart < position) runs.push(batches.subarray(runStart, position));
    runStart = position + header.sizeBytes;
    last = header;
  }
  if (last === undefined) return batches;
  SIMULATION: globalThis.chronikSometimes?.("a fetch omits a placeholder");
  if (runStart < batches.length) runs.push(batches.subarray(runStart));
  if (runs.length === 1) return runs[0]!;
  if (runs.length > 1) return concatenate(runs, owner && ((sizeBytes) => owner.allocate(sizeBytes)));
  return apiVersion > KAFKAJS_VERSION ? batches.subarray(runStart - last.sizeBytes) : markerPast(last, fetch);
}

/** Returns a batch that moves an older client toward the end of a placeholder, and that it does not deliver. */
function markerPast(placeholder: BatchHeader, { fetchOffset, apiVersion }: ConsumerFetch): Uint8Array {
  const { partitionLeaderEpoch: leaderEpoch, maxTimestamp } = placeholder;
  const lastOffset = endOffsetOf(placeholder) - 1;
  if (apiVersion === KAFKAJS_VERSION) {
    return neutralMarker({ baseOffset: lastOffset, lastOffset, leaderEpoch }, maxTimestamp);
  }
  // No offset precedes the first. Here, kafka-go's return to offset 1 is a step forward.
  if (fetchOffset === 0) return emptyBatch({ baseOffset: 0, lastOffset: 0, leaderEpoch });
  // Like a batch whose last records compaction has removed: clients skip the record, and continue after the batch.
  const baseOffset = fetchOffset - 1;
  const range = { baseOffset, lastOffset: Math.min(lastOffset, baseOffset + OFFSETS_PER_BATCH_MAX - 1), leaderEpoch };
  return neutralMarker(range, maxTimestamp, baseOffset);
}
