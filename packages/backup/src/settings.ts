const MIB = 1024 * 1024;
const HOUR_MS = 3_600_000;

/** Sizes and times that have no setting. A node with little memory reduces its spans, objects and cached pages. */
export const DEFAULT_TUNING = {
  /** Target size of a run of batches in a pack, which is the unit of checksums and of reads. */
  spanBytes: 4 * MIB,
  /** Target size of a pack. */
  objectBytes: 16 * MIB,
  /** Maximum size of a run of batches in a segment. By default, a fetch returns at most this much of a partition. */
  blockBytes: MIB,
  /** Target size of a segment. */
  segmentBytes: 32 * MIB,
  /** The records of a slow partition are sealed this often, so that its packs can be deleted. */
  sealAgeMs: 48 * HOUR_MS,
  /** Number of segments or pages in an index page. */
  indexFanOut: 32,
  /** Number of spans that are merged or folded into one. */
  fanOut: 8,
  /** Minimum time that a node uploads in one round before it reports what it has. */
  uploadMsMin: 10_000,
  /** How long a request may make no progress. An upload also gets the time to empty its buffers. */
  requestTimeoutMs: 20_000,
  /** A compacted log is uploaded again once its backup exceeds twice its size by this much. */
  rebaseSlackBytes: MIB,
  /** All complete restore points are kept for this long. Afterward one per `thinnedStepMs` remains. */
  thinningAfterMs: 24 * HOUR_MS,
  thinnedStepMs: HOUR_MS,
  /** Number of segments that a sweep compares with their index. The next one continues with other partitions. */
  auditedSegmentsMax: 20_000,
  /** Number of pages that a sweep keeps for the next one. Each takes about 2 kB. */
  sweepPagesMax: 20_000,
  /** How long the background work of a node repeats a failed request before it gives up. */
  retryLimitMs: 60_000,
};

/** How long a command repeats a request to a backup that it can do without. */
export const COMMAND_RETRY_MS = 10_000;

export type Tuning = Readonly<typeof DEFAULT_TUNING>;

export interface BackupSettings extends Tuning {
  /** `remote.backup.max.age.ms` */
  readonly ageMsMax: number;
  /** `remote.backup.retention.ms` */
  readonly retentionMs: number;
  /** `remote.fetch.cache.bytes` */
  readonly cacheBytes: number;
}

/** Data that misses one round is stored by the end of the next. A third of the limit leaves time for a retry. */
export function roundIntervalMs({ ageMsMax }: BackupSettings): number {
  return ageMsMax / 3;
}

/** How often the controller checks the holds in its own backup and in others. A node without a backup has no age. */
export function holdCheckIntervalMs({ ageMsMax }: BackupSettings): number {
  return Math.min(30_000, ageMsMax || 30_000);
}
