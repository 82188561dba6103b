import { errorCodes } from "@chronik/kafka-protocol";
import type { LostMarker, Partition } from "../../partitions/index.ts";
import { leaderEpochAt, type OpenTransaction, type TransactionOutcome } from "../../partitions/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import type { OutcomeLookup } from "./outcome-lookup.ts";
import type { EndTransaction } from "./ports.ts";

const RETRY_MS = 250;
/** Number of attempts, about 10 s, after which the delay is logged. */
const ATTEMPTS_BEFORE_WARNING = 40;

export interface MarkerRecoveryOptions {
  readonly timers: Timers;
  readonly logger: Logger;
  readonly outcomes: Pick<OutcomeLookup, "find">;
  /** Reads the results that repairs of this node's logs have saved. Throws if they are unreadable or corrupt. */
  readonly lostMarkers: () => readonly LostMarker[];
  readonly local: EndTransaction;
}

/**
 * Rewrites the transaction markers that a partition lost in an unclean election. The leader asks the coordinators about
 * each transaction that was open at the election, unless a repair has saved its result. It retries until all are
 * resolved or its leadership ends.
 *
 * A coordinator may not know the outcome, for example if the transactional id has expired, or if it took over after its
 * log was compacted. The transaction then stays open until an operator ends it.
 */
export class MarkerRecovery {
  readonly #options: MarkerRecoveryOptions;

  constructor(options: MarkerRecoveryOptions) {
    this.#options = options;
  }

  /** Starts recovery for a partition that this node has begun to lead. */
  becameLeader(partition: Partition): void {
    const { leadingEpoch, image } = partition;
    if (leadingEpoch === undefined || !image.unclean?.last) return;
    this.#options.timers.defer(() => this.#attempt(partition, leadingEpoch, 0));
  }

  #attempt(partition: Partition, leaderEpoch: number, attempts: number): void {
    if (partition.leadingEpoch !== leaderEpoch) return;
    const { timers, logger, outcomes } = this.#options;
    const retry = () => timers.set(RETRY_MS, () => this.#attempt(partition, leaderEpoch, attempts + 1));
    const transactions = partition.inDoubtTransactions();
    if (transactions === null) {
      retry();
      return;
    }
    if (transactions.length === 0) return;
    let lostMarkers: readonly LostMarker[];
    try {
      lostMarkers = this.#options.lostMarkers();
    } catch (error) {
      // The coordinator may not know these results, and the producer's next commit would then deliver aborted records.
      if (attempts % ATTEMPTS_BEFORE_WARNING === 0) {
        logger.error(
          "cannot read the file lost-markers, so transactions that were open at an unclean election stay blocked; " +
            "restore it, or delete it to use the coordinator's results",
          { partition: `${partition.topic}-${partition.key.partition}`, error: (error as Error).message },
        );
      }
      retry();
      return;
    }
    let pending = transactions.length;
    const finished = () => {
      if (--pending === 0) retry();
    };
    for (const transaction of transactions) {
      if (attempts === ATTEMPTS_BEFORE_WARNING) {
        logger.warn(
          "a transaction that was open at an unclean election is not resolved yet, and its producer is blocked; " +
            "check that this partition and all partitions of __transaction_state have a leader and enough replicas",
          describe(partition, transaction),
        );
      }
      const saved = lostMarkers.find((marker) => ends(marker, partition, transaction));
      if (saved !== undefined) {
        this.#resolve(partition, transaction, saved.result, finished);
        continue;
      }
      const { producerId, producerEpoch, start } = transaction;
      outcomes.find({ topic: partition.topic, ...partition.key, producerId, producerEpoch, start }, (outcome) => {
        if (outcome === null || partition.leadingEpoch !== leaderEpoch) finished();
        else this.#resolve(partition, transaction, outcome, finished);
      });
    }
  }

  #resolve(partition: Partition, transaction: OpenTransaction, outcome: TransactionOutcome, done: () => void): void {
    const { logger, local } = this.#options;
    const { producerId, producerEpoch } = transaction;
    // On a retry, the coordinator's own marker may have ended the transaction while the lookup was in flight.
    if (!partition.isInDoubt(producerId)) return done();
    partition.resolveInDoubt(producerId, outcome);
    if (outcome === "unknown") {
      logger.warn(
        "cannot determine the outcome of a transaction that was open at an unclean election; if its marker was lost, " +
          "the producer's next commit or abort also applies to these records, and read_committed consumers wait " +
          'until then; see "Transactions after an unclean election" in docs/operations/transactions.md',
        describe(partition, transaction),
      );
    }
    if (outcome === "unknown" || outcome === "ongoing") return done();
    // The marker keeps the epochs that the partition already has, so it fences neither producer nor coordinator.
    const coordinatorEpoch = Math.max(0, transaction.coordinatorEpoch);
    const end = { producerId, producerEpoch, coordinatorEpoch, result: outcome, transactionVersion: 0 };
    local.endTransaction({ topic: partition.topic, partition: partition.key.partition }, end, (error) => {
      if (error === errorCodes.NONE) {
        const fields = { ...describe(partition, transaction), result: outcome };
        logger.info("wrote a transaction marker that was missing after an unclean election", fields);
      }
      done();
    });
  }
}

/** A producer's batch belongs to its open transaction if that began at or before the batch. */
function ends(marker: LostMarker, { key, replica }: Partition, { producerId, start }: OpenTransaction): boolean {
  if (marker.topicId !== key.topicId || marker.partition !== key.partition) return false;
  if (marker.producerId !== producerId || marker.offset < start.offset) return false;
  return marker.offset < replica.logEndOffset && leaderEpochAt(replica, marker.offset) === marker.leaderEpoch;
}

function describe({ topic, key }: Partition, { producerId, producerEpoch, start }: OpenTransaction) {
  return { partition: `${topic}-${key.partition}`, producerId, producerEpoch, startOffset: start.offset };
}
