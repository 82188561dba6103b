import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { CorruptionError, type TimerHandle } from "@chronik/wal";
import { byTopic, type CommandResult, NO_LEADER, partitionId, type TopicPartitions } from "../../../metadata/index.ts";
import type { Logger, Timers } from "../../../ports.ts";
import { fieldsOf, type Partition } from "../partition.ts";

/** Maximum number of replicas per proposal. */
const REPORT_BATCH_MAX = 1000;
/** Delay before a failed proposal is retried. */
const RETRY_MS = 1000;
/** Initial delay before rebuilding a log that failed again; doubles each time. */
const DROP_AGAIN_MS_MIN = 1000;
const DROP_AGAIN_MS_MAX = 60_000;

export interface FailedReplicasInit {
  readonly self: NodeId;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Proposes marking the replicas as failed. Calls `done` once that is decided and the local partitions reflect it. */
  readonly report: (failed: readonly TopicPartitions[], done: (result: CommandResult) => void) => void;
  /** Whether the process that is registered for the node is connected to this one. */
  readonly isConnected: (node: NodeId) => boolean;
  /** Whether an unclean election waits for the intact prefix of the replica's log. */
  readonly awaitsPrefix: (partition: Partition) => boolean;
  /**
   * Retains the replica's log and replaces it with an empty one, which may fail again at once. Throws, and changes
   * nothing, if the log cannot be retained.
   */
  readonly refill: (partition: Partition) => void;
}

interface Failed {
  readonly partition: Partition;
  readonly error: Error;
  /** Whether the metadata has recorded this failure, rather than an earlier one. */
  reported: boolean;
  /** Whether it has been logged that this may be the last copy. */
  loggedOffline: boolean;
}

/**
 * Returns replicas with failed logs to service. It first reports the failure to the metadata log, which moves
 * leadership and shrinks the ISR. Once another node leads, it replaces the log with an empty one and follows that node.
 * The metadata can be wrong about the leader's log, so the old log is retained until the new one has caught up
 * (`wal/src/retained`).
 *
 * Invariants:
 * - A log is replaced only when the metadata has recorded this very failure, another node leads and is connected, and
 *   this replica is outside the ISR. The report bumps the leader epoch, so earlier acknowledgments cannot get the
 *   replica back into the ISR.
 * - At most one proposal is in flight, with at most {@link REPORT_BATCH_MAX} distinct replicas.
 * - If no other replica can lead, the log stays in place unless an unclean election asks for its intact prefix.
 */
export class FailedReplicas {
  readonly #init: FailedReplicasInit;
  readonly #failed = new Map<Partition, Failed>();
  /** Number of rebuilds per partition since its replica was last in the ISR. */
  readonly #drops = new Map<string, number>();
  readonly #timers = new Map<Partition, TimerHandle>();
  #reporting = false;
  #retryTimer: TimerHandle | null = null;
  #stopped = false;

  constructor(init: FailedReplicasInit) {
    this.#init = init;
  }

  get count(): number {
    return this.#failed.size;
  }

  /** @param failure `reported` is true if the node's registration has already listed the failure. */
  add(partition: Partition, { error, reported }: { readonly error: Error; readonly reported: boolean }): void {
    this.#failed.set(partition, { partition, error, reported, loggedOffline: false });
    const location = error instanceof CorruptionError ? { file: error.file, position: error.position } : {};
    this.#init.logger.error("replica taken offline: its log failed", {
      ...fieldsOf(partition),
      ...location,
      reason: error.message,
    });
    if (reported) this.imageChanged(partition);
    else this.#report();
  }

  /** Called for every replica, failed or not, whose metadata may have changed. */
  imageChanged(partition: Partition): void {
    const failed = this.#failed.get(partition);
    if (failed !== undefined) this.#reconcile(failed);
    else if (this.#drops.size > 0 && partition.image.isr.includes(this.#init.self))
      this.#drops.delete(partitionId(partition.key));
  }

  /** Called when the replica is removed or recreated. */
  remove(partition: Partition): void {
    this.#failed.delete(partition);
    this.#timers.get(partition)?.cancel();
    this.#timers.delete(partition);
  }

  /** Called when the topic is deleted or the partition has moved away. */
  forget(partition: Partition): void {
    this.remove(partition);
    this.#drops.delete(partitionId(partition.key));
  }

  stop(): void {
    this.#stopped = true;
    this.#retryTimer?.cancel();
    for (const timer of this.#timers.values()) timer.cancel();
    this.#failed.clear();
  }

  #report(): void {
    if (this.#reporting || this.#stopped) return;
    const unreported = [...this.#failed.values()].filter(({ reported }) => !reported).slice(0, REPORT_BATCH_MAX);
    if (unreported.length === 0) return;
    this.#reporting = true;
    this.#init.report(byTopic(unreported.map(({ partition }) => partition.key)), (result) =>
      this.#decided(unreported, result),
    );
  }

  #decided(unreported: readonly Failed[], { error, message }: CommandResult): void {
    this.#reporting = false;
    if (this.#stopped) return;
    if (error === errorCodes.NONE) {
      SIMULATION: globalThis.chronikSometimes?.("failed logs are reported to the metadata");
      for (const failed of unreported) {
        failed.reported = true;
        if (this.#failed.get(failed.partition) === failed) this.#reconcile(failed);
      }
      return this.#report();
    }
    // Another process has registered as this node and now reports the state of the disk.
    if (error === errorCodes.STALE_BROKER_EPOCH) return;
    this.#init.logger.warn("cannot report failed replicas to the controller; retrying", { error, reason: message });
    this.#retryTimer = this.#init.timers.set(RETRY_MS, () => this.#report());
  }

  #reconcile(failed: Failed): void {
    const { partition, reported } = failed;
    const { leader, isr } = partition.image;
    if (!reported || this.#stopped) return;
    if (leader === NO_LEADER) this.#logOffline(failed, isr.includes(this.#init.self));
    if (this.#isReplaceable(partition) && !this.#timers.has(partition)) this.#plan(partition);
  }

  /** Called when a node connects or its registration changes: it may be the leader that a failed replica waits for. */
  nodesChanged(): void {
    for (const failed of [...this.#failed.values()]) this.#reconcile(failed);
  }

  #isReplaceable(partition: Partition): boolean {
    const { self, isConnected, awaitsPrefix } = this.#init;
    const { leader, isr } = partition.image;
    if (leader === NO_LEADER) return awaitsPrefix(partition);
    return leader !== self && !isr.includes(self) && isConnected(leader);
  }

  #plan(partition: Partition): void {
    const drops = this.#drops.get(partitionId(partition.key)) ?? 0;
    if (drops === 0) return this.#drop(partition, drops);
    const delayMs = Math.min(DROP_AGAIN_MS_MAX, DROP_AGAIN_MS_MIN * 2 ** (drops - 1));
    const timer = this.#init.timers.set(delayMs, () => {
      this.#timers.delete(partition);
      if (this.#isReplaceable(partition)) this.#drop(partition, drops);
    });
    this.#timers.set(partition, timer);
  }

  #drop(partition: Partition, drops: number): void {
    const { logger, refill } = this.#init;
    SIMULATION: globalThis.chronikSometimes?.("a failed log is replaced");
    const { leader } = partition.image;
    const source = leader === NO_LEADER ? "its intact prefix, for an unclean leader election" : "the leader";
    logger.warn(`rebuilding the failed log of a replica from ${source}`, { ...fieldsOf(partition), leader });
    this.#drops.set(partitionId(partition.key), drops + 1);
    try {
      refill(partition);
    } catch (error) {
      const fields = { ...fieldsOf(partition), reason: (error as Error).message };
      logger.error("cannot rebuild the failed log of a replica; check the disk and its free space. Retrying", fields);
      return this.#plan(partition);
    }
    this.remove(partition);
  }

  #logOffline(failed: Failed, isLastInSync: boolean): void {
    if (failed.loggedOffline) return;
    failed.loggedOffline = true;
    if (!isLastInSync) {
      const advice = "start an in-sync replica; if all are running, chronik status shows how to lose least";
      const message = `partition offline: the failed log of this replica may be the last copy and is kept; ${advice}`;
      return this.#init.logger.error(message, fieldsOf(failed.partition));
    }
    SIMULATION: globalThis.chronikSometimes?.("the only in-sync log has failed");
    const { error, partition } = failed;
    const remedy =
      error instanceof CorruptionError
        ? 'stop this node and inspect it with "chronik log repair"'
        : "restart this node once its disk is healthy";
    this.#init.logger.error(`partition offline: the log of its only in-sync replica failed and is kept; ${remedy}`, {
      ...fieldsOf(partition),
      reason: error.message,
    });
  }
}
