import { type BatchHeader, type Decompression, decodeRecords, ProtocolError } from "@chronik/kafka-protocol";

/** Larger batches are not decoded, because that happens on the event loop. */
const RECORDS_MAX = 100_000;
const DECOMPRESSED_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Finds the offsets that remain in a batch from which compaction has removed records. It keeps the last result, because
 * consecutive fetches usually read the same batch.
 */
export class CompactedOffsets {
  readonly #compression: Decompression;
  #last: { readonly header: BatchHeader; readonly offsets: readonly number[] | null } | null = null;

  constructor(compression: Decompression) {
    this.#compression = compression;
  }

  /** Returns the ascending offsets of the batch at `position`, or null if none is missing or they are unknown. */
  of(bytes: Uint8Array, position: number, header: BatchHeader): readonly number[] | null {
    const { baseOffset, lastOffsetDelta, recordsCount } = header;
    if (recordsCount > lastOffsetDelta || recordsCount > RECORDS_MAX) return null;
    if (this.#last?.header.baseOffset !== baseOffset || this.#last.header.recordsCount !== recordsCount) {
      this.#last = { header, offsets: this.#decode(bytes, position) };
    }
    return this.#last.offsets;
  }

  #decode(bytes: Uint8Array, position: number): number[] | null {
    const options = { compression: this.#compression, decompressedBytesMax: DECOMPRESSED_BYTES_MAX };
    try {
      return decodeRecords(bytes, position, options).map(({ offset }) => offset);
    } catch (error) {
      // The consumer then acquires the removed offsets too, and acknowledges them as gaps.
      if (error instanceof ProtocolError) return null;
      throw error;
    }
  }
}
