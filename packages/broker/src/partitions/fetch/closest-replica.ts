import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage } from "../../metadata/index.ts";
import { brokerOn } from "../../metadata/index.ts";
import type { Partition } from "../replica/partition.ts";

const NO_REPLICA = -1;

/** Selects the preferred read replica for a consumer with a rack (KIP-392), like Kafka's RackAwareReplicaSelector. */
export class ClosestReplica {
  readonly #rack: string;
  readonly #listener: string;

  constructor(rack: string, listener: string) {
    this.#rack = rack;
    this.#listener = listener;
  }

  /**
   * Returns the most caught-up in-sync follower in the consumer's rack that has the fetch offset. Returns -1, so that
   * the consumer stays on this node, if there is none, if the leader is in that rack, or if this node is not the
   * leader.
   */
  find(image: MetadataImage, partition: Partition, fetchOffset: number): NodeId {
    let closest = NO_REPLICA;
    let most = { endOffset: -1, caughtUpMs: 0 };
    if (!this.hasCandidate(image, partition)) return closest;
    for (const node of partition.isr) {
      const log = this.#isNear(image, node) ? partition.followerLog(node) : undefined;
      if (log === undefined || log.startOffset > fetchOffset || log.endOffset < fetchOffset) continue;
      const isBehind = log.endOffset < most.endOffset;
      if (isBehind || (log.endOffset === most.endOffset && log.caughtUpMs < most.caughtUpMs)) continue;
      closest = node;
      most = log;
    }
    return closest;
  }

  /** Whether this node leads from another rack and the consumer's rack has a replica. */
  hasCandidate(image: MetadataImage, partition: Partition): boolean {
    const { leader, replicas } = partition.image;
    if (partition.leadingEpoch === undefined || this.#isNear(image, leader)) return false;
    return replicas.some((node) => this.#isNear(image, node));
  }

  #isNear(image: MetadataImage, node: NodeId): boolean {
    const broker = brokerOn(image, this.#listener, node);
    return broker !== undefined && !broker.fenced && broker.rack === this.#rack;
  }
}
