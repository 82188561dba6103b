import zlib from "node:zlib";
import type { CompressionTarget } from "@chronik/kafka-protocol/internal";
import { compressLz4 } from "./lz4/compress-lz4.ts";
import { compressSnappy } from "./snappy/compress-snappy.ts";

/** Compresses with one codec at one level. */
export type Compress = (bytes: Uint8Array) => Uint8Array;

/** Returns a compressor for the codec. */
export function compressorFor({ codec, level }: CompressionTarget): Compress {
  switch (codec) {
    case "none":
      return (bytes) => bytes;
    case "gzip":
      return (bytes) => zlib.gzipSync(bytes, { level });
    case "snappy":
      return compressSnappy;
    case "lz4":
      return compressLz4;
    case "zstd":
      return (bytes) => zlib.zstdCompressSync(bytes, { params: { [zlib.constants.ZSTD_c_compressionLevel]: level } });
  }
}
