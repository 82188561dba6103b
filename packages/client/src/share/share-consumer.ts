import { setMaxListeners } from "node:events";
import { groupBy, nodeClock } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { ConsumedRecord } from "../records/partition-reader.ts";
import { within } from "../within.ts";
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
  readonly onDelivery: (delivery: Delivery) => void;
  /**
   * Receives failures, but not those of a brief election. The consumer retries every failure until it is closed, so the
   * caller decides which are fatal, for example with `isRetriableError`.
   */
  readonly onError: (error: Error) => void;
  /** Receives the number of assigned partitions after joining the group, and after every change. */
  readonly onAssignment?: (partitionCount: number) => void;
}

const IDLE_WAIT_MS = 500;
/** A waiting fetch delays its session's renewals and acknowledgements, and holds capacity that other leaders need. */
const BUSY_WAIT_MS = 100;
/** For heartbeats and metadata. Short, because another node can usually take over from one that does not respond. */
const CONTROL_TIMEOUT_MS = 5000;
const LEAVE_TIMEOUT_MS = 2000;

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
  #assigned: ReadonlySet<string> = new Set();
  #capacity: number;
  /** Number of deliveries whose acknowledgement has no outcome yet. */
  #outstanding = 0;
  #closing: Promise<void> | null = null;
  #drainWaiters: (() => void)[] = [];
  #isStepScheduled = false;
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
    this.#leaders = new LeaderTracker(cluster, { topics, signal, onError, onUpdate: () => this.#distribute() });
    this.#member = new ShareMember(cluster, { group, topics, onError, onAssignment: (ids) => this.#assign(ids) });
    this.#host = {
      cluster,
      groupId: group,
      memberId: this.#member.id,
      onRecord: (lock, record, deliveryCount) => this.#deliver(lock, record, deliveryCount),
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

  /** Resolves when no fetch is in flight and every delivery is acknowledged, or when the consumer is destroyed. */
  drained(): Promise<void> {
    if (this.#closed.signal.aborted) return Promise.resolve();
    this.#scheduleStep();
    return new Promise((resolve) => this.#drainWaiters.push(resolve));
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
    for (const resolve of this.#drainWaiters.splice(0)) resolve();
  }

  async #leave(): Promise<void> {
    if (this.#closed.signal.aborted) return;
    await within(LEAVE_TIMEOUT_MS, this.#member.leave()).catch((cause) => {
      const message = `cannot leave group ${this.#options.group}: ${cause.message}`;
      this.#host.onError(new ClientError("NOT_NOW", message, { cause }));
    });
    this.destroy();
  }

  #assign(ids: ReadonlySet<string>): void {
    if (this.#closed.signal.aborted) return;
    this.#assigned = ids;
    this.#distribute();
    this.#options.onAssignment?.(ids.size);
  }

  /** Gives each assigned partition to the session of its leader. */
  #distribute(): void {
    if (this.#closed.signal.aborted) return;
    const { partitions } = this.#leaders;
    if ([...this.#assigned].some((id) => !partitions.has(id))) this.#leaders.refresh();
    const wanted = [...partitions].filter(([id, { leaderId }]) => leaderId >= 0 && this.#assigned.has(id));
    const byLeader = groupBy(wanted, ([, { leaderId }]) => leaderId);
    for (const nodeId of byLeader.keys()) {
      if (!this.#sessions.has(nodeId)) this.#sessions.set(nodeId, new ShareSession(nodeId, this.#host));
    }
    const moved = new ClientError("NOT_NOW", "the partition has a new leader");
    for (const [nodeId, session] of this.#sessions) {
      session.partitions = new Map(byLeader.get(nodeId));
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

  #deliver(lock: RecordLock, record: ConsumedRecord, deliveryCount: number): void {
    let outcome: Promise<void> | undefined;
    const acknowledge = (type: Acknowledgement) => {
      this.#scheduleStep();
      outcome ??= lock.acknowledge(type).finally(() => {
        this.#outstanding--;
        this.#scheduleStep();
      });
      return outcome;
    };
    this.#outstanding++;
    this.#options.onDelivery({ record, deliveryCount, signal: lock.signal, acknowledge });
  }

  /** Defers the step, so that the acknowledgements of one turn of the event loop share a request. */
  #scheduleStep(): void {
    if (this.#isStepScheduled) return;
    this.#isStepScheduled = true;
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
    if (this.#closing === null) this.#startFetches(sessions, nowMs);
    for (const session of sessions) session.flush(nowMs);
    if (this.#outstanding === 0 && sessions.every(({ reserved, hasLocks }) => reserved === 0 && !hasLocks)) {
      for (const resolve of this.#drainWaiters.splice(0)) resolve();
    }
    clearTimeout(this.#timer);
    const nextMs = Math.min(...sessions.map((session) => session.nextDeadline(nowMs)));
    if (Number.isFinite(nextMs)) this.#timer = setTimeout(() => this.#scheduleStep(), Math.ceil(nextMs - nowMs));
  }

  /**
   * Divides the free capacity among the leaders, starting with the one that has waited longest. While one leader has
   * records, fetches from the others do not wait, so that they return their share at once.
   */
  #startFetches(sessions: readonly ShareSession[], nowMs: number): void {
    let free = sessions.reduce((rest, { reserved }) => rest - reserved, this.#capacity - this.#outstanding);
    const ready = sessions.filter((session) => session.canFetch(nowMs)).sort((a, b) => a.fetchedAtMs - b.fetchedAtMs);
    const withRecords = sessions.filter(({ hasRecords }) => hasRecords);
    // While all are idle, a share is kept for each, so that all can wait for records at the same time.
    let shares = withRecords.length > 0 ? ready.length : sessions.filter(({ reserved }) => reserved === 0).length;
    const isIdle = this.#outstanding === 0 && this.#capacity >= sessions.length;
    for (const session of ready) {
      if (free <= 0) return;
      const share = Math.ceil(free / shares--);
      free -= share;
      const mayWait = withRecords.every((other) => other === session) && !session.hasAcknowledgements;
      const waitMs = isIdle && (withRecords.length === 0 || sessions.length === 1) ? IDLE_WAIT_MS : BUSY_WAIT_MS;
      session.fetch(share, mayWait ? waitMs : 0);
    }
  }
}
