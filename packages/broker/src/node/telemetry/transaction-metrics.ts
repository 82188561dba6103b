import { countOffsets } from "@chronik/kafka-protocol/internal";
import { gauge, type Metric } from "../../metrics/index.ts";
import type { Partition } from "../../partitions/index.ts";
import { isEnding, type TransactionMetadata } from "../../transactions/index.ts";
import { leaderMetric } from "./exporter-metrics.ts";

/** Number of transactional ids checked between yields. */
const IDS_PER_PIECE = 1024;

/** Counts the transactions that have begun and whose markers are not all written. */
export class TransactionTally {
  open = 0;
  oldestAgeMs = 0;

  /** Yields periodically, so that the caller can do other work. */
  *read(transactions: Iterable<TransactionMetadata>, nowMs: number): Iterable<void> {
    let checked = 0;
    for (const transaction of transactions) {
      if (transaction.status === "Ongoing" || isEnding(transaction)) {
        this.open++;
        // An id that was fenced between transactions has no start time.
        if (transaction.startedMs >= 0) this.oldestAgeMs = Math.max(this.oldestAgeMs, nowMs - transaction.startedMs);
      }
      if (++checked % IDS_PER_PIECE === 0) yield;
    }
  }
}

/** @param tally Returns undefined before the node has started, and while another node may have replaced it. */
export function transactionMetrics(
  tally: () => TransactionTally | undefined,
  replicas: () => readonly Partition[],
): readonly Metric[] {
  return [
    gauge("chronik_transactions_open", "Open transactions that this node coordinates", () => tally()?.open),
    gauge(
      "chronik_transactions_oldest_age_seconds",
      "Age of the oldest open transaction that this node coordinates; 0 for none",
      () => {
        const known = tally();
        return known && known.oldestAgeMs / 1000;
      },
    ),
    leaderMetric(
      "kafka_cluster_partition_laststableoffsetlag",
      "Offsets between a partition's last stable offset and its high watermark, which read_committed consumers " +
        "cannot read yet (leader only)",
      replicas,
      ({ image, lastStableOffset, highWatermark }) => countOffsets(image.restoreGaps, lastStableOffset, highWatermark),
    ),
  ];
}
