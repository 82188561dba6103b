/**
 * Evens out replicas and leaders after nodes have joined (`auto.replica.rebalance.enable`). Runs only on the Raft
 * leader and only proposes: a step is rejected if a manual reassignment has ended the rebalance first
 * (`metadata/apply/pending-rebalance.ts`). The leaders limit the rate (`partitions/replica/throttle/`).
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - It starts moves only while no reassignment is in progress, and all nodes and replicas are healthy.
 * - A move keeps the replication factor and replaces no other move, so it deletes a replica only after a new one has a
 *   verified copy, which satisfies `handlers/reassignments/deletion-rule.ts`.
 * - An empty node that has not just joined was drained, and receives nothing.
 * - The plan is only a cache: a new controller plans again from the current placement.
 */

import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task } from "@chronik/wal/internal";
import type { AutoRebalanceConfig, Metadata, MetadataCommand } from "../../metadata/index.ts";
import {
  canWrite,
  isCordoned,
  type MetadataImage,
  NO_LEADER,
  propose,
  topicNamed,
  whyUnwritable,
} from "../../metadata/index.ts";
import type { Logger } from "../../ports.ts";
import { type PlannedMove, planMoves } from "../balance/plan-moves.ts";
import { partitionsToMove } from "./leader-balance.ts";

const IDLE_INTERVAL_MS = 1000;
const ACTIVE_INTERVAL_MS = 100;
/** Number of idle checks without an obstacle before the first move, so that nodes that join together share one plan. */
const SETTLING_CHECKS = 3;
const PROPOSAL_TIMEOUT_MS = 10_000;

export interface AutoRebalanceOptions {
  readonly metadata: Metadata;
  readonly logger: Logger;
  readonly config: () => AutoRebalanceConfig;
}

/** This controller's progress. */
interface Progress {
  /** The joined nodes that it applies to. */
  readonly joined: readonly NodeId[];
  /** The planned moves that have not been started. */
  moves: readonly PlannedMove[];
  settlingChecks: number;
  /** The last logged reason to pause. */
  pausedFor: string | null;
}

export function* rebalanceAfterJoins(options: AutoRebalanceOptions): Task {
  const { metadata, logger } = options;
  let progress: Progress | null = null;
  for (;;) {
    yield* sleep(progress?.settlingChecks === 0 ? ACTIVE_INTERVAL_MS : IDLE_INTERVAL_MS);
    const { image } = metadata;
    progress = currentProgress(image, progress, options);
    if (progress === null || !mayProceed(image, progress, logger)) continue;
    const command = nextStep(image, progress, options);
    const { error, message, refused } = yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS });
    if (error !== 0 || refused !== undefined) {
      logger.warn("a step of the automatic rebalance failed", { reason: refused?.[0]?.message ?? message });
      progress = newProgress(progress.joined);
    } else if (command.kind === "alterReassignments" && command.reassignments.length === 0) {
      SIMULATION: globalThis.chronikSometimes?.("an automatic rebalance completes");
      logger.info("automatic rebalance completed", { joined: `${command.rebalancesFor}` });
      progress = null;
    }
  }
}

/** Returns the progress of the rebalance that is pending in the image; null if there is none, or it is disabled. */
function currentProgress(
  { pendingRebalance: pending }: MetadataImage,
  previous: Progress | null,
  { logger, config }: AutoRebalanceOptions,
): Progress | null {
  if (pending === undefined || !config().isEnabled) {
    const reason = pending ? "it was disabled" : "an operator reassigned partitions or removed the joined node";
    if (previous !== null) logger.info("automatic rebalance stopped", { reason });
    return null;
  }
  if (previous !== null && `${previous.joined}` === `${pending.joined}`) return previous;
  logger.info("automatic rebalance scheduled", { joined: `${pending.joined}` });
  return newProgress(pending.joined);
}

function mayProceed(image: MetadataImage, progress: Progress, logger: Logger): boolean {
  const reason = whyPaused(image);
  if (reason !== progress.pausedFor) {
    if (reason === null) logger.info("automatic rebalance resumed");
    else logger.info("automatic rebalance paused", { reason });
  }
  progress.pausedFor = reason;
  if (reason !== null) progress.settlingChecks = SETTLING_CHECKS;
  else if (progress.settlingChecks > 0) progress.settlingChecks--;
  return progress.settlingChecks === 0 && !allPartitions(image).some(({ reassignment }) => reassignment);
}

/** Starts the next moves. After the last, it elects the preferred leaders and then completes the rebalance. */
function nextStep(image: MetadataImage, progress: Progress, { logger, config }: AutoRebalanceOptions): MetadataCommand {
  const { movesMax } = config();
  const isCurrent = ({ topic, partition, from, to }: PlannedMove) =>
    `${topicNamed(image, topic)?.partitions[partition]?.replicas}` === `${from}` &&
    to.every((nodeId) => image.nodes.has(nodeId) && (from.includes(nodeId) || !isCordoned(image, nodeId)));
  if (progress.moves.length === 0 || !progress.moves.slice(0, movesMax).every(isCurrent)) {
    progress.moves = plan(image, progress.joined);
  }
  const moves = progress.moves.slice(0, movesMax);
  progress.moves = progress.moves.slice(movesMax);
  if (moves.length > 0) {
    SIMULATION: globalThis.chronikSometimes?.("an automatic rebalance moves partitions");
    const partitions = moves.map(({ topic, partition, from, to }) => `${topic}-${partition} [${from}] to [${to}]`);
    logger.info("automatic rebalance is moving partitions", {
      partitions: partitions.join(", "),
      remaining: progress.moves.length,
    });
  } else {
    const partitions = partitionsToMove(image);
    if (partitions.length > 0) return { kind: "electLeaders", partitions };
  }
  const reassignments = moves.map(({ topic, partition, to }) => {
    return { topicId: image.topicIdByName.get(topic)!, partition, target: to };
  });
  return { kind: "alterReassignments", reassignments, keepsReplicationFactor: true, rebalancesFor: progress.joined };
}

function newProgress(joined: readonly NodeId[]): Progress {
  return { joined, moves: [], settlingChecks: SETTLING_CHECKS, pausedFor: null };
}

function allPartitions({ topics }: MetadataImage) {
  return [...topics.values()].flatMap(({ partitions }) => partitions);
}

function whyPaused(image: MetadataImage): string | null {
  for (const node of image.nodes.values()) {
    const { nodeId, fenced } = node;
    if (fenced) return `node ${nodeId} is down`;
    if (!canWrite(node)) return whyUnwritable(node);
    const hasReplicas = () => allPartitions(image).some(({ replicas }) => replicas.includes(nodeId));
    if (isCordoned(image, nodeId) && hasReplicas()) return `node ${nodeId} is being drained`;
  }
  for (const { leader, replicas, isr, reassignment } of allPartitions(image)) {
    if (reassignment !== undefined) {
      if (!image.pendingRebalance?.hasStarted) return "other reassignments are in progress";
    } else if (leader !== NO_LEADER && isr.length < replicas.length) return "partitions are under-replicated";
  }
  return null;
}

function plan(image: MetadataImage, joined: readonly NodeId[]): readonly PlannedMove[] {
  const partitions = [...image.topics.values()].flatMap(({ name: topic, partitions }) =>
    partitions.map(({ partition, replicas, leader }) => ({ topic, partition, replicas, pinned: leader === NO_LEADER })),
  );
  const inUse = new Set([...joined, ...partitions.flatMap(({ replicas }) => replicas)]);
  const nodes = [...image.nodes.values()].map((node) => {
    return {
      ...node,
      state: inUse.has(node.nodeId) && !isCordoned(image, node.nodeId) ? ("up" as const) : ("cordoned" as const),
    };
  });
  return planMoves({ nodes, partitions }).moves;
}
