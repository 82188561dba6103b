import type { BrokerOptions } from "@chronik/broker";
import { SeededRandom } from "@chronik/wal/testing";
import { JOB_BYTES_MAX } from "../client/share/job-producer.ts";
import { type Knobs, mayLoseRecords, movesPartitions, type Plan, type ShareLimits, type SharePlan } from "./plan.ts";

const KIB = 1024;
const SESSION_TIMEOUT_MS = 1000;
const HEARTBEAT_INTERVAL_MS = 400;
/** A batch that exceeds the segment size is rejected. A snapshot of the largest window fits in this size. */
const STATE_SEGMENT_BYTES_MIN = 4 * KIB;

export function sharePlanOf({ clients }: Pick<Plan, "clients">): SharePlan | undefined {
  return clients.find((client) => client.kind === "share");
}

/** A third of all generated plans have a share group, as do all in which state expires or elections are unclean. */
export function hasShareGroup(seed: number): boolean {
  return new SeededRandom(Math.imul(seed, 0x6c8e9cf5)).chance(1 / 3);
}

export function withShareGroup(plan: Plan): Plan {
  const { expiry, uncleanTopic } = plan.knobs;
  if (!hasShareGroup(plan.seed) && expiry === undefined && uncleanTopic === undefined) return plan;
  const random = new SeededRandom(Math.imul(plan.seed, 0x4cf5ad43));
  const share: SharePlan = {
    kind: "share",
    workers: random.pick([1, 2, 2, 3]),
    churnMs: random.pick([0, 0, 500, 1500]),
    lockMs: random.pick([150, 400, 2000]),
    locksMax: random.pick([4, 12, 40, 100]),
    deliveryLimit: random.pick([2, 3, 5]),
    updatesPerSnapshot: random.pick([0, 3, 20, 500]),
    backoff: random.pick(["off", "off", "fixed", "exponential"] as const),
    deadLetters: random.pick(["off", "headers", "copies"] as const),
    readCommitted: random.chance(0.6),
    offsetReset: random.chance(0.85) ? "earliest" : "latest",
    operator: random.chance(0.6)
      ? "none"
      : random.pick(["recreateTopic", "alterOffsets", "alterOffsets", "deleteOffsets", "deleteGroup"] as const),
    acquireMode: random.pick(["batchOptimized", "recordLimit"] as const),
    maxRecords: random.pick([3, 10, 50, 500]),
    maxBytes: random.pick([1, 4 * KIB, 1024 * KIB, 1024 * KIB]),
    maxWaitMs: random.pick([300, 1000]),
    separatePercent: random.pick([0, 0, 30, 100]),
    handleMs: random.pick([0, 10, 40]),
    releasePercent: random.pick([0, 5, 30]),
    rejectPercent: random.pick([0, 3, 15]),
    slowPercent: random.pick([0, 2, 10]),
    poisonOffset: random.chance(0.25) ? random.below(20) : null,
  };
  const varied = withLargeJobs(withAddedPartitions(share, random), random);
  const { knobs } = plan;
  const canRemoveFollowers = knobs.nodeCount > knobs.replicationFactor && !mayLoseRecords(knobs);
  const excludesMoves = plan.faults.some(({ kind }) => kind === "batchRot" || kind === "lostTail");
  if (!canRemoveFollowers || excludesMoves || !random.chance(0.6))
    return { ...plan, clients: [...plan.clients, varied] };
  // Many moves keep the leader and bump its epoch. Slow handlers make sure that they meet locks.
  const movers = movesPartitions(plan) ? [] : [{ kind: "mover", intervalMs: 200 } as const];
  return { ...plan, clients: [...plan.clients, ...movers, { ...varied, lockMs: 2000, slowPercent: 10 }] };
}

/** Whether an operator resets or deletes the group halfway through the faults. */
export function isReset({ operator }: SharePlan): boolean {
  return operator === "alterOffsets" || operator === "deleteOffsets" || operator === "deleteGroup";
}

/** Only `latest` could skip the first records of a partition. */
function withAddedPartitions(share: SharePlan, random: SeededRandom): SharePlan {
  if (share.operator !== "none" || !random.chance(0.3)) return share;
  return { ...share, operator: "addPartitions", offsetReset: random.chance(0.7) ? "latest" : "earliest" };
}

function withLargeJobs(share: SharePlan, random: SeededRandom): SharePlan {
  if (isReset(share) || share.deadLetters !== "copies" || !random.chance(0.8)) return share;
  return { ...share, rejectPercent: 40, deadLetterBytesMax: random.pick([JOB_BYTES_MAX, JOB_BYTES_MAX / 2]) };
}

/** The limits are node settings, because a group's own configurations cannot be this small. */
export function shareNodeOptions(knobs: Knobs, share: ShareLimits): NonNullable<BrokerOptions["shareGroups"]> {
  return {
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    heartbeatIntervalMs: HEARTBEAT_INTERVAL_MS,
    recordLockDurationMs: share.lockMs,
    deliveryCountLimit: share.deliveryLimit,
    recordLocksMax: share.locksMax,
    updatesPerSnapshot: share.updatesPerSnapshot,
    topicPartitionCount: Math.min(2, knobs.offsetsTopicPartitionCount),
    topicReplicationFactor: knobs.replicationFactor,
    topicMinInsyncReplicas: knobs.minInsyncReplicas,
    topicSegmentBytes: Math.max(STATE_SEGMENT_BYTES_MIN, knobs.segmentBytes),
  };
}
