import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { RegisterNode } from "../command.ts";
import type { Endpoint, MetadataImage, NodeRegistration, PartitionImage } from "../image.ts";
import { partitionId } from "../partition-id.ts";
import { failedAfter, mapPartitions, updatePartition } from "./election.ts";
import type { ElectionContext } from "./eligible-replicas.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import { PartitionSet } from "./partition-set.ts";
import { withJoined } from "./pending-rebalance.ts";
import { isRemoved } from "./set-desired-role.ts";
import { ledWithLoss, successors } from "./unsynced-replica.ts";

/**
 * Registers a new process. The leaderships of the previous process end, although the node may be re-elected.
 *
 * - With the same data directory, the node stays in every ISR, since it acknowledged only what was on disk. After a
 *   crash its replicas must prove that they still have it (`unproven-replicas.ts`).
 * - With another directory, it leaves every ELR and every ISR with other members. If it was the only ISR member, the
 *   partition is offline until the lost directory or an ELR member returns.
 * - A log that it could not recover counts as lost. A previously failed log that it did recover is healthy again.
 *
 * Topics with `flush.messages` acknowledge before syncing, so after a crash their replicas also leave every ISR and
 * ELR. If no other replica is left, this one leads with what it has, which counts as an unclean election (ADR 19).
 * The same applies to a log that a repair has truncated.
 */
export function applyRegisterNode(image: MetadataImage, command: RegisterNode, entryIndex: number): Outcome {
  const invalid = validateCommand(command);
  if (invalid !== null) return reject(image, errorCodes.INVALID_REQUEST, invalid);

  const before = image.nodes.get(command.nodeId);
  if (before?.incarnation === command.incarnation) return accept(completed(image, before, command));
  if ((before?.nodeEpoch ?? 0) !== command.previousNodeEpoch) {
    return reject(image, errorCodes.STALE_BROKER_EPOCH, `node ${command.nodeId} has been registered since`);
  }
  const clash = clashingNode(image, command);
  if (clash !== null) return reject(image, errorCodes.INVALID_REQUEST, clash);

  if (isRemoved(image, command)) {
    const advice = "to join again it needs an empty data directory";
    const message = `node ${command.nodeId} was removed from the cluster; ${advice}`;
    return reject(image, errorCodes.INVALID_REQUEST, message);
  }
  const after: NodeRegistration = {
    nodeId: command.nodeId,
    incarnation: command.incarnation,
    directoryId: command.directoryId,
    nodeEpoch: entryIndex,
    fenced: false,
    endpoints: command.endpoints,
    rack: command.rack,
    ...(command.machine !== undefined && { machine: command.machine }),
    ...(command.minInsyncReplicas === undefined ? {} : { minInsyncReplicas: command.minInsyncReplicas }),
    ...(command.controller !== undefined && { controller: command.controller }),
    ...(command.directoryStarts !== undefined && { directoryStarts: command.directoryStarts }),
  };
  const nodes = new Map(image.nodes).set(command.nodeId, after);
  const registered = { ...image, nodes, desiredRoles: withoutRemoval(image.desiredRoles, command.nodeId) };
  if (before === undefined) return accept(withJoined(registered, command.nodeId));
  const failed = new PartitionSet(command.failed);
  const { stoppedIncarnation } = command;
  const hasCrashed = stoppedIncarnation !== undefined && stoppedIncarnation !== before.incarnation;
  const unsynced = new Map(command.unsynced?.map((replica) => [partitionId(replica), replica]));
  const changed = mapPartitions(registered, (partition, context, topicId) => {
    if (!partition.replicas.includes(command.nodeId)) return partition;
    const hasFailed = failed.has(topicId, partition.partition);
    const endOffset = unsynced.get(partitionId({ topicId, partition: partition.partition }))?.endOffset;
    const restart = { before, after, earlierIds: command.earlierDirectoryIds ?? [], hasFailed, hasCrashed, endOffset };
    return afterRestart(partition, restart, context);
  });
  return accept(changed);
}

/** Clears an earlier removal of this node id, which applied to another directory. */
function withoutRemoval(desiredRoles: MetadataImage["desiredRoles"], nodeId: NodeId): MetadataImage["desiredRoles"] {
  if (desiredRoles.get(nodeId)?.role !== "removed") return desiredRoles;
  return new Map([...desiredRoles].filter(([node]) => node !== nodeId));
}

/** Adds the fields that the same process sends after the feature level was raised. */
function completed(image: MetadataImage, before: NodeRegistration, command: RegisterNode): MetadataImage {
  const minInsyncReplicas = before.minInsyncReplicas ?? command.minInsyncReplicas;
  const controller = before.controller ?? command.controller;
  const directoryStarts = before.directoryStarts ?? command.directoryStarts;
  const isKnown = minInsyncReplicas === before.minInsyncReplicas && controller === before.controller;
  if (isKnown && directoryStarts === before.directoryStarts) return image;
  const fields = {
    ...(minInsyncReplicas !== undefined && { minInsyncReplicas }),
    ...(controller && { controller }),
    ...(directoryStarts !== undefined && { directoryStarts }),
  };
  return { ...image, nodes: new Map(image.nodes).set(before.nodeId, { ...before, ...fields }) };
}

interface Restart {
  readonly before: NodeRegistration;
  readonly after: NodeRegistration;
  /** Earlier ids of the directory, under which it had the same logs. */
  readonly earlierIds: readonly string[];
  readonly hasFailed: boolean;
  /** Whether the previous process is known not to have shut down cleanly. */
  readonly hasCrashed: boolean;
  /** The log end offset if the log may lack acknowledged records; otherwise undefined. */
  readonly endOffset: number | undefined;
}

function afterRestart(
  partition: PartitionImage,
  { before, after, earlierIds, hasFailed, hasCrashed, endOffset }: Restart,
  context: ElectionContext,
): PartitionImage {
  const { nodeId } = after;
  const failed = failedAfter(partition, (replica, wasFailed) => (replica === nodeId ? hasFailed : wasFailed));
  const endsLeadership = partition.leader === nodeId;
  const sameDirectory = before.directoryId === after.directoryId || earlierIds.includes(before.directoryId);
  const holdsAll = sameDirectory && endOffset === undefined;
  const isUnproven = holdsAll && hasCrashed && !hasFailed;
  const dataState = holdsAll ? (isUnproven ? { crashed: nodeId } : {}) : { lost: nodeId };
  const isFound = earlierIds.includes(partition.awaitsDirectoryId ?? "");
  const update = { endsLeadership, failed, ...dataState, ...(isFound && { awaitsDirectoryId: after.directoryId }) };
  if (!partition.isr.includes(nodeId) || (holdsAll && !hasFailed)) {
    return updatePartition(partition, update, context);
  }
  const isr = endOffset === undefined ? othersInSync(partition, nodeId) : successors(partition, nodeId, context);
  if (isr.length > 0) return updatePartition(partition, { ...update, isr }, context);
  const awaitsDirectoryId = sameDirectory ? undefined : (partition.awaitsDirectoryId ?? before.directoryId);
  const alone = updatePartition(partition, { ...update, ...(awaitsDirectoryId && { awaitsDirectoryId }) }, context);
  return endOffset === undefined ? alone : ledWithLoss(alone, { nodeId, endOffset }, context);
}

function othersInSync({ isr }: PartitionImage, nodeId: NodeId): readonly NodeId[] {
  return isr.filter((member) => member !== nodeId);
}

function validateCommand(command: RegisterNode): string | null {
  if (!Number.isSafeInteger(command.nodeId) || command.nodeId < 0) return "the node id must be a non-negative integer";
  if (command.incarnation === "") return "the incarnation is empty";
  if (command.directoryId === "") return "the directory id is empty";
  const listeners = new Set<string>();
  for (const { listener, host, port } of command.endpoints) {
    if (listener === "" || host === "") return "an endpoint has no listener name or host";
    if (!Number.isSafeInteger(port) || port < 1 || port > 65_535) {
      return `invalid port ${port} for listener ${listener}`;
    }
    if (listeners.has(listener)) return `listener ${listener} is listed twice`;
    listeners.add(listener);
  }
  return null;
}

/** Detects two live nodes with the same address. One is misconfigured, and its clients would reach the wrong node. */
function clashingNode(image: MetadataImage, command: RegisterNode): string | null {
  const claimed = new Map<string, NodeId>();
  for (const node of image.nodes.values()) {
    if (node.fenced || node.nodeId === command.nodeId) continue;
    for (const endpoint of node.endpoints) claimed.set(address(endpoint), node.nodeId);
  }
  for (const endpoint of command.endpoints) {
    const owner = claimed.get(address(endpoint));
    if (owner !== undefined) return `${endpoint.host}:${endpoint.port} is the address of node ${owner}`;
  }
  return null;
}

function address(endpoint: Endpoint): string {
  return `${endpoint.host.toLowerCase()}:${endpoint.port}`;
}
