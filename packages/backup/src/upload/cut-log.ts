import { firstLostOffset, type LogPin, type Partition } from "@chronik/broker/internal";
import { assert } from "@chronik/wal/internal";
import { type Chain, clip, emptyChain, stableOffsetOf } from "../bucket/chain.ts";
import { chainKey } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";
import { type SealedIndex, sealedIndexOf } from "../sealed/sealed-index.ts";
import { LogReader } from "./log-reader.ts";

/** A leader's log as it was at the cut. It is pinned until it is released or the leader epoch ends. */
export class CutLog extends LogReader {
  readonly key: string;
  readonly leaderEpoch: number;
  /** Whether the topic was deleted before the cut. */
  readonly isDeleted: boolean;
  readonly startOffset: number;
  /** Greater than the start offset only in a tiered partition. */
  readonly localStartOffset: number;
  readonly #node: BackupNode;
  readonly #pin: LogPin;
  readonly #isTiered: boolean;
  /** Whether the round replaces the sealed records. */
  readonly #replacesSealed: boolean;
  #sealed: SealedIndex;

  /** @param isFull Whether the round uploads everything again. */
  constructor(partition: Partition, node: BackupNode, isFull: boolean) {
    // A transaction that is open at the cut may commit, but a restore aborts it, so it must not supersede anything.
    const pin = { fromOffset: partition.replica.logStartOffset, endOffset: partition.lastStableOffset };
    super(partition, node, partition.highWatermark, () => partition.logStart.pin === pin);
    this.key = chainKey(partition.key);
    this.leaderEpoch = partition.image.leaderEpoch;
    this.isDeleted = partition.config.isDeleted === true;
    this.startOffset = partition.startOffset;
    this.localStartOffset = partition.replica.logStartOffset;
    this.#node = node;
    this.#pin = pin;
    this.#isTiered = partition.image.tieredStartOffset !== undefined;
    this.#replacesSealed = isFull && !this.#isTiered;
    this.#sealed = sealedIndexOf(node, partition);
    partition.logStart.setPin(pin);
  }

  /**
   * Whether a partition can be part of a cut. A new leader's high watermark may be behind its predecessor's, and a
   * restore would abort a committed transaction whose marker is lost.
   */
  static isReady(partition: Partition): boolean {
    const { highWatermark, epochStartOffset } = partition;
    // No marker is written to a deleted topic. Its log has not grown in this epoch, so the cut is at its end.
    const lacksMarkers = !partition.config.isDeleted && partition.lacksMarkers;
    return epochStartOffset !== undefined && highWatermark >= epochStartOffset && !lacksMarkers;
  }

  /** Lets the records below the offset be deleted. */
  pinFrom(offset: number): void {
    this.#pin.fromOffset = offset;
  }

  release(): void {
    this.partition.logStart.releasePin(this.#pin);
  }

  /** Whether records that are sealed now count for this round. */
  get usesSealed(): boolean {
    return !this.#replacesSealed;
  }

  /**
   * Returns the part of a chain that this log continues, without the deleted records, and beginning with the sealed
   * ones. If the partition has lost records since, that is only what precedes the log. Returns the same object if
   * nothing has changed.
   *
   * @param startsOver Whether to drop everything that can be uploaded again.
   */
  validPart(chain: Chain, nowMs: number, startsOver = false): Chain {
    const isValid = !startsOver && chain.endOffset <= this.endOffset && agrees(this.partition, chain);
    const kept = isValid ? this.#retainedPart(chain, nowMs) : this.#tieredPart(chain, nowMs);
    // While the log is pinned, nothing beyond the cut is sealed.
    if (this.partition.logStart.pin === this.#pin) this.#sealed = sealedIndexOf(this.#node, this.partition);
    const isReflected = this.#sealed.version === (kept.sealed?.version ?? 0);
    if (isReflected || this.#sealed.version === 0 || this.#replacesSealed) return kept;
    return this.#withSealed(kept, isValid && chain.endOffset > 0);
  }

  #retainedPart(chain: Chain, nowMs: number): Chain {
    // Deletions by retention are not waited for, so a new leader may start earlier than the previous one.
    if (this.startOffset <= chain.startOffset) return chain;
    if (chain.endOffset < this.startOffset) return emptyChain(this.startOffset, nowMs);
    return { ...chain, startOffset: this.startOffset, spans: clip(chain.spans, this.startOffset, chain.endOffset) };
  }

  /** Keeps the tiered records that are not sealed. Only earlier versions have tiered such records. */
  #tieredPart(chain: Chain, nowMs: number): Chain {
    const startOffset = Math.max(this.startOffset, chain.startOffset);
    const endOffset = Math.min(readableEnd(this.partition, chain), this.localStartOffset);
    if (endOffset < startOffset) return emptyChain(this.startOffset, nowMs);
    const spans = clip(chain.spans, startOffset, endOffset);
    const last = spans.at(-1);
    const whole = last && chain.spans.find((span) => span.endOffset >= endOffset);
    if (whole?.isPage && whole.endOffset > endOffset) {
      // A page may be most of the partition. At most the whole log has been clipped from it, and is uploaded again.
      const share = (endOffset - last!.baseOffset) / (whole.endOffset - whole.baseOffset);
      const least = Math.min(
        Math.floor(whole.dataBytes * share),
        whole.dataBytes - this.partition.replica.log.sizeBytes,
      );
      spans[spans.length - 1] = { ...last!, dataBytes: Math.max(0, least) };
    }
    return {
      ...emptyChain(endOffset, nowMs),
      startOffset,
      spans,
      ...(spans.length > 0 && { seamOffset: endOffset }),
    };
  }

  /** @param isContinued Whether the chain has followed the log through any loss of records, and knows its seam. */
  #withSealed(chain: Chain, isContinued: boolean): Chain {
    const { version, endOffset, lastEpoch, pin, spans, seamOffset = 0 } = this.#sealed;
    const prefix = clip(spans, this.#isTiered ? this.startOffset : chain.startOffset, endOffset);
    if (prefix.length === 0) return { ...chain, sealed: { version, endOffset: 0 } };
    assert(endOffset <= this.endOffset, "the sealed records of a point were committed at its cut");
    const mayLackMarkers = !isContinued && this.partition.image.unclean?.last;
    const seam = mayLackMarkers ? endOffset : Math.max(seamOffset, chain.seamOffset ?? 0);
    // The transactions of sealed records have ended, and their spans record how.
    const rest =
      chain.startOffset <= endOffset && endOffset <= chain.endOffset
        ? { spans: [...prefix, ...clip(chain.spans, endOffset, chain.endOffset)] }
        : { spans: prefix, endOffset, lastEpoch, open: [] };
    const sealed = { version, endOffset, pin };
    return { ...chain, ...rest, startOffset: prefix[0]!.baseOffset, sealed, ...(seam > 0 && { seamOffset: seam }) };
  }
}

/** Whether the records of a chain are those of the partition, as far as its leader can tell. */
export function agrees(partition: Partition, chain: Chain): boolean {
  const { replica } = partition;
  const { endOffset, lastEpoch } = chain;
  if (endOffset === 0) return true;
  if (predatesLoss(partition, chain)) return false;
  if (endOffset <= replica.logStartOffset || lastEpoch < 0) return true;
  const end = replica.endOffsetForEpoch(lastEpoch);
  return end?.epoch === lastEpoch && end.endOffset >= endOffset;
}

/** Whether the partition has lost records since a leader last confirmed the chain. */
export function predatesLoss({ image }: Partition, { leaderEpoch }: Chain): boolean {
  return leaderEpoch >= 0 && (image.unclean?.last?.leaderEpoch ?? -1) > leaderEpoch;
}

/** Returns the end offset of a chain, without the records that the partition has lost since it was written. */
export function survivingEnd({ image }: Partition, { endOffset, leaderEpoch }: Chain): number {
  return Math.min(endOffset, firstLostOffset(image, leaderEpoch));
}

/** Returns the end of the records that a chain can serve. Only the log knows how later transactions have ended. */
export function readableEnd(partition: Partition, chain: Chain): number {
  return Math.min(stableOffsetOf(chain), survivingEnd(partition, chain));
}
