import {
  addRaftVoter,
  alterClientQuotas,
  alterPartitionReassignments,
  alterReplicaLogDirs,
  alterUserScramCredentials,
  apiVersions,
  createAcls,
  deleteAcls,
  describeAcls,
  describeClientQuotas,
  describeCluster,
  describeLogDirs,
  describeQuorum,
  describeUserScramCredentials,
  electLeaders,
  errorCodes,
  listConfigResources,
  listPartitionReassignments,
  type RequestOf,
  type ResponseInputOf,
  removeRaftVoter,
  saslAuthenticate,
  saslHandshake,
  unregisterBroker,
  updateFeatures,
  writeTxnMarkers,
} from "@chronik/kafka-protocol";
import { withoutTopic } from "../../finding.ts";
import type { ResourceOperation } from "../../ports.ts";
import { OPERATIONS_NOT_ASKED } from "./authorized-operations.ts";
import type { Rights } from "./rights.ts";
import { both, failure, open, perItem, sinceVersion, whole } from "./rule.ts";

const onCluster = (operation: ResourceOperation) => (rights: Rights) => rights.error(operation, "cluster");

/** Rules for requests that need only a cluster permission. */
export const CLUSTER_RULES = [
  open(apiVersions),
  open(saslHandshake),
  open(saslAuthenticate),
  open(describeCluster, (response, rights) => ({
    ...response,
    clusterAuthorizedOperations: clusterOperations(response.clusterAuthorizedOperations, rights),
  })),
  whole(describeQuorum, onCluster("describe")),
  whole(addRaftVoter, onCluster("alter")),
  whole(removeRaftVoter, onCluster("alter")),
  whole(unregisterBroker, onCluster("alter")),
  whole(updateFeatures, onCluster("alter")),
  whole(alterPartitionReassignments, onCluster("alter"), ({ topics }, errorCode) => ({
    ...failure(errorCode),
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...failure(errorCode) })),
    })),
  })),
  whole(listPartitionReassignments, onCluster("describe")),
  // Version 0 has no top-level error code.
  sinceVersion(
    1,
    whole(electLeaders, onCluster("alter"), (request, errorCode) => ({
      errorCode,
      ...electionsDenied(request, errorCode),
    })),
    whole(electLeaders, onCluster("alter"), electionsDenied),
  ),
  both(whole(describeLogDirs, onCluster("describe")), open(describeLogDirs, withoutHiddenTopics)),
  whole(alterReplicaLogDirs, logDirsError, ({ dirs, backup }, errorCode) => ({
    ...(backup !== null && { backup: { errorCode } }),
    results: dirs.flatMap(({ topics }) =>
      topics.map(({ name, partitions }) => ({
        topicName: name,
        partitions: partitions.map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
    ),
  })),
  whole(listConfigResources, onCluster("describeConfigs")),
  whole(describeClientQuotas, onCluster("describeConfigs"), (_request, errorCode) => {
    return { ...failure(errorCode), entries: null };
  }),
  whole(alterClientQuotas, onCluster("alterConfigs"), ({ entries }, errorCode) => ({
    entries: entries.map(({ entity }) => ({ ...failure(errorCode), entity })),
  })),
  whole(describeUserScramCredentials, onCluster("describe")),
  whole(alterUserScramCredentials, onCluster("alter"), ({ deletions, upsertions }, errorCode) => {
    const users = new Set([...deletions, ...upsertions].map(({ name }) => name));
    return { results: Array.from(users, (user) => ({ user, ...failure(errorCode) })) };
  }),
  whole(describeAcls, onCluster("describe")),
  perItem(createAcls, "creations", "results", {
    whole: onCluster("alter"),
    denied: (_creation, errorCode) => failure(errorCode),
  }),
  perItem(deleteAcls, "filters", "filterResults", {
    whole: onCluster("alter"),
    denied: (_filter, errorCode) => failure(errorCode),
  }),
  perItem(writeTxnMarkers, "markers", "markers", {
    whole: (rights) => (rights.may("alter", "cluster") ? errorCodes.NONE : rights.error("clusterAction", "cluster")),
    denied: ({ producerId, topics }, errorCode) => ({
      producerId,
      topics: topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode })),
      })),
    }),
  }),
] as const;

/** The restore of a topic reads one topic and creates another. */
function logDirsError(rights: Rights, { backup }: RequestOf<typeof alterReplicaLogDirs>): number {
  const error = rights.error("alter", "cluster");
  if (error !== errorCodes.NONE || backup === null) return error;
  let request: { kind?: unknown; topic?: unknown; name?: unknown } | null;
  try {
    request = JSON.parse(backup);
  } catch {
    // The handler rejects it.
    return error;
  }
  const { kind, topic, name } = request ?? {};
  if (kind !== "restoreTopic" || typeof topic !== "string" || typeof name !== "string") return error;
  const mayCreate = rights.may("create", "cluster");
  return rights.error("read", "topic", topic) || (mayCreate ? error : rights.error("create", "topic", name));
}

function withoutHiddenTopics(
  response: ResponseInputOf<typeof describeLogDirs>,
  rights: Rights,
): ResponseInputOf<typeof describeLogDirs> {
  const { health } = response;
  if (!health?.findings) return response;
  const findings = health.findings.map((finding) =>
    !finding.topic || rights.may("describe", "topic", finding.topic) ? finding : withoutTopic(finding),
  );
  return { ...response, health: { ...health, findings } };
}

function electionsDenied({ topicPartitions }: RequestOf<typeof electLeaders>, errorCode: number) {
  return {
    replicaElectionResults: (topicPartitions ?? []).map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions.map((partitionId) => ({ partitionId, ...failure(errorCode) })),
    })),
  };
}

/** Returns no operations if the client may not describe the cluster. */
export function clusterOperations(operations: number | undefined, rights: Rights): number | undefined {
  if (operations === undefined || operations === OPERATIONS_NOT_ASKED) return operations;
  return rights.may("describe", "cluster") ? rights.operations(operations, "cluster") : 0;
}
