import type { TransactionOptions } from "../../config/index.ts";
import type { CoordinatorKind } from "../../coordinator/index.ts";
import { TRANSACTIONS_TOPIC } from "../../metadata/index.ts";
import type { TransactionPorts } from "./ports.ts";
import { decodeTransaction, encodeTransaction, type StoredTransaction } from "./stored-transaction.ts";
import { TransactionShard } from "./transaction-shard.ts";
import { TransactionState } from "./transaction-state.ts";

/** Plugs transactions into the coordinator runtime for `__transaction_state`. */
export function transactionKind(
  ports: TransactionPorts,
  options: TransactionOptions,
): CoordinatorKind<StoredTransaction, TransactionState, TransactionShard> {
  return {
    topic: TRANSACTIONS_TOPIC,
    things: "transactions",
    encode: encodeTransaction,
    decode: decodeTransaction,
    makeState: () => new TransactionState(),
    makeShard: (setup) => new TransactionShard(setup, ports, options),
    onLoaded: ({ at, state, recordCount }) => {
      // Most partitions hold no ids; do not log each of them at every leader change.
      const level = recordCount > 0 ? "info" : "debug";
      const idCount = state.transactions.size;
      ports.logger[level]("transactions loaded", { ...at, idCount, recordCount });
      if (ports.uncleanElectionEpoch(at.partition) !== at.leaderEpoch) return;
      ports.logger.warn(
        "transaction state may have been lost in an unclean election: transactions can hang or end with the wrong " +
          'result; see "Transactions after an unclean election" in docs/operations/transactions.md',
        { partition: `${TRANSACTIONS_TOPIC}-${at.partition}`, idCount },
      );
    },
  };
}
