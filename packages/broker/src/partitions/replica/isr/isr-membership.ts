import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { assert } from "@chronik/wal/internal";
import type { PartitionImage } from "../../../metadata/index.ts";
import type { ReplicaState } from "../log/replica-state.ts";
import type { PartitionHost } from "../partition-host.ts";
import type { LogStart } from "../retention/log-start.ts";
import type { InSyncReplicas } from "./in-sync-replicas.ts";

/** The leader's state for one partition and leader epoch. */
export interface Leadership {
  readonly epoch: number;
  /** The log end offset when this epoch began. A replica below it may lack committed records. */
  readonly startOffset: number;
  readonly inSync: InSyncReplicas;
}

/** A live view of the partition. */
interface LedPartition {
  readonly key: PartitionKey;
  readonly replica: ReplicaState;
  readonly image: PartitionImage;
  readonly highWatermark: number;
  readonly logStart: LogStart;
}

interface Leader {
  /** Null while this node does not lead. */
  leadership(): Leadership | null;
  /** Called when a proposed ISR change is rejected. */
  rejected(): void;
}

/** Expands and shrinks the ISR of a partition that this node leads, one change at a time, through the metadata log. */
export class IsrMembership {
  readonly #partition: LedPartition;
  readonly #host: PartitionHost;
  readonly #leader: Leader;

  constructor(partition: LedPartition, host: PartitionHost, leader: Leader) {
    this.#partition = partition;
    this.#host = host;
    this.#leader = leader;
  }

  expand(): void {
    const leadership = this.#leader.leadership();
    if (leadership === null || leadership.inSync.pending !== null) return;
    const { replica, image, highWatermark, logStart } = this.#partition;
    const floor = Math.max(highWatermark, leadership.startOffset);
    // A follower that joins a leader that cannot write takes over immediately, so it needs all acks=1 records too.
    const needed = this.#host.canWrite(this.#host.self) ? floor : replica.logEndOffset;
    const ready = leadership.inSync.readyToJoin(needed, (node) =>
      this.#host.canWrite(node) ? this.#host.liveIncarnation(node) : undefined,
    );
    // A follower may learn of its new assignment before the leader does.
    const joining = ready.filter(
      (node) => image.replicas.includes(node) && logStart.isFollowedBy(node) && this.#isReachable(node),
    );
    if (joining.length === 0) return;
    SIMULATION: globalThis.chronikSometimes?.("the ISR expands");
    this.#propose(leadership, [...leadership.inSync.committed, ...joining]);
  }

  /** Removes crashed members, which may lack committed records. They rejoin once they have caught up. */
  dismissUnproven(): void {
    const leadership = this.#leader.leadership();
    if (leadership === null || leadership.inSync.pending !== null) return;
    const { committed } = leadership.inSync;
    const proven = committed.filter((node) => !isUnproven(this.#partition.image, node));
    if (proven.length < committed.length) this.#propose(leadership, proven);
  }

  /** Removes lagging followers, so that producers do not wait for them. */
  shrink(nowMs: number): void {
    const leadership = this.#leader.leadership();
    if (leadership === null || leadership.inSync.pending !== null) return;
    const { inSync } = leadership;
    const { logEndOffset } = this.#partition.replica;
    const lagging = inSync.lagging({ nowMs, lagMaxMs: this.#host.lagMaxMs, logEndOffset });
    if (lagging.length === 0) return;
    // All disks may have stalled. The change would then be committed when they recover, and remove healthy followers.
    if (this.#host.disk?.isSuspect === true) return;
    SIMULATION: globalThis.chronikSometimes?.("the ISR shrinks");
    this.#propose(
      leadership,
      inSync.committed.filter((node) => !lagging.includes(node)),
    );
  }

  /**
   * Removes unreachable followers long before they count as lagging, if `neededCount` members remain. Below that
   * minimum, producers would get errors, whereas they now only wait for a follower that may return.
   */
  dismissUnreachable(neededCount: number): void {
    const leadership = this.#leader.leadership();
    if (leadership === null || leadership.inSync.pending !== null) return;
    const { committed } = leadership.inSync;
    const reachable = committed.filter((node) => this.#isReachable(node));
    if (reachable.length < committed.length && reachable.length >= neededCount) this.#propose(leadership, reachable);
  }

  #isReachable(node: NodeId): boolean {
    return node === this.#host.self || this.#host.isUnreachable?.(node) !== true;
  }

  /** Proposes a new ISR, which stays pending until the metadata log decides. */
  #propose(leadership: Leadership, isr: readonly NodeId[]): void {
    const partition = this.#partition;
    const { partitionEpoch } = partition.image;
    assert(leadership.inSync.pending === null, "at most one ISR change is pending");
    // The high watermark stays where it was if an accident, such as a restored backup, has shortened the log.
    const committedOffset = Math.min(partition.highWatermark, partition.replica.logEndOffset);
    for (const node of isr) {
      const endOffset = leadership.inSync.endOffsetOf(node) ?? -1;
      const isComplete = leadership.inSync.committed.includes(node) || endOffset >= committedOffset;
      assert(isComplete, "a replica joins the ISR only with all committed records");
    }
    leadership.inSync.propose(isr);
    const change = { key: partition.key, leaderEpoch: leadership.epoch, partitionEpoch, isr };
    this.#host.proposeIsr(change, (result) => {
      const overtaken = this.#leader.leadership() !== leadership || partition.image.partitionEpoch !== partitionEpoch;
      if (overtaken || result.error === errorCodes.NONE) return;
      SIMULATION: globalThis.chronikSometimes?.("an ISR change is rejected");
      leadership.inSync.rejectPending();
      this.#leader.rejected();
    });
  }
}

/** Whether a member may lack committed records because it crashed and its log has not been compared yet. */
export function isUnproven({ unproven }: PartitionImage, node: NodeId): boolean {
  return unproven?.includes(node) === true;
}

/** Whether the node is to replace another replica, and no committed record depends on it yet. */
export function isIncoming({ isr, elr, reassignment }: PartitionImage, node: NodeId): boolean {
  if (reassignment === undefined || reassignment.removing.length === 0) return false;
  return reassignment.adding.includes(node) && !isr.includes(node) && elr?.includes(node) !== true;
}
