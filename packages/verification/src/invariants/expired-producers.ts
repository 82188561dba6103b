import { CorruptionError } from "@chronik/wal";
import { type ProducerExpiry, producerIdsIn } from "./known-producers.ts";
import type { LeaderHistory } from "./leader-history.ts";
import type { LogShadow } from "./log-shadow.ts";
import { nameOf, type ObservedReplica } from "./observed.ts";
import { demand } from "./violation.ts";

interface WatchedLog {
  readonly node: number;
  readonly shadow: LogShadow;
  readonly leaderHistory: LeaderHistory;
}

/**
 * Reports each producer that the replica expires. A producer may expire only if its last batch is at least
 * `producer.id.expiration.ms` old, and is not part of an open transaction.
 */
export function watchProducerExpiry(
  log: WatchedLog,
  observed: ObservedReplica,
  onExpiry: (expiry: ProducerExpiry) => void,
): void {
  const { node, shadow } = log;
  const { replica } = observed;
  const forget = replica.forgetIdleProducers?.bind(replica);
  if (forget === undefined) return;
  const knownIds = (): ReadonlySet<number> => {
    const captured = replica.capture();
    if (captured !== null) return producerIdsIn(captured.bytes);
    // Producers also expire while the replica waits for those of its tiered or deleted batches.
    try {
      const active = replica.lacksEarlierProducers ? replica.activeProducers?.() : null;
      return new Set(active?.map(({ producerId }) => producerId));
    } catch (error) {
      // Unlike the expiry itself, this check reads the log, which an injected corruption may have quarantined.
      if (error instanceof CorruptionError) return new Set();
      throw error;
    }
  };
  replica.forgetIdleProducers = (limits) => {
    const before = knownIds();
    const result = forget(limits);
    const after = knownIds();
    for (const producerId of before) {
      if (after.has(producerId)) continue;
      const isKnown = shadow.endOffset === replica.logEndOffset;
      const why = isKnown ? whyActive(log, producerId, limits.nowMs - limits.idleMsMax) : null;
      demand(why === null, "an active producer expires", () => `${nameOf(node, observed)}: ${producerId} ${why}`);
      onExpiry({ node, producerId, endOffset: replica.logEndOffset });
    }
    return result;
  };
}

function whyActive({ shadow, leaderHistory }: WatchedLog, producerId: number, timestampMax: number): string | null {
  const last = shadow.batches.findLast((batch) => batch.producerId === producerId);
  if (last === undefined) return null;
  if (last.isTransactional && !last.isControl) return `has an open transaction at offset ${last.baseOffset}`;
  // Compaction may have removed the producer's last batch, and the clock may have gone back before that was written.
  const written = leaderHistory.lastBatchOf(producerId) ?? last;
  const isRemoved = written.baseOffset > last.baseOffset && written.baseOffset < shadow.endOffset;
  const leftMs = Math.min(last.maxTimestamp, isRemoved ? written.maxTimestamp : Infinity) - timestampMax;
  return leftMs > 0 ? `had ${leftMs} ms left` : null;
}
