import { defineApi, type RequestInputOf, type RequestOf, type ResponseInputOf, type ResponseOf } from "../api.ts";
import { array, bool, int16, int32, string, uuid } from "../schema/field.ts";
import { CHRONIK_TAG } from "./chronik-tag.ts";

/**
 * Describes the cluster to a client: brokers, controller, topics, partitions and their leaders.
 *
 * To request all topics, send an empty list in version 0 and null from version 1, in which an empty list means no
 * topics. Responses carry topic ids from version 10, and requests may use them from version 12 (KIP-516).
 *
 * `includeFreshness` is Chronik's extension: `mayBeOutdated` then reports whether the node knows no controller or
 * is fenced, as when it is cut off from its peers.
 */
export const metadata = defineApi({
  key: 3,
  name: "Metadata",
  versions: "0-13",
  flexible: "9+",
  request: {
    topics: array({
      nullable: "1+",
      of: {
        topicId: uuid({ versions: "10+", ignorable: true }),
        name: string({ nullable: "10+" }),
      },
    }),
    allowAutoTopicCreation: bool({ versions: "4+", default: true }),
    includeClusterAuthorizedOperations: bool({ versions: "8-10" }),
    includeTopicAuthorizedOperations: bool({ versions: "8+" }),
    includeFreshness: bool({ versions: "9+", tag: CHRONIK_TAG, ignorable: true }),
  },
  response: {
    throttleTimeMs: int32({ versions: "3+", ignorable: true }),
    brokers: array({
      of: {
        nodeId: int32(),
        host: string(),
        port: int32(),
        rack: string({ versions: "1+", nullable: true, ignorable: true, default: null }),
      },
    }),
    clusterId: string({ versions: "2+", nullable: true, ignorable: true, default: null }),
    controllerId: int32({ versions: "1+", ignorable: true, default: -1 }),
    topics: array({
      of: {
        errorCode: int16(),
        name: string({ nullable: "12+" }),
        topicId: uuid({ versions: "10+", ignorable: true }),
        isInternal: bool({ versions: "1+", ignorable: true }),
        partitions: array({
          of: {
            errorCode: int16(),
            partitionIndex: int32(),
            leaderId: int32(),
            leaderEpoch: int32({ versions: "7+", ignorable: true, default: -1 }),
            replicaNodes: array({ of: int32() }),
            isrNodes: array({ of: int32() }),
            offlineReplicas: array({ versions: "5+", ignorable: true, of: int32() }),
          },
        }),
        topicAuthorizedOperations: int32({ versions: "8+", default: -2147483648 }),
      },
    }),
    clusterAuthorizedOperations: int32({ versions: "8-10", default: -2147483648 }),
    errorCode: int16({ versions: "13+", ignorable: true }),
    mayBeOutdated: bool({ versions: "9+", tag: CHRONIK_TAG, ignorable: true }),
  },
});

export type MetadataRequest = RequestOf<typeof metadata>;
export type MetadataRequestInput = RequestInputOf<typeof metadata>;
export type MetadataResponse = ResponseOf<typeof metadata>;
export type MetadataResponseInput = ResponseInputOf<typeof metadata>;
