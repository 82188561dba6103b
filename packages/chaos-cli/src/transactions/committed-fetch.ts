import {
  decodeEndTxnMarker,
  decodeRecords,
  fetch,
  isControlBatch,
  isTransactionalBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import { decodeResponse, encodeRequest } from "../wire.ts";

/** Version 4 is the first that supports transactions. */
const FETCH = { api: fetch, version: 4 };
const READ_COMMITTED = 1;
const WAIT_MS_MAX = 100;
const PARTITION_BYTES_MAX = 1024 * 1024;

/** The result of a read_committed fetch of one partition. */
export interface CommittedFetch {
  readonly errorCode: number;
  readonly highWatermark: number;
  /** All transactions below this offset are complete. */
  readonly lastStableOffset: number;
  /** The offset to fetch next. */
  readonly nextOffset: number;
  readonly records: readonly CommittedRecord[];
}

export interface CommittedRecord {
  readonly offset: number;
  readonly value: string;
}

interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

export function encodeCommittedFetch(
  topic: string,
  partition: number,
  offset: number,
  maxWaitMs = WAIT_MS_MAX,
): Buffer {
  return encodeRequest(FETCH, {
    maxWaitMs,
    minBytes: 1,
    maxBytes: PARTITION_BYTES_MAX,
    isolationLevel: READ_COMMITTED,
    topics: [{ topic, partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: PARTITION_BYTES_MAX }] }],
  });
}

/**
 * Filters out aborted records like Kafka's own consumer. KafkaJS 2.2.4 is not used because it delivers an aborted
 * record if a fetch starts inside two aborted transactions.
 *
 * @param offset The fetch offset.
 */
export function decodeCommittedFetch(response: Buffer, offset: number): CommittedFetch {
  const partition = decodeResponse(FETCH, response).responses[0]?.partitions[0];
  if (partition === undefined) throw new Error("the response contains no partition");
  const { errorCode, highWatermark, lastStableOffset, abortedTransactions, records } = partition;
  const read = readCommitted(records ?? new Uint8Array(), abortedTransactions ?? [], offset);
  return { errorCode, highWatermark, lastStableOffset, ...read };
}

function readCommitted(
  bytes: Uint8Array,
  aborted: readonly AbortedTransaction[],
  offset: number,
): Pick<CommittedFetch, "nextOffset" | "records"> {
  const upcoming = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  /** Producers whose transaction was aborted, from its first record to its marker. */
  const aborting = new Set<number>();
  const records: CommittedRecord[] = [];
  let nextOffset = offset;
  for (const { header, position } of readBatches(bytes)) {
    const { attributes, producerId } = header;
    const lastOffset = header.baseOffset + header.lastOffsetDelta;
    while (upcoming[0] !== undefined && upcoming[0].firstOffset <= lastOffset)
      aborting.add(upcoming.shift()!.producerId);
    nextOffset = lastOffset + 1;
    if (isControlBatch(attributes)) {
      const [marker] = decodeRecords(bytes, position);
      if (marker !== undefined && decodeEndTxnMarker(marker)?.result === "abort") aborting.delete(producerId);
    } else if (!(isTransactionalBatch(attributes) && aborting.has(producerId))) {
      for (const record of decodeRecords(bytes, position)) {
        // A batch may start before the fetch offset.
        if (record.offset >= offset)
          records.push({ offset: record.offset, value: Buffer.from(record.value ?? []).toString() });
      }
    }
  }
  return { nextOffset, records };
}
