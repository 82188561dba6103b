import { type Batch, batchOf, endOffsetOf, neutralMarker } from "@chronik/broker/internal";
import { type BatchHeader, isControlBatch, isTransactionalBatch, NO_PRODUCER_ID } from "@chronik/kafka-protocol";
import { removeProducer } from "@chronik/kafka-protocol/internal";
import type { Abort, Span } from "../bucket/chain.ts";
import { filler } from "../bucket/chain-reader.ts";
import { abortsIn } from "../bucket/transactions.ts";

/**
 * Returns a function that makes the batches of a span independent of any marker. They lose their producers, and those
 * of aborted transactions their records. It must be called with the batches in order.
 *
 * @param unfinished The open transactions that count as aborted.
 * @param endOffset The end of the log.
 */
export function withoutProducers(
  { span, stored }: { readonly span: Span; readonly stored: Uint8Array },
  unfinished: readonly Abort[],
  endOffset: number,
): (batch: Batch) => Batch {
  const aborts = [...abortsIn(stored), ...span.aborts, ...unfinished];
  const byProducer = new Map<number, Abort[]>();
  for (const abort of aborts.toSorted((one, other) => other[2] - one[2])) {
    byProducer.getOrInsert(abort[0], []).push(abort);
  }
  return ({ header, bytes }) => {
    const { attributes, baseOffset, producerId, recordsCount } = header;
    const own = (isTransactionalBatch(attributes) && byProducer.get(producerId)) || [];
    while (own.length > 0 && own.at(-1)![2] < baseOffset) own.pop();
    const isAborted = own.length > 0 && own.at(-1)![1] <= baseOffset;
    if (isControlBatch(attributes) || (isAborted && endOffsetOf(header) === endOffset)) return markerFor(header);
    if (isAborted || recordsCount === 0) return filler(baseOffset, endOffsetOf(header), header.partitionLeaderEpoch);
    if (producerId === NO_PRODUCER_ID) return { header, bytes };
    removeProducer(bytes);
    return batchOf(bytes);
  };
}

function markerFor(header: BatchHeader): Batch {
  const { baseOffset, maxTimestamp, partitionLeaderEpoch: leaderEpoch } = header;
  return batchOf(neutralMarker({ baseOffset, lastOffset: endOffsetOf(header) - 1, leaderEpoch }, maxTimestamp));
}
