import { gunzipSync, gzipSync } from "node:zlib";
import type { Decompression } from "@chronik/kafka-protocol";

/** Decompresses gzip with a bound on the output. */
export const decompression: Decompression = {
  decompress: (_, bytes, maxOutputLength) => gunzipSync(bytes, { maxOutputLength }),
};

/** The `compression` option of `encodeBatch`. */
export const gzip = {
  codec: "gzip",
  with: { ...decompression, compress: (_: string, bytes: Uint8Array): Uint8Array => gzipSync(bytes) },
} as const;
