import type { LogPosition, TopicPartition, TransactionOutcome } from "../../partitions/index.ts";
import type { MarkerPosition, OutcomeQuery } from "../delivery/ports.ts";
import {
  EPOCH_PER_TRANSACTION,
  hasPartitions,
  isEnding,
  listPartitions,
  type TransactionMetadata,
} from "./transaction-metadata.ts";

/** Maximum number of runs per producer and partition. The outcome of older transactions is unknown. */
export const RUNS_MAX = 16;

/** Consecutive transactions of a producer in a partition that had the same outcome. Describes the last of them. */
interface Run {
  readonly outcome: TransactionOutcome;
  /** Producer epoch of the records. */
  readonly recordEpoch: number;
  /** Producer epoch of the marker. It is greater than `recordEpoch` if the transaction was the last of its epoch. */
  readonly markerEpoch: number;
  /** Null if another coordinator delivered the marker. */
  readonly position: MarkerPosition | null;
}

interface ProducerHistory {
  current: TransactionMetadata;
  /** Producer epoch of the records of the current transaction. */
  recordEpoch: number;
  /** Stands for all transactions before the first record that this coordinator has read. */
  readonly origin: Run;
  /** By partition name, oldest first. */
  readonly runs: Map<string, Run[]>;
  /** Markers of the current transaction, by partition name. */
  readonly markers: Map<string, MarkerPosition>;
}

/**
 * Remembers how recent transactions ended, so that a partition that lost a marker in an unclean election can write it
 * again. The history is rebuilt from the uncompacted part of `__transaction_state` when a coordinator loads.
 *
 * A transaction is identified by the position of its marker if this coordinator delivered it, and otherwise by its
 * producer epoch. Before `transaction.version` 2, many transactions share an epoch.
 *
 * Invariant: an outcome is reported only if every transaction that the query could refer to had that outcome.
 */
export class OutcomeHistory {
  readonly #producers = new Map<number, ProducerHistory>();

  /** Records a committed change of a transactional id. A missing value means that the id does not exist. */
  changed(before: TransactionMetadata | undefined, after: TransactionMetadata | null): void {
    if (before !== undefined && before.producerId !== after?.producerId) this.#producers.delete(before.producerId);
    if (after === null) return;
    const history = this.#producers.get(after.producerId);
    if (history === undefined) {
      this.#producers.set(after.producerId, startHistory(after));
      return;
    }
    if (isEnding(history.current) && !isEnding(after)) recordCompletion(history);
    if (!isEnding(after)) history.recordEpoch = after.producerEpoch;
    history.current = after;
  }

  /** Records that a partition has acknowledged the marker of the producer's current transaction. */
  markerWritten(producerId: number, at: TopicPartition, position: MarkerPosition): void {
    this.#producers.get(producerId)?.markers.set(nameOf(at), position);
  }

  /**
   * Returns undefined if the producer id is not known here.
   *
   * @param options `trustsEpochs` is false if the coordinator's own log may have lost transactions.
   */
  outcomeOf(query: OutcomeQuery, { trustsEpochs }: { readonly trustsEpochs: boolean }): TransactionOutcome | undefined {
    const history = this.#producers.get(query.producerId);
    if (history === undefined) return undefined;
    const candidates = new Set<TransactionOutcome>();
    for (const run of history.runs.get(nameOf(query)) ?? [history.origin]) {
      const precedes = precedesByPosition(run, query) ?? (trustsEpochs ? precedesByEpoch(run, query) : undefined);
      if (precedes === true) candidates.clear();
      else candidates.add(run.outcome);
      if (precedes === false) return onlyOutcome(candidates);
    }
    const { current, recordEpoch } = history;
    if (recordEpoch === query.producerEpoch && hasPartitions(current.partitions, [query])) {
      candidates.add(outcomeOfStatus(current));
    }
    return onlyOutcome(candidates);
  }
}

function startHistory(current: TransactionMetadata): ProducerHistory {
  const { status, producerEpoch, transactionVersion } = current;
  const hasOwnEpoch = transactionVersion >= EPOCH_PER_TRANSACTION;
  const earlierEpoch = status === "Empty" || hasOwnEpoch ? producerEpoch - 1 : producerEpoch;
  return {
    current,
    recordEpoch: isEnding(current) ? earlierEpoch : producerEpoch,
    origin: { outcome: "unknown", recordEpoch: earlierEpoch, markerEpoch: producerEpoch, position: null },
    runs: new Map(),
    markers: new Map(),
  };
}

function recordCompletion({ current, recordEpoch, origin, runs, markers }: ProducerHistory): void {
  const outcome = outcomeOfStatus(current);
  for (const at of listPartitions(current.partitions)) {
    const name = nameOf(at);
    const known = runs.getOrInsertComputed(name, () => [origin]);
    append(known, { outcome, recordEpoch, markerEpoch: current.producerEpoch, position: markers.get(name) ?? null });
  }
  markers.clear();
}

function append(runs: Run[], run: Run): void {
  const last = runs.at(-1)!;
  // The first known position is kept: it separates later transactions from those whose position is unknown.
  const isFirstPosition = last.position !== null && runs.at(-2)?.position === null;
  if (last.outcome === run.outcome && !isFirstPosition) runs.pop();
  runs.push(run);
  if (runs.length > RUNS_MAX) runs.splice(0, 2, { ...runs[1]!, outcome: "unknown" });
}

/** Returns whether the run ended before the queried transaction began, or undefined if a position is missing. */
function precedesByPosition({ position }: Run, { topicId, start }: OutcomeQuery): boolean | undefined {
  if (position === null || start.leaderEpoch < 0) return undefined;
  // A different topic id belongs to a deleted topic of the same name.
  return position.topicId !== topicId || isAtOrBefore(position, start);
}

/** Returns whether the run ended before the queried transaction began, or undefined if they share an epoch. */
function precedesByEpoch({ recordEpoch, markerEpoch }: Run, { producerEpoch }: OutcomeQuery): boolean | undefined {
  if (recordEpoch < producerEpoch) return true;
  return markerEpoch > producerEpoch ? false : undefined;
}

function isAtOrBefore(left: LogPosition, right: LogPosition): boolean {
  return left.leaderEpoch === right.leaderEpoch ? left.offset <= right.offset : left.leaderEpoch < right.leaderEpoch;
}

function outcomeOfStatus({ status }: TransactionMetadata): TransactionOutcome {
  if (status === "Ongoing") return "ongoing";
  return status === "PrepareCommit" ? "commit" : "abort";
}

function onlyOutcome(candidates: ReadonlySet<TransactionOutcome>): TransactionOutcome {
  return candidates.size === 1 ? [...candidates][0]! : "unknown";
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
