/**
 * The header of snappy-java's framing: a magic number and two versions. Blocks follow it, each after its length as a
 * big-endian 32-bit integer. Kafka's Java clients write this framing, and all clients read it.
 */
export const JAVA_HEADER: Uint8Array = Uint8Array.of(
  0x82,
  0x53,
  0x4e,
  0x41,
  0x50,
  0x50,
  0x59,
  0,
  0,
  0,
  0,
  1,
  0,
  0,
  0,
  1,
);

const MAGIC = JAVA_HEADER.subarray(0, 8);

export function hasJavaFraming(bytes: Uint8Array): boolean {
  return MAGIC.every((byte, index) => bytes[index] === byte);
}
