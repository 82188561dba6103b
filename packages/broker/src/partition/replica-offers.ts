import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { awaitsOffers } from "../metadata/apply/unclean-election.ts";
import type { CommandResult, OfferedReplica } from "../metadata/command.ts";
import type { PartitionImage, TopicImage } from "../metadata/image.ts";
import type { Logger, Timers } from "../ports.ts";
import { ComparisonWait } from "./comparison-wait.ts";
import type { Partition } from "./partition.ts";

/** Replicas that one proposal names at most; others wait for the next. */
const OFFERED_AT_ONCE_MAX = 1000;

export interface ReplicaOffersInit {
  readonly self: NodeId;
  readonly timers: Timers;
  readonly logger: Logger;
  /** `done` when the metadata has decided, after the partitions here show it. */
  readonly propose: (replicas: readonly OfferedReplica[], done: (result: CommandResult) => void) => void;
}

/**
 * This node's part in elections that need to know logs: it says how far its own go of partitions that nobody can lead without loss, or whose replicas have
 * all crashed; and makes a loss known.
 *
 * Invariants:
 * - At most one proposal is under way.
 * - What is offered does not change: nobody leads the partition, so this node neither appends to its log nor follows.
 */
export class ReplicaOffers {
  readonly #init: ReplicaOffersInit;
  /** The metadata waits for their offers. */
  readonly #awaited = new Set<Partition>();
  /** Those of them that are to be offered. */
  readonly #open = new Set<Partition>();
  readonly #comparisons: ComparisonWait;
  #offering = false;
  #stopped = false;

  constructor(init: ReplicaOffersInit) {
    this.#init = init;
    this.#comparisons = new ComparisonWait(init);
  }

  /** What the metadata says of the partition, or the configurations that its elections go by, may have changed. */
  imageChanged(partition: Partition, configs: TopicImage["configs"]): void {
    const { image, fault } = partition;
    this.#comparisons.imageChanged(partition);
    const isOffered = image.unclean?.offers.some(({ nodeId }) => nodeId === this.#init.self) === true;
    if (fault !== null || isOffered || !awaitsOffers(image, configs)) {
      this.#awaited.delete(partition);
      this.#open.delete(partition);
      return;
    }
    this.#awaited.add(partition);
    this.#open.add(partition);
    this.#init.timers.defer(() => this.#offer());
  }

  /** The metadata drops the offers of a fenced node, and no partition changes when it is unfenced. */
  unfenced(): void {
    if (this.#awaited.size === 0) return;
    for (const partition of this.#awaited) this.#open.add(partition);
    this.#init.timers.defer(() => this.#offer());
  }

  /** Whether an unclean election was held since the image that the replica knows: its high watermark may lie beyond what there is now. */
  isOvertaken({ image: known }: Partition, { unclean }: PartitionImage): boolean {
    return (unclean?.last?.leaderEpoch ?? -1) > known.leaderEpoch;
  }

  /** For the operators of every node that has a replica. */
  sayLoss({ topic, key, highWatermark }: Partition, { leader, leaderEpoch, unclean }: PartitionImage): void {
    const endOffset = unclean!.last!.endOffset;
    this.#init.logger.error("unclean leader election: committed records may be lost", {
      topic,
      partition: key.partition,
      leader,
      leaderEpoch,
      endOffset,
      // As far as this node knows.
      committedRecordsLost: Math.max(0, highWatermark - endOffset),
    });
  }

  /** The replica is gone, or begins a new life. */
  remove(partition: Partition): void {
    this.#awaited.delete(partition);
    this.#open.delete(partition);
    this.#comparisons.remove(partition);
  }

  stop(): void {
    this.#stopped = true;
    this.#awaited.clear();
    this.#open.clear();
    this.#comparisons.stop();
  }

  #offer(): void {
    if (this.#offering || this.#stopped || this.#open.size === 0) return;
    const offered = [...this.#open].slice(0, OFFERED_AT_ONCE_MAX);
    for (const partition of offered) this.#open.delete(partition);
    this.#offering = true;
    this.#init.propose(offered.map(offerOf), ({ error, message }) => {
      this.#offering = false;
      // Another process has the node's registration: it speaks for what is on the disk now.
      if (error !== errorCodes.NONE && error !== errorCodes.STALE_BROKER_EPOCH) {
        this.#init.logger.warn("cannot report log end offsets for an unclean leader election", {
          error,
          reason: message,
        });
      }
      this.#offer();
    });
  }
}

function offerOf({ key, image, replica }: Partition): OfferedReplica {
  const { leaderEpoch } = image;
  const { lastEpoch, logEndOffset: endOffset } = replica;
  return { ...key, leaderEpoch, lastEpoch, endOffset };
}
