/**
 * Appends the backup of a partition to its new leader, at the original offsets. The batches lose their producers, and
 * those of aborted transactions their records, because no coordinator of this cluster knows the transactions any more.
 * Only the deliveries of a schedule topic keep theirs.
 *
 * The result depends only on the source, so any leader can continue at its log end.
 */
import { appendCopies, type Batch, inRuns, type Partition } from "@chronik/broker/internal";
import { errorCodes } from "@chronik/kafka-protocol";
import { type Task, wait } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Abort, Chain } from "../bucket/chain.ts";
import { ChainReader, fillers } from "../bucket/chain-reader.ts";
import { type BackupError, rejected } from "../error.ts";
import { withoutProducers } from "./without-producers.ts";

const NO_DEADLINE = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;

export interface FillSource {
  readonly bucket: Bucket;
  readonly chain: Chain;
  /** The producers whose open transactions are committed. The others are aborted. */
  readonly committed: readonly number[];
  /** Returns whether a batch keeps its producer. Default: none does. */
  readonly keepsProducer?: ((batch: Batch) => boolean) | undefined;
  readonly onRestored: (bytes: number) => void;
}

/** Throws if the store fails or the leader rejects a batch. The caller may retry. */
export function* fillPartition(partition: Partition, source: FillSource): Task {
  const { bucket, chain, committed, keepsProducer, onRestored } = source;
  const { replica, leadingEpoch } = partition;
  const unfinished = chain.open
    .filter(([producerId]) => !committed.includes(producerId))
    .map(([producerId, firstOffset]): Abort => [producerId, firstOffset, chain.endOffset]);
  const reader = new ChainReader(bucket, chain, Math.max(replica.logEndOffset, chain.startOffset));
  for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
    const { span, batches } = next;
    yield* skipTo(partition, batches[0]!.header.baseOffset);
    const settle = withoutProducers(next, unfinished, chain.endOffset);
    yield* append(
      partition,
      batches.map((batch) => (keepsProducer?.(batch) ? batch : settle(batch))),
    );
    onRestored(span.dataBytes);
  }
  yield* skipTo(partition, chain.endOffset);
  yield* wait((done) => partition.whenCommitted(leadingEpoch!, (error) => done(failure(error))));
  if (chain.startOffset === 0) return;
  yield* wait((done) =>
    partition.logStart.deleteRecords({
      ...NO_DEADLINE,
      offset: chain.startOffset,
      done: (code) => done(failure(code)),
    }),
  );
}

/** Covers the offsets that were deleted before the point. */
function* skipTo(partition: Partition, offset: number): Task {
  yield* append(partition, fillers(partition.replica.logEndOffset, offset, 0));
}

/** Appends batches that continue the log, and waits until they are committed. */
export function* append(partition: Partition, batches: readonly Batch[]): Task {
  for (const run of inRuns(batches)) {
    const error = failure(appendCopies(partition, run));
    if (error !== undefined) throw error;
    yield* wait((done) => partition.whenCommitted(partition.leadingEpoch!, (error) => done(failure(error))));
  }
}

function failure(code: number): BackupError | undefined {
  if (code === errorCodes.NONE) return undefined;
  const name = Object.entries(errorCodes).find(([, known]) => known === code)?.[0];
  return rejected(`the partition rejects records (${name})`);
}
