import type { RegisterNode, SetDesiredRole, UnsyncedReplica } from "./command.ts";
import type { chronik } from "./generated/metadata.js";
import type { DesiredRole, NodeRegistration } from "./image.ts";
import {
  corrupt,
  readInteger,
  readName,
  readNodeId,
  readTopicId,
  readTopicPartitions,
  uint32,
  uint64,
  wire,
  writeNodeId,
  writeTopicId,
  writeTopicPartitions,
} from "./wire.ts";

type NodeState = "nodeEpoch" | "fenced" | "diskFull" | "diskStalled";
/** The fields that a {@link RegisterNode} command and a node in a snapshot have in common. */
type Registration = Omit<NodeRegistration, NodeState>;
type WireRegistration = Omit<chronik.metadata.v1.Node.$Properties, NodeState>;

export function writeRegistration(node: Registration): WireRegistration {
  const { minInsyncReplicas, controller, directoryStarts, machine } = node;
  return {
    nodeId: writeNodeId(node.nodeId),
    incarnation: node.incarnation,
    directoryId: node.directoryId,
    endpoints: node.endpoints.map(({ listener, host, port }) => ({ listener, host, port: uint32(port, "port") })),
    ...(node.rack !== null && { rack: node.rack }),
    ...(minInsyncReplicas !== undefined && {
      electionTerms: { minInsyncReplicas: uint32(minInsyncReplicas, "min.insync.replicas") },
    }),
    ...(controller && { controller: { host: controller.host, port: uint32(controller.port, "port") } }),
    ...(directoryStarts !== undefined && { directoryStarts: uint64(directoryStarts, "count of starts") }),
    ...(machine !== undefined && { machine: writeNodeId(machine) }),
  };
}

export function readRegistration(message: WireRegistration): Registration {
  const { endpoints, electionTerms, controller, directoryStarts, machine } = message;
  const minInsyncReplicas = electionTerms?.minInsyncReplicas;
  if (electionTerms && !minInsyncReplicas) throw corrupt("min.insync.replicas is 0");
  return {
    nodeId: readNodeId(message.nodeId),
    incarnation: readName(message.incarnation, "an incarnation"),
    directoryId: readName(message.directoryId, "a directory id"),
    endpoints: (endpoints ?? []).map(({ listener, host, port }) => ({
      listener: listener ?? "",
      host: host ?? "",
      port: port ?? 0,
    })),
    rack: message.rack ?? null,
    ...(minInsyncReplicas ? { minInsyncReplicas } : {}),
    ...(controller && { controller: { host: readName(controller.host, "a host"), port: controller.port ?? 0 } }),
    ...(directoryStarts ? { directoryStarts: readInteger(directoryStarts) } : {}),
    ...(machine ? { machine: readNodeId(machine) } : {}),
  };
}

export function writeRegisterNode(command: RegisterNode): chronik.metadata.v1.RegisterNode.$Properties {
  return {
    ...writeRegistration(command),
    previousNodeEpoch: uint64(command.previousNodeEpoch, "previous node epoch"),
    failed: writeTopicPartitions(command.failed),
    ...(command.unsynced && { unsynced: command.unsynced.map(writeUnsyncedReplica) }),
    ...(command.stoppedIncarnation !== undefined && { stoppedIncarnation: command.stoppedIncarnation ?? "" }),
    ...(command.earlierDirectoryIds && { earlierDirectoryIds: [...command.earlierDirectoryIds] }),
  };
}

export function readRegisterNode(message: chronik.metadata.v1.RegisterNode.$Properties): RegisterNode {
  return {
    kind: "registerNode",
    ...readRegistration(message),
    previousNodeEpoch: readInteger(message.previousNodeEpoch),
    failed: readTopicPartitions(message.failed ?? []),
    ...(message.unsynced?.length ? { unsynced: message.unsynced.map(readUnsyncedReplica) } : {}),
    ...(typeof message.stoppedIncarnation === "string" && { stoppedIncarnation: message.stoppedIncarnation || null }),
    ...(message.earlierDirectoryIds?.length ? { earlierDirectoryIds: message.earlierDirectoryIds } : {}),
  };
}

function writeUnsyncedReplica(replica: UnsyncedReplica): chronik.metadata.v1.UnsyncedReplica.$Properties {
  return {
    topicId: writeTopicId(replica.topicId),
    partition: uint32(replica.partition, "partition"),
    endOffset: uint64(replica.endOffset, "end offset"),
  };
}

function readUnsyncedReplica(message: chronik.metadata.v1.UnsyncedReplica.$Properties): UnsyncedReplica {
  const { topicId, partition, endOffset } = message;
  return { topicId: readTopicId(topicId), partition: partition ?? 0, endOffset: readInteger(endOffset) };
}

const QUORUM_ROLES = {
  voter: wire.QuorumRole.QUORUM_ROLE_VOTER,
  learner: wire.QuorumRole.QUORUM_ROLE_LEARNER,
  removed: wire.QuorumRole.QUORUM_ROLE_REMOVED,
} as const satisfies Record<DesiredRole["role"], number>;

export function readDesiredRole({
  nodeId,
  directoryId,
  role,
}: chronik.metadata.v1.SetDesiredRole.$Properties): DesiredRole {
  const name = (Object.keys(QUORUM_ROLES) as DesiredRole["role"][]).find((key) => QUORUM_ROLES[key] === role);
  if (name === undefined) throw corrupt(`the unknown quorum role ${role}`);
  return { nodeId: readNodeId(nodeId), directoryId: readName(directoryId, "a directory id"), role: name };
}

export function writeDesiredRole({
  nodeId,
  directoryId,
  role,
}: DesiredRole): chronik.metadata.v1.SetDesiredRole.$Properties {
  return { nodeId: writeNodeId(nodeId), directoryId, role: QUORUM_ROLES[role] };
}

export function readSetDesiredRole(message: chronik.metadata.v1.SetDesiredRole.$Properties): SetDesiredRole {
  const { nodeId, directoryId, role } = readDesiredRole(message);
  if (role === "removed") throw corrupt("a SetDesiredRole command with the role 'removed'");
  return { kind: "setDesiredRole", nodeId, directoryId, role };
}
