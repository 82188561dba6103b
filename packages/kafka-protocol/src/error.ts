/** The cause of a {@link ProtocolError}. Codes are never removed. */
export type ProtocolErrorCode =
  /** The input ends before the message is complete. */
  | "TRUNCATED"
  /** Bytes remain after the end of the message. */
  | "TRAILING_BYTES"
  /** A length, a count or a size that is negative, too large, or disagrees with what it covers. */
  | "INVALID_LENGTH"
  /** A variable-length integer that is too long or overflows its type. */
  | "INVALID_VARINT"
  /** The message has more array elements than the reader's limit. */
  | "LIMIT_EXCEEDED"
  /** A null value that this version of the message does not allow. */
  | "UNEXPECTED_NULL"
  /** A number (or UUID) to encode that its wire type cannot hold. */
  | "OUT_OF_RANGE"
  /** A field to encode that this version of the message does not have, and that may not be dropped. */
  | "FIELD_NOT_IN_VERSION"
  /** A version that the message is not defined for. */
  | "UNSUPPORTED_VERSION"
  /** A record batch whose contents contradict its header. */
  | "INVALID_BATCH"
  /** A record batch that cannot be decompressed. */
  | "COMPRESSION_FAILED"
  /** The data does not match its checksum. */
  | "CHECKSUM_MISMATCH";

/**
 * The only error type that this package throws. For any input, a decoder either returns a value or throws this error.
 * An encoder throws it for a value that the version cannot represent. Retrying with the same input never helps.
 */
export class ProtocolError extends Error {
  override readonly name = "ProtocolError";
  readonly code: ProtocolErrorCode;
  readonly retriable = false;

  constructor(code: ProtocolErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
