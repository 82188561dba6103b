/**
 * The interfaces between the parts of share groups (KIP-932), which usually run on different nodes:
 *
 * - The group coordinator keeps the members and assigns partitions (`groups/share/`).
 * - A partition's leader delivers its records and tracks their state (`share/delivery/`).
 * - The share coordinator stores that state in `__share_group_state` (`share/state/`).
 * - The leader of a dead-letter topic's partition stores the records that failed (`share/dead-letters/`).
 *
 * Every callback is called once and asynchronously, unless the node stops first. Errors are Kafka error codes.
 */

/** One partition as consumed by one share group. */
export interface SharePartitionKey {
  readonly groupId: string;
  readonly topicId: string;
  readonly partition: number;
}

/** Kafka's record states. `acquired` is never stored, so a new leader delivers such records again. */
export const DELIVERY_STATES = { available: 0, acquired: 1, acknowledged: 2, archiving: 3, archived: 4 } as const;

export type DeliveryState = (typeof DELIVERY_STATES)[keyof typeof DELIVERY_STATES];

/** A range of offsets, both ends included, that have the same state. */
export interface StateBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryState: DeliveryState;
  readonly deliveryCount: number;
}

export interface ShareStateSummary {
  /** Increases whenever the state is initialized, so that a leader cannot overwrite a reset. */
  readonly stateEpoch: number;
  /** The highest partition leader epoch in which the state was read, written or given a start offset, or -1. */
  readonly leaderEpoch: number;
  /** All earlier records are done. -1 until the partition's leader has applied `share.auto.offset.reset`. */
  readonly startOffset: number;
  /** Number of acknowledged or archived offsets at or after the start offset; -1 if unknown. */
  readonly deliveryCompleteCount: number;
}

export interface ShareState extends ShareStateSummary {
  /** Ascending, disjoint, and not before the start offset. Offsets in between are available and were not delivered. */
  readonly batches: readonly StateBatch[];
}

/**
 * The share coordinators of all nodes. Each call is routed to the key's coordinator and is retried for a bounded time;
 * it then fails with COORDINATOR_NOT_AVAILABLE, and its outcome is unknown. Success means that the change is committed.
 * A call never takes effect after a later call for the same key from the same process.
 */
export interface ShareStateStore {
  /**
   * Returns the committed state, and fences earlier leader epochs. Fails with FENCED_LEADER_EPOCH, or with
   * UNKNOWN_TOPIC_OR_PARTITION if the state is not initialized.
   */
  read(key: SharePartitionKey, leaderEpoch: number, done: (result: ShareState | number) => void): void;
  /**
   * Merges a change into the state. Fails like {@link read}, with FENCED_STATE_EPOCH, or with
   * MESSAGE_TOO_LARGE if the state would have more than 40,000 batches.
   *
   * @param change Its batches are only those that changed.
   */
  write(key: SharePartitionKey, change: ShareState, done: (error: number) => void): void;
  /**
   * Creates or resets the state. Repeating a call that has taken effect changes nothing. Fails with FENCED_STATE_EPOCH
   * if the stored state epoch is higher, and with UNKNOWN_TOPIC_OR_PARTITION if the topic does not exist.
   *
   * @param state Has batches only for a restored topic.
   */
  initialize(
    key: SharePartitionKey,
    state: Pick<ShareState, "stateEpoch" | "startOffset"> & Partial<Pick<ShareState, "batches">>,
    done: (error: number) => void,
  ): void;
  /** Returns null if the state is not initialized. */
  summarize(key: SharePartitionKey, done: (result: ShareStateSummary | null | number) => void): void;
  /**
   * Succeeds if the state does not exist.
   *
   * @param stateEpoch Fails with FENCED_STATE_EPOCH if the stored state epoch is higher, so that a deposed group
   * coordinator cannot delete state that its successor has initialized.
   */
  delete(key: SharePartitionKey, done: (error: number) => void, stateEpoch?: number): void;
}

/** Consecutive records of one share partition that were rejected or reached the delivery limit. */
export interface DeadLetters extends SharePartitionKey {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly deliveryCount: number;
  readonly cause: "rejected" | "deliveryLimit";
}

/** Copies failed records from the partitions that this node leads to their group's dead-letter topic (KIP-1191). */
export interface DeadLetterWriter {
  /**
   * Succeeds once all in-sync replicas have the dead letters. After an error, which is logged, the caller keeps the
   * records in the `archiving` state and retries, so a dead letter can be duplicated but not lost.
   */
  write(letters: DeadLetters, done: (error: number) => void): void;
}
