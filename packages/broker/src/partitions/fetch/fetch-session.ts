import type { Partition } from "../replica/partition.ts";
import type { FetchWaiter } from "../replica/read/fetch-waiters.ts";
import type { FetchedPartition } from "./fetched-partition.ts";
import type { FetchedTopic, FetchRequest, WantedPartition } from "./received-fetch.ts";

/** This many characters of a topic name cost as much as one partition. */
const NAME_LENGTH = 250;
const EPOCH_MAX = 0x7fffffff;

interface SessionTopic extends FetchedTopic {
  readonly partitions: Map<number, SessionPartition>;
}

/** The results of a fetch that is about to respond. */
export interface FetchResults {
  readonly parts: readonly FetchedPartition[];
  /** Whether the partition may have more for the client even if it does not change. */
  mayHaveMore(part: FetchedPartition): boolean;
}

/** A session's current fetch, which is waiting or reading. */
export interface SessionReader {
  /** Called when a partition may have changed. */
  wake(): void;
  /** Aborts the fetch with an error response, or with no response if `errorCode` is null. */
  end(errorCode: number | null): void;
}

/** One partition in a session: the client's fetch parameters and the offsets last sent to it. */
export class SessionPartition implements FetchWaiter<Partition> {
  readonly topic: FetchedTopic;
  wanted: WantedPartition;
  /** The result of the current fetch; null if it has not examined this partition. */
  found: FetchedPartition | null = null;
  #session: FetchSession | null;
  /** The partition whose changes wake this object. */
  #partition: Partition | null = null;
  #highWatermark = -1;
  #lastStableOffset = -1;
  #logStartOffset = -1;

  constructor(session: FetchSession, topic: FetchedTopic, wanted: WantedPartition) {
    this.#session = session;
    this.topic = topic;
    this.wanted = wanted;
  }

  get isOver(): boolean {
    return this.#session === null;
  }

  wake(): void {
    this.#session?.wake(this);
  }

  /** Subscribes to changes of the partition. */
  listenTo(partition: Partition | null): void {
    if (partition === null || partition === this.#partition) return;
    this.#partition = partition;
    partition.addFetchWaiter(this);
  }

  /** Records the state sent to the client. Returns false if it is unchanged and can be omitted from the response. */
  recordSent(found: FetchedPartition): boolean {
    const { highWatermark, lastStableOffset, logStartOffset } = found;
    const hasChanged =
      found.records.byteLength > 0 ||
      found.isUrgent ||
      found.preferredReadReplica >= 0 ||
      highWatermark !== this.#highWatermark ||
      lastStableOffset !== this.#lastStableOffset ||
      logStartOffset !== this.#logStartOffset;
    // Ensures that the client is notified when the error clears.
    this.#highWatermark = found.isUrgent ? -1 : highWatermark;
    this.#lastStableOffset = lastStableOffset;
    this.#logStartOffset = logStartOffset;
    return hasChanged;
  }

  /** Drops the references, because the partition may retain this object for a while and must not retain the session. */
  forget(): void {
    this.#session = null;
    this.#partition = null;
    this.found = null;
  }
}

/**
 * An incremental fetch session (KIP-227). It remembers a client's partitions, so that requests and responses include
 * only changes.
 *
 * Invariant: a partition that is not in `#due` has nothing new for the client, because partitions report their own
 * changes. The cost of a fetch is therefore proportional to the changes, not to the size of the session.
 */
export class FetchSession {
  readonly id: number;
  readonly usesTopicIds: boolean;
  readonly createdMs: number;
  lastUsedMs: number;
  /** The epoch expected in the next request. */
  epoch = 1;
  readonly #topics = new Map<string, SessionTopic>();
  /** Partitions that may have changes. Those that did not fit into the last response come first. */
  readonly #due = new Set<SessionPartition>();
  #reader: SessionReader | null = null;
  /** Request parameters that affect the result for all partitions. */
  #terms: Pick<FetchRequest, "isolationLevel" | "rackId">;
  #size = 0;
  #namesCost = 0;

  constructor(options: { id: number; usesTopicIds: boolean; nowMs: number; request: FetchRequest }) {
    this.id = options.id;
    this.usesTopicIds = options.usesTopicIds;
    this.createdMs = options.nowMs;
    this.lastUsedMs = options.nowMs;
    this.#terms = termsOf(options.request);
  }

  /** Number of partitions. */
  get size(): number {
    return this.#size;
  }

  /** Memory use of the session, in units of one partition. */
  get cost(): number {
    return this.#size + this.#namesCost;
  }

  /** Applies an incremental request. */
  update(request: FetchRequest): void {
    this.epoch = this.epoch === EPOCH_MAX ? 1 : this.epoch + 1;
    for (const topic of request.topics) {
      for (const wanted of topic.partitions) this.#due.add(this.#want(topic, wanted));
    }
    for (const { partitions, ...topic } of request.forgottenTopicsData) {
      for (const partition of partitions) this.#forget(topic, partition);
    }
    const terms = termsOf(request);
    if (terms.isolationLevel === this.#terms.isolationLevel && terms.rackId === this.#terms.rackId) return;
    this.#terms = terms;
    this.markTopicsDue(() => true);
  }

  /** Marks topics as due after a change that their partitions do not report. */
  markTopicsDue(isAffected: (topic: FetchedTopic) => boolean): void {
    for (const topic of this.#topics.values()) {
      if (isAffected(topic)) for (const one of topic.partitions.values()) this.#due.add(one);
    }
  }

  /** Initializes the session from a full fetch that is about to respond. */
  begin(fetch: FetchResults): void {
    const examined = new Set<SessionPartition>();
    for (const part of fetch.parts) {
      const one = this.#want(part.topic, part.wanted);
      one.found = part;
      one.listenTo(part.partition);
      examined.add(one);
    }
    this.settle(fetch, examined);
  }

  /** Starts a fetch. A previous one that is still pending fails, because the client no longer expects its response. */
  read(reader: SessionReader, overtakenError: number): void {
    this.#reader?.end(overtakenError);
    this.#reader = reader;
  }

  wake(partition: SessionPartition): void {
    this.#due.add(partition);
    this.#reader?.wake();
  }

  /** Removes and returns the due partitions. The caller must settle or requeue them. */
  takeDue(): readonly SessionPartition[] {
    const due = [...this.#due];
    this.#due.clear();
    return due;
  }

  /** Marks partitions as due again when a fetch ends without sending its results. */
  requeue(examined: Iterable<SessionPartition>): void {
    this.#reader = null;
    for (const one of examined) {
      one.found = null;
      if (!one.isOver) this.#due.add(one);
    }
  }

  /** Completes a fetch. Returns the partitions with changes and records them as sent. */
  settle(fetch: FetchResults, examined: Iterable<SessionPartition>): readonly FetchedPartition[] {
    this.#reader = null;
    const woken = this.takeDue();
    const changed: FetchedPartition[] = [];
    const served: SessionPartition[] = [];
    for (const one of examined) {
      const found = one.found!;
      one.found = null;
      if (one.recordSent(found)) changed.push(found);
      if (found.records.byteLength > 0) served.push(one);
      else if (fetch.mayHaveMore(found)) this.#due.add(one);
    }
    for (const one of woken) this.#due.add(one);
    // Partitions that returned records move to the end of the queue, so that none starves.
    for (const one of served) {
      this.#due.delete(one);
      this.#due.add(one);
    }
    return changed;
  }

  end(errorCode: number | null): void {
    for (const { partitions } of this.#topics.values()) for (const one of partitions.values()) one.forget();
    this.#topics.clear();
    this.#due.clear();
    this.#size = 0;
    this.#reader?.end(errorCode);
  }

  #want(topic: FetchedTopic, wanted: WantedPartition): SessionPartition {
    const key = this.#keyOf(topic);
    let known = this.#topics.get(key);
    if (known === undefined) {
      known = { topic: topic.topic, topicId: topic.topicId, partitions: new Map() };
      this.#topics.set(key, known);
      this.#namesCost += nameCost(known);
    }
    let one = known.partitions.get(wanted.partition);
    if (one === undefined) {
      one = new SessionPartition(this, known, wanted);
      known.partitions.set(wanted.partition, one);
      this.#size++;
    } else one.wanted = wanted;
    return one;
  }

  #forget(topic: FetchedTopic, partition: number): void {
    const key = this.#keyOf(topic);
    const known = this.#topics.get(key);
    const one = known?.partitions.get(partition);
    if (known === undefined || one === undefined) return;
    known.partitions.delete(partition);
    this.#due.delete(one);
    this.#size--;
    one.forget();
    if (known.partitions.size > 0) return;
    this.#topics.delete(key);
    this.#namesCost -= nameCost(known);
  }

  #keyOf({ topic, topicId }: FetchedTopic): string {
    return this.usesTopicIds ? topicId : topic;
  }
}

function termsOf({ isolationLevel, rackId }: FetchRequest): Pick<FetchRequest, "isolationLevel" | "rackId"> {
  return { isolationLevel, rackId };
}

function nameCost({ topic }: FetchedTopic): number {
  return 1 + Math.floor(topic.length / NAME_LENGTH);
}
