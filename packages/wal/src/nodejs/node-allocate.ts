/**
 * Allocates an uninitialized, unpooled buffer. Zero-filling would take longer than reading a megabyte from the page
 * cache, and an unpooled buffer keeps no other memory alive.
 */
export function nodeAllocate(sizeBytes: number): Uint8Array {
  return new Uint8Array(Buffer.allocUnsafeSlow(sizeBytes).buffer, 0, sizeBytes);
}
