import { nodeDecompression } from "@chronik/common/compression";
import { type DecodedRecord, decodeRecords, isControlBatch, readBatches } from "@chronik/kafka-protocol";

export interface OffsetRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

export interface AcquiredRange extends OffsetRange {
  readonly deliveryCount: number;
}

/** A part of the offsets that a ShareFetch acquired. A gap is a transaction marker or was removed by compaction. */
export type Acquired = OffsetRange &
  (
    | { readonly kind: "record"; readonly record: DecodedRecord; readonly deliveryCount: number }
    | { readonly kind: "gap" }
    | { readonly kind: "unreadable"; readonly error: Error }
  );

/** Splits the acquired ranges into records, gaps and unreadable batches. Batches may also hold other offsets. */
export function* splitAcquired(bytes: Uint8Array, ranges: readonly AcquiredRange[]): Generator<Acquired> {
  const batches = [...readBatches(bytes)].filter(({ header }) => !isControlBatch(header.attributes));
  const decoded = new Map<number, DecodedRecord[] | Error>();
  for (const { firstOffset, lastOffset, deliveryCount } of ranges) {
    let next = firstOffset;
    for (const { header, position } of batches) {
      const first = Math.max(header.baseOffset, next);
      const last = Math.min(header.baseOffset + header.lastOffsetDelta, lastOffset);
      if (first > last) continue;
      const records = decoded.getOrInsertComputed(position, () => decode(bytes, position));
      const parts: Acquired[] = Array.isArray(records)
        ? records
            .filter(({ offset }) => offset >= first && offset <= last)
            .map((record) => ({
              kind: "record",
              firstOffset: record.offset,
              lastOffset: record.offset,
              record,
              deliveryCount,
            }))
        : [{ kind: "unreadable", firstOffset: first, lastOffset: last, error: records }];
      for (const part of parts) {
        if (part.firstOffset > next) yield { kind: "gap", firstOffset: next, lastOffset: part.firstOffset - 1 };
        yield part;
        next = part.lastOffset + 1;
      }
    }
    if (next <= lastOffset) yield { kind: "gap", firstOffset: next, lastOffset };
  }
}

function decode(bytes: Uint8Array, position: number): DecodedRecord[] | Error {
  try {
    return decodeRecords(bytes, position, { compression: nodeDecompression, lossless: true });
  } catch (error) {
    return error as Error;
  }
}
