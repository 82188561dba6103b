import type { DecodedRecord } from "@chronik/kafka-protocol";

export type Matches = (record: DecodedRecord) => boolean;

/** Returns a case-sensitive substring matcher for the key, value and headers. Empty text matches every record. */
export function searchFor(text: string | null): Matches {
  if (!text) return () => true;
  const wanted = Buffer.from(text);
  const isIn = (bytes: Uint8Array | null) =>
    bytes !== null && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).includes(wanted);
  return ({ key, value, headers }) =>
    isIn(key) || isIn(value) || headers.some((header) => header.key.includes(text) || isIn(header.value));
}
