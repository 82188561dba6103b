/** The work that the threads do, and that the event loop takes over if they fail. */
import { gzipSync } from "node:zlib";
import type { CompressionTarget } from "@chronik/broker";
import { compressorFor, nodeDecompression } from "@chronik/common/compression";
import {
  type BatchHeader,
  type Compression,
  checkBatchRecords,
  DECOMPRESSED_BYTES_MAX,
  ProtocolError,
  type RecordRules,
  type RecordsReport,
  readBatchHeader,
  recompressBatch,
} from "@chronik/kafka-protocol";

/** Compaction recompresses the surviving records of a compressed batch with gzip. It handles one batch at a time. */
export const compactionCodecs: Compression = {
  decompress: nodeDecompression.decompress,
  compress: (_gzip, bytes) => gzipSync(bytes),
};

export interface RecordsJob {
  readonly batch: Uint8Array;
  readonly header: BatchHeader;
  readonly rules: RecordRules;
  /** The limit on the decompressed size. */
  readonly bytesMax: number;
}

export function checkRecords({ batch, header, rules, bytesMax }: RecordsJob): RecordsReport {
  return checkBatchRecords(batch, header, rules, { with: nodeDecompression, bytesMax });
}

export interface RecompressionJob {
  readonly batch: Uint8Array;
  readonly to: CompressionTarget;
}

/** Returns the recompressed batch in a new buffer, or null if its records cannot be decompressed. */
export function recompress({ batch, to }: RecompressionJob): Uint8Array | null {
  const compress = compressorFor(to);
  const read = readBatchHeader(batch);
  if (!read.ok) return null;
  const compression = {
    decompress: nodeDecompression.decompress,
    compress: (_codec: string, bytes: Uint8Array) => compress(bytes),
  };
  try {
    const decompressedBytesMax = DECOMPRESSED_BYTES_MAX;
    return recompressBatch(batch, read.header, { codec: to.codec, compression, decompressedBytesMax });
  } catch (error) {
    if (error instanceof ProtocolError && error.code === "COMPRESSION_FAILED") return null;
    throw error;
  }
}
