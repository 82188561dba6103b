import { type BatchHeader, readBatches } from "@chronik/kafka-protocol";
import type { PartitionLog } from "@chronik/wal";

/** Bytes read at a time. */
const SCAN_BYTES = 1024 * 1024;

export interface ScannedBatch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/**
 * Yields the batches from the one that contains `offset` to the end of the log. Throws if they cannot be read, and the
 * log then fails, because a replica cannot be in service without the state that it derives from them.
 */
export function* scanBatches(log: PartitionLog, offset: number): Generator<ScannedBatch> {
  while (offset < log.logEndOffset) {
    const from = offset;
    const bytes = log.read({ offset, bytesMax: SCAN_BYTES, staysOnline: false });
    for (const { header, position } of readBatches(bytes)) {
      yield { header, bytes: bytes.subarray(position, position + header.sizeBytes) };
      offset = header.baseOffset + header.lastOffsetDelta + 1;
    }
    if (offset <= from) throw new Error(`the log ends at offset ${from}, before its end ${log.logEndOffset}`);
  }
}
