import { CommittedLog } from "./committed-log.ts";
import { CompactedLog } from "./compacted-log.ts";
import { DiscardedOffsets } from "./discarded-offsets.ts";
import type { ProducerExpiry } from "./known-producers.ts";
import { LeaderHistory } from "./leader-history.ts";
import type { LogShadow } from "./log-shadow.ts";

/** The observed state of a replica in one process incarnation. */
export interface Watched {
  readonly node: number;
  readonly key: string;
  readonly shadow: LogShadow;
  /** The log start offset at the first observation. */
  readonly firstStartOffset: number;
  highWatermark: number;
  logEndOffset: number;
  durableEndOffset: number;
  leadingEpoch: number | undefined;
  /** The last observed ISR; null before the first observation. */
  isr: readonly number[] | null;
  /**
   * Offset up to which the log was compared with the committed records. Equals the high watermark unless the log was
   * not fully known.
   */
  comparedEndOffset: number;
  /** The leader epoch at whose start the log was verified to hold all committed records. */
  verifiedEpoch: number | undefined;
  /** Number of compaction replacements at the last check. */
  replacements: number;
  /** The last step after which the replica existed. */
  seenAt: number;
}

export interface Partition {
  readonly committed: CommittedLog | CompactedLog;
  /**
   * Highest high watermark on any replica since the last unclean election. Records below it are committed, even if an
   * unreadable log hides their content.
   */
  highWatermark: number;
  /** Highest last stable offset that the batches of any replica have implied. */
  stableOffset: number;
  readonly discarded: DiscardedOffsets;
  readonly leaderHistory: LeaderHistory;
  /** By node; see {@link LogShadow.compactedOffsets}. */
  readonly compactedOffsets: Map<number, Set<number>>;
  /** Of all replicas, across incarnations. */
  readonly producerExpiries: ProducerExpiry[];
  /** Highest partition epoch observed on any replica. */
  partitionEpoch: number;
  /** Nodes whose logs have failed, according to the metadata of that epoch. */
  failed: readonly number[];
  /** By leader epoch. */
  readonly leaders: Map<number, number>;
  /** Each node's last observed durable (or acknowledgeable) end offset, across incarnations. */
  readonly durableEndOffsets: Map<number, number>;
  /** For nodes whose log became shorter, the previous value of {@link durableEndOffsets}. */
  readonly lostEndOffsets: Map<number, number>;
  /** For nodes that have removed their log with the topic, the last value of {@link durableEndOffsets}. */
  readonly deletedEndOffsets: Map<number, number>;
  /** For nodes that removed their log after a reassignment, the leader epoch at that time. */
  readonly removedIn: Map<number, number>;
  /** The lowest replica count that the partition was ever assigned. */
  replicaCountMin: number;
  /** Whether a disk or log was lost, so that there may be fewer copies than assigned. */
  copiesWereLost: boolean;
}

export function unseenPartition(isCompacted: boolean): Partition {
  return {
    committed: isCompacted ? new CompactedLog() : new CommittedLog(),
    highWatermark: 0,
    stableOffset: 0,
    discarded: new DiscardedOffsets(),
    leaderHistory: new LeaderHistory(),
    compactedOffsets: new Map(),
    producerExpiries: [],
    partitionEpoch: -1,
    failed: [],
    leaders: new Map(),
    durableEndOffsets: new Map(),
    lostEndOffsets: new Map(),
    deletedEndOffsets: new Map(),
    removedIn: new Map(),
    replicaCountMin: Number.POSITIVE_INFINITY,
    copiesWereLost: false,
  };
}
