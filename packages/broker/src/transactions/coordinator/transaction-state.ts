import type { ShardState, TransactionalProducer } from "../../coordinator/index.ts";
import { OutcomeHistory } from "./outcome-history.ts";
import type { StoredTransaction } from "./stored-transaction.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

/** The transactional ids of one `__transaction_state` partition, built from its committed records. */
export class TransactionState implements ShardState<StoredTransaction> {
  readonly outcomes = new OutcomeHistory();
  readonly #transactions = new Map<string, TransactionMetadata>();
  /** The transactional ids that were loaded after the last batch from which compaction has removed records. */
  readonly #sinceGap = new Set<string>();
  /** Called after each change of an id. */
  onChange: (transactionalId: string) => void = () => undefined;

  get transactions(): ReadonlyMap<string, TransactionMetadata> {
    return this.#transactions;
  }

  apply(
    { transactionalId, value }: StoredTransaction,
    _producer?: TransactionalProducer | null,
    offset?: number,
  ): void {
    const before = this.#transactions.get(transactionalId);
    if (offset !== undefined && !this.#sinceGap.has(transactionalId)) {
      // A follower that catches up keeps its older records, so whole transactions may be missing between two records.
      this.outcomes.changed(before, null);
      this.#sinceGap.add(transactionalId);
    }
    this.outcomes.changed(before, value);
    if (value === null) this.#transactions.delete(transactionalId);
    else this.#transactions.set(transactionalId, value);
    this.onChange(transactionalId);
  }

  applyGap(): void {
    this.#sinceGap.clear();
  }

  /** This topic has no transactional records. */
  applyEnd(): void {}
}
