import { EARLIEST, LATEST } from "@chronik/client";
import { errorCodes, fetch, listOffsets } from "@chronik/kafka-protocol";
import { type Brokers, checkResponse } from "./brokers.ts";
import {
  type CommittedFetch,
  type CommittedRecord,
  committedFetchOf,
  FETCH_VERSION_MAX,
  readCommittedFetch,
} from "./transactions/committed-fetch.ts";
import { FatalError, type Wait, waitFor } from "./wait-for.ts";

/** From this version on, a new leader reports no end offset until its high watermark is current (KIP-207). */
const LIST_OFFSETS_VERSION = 5;
const REQUEST_MS_MAX = 10_000;
/** Longer than the transaction timeout. A transaction that is still open after this is hanging. */
const PROGRESS_MS_MAX = 90_000;
/** How long the high watermark may stay below an acknowledged record before the record counts as missing. */
const REPLICATION_MS_MAX = 15_000;

/** A broker has returned records that cannot be decoded. */
export class CorruptLogError extends FatalError {}

export interface LogRead {
  readonly topic: string;
  /** The first offset, by partition. Default 0. */
  readonly from: ReadonlyMap<number, number>;
  /** The offset after the latest acknowledged record, by partition. With acks=1, it can exceed the high watermark. */
  readonly ackedEnds?: ReadonlyMap<number, number> | undefined;
  readonly signal: AbortSignal;
}

/**
 * Reads a topic's committed records from the partition leaders, to at least their current end. It uses no client
 * library, so a record that it does not find is not in the log. Resolves to the next offset of each partition.
 *
 * @throws Error if a transaction hangs or a partition cannot be read.
 */
export async function readLog(
  brokers: Brokers,
  read: LogRead,
  onRecords: (partition: number, records: readonly CommittedRecord[]) => void,
): Promise<Map<number, number>> {
  const partitions = await waitFor(limitsOf(`the partitions of ${read.topic}`, read), async () => {
    const [topic] = (await brokers.metadata([read.topic])).topics;
    checkResponse(`cannot describe ${read.topic}`, topic!);
    return topic!.partitions.map(({ partitionIndex }) => partitionIndex).sort((a, b) => a - b);
  });
  const next = new Map<number, number>();
  for (const partition of partitions) {
    next.set(partition, await readPartition(brokers, read, partition, (records) => onRecords(partition, records)));
  }
  return next;
}

async function readPartition(
  brokers: Brokers,
  read: LogRead,
  partition: number,
  onRecords: (records: readonly CommittedRecord[]) => void,
): Promise<number> {
  const { topic } = read;
  const name = `${topic}-${partition}`;
  const offsetAt = async (timestamp: number) => {
    const body = { replicaId: -1, topics: [{ name: topic, partitions: [{ partitionIndex: partition, timestamp }] }] };
    const options = { versionMax: LIST_OFFSETS_VERSION, timeoutMs: REQUEST_MS_MAX };
    const response = await brokers.request(await brokers.leader(topic, partition), listOffsets, body, options);
    const result = response.topics[0]!.partitions[0]!;
    checkResponse(`cannot list the offsets of ${name}`, result);
    return result.offset;
  };
  const ackedEnd = read.ackedEnds?.get(partition) ?? 0;
  let deadlineMs: number | undefined;
  const end = await waitFor(limitsOf(`the end offset of ${name}`, read), async () => {
    const highWatermark = await offsetAt(LATEST);
    deadlineMs ??= performance.now() + REPLICATION_MS_MAX;
    return highWatermark >= ackedEnd || performance.now() >= deadlineMs ? highWatermark : undefined;
  });
  const fetchFrom = async (offset: number): Promise<number> => {
    const request = committedFetchOf(topic, partition, offset);
    const options = { versionMax: FETCH_VERSION_MAX, timeoutMs: REQUEST_MS_MAX };
    const response = await brokers.request(await brokers.leader(topic, partition), fetch, request, options);
    let fetched: CommittedFetch;
    try {
      fetched = readCommittedFetch(response, offset);
    } catch (cause) {
      throw new CorruptLogError(`cannot decode ${name} from offset ${offset}: ${(cause as Error).message}`, { cause });
    }
    if (fetched.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      // The log has lost its start or its end. The verdict names the records.
      const start = await offsetAt(EARLIEST);
      return start > offset ? start : end;
    }
    checkResponse(`cannot fetch from ${name}`, fetched);
    const { nextOffset, lastStableOffset, highWatermark, records } = fetched;
    if (nextOffset === offset) {
      throw new Error(`read up to ${offset}, last stable offset ${lastStableOffset}, high watermark ${highWatermark}`);
    }
    onRecords(records);
    return nextOffset;
  };
  let next = read.from.get(partition) ?? 0;
  while (next < end) next = await waitFor(limitsOf(`the end of ${name} to be stable`, read), () => fetchFrom(next));
  return next;
}

function limitsOf(what: string, { signal }: LogRead): Wait {
  return { what, timeoutMs: PROGRESS_MS_MAX, signal };
}
