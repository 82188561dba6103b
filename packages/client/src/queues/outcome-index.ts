/** Remembers where the outcomes of a queue are, so that each record of the outcome topic is scanned only once. */
import { nodeClock } from "@chronik/common";
import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { haveSameLineage } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import { FreshRead } from "../fresh-read.ts";
import { EARLIEST, LATEST } from "../topics/offsets.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { INSPECTION_TIMEOUT_MS, readSoon, unlessDenied } from "./inspection.ts";
import { NO_SCHEDULE_TOPIC, outcomeTopicOf, type QueueName } from "./names.ts";
import { type JobOutcome, type OutcomeState, parseOutcomeRecord } from "./outcome-records.ts";
import { PartialRead } from "./partial-read.ts";
import { valueIn } from "./queue-configs.ts";
import { readOffsets } from "./queue-state.ts";
import { readRecordPages } from "./record-pages.ts";

/** A record of the outcome topic. */
interface Entry {
  readonly partition: number;
  readonly offset: number;
  readonly timeMs: number;
  readonly runId: string;
}

/** An outcome without its result and error, which {@link OutcomeIndex.load} reads. */
export interface OutcomeEntry extends Entry {
  readonly id: string;
  readonly state: OutcomeState;
  /** The position of the job's last record in the queue's topic. */
  readonly jobPartition: number;
  readonly jobOffset: number;
  readonly redriveId?: string | null;
}

/** What has been read of one partition. The maps are by job id, and in the order of offsets. */
interface Scan {
  readonly leaderEpoch: number;
  readonly outcomes: Map<string, OutcomeEntry>;
  readonly claims: Map<string, Entry>;
  /** By {@link runKey}, the last outcomes that a later job with the same id has replaced. A wait may still need one. */
  readonly replaced: Map<string, OutcomeEntry>;
  nextOffset: number;
}

/** An index that is not used for this long is dropped. */
const IDLE_MS = 5 * 60_000;
const REPLACED_MAX = 10_000;
const indexes = new WeakMap<Cluster, Map<string, { readonly index: OutcomeIndex; readonly timer: NodeJS.Timeout }>>();

/** Returns the index that the users of one client share. */
export function outcomeIndexOf(cluster: Cluster, queue: QueueName): OutcomeIndex {
  const own = indexes.getOrInsertComputed(cluster, () => new Map());
  const key = JSON.stringify([queue.topic, queue.group]);
  const { index, timer } = own.getOrInsertComputed(key, () => ({
    index: new OutcomeIndex(cluster, queue),
    timer: deleteWhenIdle(new WeakRef(own), key),
  }));
  timer.refresh();
  return index;
}

/** The timer must not keep the index of a client that is no longer used, as the console has one for each request. */
function deleteWhenIdle(own: WeakRef<Map<string, unknown>>, key: string): NodeJS.Timeout {
  return setTimeout(() => own.deref()?.delete(key), IDLE_MS).unref();
}

export class OutcomeIndex {
  readonly #cluster: Cluster;
  readonly #queue: QueueName;
  readonly #topic: string;
  readonly #scans = new Map<number, Scan>();
  /** The ids of the queue's topic and of the outcome topic that the scans apply to. */
  #topicIds = "";
  #retentionMs = Number.POSITIVE_INFINITY;
  readonly #newRecords = new FreshRead(() => this.#readNewRecords());

  constructor(cluster: Cluster, queue: QueueName) {
    this.#cluster = cluster;
    this.#queue = queue;
    this.#topic = outcomeTopicOf(queue.topic);
  }

  /**
   * Reads the records that were written before the call. Concurrent calls share the requests. Returns the partitions
   * that it has skipped.
   *
   * @throws ClientError
   */
  refresh(): Promise<PartialRead> {
    return this.#newRecords.get();
  }

  /** Returns the first offset of a partition that has not been read, or null if the partition is unknown. */
  nextOffsetOf(partition: number): number | null {
    return this.#scans.get(partition)?.nextOffset ?? null;
  }

  /** Returns the newest outcome of an id, even if it has expired or another job has claimed the id. */
  newest(id: string): OutcomeEntry | null {
    let outcome: OutcomeEntry | undefined;
    for (const { outcomes } of this.#scans.values()) outcome = newerOf(outcome, outcomes.get(id));
    return outcome ?? null;
  }

  /**
   * Returns the newest outcome of an id, unless it has expired.
   *
   * @param runId The run that it must belong to. By default, the last one that has claimed the id.
   */
  get(id: string, runId: string | null = null): OutcomeEntry | null {
    const newest = this.newest(id);
    if (newest === null) return null;
    let last: Entry = newest;
    for (const { claims } of this.#scans.values()) last = newerOf(last, claims.get(id))!;
    const { replaced } = this.#scans.get(newest.partition)!;
    // A quick job finishes before its claim is written, and so can the next job. Such a claim hides nothing.
    const wanted = runId ?? (replaced.has(runKey(id, last.runId)) ? newest : last).runId;
    const outcome = newest.runId === wanted ? newest : replaced.get(runKey(id, wanted));
    return outcome !== undefined && outcome.timeMs >= nodeClock.nowMs() - this.#retentionMs ? outcome : null;
  }

  /** Yields the outcomes that {@link get} returns. */
  *entries(): Generator<OutcomeEntry> {
    for (const { outcomes } of this.#scans.values()) {
      for (const entry of outcomes.values()) if (this.get(entry.id) === entry) yield entry;
    }
  }

  /**
   * Reads outcomes. Omits those that retention or compaction has removed since the last refresh.
   *
   * @throws ClientError
   */
  async load(entries: readonly OutcomeEntry[]): Promise<Map<OutcomeEntry, JobOutcome>> {
    const loaded = new Map<OutcomeEntry, JobOutcome>();
    for (const [partition, own] of Map.groupBy(entries, (entry) => entry.partition)) {
      const byOffset = new Map(own.map((entry) => [entry.offset, entry]));
      const offsets = [...byOffset.keys()].sort((a, b) => a - b);
      const end = offsets.at(-1)! + 1;
      const skip = (from: number) => offsets.find((offset) => offset >= from) ?? end;
      const source = { topic: this.#topic, partition, end, timeoutMs: INSPECTION_TIMEOUT_MS };
      for await (const { records } of readRecordPages(this.#cluster, source, 0, skip)) {
        for (const record of records) {
          const entry = byOffset.get(record.offset);
          const parsed = entry && parseOutcomeRecord(record);
          if (!parsed || parsed.group === null || parsed.id !== entry.id || parsed.source.runId !== entry.runId)
            continue;
          // A copy, because a view would keep the whole response in memory.
          const { result } = parsed.outcome;
          loaded.set(entry, { ...parsed.outcome, result: result && Buffer.from(result) });
        }
      }
    }
    return loaded;
  }

  async #readNewRecords(): Promise<PartialRead> {
    const partial = new PartialRead();
    const layout = await readSoon(`topic ${this.#topic}`, () => this.#describe());
    const topicIds = layout === null ? "" : `${layout.queueTopicId} ${layout.topicId}`;
    if (topicIds !== this.#topicIds) this.#scans.clear();
    this.#topicIds = topicIds;
    if (layout === null) return partial;
    this.#retentionMs = layout.retentionMs;
    const keys = layout.partitions.map(({ partitionIndex: partition, leaderEpoch }) => {
      return { topic: this.#topic, partition, leaderEpoch };
    });
    if (layout.partitions.some(({ leaderId }) => leaderId < 0)) await partial.findOnline(this.#cluster, keys);
    for (const key of keys) {
      // A new leader may have other records at the offsets that have been read.
      if (this.#scans.get(key.partition)?.leaderEpoch !== key.leaderEpoch) this.#scans.delete(key.partition);
      const scan = await partial.read(key, () => this.#scan(key, layout.queueTopicId));
      if (scan === null) this.#scans.delete(key.partition);
      else this.#scans.set(key.partition, scan);
    }
    return partial;
  }

  /** Returns null if the queue's topic or the outcome topic does not exist. */
  async #describe() {
    const names = [this.#queue.topic, this.#topic];
    const { topics } = await this.#cluster.describeLeaders(names);
    const [queue, own] = names.map((wanted) => topics.find(({ name }) => name === wanted)!);
    if (NO_SCHEDULE_TOPIC.has(own!.errorCode) || queue!.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION)
      return null;
    for (const topic of [queue!, own!]) this.#cluster.checkResponse(metadata, `topic ${topic.name}`, topic);
    const configs = await unlessDenied(readConfigs(this.#cluster, { type: "topic", name: this.#topic }));
    const ageMs = Number(valueIn(configs, "retention.ms") ?? -1);
    const retentionMs = ageMs < 0 ? Number.POSITIVE_INFINITY : ageMs;
    return { queueTopicId: queue!.topicId, topicId: own!.topicId, partitions: own!.partitions, retentionMs };
  }

  async #scan(key: TopicPartition & { readonly leaderEpoch: number }, queueTopicId: string): Promise<Scan> {
    const { partition, leaderEpoch } = key;
    const offsetAt = async (timestamp: number) => {
      const read = () => readOffsets(this.#cluster, [key], { timestamp, isolation: "read_committed" });
      return (await readSoon(keyOf(key), read)).get(keyOf(key))!;
    };
    const [start, end] = await Promise.all([offsetAt(EARLIEST), offsetAt(LATEST)]);
    const scan: Scan = this.#scans.get(partition) ?? {
      leaderEpoch,
      outcomes: new Map(),
      claims: new Map(),
      replaced: new Map(),
      nextOffset: 0,
    };
    const source = { ...key, end, timeoutMs: INSPECTION_TIMEOUT_MS };
    const from = Math.max(start, scan.nextOffset);
    for await (const { records } of readRecordPages(this.#cluster, source, from, (offset) => offset)) {
      for (const record of records) {
        const parsed = parseOutcomeRecord(record);
        const { offset, timestamp: timeMs } = record;
        if (parsed?.group === null) {
          append(scan.claims, parsed.id, { partition, offset, timeMs, runId: parsed.runId });
        } else if (parsed?.group === this.#queue.group && haveSameLineage(parsed.source.topicId, queueTopicId)) {
          const { id, state } = parsed.outcome;
          const { runId, partition: jobPartition, offset: jobOffset, redriveId = null } = parsed.source;
          addOutcome(scan, { partition, offset, timeMs, runId, id, state, jobPartition, jobOffset, redriveId });
        }
      }
    }
    scan.nextOffset = Math.max(from, end);
    for (const entries of [scan.outcomes, scan.claims]) dropBefore(entries, start);
    return scan;
  }
}

/**
 * A worker can crash after it has freed a job's id, and before it acknowledges the job. The job then runs again, and
 * its second outcome must not replace or reveal anything if a later job has taken the id meanwhile. A crash after
 * the copy for a retry has the same effect.
 */
function isLateRepetition({ outcomes, replaced, claims }: Scan, entry: OutcomeEntry): boolean {
  const { id, runId } = entry;
  const newest = outcomes.get(id);
  const first = newest?.runId === runId ? newest : replaced.get(runKey(id, runId));
  // A redrive takes the id again.
  if (first === undefined || first.redriveId !== entry.redriveId) return false;
  const claim = claims.get(id);
  return first !== newest || (claim !== undefined && claim.runId !== runId && claim.offset > first.offset);
}

function addOutcome(scan: Scan, entry: OutcomeEntry): void {
  if (isLateRepetition(scan, entry)) return;
  const { outcomes, replaced } = scan;
  const earlier = outcomes.get(entry.id);
  if (earlier !== undefined && earlier.runId !== entry.runId)
    append(replaced, runKey(entry.id, earlier.runId), earlier);
  if (replaced.size > REPLACED_MAX) replaced.delete(replaced.keys().next().value!);
  append(outcomes, entry.id, entry);
}

function runKey(id: string, runId: string): string {
  return JSON.stringify([id, runId]);
}

function append<Value>(entries: Map<string, Value>, id: string, entry: Value): void {
  entries.delete(id);
  entries.set(id, entry);
}

function dropBefore(entries: Map<string, Entry>, start: number): void {
  for (const [id, { offset }] of entries) {
    if (offset >= start) return;
    entries.delete(id);
  }
}

/** The topic is created with one partition. If it has more, only the writers' clocks order their records. */
function newerOf<Value extends Entry>(a: Value | undefined, b: Value | undefined): Value | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return (a.partition === b.partition ? a.offset > b.offset : a.timeMs > b.timeMs) ? a : b;
}
