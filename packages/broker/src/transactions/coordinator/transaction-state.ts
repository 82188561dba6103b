import type { ShardState } from "../../coordinator/index.ts";
import { OutcomeHistory } from "./outcome-history.ts";
import type { StoredTransaction } from "./stored-transaction.ts";
import type { TransactionMetadata } from "./transaction-metadata.ts";

/** The transactional ids of one `__transaction_state` partition, built from its committed records. */
export class TransactionState implements ShardState<StoredTransaction> {
  readonly outcomes = new OutcomeHistory();
  readonly #transactions = new Map<string, TransactionMetadata>();
  /** Called after each change of an id. */
  onChange: (transactionalId: string) => void = () => undefined;

  get transactions(): ReadonlyMap<string, TransactionMetadata> {
    return this.#transactions;
  }

  apply({ transactionalId, value }: StoredTransaction): void {
    this.outcomes.changed(this.#transactions.get(transactionalId), value);
    if (value === null) this.#transactions.delete(transactionalId);
    else this.#transactions.set(transactionalId, value);
    this.onChange(transactionalId);
  }

  /** This topic has no transactional records. */
  applyEnd(): void {}
}
