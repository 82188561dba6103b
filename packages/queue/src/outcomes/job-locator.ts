/**
 * Finds unfinished jobs by id, for many callers at once. Unlike `findJob`, it does not read the backlog again for each
 * search, and it cannot miss a job that moves meanwhile.
 *
 * A job moves between the queue's topic and the schedule topic, and is written to its new place before it leaves the
 * old one. If it is neither among the unfinished records nor, a moment later, among the delayed jobs, then it has
 * either ended or been appended to the topic in between. The last step therefore reads the appended records.
 */
import {
  type Cluster,
  checkUnambiguous,
  FreshRead,
  headersOf,
  PartialRead,
  type QueueName,
  readSoon,
  readStoredJobs,
} from "@chronik/client";
import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { QUEUE_HEADERS } from "../headers.ts";
import { retryHeader } from "../job.ts";
import { PartitionJobs } from "./partition-jobs.ts";

export interface JobQuery {
  readonly id: string;
  /** Null for any job with the id. */
  readonly runId: string | null;
  /** A record to ignore. */
  readonly except: { readonly jobPartition: number; readonly jobOffset: number } | null;
}

export interface JobPlace {
  readonly state: "waiting" | "active" | "delayed";
  /** Null if the job keeps no outcome. */
  readonly runId: string | null;
  /** Whether the scheduler has sent the job to the topic, where it may already have finished. */
  readonly isSent?: boolean;
}

interface Search {
  readonly places: Map<JobQuery, JobPlace>;
  readonly partial: PartialRead;
}

/** Limits the concurrent requests for delayed jobs. */
const LOOKUPS_MAX = 16;
/** What is known of the backlog is dropped after this long without a search. */
const IDLE_MS = 60_000;

export class JobLocator {
  readonly queue: QueueName;
  readonly #cluster: Cluster;
  /** By topic id, partition and leader epoch, because another log may have other records at the same offsets. */
  #partitions = new Map<string, PartitionJobs>();
  #queries: JobQuery[] = [];
  readonly #search = new FreshRead(() => this.#searchAll(this.#queries.splice(0)));
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(cluster: Cluster, queue: QueueName) {
    this.#cluster = cluster;
    this.queue = queue;
  }

  /**
   * Returns null if at some time during the call there was no such unfinished job.
   *
   * @throws ClientError, also if the id names several jobs, or if the job was not found and a partition is unavailable.
   */
  async locate(query: JobQuery): Promise<JobPlace | null> {
    this.#queries.push(query);
    const { places, partial } = await this.#search.get();
    if (!places.has(query)) partial.requireComplete(query.id);
    else if (query.runId === null) await checkUnambiguous(this.#cluster, this.queue, query.id);
    return places.get(query) ?? null;
  }

  async #searchAll(queries: readonly JobQuery[]): Promise<Search> {
    const search: Search = { places: new Map(), partial: new PartialRead() };
    const { places, partial } = search;
    const partitions = await this.#openPartitions(partial);
    if (partitions.length === 0) return search;
    const open = () => queries.filter((query) => !places.has(query));
    const inEach = async (step: (jobs: PartitionJobs, partition: number) => Promise<void>) => {
      if (open().length === 0) return;
      const { topic } = this.queue;
      const steps = partitions.map(({ jobs, partition }) =>
        partial.read({ topic, partition }, () => step(jobs, partition)),
      );
      // No read may still change a partition's state when the next search starts.
      for (const result of await Promise.allSettled(steps)) if (result.status === "rejected") throw result.reason;
    };
    const match = (jobs: PartitionJobs, partition: number) => {
      for (const query of open()) {
        const isExcepted = (offset: number) =>
          query.except?.jobPartition === partition && query.except.jobOffset === offset;
        const job = jobs.find(query.id).find((each) => isRunOf(query, each.runId) && !isExcepted(each.offset));
        if (job !== undefined) places.set(query, { state: jobs.stateAt(job.offset)!, runId: job.runId });
      }
    };
    await inEach(async (jobs, partition) => {
      await jobs.update();
      await jobs.readPositions(queries.map(({ id }) => id));
      match(jobs, partition);
    });
    await inEach((jobs, partition) => jobs.readBacklog().then(() => match(jobs, partition)));
    await this.#findDelayed(open(), search);
    const byId = Map.groupBy(open(), ({ id }) => id);
    await inEach((jobs) =>
      jobs.readArrivals(({ id, runId }) => {
        for (const query of byId.get(id) ?? [])
          if (isRunOf(query, runId)) places.set(query, { state: "waiting", runId });
      }),
    );
    return search;
  }

  async #findDelayed(queries: readonly JobQuery[], { places }: Search): Promise<void> {
    const remaining = Map.groupBy(queries, ({ id }) => id).entries();
    const lookUp = async () => {
      for (const [id, own] of remaining) {
        for await (const job of readStoredJobs(this.#cluster, this.queue, id, true)) {
          const runId = retryHeader({ topic: this.queue.topic, headers: headersOf(job) }, QUEUE_HEADERS.keepOutcome);
          for (const query of own)
            if (isRunOf(query, runId)) places.set(query, { state: "delayed", runId, isSent: job.isSent });
        }
      }
    };
    await Promise.all(Array.from({ length: LOOKUPS_MAX }, lookUp));
  }

  /** Returns none if the topic does not exist. */
  async #openPartitions(partial: PartialRead): Promise<{ jobs: PartitionJobs; partition: number }[]> {
    const { topic } = this.queue;
    const { topicId, partitions } = await readSoon(`topic ${topic}`, async () => {
      const described = (await this.#cluster.describeLeaders([topic])).topics[0]!;
      const isMissing = described.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      if (!isMissing) this.#cluster.checkResponse(metadata, `topic ${topic}`, described);
      return described;
    });
    const keys = partitions.map(({ partitionIndex: partition, leaderEpoch }) => {
      const key = `${topicId}:${partition}:${leaderEpoch}`;
      const jobs = this.#partitions.get(key) ?? new PartitionJobs(this.#cluster, this.queue, partition);
      return { topic, partition, key, jobs };
    });
    this.#partitions = new Map(keys.map(({ key, jobs }) => [key, jobs]));
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => this.#partitions.clear(), IDLE_MS).unref();
    if (partitions.some(({ leaderId }) => leaderId < 0)) await partial.findOnline(this.#cluster, keys);
    return keys;
  }
}

function isRunOf(query: JobQuery, runId: string | null): boolean {
  return query.runId === null || query.runId === runId;
}
