import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { NodeId } from "@chronik/raft-core";
import { neededInSync } from "../../metadata/index.ts";
import type { Partition } from "../../partitions/index.ts";

/** Number of replicas counted between yields: about 0.05 ms. */
const REPLICAS_PER_PIECE = 128;

/** A follower's lag over the partitions that this node leads. */
export interface FollowerLag {
  /** The largest lag on one partition. */
  mostRecords: number;
  records: number;
}

/** Totals over the replicas on this node. */
export class ReplicaTally {
  replicas = 0;
  led = 0;
  underReplicated = 0;
  underMinIsr = 0;
  atMinIsr = 0;
  offline = 0;
  reassigning = 0;
  readonly lags = new Map<NodeId, FollowerLag>();

  /** Yields periodically, so that the caller can do other work. */
  *read(partitions: readonly Partition[]): Iterable<void> {
    for (const partition of partitions) {
      this.#add(partition);
      if (this.replicas % REPLICAS_PER_PIECE === 0) yield;
    }
  }

  #add(partition: Partition): void {
    this.replicas++;
    if (partition.fault !== null) this.offline++;
    if (partition.leadingEpoch === undefined) return;
    const { image, isr, config } = partition;
    const needed = neededInSync(image, config.minInsyncReplicas);
    this.led++;
    // Replicas that a reassignment is adding do not count as missing.
    if (isr.length < image.replicas.length - (image.reassignment?.adding.length ?? 0)) this.underReplicated++;
    if (isr.length < needed) this.underMinIsr++;
    if (isr.length === needed) this.atMinIsr++;
    if (image.reassignment !== undefined) this.reassigning++;
    for (const node of image.replicas) this.#addLag(partition, node);
  }

  #addLag(partition: Partition, node: NodeId): void {
    const endOffset = partition.followerEndOffset(node);
    if (endOffset === undefined) return;
    const behind = countOffsets(partition.image.restoreGaps, endOffset, partition.replica.logEndOffset);
    const lag = this.lags.get(node);
    if (lag === undefined) this.lags.set(node, { mostRecords: behind, records: behind });
    else {
      lag.records += behind;
      lag.mostRecords = Math.max(lag.mostRecords, behind);
    }
  }
}
