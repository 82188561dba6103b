import { ProtocolError } from "../error.ts";
import { type BatchHeader, readBatchHeader } from "./batch-header.ts";

/** A batch header and the position of the batch. */
export interface LocatedBatch {
  readonly header: BatchHeader;
  /** Start of the batch in the input. The batch is `header.sizeBytes` long. */
  readonly position: number;
}

/**
 * Iterates over the complete batches in `bytes`. A truncated last batch, which a fetch response may contain, is
 * skipped.
 *
 * @throws ProtocolError INVALID_BATCH on anything other than a magic 2 batch.
 */
export function* readBatches(bytes: Uint8Array, position = 0): Generator<LocatedBatch, void, undefined> {
  while (position < bytes.length) {
    const result = readBatchHeader(bytes, position);
    if (!result.ok) {
      if (result.problem === "TRUNCATED") return;
      throw new ProtocolError("INVALID_BATCH", `no batch at ${position}: ${result.problem}`);
    }
    const { header } = result;
    if (header.sizeBytes > bytes.length - position) return;
    yield { header, position };
    position += header.sizeBytes;
  }
}
