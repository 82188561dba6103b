import * as kafka from "@chronik/kafka-protocol";
import { type Case, NO_CLUSTER, partition, when } from "./case.ts";

const NOT_ON_CLUSTER = { errorCode: NO_CLUSTER };
const election = { topicPartitions: [{ topic: "secret", partitions: [0] }] };
const marker = { producerId: 5, topics: [{ name: "secret", partitionIndexes: [0] }] };
const acl = {
  resourceType: 2,
  resourceName: "mine",
  resourcePatternType: 3,
  principal: "User:bob",
  host: "*",
  operation: 3,
  permissionType: 3,
};
const aclFilter = {
  resourceTypeFilter: 2,
  resourceNameFilter: "mine",
  patternTypeFilter: 3,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

/** Cases for requests that need only a cluster permission. */
export const CLUSTER_CASES: readonly Case[] = [
  ...when(kafka.apiVersions, { denied: ["describe cluster"], request: {}, handled: {}, response: {} }),
  ...when(kafka.saslHandshake, {
    denied: ["describe cluster"],
    request: { mechanism: "PLAIN" },
    handled: { mechanism: "PLAIN" },
    response: {},
  }),
  ...when(kafka.saslAuthenticate, {
    denied: ["describe cluster"],
    request: { authBytes: new Uint8Array(1) },
    handled: {},
    response: {},
  }),
  ...when(kafka.describeCluster, {
    denied: ["alter cluster"],
    request: { includeClusterAuthorizedOperations: true },
    handled: {},
    handlerResponse: { clusterAuthorizedOperations: (1 << 7) | (1 << 8) },
    response: { clusterAuthorizedOperations: 1 << 8 },
  }),
  ...when(kafka.describeQuorum, { denied: ["describe cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(kafka.addRaftVoter, { denied: ["alter cluster"], request: { voterId: 7 }, response: NOT_ON_CLUSTER }),
  ...when(kafka.removeRaftVoter, { denied: ["alter cluster"], request: { voterId: 7 }, response: NOT_ON_CLUSTER }),
  ...when(kafka.unregisterBroker, { denied: ["alter cluster"], request: { brokerId: 7 }, response: NOT_ON_CLUSTER }),
  ...when(kafka.updateFeatures, { denied: ["alter cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(kafka.alterPartitionReassignments, {
    denied: ["alter cluster"],
    request: { topics: [{ name: "secret", partitions: [{ ...partition, replicas: [1] }] }] },
    response: {
      ...NOT_ON_CLUSTER,
      responses: [{ name: "secret", partitions: [{ ...partition, ...NOT_ON_CLUSTER }] }],
    },
  }),
  ...when(kafka.listPartitionReassignments, { denied: ["describe cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(
    kafka.electLeaders,
    { denied: ["alter cluster"], request: election, response: NOT_ON_CLUSTER },
    {
      version: 0,
      denied: ["alter cluster"],
      request: election,
      response: {
        replicaElectionResults: [{ topic: "secret", partitionResult: [{ partitionId: 0, ...NOT_ON_CLUSTER }] }],
      },
    },
  ),
  ...when(kafka.describeLogDirs, { denied: ["describe cluster"], request: { topics: null }, response: NOT_ON_CLUSTER }),
  ...when(kafka.alterReplicaLogDirs, {
    denied: ["alter cluster"],
    request: { dirs: [{ path: "/x", topics: [{ name: "secret", partitions: [0] }] }] },
    response: { results: [{ topicName: "secret", partitions: [{ ...partition, errorCode: NO_CLUSTER }] }] },
  }),
  ...when(kafka.listConfigResources, { denied: ["describeConfigs cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(kafka.describeClientQuotas, { denied: ["describeConfigs cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(kafka.alterClientQuotas, {
    denied: ["alterConfigs cluster"],
    request: { entries: [{ entity: [{ entityType: "user", entityName: "a" }] }] },
    response: { entries: [{ ...NOT_ON_CLUSTER, entity: [{ entityType: "user", entityName: "a" }] }] },
  }),
  ...when(kafka.describeUserScramCredentials, { denied: ["describe cluster"], request: {}, response: NOT_ON_CLUSTER }),
  ...when(kafka.alterUserScramCredentials, {
    denied: ["alter cluster"],
    request: { deletions: [{ name: "alice", mechanism: 1 }], upsertions: [{ name: "alice", mechanism: 2 }] },
    response: { results: [{ user: "alice", ...NOT_ON_CLUSTER }] },
  }),
  ...when(kafka.describeAcls, {
    denied: ["describe cluster"],
    request: { resourceTypeFilter: 6, patternTypeFilter: 1, operation: 1, permissionType: 1 },
    response: NOT_ON_CLUSTER,
  }),
  ...when(kafka.createAcls, {
    denied: ["alter cluster"],
    request: { creations: [acl] },
    response: { results: [NOT_ON_CLUSTER] },
  }),
  ...when(kafka.deleteAcls, {
    denied: ["alter cluster"],
    request: { filters: [aclFilter, aclFilter] },
    response: { filterResults: [NOT_ON_CLUSTER, NOT_ON_CLUSTER] },
  }),
  ...when(
    kafka.writeTxnMarkers,
    { denied: ["clusterAction cluster"], request: { markers: [marker] }, handled: { markers: [marker] }, response: {} },
    {
      denied: ["alter cluster", "clusterAction cluster"],
      request: { markers: [marker] },
      response: {
        markers: [
          { producerId: 5, topics: [{ name: "secret", partitions: [{ ...partition, errorCode: NO_CLUSTER }] }] },
        ],
      },
    },
  ),
];
