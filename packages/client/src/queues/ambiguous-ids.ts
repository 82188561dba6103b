/**
 * Detects a position such as `0:17` that names several jobs. Another producer or an earlier release can have chosen it
 * as a `jobId`. A retry also keeps its position if the topic is recreated, where another job then gets the same one.
 */
import { createHash } from "node:crypto";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { RETRY_ID_PREFIX, SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { FreshRead } from "../fresh-read.ts";
import { LATEST } from "../topics/offsets.ts";
import { keyOf } from "../topics/partitions.ts";
import { textOf } from "./dead-letter-headers.ts";
import { headersOf, readStoredJobs } from "./delayed-jobs.ts";
import { INSPECTION_TIMEOUT_MS, readSoon, unlessDenied } from "./inspection.ts";
import { QUEUE_HEADERS, type QueueName } from "./names.ts";
import { PartialRead } from "./partial-read.ts";
import { readOffsets } from "./queue-state.ts";
import { readRecordPages } from "./record-pages.ts";
import { findSources, idOf, POSITION, rangeFrom, readJobs, readRanges, type Source } from "./unfinished-jobs.ts";

type Content = Pick<DecodedRecord, "headers" | "value">;

const indexes = new WeakMap<Cluster, Map<string, MovedJobs>>();

/**
 * Rejects if the id names several jobs, of which at least one is unfinished. Returns the partitions that it has
 * skipped. For a position, a client's first call reads the unfinished jobs, and later ones read only new records.
 *
 * Dead letters are not read, so a dead job with the same id goes unnoticed.
 *
 * @throws ClientError
 */
export async function checkUnambiguous(cluster: Cluster, queue: QueueName, id: string): Promise<PartialRead> {
  const partitions = new PartialRead();
  const position = POSITION.exec(id);
  const sources = position === null ? [] : await findSources(cluster, queue);
  const home = sources[Number(position?.[1])];
  if (home === undefined) return partitions;
  // In the order in which a job moves.
  const stored = (await unlessDenied(Array.fromAsync(readStoredJobs(cluster, queue, id, true)))) ?? [];
  const jobs = new Set(stored.map((job) => fingerprintOf({ headers: headersOf(job), value: job.value })));
  await partitions.findOnline(cluster, sources);
  const found = sources.map((source) => partitions.read(source, () => movedJobsOf(cluster, source).find(id)));
  for (const fingerprint of (await Promise.all(found)).flat()) if (fingerprint !== null) jobs.add(fingerprint);
  const first = jobs.size === 0 ? null : await partitions.read(home, () => readAt(cluster, home, Number(position![2])));
  if (first !== null && idOf(home, first) === id) jobs.add(fingerprintOf(first));
  if (jobs.size <= 1) return partitions;
  const cause = "a producer has chosen it as a jobId, or a retry has outlasted the deletion of the topic";
  const advice = "list the jobs to tell them apart, and let them run or drain the queue";
  throw new ClientError("REFUSED", `the id ${id} names several jobs of ${queue.topic}, because ${cause}; ${advice}`);
}

/** Returns whether a job whose id has the form of a position got that id from its producer. */
export function hasChosenId({ headers }: Pick<Content, "headers">): boolean {
  const jobId = textOf(headers, SCHEDULE_HEADERS.jobId);
  return textOf(headers, QUEUE_HEADERS.customId) !== null || (jobId !== null && !jobId.startsWith(RETRY_ID_PREFIX));
}

/** Equal for all records of one job. */
function fingerprintOf(job: Content): string {
  return `${hasChosenId(job)}:${createHash("sha256")
    .update(job.value ?? "")
    .digest("base64")}`;
}

async function readAt(cluster: Cluster, source: Source, offset: number): Promise<DecodedRecord | null> {
  const read = () => readOffsets(cluster, [source], { timestamp: LATEST, isolation: source.isolation });
  const [end] = (await readSoon(keyOf(source), read)).values();
  const page = { ...source, end: Math.min(end!, offset + 1), timeoutMs: INSPECTION_TIMEOUT_MS };
  for await (const { records } of readRecordPages(cluster, page, offset, (next) => next)) {
    if (records[0]?.offset === offset) return records[0];
  }
  return null;
}

function movedJobsOf(cluster: Cluster, source: Source): MovedJobs {
  const own = indexes.getOrInsertComputed(cluster, () => new Map());
  return own.getOrInsertComputed(JSON.stringify(source), () => new MovedJobs(cluster, source));
}

/** The unfinished jobs of one partition whose id has the form of a position, but is not that of their record. */
class MovedJobs {
  readonly #cluster: Cluster;
  readonly #source: Source;
  /** By offset. */
  readonly #jobs = new Map<number, { readonly id: string; readonly fingerprint: string }>();
  /** The topic id and the leader epoch, because another log may have other records at the same offsets. */
  #log = "";
  /** The unfinished records from the first of these offsets up to the second have been read. */
  #startOffset = 0;
  #nextOffset = 0;
  readonly #update = new FreshRead(() => this.#readNewRecords());

  constructor(cluster: Cluster, source: Source) {
    this.#cluster = cluster;
    this.#source = source;
  }

  /** Returns the fingerprints of the jobs with an id. */
  async find(id: string): Promise<string[]> {
    return (await this.#update.get()).get(id)?.map(({ fingerprint }) => fingerprint) ?? [];
  }

  async #readNewRecords() {
    const source = this.#source;
    const { topics } = await readSoon(keyOf(source), () => this.#cluster.describeLeaders([source.topic]));
    const leader = topics[0]?.partitions.find(({ partitionIndex }) => partitionIndex === source.partition);
    const log = `${topics[0]?.topicId}:${leader?.leaderEpoch}`;
    const ranges = await readRanges(this.#cluster, source);
    const startOffset = ranges[0]?.firstOffset ?? this.#nextOffset;
    // A reset of the group makes earlier records unfinished again.
    if (log !== this.#log || startOffset < this.#startOffset) {
      this.#jobs.clear();
      this.#nextOffset = 0;
    }
    this.#log = log;
    this.#startOffset = startOffset;
    for (const offset of this.#jobs.keys()) {
      if ((rangeFrom(ranges, offset)?.firstOffset ?? Number.POSITIVE_INFINITY) > offset) this.#jobs.delete(offset);
    }
    for await (const { jobs, nextOffset } of readJobs(this.#cluster, source, ranges, this.#nextOffset)) {
      for (const { record } of jobs) {
        const id = idOf(source, record);
        if (id === `${source.partition}:${record.offset}` || !POSITION.test(id)) continue;
        this.#jobs.set(record.offset, { id, fingerprint: fingerprintOf(record) });
      }
      // A page can end beyond the ranges, with records that were appended meanwhile.
      this.#nextOffset = Math.min(nextOffset, ranges.at(-1)!.lastOffset + 1);
    }
    return Map.groupBy(this.#jobs.values(), ({ id }) => id);
  }
}
