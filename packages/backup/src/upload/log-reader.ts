import { endOffsetOf, hasRemovedTombstones, type Partition } from "@chronik/broker/internal";
import { crc32c, crc32cConcat } from "@chronik/crc32c";
import { readBatches } from "@chronik/kafka-protocol";
import { OFFSET_ATTRIBUTES } from "@chronik/kafka-protocol/internal";
import { type BufferOwner, type LoadedPart, OffsetOutOfRangeError, type ReadRange, WalError } from "@chronik/wal";
import { nextTurn, type Task, wait } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Chain } from "../bucket/chain.ts";
import { TransactionScan } from "../bucket/transactions.ts";
import { REPAIR_ADVICE } from "../messages.ts";
import type { BackupNode } from "../node.ts";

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

/** Reads the committed batches of a leader's log, a little in each turn of the event loop. */
export class LogReader {
  readonly partition: Partition;
  /** The limit of all reads. */
  readonly endOffset: number;
  /** Why the last read failed. */
  problem: string | null = null;
  readonly #node: BackupNode;
  readonly #isCurrent: () => boolean;
  #readBytes = READ_BYTES.min;

  /** @param isCurrent Returns false once the log may have been truncated. */
  constructor(partition: Partition, node: BackupNode, endOffset: number, isCurrent: () => boolean) {
    this.partition = partition;
    this.endOffset = endOffset;
    this.#node = node;
    this.#isCurrent = isCurrent;
  }

  /** Reads at most `bytesMax`, or one larger batch. Returns null and sets {@link problem} if the log cannot be read. */
  *read(offset: number, endOffset: number, bytesMax: number, open: Chain["open"]): Task<Run | null> {
    if (offset < this.partition.replica.logStartOffset) {
      this.problem = gapText(offset, this.partition.replica.logStartOffset);
      return null;
    }
    const { bucket } = this.#node;
    const owner = prefetchOwner(bucket);
    let target = bucket.allocate(bytesMax);
    const transactions = new TransactionScan(open);
    const run = { sizeBytes: 0, endOffset: offset, lastEpoch: -1, maxTimestamp: -1, lacksTombstones: false };
    const { clock } = this.#node.host.ports;
    const nowMs = clock.nowMs();
    let crc = 0;
    while (run.endOffset < endOffset && run.sizeBytes < bytesMax) {
      const startMs = clock.monotonicMs();
      const range = { offset: run.endOffset, bytesMax: Math.min(this.#readBytes, bytesMax - run.sizeBytes), owner };
      const loaded = yield* this.#prefetch(range);
      const wanted = READ_BATCHES.min + READ_BATCHES.perMsOfOtherWork * (clock.monotonicMs() - startMs);
      let readBytes = this.#readInto(range, loaded, target.subarray(run.sizeBytes));
      if (readBytes < 0 && run.sizeBytes === 0) {
        bucket.release(target);
        target = bucket.allocate(-readBytes);
        readBytes = this.#readInto(range, loaded, target);
      }
      owner.release();
      if (readBytes < 0 && run.sizeBytes > 0) break;
      if (readBytes <= 0) {
        bucket.release(target);
        return null;
      }
      const bytes = target.subarray(run.sizeBytes, run.sizeBytes + readBytes);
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
      run.sizeBytes += size;
      this.#readBytes = Math.min(READ_BYTES.max, Math.max(READ_BYTES.min, Math.ceil((wanted * size) / (count || 1))));
    }
    return { ...run, crc, chunks: [shrink(bucket, target, run.sizeBytes)], transactions };
  }

  /** Always takes at least one turn. */
  *#prefetch(range: ReadRange): Task<LoadedPart | null> {
    const { replica } = this.partition;
    if (this.#isCurrent() && !replica.isRecent(range.offset)) {
      return yield* wait<LoadedPart | null>((done) => replica.readAhead({ ...range, endOffset: this.endOffset }, done));
    }
    yield* nextTurn();
    return null;
  }

  /** Returns the number of bytes read, −n if the first batch has n bytes and does not fit, or 0 after a failure. */
  #readInto(wanted: ReadRange, loaded: LoadedPart | null, target: Uint8Array): number {
    if (!this.#isCurrent()) return this.#fail("its leader has changed");
    const { log } = this.partition.replica;
    const range = { ...wanted, endOffset: this.endOffset };
    try {
      const sizeBytes = loaded === null ? log.readInto(range, target) : copy(log.read({ ...range, loaded }), target);
      return sizeBytes === 0 ? this.#fail("its log is not readable yet") : sizeBytes;
    } catch (error) {
      if (!(error instanceof WalError || error instanceof OffsetOutOfRangeError)) throw error;
      return this.#fail(error.message);
    }
  }

  #fail(problem: string): 0 {
    this.problem = problem;
    return 0;
  }
}

/** Holds the memory of a prefetch until its batches are copied. */
function prefetchOwner(bucket: Bucket): BufferOwner {
  const held: Uint8Array[] = [];
  return {
    allocate(sizeBytes) {
      held.push(bucket.allocate(sizeBytes));
      return held.at(-1)!;
    },
    borrow: () => false,
    holdsAlone: () => false,
    // The backup's prefetches do not use the network threads, so no buffer is transferred.
    adopt() {},
    release() {
      for (const bytes of held.splice(0)) bucket.release(bytes);
    },
  };
}

/** Returns the size of the bytes, negated if they do not fit. */
function copy(bytes: Uint8Array, target: Uint8Array): number {
  if (bytes.length > target.length) return -bytes.length;
  target.set(bytes);
  return bytes.length;
}

/** Returns the start of an allocation. A small part moves, so that it does not keep a large buffer until its upload. */
function shrink(bucket: Bucket, allocated: Uint8Array, sizeBytes: number): Uint8Array {
  const used = allocated.subarray(0, sizeBytes);
  if (sizeBytes > allocated.length / 2) return used;
  const moved = bucket.allocate(sizeBytes);
  moved.set(used);
  bucket.release(allocated);
  return moved;
}

export function gapText(fromOffset: number, endOffset: number): string {
  return (
    `offsets ${fromOffset} to ${endOffset - 1} are neither on the nodes nor in the backup; check ` +
    `remote.storage.url, or put the backup's objects back; otherwise, ${REPAIR_ADVICE}`
  );
}
