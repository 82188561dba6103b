/**
 * Java's `String.hashCode`: 32-bit arithmetic over UTF-16 code units. It must match exactly, because clients and tools
 * compute a key's partition themselves.
 */
export function javaStringHashCode(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash;
}

/**
 * Maps a key, such as a group id, to a partition of the internal topic as Kafka does. Requires `partitionCount` ≥ 1.
 */
export function partitionOfKey(key: string, partitionCount: number): number {
  const hash = javaStringHashCode(key);
  // Java's abs(Integer.MIN_VALUE) is negative; Kafka uses 0 instead.
  const positive = hash === -(2 ** 31) ? 0 : Math.abs(hash);
  return positive % partitionCount;
}
