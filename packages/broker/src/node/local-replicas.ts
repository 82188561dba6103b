import { errorCodes } from "@chronik/kafka-protocol";
import { isProtected, topicNamed } from "../metadata/index.ts";
import type { LogCleaner, Partition } from "../partitions/index.ts";
import type { Scheduler } from "../schedule/index.ts";
import { assemblyOf, type BrokerNode } from "./broker-node.ts";

type Done = (error: Error | null) => void;

/** Operations on one replica that the Kafka protocol does not offer. Only test controls use them. */
export class LocalReplica {
  readonly #partition: Partition;
  readonly #cleaner: LogCleaner | null;
  readonly #isProtected: boolean;

  constructor(partition: Partition, cleaner: LogCleaner | null, isProtected: boolean) {
    this.#isProtected = isProtected;
    this.#partition = partition;
    this.#cleaner = cleaner;
  }

  get partition(): number {
    return this.#partition.key.partition;
  }

  /** Whether the topic's `cleanup.policy` includes `compact` and the log cleaner is enabled. */
  get isCompactable(): boolean {
    return this.#cleaner !== null && this.#partition.config.compaction !== null;
  }

  get hasOpenTransaction(): boolean {
    return this.#partition.lastStableOffset < this.#partition.highWatermark;
  }

  /** Seals the active segment and returns its end offset, or null if the caller must retry later. */
  roll(): number | null {
    const { log } = this.#partition.replica;
    return log.roll?.() === true ? log.segments().at(-1)!.baseOffset : null;
  }

  isCompactedTo(endOffset: number): boolean {
    const { compacted, logStartOffset } = this.#partition.replica;
    return Math.max(compacted.endOffset, logStartOffset) >= endOffset;
  }

  /**
   * Starts a compaction pass up to an offset that {@link roll} returned. Returns false if the cleaner is busy, or if
   * the records below that offset are not yet stable and covered by a checkpoint.
   */
  compact(endOffset: number, done: Done): boolean {
    const partition = this.#partition;
    if (endOffset > Math.min(partition.lastStableOffset, partition.replica.log.replaceable.endOffset)) return false;
    return this.#cleaner?.compactNow(partition, endOffset, done) ?? false;
  }

  /**
   * Deletes all committed records as DeleteRecords does, whatever the `cleanup.policy`. For the leader replica. Fails
   * with POLICY_VIOLATION if the topic is protected.
   */
  deleteRecords(deadlineMs: number, done: (errorCode: number) => void): void {
    if (this.#isProtected) return done(errorCodes.POLICY_VIOLATION);
    this.#partition.logStart.deleteRecords({ offset: this.#partition.highWatermark, deadlineMs, done });
  }
}

/** Returns the node's scheduler, once its storage is open. */
export function schedulerOf(node: BrokerNode): Pick<Scheduler, "wake" | "earliestMs"> | undefined {
  return assemblyOf(node)?.schedule.scheduler;
}

/** Returns the replicas of a topic that a node hosts. */
export function localReplicas(node: BrokerNode, topic: string): LocalReplica[] {
  const assembly = assemblyOf(node);
  if (assembly === null) return [];
  const partitions = [...assembly.services.replicas.all()].filter((partition) => partition.topic === topic);
  const image = topicNamed(assembly.log.metadata.image, topic);
  const isGuarded = image !== undefined && isProtected(image);
  return partitions.map((partition) => new LocalReplica(partition, assembly.maintenance.cleaner, isGuarded));
}
