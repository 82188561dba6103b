import * as kafka from "@chronik/kafka-protocol";
import { expect } from "vitest";
import {
  bothWithPartitions,
  type Case,
  NO_TOPIC,
  NO_TRANSACTION,
  OPEN_ID,
  openWithPartitions,
  partition,
  SECRET_ID,
  secretDenied,
  when,
} from "./case.ts";

const batch = (options: Partial<kafka.BatchInput> = {}) =>
  kafka.encodeBatch({ records: [{ timestamp: 1, key: null, value: null }], ...options });
const epochs = { topics: [{ topic: "secret", partitions: [{ partition: 0 }] }] };
const created = { numPartitions: 1, replicationFactor: 1 };

/** Cases for topic requests. */
export const TOPIC_CASES: readonly Case[] = [
  ...when(
    kafka.produce,
    {
      version: 12,
      denied: ["write topic secret"],
      request: {
        acks: 1,
        topicData: ["secret", "open"].map((name) => ({ name, partitionData: [{ index: 0, records: batch() }] })),
      },
      handled: { topicData: [{ name: "open" }] },
      response: {
        responses: [{ name: "secret", partitionResponses: [{ index: 0, errorCode: NO_TOPIC, baseOffset: -1 }] }],
      },
    },
    {
      denied: ["write topic secret"],
      request: { acks: 1, topicData: [{ topicId: SECRET_ID, partitionData: [{ index: 0, records: batch() }] }] },
      response: { responses: [{ topicId: SECRET_ID, partitionResponses: [{ index: 0, errorCode: NO_TOPIC }] }] },
    },
    {
      version: 12,
      denied: ["write transactionalId t"],
      request: {
        acks: -1,
        transactionalId: "t",
        topicData: [
          {
            name: "open",
            partitionData: [
              { index: 0, records: batch({ transactional: true, producerId: 1, producerEpoch: 0, baseSequence: 0 }) },
            ],
          },
        ],
      },
      response: { responses: [{ name: "open", partitionResponses: [{ index: 0, errorCode: NO_TRANSACTION }] }] },
    },
  ),
  ...when(kafka.fetch, {
    version: 12,
    denied: ["read topic secret"],
    request: {
      maxWaitMs: 5000,
      minBytes: 1,
      topics: [{ topic: "secret", partitions: [{ partition: 0, partitionMaxBytes: 99 }] }],
    },
    handled: {},
    handlerResponse: { responses: [{ topic: "secret", partitions: [{ partitionIndex: 0, errorCode: NO_TOPIC }] }] },
    response: { responses: [{ topic: "secret", partitions: [{ partitionIndex: 0, errorCode: NO_TOPIC }] }] },
  }),
  ...when(kafka.listOffsets, {
    denied: ["describe topic secret"],
    request: bothWithPartitions,
    handled: openWithPartitions,
    response: secretDenied,
  }),
  ...when(
    kafka.offsetForLeaderEpoch,
    { denied: ["describe topic secret"], request: epochs, handled: epochs, response: {} },
    {
      denied: ["describe topic secret", "clusterAction cluster"],
      request: epochs,
      response: { topics: [{ topic: "secret", partitions: [{ partition: 0, errorCode: NO_TOPIC }] }] },
    },
  ),
  ...when(kafka.describeProducers, {
    denied: ["read topic secret"],
    request: { topics: ["secret", "open"].map((name) => ({ name, partitionIndexes: [0] })) },
    handled: { topics: [{ name: "open", partitionIndexes: [0] }] },
    response: secretDenied,
  }),
  ...when(kafka.deleteRecords, {
    denied: ["delete topic secret"],
    request: { topics: [{ name: "secret", partitions: [{ ...partition, offset: -1 }] }], timeoutMs: 1000 },
    response: { topics: [{ name: "secret", partitions: [{ ...partition, lowWatermark: -1, errorCode: NO_TOPIC }] }] },
  }),
  ...when(kafka.createPartitions, {
    denied: ["alter topic secret"],
    request: { topics: [{ name: "secret", count: 9, assignments: null }], timeoutMs: 1000 },
    response: { results: [{ name: "secret", errorCode: NO_TOPIC }] },
  }),
  ...when(
    kafka.createTopics,
    {
      denied: ["create cluster", "create topic hidden"],
      request: { topics: ["hidden", "mine"].map((name) => ({ name, ...created })), timeoutMs: 1000 },
      handled: { topics: [{ name: "mine" }] },
      response: { topics: [{ name: "hidden", errorCode: NO_TOPIC }] },
    },
    {
      denied: ["describeConfigs topic other"],
      request: { topics: [{ name: "other", ...created }], timeoutMs: 1000 },
      handled: { topics: [{ name: "other" }] },
      handlerResponse: { topics: [{ name: "other", ...created, configs: [{ name: "retention.ms", value: "1" }] }] },
      response: {
        topics: [{ name: "other", errorCode: 0, topicConfigErrorCode: NO_TOPIC, numPartitions: -1, configs: null }],
      },
    },
  ),
  ...when(
    kafka.deleteTopics,
    {
      denied: ["delete cluster", "delete topic secret"],
      request: { topics: [{ topicId: SECRET_ID }, { name: "secret" }, { name: "none" }], timeoutMs: 1000 },
      handled: { topics: [{ name: "none" }] },
      response: {
        responses: [
          { name: null, topicId: SECRET_ID, errorCode: NO_TOPIC },
          { name: "secret", errorCode: NO_TOPIC },
        ],
      },
    },
    {
      version: 5,
      denied: ["delete cluster", "describe topic secret", "describe topic none"],
      request: { topicNames: ["secret", "none"], timeoutMs: 1000 },
      response: { responses: ["secret", "none"].map((name) => ({ name, errorCode: NO_TOPIC })) },
    },
  ),
  ...when(
    kafka.metadata,
    {
      denied: ["describe topic secret", "describe topic none"],
      request: { topics: [{ name: "secret" }, { name: "none" }, { name: "open" }] },
      handled: { topics: [{ name: "open" }] },
      response: {
        topics: ["secret", "none"].map((name) => ({ name, topicId: kafka.ZERO_UUID, errorCode: NO_TOPIC })),
      },
    },
    {
      denied: ["describe topic secret"],
      request: { topics: [SECRET_ID, OPEN_ID].map((topicId) => ({ name: "", topicId })) },
      handled: { topics: [{ topicId: OPEN_ID }] },
      response: { topics: [{ name: null, topicId: SECRET_ID, errorCode: NO_TOPIC }] },
    },
    {
      denied: ["create cluster", "create topic hidden"],
      request: { topics: [{ name: "hidden" }], allowAutoTopicCreation: true },
      handled: { topics: [] },
      response: { topics: [{ name: "hidden", errorCode: NO_TOPIC }] },
    },
    ...[0, 13].map((version) => ({
      version,
      denied: ["describe topic secret"],
      request: { topics: version === 0 ? [] : null },
      handled: {},
      handlerResponse: { topics: [{ name: "secret" }, { name: "open" }] },
      response: { topics: [{ name: "open" }] },
    })),
    {
      version: 0,
      denied: ["describe topic secret"],
      request: { topics: [{ name: "secret" }] },
      handled: { topics: [] },
      handlerResponse: { topics: [{ name: "secret" }, { name: "open" }] },
      response: { topics: [{ name: "secret", errorCode: NO_TOPIC, partitions: [] }] },
    },
    {
      version: 8,
      denied: ["describe cluster", "write topic open"],
      request: {
        topics: [{ name: "open" }],
        includeClusterAuthorizedOperations: true,
        includeTopicAuthorizedOperations: true,
      },
      handled: {},
      handlerResponse: {
        topics: [{ name: "open", topicAuthorizedOperations: (1 << 3) | (1 << 4) }],
        clusterAuthorizedOperations: 1 << 7,
      },
      response: { topics: [{ name: "open", topicAuthorizedOperations: 1 << 3 }], clusterAuthorizedOperations: 0 },
    },
  ),
  ...when(
    kafka.describeTopicPartitions,
    {
      denied: ["describe topic secret"],
      request: { topics: [{ name: "open" }, { name: "secret" }], responsePartitionLimit: 9 },
      handled: { topics: [{ name: "open" }] },
      response: { topics: [{ name: "secret", topicId: kafka.ZERO_UUID, errorCode: NO_TOPIC }] },
    },
    {
      denied: ["describe topic secret", "describe topic __consumer_offsets", "read topic open"],
      request: { topics: [], responsePartitionLimit: 99 },
      handled: { topics: expect.arrayContaining([{ name: "open" }]) },
      handlerResponse: { topics: [{ name: "open", topicAuthorizedOperations: (1 << 3) | (1 << 4) }] },
      response: { topics: [{ name: "open", topicAuthorizedOperations: 1 << 4 }] },
    },
  ),
];
