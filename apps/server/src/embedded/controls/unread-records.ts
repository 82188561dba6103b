import { AbortedTransactions, ISOLATION } from "@chronik/client";
import { fetch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError } from "./retry.ts";
import type { ReadablePart } from "./topic-offsets.ts";

/** The last version that identifies topics by name. */
const VERSION = 12;
/** The first batch usually decides the result. */
const BYTES_MAX = 64 * 1024;

/**
 * Returns whether the partition has records from this offset on that a read_committed consumer receives, now or later.
 * Some clients commit the offset after the last record they received, so transaction markers and aborted records must
 * not count.
 */
export async function hasUnreadRecords(
  nodes: LocalNodes,
  { topic, partition, leader, end }: ReadablePart,
  from: number,
): Promise<boolean> {
  for (let offset = from; offset < end; ) {
    const partitions = [{ partition, fetchOffset: offset, partitionMaxBytes: BYTES_MAX }];
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: BYTES_MAX, isolationLevel: ISOLATION.read_committed };
    const response = await nodes.ask(leader, fetch, { ...limits, topics: [{ topic, partitions }] }, VERSION);
    const found = response.responses[0]!.partitions[0]!;
    expectNoError(`partition ${topic}-${partition} cannot be read`, found);
    const aborted = new AbortedTransactions(found.abortedTransactions ?? []);
    const before = offset;
    for (const { header } of readBatches(found.records ?? new Uint8Array())) {
      // Call this first, because it must see every batch.
      const isAborted = aborted.has(header);
      if (!isAborted && !isControlBatch(header.attributes)) return true;
      offset = header.baseOffset + header.lastOffsetDelta + 1;
    }
    // The rest is part of an open transaction, or follows one.
    if (offset === before) return true;
  }
  return false;
}
