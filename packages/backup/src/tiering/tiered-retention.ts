import { expiredPart, type Partition, type Retention } from "@chronik/broker/internal";
import { type Scope, type Task, wait } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import { type Chain, clip, dataBytesOf, type Span, stableOffsetOf } from "../bucket/chain.ts";
import { ChainReader, readPage } from "../bucket/chain-reader.ts";
import { BackupError } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { agrees } from "../upload/cut-log.ts";
import { followersCanRead } from "./store-probe.ts";

const PARTITIONS_AT_ONCE = 2;

interface Time {
  nowMs(ageMs: number): number;
}

export interface TieredRetentionInit {
  readonly node: BackupNode;
  readonly scope: Scope;
  /** Returns the partition's chain in the latest point. */
  readonly chainOf: (partition: Partition) => Task<Chain>;
  readonly fullRound: () => number;
  readonly onChecked: (partition: Partition, error: Error | null) => void;
}

/**
 * Applies the retention of the tiered partitions that this node leads.
 *
 * Invariant: a record leaves the logs only if it precedes the partition's committed start offset, or if the latest
 * committed point has it, it has been read back from there, and its transaction has ended.
 */
export class TieredRetention {
  readonly #init: TieredRetentionInit;
  readonly #due = new Map<Partition, Time>();
  readonly #running = new Set<Partition>();

  constructor(init: TieredRetentionInit) {
    this.#init = init;
  }

  add(partition: Partition, time: Time): void {
    if (this.#running.has(partition)) return;
    this.#due.set(partition, time);
    if (this.#running.size < PARTITIONS_AT_ONCE) {
      this.#init.scope.run(this.#work());
    }
  }

  *#work(): Task {
    for (const [partition, time] of this.#due) {
      this.#due.delete(partition);
      this.#running.add(partition);
      try {
        yield* this.#apply(partition, time);
        this.#init.onChecked(partition, null);
      } catch (error) {
        this.#init.onChecked(partition, error as Error);
      }
      this.#running.delete(partition);
    }
  }

  *#apply(partition: Partition, time: Time): Task {
    const { leadingEpoch, logStart } = partition;
    if (leadingEpoch === undefined || !logStart.isTiered) return;
    // Any change of the partition's metadata replaces its configuration object, even a change of its start.
    const limitsOf = ({ config }: Partition) => JSON.stringify([config.retention, config.localRetention ?? false]);
    const limits = limitsOf(partition);
    const isCurrent = () =>
      partition.leadingEpoch === leadingEpoch && logStart.isTiered && limitsOf(partition) === limits;
    const chain = yield* attempt(this.#init.chainOf(partition));
    if (!isCurrent()) return;
    const usable = chain instanceof BackupError || !agrees(partition, chain) ? null : chain;
    const startOffset = yield* this.#expiredEnd(partition, usable, time);
    if (!isCurrent()) return;
    const before = partition.startOffset;
    const error = yield* wait<number>((done) => logStart.advanceTiered(startOffset, done));
    // After an error, the next check tries again.
    if (error !== 0 || !isCurrent()) return;
    logStart.follow(partition.image.tieredStartOffset ?? 0);
    if (startOffset > before) this.#log("records deleted by retention", partition, before, startOffset);
    if (chain instanceof BackupError) throw chain;
    while (yield* this.#removeSegment(partition, time, isCurrent));
  }

  /** Applies the total retention. No byte counts twice, although most are both in the log and in the chain. */
  *#expiredEnd(partition: Partition, chain: Chain | null, time: Time): Task<number> {
    const { config, replica, highWatermark } = partition;
    const { retention } = config;
    // An earlier leader may have deleted more. But tiered records that the chain lacks are lost rather than deleted.
    const deletedOffset = partition.startOffset === replica.logStartOffset ? (chain?.startOffset ?? 0) : 0;
    let offset = Math.max(partition.startOffset, Math.min(deletedOffset, highWatermark));
    if (retention === null) return offset;
    const nowMs = time.nowMs(retention.ageMs);
    const segments = replica.log.segments();
    const local = expiredPart({ segments, highWatermark }, retention, nowMs);
    const localOffset = replica.logStartOffset;
    if (chain !== null) {
      const later = segments.filter(({ baseOffset }) => baseOffset >= chain.endOffset);
      const bytesAfter = later.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
      const spans = clip(chain.spans, offset, Math.min(chain.endOffset, highWatermark));
      const limits = { ...retention, nowMs, bucket: this.#init.node.bucket };
      offset = Math.max(offset, yield* expiredSpans(spans, bytesAfter, limits));
    }
    // If the log alone has enough bytes, everything before it has expired too.
    return Math.max(offset, offset >= localOffset ? local.endOffset : local.surplusEndOffset);
  }

  /** Removes the oldest segment if the local retention allows that. Returns whether it did. */
  *#removeSegment(partition: Partition, time: Time, isCurrent: () => boolean): Task<boolean> {
    const { node, chainOf, fullRound } = this.#init;
    const { replica, config, highWatermark, logStart } = partition;
    if (!config.localRetention) return false;
    const segments = replica.log.segments();
    const nowMs = time.nowMs(config.localRetention.ageMs);
    const fromOffset = replica.logStartOffset;
    const { endOffset } = segments.find((segment) => segment.endOffset > fromOffset) ?? { endOffset: Infinity };
    if (expiredPart({ segments, highWatermark }, config.localRetention, nowMs).endOffset < endOffset) return false;
    const covers = (chain: Chain) =>
      isCurrent() &&
      !chain.isCompacted &&
      agrees(partition, chain) &&
      chain.startOffset <= fromOffset &&
      endOffset <= stableOffsetOf(chain);
    const verifiedRound = node.head?.round ?? 0;
    const chain = yield* chainOf(partition);
    if (!covers(chain)) return false;
    if (!(yield* followersCanRead(node, partition))) return false;
    const reader = new ChainReader(node.bucket, { ...chain, startOffset: fromOffset, endOffset });
    while ((yield* reader.next()) !== null);
    // Later points keep these records too, unless they upload the logs again, which must then still have them.
    const isReplaced = fullRound() > verifiedRound;
    if (!isCurrent() || isReplaced || (logStart.pin?.fromOffset ?? endOffset) < endOffset) return false;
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
  limits: Retention & { readonly nowMs: number; readonly bucket: Bucket },
): Task<number> {
  let endOffset = 0;
  let remaining = bytesAfter + dataBytesOf(spans);
  for (const span of spans) {
    remaining -= span.dataBytes;
    if (remaining >= limits.sizeBytes || limits.nowMs - span.maxTimestamp > limits.ageMs) endOffset = span.endOffset;
    else if (!span.isPage || (limits.ageMs === Infinity && remaining + span.dataBytes <= limits.sizeBytes)) break;
    else return Math.max(endOffset, yield* expiredSpans(yield* readPage(limits.bucket, span), remaining, limits));
  }
  return endOffset;
}
