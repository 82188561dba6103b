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
  removeRaftVoter,
  saslAuthenticate,
  saslHandshake,
  unregisterBroker,
  updateFeatures,
  writeTxnMarkers,
} from "@chronik/kafka-protocol";
import type { ResourceOperation } from "../../ports.ts";
import { OPERATIONS_NOT_ASKED } from "./authorized-operations.ts";
import type { Rights } from "./rights.ts";
import { failure, open, perItem, sinceVersion, whole } from "./rule.ts";

export const onCluster = (operation: ResourceOperation) => (rights: Rights) => rights.error(operation, "cluster");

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
  whole(describeLogDirs, onCluster("describe")),
  whole(alterReplicaLogDirs, onCluster("alter"), ({ dirs }, errorCode) => ({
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
