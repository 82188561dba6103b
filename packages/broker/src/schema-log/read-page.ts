import {
  type BatchHeader,
  type Decompression,
  decodeRecords,
  isControlBatch,
  isTransactionalBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import type { ReadRange } from "@chronik/wal";
import { SCHEMA_BATCH_BYTES_MAX } from "../metadata/index.ts";
import type { Partition } from "../partitions/index.ts";
import type { SchemaLogPage } from "./types.ts";

/** A page ends with the batch that reaches this size, so a typical page fits in one peer response. */
export const PAGE_BYTES = 512 * 1024;

/**
 * Decodes whole batches as a `read_committed` consumer would: without control batches and aborted transactions.
 *
 * @throws ProtocolError if a batch cannot be decoded, or what the log throws.
 */
export function readPage(
  partition: Pick<Partition, "abortedTransactions"> & { readonly replica: Pick<Partition["replica"], "read"> },
  range: ReadRange & { readonly endOffset: number },
  compression: Decompression,
): Pick<SchemaLogPage, "records" | "nextOffset"> {
  const bytes = partition.replica.read(range);
  const aborted = partition.abortedTransactions(range.offset, range.endOffset);
  const isAborted = ({ attributes, producerId, baseOffset }: BatchHeader) =>
    isTransactionalBatch(attributes) &&
    aborted.some(
      (one) => one.producerId === producerId && one.firstOffset <= baseOffset && baseOffset <= one.lastOffset,
    );
  const records: SchemaLogPage["records"][number][] = [];
  let nextOffset = range.offset;
  let pageBytes = 0;
  for (const { header, position } of readBatches(bytes)) {
    nextOffset = header.baseOffset + header.lastOffsetDelta + 1;
    if (header.recordsCount === 0 || isControlBatch(header.attributes) || isAborted(header)) continue;
    const decoded = decodeRecords(bytes, position, { compression, decompressedBytesMax: 2 * SCHEMA_BATCH_BYTES_MAX });
    for (const { offset, key, value } of decoded) {
      if (offset >= range.offset) records.push({ offset, key, value });
      pageBytes += (key?.length ?? 0) + (value?.length ?? 0);
    }
    if (pageBytes >= range.bytesMax) break;
  }
  return { records, nextOffset };
}
