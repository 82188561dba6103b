/** A consumer that reads only batch headers, so that its own cost is negligible. */
import { setTimeout as sleep } from "node:timers/promises";
import { readBatches } from "@chronik/kafka-protocol";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";
import type { Endpoint } from "../cluster/exchange.ts";
import { FetchConnection } from "../cluster/fetch-connection.ts";
import type { Topic } from "./topics.ts";

/** UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER and KAFKA_STORAGE_ERROR. */
const RETRIABLE_ERRORS = [3, 5, 6, 56];
const RETRY_MS = 50;
const STALL_MS_MAX = 60_000;

/**
 * Reads each partition from offset 0 to at least its end, and returns the number of records.
 *
 * @throws Error if an offset is skipped or repeated, or if no record arrives for a minute.
 */
export async function readTopic(endpoint: Endpoint, { name, ends }: Topic, signal: AbortSignal): Promise<number> {
  const next = ends.map(() => 0);
  using connection = await FetchConnection.open(endpoint);
  let progressMs = performance.now();
  let lastError = 0;
  for (;;) {
    const partitions = next
      .map((fetchOffset, partition) => ({ partition, fetchOffset }))
      .filter(({ partition, fetchOffset }) => fetchOffset < ends[partition]!);
    if (partitions.length === 0) return next.reduce((sum, offset) => sum + offset, 0);
    if (performance.now() - progressMs > STALL_MS_MAX) {
      const position = `${name}-${partitions[0]!.partition} at offset ${partitions[0]!.fetchOffset}`;
      throw new Error(`no record of ${position} for ${STALL_MS_MAX / 1000} s (last error code: ${lastError})`);
    }
    const fetched = await within(
      { what: "a fetch response", timeoutMs: STALL_MS_MAX, signal },
      connection.fetch(name, partitions),
    );
    let hasRecords = false;
    let hasError = false;
    for (const { partitionIndex, errorCode, records } of fetched) {
      const offset = next[partitionIndex]!;
      const partition = `${name}-${partitionIndex}`;
      if (errorCode === 0) next[partitionIndex] = offsetAfter(records ?? new Uint8Array(), offset, partition);
      else if (RETRIABLE_ERRORS.includes(errorCode)) [hasError, lastError] = [true, errorCode];
      else throw new Error(`error ${errorCode} for a fetch of ${partition} at offset ${offset}`);
      hasRecords ||= next[partitionIndex] !== offset;
    }
    if (hasRecords) progressMs = performance.now();
    else if (hasError) await sleep(RETRY_MS);
  }
}

/** Returns the offset after the batches. @throws Error unless they have every offset from `offset` on, in order. */
export function offsetAfter(batches: Uint8Array, offset: number, partition: string): number {
  for (const { header } of readBatches(batches)) {
    const { baseOffset, lastOffsetDelta, recordsCount } = header;
    if (baseOffset !== offset || recordsCount !== lastOffsetDelta + 1) {
      const batch = `${recordsCount} records with offsets ${baseOffset} to ${baseOffset + lastOffsetDelta}`;
      throw new Error(`${partition} returned ${batch}; expected consecutive offsets from ${offset}`);
    }
    offset += recordsCount;
  }
  return offset;
}
