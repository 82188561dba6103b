import type { Partition } from "@chronik/broker/internal";
import { assert, type Task } from "@chronik/wal/internal";
import type { Abort, Span } from "../bucket/chain.ts";
import { chainKey } from "../bucket/point.ts";
import { segmentDirectory, segmentKey } from "../bucket/segment.ts";
import { unavailable } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { LogReader } from "../upload/log-reader.ts";
import { requireOwnStore } from "./own-store.ts";
import { encodeSealed, isBorrowed, type SealedIndex, sealedIndexOf } from "./sealed-index.ts";
import { abortsAcross, type NewBlock, SegmentWriter } from "./segment-writer.ts";

/** Number of segments after which long work commits its progress. */
export const SEGMENTS_PER_CHANGE = 4;

/** One change of a partition's sealed records by its leader. It takes effect only if nothing else has changed them. */
export class SealedChange {
  readonly node: BackupNode;
  readonly partition: Partition;
  readonly before: SealedIndex;
  readonly directory: string;
  /** The first offset whose record the change gives up. The commit reports it as a loss. */
  gapOffset: number | undefined;
  readonly #leaderEpoch: number;
  readonly #log: LogReader;

  /** Throws if this node does not lead the partition. */
  constructor(node: BackupNode, partition: Partition) {
    const { leadingEpoch } = partition;
    if (leadingEpoch === undefined) throw unavailable("its leader has changed");
    this.node = node;
    this.partition = partition;
    this.before = sealedIndexOf(node, partition);
    this.directory = segmentDirectory(chainKey(partition.key));
    this.#leaderEpoch = leadingEpoch;
    const isCurrent = () => partition.leadingEpoch === leadingEpoch;
    this.#log = new LogReader(partition, node, partition.lastStableOffset, isCurrent);
  }

  /** The end of the records that may be sealed. */
  get stableOffset(): number {
    return this.#log.endOffset;
  }

  /** @param version The version that the change will commit. */
  createWriter(version: number = this.before.version + 1): SegmentWriter {
    const { bucket, settings, host, head } = this.node;
    const name = { version, leaderEpoch: this.#leaderEpoch, round: head?.round ?? 0 };
    return new SegmentWriter({
      bucket,
      tuning: settings,
      newKey: (offsets) => segmentKey(this.directory, { ...name, ...offsets }, host.ports.random.uuid()),
    });
  }

  /** Returns the index of the first of the partition's own spans that directly precede an index. */
  ownStartBefore(index: number): number {
    return this.before.spans.slice(0, index).findLastIndex((span) => isBorrowed(span, this.partition)) + 1;
  }

  /** Reads the next block of the log. Throws if it cannot be read. */
  *readBlock(baseOffset: number, limitOffset: number): Task<NewBlock> {
    const { partition, node } = this;
    assert(limitOffset <= this.#log.endOffset, "only committed records whose transactions have ended are sealed");
    const run = yield* this.#log.read(baseOffset, limitOffset, node.settings.blockBytes, []);
    if (run === null) throw unavailable(this.#log.problem!);
    // The log forgets the transactions of the records that it deletes.
    if (baseOffset < partition.replica.logStartOffset) throw unavailable("its records have just been deleted");
    const aborted = partition
      .abortedTransactions(baseOffset, run.endOffset)
      .map(({ producerId, firstOffset, lastOffset }): Abort => [producerId, firstOffset, lastOffset]);
    const maxTimestamp = run.maxTimestamp < 0 ? node.host.ports.clock.nowMs() : run.maxTimestamp;
    return { ...run, baseOffset, maxTimestamp, aborts: abortsAcross(aborted, run.endOffset) };
  }

  /** @param tieredStartOffset Only for a partition that is being restored. */
  *commit(spans: readonly Span[], fields: Partial<SealedIndex> = {}, tieredStartOffset?: number): Task {
    const { node, partition, before } = this;
    const isWhole = spans.every((span, at) => at === 0 || span.baseOffset === spans[at - 1]!.endOffset);
    assert(isWhole, "sealed records have no gaps");
    const endOffset = spans.at(-1)?.endOffset ?? 0;
    const keepsStart = spans.length > 0 && spans[0]!.baseOffset <= (before.spans[0]?.baseOffset ?? Infinity);
    assert(
      before.spans.length === 0 || (keepsStart && endOffset >= before.endOffset),
      "no change drops sealed records",
    );
    yield* requireOwnStore(node);
    if (partition.config.compaction !== null && spans.length > 0) throw unavailable("it has become compacted");
    const after = { ...before, version: before.version + 1, ...fields, endOffset, spans };
    const pin = spans.some((span) => isBorrowed(span, partition)) ? after.pin : undefined;
    const { gapOffset } = this;
    yield* node.propose({
      kind: "sealRecords",
      ...partition.key,
      leaderEpoch: this.#leaderEpoch,
      previousVersion: before.version,
      sealed: encodeSealed({ ...after, pin }, { directory: node.directory, location: node.bucket.location }),
      ...(tieredStartOffset !== undefined && { tieredStartOffset }),
      ...(gapOffset !== undefined && { gapOffset }),
    });
  }
}
