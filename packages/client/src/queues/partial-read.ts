/** Lets a list or a search of jobs continue past unavailable partitions, and records which ones it has skipped. */
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError } from "../cluster.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { readSoon } from "./inspection.ts";

/** A partition of which some or all jobs could not be read. */
export interface MissingPartition extends TopicPartition {
  readonly reason: string;
}

export class PartialRead {
  readonly #missing = new Map<string, MissingPartition>();
  readonly #offline = new Set<string>();

  get missing(): MissingPartition[] {
    return [...this.#missing.values()];
  }

  /**
   * Returns those of one topic's partitions that have a leader. The others are later skipped at once, because waiting
   * for each would take seconds.
   *
   * @throws ClientError
   */
  async findOnline<Key extends TopicPartition>(cluster: Cluster, keys: readonly Key[]): Promise<Key[]> {
    if (keys.length === 0) return [];
    const { topic } = keys[0]!;
    const { topics } = await readSoon(`topic ${topic}`, () => cluster.describeLeaders([topic]));
    for (const { partitionIndex: partition, leaderId } of topics[0]?.partitions ?? []) {
      if (leaderId >= 0) continue;
      this.#offline.add(keyOf({ topic, partition }));
      cluster.suspectMetadata();
    }
    return keys.filter((key) => !this.#offline.has(keyOf(key)));
  }

  /** Records a partition as missing if {@link findOnline} has found it without a leader. */
  skipIfOffline({ topic, partition }: TopicPartition): void {
    const key = keyOf({ topic, partition });
    if (this.#offline.has(key))
      this.#missing.set(key, { topic, partition, reason: `${key} has no leader: is a node down?` });
  }

  /**
   * Reads one partition. Returns null if it is unavailable.
   *
   * @throws ClientError for a permanent failure, such as a denial.
   */
  async read<Result>({ topic, partition }: TopicPartition, read: () => Promise<Result>): Promise<Result | null> {
    const key = keyOf({ topic, partition });
    this.skipIfOffline({ topic, partition });
    if (this.#missing.has(key)) return null;
    try {
      return await read();
    } catch (error) {
      if (!isRetriableError(error)) throw error;
      this.#missing.set(key, { topic, partition, reason: (error as ClientError).message });
      return null;
    }
  }

  /** @throws ClientError if a partition was skipped, so that a search cannot conclude that there is no such job. */
  requireComplete(id: string): void {
    if (this.#missing.size === 0) return;
    const problem = `job ${id} may be in an unavailable partition (${[...this.#missing.keys()].join(", ")})`;
    throw new ClientError("NOT_NOW", `${problem}: ${this.missing[0]!.reason}`);
  }
}
