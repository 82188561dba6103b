import { counted } from "@chronik/common";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import type { Loss } from "../verdict.ts";
import { waitFor, within } from "../wait-for.ts";
import { CommittedReader } from "./committed-reader.ts";
import { parsePart } from "./copied-part.ts";
import { CopyingProducer } from "./copying-producer.ts";
import { TransactionAudit, type TransactionVerdict } from "./transaction-audit.ts";

export interface TransactionalLoadOptions {
  readonly cluster: ClusterUnderTest;
  readonly topic: string;
  readonly inputTopic: string;
  /** The transactional id of each producer. */
  readonly ids: readonly string[];
  readonly hasKip890: boolean;
  readonly signal: AbortSignal;
}

/** Runs transactional copy producers, and verifies their acknowledged commits by reading them back. */
export class TransactionalLoad {
  readonly #options: TransactionalLoadOptions;
  readonly producers: readonly CopyingProducer[];
  readonly #audit: TransactionAudit;
  readonly #reader: CommittedReader;

  constructor(options: TransactionalLoadOptions) {
    this.#options = options;
    const { cluster, topic, inputTopic, ids, hasKip890 } = options;
    const { access } = cluster;
    this.#audit = new TransactionAudit(topic);
    this.#reader = new CommittedReader(options);
    this.producers = ids.map((id, producer) => {
      // Both kinds of client use the same cluster.
      const usesKip890 = hasKip890 && producer % 2 === 0;
      return new CopyingProducer({ access, topic, inputTopic, producer, usesKip890, id });
    });
    for (const producer of this.producers) producer.start();
  }

  /** Number of acknowledged commits. */
  get committedCount(): number {
    return this.producers.reduce((sum, { committed }) => sum + committed.size, 0);
  }

  /** Returns the longest gap in any producer's commits since the last call. */
  takeLongestGapMs(): number {
    return Math.max(...this.producers.map((producer) => producer.takeLongestGapMs()));
  }

  /** Producer error counts, most frequent first. */
  get errors(): ReadonlyMap<string, number> {
    const sums = new Map<string, number>();
    for (const { errors } of this.producers) {
      for (const [error, count] of errors) sums.set(error, (sums.get(error) ?? 0) + count);
    }
    return new Map([...sums].sort(([, a], [, b]) => b - a));
  }

  /** Resolves when every producer has committed a new transaction. */
  async flows(): Promise<void> {
    const before = this.producers.map(({ committed }) => committed.size);
    const what = "every producer to commit a transaction";
    await waitFor({ what, timeoutMs: this.#options.cluster.waitMsMax, signal: this.#options.signal }, async () =>
      this.producers.every(({ committed }, index) => committed.size > before[index]!) ? true : undefined,
    ).catch((error: unknown) => {
      const errors = [...this.errors].map(([text, count]) => `${count} × ${text}`);
      throw new Error(`${(error as Error).message}; producer errors: ${errors.join(", ") || "none"}`);
    });
  }

  /** Verifies the transactions committed since the last audit, while production continues. */
  async audit(): Promise<TransactionVerdict> {
    const producers = this.producers.map(({ committed, partOffsets }) => {
      return { committed: new Map(committed), partOffsets, offset: 0 };
    });
    await this.#readOn();
    return this.#audit.verdict(producers, { isOver: false });
  }

  /** Stops the load and verifies everything. */
  async close(): Promise<TransactionVerdict> {
    const { cluster, signal } = this.#options;
    const stopped = Promise.all(this.producers.map((producer) => producer.stop()));
    const producers = await within({ what: "producers to stop", timeoutMs: cluster.waitMsMax, signal }, stopped);
    await this.#readOn();
    return this.#audit.verdict(producers, { isOver: true });
  }

  /** Returns the verdict for a topic in which nothing is left. */
  loss(): Loss {
    const producers = this.producers.map(({ committed, partOffsets }) => ({ committed, partOffsets, offset: 0 }));
    const verdict = new TransactionAudit(this.#options.topic).verdict(producers, { isOver: false });
    return { verdict, text: counted(verdict.acknowledged, "committed transaction") };
  }

  /** Kills all producer processes. */
  async kill(): Promise<void> {
    await Promise.all(this.producers.map((producer) => producer.process.kill()));
  }

  #readOn(): Promise<void> {
    return this.#reader.readOn((partition, { value, offset }) => this.#audit.read(partition, parsePart(value), offset));
  }
}
