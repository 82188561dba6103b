import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { type Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import { createFinding, type Finding } from "../finding.ts";
import {
  type MetadataImage,
  NO_LEADER,
  type PartitionImage,
  partitionId,
  type TopicImage,
  targetReplicas,
} from "../metadata/index.ts";
import type { Partition } from "../partitions/index.ts";
import { throttledFlows } from "../partitions/index.ts";
import type { Clock } from "../ports.ts";
import { cancelCommand } from "./topic-rules.ts";

const SAMPLE_INTERVAL_MS = 10_000;
/** A replica that copies nothing for this long has stalled. */
const STALL_MS = 60_000;

type WatchedPartition = Pick<Partition, "key" | "topic" | "image" | "leadingEpoch" | "followerEndOffset">;

export interface MoveWatchOptions {
  readonly image: () => MetadataImage;
  readonly partitions: () => readonly WatchedPartition[];
  /** Whether a reassignment waits for this node to verify a log, which is corrupt or cannot be read. */
  readonly blocksRemoval: (key: PartitionKey) => boolean;
  readonly self: NodeId;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly scope: Scope;
}

interface Progress {
  /** The highest so far, so that a replica that keeps starting over does not count as progressing. */
  readonly endOffset: number;
  readonly sinceMs: number;
}

/** A replica that a move waits for. */
interface Copy {
  readonly partition: WatchedPartition;
  readonly node: NodeId;
  /** Whether it has copied nothing for {@link STALL_MS}. */
  readonly isIdle: boolean;
}

/**
 * Detects moves that copy nothing, for the partitions that this node leads, and moves whose replica this node cannot
 * verify. It samples only during moves.
 */
export class MoveWatch {
  readonly #options: MoveWatchOptions;
  #progress = new Map<string, Progress>();
  /** By partition id. */
  #blockedSinceMs = new Map<string, number>();
  readonly #nextSample: TaskSlot;

  constructor(options: MoveWatchOptions) {
    this.#options = options;
    this.#nextSample = new TaskSlot(options.scope);
  }

  /** Called when the metadata has a new or changed move. */
  wake(): void {
    this.#nextSample.startIfIdle(sleep(SAMPLE_INTERVAL_MS), () => this.check());
  }

  /** Samples the progress, and returns the stalled moves that {@link checkMoves} does not explain. */
  check(): Finding[] {
    return [...this.#checkCopies(), ...this.#checkVerifications()];
  }

  #checkVerifications(): Finding[] {
    const { self, clock, partitions, blocksRemoval } = this.#options;
    const nowMs = clock.monotonicMs();
    const verified = partitions().filter(({ image }) => image.reassignment?.needsVerification);
    if (verified.length > 0) this.wake();
    const blocked = verified.filter(({ key }) => blocksRemoval(key));
    const sinceMs = (key: PartitionKey): number => this.#blockedSinceMs.get(partitionId(key)) ?? nowMs;
    this.#blockedSinceMs = new Map(blocked.map(({ key }) => [partitionId(key), sinceMs(key)]));
    const reason = `node ${self} cannot verify its replica, so no other one is removed`;
    const remedy = `check the other findings and the log of node ${self}`;
    return blocked
      .filter(({ key }) => nowMs - sinceMs(key) >= STALL_MS)
      .map(({ topic, image }) => ({ ...stalledMove(topic, image, { reason, remedy }), isLocal: true }));
  }

  #checkCopies(): Finding[] {
    const image = this.#options.image();
    const nowMs = this.#options.clock.monotonicMs();
    const before = this.#progress;
    this.#progress = new Map();
    const copies: Copy[] = [];
    for (const partition of this.#options.partitions()) {
      if (partition.image.reassignment === undefined || partition.leadingEpoch === undefined) continue;
      if (obstacleOf(image, partition.image) !== null) continue;
      for (const node of awaitedReplicas(partition.image)) {
        const id = `${partitionId(partition.key)} ${node} ${image.nodes.get(node)?.nodeEpoch}`;
        const endOffset = partition.followerEndOffset(node) ?? 0;
        const known = before.get(id);
        const progress = known !== undefined && endOffset <= known.endOffset ? known : { endOffset, sinceMs: nowMs };
        this.#progress.set(id, progress);
        copies.push({ partition, node, isIdle: nowMs - progress.sinceMs >= STALL_MS });
      }
    }
    if (this.#progress.size > 0) this.wake();
    const stalled = new Map(stalledCopies(image, copies).map(({ partition, node }) => [partition, node]));
    return Array.from(stalled, ([partition, node]) => {
      const reason = `node ${node} has copied nothing for over ${STALL_MS / 1000} s`;
      const remedy = `check the other findings, the logs of nodes ${partition.image.leader} and ${node}, and any throttles`;
      return { ...stalledMove(partition.topic, partition.image, { reason, remedy }), isLocal: true };
    });
  }
}

/** Copies that share a throttle take turns, so an idle one is not stalled while another one of them progresses. */
function stalledCopies(image: MetadataImage, copies: readonly Copy[]): Copy[] {
  const idle = copies.filter(({ isIdle }) => isIdle);
  if (idle.length === 0) return [];
  // The rate of an automatic rebalance does not affect which flows share a limit.
  const flows = throttledFlows(image, () => 1) ?? [];
  const limits = new Map(flows.map(({ key, follower, limits }) => [`${partitionId(key)} ${follower}`, limits]));
  const limitsOf = ({ partition, node }: Copy) => limits.get(`${partitionId(partition.key)} ${node}`) ?? [];
  const busy = new Set(copies.filter(({ isIdle }) => !isIdle).flatMap(limitsOf));
  return idle.filter((copy) => !limitsOf(copy).some((limit) => busy.has(limit)));
}

/** Reports the moves of a topic that cannot complete for a reason that the metadata shows. */
export function* checkMoves(image: MetadataImage, { name, partitions }: TopicImage): Iterable<Finding> {
  for (const partition of partitions) {
    const obstacle = partition.reassignment === undefined ? null : obstacleOf(image, partition);
    if (obstacle !== null) yield stalledMove(name, partition, obstacle);
  }
}

interface Obstacle {
  readonly reason: string;
  readonly remedy: string;
}

function obstacleOf({ nodes }: MetadataImage, partition: PartitionImage): Obstacle | null {
  if (partition.leader === NO_LEADER) return { reason: "it has no leader", remedy: "bring an in-sync replica back" };
  for (const node of awaitedReplicas(partition)) {
    const { fenced = true, diskFull, diskStalled } = nodes.get(node) ?? {};
    if (diskFull) return { reason: `the disk of node ${node} is full`, remedy: `free disk space on node ${node}` };
    if (diskStalled) return { reason: `the disk of node ${node} has stalled`, remedy: "repair that disk" };
    if (fenced) return { reason: `node ${node} is down`, remedy: `start node ${node}` };
  }
  return null;
}

function awaitedReplicas(partition: PartitionImage): NodeId[] {
  return targetReplicas(partition).filter((node) => !partition.isr.includes(node));
}

function stalledMove(topic: string, image: PartitionImage, { reason, remedy }: Obstacle): Finding {
  const { adding, removing } = image.reassignment!;
  const cost = adding.length > removing.length ? ", which keeps the lower replication factor" : "";
  // A cancellation can be rejected if it removes the last copy, or a complete one while an original is out of sync.
  const removesComplete = [...image.isr, ...(image.elr ?? [])].some((node) => adding.includes(node));
  const areOriginalsInSync = image.replicas.every((node) => adding.includes(node) || image.isr.includes(node));
  const canCancel = image.leader !== NO_LEADER && (!removesComplete || areOriginalsInSync);
  return createFinding("stalledMove", {
    topic,
    message: `the move of ${topic}-${image.partition} is stalled: ${reason}`,
    advice: canCancel ? `${remedy}, or cancel the move${cost}` : remedy,
    commands: canCancel ? [cancelCommand(topic, image.partition)] : [],
  });
}
