import { type TopicImage, TRANSACTIONS_TOPIC, topicNamed } from "@chronik/broker/internal";
import { type Decompression, decodeRecords, transactionLogKey, transactionLogValue } from "@chronik/kafka-protocol";
import { nextTurn, type Task } from "@chronik/wal/internal";
import { ChainReader } from "../bucket/chain-reader.ts";
import { chainKey } from "../bucket/point.ts";
import { chainsOf, type RestorePlan } from "./plan.ts";

/** Kafka's status code of a transaction whose commit is decided. */
const PREPARE_COMMIT = 2;

/** By chain key, the producers whose open transaction a restore commits. It aborts the others. */
export type CommittedProducers = Readonly<Record<string, readonly number[]>>;

type Source = Pick<RestorePlan, "bucket" | "point" | "image"> & { readonly name: { readonly isComplete: boolean } };
type State = ReturnType<typeof transactionLogValue.decode>["value"];

/** Finds the transactions in the topics that their coordinator had decided to commit, but had not completed. */
export function* committedProducers(
  source: Source,
  chosen: readonly TopicImage[],
  compression: Decompression,
): Task<CommittedProducers> {
  const { name, point } = source;
  const committed: Record<string, number[]> = {};
  // The transactions that coordinators still know may belong to a later topic of the same name.
  for (const topic of chosen.filter(({ deleted }) => deleted !== undefined)) {
    for (const [partition, { open }] of chainsOf(point, topic).entries()) {
      const producers = open
        .map(([producerId]) => producerId)
        .filter((id) => topic.deleted!.outcomes.get(id) === "commit");
      if (producers.length > 0) committed[chainKey({ ...topic, partition })] = producers;
    }
  }
  const topics = chosen.filter(({ deleted }) => deleted === undefined);
  const hasOpen = topics.some((topic) => chainsOf(point, topic).some(({ open }) => open.length > 0));
  // In a partial point, the state of a coordinator may describe an earlier or later transaction of the same producer.
  if (!hasOpen || !name.isComplete) return committed;
  const ids = new Map(topics.map((topic) => [topic.name, topic.topicId]));
  for (const { producerId, transactionPartitions } of yield* committing(source, compression)) {
    // The producer may have an earlier transaction, whose marker is lost, in another partition.
    for (const { topic, partitionIds } of transactionPartitions ?? []) {
      for (const partition of ids.has(topic) ? partitionIds : []) {
        const key = chainKey({ topicId: ids.get(topic)!, partition });
        committed[key] = [...(committed[key] ?? []), producerId];
      }
    }
  }
  return committed;
}

/** Reads the coordinators' logs, and returns the transactions whose last state is PrepareCommit. */
function* committing({ bucket, point, image }: Source, compression: Decompression): Task<Iterable<State>> {
  const topic = topicNamed(image, TRANSACTIONS_TOPIC);
  const states = new Map<string, State>();
  for (const chain of topic === undefined ? [] : chainsOf(point, topic)) {
    const reader = new ChainReader(bucket, chain);
    for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
      for (const [at, { bytes }] of next.batches.entries()) {
        if (at % 500 === 0) yield* nextTurn();
        for (const { key, value } of decodeRecords(bytes, 0, { compression })) {
          if (key === null || !transactionLogKey.accepts(key)) continue;
          const { transactionalId } = transactionLogKey.decode(key);
          const state = value === null ? null : transactionLogValue.decode(value).value;
          if (state?.transactionStatus === PREPARE_COMMIT) states.set(transactionalId, state);
          else states.delete(transactionalId);
        }
      }
    }
  }
  return states.values();
}
