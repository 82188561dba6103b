import { execFileSync } from "node:child_process";
import * as zlib from "node:zlib";
import { nodeDecompression } from "@chronik/common/compression";
import type { Compression } from "@chronik/kafka-protocol";
import { compressFrameSync } from "lz4-napi";
import { compressSync } from "snappy";

export const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
export type Codec = (typeof CODECS)[number];

/** Returns the producer-side compression for a codec, or null if it is unavailable on this host. */
export function compressionOf(codec: Codec): Compression | null {
  const compress = COMPRESS[codec];
  return compress === null ? null : { ...nodeDecompression, compress: (_codec, bytes) => compress(Buffer.from(bytes)) };
}

const COMPRESS: Readonly<Record<Codec, ((bytes: Buffer) => Uint8Array) | null>> = {
  none: (bytes) => bytes,
  gzip: (bytes) => zlib.gzipSync(bytes),
  snappy: (bytes) => compressSync(bytes),
  lz4: (bytes) => compressFrameSync(bytes),
  zstd: zstd(),
};

/** Uses the built-in zstd of Node.js 22.15 and later, or else the `zstd` program. */
function zstd(): ((bytes: Buffer) => Uint8Array) | null {
  const { zstdCompressSync } = zlib as { readonly zstdCompressSync?: (bytes: Uint8Array) => Uint8Array };
  if (zstdCompressSync !== undefined) return zstdCompressSync;
  const program = (bytes: Buffer) => execFileSync("zstd", ["-c"], { input: bytes, maxBuffer: 1e8 });
  try {
    program(Buffer.from("text"));
    return program;
  } catch {
    return null;
  }
}
