import type { PartitionImage } from "../../../metadata/index.ts";
import type { LeaderBatch, ReplicaState } from "../log/replica-state.ts";

/** A point in the history of a partition. An unclean election reuses offsets, so the leader epoch is compared first. */
export interface LogPosition {
  readonly leaderEpoch: number;
  readonly offset: number;
}

/** A transaction that is open in a partition. */
export interface OpenTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
  /** Epoch of the coordinator that wrote the producer's previous marker, or -1. */
  readonly coordinatorEpoch: number;
  /** Position of the first record. */
  readonly start: LogPosition;
}

/** An open transaction that its coordinator may never end. */
export interface HangingTransaction {
  readonly producerId: number;
  readonly startOffset: number;
  readonly cause: "unknownOutcome" | "idle";
}

/** How a transaction ended. It is `unknown` if the coordinator cannot prove any of the other values. */
export type TransactionOutcome = "commit" | "abort" | "ongoing" | "unknown";

/**
 * Tracks the transactions that were open in a partition's log at its last unclean election. Their markers may have been
 * lost, in which case the producer's next marker would end them with the result of a different transaction.
 *
 * Invariant: until the outcome of such a transaction is resolved, the leader appends nothing for its producer. If the
 * transaction has ended, the next append for that producer is a marker with the same result.
 */
export class InDoubtTransactions {
  readonly #partition: { readonly image: PartitionImage; readonly replica: ReplicaState };
  readonly #outcomes = new Map<number, TransactionOutcome>();
  /** The offset after the last marker that was written again. */
  #markersEndOffset = 0;

  constructor(partition: { readonly image: PartitionImage; readonly replica: ReplicaState }) {
    this.#partition = partition;
  }

  /** Returns whether the producer's writes must wait. Throws if the log cannot be read. */
  blocks(producerId: number): boolean {
    const { image, replica } = this.#partition;
    const election = image.unclean?.last;
    if (!election) return false;
    const outcome = this.#outcomes.get(producerId);
    if (outcome === "ongoing" || outcome === "unknown") return false;
    return (replica.openSince(producerId) ?? Number.POSITIVE_INFINITY) < election.endOffset;
  }

  /** Returns whether the leader may append the batch. Throws if the log cannot be read. */
  admits({ producerId, isTransactional, end }: LeaderBatch): boolean {
    if (isTransactional !== true || !this.blocks(producerId)) return true;
    if (end === undefined || end.result !== this.#outcomes.get(producerId)) return false;
    this.#markersEndOffset = this.#partition.replica.logEndOffset + 1;
    return true;
  }

  /** Returns whether a lost marker may still be missing below the offset. Throws if the log cannot be read. */
  lacksMarkers(endOffset: number): boolean {
    const { image, replica } = this.#partition;
    const election = image.unclean?.last;
    if (!election) return false;
    if (endOffset < Math.min(this.#markersEndOffset, replica.logEndOffset)) return true;
    return (replica.firstUnstableOffset ?? election.endOffset) < election.endOffset && this.list()?.length !== 0;
  }

  /** Lists the transactions that block their producers. Returns null if the log is not readable yet. */
  list(): readonly OpenTransaction[] | null {
    const { replica } = this.#partition;
    const blocked = replica.activeProducers()?.filter(({ producerId }) => this.blocks(producerId));
    if (blocked === undefined) return null;
    return blocked.map(({ producerId, producerEpoch, coordinatorEpoch, currentTxnStartOffset: offset }) => {
      const start = { leaderEpoch: leaderEpochAt(replica, offset), offset };
      return { producerId, producerEpoch, coordinatorEpoch, start };
    });
  }

  /** Lists the producers whose transaction is still open although it is unknown whether it has ended. */
  undecided(): number[] {
    const { image, replica } = this.#partition;
    const endOffset = image.unclean?.last?.endOffset ?? 0;
    return Array.from(this.#outcomes).flatMap(([producerId, outcome]) =>
      outcome === "unknown" && (replica.openSince(producerId) ?? endOffset) < endOffset ? [producerId] : [],
    );
  }

  resolve(producerId: number, outcome: TransactionOutcome): void {
    this.#outcomes.set(producerId, outcome);
  }

  /** Forgets all outcomes. Called for each new leadership, which may follow another unclean election. */
  reset(): void {
    this.#outcomes.clear();
    this.#markersEndOffset = 0;
  }
}

/** Returns the leader epoch of the record at the offset, or -1 if the record has been deleted. */
export function leaderEpochAt(replica: ReplicaState, offset: number): number {
  if (offset < replica.logStartOffset) return -1;
  let epoch = replica.lastEpoch;
  for (;;) {
    const previous = replica.endOffsetForEpoch(epoch - 1);
    if (previous === undefined || previous.epoch >= epoch || previous.endOffset <= offset) return epoch;
    epoch = previous.epoch;
  }
}
