import {
  type AnyApi,
  createTopics,
  encodeBatch,
  findCoordinator,
  incrementalAlterConfigs,
  metadata,
  produce,
  shareFetch,
  shareGroupHeartbeat,
} from "@chronik/kafka-protocol";
import type { Connection } from "./connection.ts";
import { SETUP_WAIT_MS, type SetupClient } from "./setup-client.ts";
import { SHARE_GROUP, SHARE_TOPIC, type ShareMember } from "./values.ts";

const GROUP_RESOURCE = 32;
const DEAD_LETTER_TOPIC = "dlq.jobs";
const MEMBER_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
const RECORDS = Array.from({ length: 5 }, () => ({ timestamp: 0, key: null, value: Buffer.from("job") }));

/**
 * Gives a fuzzed request of the share group APIs a member with a new session and acquired records, so that it gets past
 * the initial checks. Returns null for other APIs.
 *
 * @param fuzzed The connection of the fuzzed request. The session is opened on it, and it is closed on a timeout.
 */
export async function prepareShareMember(
  client: SetupClient,
  api: AnyApi,
  fuzzed: Connection,
): Promise<ShareMember | null> {
  if (!api.name.includes("Share")) return null;
  await configure(client);
  const topicId = (await client.request(metadata, { topics: [{ name: SHARE_TOPIC }] }, 12))?.topics[0]?.topicId;
  if (topicId === undefined) return null;
  const topicData = [{ name: SHARE_TOPIC, partitionData: [{ index: 0, records: encodeBatch({ records: RECORDS }) }] }];
  await client.request(produce, { acks: -1, timeoutMs: SETUP_WAIT_MS, topicData }, 11);
  const identity = { groupId: SHARE_GROUP, memberId: MEMBER_ID };
  const join = { ...identity, memberEpoch: 0, subscribedTopicNames: [SHARE_TOPIC] };
  const memberEpoch = (await client.request(shareGroupHeartbeat, join, 1))?.memberEpoch ?? 0;
  // Offsets can be changed only in an empty group.
  if (api.name.includes("Offsets")) await client.request(shareGroupHeartbeat, { ...identity, memberEpoch: -1 }, 1);
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }];
  const body = { ...identity, shareSessionEpoch: 0, maxWaitMs: 20, minBytes: 1, maxRecords: 5, batchSize: 5, topics };
  const fetched = await client.request(shareFetch, body, 2, fuzzed);
  const firstOffset = fetched?.responses[0]?.partitions[0]?.acquiredRecords[0]?.firstOffset ?? 0;
  return { memberId: MEMBER_ID, memberEpoch, topicId, firstOffset };
}

async function configure(client: SetupClient): Promise<void> {
  const configs = [{ name: "errors.deadletterqueue.group.enable", value: "true" }];
  const topics = [SHARE_TOPIC, DEAD_LETTER_TOPIC].map((name) => {
    return { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs };
  });
  await client.request(createTopics, { topics, timeoutMs: SETUP_WAIT_MS }, 7);
  await client.request(findCoordinator, { keyType: 0, coordinatorKeys: [SHARE_GROUP] }, 6);
  const settings = Object.entries({
    "share.auto.offset.reset": "earliest",
    "errors.deadletterqueue.topic.name": DEAD_LETTER_TOPIC,
    "errors.deadletterqueue.copy.record.enable": "true",
  }).map(([name, value]) => ({ name, configOperation: 0, value }));
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: SHARE_GROUP, configs: settings }];
  await client.request(incrementalAlterConfigs, { resources, validateOnly: false }, 1);
}
