/** Reads the committed batches of one partition. Unlike `PartitionReader`, it never skips a record that exists. */
import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type BatchHeader,
  type DecodedRecord,
  decodeRecords,
  errorCodes,
  type FetchResponse,
  fetch,
  isControlBatch,
  readBatches,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { AbortedTransactions } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "../cluster.ts";
import { ISOLATION } from "../topics/isolation.ts";
import { EARLIEST, findOffsets } from "../topics/offsets.ts";
import { findLeaders, keyOf, type TopicPartition } from "../topics/partitions.ts";

const FETCH_BYTES_MAX = 1024 * 1024;
const WAIT_MS_MAX = 500;
/** How long a broker may withhold records because of a quota or remote storage. */
const THROTTLED_MS_MAX = 300_000;

export interface Batch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** The offsets of a partition from `start` up to, but not including, `end`. */
export interface LogRange extends TopicPartition {
  readonly cluster: Cluster;
  /** The last known leader. */
  readonly leader: number;
  readonly start: number;
  readonly end: number;
  /** Called with the size of each fetch. */
  readonly onBytes: (bytes: number) => void;
}

/** The batches of one fetch, and the range that it covers. */
export interface Chunk {
  /** Nonempty batches of committed records. The first and the last may extend beyond the range. */
  readonly batches: readonly Batch[];
  /** The end of the previous chunk, or the log start offset if records have been deleted since. */
  readonly start: number;
  readonly end: number;
  /** The size of all batches, including aborted ones and markers. */
  readonly bytes: number;
}

type PartitionResponse = FetchResponse["responses"][number]["partitions"][number];

/**
 * Yields a range in chunks, and fetches the next chunk while the caller processes one.
 *
 * @throws ClientError if the range cannot be read to its end.
 */
export async function* readChunks(range: LogRange): AsyncGenerator<Chunk, void, undefined> {
  const fetcher = new ChunkFetcher(range);
  const fetchFrom = (offset: number): Promise<Chunk> | null => {
    const fetching = offset < range.end ? fetcher.fetch(offset) : null;
    // The failure is thrown when the chunk is awaited. It does not matter to a caller that has stopped reading.
    fetching?.catch(() => {});
    return fetching;
  };
  try {
    for (let next = fetchFrom(range.start); next !== null;) {
      const chunk: Chunk = await next;
      next = fetchFrom(chunk.end);
      range.onBytes(chunk.bytes);
      yield chunk;
    }
  } finally {
    fetcher.isStopped = true;
  }
}

/** Returns the records of a batch that lie within its chunk. */
export function recordsOf({ bytes }: Batch, { start, end }: Chunk): DecodedRecord[] {
  const records = decodeRecords(bytes, 0, { compression: nodeDecompression, lossless: true });
  return records.filter(({ offset }) => offset >= start && offset < end);
}

class ChunkFetcher {
  /** Ends the retries of a fetch whose result is no longer needed. */
  isStopped = false;
  readonly #range: LogRange;
  #leader: number | null;

  constructor(range: LogRange) {
    this.#range = range;
    this.#leader = range.leader;
  }

  fetch(offset: number): Promise<Chunk> {
    const isRetriable = (error: unknown): boolean => {
      this.#leader = null;
      return !this.isStopped && isRetriableError(error);
    };
    return withRetries(() => this.#fetchOnce(offset), { isRetriable });
  }

  async #fetchOnce(offset: number): Promise<Chunk> {
    const { cluster, end } = this.#range;
    const found = await this.#request(offset);
    if (found.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      const start = (await findOffsets(cluster, [this.#range], EARLIEST)).get(keyOf(this.#range))!;
      if (start > offset) return { batches: [], start, end: start, bytes: 0 };
      throw new ClientError("NOT_NOW", `the log was truncated to below offset ${offset} during the comparison`);
    }
    cluster.checkResponse(fetch, this.#range, found);
    const chunk = chunkOf(found, offset, end);
    if (chunk.end > offset) return chunk;
    throw new ClientError("NOT_NOW", `the broker returns nothing at offset ${offset}, although the log ends at ${end}`);
  }

  async #request(fetchOffset: number): Promise<PartitionResponse> {
    const { cluster, topic, partition } = this.#range;
    const leader = this.#leader ?? [...(await findLeaders(cluster, [{ topic, partition }])).keys()][0]!;
    this.#leader = leader;
    const body = {
      maxWaitMs: WAIT_MS_MAX,
      minBytes: 1,
      maxBytes: FETCH_BYTES_MAX,
      isolationLevel: ISOLATION.read_committed,
      topics: [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: FETCH_BYTES_MAX }] }],
    };
    const startMs = nodeClock.monotonicMs();
    for (;;) {
      // Version 13 and later use topic ids instead of names.
      const response = await cluster.request(leader, fetch, body, { versionMax: 12 });
      cluster.checkResponse(fetch, this.#range, response);
      const found = response.responses[0]?.partitions[0];
      const isEmpty = found === undefined || (found.errorCode === errorCodes.NONE && !found.records?.length);
      if (found !== undefined && (!isEmpty || response.throttleTimeMs === 0)) return found;
      if (response.throttleTimeMs === 0 || this.isStopped || nodeClock.monotonicMs() - startMs > THROTTLED_MS_MAX) {
        throw new ClientError(
          "TIMED_OUT",
          `the broker withholds offset ${fetchOffset}; check quotas and remote storage`,
        );
      }
      await sleep(Math.min(response.throttleTimeMs, THROTTLED_MS_MAX));
    }
  }
}

function chunkOf({ records, abortedTransactions }: PartitionResponse, start: number, endMax: number): Chunk {
  const all = records ?? new Uint8Array(0);
  const aborted = new AbortedTransactions(abortedTransactions ?? []);
  const batches: Batch[] = [];
  let end = start;
  let size = 0;
  for (const { header, position } of readBatches(all)) {
    const bytes = all.subarray(position, position + header.sizeBytes);
    if (!verifyBatchCrc(bytes)) throw new ClientError("REFUSED", `the batch at offset ${header.baseOffset} is corrupt`);
    if (!aborted.has(header) && !isControlBatch(header.attributes) && header.recordsCount > 0) {
      batches.push({ header, bytes });
    }
    size += bytes.length;
    end = Math.max(end, Math.min(header.baseOffset + header.lastOffsetDelta + 1, endMax));
    if (end === endMax) break;
  }
  return { batches, start, end, bytes: size };
}
