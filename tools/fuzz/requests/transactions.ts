import {
  addPartitionsToTxn,
  createTopics,
  encodeBatch,
  findCoordinator,
  initProducerId,
  produce,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import { SETUP_WAIT_MS, type SetupClient } from "./setup-client.ts";
import { GROUPS, type KnownValues, TOPICS, TRANSACTIONAL_IDS } from "./values.ts";

const TIMEOUT_MS = 60_000;
const PARTITIONS = [0, 1];

/** Opens transactions so that fuzzed requests have valid producer ids and epochs, and get past the initial checks. */
export async function openTransactions(client: SetupClient, known: KnownValues): Promise<void> {
  const topics = TOPICS.map((name) => ({
    name,
    numPartitions: name === TOPICS[2] ? 50 : PARTITIONS.length,
    replicationFactor: 1,
    assignments: [],
    configs: [],
  }));
  await client.request(createTopics, { topics, timeoutMs: SETUP_WAIT_MS }, 7);
  await client.request(findCoordinator, { keyType: 1, coordinatorKeys: TRANSACTIONAL_IDS }, 6);
  for (const transactionalId of TRANSACTIONAL_IDS) {
    const producer = await client.request(initProducerId, { transactionalId, transactionTimeoutMs: TIMEOUT_MS }, 4);
    if (producer === null || producer.errorCode !== 0) continue;
    known.learn(producer);
    const { producerId, producerEpoch } = producer;
    const identity = { transactionalId, producerId, producerEpoch };
    const v3AndBelowTopics = TOPICS.map((name) => ({ name, partitions: PARTITIONS }));
    const added = { v3AndBelowTransactionalId: transactionalId, v3AndBelowProducerId: producerId };
    const epoch = { v3AndBelowProducerEpoch: producerEpoch };
    await client.request(addPartitionsToTxn, { ...added, ...epoch, v3AndBelowTopics }, 3);
    const records = encodeBatch({
      records: [{ timestamp: 0, key: null, value: Buffer.from("open") }],
      producerId,
      producerEpoch,
      baseSequence: 0,
      transactional: true,
    });
    const partitionData = PARTITIONS.map((index) => ({ index, records }));
    const topicData = TOPICS.map((name) => ({ name, partitionData }));
    await client.request(produce, { transactionalId, acks: -1, timeoutMs: SETUP_WAIT_MS, topicData }, 11);
    const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, committedOffset: 0 }));
    const offsets = { groupId: GROUPS[0]!, topics: TOPICS.map((name) => ({ name, partitions })) };
    await client.request(txnOffsetCommit, { ...identity, ...offsets }, 5);
  }
}
