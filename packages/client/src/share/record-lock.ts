import type { ConsumedRecord } from "../records/partition-reader.ts";
import type { TopicPartition } from "../topics/partitions.ts";
import type { OffsetRange } from "./acquired-records.ts";

/** `release` makes a record available again, up to the group's delivery limit. `reject` ends its deliveries. */
export type Acknowledgement = "accept" | "release" | "reject";

/** One delivery of a record. The consumer renews its lock until it is acknowledged. */
export interface Delivery {
  readonly record: ConsumedRecord;
  /** 1 for the first delivery. */
  readonly deliveryCount: number;
  /** Whether the previous delivery is known to have ended with a release, and not with a crash or a lost lock. */
  readonly wasReleased: boolean;
  /** Set by the receiver. Called once if the lock is lost, after which another member may receive the record. */
  onLost: ((why: Error) => void) | null;
  /** Returns whether the lock is held. Unlike `onLost`, it is accurate right after the process was blocked or frozen. */
  isHeld(): boolean;
  /**
   * Like `isHeld`, but asks the leader, which may have been replaced or have ended the lock. It waits at most until the
   * lock expires. Await it before the next call, and before `acknowledge`.
   */
  checkHeld(): Promise<boolean>;
  /**
   * Resolves when the broker has confirmed the acknowledgement. Must be called exactly once, even after the lock is
   * lost, because the delivery counts against the consumer's capacity until then.
   *
   * @throws The reason for the loss if the acknowledgement was not confirmed. It may still have taken effect.
   */
  acknowledge(type: Acknowledgement): Promise<void>;
}

export interface SharePartition extends TopicPartition {
  readonly topicId: string;
}

/** Identifies a partition across the re-creation of its topic. */
export function idOf(topicId: string, partition: number): string {
  return `${topicId}:${partition}`;
}

/** The fraction of the lock duration after which a lock is renewed. */
const RENEWAL_SHARE = 1 / 3;

/** The acquisition lock of one record, or of a range of offsets that are not delivered. */
export class RecordLock {
  readonly partition: SharePartition;
  readonly range: OffsetRange;
  readonly key: string;
  /** Null while the record is being processed. */
  acknowledgement: Acknowledgement | "gap" | null = null;
  /** Whether to send it without the partition's other locks, because the broker rejects all if one is invalid. */
  isSentAlone = false;
  /** Whether its acknowledgement is in flight. */
  isBeingAcknowledged = false;
  renewAtMs = 0;
  expiresAtMs = 0;
  /** Why the lock was lost; null while it is held. */
  loss: Error | null = null;
  /** Null if the offsets are not delivered. */
  delivery: Delivery | null = null;
  #waiter: { resolve(): void; reject(why: Error): void } | null = null;
  #check: { readonly startedAtMs: number; resolve(): void } | null = null;

  constructor(partition: SharePartition, range: OffsetRange) {
    this.partition = partition;
    this.range = range;
    this.key = `${idOf(partition.topicId, partition.partition)}:${range.firstOffset}`;
  }

  /** @param sentAtMs When the request was sent, which is no later than the broker started the lock's timer. */
  extend(sentAtMs: number, durationMs: number): void {
    this.renewAtMs = Math.max(this.renewAtMs, sentAtMs + durationMs * RENEWAL_SHARE);
    this.expiresAtMs = Math.max(this.expiresAtMs, sentAtMs + durationMs);
  }

  get needsCheck(): boolean {
    return this.#check !== null;
  }

  /** Resolves when the leader has confirmed the lock, or the lock is lost. */
  check(nowMs: number): Promise<void> {
    if (this.loss !== null) return Promise.resolve();
    return new Promise((resolve) => {
      this.#check = { startedAtMs: nowMs, resolve };
    });
  }

  /** Records that the leader held the lock for this member when it received a request. */
  passCheck(sentAtMs: number): void {
    if (this.#check === null || sentAtMs < this.#check.startedAtMs) return;
    this.#check.resolve();
    this.#check = null;
  }

  acknowledge(type: Acknowledgement): Promise<void> {
    if (this.loss !== null) return Promise.reject(this.loss);
    this.acknowledgement = type;
    return new Promise((resolve, reject) => {
      this.#waiter = { resolve, reject };
    });
  }

  confirm(): void {
    this.#waiter?.resolve();
  }

  lose(why: Error): void {
    this.loss = why;
    this.delivery?.onLost?.(why);
    this.#waiter?.reject(why);
    this.#check?.resolve();
  }
}
