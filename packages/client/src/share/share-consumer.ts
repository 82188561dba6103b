import { setMaxListeners } from "node:events";
import { nodeClock } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { ConsumedRecord } from "../records/partition-reader.ts";
import { DeliveryDispatcher } from "./delivery-dispatcher.ts";
import { LeaderTracker } from "./leader-tracker.ts";
import type { Acknowledgement, Delivery, RecordLock } from "./record-lock.ts";
import { ShareMember } from "./share-member.ts";
import { type SessionHost, ShareSession } from "./share-session.ts";

/** The callbacks must not throw. */
export interface ShareConsumerOptions {
  readonly group: string;
  readonly topics: readonly string[];
  /** The initial {@link ShareConsumer.capacity}. */
  readonly capacity: number;
  /**
   * Whether to fetch every partition of the topics as soon as any is assigned, so that no record waits for a member
   * that is busy, paused or dead. Leaders do not check assignments, in Chronik or in Kafka. It costs one session per
   * leader.
   */
  readonly fetchesUnassigned?: boolean;
  /**
   * Whether a record has so few deliveries left that it must not share a crash with similar records. Unless its earlier
   * deliveries are known to have ended with a release, it is a suspect: suspects are delivered one at a time, and
   * nothing is fetched meanwhile.
   */
  readonly isNearLimit?: (deliveryCount: number) => boolean;
  readonly onDelivery: (delivery: Delivery) => void;
  /**
   * Receives failures, but not those of a brief election. The consumer retries every failure until it is closed, so the
   * caller decides which are fatal, for example with `isRetriableError`.
   */
  readonly onError: (error: Error) => void;
  /** Receives the number of assigned partitions after joining the group, and after every change. */
  readonly onAssignment?: (partitionCount: number) => void;
  /** Receives the id of each subscribed topic that exists, after every refresh of the metadata. */
  readonly onTopicId?: (topicId: string) => void;
}

const IDLE_WAIT_MS = 500;
/** A waiting fetch delays its session's renewals and acknowledgements, and holds capacity that other leaders need. */
const BUSY_WAIT_MS = 100;
/** For heartbeats and metadata. Short, because another node can usually take over from one that does not respond. */
const CONTROL_TIMEOUT_MS = 5000;
/** A step that is this late means that the event loop is blocked. */
const BLOCKED_MS = 50;
const REMEMBERED_RELEASES_MAX = 10_000;

/**
 * A member of a share group (KIP-932) that acquires records up to its capacity, and renews their locks until they are
 * acknowledged. It starts when it is constructed, and opens its own connections.
 */
export class ShareConsumer {
  readonly #options: ShareConsumerOptions;
  readonly #closed = new AbortController();
  readonly #member: ShareMember;
  readonly #leaders: LeaderTracker;
  readonly #host: SessionHost;
  readonly #sessions = new Map<number, ShareSession>();
  readonly #dispatcher = new DeliveryDispatcher((lock, nowMs) => this.#start(lock, nowMs));
  /** The keys of the locks that this consumer has released, oldest first. */
  readonly #released = new Set<string>();
  #assigned: ReadonlySet<string> = new Set();
  #capacity: number;
  /** Number of deliveries whose acknowledgement has no outcome yet. */
  #outstanding = 0;
  #closing: Promise<void> | null = null;
  #drainWaiters: { readonly exemptCount: () => number; readonly resolve: () => void }[] = [];
  #isStepScheduled = false;
  /** When the next step should run. */
  #stepAtMs = Number.POSITIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  constructor(base: Cluster, options: ShareConsumerOptions) {
    const { group, topics } = options;
    const { signal } = this.#closed;
    // Every connection listens to the signal.
    setMaxListeners(0, signal);
    const cluster = base.clone({ signal, requestTimeoutMs: CONTROL_TIMEOUT_MS });
    const onError = (error: Error) => {
      if (!signal.aborted) options.onError(error);
    };
    this.#options = options;
    this.#capacity = options.capacity;
    this.#leaders = new LeaderTracker(cluster, { topics, signal, onError, onUpdate: () => this.#onMetadata() });
    this.#member = new ShareMember(cluster, { group, topics, onError, onAssignment: (ids) => this.#assign(ids) });
    this.#host = {
      cluster,
      groupId: group,
      memberId: this.#member.id,
      onRecord: (lock, record, deliveryCount, wasReleased) => this.#receive(lock, record, deliveryCount, wasReleased),
      onChange: () => this.#scheduleStep(),
      onStaleLeader: () => this.#leaders.refresh(),
      onError,
    };
    void this.#leaders.run();
    void this.#member.run();
  }

  /**
   * Maximum number of deliveries whose acknowledgement has no outcome yet. 0 pauses the consumer. Lowering it does not
   * affect fetches in flight.
   */
  get capacity(): number {
    return this.#capacity;
  }

  set capacity(capacity: number) {
    this.#capacity = capacity;
    this.#scheduleStep();
  }

  /**
   * Resolves when no fetch is in flight and every delivery is acknowledged, or when the consumer is destroyed.
   *
   * @param exemptCount Returns the number of deliveries not to wait for, because they wait for the caller.
   */
  drained(exemptCount: () => number = () => 0): Promise<void> {
    if (this.#closed.signal.aborted) return Promise.resolve();
    this.#scheduleStep();
    return new Promise((resolve) => this.#drainWaiters.push({ exemptCount, resolve }));
  }

  /**
   * Renews the locks that are due, and sends the acknowledgements, if callbacks keep the event loop blocked. Otherwise
   * each request would wait for the response to the last one, which takes a turn of the event loop.
   *
   * @param busyMs How long the caller has just run without yielding.
   */
  keepAlive(busyMs = 0): void {
    const nowMs = nodeClock.monotonicMs();
    if (Math.max(busyMs, nowMs - this.#stepAtMs) <= BLOCKED_MS) return;
    this.#stepAtMs = Math.max(this.#stepAtMs, nowMs);
    for (const session of this.#sessions.values()) session.keepAlive(nowMs);
  }

  /**
   * Stops fetching, waits until every delivery is acknowledged, and leaves the group. Fetches in flight still deliver
   * their records, because releasing a record would use up one of its deliveries.
   */
  close(): Promise<void> {
    this.#closing ??= this.drained().then(() => this.#leave());
    return this.#closing;
  }

  /** Closes the connections at once. The brokers release the locked records, and later remove the member. */
  destroy(): void {
    this.#member.stop();
    this.#closed.abort();
    clearTimeout(this.#timer);
    for (const session of this.#sessions.values()) session.close(new ClientError("REFUSED", "the consumer was closed"));
    this.#sessions.clear();
    for (const { resolve } of this.#drainWaiters.splice(0)) resolve();
  }

  async #leave(): Promise<void> {
    if (this.#closed.signal.aborted) return;
    await this.#member.leave().catch((cause) => {
      const message = `cannot leave group ${this.#options.group}: ${cause.message}`;
      this.#host.onError(new ClientError("NOT_NOW", message, { cause }));
    });
    this.destroy();
  }

  #onMetadata(): void {
    this.#distribute();
    for (const { partition, topicId } of this.#leaders.partitions.values()) {
      if (partition === 0) this.#options.onTopicId?.(topicId);
    }
  }

  #assign(ids: ReadonlySet<string>): void {
    if (this.#closed.signal.aborted) return;
    this.#assigned = ids;
    this.#distribute();
    this.#options.onAssignment?.(ids.size);
  }

  /** Gives each partition to fetch to the session of its leader. */
  #distribute(): void {
    if (this.#closed.signal.aborted) return;
    const { partitions } = this.#leaders;
    if ([...this.#assigned].some((id) => !partitions.has(id))) this.#leaders.refresh();
    // The first assignment shows that the coordinator has initialized the partitions' state.
    const wantsAll = this.#options.fetchesUnassigned === true && this.#assigned.size > 0;
    const wanted = [...partitions].filter(
      ([id, { leaderId }]) => leaderId >= 0 && (wantsAll || this.#assigned.has(id)),
    );
    const byLeader = Map.groupBy(wanted, ([, { leaderId }]) => leaderId);
    for (const nodeId of byLeader.keys()) {
      if (!this.#sessions.has(nodeId)) this.#sessions.set(nodeId, new ShareSession(nodeId, this.#host));
    }
    const moved = new ClientError("NOT_NOW", "the partition has a new leader");
    for (const [nodeId, session] of this.#sessions) {
      session.partitions = new Map(byLeader.get(nodeId));
      session.isAssigned = [...session.partitions.keys()].some((id) => this.#assigned.has(id));
      // The locks of a partition that is merely no longer assigned stay valid.
      session.losePartitions((id) => ![nodeId, -1, undefined].includes(partitions.get(id)?.leaderId), moved);
      // A node that leads nothing may be down, and its fetch must not hold capacity until it times out.
      if (![...partitions.values()].some(({ leaderId }) => leaderId === nodeId) && !session.hasLocks) this.#end(nodeId);
    }
    this.#scheduleStep();
  }

  #end(nodeId: number): void {
    this.#sessions.get(nodeId)!.close(new ClientError("NOT_NOW", `the session with node ${nodeId} has ended`));
    this.#sessions.delete(nodeId);
  }

  /** Returns whether the record is a suspect. */
  #receive(lock: RecordLock, record: ConsumedRecord, deliveryCount: number, isReportedReleased: boolean): boolean {
    let outcome: Promise<void> | undefined;
    const acknowledge = (type: Acknowledgement) => {
      outcome ??= this.#acknowledge(lock, type);
      return outcome;
    };
    const isHeld = () => this.#isHeld(lock, nodeClock.monotonicMs());
    const checkHeld = () => {
      this.#scheduleStep();
      return lock.check(nodeClock.monotonicMs()).then(isHeld);
    };
    const wasReleased = isReportedReleased || (deliveryCount > 1 && this.#released.has(lock.key));
    lock.delivery = { record, deliveryCount, wasReleased, onLost: null, isHeld, checkHeld, acknowledge };
    const isNearLimit = deliveryCount > 1 && this.#options.isNearLimit?.(deliveryCount) === true;
    const isSuspect = isNearLimit && !wasReleased;
    this.#outstanding++;
    this.#dispatcher.add(lock, isSuspect);
    return isSuspect;
  }

  /** A record whose lock ended while it waited is not delivered, because another member may have it by now. */
  #start(lock: RecordLock, nowMs: number): void {
    if (!this.#isHeld(lock, nowMs)) return this.#finish(lock);
    this.#options.onDelivery(lock.delivery!);
    this.keepAlive(nodeClock.monotonicMs() - nowMs);
  }

  /** Gives up an expired lock at once, or the response to a renewal in flight would revive it. */
  #isHeld(lock: RecordLock, nowMs: number): boolean {
    for (const session of this.#sessions.values()) session.expire(lock, nowMs);
    return lock.loss === null;
  }

  #acknowledge(lock: RecordLock, type: Acknowledgement): Promise<void> {
    if (type === "release" && lock.loss === null && this.#released.add(lock.key).size > REMEMBERED_RELEASES_MAX) {
      this.#released.delete(this.#released.values().next().value!);
    }
    const outcome = lock.acknowledge(type).finally(() => this.#finish(lock));
    this.keepAlive();
    this.#scheduleStep();
    return outcome;
  }

  #finish(lock: RecordLock): void {
    this.#outstanding--;
    this.#dispatcher.finish(lock);
    this.#scheduleStep();
  }

  /** Defers the step, so that the acknowledgements of one turn of the event loop share a request. */
  #scheduleStep(): void {
    if (this.#isStepScheduled) return;
    this.#isStepScheduled = true;
    this.#stepAtMs = Math.min(this.#stepAtMs, nodeClock.monotonicMs());
    setImmediate(() => {
      this.#isStepScheduled = false;
      if (!this.#closed.signal.aborted) this.#step();
    });
  }

  /** Starts the next request of every session that has none in flight. */
  #step(): void {
    const nowMs = nodeClock.monotonicMs();
    for (const [nodeId, session] of this.#sessions) {
      if (session.partitions.size === 0 && !session.hasLocks && session.reserved === 0) this.#end(nodeId);
      else session.maintain(nowMs);
    }
    const sessions = [...this.#sessions.values()];
    if (this.#closing === null && !this.#dispatcher.hasSuspects) this.#startFetches(sessions, nowMs);
    for (const session of sessions) session.flush(nowMs);
    if (this.#drainWaiters.length > 0 && sessions.every(({ reserved }) => reserved === 0))
      this.#resolveDrained(sessions);
    clearTimeout(this.#timer);
    const nextMs = Math.min(...sessions.map((session) => session.nextDeadline(nowMs)));
    if (Number.isFinite(nextMs)) this.#timer = setTimeout(() => this.#scheduleStep(), Math.ceil(nextMs - nowMs));
    this.#stepAtMs = this.#isStepScheduled ? nowMs : nextMs;
  }

  #resolveDrained(sessions: readonly ShareSession[]): void {
    const isEmpty = this.#outstanding === 0 && !sessions.some(({ hasLocks }) => hasLocks);
    const unblockedCount = this.#outstanding - this.#dispatcher.blockedCount;
    this.#drainWaiters = this.#drainWaiters.filter(({ exemptCount, resolve }) => {
      const isDrained = isEmpty || (unblockedCount > 0 && unblockedCount <= exemptCount());
      if (isDrained) resolve();
      return !isDrained;
    });
  }

  /**
   * Divides the free capacity among the leaders, starting with the one that has waited longest. While one leader has
   * records, fetches from the others do not wait, so that they return their share at once.
   *
   * Leaders that may have suspects are probed in turn for a single record, because a crash also uses up a delivery of
   * the records that are still waiting to start.
   */
  #startFetches(sessions: readonly ShareSession[], nowMs: number): void {
    let free = sessions.reduce((rest, { reserved }) => rest - reserved, this.#capacity - this.#outstanding);
    const ready = sessions.filter((session) => session.canFetch(nowMs)).sort((a, b) => a.fetchedAtMs - b.fetchedAtMs);
    const withRecords = sessions.filter(({ hasRecords }) => hasRecords);
    // While all are idle, a share is kept for each, so that all can wait for records at the same time.
    let shares = withRecords.length > 0 ? ready.length : sessions.filter(({ reserved }) => reserved === 0).length;
    const isIdle = this.#outstanding === 0 && this.#capacity >= sessions.length;
    const needsProbe = (session: ShareSession) => session.mayHaveSuspects && this.#options.isNearLimit !== undefined;
    const isProbing = (session: ShareSession) =>
      needsProbe(session) && session.reserved > 0 && !session.isOverdue(nowMs);
    for (const session of ready) {
      if (free <= 0) return;
      if (needsProbe(session)) {
        if (sessions.some(isProbing)) continue;
        free--;
        // The leader may first have to load the state of its partitions.
        session.fetch(1, BUSY_WAIT_MS);
        continue;
      }
      const share = Math.ceil(free / shares--);
      free -= share;
      // With too few slots for all leaders, each member waits at its own, so that the group waits at all of them.
      const isPolled = !session.isAssigned && this.#capacity - this.#outstanding < sessions.length;
      const mayWait = !isPolled && withRecords.every((other) => other === session) && !session.hasAcknowledgements;
      const waitMs = isIdle && (withRecords.length === 0 || sessions.length === 1) ? IDLE_WAIT_MS : BUSY_WAIT_MS;
      session.fetch(share, mayWait ? waitMs : 0);
    }
  }
}
