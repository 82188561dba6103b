/** The compression codecs. The index in this list is the codec id in the batch attributes. */
export const compressionCodecs = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

/** The name of one of the {@link compressionCodecs}. */
export type CompressionCodec = (typeof compressionCodecs)[number];

/**
 * Codec implementations, supplied by the caller. `codec` is never `none`. Anything that an implementation throws
 * becomes the `cause` of a ProtocolError.
 */
export interface Compression extends Decompression {
  /** Must not retain or modify `bytes`. */
  compress(codec: CompressionCodec, bytes: Uint8Array): Uint8Array;
}

/** The half of {@link Compression} that readers need. */
export interface Decompression {
  /**
   * Must not retain or modify `bytes`, but may return a view of them. Must throw a RangeError if the result would
   * exceed `bytesMax`. Snappy input is raw or in snappy-java framing; LZ4 input is in LZ4 frames.
   */
  decompress(codec: CompressionCodec, bytes: Uint8Array, bytesMax: number): Uint8Array;
  /**
   * Like `decompress`, but the result may be in reused memory, and is valid only until the next call of either method
   * on this thread. If present, it is used to validate produced batches, so it may also reject input that `decompress`
   * tolerates but some consumers cannot read.
   */
  decompressTransient?(codec: CompressionCodec, bytes: Uint8Array, bytesMax: number): Uint8Array;
}

/** The codec and level with which to compress a batch. */
export interface CompressionTarget {
  readonly codec: CompressionCodec;
  /** As Kafka's `compression.<codec>.level`. Ignored by codecs without levels. */
  readonly level: number;
}
