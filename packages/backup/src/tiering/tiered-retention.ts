import {
  expiredPart,
  type IsExpired,
  type Partition,
  type Retention,
  type RetentionLimit,
  withinLimit,
} from "@chronik/broker/internal";
import { assert, type Scope, type Task, wait } from "@chronik/wal/internal";
import { type Chain, clip, dataBytesOf, type Span } from "../bucket/chain.ts";
import { chainOfSpans } from "../bucket/chain-reader.ts";
import { BackupError } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { unsealedTier } from "../sealed/borrowed.ts";
import { sealedIndexOf } from "../sealed/sealed-index.ts";
import { attempt } from "../task-errors.ts";
import { agrees } from "../upload/cut-log.ts";
import type { PageCache } from "./page-cache.ts";

const PARTITIONS_AT_ONCE = 8;
const REMOVED_BYTES = 64 * 1024 * 1024;

/** Returns the rule for records that are retained for this long. */
type Expiry = (ageMs: number) => IsExpired;

/** Makes sure that records are safe in the store before they leave the logs. */
export interface LocalRemoval {
  /**
   * Returns null if the records before the offset cannot be removed yet. Otherwise returns a function that tells
   * whether that is still safe.
   */
  prepare(partition: Partition, endOffset: number): Task<(() => boolean) | null>;
}

export interface TieredRetentionInit {
  readonly node: BackupNode;
  readonly scope: Scope;
  /** Returns the partition's chain in the latest point. */
  readonly chainOf: (partition: Partition) => Task<Chain>;
  readonly pages: PageCache;
  /** Null if the node has no backup of its own, so that all records stay on disk. */
  readonly removal: LocalRemoval | null;
  readonly onChecked: (partition: Partition, error: Error | null) => void;
}

/**
 * Applies the retention of the tiered partitions that this node leads.
 *
 * Invariant: a record leaves the logs only if it precedes the partition's committed start offset, or if it is safe in
 * the store (`local-removal.ts`).
 */
export class TieredRetention {
  readonly #init: TieredRetentionInit;
  readonly #due = new Map<Partition, { readonly expiry: Expiry; readonly limit: RetentionLimit | undefined }>();
  readonly #running = new Set<Partition>();

  constructor(init: TieredRetentionInit) {
    this.#init = init;
  }

  add(partition: Partition, expiry: Expiry, limit?: RetentionLimit): void {
    if (this.#running.has(partition)) return;
    this.#due.set(partition, { expiry, limit });
    if (this.#running.size < PARTITIONS_AT_ONCE) {
      this.#init.scope.run(this.#work());
    }
  }

  *#work(): Task {
    for (const [partition, { expiry, limit }] of this.#due) {
      this.#due.delete(partition);
      this.#running.add(partition);
      try {
        yield* this.#apply(partition, expiry, limit);
        this.#init.onChecked(partition, null);
      } catch (error) {
        this.#init.onChecked(partition, error as Error);
      }
      this.#running.delete(partition);
    }
  }

  *#apply(partition: Partition, expiry: Expiry, limit: RetentionLimit | undefined): Task {
    const { leadingEpoch, logStart } = partition;
    if (leadingEpoch === undefined || !logStart.isTiered) return;
    // Any change of the partition's metadata replaces its configuration object, even a change of its start.
    const limitsOf = ({ config }: Partition) => JSON.stringify([config.retention, config.localRetention ?? false]);
    const limits = limitsOf(partition);
    const isCurrent = () =>
      partition.leadingEpoch === leadingEpoch && logStart.isTiered && limitsOf(partition) === limits;
    const { node, chainOf } = this.#init;
    const isSealed = unsealedTier(node, partition) === null;
    const chain = isSealed ? chainOfSpans(sealedIndexOf(node, partition).spans) : yield* attempt(chainOf(partition));
    if (!isCurrent()) return;
    const usable = chain instanceof BackupError || !agrees(partition, chain) ? null : chain;
    const expired = yield* attempt(this.#expiredEnd(partition, usable, expiry));
    if (!isCurrent()) return;
    // An old object that cannot be read must not keep the new records on disk.
    const startOffset = expired instanceof BackupError ? partition.startOffset : withinLimit(expired, limit);
    const before = partition.startOffset;
    const error = yield* wait<number>((done) => logStart.advanceTiered(startOffset, done));
    // After an error, the next check tries again.
    if (error !== 0 || !isCurrent()) return;
    logStart.follow(partition.image.tieredStartOffset ?? 0);
    if (startOffset > before) this.#log("records deleted by retention", partition, before, startOffset);
    if (chain instanceof BackupError) throw chain;
    while (yield* this.#removeSegment(partition, expiry, isCurrent));
    if (expired instanceof BackupError) throw expired;
  }

  /** Applies the total retention. No byte counts twice, although most are both in the log and in the chain. */
  *#expiredEnd(partition: Partition, chain: Chain | null, expiry: Expiry): Task<number> {
    const { config, replica, highWatermark } = partition;
    const { retention } = config;
    // An earlier leader may have deleted more. But tiered records that the chain lacks are lost rather than deleted.
    const deletedOffset = partition.startOffset === replica.logStartOffset ? (chain?.startOffset ?? 0) : 0;
    let offset = Math.max(partition.startOffset, Math.min(deletedOffset, highWatermark));
    if (retention === null) return offset;
    const isExpired = expiry(retention.ageMs);
    const segments = replica.log.segments();
    const local = expiredPart({ segments, highWatermark }, retention, isExpired);
    const localOffset = replica.logStartOffset;
    if (chain !== null) {
      const later = segments.filter(({ baseOffset }) => baseOffset >= chain.endOffset);
      const bytesAfter = later.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      const spans = clip(chain.spans, offset, Math.min(chain.endOffset, highWatermark));
      const limits = { ...retention, isExpired, pages: this.#init.pages };
      offset = Math.max(offset, yield* expiredSpans(spans, bytesAfter, limits));
    }
    // If the log alone has enough bytes, everything before it has expired too.
    return Math.max(offset, offset >= localOffset ? local.endOffset : local.surplusEndOffset);
  }

  /** Removes the oldest segments that the local retention allows. Returns whether there were any. */
  *#removeSegment(partition: Partition, expiry: Expiry, isCurrent: () => boolean): Task<boolean> {
    const { removal } = this.#init;
    const { replica, config, highWatermark, logStart } = partition;
    if (!config.localRetention || removal === null) return false;
    const segments = replica.log.segments();
    const isExpired = expiry(config.localRetention.ageMs);
    const fromOffset = replica.logStartOffset;
    const expiredOffset = expiredPart({ segments, highWatermark }, config.localRetention, isExpired).endOffset;
    // Small segments are removed together, so that their blocks are read back only once.
    let [endOffset, sizeBytes] = [fromOffset, 0];
    for (const segment of segments) {
      if (segment.endOffset > Math.min(expiredOffset, partition.lastStableOffset) || sizeBytes >= REMOVED_BYTES) break;
      endOffset = Math.max(endOffset, segment.endOffset);
      sizeBytes += segment.sizeBytes;
    }
    if (endOffset === fromOffset) return false;
    const isSafe = yield* removal.prepare(partition, endOffset);
    if (isSafe === null || !isCurrent() || !isSafe() || (logStart.pin?.fromOffset ?? endOffset) < endOffset)
      return false;
    // Tiering may have been turned off and on again. The records would then be taken for deleted.
    if (partition.image.tieredStartOffset === undefined) return false;
    const isSealed = endOffset <= (partition.image.sealed?.endOffset ?? 0);
    assert(isSealed, "only sealed records leave the log");
    logStart.follow(endOffset);
    this.#log("records moved to remote storage", partition, fromOffset, endOffset);
    return replica.logStartOffset >= endOffset;
  }

  #log(message: string, { topic, key }: Partition, firstOffset: number, endOffset: number): void {
    const fields = { topic, partition: key.partition, firstOffset, lastOffset: endOffset - 1 };
    this.#init.node.host.ports.logger.info(message, fields);
  }
}

/** Returns the end of the leading spans that are too old, or that are followed by enough bytes; 0 for none. */
function* expiredSpans(
  spans: readonly Span[],
  bytesAfter: number,
  limits: Retention & { readonly isExpired: IsExpired; readonly pages: PageCache },
): Task<number> {
  let endOffset = 0;
  let remaining = bytesAfter + dataBytesOf(spans);
  for (const span of spans) {
    remaining -= span.dataBytes;
    if (remaining >= limits.sizeBytes || limits.isExpired(span)) endOffset = span.endOffset;
    else if (!span.isPage || (limits.ageMs === Infinity && remaining + span.dataBytes <= limits.sizeBytes)) break;
    else return Math.max(endOffset, yield* expiredSpans(yield* limits.pages.read(span), remaining, limits));
  }
  return endOffset;
}
