/**
 * Metadata log error codes. Codes are never removed or renamed.
 *
 * - `METADATA_CORRUPT`: bytes that no node of this cluster can have written
 * - `METADATA_UNSUPPORTED`: written by a newer Chronik, with a feature that this one does not support
 * - `METADATA_UNENCODABLE`: a command with a number that its wire type cannot hold, which is a bug in the caller
 */
export type MetadataErrorCode = "METADATA_CORRUPT" | "METADATA_UNSUPPORTED" | "METADATA_UNENCODABLE";

/** A metadata encoding or decoding error. Never retriable. */
export class MetadataError extends Error {
  override readonly name = "MetadataError";
  readonly code: MetadataErrorCode;
  readonly retriable = false;

  constructor(code: MetadataErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}
