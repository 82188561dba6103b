import { errorCodes } from "@chronik/kafka-protocol";
import type {
  CoordinatorLog,
  CoordinatorShard,
  LedPartition,
  RuntimePorts,
  ShardSetup,
} from "../../coordinator/index.ts";
import { type ShardWriter, storingError } from "../../coordinator/index.ts";
import type { SharePartitionKey } from "../ports.ts";
import { coordinatorKey } from "./coordinator-key.ts";
import {
  type Attempt,
  BATCH_BYTES_MAX,
  encodedBytes,
  NO_STATE,
  type OperationResult,
  planOperation,
  type SnapshotPolicy,
  snapshotRecord,
} from "./operations.ts";
import type { StateRecord } from "./state-records.ts";
import type { StoredState, StoredStates } from "./stored-states.ts";

/** The log is pruned after this many times `updatesPerSnapshot` records, plus two for each share partition. */
const SNAPSHOT_INTERVALS_PER_PRUNE = 20;

export interface ShareCoordinatorPorts extends RuntimePorts {
  readonly log: CoordinatorLog & {
    /** Deletes the committed records before `offset` on all replicas, if this node still leads the partition. */
    deleteBefore(at: LedPartition, offset: number): void;
  };
  /** Whether the local metadata has the topic. */
  hasTopic(topicId: string): boolean;
  /** Returns the partition's leader epoch in the local metadata. Default: unknown. */
  leaderEpochOf?(key: SharePartitionKey): number | undefined;
  /** Returns the offset from which this partition of `__share_group_state` last lost records, if it has. */
  lastLossOffset?(partition: number): number | undefined;
}

/** One step for one share partition. */
interface Task {
  readonly key: SharePartitionKey;
  /** Returns the record to append, or the result if there is nothing to append. */
  plan(stored: StoredState | undefined): StateRecord | number;
  done(error: number): void;
}

interface Planned {
  readonly id: string;
  readonly record: StateRecord;
}

/**
 * The share partitions of one `__share_group_state` partition, for one leader epoch.
 *
 * The updates of a share partition have the same key, so the log cannot be compacted. The shard prunes it instead: it
 * notes the log end offset, appends a snapshot of every share partition, and deletes the records before that offset.
 *
 * Invariants:
 * - A share partition has at most one record that is in flight or in doubt, so each task is planned against the state
 *   that precedes its record in the log.
 * - The attempts of one process take effect in the order of their sequence numbers.
 */
export class ShareShard implements CoordinatorShard {
  readonly #at: LedPartition;
  readonly #states: StoredStates;
  readonly #writer: ShardWriter<StateRecord>;
  readonly #ports: ShareCoordinatorPorts;
  readonly #policy: SnapshotPolicy;
  /** Unfinished tasks by coordinator key. Only the first of each list has started. */
  readonly #tasks = new Map<string, Task[]>();
  /** The keys whose first task starts in the next turn. */
  #ready: string[] = [];
  /** The highest sequence number of each sending process. */
  readonly #sequences = new Map<string, number>();
  /** The log end offset when pruning last started. */
  #pruneOffset: number;
  #isClosed = false;

  constructor(setup: ShardSetup<StateRecord, StoredStates>, ports: ShareCoordinatorPorts, updatesPerSnapshot: number) {
    this.#at = setup.at;
    this.#states = setup.state;
    this.#writer = setup.writer;
    this.#ports = ports;
    this.#policy = { updatesPerSnapshot, nowMs: () => Math.round(ports.clock.nowMs()) };
    this.#pruneOffset = ports.log.logStartOffset(setup.at.partition);
    this.removeDeletedTopics();
  }

  storedStates(): Iterable<StoredState> {
    return this.#states.byKey.values();
  }

  /** Calls `done` once, possibly before returning. `sender` identifies the sending process. */
  execute(sender: string, attempt: Attempt, done: (result: OperationResult) => void): void {
    const { kind, key, coordinatorEpoch, sequence } = attempt;
    if (coordinatorEpoch !== this.#at.leaderEpoch) return done(errorCodes.NOT_COORDINATOR);
    if (sequence <= (this.#sequences.get(sender) ?? 0)) return done(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER);
    this.#sequences.set(sender, sequence);
    // State exists only for topics that a coordinator has seen. A topic that is missing later was therefore deleted.
    if (kind === "initialize" && !this.#ports.hasTopic(key.topicId)) return done(errorCodes.UNKNOWN_TOPIC_ID);
    const id = coordinatorKey(key);
    this.#enqueue(id, {
      key,
      plan: (stored) =>
        planOperation(
          kind === "initialize" ? this.#withLeaderEpoch(attempt) : attempt,
          kind === "read" && stored !== undefined ? this.#withStartOffset(stored) : stored,
          this.#policy,
        ),
      done: (error) => {
        if (error !== errorCodes.NONE || (kind !== "read" && kind !== "summarize")) return done(error);
        const { state } = this.#states.byKey.get(id)!;
        done(kind === "read" ? state : { ...state, batches: [] });
      },
    });
  }

  /** Deletes the state of topics that no longer exist. If that fails, the next pruning or loading deletes it. */
  removeDeletedTopics(): void {
    for (const [id, key] of this.#keys()) {
      if (!this.#ports.hasTopic(key.topicId)) this.#rewrite(id, key, () => {});
    }
  }

  /** Queued tasks fail in the next turn. */
  close(): void {
    this.#isClosed = true;
  }

  /** Records which log a new start offset refers to, so that only later losses rewind it (`delivery/rewind.ts`). */
  #withLeaderEpoch(attempt: Attempt): Attempt {
    const { key, state } = attempt;
    const hasProgress = state.startOffset > 0 || state.batches.length > 0;
    const leaderEpoch = hasProgress ? (this.#ports.leaderEpochOf?.(key) ?? -1) : -1;
    return { ...attempt, state: { ...state, leaderEpoch } };
  }

  /**
   * Starts a share partition at its first record if the log may have lost its start offset, because
   * `share.auto.offset.reset` could now choose a later one. The caller stores the result.
   */
  #withStartOffset(stored: StoredState): StoredState {
    const lostOffset = this.#ports.lastLossOffset?.(this.#at.partition) ?? 0;
    if (stored.state.startOffset !== -1 || stored.offset >= lostOffset) return stored;
    const message = "the start offset of a share partition may be lost; it starts at its first record";
    this.#ports.logger.warn(message, { ...stored.key });
    return { ...stored, state: { ...stored.state, startOffset: 0, deliveryCompleteCount: 0 } };
  }

  /** Includes the share partitions whose first snapshot is in flight. */
  #keys(): Map<string, SharePartitionKey> {
    const keys = new Map<string, SharePartitionKey>();
    for (const [id, { key }] of this.#states.byKey) keys.set(id, key);
    for (const [id, tasks] of this.#tasks) keys.set(id, tasks[0]!.key);
    return keys;
  }

  /** Supersedes all earlier records of a share partition: with a snapshot, or a tombstone if its topic was deleted. */
  #rewrite(id: string, key: SharePartitionKey, done: (error: number) => void): void {
    const plan = (stored: StoredState | undefined): StateRecord | number => {
      if (stored === undefined) return errorCodes.NONE;
      if (!this.#ports.hasTopic(key.topicId)) return { kind: "tombstone", key };
      return snapshotRecord(key, this.#withStartOffset(stored).state, stored, this.#policy);
    };
    this.#enqueue(id, { key, plan, done });
  }

  #enqueue(id: string, task: Task): void {
    const tasks = this.#tasks.get(id);
    if (tasks !== undefined) return void tasks.push(task);
    this.#tasks.set(id, [task]);
    this.#schedule(id);
  }

  #schedule(id: string): void {
    if (this.#ready.push(id) === 1) this.#ports.timers.defer(() => this.#startReady());
  }

  /** Appends the records of one turn together. */
  #startReady(): void {
    const ready = this.#ready;
    this.#ready = [];
    let batch: Planned[] = [];
    let batchBytes = 0;
    for (const id of ready) {
      const record = this.#plan(id);
      if (typeof record === "number") {
        this.#finish(id, record);
        continue;
      }
      const bytes = encodedBytes(record.key, record.kind === "tombstone" ? NO_STATE : record.value);
      if (batch.length > 0 && batchBytes + bytes > BATCH_BYTES_MAX) {
        this.#append(batch);
        batch = [];
        batchBytes = 0;
      }
      batch.push({ id, record });
      batchBytes += bytes;
    }
    if (batch.length > 0) this.#append(batch);
  }

  #plan(id: string): StateRecord | number {
    if (this.#isClosed) return errorCodes.NOT_COORDINATOR;
    if (this.#writer.isInDoubt(({ key }) => coordinatorKey(key) === id)) return errorCodes.COORDINATOR_NOT_AVAILABLE;
    return this.#tasks.get(id)![0]!.plan(this.#states.byKey.get(id));
  }

  #append(batch: readonly Planned[]): void {
    const records = batch.map(({ record }) => record);
    this.#writer.append(records, (error) => {
      for (const { id } of batch) this.#finish(id, storingError(error));
      if (error === errorCodes.NONE) this.#pruneIfDue();
    });
  }

  #finish(id: string, error: number): void {
    const tasks = this.#tasks.get(id)!;
    const task = tasks.shift()!;
    if (tasks.length === 0) this.#tasks.delete(id);
    else this.#schedule(id);
    task.done(error);
  }

  #pruneIfDue(): void {
    if (this.#isClosed) return;
    const { log } = this.#ports;
    const endOffset = log.logEndOffset(this.#at.partition);
    const interval = SNAPSHOT_INTERVALS_PER_PRUNE * this.#policy.updatesPerSnapshot + 2 * this.#states.byKey.size;
    // A record in doubt may create a share partition that would get no snapshot.
    if (endOffset - this.#pruneOffset <= interval || this.#writer.isInDoubt(() => true)) return;
    this.#pruneOffset = endOffset;
    SIMULATION: globalThis.chronikSometimes?.("a share coordinator prunes its log");
    const keys = this.#keys();
    let missing = keys.size;
    if (missing === 0) return log.deleteBefore(this.#at, endOffset);
    for (const [id, key] of keys) {
      this.#rewrite(id, key, (error) => {
        if (error === errorCodes.NONE && --missing === 0) log.deleteBefore(this.#at, endOffset);
      });
    }
  }
}
