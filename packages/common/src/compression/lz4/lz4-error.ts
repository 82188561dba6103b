/** The input is not a valid LZ4 frame. */
export class Lz4Error extends Error {
  override readonly name = "Lz4Error";
  readonly code = "DECOMPRESSION_FAILED";
  readonly retriable = false;
}
