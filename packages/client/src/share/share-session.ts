import { nodeClock } from "@chronik/common";
import {
  type AnyApi,
  acknowledgeTypes,
  errorCodes,
  type RequestInputOf,
  type ResponseOf,
  type ShareFetchResponse,
  shareAcknowledge,
  shareAcquireModes,
  shareFetch,
  shareSessionEpochs,
} from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { Connection } from "../connection/connection.ts";
import type { ConsumedRecord } from "../records/partition-reader.ts";
import { keyOf } from "../topics/partitions.ts";
import { splitAcquired } from "./acquired-records.ts";
import { Backoff } from "./backoff.ts";
import { idOf, RecordLock, type SharePartition } from "./record-lock.ts";

/** What a session needs from its consumer. */
export interface SessionHost {
  readonly cluster: Cluster;
  readonly groupId: string;
  readonly memberId: string;
  /**
   * @param wasReleased Whether the broker reports that earlier deliveries ended with a release, and not with a crash.
   * @returns Whether the record is a suspect.
   */
  onRecord(lock: RecordLock, record: ConsumedRecord, deliveryCount: number, wasReleased: boolean): boolean;
  /** Called when the session can send its next request. */
  onChange(): void;
  /** Called when the node may no longer lead one of the partitions. */
  onStaleLeader(): void;
  onError(error: Error): void;
}

type FetchedPartition = ShareFetchResponse["responses"][number]["partitions"][number];

const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;
/** Minimum interval between fetches from a node that has no records. */
const IDLE_FETCH_INTERVAL_MS = 100;
/** A fetch that has taken this long suggests that the node is frozen or cut off. */
const OVERDUE_FETCH_MS = 1500;
/**
 * Counts from the latest request, because earlier responses may be unread while the event loop is blocked. It is long,
 * because a timeout costs all of the session's locks.
 */
const SILENCE_TIMEOUT_MS = 30_000;
/** Bounds how long requests can be pipelined without a response. */
const REQUEST_TIMEOUT_MS = 3_600_000;
const EPOCH_MAX = 2 ** 31 - 1;
/** Errors after which the node has none of the partition's locks. */
const PARTITION_LOST: ReadonlySet<number | null> = new Set([
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.FENCED_STATE_EPOCH,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.UNKNOWN_TOPIC_ID,
]);
/** The result for a partition that the response lacks: Kafka omits the id of a topic that it does not know. */
const UNKNOWN_TOPIC = { errorCode: errorCodes.UNKNOWN_TOPIC_ID, errorMessage: null, startOffset: -1 };

/**
 * The share session with one leader, and the locks acquired through it. The broker ends a session and releases its
 * locks when the connection closes, so a session has its own connection. It sends one request at a time, except
 * while the event loop is blocked.
 */
export class ShareSession {
  /** The partitions to fetch, by id. */
  partitions: ReadonlyMap<string, SharePartition> = new Map();
  /** Whether any of them is assigned to this member. */
  isAssigned = false;
  /** Whether the last fetch acquired anything. */
  hasRecords = false;
  /** Whether the last fetch acquired a suspect, or there has been no fetch yet. */
  mayHaveSuspects = true;
  /** Number of records that the fetch in flight may acquire. */
  reserved = 0;
  fetchedAtMs = 0;
  readonly #nodeId: number;
  readonly #host: SessionHost;
  readonly #locks = new Map<string, RecordLock>();
  readonly #fetchFailures: Backoff;
  readonly #acknowledgeFailures: Backoff;
  #connection: Connection | null = null;
  #epoch: number = shareSessionEpochs.open;
  /** The partitions in the broker's session. */
  #registered: ReadonlyMap<string, SharePartition> = new Map();
  #requestCount = 0;
  #requestedAtMs = 0;
  #isClosed = false;
  /** Fetches and acknowledgements take turns, so that neither starves the other. */
  #hasFetchedLast = false;
  #fetchAtMs = 0;
  #acknowledgeAtMs = 0;
  /** The lock duration in the latest fetch response. */
  #lockMs = 0;

  constructor(nodeId: number, host: SessionHost) {
    this.#nodeId = nodeId;
    this.#host = host;
    this.#fetchFailures = new Backoff(host.onError);
    this.#acknowledgeFailures = new Backoff(host.onError);
  }

  get #isBusy(): boolean {
    return this.#requestCount > 0;
  }

  get hasLocks(): boolean {
    return this.#locks.size > 0;
  }

  /** Whether an acknowledgement is waiting to be sent or confirmed. */
  get hasAcknowledgements(): boolean {
    for (const lock of this.#locks.values()) if (lock.acknowledgement !== null) return true;
    return false;
  }

  /** Returns the next time after `nowMs` at which there may be something to do. */
  nextDeadline(nowMs: number): number {
    let next = Number.POSITIVE_INFINITY;
    const consider = (atMs: number) => {
      if (atMs > nowMs && atMs < next) next = atMs;
    };
    consider(this.#fetchAtMs);
    if (this.reserved > 0) consider((this.isOverdue(nowMs) ? nowMs : this.fetchedAtMs) + OVERDUE_FETCH_MS);
    consider(this.#acknowledgeAtMs);
    if (this.#isBusy) consider(this.#requestedAtMs + SILENCE_TIMEOUT_MS);
    for (const { renewAtMs, expiresAtMs } of this.#locks.values()) {
      consider(renewAtMs);
      consider(expiresAtMs);
    }
    return next;
  }

  /** Does what takes precedence over fetching: expires and renews locks, connects, and acknowledges in its turn. */
  maintain(nowMs: number): void {
    for (const lock of this.#locks.values()) this.expire(lock, nowMs);
    if (this.#isBusy && this.#connection !== null && nowMs >= this.#requestedAtMs + SILENCE_TIMEOUT_MS) {
      const message = `node ${this.#nodeId} did not respond within ${SILENCE_TIMEOUT_MS / 1000} s`;
      this.#fail(new ClientError("TIMED_OUT", message));
    }
    if (this.isOverdue(nowMs)) this.#host.onStaleLeader();
    if (this.#isBusy) return;
    if (this.#connection === null) {
      if (this.partitions.size > 0 && nowMs >= this.#fetchAtMs) this.#run(() => this.#connect());
    } else if (nowMs >= this.#acknowledgeAtMs) {
      const due = this.#locksWith(
        (lock) => lock.acknowledgement === null && (lock.renewAtMs <= nowMs || lock.needsCheck),
      );
      if (due.length > 0) this.#run(() => this.#acknowledge(due, true));
      else if (this.#hasFetchedLast) this.flush(nowMs);
    }
  }

  /** Gives up a lock if it is this session's and has expired. A late acknowledgement is still sent, as it may succeed. */
  expire(lock: RecordLock, nowMs: number): void {
    if (lock.acknowledgement === null && lock.expiresAtMs <= nowMs) this.#lose([lock], expiryError());
  }

  /** Sends the waiting acknowledgements, unless a request is in flight. */
  flush(nowMs: number): void {
    if (this.#isBusy || nowMs < this.#acknowledgeAtMs) return;
    const waiting = this.#locksWith((lock) => lock.acknowledgement !== null);
    if (waiting.length === 0) return;
    this.#hasFetchedLast = false;
    this.#run(() => this.#acknowledge(waiting, false));
  }

  /**
   * Renews locks and sends acknowledgements while the event loop is blocked, which keeps responses from being read. The
   * requests are pipelined, and a renewal counts as successful until its response says otherwise.
   */
  keepAlive(nowMs: number): void {
    if (!this.#connection?.isOpen) return;
    const held = this.#locksWith((lock) => lock.acknowledgement === null && lock.expiresAtMs > nowMs);
    const waiting = this.#locksWith((lock) => lock.acknowledgement !== null && !lock.isBeingAcknowledged);
    // This session's jobs may all have finished while those of other leaders keep the event loop blocked.
    if (![...held, ...waiting].some(({ renewAtMs }) => renewAtMs <= nowMs)) return;
    for (const lock of held) lock.extend(nowMs, this.#lockMs);
    if (held.length > 0) this.#run(() => this.#acknowledge(held, true));
    if (waiting.length > 0) this.#run(() => this.#acknowledge(waiting, false));
  }

  isOverdue(nowMs: number): boolean {
    return this.reserved > 0 && nowMs >= this.fetchedAtMs + OVERDUE_FETCH_MS;
  }

  canFetch(nowMs: number): boolean {
    return !this.#isBusy && this.#connection !== null && this.partitions.size > 0 && nowMs >= this.#fetchAtMs;
  }

  fetch(maxRecords: number, maxWaitMs: number): void {
    this.reserved = maxRecords;
    this.#hasFetchedLast = true;
    this.#run(() =>
      this.#fetch(maxRecords, maxWaitMs).finally(() => {
        this.reserved = 0;
      }),
    );
  }

  /** Gives up the locks of the matching partitions. */
  losePartitions(matches: (id: string) => boolean, why: Error): void {
    this.#lose(
      this.#locksWith(({ partition }) => matches(idOf(partition.topicId, partition.partition))),
      why,
    );
  }

  /** Closes the connection, which makes the broker end the session and release its locks. */
  close(why: Error): void {
    this.#isClosed = true;
    this.#reset(why);
  }

  /** Runs a request. After a failure the session's state is unknown, so it starts over. */
  #run(request: () => Promise<void>): void {
    const connection = this.#connection;
    this.#requestCount++;
    this.#requestedAtMs = nodeClock.monotonicMs();
    void request()
      .catch((error) => {
        // Requests that fail because the session was reset add nothing to the first error.
        if (this.#connection === connection) this.#fail(error);
      })
      .finally(() => {
        this.#requestCount--;
        this.#host.onChange();
      });
  }

  #fail(error: Error): void {
    if (this.#isClosed) return;
    this.#reset(error);
    this.#fetchAtMs = nodeClock.monotonicMs() + this.#fetchFailures.fail(error);
    this.#host.onStaleLeader();
    this.#host.onChange();
  }

  #reset(why: Error): void {
    this.#connection?.close();
    this.#connection = null;
    this.#epoch = shareSessionEpochs.open;
    this.#registered = new Map();
    this.hasRecords = false;
    this.#lose([...this.#locks.values()], why);
  }

  async #connect(): Promise<void> {
    const connection = await this.#host.cluster.openConnection(this.#nodeId);
    if (this.#isClosed) return connection.close();
    this.#connection = connection;
    connection.onClose = (why) => {
      // A request in flight fails with the same error.
      if (this.#connection === connection && !this.#isBusy) this.#fail(why);
    };
  }

  async #request<Api extends typeof shareFetch | typeof shareAcknowledge>(
    api: Api & AnyApi,
    body: Partial<RequestInputOf<Api>>,
  ): Promise<ResponseOf<Api>> {
    const { cluster, groupId, memberId } = this.#host;
    const connection = this.#connection!;
    await connection.reauthenticateIfDue();
    const request = { ...body, groupId, memberId, shareSessionEpoch: this.#epoch } as RequestInputOf<Api>;
    this.#epoch = (this.#epoch % EPOCH_MAX) + 1;
    // Version 2 added lock renewal and the record limit.
    const response = await connection.request<Api>(api, request, { versionMin: 2, timeoutMs: REQUEST_TIMEOUT_MS });
    if (this.#isClosed) throw new ClientError("REFUSED", "the session is closed");
    cluster.checkResponse(api, `group ${groupId}`, response as ShareFetchResponse);
    return response;
  }

  async #fetch(maxRecords: number, maxWaitMs: number): Promise<void> {
    const { partitions } = this;
    const added = [...partitions].filter(([id]) => !this.#registered.has(id)).map(([, partition]) => partition);
    const removed = [...this.#registered].filter(([id]) => !partitions.has(id)).map(([, partition]) => partition);
    this.#registered = partitions;
    this.fetchedAtMs = nodeClock.monotonicMs();
    const response = await this.#request(shareFetch, {
      maxWaitMs,
      minBytes: 1,
      maxBytes: RESPONSE_BYTES_MAX,
      maxRecords,
      batchSize: maxRecords,
      shareAcquireMode: shareAcquireModes.recordLimit,
      topics: byTopic(added, ({ partition }) => ({ partitionIndex: partition, acknowledgementBatches: [] })),
      forgottenTopicsData: byTopic(removed, ({ partition }) => partition),
    });
    if (!this.hasRecords) this.#fetchAtMs = this.fetchedAtMs + IDLE_FETCH_INTERVAL_MS;
    this.hasRecords = false;
    this.mayHaveSuspects = false;
    this.#lockMs = response.acquisitionLockTimeoutMs;
    let failure: ClientError | null = null;
    for (const { topicId, partitions: results } of response.responses) {
      for (const result of results) {
        const id = idOf(topicId, result.partitionIndex);
        const partition = partitions.get(id);
        if (partition === undefined) continue;
        if (result.errorCode === errorCodes.NONE) {
          this.#receive(partition, result);
          continue;
        }
        failure = this.#host.cluster.responseError(shareFetch, partition, result.errorCode, result.errorMessage);
        if (PARTITION_LOST.has(result.errorCode)) this.#losePartition(id, failure);
      }
    }
    if (failure === null) this.#fetchFailures.reset();
    else this.#fetchAtMs = nodeClock.monotonicMs() + this.#fetchFailures.fail(failure);
    // One failing partition must not slow down the others.
    if (this.hasRecords) this.#fetchAtMs = 0;
  }

  #receive(partition: SharePartition, { records, acquiredRecords, wereReleased }: FetchedPartition): void {
    for (const part of splitAcquired(records ?? new Uint8Array(0), acquiredRecords)) {
      if (this.#isClosed) return;
      this.hasRecords = true;
      const { firstOffset, lastOffset } = part;
      const lock = new RecordLock(partition, { firstOffset, lastOffset });
      lock.extend(this.fetchedAtMs, this.#lockMs);
      // The broker would apply the acknowledgement of an earlier delivery to this one.
      this.#locks.get(lock.key)?.lose(new ClientError("TIMED_OUT", "the record was delivered again"));
      this.#locks.set(lock.key, lock);
      if (part.kind === "record") {
        const record = { topic: partition.topic, partition: partition.partition, ...part.record };
        if (this.#host.onRecord(lock, record, part.deliveryCount, wereReleased)) this.mayHaveSuspects = true;
      } else if (part.kind === "gap") {
        lock.acknowledgement = "gap";
      } else {
        // Another member may be able to read it. Otherwise it reaches the delivery limit.
        lock.acknowledgement = "release";
        const offsets = `offsets ${firstOffset} to ${lastOffset} of ${keyOf(partition)}`;
        const message = `cannot read ${offsets}: ${part.error.message}`;
        this.#host.onError(new ClientError("REFUSED", message, { cause: part.error }));
      }
    }
  }

  /** Renewals are sent separately, so that a group that forbids them still accepts the acknowledgements. */
  async #acknowledge(locks: readonly RecordLock[], isRenewAck: boolean): Promise<void> {
    const groups = [...Map.groupBy(locks, ({ partition }) => idOf(partition.topicId, partition.partition))];
    const sent = groups.map(([id, all]) => {
      const alone = all.find(({ isSentAlone }) => isSentAlone);
      const own = alone ? [alone] : [...all].sort((a, b) => a.range.firstOffset - b.range.firstOffset);
      return { ...own[0]!.partition, id, own };
    });
    const topics = byTopic(sent, ({ partition, own }) => ({
      partitionIndex: partition,
      acknowledgementBatches: own.map(({ range, acknowledgement }) => {
        return { ...range, acknowledgeTypes: [acknowledgeTypes[acknowledgement ?? "renew"]] };
      }),
    }));
    if (!isRenewAck) for (const { own } of sent) for (const lock of own) lock.isBeingAcknowledged = true;
    const sentAtMs = nodeClock.monotonicMs();
    const body = { isRenewAck, topics, includeStartOffset: true };
    const { responses, acquisitionLockTimeoutMs } = await this.#request(shareAcknowledge, body);
    const results = new Map(
      responses.flatMap(({ topicId, partitions }) =>
        partitions.map((each) => [idOf(topicId, each.partitionIndex), each]),
      ),
    );
    for (const { id, own, ...partition } of sent) {
      if (!isRenewAck) for (const lock of own) lock.isBeingAcknowledged = false;
      const { errorCode, errorMessage, startOffset } = results.get(id) ?? UNKNOWN_TOPIC;
      if (errorCode !== errorCodes.NONE) {
        const error = this.#host.cluster.responseError(shareAcknowledge, partition, errorCode, errorMessage);
        if (PARTITION_LOST.has(errorCode)) this.#losePartition(id, error);
        // Only the message distinguishes a group that forbids renewal from a lost lock.
        else if (isRenewAck && /renewing/i.test(errorMessage ?? "")) this.#stopRenewing(own, sentAtMs, error);
        else this.#handleRejection(own, error);
        continue;
      }
      this.#acknowledgeFailures.reset();
      for (const lock of own) {
        lock.isSentAlone = false;
        if (lock.range.lastOffset < startOffset) {
          this.#lose([lock], new ClientError("TIMED_OUT", "the broker had already ended the record's deliveries"));
        } else if (isRenewAck) {
          lock.extend(sentAtMs, acquisitionLockTimeoutMs);
          lock.passCheck(sentAtMs);
        } else if (startOffset < 0 && lock.expiresAtMs <= sentAtMs) {
          // Kafka also reports success if the record was completed or dead-lettered after its lock expired.
          this.#lose([lock], expiryError());
        } else if (this.#forget(lock)) {
          lock.confirm();
        }
      }
    }
  }

  /** Brokers check the owner of the first lock before they reject its renewal, so the rejection confirms that lock. */
  #stopRenewing(locks: readonly RecordLock[], sentAtMs: number, why: Error): void {
    locks[0]!.isSentAlone = false;
    locks[0]!.passCheck(sentAtMs);
    const due = locks.filter(({ renewAtMs }) => renewAtMs <= sentAtMs);
    for (const lock of due) lock.renewAtMs = Number.POSITIVE_INFINITY;
    if (due.length > 0) this.#host.onError(why);
  }

  #handleRejection(locks: readonly RecordLock[], error: ClientError): void {
    const nowMs = nodeClock.monotonicMs();
    if (error.code === "NOT_NOW") {
      this.#acknowledgeAtMs = nowMs + this.#acknowledgeFailures.fail(error);
      this.#lose(
        locks.filter(({ expiresAtMs }) => expiresAtMs <= nowMs),
        error,
      );
    } else if (locks.length > 1) {
      for (const lock of locks) lock.isSentAlone = true;
    } else {
      this.#lose(locks, error);
    }
  }

  #losePartition(id: string, why: Error): void {
    this.losePartitions((other) => other === id, why);
    this.#host.onStaleLeader();
  }

  #lose(locks: readonly RecordLock[], why: Error): void {
    for (const lock of locks) if (this.#forget(lock)) lock.lose(why);
  }

  /** Returns false if the lock was already lost. */
  #forget(lock: RecordLock): boolean {
    return this.#locks.get(lock.key) === lock && this.#locks.delete(lock.key);
  }

  #locksWith(matches: (lock: RecordLock) => boolean): RecordLock[] {
    return [...this.#locks.values()].filter(matches);
  }
}

function expiryError(): ClientError {
  return new ClientError("TIMED_OUT", "the lock expired before it was renewed");
}

function byTopic<Partition extends SharePartition, Encoded>(
  partitions: readonly Partition[],
  encode: (partition: Partition) => Encoded,
): { topicId: string; partitions: Encoded[] }[] {
  return [...Map.groupBy(partitions, ({ topicId }) => topicId)].map(([topicId, own]) => ({
    topicId,
    partitions: own.map(encode),
  }));
}
