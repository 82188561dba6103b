import { check, History } from "../../../coordinator/testing/history.ts";
import type { ProducerIdentity } from "../transaction-metadata.ts";
import type { TransactionResult } from "../transitions.ts";

/** Coverage marks that the runs must reach to be meaningful. */
export type Reached =
  | "committed"
  | "aborted"
  | "fenced"
  | "timed out"
  | "continued after an error"
  | "another producer id"
  | "response was lost"
  | "record in doubt"
  | "loaded while a transaction ends";

/**
 * Checks the responses to producers against the outcome of their transactions:
 *
 * - A transaction is committed in all its partitions or aborted in all of them.
 * - The outcome acknowledged to a producer is the actual one.
 * - No two producers get the same id and epoch.
 */
export class TransactionHistory extends History<Reached> {
  readonly #results = new Map<string, TransactionResult>();
  readonly #promised = new Map<string, TransactionResult>();
  readonly #owners = new Map<string, string>();

  /** Records a marker written to a partition. */
  ended(transaction: string, result: TransactionResult): void {
    for (const known of [this.#results.get(transaction), this.#promised.get(transaction)]) {
      check(known === undefined || known === result, `${transaction}: one partition has ${result}, another ${known}`);
    }
    this.#results.set(transaction, result);
  }

  /** Records the outcome acknowledged to the producer. */
  promised(transaction: string, result: TransactionResult): void {
    const known = this.#results.get(transaction);
    check(
      known === undefined || known === result,
      `${transaction}: ${result} was acknowledged, but the outcome is ${known}`,
    );
    this.#promised.set(transaction, result);
    this.mark(result === "commit" ? "committed" : "aborted");
  }

  identified({ producerId, producerEpoch }: ProducerIdentity, producer: string): void {
    const identity = `${producerId}/${producerEpoch}`;
    const owner = this.#owners.get(identity) ?? producer;
    check(owner === producer, `${identity} belongs to ${owner}, and to ${producer}`);
    this.#owners.set(identity, producer);
  }
}
