import type { RemoteBatches } from "@chronik/broker/internal";
import { concatenate } from "@chronik/wal/internal";
import type { Span } from "../bucket/chain.ts";
import type { FoundBlock } from "./consumer-reads.ts";

/**
 * Returns the batches of a block from an offset on, followed by the loaded blocks after it that fit as a whole.
 *
 * @param limitOffset Where the local log begins.
 */
export function joinedBatches(first: FoundBlock, offset: number, limitOffset: number): RemoteBatches {
  let isAtEnd = false;
  const head = first.block.batchesFrom(first.span, offset, () => {
    isAtEnd = true;
    first.onRead();
  });
  const parts = [head];
  return {
    read(bytesMax, endOffset) {
      isAtEnd = false;
      const bytes = head.read(bytesMax, endOffset);
      if (bytes === null || !isAtEnd) return bytes;
      const chunks = [bytes];
      let bytesLeft = bytesMax - bytes.length;
      let last = first;
      for (let next = last.next(); next !== null; next = last.next()) {
        const { span, block, onRead } = next;
        if (block.sizeBytes > bytesLeft || span.endOffset > Math.min(endOffset, limitOffset)) break;
        if (!areAdjacent(last, next)) break;
        const part = block.batchesFrom(span, span.baseOffset, onRead);
        if (!continuesAborts(parts.at(-1)!, part, span)) break;
        parts.push(part);
        chunks.push(part.read(bytesLeft, endOffset)!);
        bytesLeft -= chunks.at(-1)!.length;
        last = next;
      }
      if (last === first) return bytes;
      last.readAhead();
      return concatenate(chunks);
    },
    abortedTransactions(fromOffset, endOffset) {
      const all = parts.flatMap((part) => part.abortedTransactions(fromOffset, endOffset));
      // Every block with records of a transaction lists it. The earliest comes first, and knows where it began.
      const byMarker = new Map<string, (typeof all)[number]>();
      for (const aborted of all.sort((one, other) => one.firstOffset - other.firstOffset)) {
        const marker = `${aborted.producerId} ${aborted.lastOffset}`;
        if (!byMarker.has(marker)) byMarker.set(marker, aborted);
      }
      return [...byMarker.values()];
    },
  };
}

/**
 * Whether the next block knows every aborted transaction that has not ended before it. A client skips that producer's
 * records until the marker, or until the response ends. After a loss of records or a restore, the marker may be gone,
 * and the producer's next records may be committed.
 */
function continuesAborts(before: RemoteBatches, next: RemoteBatches, { baseOffset, endOffset }: Span): boolean {
  const unended = before.abortedTransactions(baseOffset, baseOffset);
  if (unended.length === 0) return true;
  const known = next.abortedTransactions(baseOffset, endOffset);
  return unended.every(({ producerId, lastOffset }) =>
    known.some((other) => other.producerId === producerId && other.lastOffset === lastOffset),
  );
}

/** An empty batch may reach beyond its span, and a repair may have replaced blocks since the first was located. */
function areAdjacent(one: FoundBlock, other: FoundBlock): boolean {
  const offset = one.span.endOffset;
  return other.span.baseOffset === offset && one.block.endsBatchAt(offset) && other.block.beginsBatchAt(offset);
}
