/** Record values consist of the text that the history records, followed by padding. */

const encoder = new TextEncoder();
const decoder = new TextDecoder();
const SEPARATOR = "|";

/** Encodes a value, padded to at least `bytesMin` bytes. */
export function recordBytes(value: string, bytesMin: number): Uint8Array {
  const padding = bytesMin - value.length - SEPARATOR.length;
  return encoder.encode(padding < 0 ? value : value + SEPARATOR + "x".repeat(padding));
}

/** Decodes a key or value and strips the padding. */
export function recordText(bytes: Uint8Array | null): string | null {
  if (bytes === null) return null;
  const end = bytes.indexOf(SEPARATOR.charCodeAt(0));
  return decoder.decode(end < 0 ? bytes : bytes.subarray(0, end));
}
