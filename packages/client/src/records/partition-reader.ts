import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type DecodedRecord,
  decodeRecords,
  errorCodes,
  type FetchResponse,
  fetch,
  isControlBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import { AbortedTransactions } from "@chronik/kafka-protocol/internal";
import { type Cluster, isRetriableError, RETRY_TIMEOUT_MS, retryDelayMs } from "../cluster.ts";
import { ISOLATION, type IsolationLevel } from "../topics/isolation.ts";
import { EARLIEST, findOffsets } from "../topics/offsets.ts";
import { findLeaders, keyOf, type TopicPartition } from "../topics/partitions.ts";

/** A record and where it was read. */
export interface ConsumedRecord extends DecodedRecord, TopicPartition {}

export interface Position extends TopicPartition {
  /** Offset of the next record. */
  offset: number;
  /** Offset at which to stop, or Infinity. */
  readonly end: number;
}

export interface PartitionReaderOptions {
  readonly isolation: IsolationLevel;
  /** Receives one-sentence notices for the user. */
  readonly onNote: (sentence: string) => void;
}

const WAIT_MS_MAX = 500;
/** An isolated leader keeps responding, without new records, so only the metadata shows that it was replaced. */
const LEADERS_AGE_MS_MAX = 5000;
/** Shorter failures, such as elections, are not reported. */
const ROUTINE_FAILURE_MS = 5000;
/** After this many empty responses, assume that compaction removed all remaining records below the end offset. */
const EMPTY_RESPONSES_MAX = 3;
const PARTITION_BYTES_MAX = 1024 * 1024;
const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;

type PartitionResponse = FetchResponse["responses"][number]["partitions"][number];

/** The outcome of one fetch: a response or an error. */
interface FetchOutcome {
  readonly requested: readonly Position[];
  readonly found?: FetchResponse;
  readonly error?: unknown;
}

/** Fetches partitions from their leaders, with one fetch in flight per broker, and follows leader changes. */
export class PartitionReader {
  readonly #cluster: Cluster;
  readonly #positions: readonly Position[];
  readonly #options: PartitionReaderOptions;
  /** In-flight fetches by broker. A partition is in at most one of them. */
  readonly #inFlight = new Map<
    number,
    { readonly requested: readonly Position[]; readonly outcome: Promise<FetchOutcome> }
  >();
  #leaders: ReadonlyMap<number, readonly Position[]> | null = null;
  #leadersFoundAtMs = 0;
  #failingSinceMs: number | null = null;
  #hasReportedFailure = false;
  /** Number of consecutive empty responses. */
  #emptyResponses = 0;
  /** Likewise for those that are throttled. */
  #withheldResponses = 0;

  constructor(cluster: Cluster, positions: readonly Position[], options: PartitionReaderOptions) {
    this.#cluster = cluster;
    this.#positions = positions;
    this.#options = options;
  }

  /** Whether every partition has reached its end offset. */
  get isDone(): boolean {
    return this.#positions.every(isRead);
  }

  /**
   * Returns the next records, or none after half a second.
   *
   * @throws ClientError if retrying cannot help, or has not helped for 30 s. A reader without an end retries forever.
   */
  async next(): Promise<ConsumedRecord[]> {
    try {
      await this.#sendFetches();
      if (this.#inFlight.size === 0) return [];
      const [leader, response] = await Promise.race(
        [...this.#inFlight].map(async ([id, { outcome }]) => [id, await outcome] as const),
      );
      this.#inFlight.delete(leader);
      if (response.found === undefined) throw response.error;
      const records = await this.#handleResponse(response.requested, response.found);
      this.#failingSinceMs = null;
      this.#hasReportedFailure = false;
      return records;
    } catch (error) {
      return this.#backOff(error);
    }
  }

  /** Sends a fetch to every leader that has none in flight. */
  async #sendFetches(): Promise<void> {
    if (this.#leaders === null || nodeClock.monotonicMs() - this.#leadersFoundAtMs >= LEADERS_AGE_MS_MAX) {
      const unread = this.#positions.filter((position) => !isRead(position));
      this.#leaders = await findLeaders(this.#cluster, unread);
      this.#leadersFoundAtMs = nodeClock.monotonicMs();
    }
    const busy = new Set([...this.#inFlight.values()].flatMap(({ requested }) => requested));
    for (const [leader, led] of this.#leaders) {
      const wanted = led.filter((position) => !isRead(position) && !busy.has(position));
      if (wanted.length > 0 && !this.#inFlight.has(leader)) {
        this.#inFlight.set(leader, { requested: wanted, outcome: this.#fetch(leader, wanted) });
      }
    }
  }

  async #fetch(leader: number, requested: readonly Position[]): Promise<FetchOutcome> {
    const topics = [...Map.groupBy(requested, ({ topic }) => topic)].map(([topic, own]) => ({
      topic,
      partitions: own.map(({ partition, offset }) => {
        return { partition, fetchOffset: offset, partitionMaxBytes: PARTITION_BYTES_MAX };
      }),
    }));
    const isolationLevel = ISOLATION[this.#options.isolation];
    const body = { maxWaitMs: WAIT_MS_MAX, minBytes: 1, maxBytes: RESPONSE_BYTES_MAX, isolationLevel, topics };
    try {
      // Version 13 and later use topic ids instead of names.
      return { requested, found: await this.#cluster.request(leader, fetch, body, { versionMax: 12 }) };
    } catch (error) {
      return { requested, error };
    }
  }

  async #handleResponse(requested: readonly Position[], response: FetchResponse): Promise<ConsumedRecord[]> {
    const { errorCode, responses } = response;
    if (errorCode !== errorCodes.NONE) throw this.#cluster.responseError(fetch, "fetch", errorCode);
    const positions = new Map(requested.map((position) => [keyOf(position), position]));
    const records: ConsumedRecord[] = [];
    this.#countEmpty(response);
    const results = responses.flatMap(({ topic, partitions }) =>
      partitions.map((found) => ({
        found,
        position: positions.get(keyOf({ topic, partition: found.partitionIndex }))!,
      })),
    );
    // Handle errors first: a throw after a position has advanced would drop the records of that partition.
    for (const { found, position } of results) {
      if (found.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) await this.#skipDeleted(position);
      else this.#cluster.checkResponse(fetch, position, found);
    }
    for (const { found, position } of results) {
      for (const record of readRecords(position, found, this.#options.isolation)) records.push(record);
      if (this.#emptyResponses >= EMPTY_RESPONSES_MAX && position.end <= found.highWatermark)
        position.offset = position.end;
    }
    return records;
  }

  /** A throttled response may be empty too, but does not show that the log has no more records. */
  #countEmpty({ throttleTimeMs, responses }: FetchResponse): void {
    const isEmpty = responses.every(({ partitions }) => partitions.every(({ records }) => !records?.length));
    this.#emptyResponses = isEmpty && throttleTimeMs === 0 ? this.#emptyResponses + 1 : 0;
    this.#withheldResponses = isEmpty && throttleTimeMs > 0 ? this.#withheldResponses + 1 : 0;
    if (this.#withheldResponses !== ROUTINE_FAILURE_MS / WAIT_MS_MAX) return;
    this.#options.onNote("the broker is waiting for remote storage or a quota; chronik status shows any problem");
  }

  /** Resets to the log start offset after retention or topic re-creation has removed the next offset. */
  async #skipDeleted(position: Position): Promise<void> {
    const key = keyOf(position);
    const start = (await findOffsets(this.#cluster, [position], EARLIEST)).get(key)!;
    this.#options.onNote(
      `offset ${position.offset} of ${key} is out of range; resuming at the log start offset ${start}`,
    );
    position.offset = start;
  }

  /** Backs off and refreshes the leaders after a retriable error. */
  async #backOff(error: unknown): Promise<ConsumedRecord[]> {
    if (!isRetriableError(error)) throw error;
    this.#failingSinceMs ??= nodeClock.monotonicMs();
    const failingMs = nodeClock.monotonicMs() - this.#failingSinceMs;
    const follows = this.#positions.some(({ end }) => end === Number.POSITIVE_INFINITY);
    if (!follows && failingMs > RETRY_TIMEOUT_MS) throw error;
    if (follows && failingMs > ROUTINE_FAILURE_MS && !this.#hasReportedFailure) {
      this.#hasReportedFailure = true;
      this.#options.onNote(`${(error as Error).message}; retrying`);
    }
    await Promise.all([...this.#inFlight.values()].map(({ outcome }) => outcome));
    this.#inFlight.clear();
    this.#leaders = null;
    await sleep(retryDelayMs(failingMs));
    return [];
  }
}

function isRead({ offset, end }: Position): boolean {
  return offset >= end;
}

/** Yields the visible records and advances the position past them. */
function* readRecords(
  position: Position,
  { records, abortedTransactions, partitionIndex }: PartitionResponse,
  isolation: IsolationLevel,
): Generator<ConsumedRecord, void, undefined> {
  const bytes = records ?? new Uint8Array(0);
  const aborted = new AbortedTransactions(isolation === "read_committed" ? (abortedTransactions ?? []) : []);
  for (const { header, position: at } of readBatches(bytes)) {
    if (!aborted.has(header) && !isControlBatch(header.attributes)) {
      for (const record of decodeRecords(bytes, at, { compression: nodeDecompression, lossless: true })) {
        if (record.offset < position.offset || record.offset >= position.end) continue;
        yield { topic: position.topic, partition: partitionIndex, ...record };
      }
    }
    // The end offset may be inside the batch, and a group must not commit the records after it.
    const next = Math.min(header.baseOffset + header.lastOffsetDelta + 1, position.end);
    position.offset = Math.max(position.offset, next);
  }
}
