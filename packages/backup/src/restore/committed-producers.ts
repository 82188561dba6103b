import { type TopicImage, TRANSACTIONS_TOPIC, topicNamed } from "@chronik/broker/internal";
import { type Decompression, decodeRecords, transactionLogKey, transactionLogValue } from "@chronik/kafka-protocol";
import { ChainReader } from "../bucket/chain-reader.ts";
import { nextTurn, type Task } from "../task.ts";
import { chainsOf, type RestorePlan } from "./plan.ts";

/** Kafka's status code of a transaction whose commit is decided. */
const PREPARE_COMMIT = 2;

/**
 * Returns the producers whose transaction lacks a marker in the topics, although its coordinator had decided to commit.
 * A restore aborts the other open transactions.
 */
export function* committedProducers(
  { bucket, name, point, image }: Pick<RestorePlan, "bucket" | "name" | "point" | "image">,
  topics: readonly TopicImage[],
  compression: Decompression,
): Task<number[]> {
  const chains = topics.flatMap((topic) => chainsOf(point, topic));
  const open = new Set(chains.flatMap((chain) => chain.open.map(([producerId]) => producerId)));
  const coordinators = topicNamed(image, TRANSACTIONS_TOPIC);
  // In a partial point, the state of a coordinator may describe an earlier or later transaction of the same producer.
  if (open.size === 0 || coordinators === undefined || !name.isComplete) return [];
  const committing = new Map<string, number>();
  for (const chain of chainsOf(point, coordinators)) {
    const reader = new ChainReader(bucket, chain);
    for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
      for (const [at, { bytes }] of next.batches.entries()) {
        if (at % 500 === 0) yield* nextTurn();
        for (const { key, value } of decodeRecords(bytes, 0, { compression })) {
          if (key === null || !transactionLogKey.accepts(key)) continue;
          const { transactionalId } = transactionLogKey.decode(key);
          const state = value === null ? null : transactionLogValue.decode(value).value;
          if (state?.transactionStatus === PREPARE_COMMIT) committing.set(transactionalId, state.producerId);
          else committing.delete(transactionalId);
        }
      }
    }
  }
  return [...committing.values()].filter((producerId) => open.has(producerId));
}
