/** Transactions as the partition leaders see them, including those that no coordinator will end (KIP-664). */
import { describeProducers, writeTxnMarkers } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { comparePartitions, findLeaders, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { findTransactions } from "./transactions.ts";

/** A transaction that has records but no marker in a partition. */
export interface OpenTransaction extends TopicPartition {
  readonly startOffset: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Of the producer's last marker in the partition, or −1. */
  readonly coordinatorEpoch: number;
  /** The timestamp of the producer's last record in the partition. */
  readonly lastTimestamp: number;
  /** Null if no coordinator reports the producer id to this client. */
  readonly transactionalId: string | null;
  /** Whether no coordinator reports a transaction in progress that includes this partition. */
  readonly hanging: boolean;
}

type Unmatched = Omit<OpenTransaction, "transactionalId" | "hanging">;

const STATE_TOPIC = "__transaction_state";

/**
 * Finds the open transactions in the given partitions. Coordinators hide the transactional ids that the client may not
 * describe, so their transactions appear to be hanging.
 */
export async function findOpenTransactions(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
): Promise<OpenTransaction[]> {
  const before = await readOpen(cluster, partitions);
  if (before.length === 0) return [];
  await checkCoordinators(cluster);
  const owners = new Map((await findTransactions(cluster)).map((each) => [each.producerId, each]));
  // A transaction that ended while the coordinators were queried would appear to be hanging.
  const identify = (open: Unmatched) => `${keyOf(open)} ${open.producerId} ${open.startOffset}`;
  const known = new Set(before.map(identify));
  const stillOpen = (await readOpen(cluster, partitions)).filter((open) => known.has(identify(open)));
  return stillOpen.map((open) => {
    const owner = owners.get(open.producerId);
    const isTracked = owner?.startTime != null && owner.partitions.some((each) => keyOf(each) === keyOf(open));
    return { ...open, transactionalId: owner?.transactionalId ?? null, hanging: !isTracked };
  });
}

/** Writes an abort marker to one partition, bypassing the coordinator. Safe only for a hanging transaction. */
export async function writeAbortMarker(cluster: Cluster, open: OpenTransaction): Promise<void> {
  const { topic, partition, producerId, producerEpoch } = open;
  const topics = [{ name: topic, partitionIndexes: [partition] }];
  const coordinatorEpoch = Math.max(0, open.coordinatorEpoch);
  const markers = [{ producerId, producerEpoch, coordinatorEpoch, transactionResult: false, topics }];
  const [leader] = (await findLeaders(cluster, [open])).keys();
  // Not retried, because a second marker could abort the producer's next transaction.
  const response = await cluster.request(leader!, writeTxnMarkers, { markers });
  cluster.checkResponse(writeTxnMarkers, open, response.markers[0]!.topics[0]!.partitions[0]!);
}

/** No broker lists the transactions of a coordinator that is offline, so they would appear to be hanging. */
async function checkCoordinators(cluster: Cluster): Promise<void> {
  const { topics } = await cluster.describe([STATE_TOPIC]);
  const offline = topics[0]?.partitions.find(({ leaderId }) => leaderId < 0);
  if (offline === undefined) return;
  const partition = `${STATE_TOPIC}-${offline.partitionIndex}`;
  throw new ClientError("NOT_NOW", `a transaction coordinator is offline: ${partition} has no leader; is a node down?`);
}

function readOpen(cluster: Cluster, partitions: readonly TopicPartition[]): Promise<Unmatched[]> {
  return withRetries(async () => {
    const leaders = await findLeaders(cluster, partitions);
    const found = await Promise.all([...leaders].map(([leader, led]) => openOnLeader(cluster, leader, led)));
    return found.flat().sort((a, b) => comparePartitions(a, b) || a.startOffset - b.startOffset);
  });
}

async function openOnLeader(cluster: Cluster, leader: number, led: readonly TopicPartition[]): Promise<Unmatched[]> {
  const topics = [...Map.groupBy(led, ({ topic }) => topic)].map(([name, own]) => {
    return { name, partitionIndexes: own.map(({ partition }) => partition) };
  });
  const response = await cluster.request(leader, describeProducers, { topics });
  return response.topics.flatMap(({ name: topic, partitions }) =>
    partitions.flatMap(({ partitionIndex: partition, activeProducers, ...status }) => {
      cluster.checkResponse(describeProducers, { topic, partition }, status);
      return activeProducers
        .filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0)
        .map(({ currentTxnStartOffset: startOffset, producerId, producerEpoch, coordinatorEpoch, lastTimestamp }) => {
          return { topic, partition, startOffset, producerId, producerEpoch, coordinatorEpoch, lastTimestamp };
        });
    }),
  );
}
