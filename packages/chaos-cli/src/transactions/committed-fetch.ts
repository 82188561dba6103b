import { gunzipSync } from "node:zlib";
import {
  type DecodedRecord,
  type Decompression,
  decodeEndTxnMarker,
  decodeRecords,
  fetch,
  isControlBatch,
  isTransactionalBatch,
  type RequestInputOf,
  type ResponseOf,
  readBatches,
} from "@chronik/kafka-protocol";
import { encodeRequest } from "../wire.ts";

/** Version 4 is the first that supports transactions. */
export const FETCH = { api: fetch, version: 4 };
/** The last version that names topics. */
export const FETCH_VERSION_MAX = 12;
const READ_COMMITTED = 1;
const WAIT_MS_MAX = 100;
const PARTITION_BYTES_MAX = 1024 * 1024;

/** The only codec that KafkaJS has. */
const compression: Decompression = {
  decompress(codec, bytes, maxOutputLength) {
    if (codec !== "gzip") throw new Error(`${codec} is not supported`);
    return gunzipSync(bytes, { maxOutputLength });
  },
};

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

export interface CommittedRecord extends Pick<DecodedRecord, "offset" | "key" | "headers"> {
  readonly value: string;
}

interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
}

/** Returns the body of a read_committed fetch of one partition. */
export function committedFetchOf(
  topic: string,
  partition: number,
  offset: number,
  maxWaitMs = WAIT_MS_MAX,
): RequestInputOf<typeof fetch> {
  return {
    maxWaitMs,
    minBytes: 1,
    maxBytes: PARTITION_BYTES_MAX,
    isolationLevel: READ_COMMITTED,
    topics: [{ topic, partitions: [{ partition, fetchOffset: offset, partitionMaxBytes: PARTITION_BYTES_MAX }] }],
  };
}

export function encodeCommittedFetch(...request: Parameters<typeof committedFetchOf>): Buffer {
  return encodeRequest(FETCH, committedFetchOf(...request));
}

/**
 * Filters out aborted records like Kafka's own consumer. KafkaJS 2.2.4 is not used because it delivers an aborted
 * record if a fetch starts inside two aborted transactions.
 *
 * @param offset The fetch offset.
 */
export function readCommittedFetch(response: ResponseOf<typeof fetch>, offset: number): CommittedFetch {
  const partition = response.responses[0]?.partitions[0];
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
      for (const record of decodeRecords(bytes, position, { compression })) {
        // A batch may start before the fetch offset.
        if (record.offset < offset) continue;
        const { key, headers, value } = record;
        records.push({ offset: record.offset, key, headers, value: Buffer.from(value ?? []).toString() });
      }
    }
  }
  return { nextOffset, records };
}
