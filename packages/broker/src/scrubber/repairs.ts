import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { LogCorruption } from "@chronik/wal/internal";
import { neededInSync } from "../metadata/apply/eligible-replicas.ts";
import { LEVELS } from "../metadata/feature-level.ts";
import { NO_LEADER, type PartitionImage } from "../metadata/image.ts";
import type { Metadata } from "../metadata/ports.ts";
import { isUnproven } from "../partition/isr-membership.ts";
import type { Partition } from "../partition/partition.ts";
import type { Address, Logger, PeerNetwork, Timers } from "../ports.ts";
import type { CorruptReplica } from "./findings.ts";
import { decodeVerifyResponse, encodeVerifyRequest } from "./verify-request.ts";

/** Interval between requests to a replica that is verifying its log. */
const POLL_MS = 250;
/** Delay before a repair that is not safe is considered again. */
const RETRY_MS = 5000;

export interface RepairsOptions {
  readonly self: NodeId;
  readonly incarnation: string;
  readonly metadata: Metadata;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly onRepair: () => void;
}

interface Repair {
  readonly partition: Partition;
  corruption: LogCorruption;
  /** The replicas that have turned out to be corrupt or unreachable in this attempt. */
  readonly unusable: Set<NodeId>;
  /** The last logged reason for postponing the repair. */
  obstacle: string | null;
  timer: TimerHandle | null;
}

/**
 * Repairs the logs in which the scrubber has found corruption, by quarantining them so that they are refilled
 * (`partition/failed-replicas.ts`). Until that is safe, a corrupt log stays in service (ADR 47).
 *
 * Invariants: a log is quarantined only after
 * - another in-sync replica has just verified its whole log, and
 * - the metadata has made that replica the leader and removed this one from an ISR that stays at or above
 *   `min.insync.replicas`.
 */
export class Repairs {
  readonly #options: RepairsOptions;
  readonly #repairs = new Map<Partition, Repair>();

  constructor(options: RepairsOptions) {
    this.#options = options;
  }

  /** The corrupt logs that are still in service. */
  get pending(): readonly Readonly<Pick<Repair, "partition" | "corruption">>[] {
    return [...this.#repairs.values()];
  }

  get findings(): readonly CorruptReplica[] {
    return [...this.#repairs.values()].map(({ partition, corruption: { offset, file }, obstacle }) => {
      const isOnlyCopy = partition.image.replicas.length === 1;
      return { kind: "replica", ...fieldsOf(partition), offset, file, obstacle, isOnlyCopy };
    });
  }

  has(partition: Partition): boolean {
    return this.#repairs.get(partition)?.corruption.isCurrent() === true;
  }

  add(partition: Partition, corruption: LogCorruption): void {
    const known = this.#repairs.get(partition);
    if (known !== undefined) {
      known.corruption = corruption;
      known.obstacle = null;
      return;
    }
    const repair: Repair = { partition, corruption, unusable: new Set(), obstacle: null, timer: null };
    this.#repairs.set(partition, repair);
    this.#retry(repair, 0);
  }

  remove(partition: Partition): void {
    this.#repairs.get(partition)?.timer?.cancel();
    this.#repairs.delete(partition);
  }

  stop(): void {
    for (const partition of [...this.#repairs.keys()]) this.remove(partition);
  }

  #attempt(repair: Repair): void {
    const { self, network, addressOf } = this.#options;
    const { partition, unusable } = repair;
    const image = this.#imageOf(partition);
    if (image === undefined || !repair.corruption.isCurrent()) return this.remove(partition);
    const obstacle = this.#obstacle(partition, image);
    if (obstacle !== null) return this.#postpone(repair, obstacle);
    const source = [image.leader, ...image.isr].find(
      (node) => node !== self && !unusable.has(node) && !isUnproven(image, node) && addressOf(node) !== undefined,
    );
    if (source === undefined) return this.#postpone(repair, "no other in-sync replica has confirmed an intact log");
    network.ask(addressOf(source)!, encodeVerifyRequest({ ...partition.key, source }), (bytes) => {
      if (!this.#isActive(repair)) return;
      const response = bytes instanceof Error ? "unusable" : decodeVerifyResponse(bytes);
      if (response === "intact") return this.#leave(repair, { source, partitionEpoch: image.partitionEpoch });
      if (response === "unusable") unusable.add(source);
      this.#retry(repair, POLL_MS);
    });
  }

  /** Returns why this replica must stay in service, whatever the other logs hold. */
  #obstacle(partition: Partition, image: PartitionImage): string | null {
    const { self, metadata } = this.#options;
    if (image.replicas.length === 1) return "the partition has no other replica";
    if (metadata.image.featureLevel < LEVELS.balancing) return "not all nodes have been upgraded";
    if (image.leader === NO_LEADER) return "the partition has no leader";
    if (image.reassignment !== undefined) return "the partition is being reassigned";
    if (metadata.image.nodes.get(self)?.diskFull) return "the disk is full";
    const others = image.isr.filter((node) => node !== self);
    if (others.length >= neededInSync(image, partition.config.minInsyncReplicas)) return null;
    return "the ISR would be smaller than min.insync.replicas without this replica";
  }

  /** @param checked The partition epoch in which there was no obstacle, and the replica that was verified in it. */
  #leave(repair: Repair, checked: { readonly source: NodeId; readonly partitionEpoch: number }): void {
    const { self: nodeId, incarnation, metadata, logger, onRepair } = this.#options;
    const { partition } = repair;
    const node = metadata.image.nodes.get(nodeId);
    if (node?.incarnation !== incarnation || !repair.corruption.isCurrent()) return this.#retry(repair, RETRY_MS);
    const command = { kind: "repairReplica", nodeId, nodeEpoch: node.nodeEpoch, ...partition.key, ...checked } as const;
    metadata.propose(command, { timeoutMs: Number.POSITIVE_INFINITY }, ({ error }) => {
      if (!this.#isActive(repair)) return;
      // If the source has already lost the leadership, this replica catches up with its old log and tries again.
      const image = this.#imageOf(partition);
      const isSafe = error === errorCodes.NONE && image?.leader === checked.source && !image.isr.includes(nodeId);
      if (!isSafe || !repair.corruption.isCurrent()) return this.#retry(repair, POLL_MS);
      SIMULATION: globalThis.chronikSometimes?.("the scrubber repairs a log");
      logger.warn("repairing a corrupt log from a verified replica", {
        ...fieldsOf(partition),
        source: checked.source,
      });
      this.remove(partition);
      onRepair();
      repair.corruption.quarantine();
    });
  }

  #postpone(repair: Repair, reason: string): void {
    SIMULATION: globalThis.chronikSometimes?.("the scrubber postpones a repair");
    if (repair.obstacle !== reason) {
      const message = "a corrupt log cannot be repaired safely now; it stays in service, and the repair is retried";
      this.#options.logger.error(message, { ...fieldsOf(repair.partition), reason });
    }
    repair.obstacle = reason;
    repair.unusable.clear();
    this.#retry(repair, RETRY_MS);
  }

  #retry(repair: Repair, delayMs: number): void {
    repair.timer = this.#options.timers.set(delayMs, () => this.#attempt(repair));
  }

  #isActive(repair: Repair): boolean {
    return this.#repairs.get(repair.partition) === repair;
  }

  /** The partition's own image can lag behind the metadata. */
  #imageOf({ key }: Partition): PartitionImage | undefined {
    return this.#options.metadata.image.topics.get(key.topicId)?.partitions[key.partition];
  }
}

export function fieldsOf({ topic, key }: Partition): { topic: string; partition: number } {
  return { topic, partition: key.partition };
}
