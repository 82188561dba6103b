import type { Clock } from "@chronik/broker";
import { firstLostOffset, hasRemovedTombstones, type LogPin, type Partition } from "@chronik/broker/internal";
import { crc32c, crc32cConcat } from "@chronik/crc32c";
import { readBatches } from "@chronik/kafka-protocol";
import { OFFSET_ATTRIBUTES } from "@chronik/kafka-protocol/internal";
import { type LoadedPart, OffsetOutOfRangeError, type ReadRange, WalError } from "@chronik/wal";
import { nextTurn, type Task, wait } from "@chronik/wal/internal";
import { type Abort, type Chain, clip, emptyChain, stableOffsetOf, withAborts } from "../bucket/chain.ts";
import { endOffsetOf } from "../bucket/chain-reader.ts";
import { chainKey } from "../bucket/point.ts";
import { TransactionScan } from "../bucket/transactions.ts";
import { REPAIR_ADVICE } from "../messages.ts";

/** Limits of the bytes read in one event loop turn. */
const READ_BYTES = { min: 32 * 1024, max: 512 * 1024 };
/**
 * The cost of a read depends on its number of batches, and every request waits for several reads. A node with short
 * turns therefore reads few batches at a time. A busy one reads more, so that the backup keeps up.
 */
const READ_BATCHES = { min: 16, perMsOfOtherWork: 128 };

/** Consecutive batches of a log. The first and the last may reach beyond the requested offsets. */
export interface Run {
  readonly chunks: readonly Uint8Array[];
  readonly sizeBytes: number;
  /** The CRC-32C of the chunks. */
  readonly crc: number;
  readonly endOffset: number;
  readonly lastEpoch: number;
  /** Records without a timestamp count as written now, so that they do not expire with older ones. */
  readonly maxTimestamp: number;
  /** Whether compaction has removed a tombstone or a marker here, whose effect earlier spans would then lack. */
  readonly lacksTombstones: boolean;
  readonly transactions: TransactionScan;
}

/** A leader's log as it was at the cut. It is pinned until it is released or the leader epoch ends. */
export class CutLog {
  readonly partition: Partition;
  readonly key: string;
  readonly leaderEpoch: number;
  readonly startOffset: number;
  /** Greater than the start offset only in a tiered partition. */
  readonly localStartOffset: number;
  readonly endOffset: number;
  /** Why the last read failed. */
  problem: string | null = null;
  readonly #pin: LogPin;

  readonly #clock: Pick<Clock, "monotonicMs" | "nowMs">;
  #readBytes = READ_BYTES.min;

  constructor(partition: Partition, clock: Pick<Clock, "monotonicMs" | "nowMs">) {
    this.#clock = clock;
    this.partition = partition;
    this.key = chainKey(partition.key);
    this.leaderEpoch = partition.image.leaderEpoch;
    this.startOffset = partition.startOffset;
    this.localStartOffset = partition.replica.logStartOffset;
    this.endOffset = partition.highWatermark;
    // A transaction that is open at the cut may commit, but a restore aborts it, so it must not supersede anything.
    this.#pin = { fromOffset: this.localStartOffset, endOffset: partition.lastStableOffset };
    partition.logStart.setPin(this.#pin);
  }

  /**
   * Whether a partition can be part of a cut. A new leader's high watermark may be behind its predecessor's, and a
   * restore would abort a committed transaction whose marker is lost.
   */
  static isReady(partition: Partition): boolean {
    const { highWatermark, epochStartOffset } = partition;
    return epochStartOffset !== undefined && highWatermark >= epochStartOffset && !partition.lacksMarkers;
  }

  /** Lets the records below the offset be deleted. */
  pinFrom(offset: number): void {
    this.#pin.fromOffset = offset;
  }

  release(): void {
    this.partition.logStart.releasePin(this.#pin);
  }

  /**
   * Returns the part of a chain that this log continues, without the deleted records. If the partition has lost records
   * since, that is only what precedes the log. Returns the same object if it is the whole chain.
   *
   * @param startsOver Whether to drop everything that can be uploaded again.
   */
  validPart(chain: Chain, nowMs: number, startsOver = false): Chain {
    const { localStartOffset } = this;
    // Deletions by retention are not waited for, so a new leader may start earlier than the previous one.
    const startOffset = Math.max(this.startOffset, chain.startOffset);
    const isValid = !startsOver && chain.endOffset <= this.endOffset && agrees(this.partition, chain);
    // Tiered transactions have ended. The chain lacks such an outcome only if it is outdated, or from another history.
    const knownOffset = awaitsRepair(this.partition, chain) ? chain.endOffset : stableOffsetOf(chain);
    const keptOffset = Math.min(survivingEnd(this.partition, chain), knownOffset, localStartOffset);
    const endOffset = isValid ? chain.endOffset : keptOffset;
    // A tiered partition whose chain ends before its log has a gap. Unless a loss explains it, only an operator may
    // accept it.
    if (endOffset < startOffset) return emptyChain(this.startOffset, nowMs);
    if (isValid && startOffset === chain.startOffset) return chain;
    const spans = clip(chain.spans, startOffset, endOffset);
    if (isValid) return { ...chain, startOffset, spans };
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
    const undecided = chain.open.map(([producerId, firstOffset]): Abort => [producerId, firstOffset, endOffset]);
    return {
      ...emptyChain(endOffset, nowMs),
      startOffset,
      oldestMs: chain.oldestMs,
      spans: spans.map((span) => withAborts(span, undecided)),
      ...(spans.length > 0 && { seamOffset: endOffset }),
    };
  }

  /** See {@link Chain.oldestMs}. */
  oldestMs(chain: Chain): number | undefined {
    if (this.startOffset < this.localStartOffset) return chain.oldestMs;
    const timestamp = this.partition.replica.log.segments()[0]?.maxTimestamp ?? -1;
    return timestamp < 0 ? undefined : timestamp;
  }

  /** Reads about `bytesMax`. Returns null and sets {@link problem} if the log cannot be read. */
  *read(offset: number, endOffset: number, bytesMax: number, open: Chain["open"]): Task<Run | null> {
    if (offset < this.localStartOffset) {
      this.problem = gapText(offset, this.localStartOffset);
      return null;
    }
    const chunks: Uint8Array[] = [];
    const transactions = new TransactionScan(open);
    const run = { sizeBytes: 0, endOffset: offset, lastEpoch: -1, maxTimestamp: -1, lacksTombstones: false };
    const nowMs = this.#clock.nowMs();
    let crc = 0;
    while (run.endOffset < endOffset && run.sizeBytes < bytesMax) {
      const startMs = this.#clock.monotonicMs();
      const range = { offset: run.endOffset, bytesMax: Math.min(this.#readBytes, bytesMax - run.sizeBytes) };
      const loaded = yield* this.#prefetch(range);
      const wanted = READ_BATCHES.min + READ_BATCHES.perMsOfOtherWork * (this.#clock.monotonicMs() - startMs);
      const bytes = this.#readNow(loaded === null ? range : { ...range, loaded });
      if (bytes === null) return null;
      let size = 0;
      let count = 0;
      for (const { header, position } of readBatches(bytes)) {
        if (header.baseOffset >= endOffset) break;
        size = position + header.sizeBytes;
        count++;
        transactions.add(header, bytes.subarray(position, size));
        // The log has just verified the batch's checksum, so its records need not be read again.
        crc = crc32c(bytes.subarray(position, position + OFFSET_ATTRIBUTES), crc);
        crc = crc32cConcat(crc, header.crc, header.sizeBytes - OFFSET_ATTRIBUTES);
        run.endOffset = Math.min(endOffsetOf(header), endOffset);
        run.lastEpoch = header.partitionLeaderEpoch;
        const isUntimed = header.maxTimestamp < 0 && header.recordsCount > 0;
        run.maxTimestamp = Math.max(run.maxTimestamp, isUntimed ? nowMs : header.maxTimestamp);
        run.lacksTombstones ||= hasRemovedTombstones(header);
      }
      // A small part must not keep a large buffer in memory.
      const chunk = bytes.subarray(0, size);
      chunks.push(size < bytes.buffer.byteLength / 2 ? new Uint8Array(chunk) : chunk);
      run.sizeBytes += size;
      this.#readBytes = Math.min(READ_BYTES.max, Math.max(READ_BYTES.min, Math.ceil((wanted * size) / (count || 1))));
    }
    return { ...run, crc, chunks, transactions };
  }

  /** Always takes at least one turn. */
  *#prefetch(range: ReadRange): Task<LoadedPart | null> {
    const { replica, logStart } = this.partition;
    if (logStart.pin === this.#pin && !replica.isRecent(range.offset)) {
      return yield* wait<LoadedPart | null>((done) => replica.readAhead({ ...range, endOffset: this.endOffset }, done));
    }
    yield* nextTurn();
    return null;
  }

  #readNow(range: ReadRange): Uint8Array | null {
    const { replica, logStart } = this.partition;
    try {
      const bytes = logStart.pin === this.#pin ? replica.read({ ...range, endOffset: this.endOffset }) : null;
      if (bytes !== null && bytes.length > 0) return bytes;
      this.problem = bytes === null ? "its leader has changed" : "its log is not readable yet";
    } catch (error) {
      if (!(error instanceof WalError || error instanceof OffsetOutOfRangeError)) throw error;
      this.problem = error.message;
    }
    return null;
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

/**
 * Whether a tiered partition has had a loss since the chain, and nothing else separates the chain from the log. An
 * outdated chain may end before the loss, or the log may have been tiered beyond it since.
 */
export function awaitsRepair(partition: Partition, chain: Chain): boolean {
  const { image, replica } = partition;
  if (image.tieredStartOffset === undefined || !predatesLoss(partition, chain)) return false;
  const { logStartOffset } = replica;
  const reachedOffset = Math.min(logStartOffset, firstLostOffset(image, chain.leaderEpoch));
  return logStartOffset <= image.unclean!.last!.endOffset && chain.endOffset >= reachedOffset;
}

/** Returns the end offset of a chain, without the records that the partition has lost since it was written. */
export function survivingEnd({ image }: Partition, { endOffset, leaderEpoch }: Chain): number {
  return Math.min(endOffset, firstLostOffset(image, leaderEpoch));
}

export function gapText(fromOffset: number, endOffset: number): string {
  return (
    `offsets ${fromOffset} to ${endOffset - 1} are neither on the nodes nor in the latest restore point; check ` +
    "remote.storage.url, or restore the backup's objects; to give up all records before offset " +
    `${endOffset} instead, ${REPAIR_ADVICE}`
  );
}
