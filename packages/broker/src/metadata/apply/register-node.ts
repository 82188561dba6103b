import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { RegisterNode } from "../command.ts";
import type { Endpoint, MetadataImage, NodeRegistration, PartitionImage } from "../image.ts";
import { partitionId } from "../partition-id.ts";
import { failedAfter, mapPartitions, updatePartition } from "./election.ts";
import type { Surroundings } from "./eligible-replicas.ts";
import { accept, type Outcome, refuse } from "./outcome.ts";
import { PartitionSet } from "./partition-set.ts";
import { isRemoved } from "./seat-node.ts";
import { ledWithLoss, successors } from "./unsynced-replica.ts";

/**
 * A process has started. Whatever its node led, the process before it led: those leaderships end, though the same node may
 * be elected again. With the same data folder the node stays in every ISR, since it acknowledged nothing that was not on
 * disk; after a crash its replicas have to prove that they still have it (`unproven-replicas.ts`). With another folder it has lost all that: it leaves every ELR and every ISR of more than one, and where it is the only member
 * of an ISR the partition goes offline until the lost folder comes back, or somebody of its ELR. Logs that it could not recover count as lost like those of a folder,
 * each for itself; those that an earlier process could not use, and this one can, are in order again.
 *
 * A topic with `flush.messages` is the exception from "nothing that was not on disk": after a crash its replicas leave every ISR and ELR
 * as well, unless nobody else is left there. Then the replica leads with what it has, which counts as an unclean election (ADR 19).
 */
export function applyRegisterNode(image: MetadataImage, command: RegisterNode, entryIndex: number): Outcome {
  const invalid = whyInvalid(command);
  if (invalid !== null) return refuse(image, errorCodes.INVALID_REQUEST, invalid);

  const before = image.nodes.get(command.nodeId);
  if (before?.incarnation === command.incarnation) return accept(completed(image, before, command));
  if ((before?.nodeEpoch ?? 0) !== command.previousNodeEpoch) {
    return refuse(image, errorCodes.STALE_BROKER_EPOCH, `node ${command.nodeId} has been registered since`);
  }
  const clash = clashingNode(image, command);
  if (clash !== null) return refuse(image, errorCodes.INVALID_REQUEST, clash);

  if (isRemoved(image, command)) {
    const message = `node ${command.nodeId} was removed from the cluster; to join again it needs an empty data folder`;
    return refuse(image, errorCodes.INVALID_REQUEST, message);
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
  const seats = withoutRemoval(image.seats, command.nodeId);
  if (before === undefined) return accept({ ...image, nodes, seats });
  const failed = new PartitionSet(command.failed);
  const { stoppedIncarnation } = command;
  const hasCrashed = stoppedIncarnation !== undefined && stoppedIncarnation !== before.incarnation;
  const unsynced = new Map(command.unsynced?.map((replica) => [partitionId(replica), replica]));
  const topics = mapPartitions(image, (partition, { topicId, configs }) => {
    if (!partition.replicas.includes(command.nodeId)) return partition;
    const hasFailed = failed.has(topicId, partition.partition);
    const endOffset = unsynced.get(partitionId({ topicId, partition: partition.partition }))?.endOffset;
    const restart = { before, after, earlierIds: command.earlierDirectoryIds ?? [], hasFailed, hasCrashed, endOffset };
    return afterRestart(partition, restart, { nodes, configs, featureLevel: image.featureLevel });
  });
  return accept({ ...image, nodes, topics, seats });
}

/** Who was removed under this id had another folder. */
function withoutRemoval(seats: MetadataImage["seats"], nodeId: NodeId): MetadataImage["seats"] {
  if (seats.get(nodeId)?.role !== "removed") return seats;
  return new Map([...seats].filter(([seated]) => seated !== nodeId));
}

/** The same process says it again, now that the cluster can read all of it. */
function completed(image: MetadataImage, before: NodeRegistration, command: RegisterNode): MetadataImage {
  const minInsyncReplicas = before.minInsyncReplicas ?? command.minInsyncReplicas;
  const controller = before.controller ?? command.controller;
  const directoryStarts = before.directoryStarts ?? command.directoryStarts;
  const isKnown = minInsyncReplicas === before.minInsyncReplicas && controller === before.controller;
  if (isKnown && directoryStarts === before.directoryStarts) return image;
  const said = {
    ...(minInsyncReplicas !== undefined && { minInsyncReplicas }),
    ...(controller && { controller }),
    ...(directoryStarts !== undefined && { directoryStarts }),
  };
  return { ...image, nodes: new Map(image.nodes).set(before.nodeId, { ...before, ...said }) };
}

interface Restart {
  readonly before: NodeRegistration;
  readonly after: NodeRegistration;
  /** What the folder was called when it had the same logs. */
  readonly earlierIds: readonly string[];
  readonly hasFailed: boolean;
  /** The process before did not stop in order, as far as it was said. */
  readonly hasCrashed: boolean;
  /** Where the log ends, if it may lack what was acknowledged; else undefined. */
  readonly endOffset: number | undefined;
}

function afterRestart(
  partition: PartitionImage,
  { before, after, earlierIds, hasFailed, hasCrashed, endOffset }: Restart,
  surroundings: Surroundings,
): PartitionImage {
  const { nodeId } = after;
  const failed = failedAfter(partition, (replica, wasFailed) => (replica === nodeId ? hasFailed : wasFailed));
  const endsLeadership = partition.leader === nodeId;
  const sameFolder = before.directoryId === after.directoryId || earlierIds.includes(before.directoryId);
  const holdsAll = sameFolder && endOffset === undefined;
  const isUnproven = holdsAll && hasCrashed && !hasFailed;
  const memory = holdsAll ? (isUnproven ? { crashed: nodeId } : {}) : { lost: nodeId };
  const isFound = earlierIds.includes(partition.awaitsDirectoryId ?? "");
  const update = { endsLeadership, failed, ...memory, ...(isFound && { awaitsDirectoryId: after.directoryId }) };
  if (!partition.isr.includes(nodeId) || (holdsAll && !hasFailed)) {
    return updatePartition(partition, update, surroundings);
  }
  const isr = endOffset === undefined ? othersInSync(partition, nodeId) : successors(partition, nodeId, surroundings);
  if (isr.length > 0) return updatePartition(partition, { ...update, isr }, surroundings);
  const awaitsDirectoryId = sameFolder ? undefined : (partition.awaitsDirectoryId ?? before.directoryId);
  const alone = updatePartition(
    partition,
    { ...update, ...(awaitsDirectoryId && { awaitsDirectoryId }) },
    surroundings,
  );
  return endOffset === undefined ? alone : ledWithLoss(alone, { nodeId, endOffset });
}

function othersInSync({ isr }: PartitionImage, nodeId: NodeId): readonly NodeId[] {
  return isr.filter((member) => member !== nodeId);
}

function whyInvalid(command: RegisterNode): string | null {
  if (!Number.isSafeInteger(command.nodeId) || command.nodeId < 0) return "a node id is no negative number";
  if (command.incarnation === "") return "the incarnation is empty";
  if (command.directoryId === "") return "the directory id is empty";
  const listeners = new Set<string>();
  for (const { listener, host, port } of command.endpoints) {
    if (listener === "" || host === "") return "an endpoint without listener name or host";
    if (!Number.isSafeInteger(port) || port < 1 || port > 65_535) return `port ${port} of listener ${listener}`;
    if (listeners.has(listener)) return `listener ${listener} twice`;
    listeners.add(listener);
  }
  return null;
}

/** Two live nodes cannot be reached at one address: one of them is configured wrongly, and its clients would be misled. */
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
