import type { FormerProducerLookup, NextSequence, ProducerOfTopic } from "../../../controller/index.ts";
import type { TopicImage } from "../../../metadata/index.ts";

/** Maximum number of remembered producers, across all deleted topics. */
const REMEMBERED_MAX = 10_000;
/** Maximum size of each of the two maps of expired producers. A producer has one entry per partition. */
const EXPIRED_MAX = 25_000;
const SEQUENCE_MODULUS = 2 ** 31;

/** The state of a replica whose topic is being deleted. */
export interface DeletedReplica {
  readonly topic: string;
  readonly key: { readonly partition: number };
  readonly highWatermark: number;
  readonly replica: { nextSequences(endOffset: number): Iterable<{ readonly producerId: number } & NextSequence> };
}

/**
 * Queries the other nodes, calling `known` for each that knows the producer. Calls `done` once, asynchronously, with
 * whether all responded. Returns false, without calling either, if there are no other nodes.
 */
export type AskOthers = (
  producer: ProducerOfTopic,
  known: (next: NextSequence) => void,
  done: (allResponded: boolean) => void,
) => boolean;

/**
 * Remembers producers' acknowledged sequences in deleted topics, by topic name. A producer does not notice that its
 * topic was recreated, and continues with its next sequence. The same applies to a producer whose state has expired.
 *
 * The state is in memory only, for the most recent producers. A node that had no replica, or has restarted, asks the
 * others.
 */
export class FormerProducers implements FormerProducerLookup {
  readonly #next = new Map<string, NextSequence>();
  /** When the first map is full, it replaces the second. Evicting single entries is too slow if many expire at once. */
  #expired: [Map<string, NextSequence>, Map<string, NextSequence>] = [new Map(), new Map()];
  #askOthers: AskOthers = () => false;

  /** Sets the peer lookup. Until then the node behaves as if it were alone. */
  connect(askOthers: AskOthers): void {
    this.#askOthers = askOthers;
  }

  /** Records the producers of replicas that are about to be deleted. Undefined entries are not on this node. */
  noteDeleted(replicas: readonly (DeletedReplica | undefined)[]): void {
    for (const deleted of replicas) {
      if (deleted === undefined) continue;
      const { topic, key, replica, highWatermark } = deleted;
      for (const { producerId, ...next } of replica.nextSequences(highWatermark)) {
        this.note({ topic, partition: key.partition, producerId }, next);
      }
    }
  }

  /** Records that a producer's sequences before `next` were acknowledged in a deleted partition. */
  note(producer: Omit<ProducerOfTopic, "topicId">, next: NextSequence): void {
    const key = keyOf(producer);
    const known = this.#next.get(key);
    this.#next.delete(key);
    this.#next.set(key, known !== undefined && isLater(known, next) ? known : next);
    if (this.#next.size > REMEMBERED_MAX) this.#next.delete(this.#next.keys().next().value!);
  }

  /** Records the sequence that follows the last batch of a producer whose state has expired. */
  noteExpired(producer: Omit<ProducerOfTopic, "topicId">, next: NextSequence): void {
    if (this.#expired[0].size >= EXPIRED_MAX) this.#expired = [new Map(), this.#expired[0]];
    this.#expired[0].set(keyOf(producer), next);
  }

  next(producer: Omit<ProducerOfTopic, "topicId">): NextSequence | undefined {
    const key = keyOf(producer);
    const deleted = this.#next.get(key);
    const expired = this.#expired[0].get(key) ?? this.#expired[1].get(key);
    return expired === undefined || (deleted !== undefined && isLater(deleted, expired)) ? deleted : expired;
  }

  /** Queries the other nodes and stores their results for {@link next}. See {@link AskOthers}. */
  ask(producer: ProducerOfTopic, done: (allResponded: boolean) => void): boolean {
    return this.#askOthers(producer, (next) => this.note(producer, next), done);
  }

  lookUp(
    producer: ProducerOfTopic,
    topics: { get(topicId: string): TopicImage | undefined },
  ): NextSequence | null | undefined {
    if (topics.get(producer.topicId) === undefined) return undefined;
    return this.next(producer) ?? null;
  }
}

/** Compares sequence numbers, which wrap from 2^31 − 1 to 0. */
export function isSequenceAfter(sequence: number, other: number): boolean {
  const distance = (sequence - other + SEQUENCE_MODULUS) % SEQUENCE_MODULUS;
  return distance > 0 && distance < SEQUENCE_MODULUS / 2;
}

function isLater(one: NextSequence, other: NextSequence): boolean {
  if (one.producerEpoch !== other.producerEpoch) return one.producerEpoch > other.producerEpoch;
  return isSequenceAfter(one.nextSequence, other.nextSequence);
}

function keyOf({ topic, partition, producerId }: Omit<ProducerOfTopic, "topicId">): string {
  return `${topic}/${partition}/${producerId}`;
}
