/** Maximum size of a batch in the journal, including framing. */
export const BATCH_BYTES_MAX = 256 * 1024 * 1024;

/**
 * Returns why a node cannot honor a value of `max.message.bytes` or `message.max.bytes`, or null if it can. The text
 * follows the setting's name and value.
 *
 * Only new values are checked. The limit differs between nodes, so the metadata may hold any value, such as one that was
 * imported or mirrored from Kafka.
 */
export function batchSizeProblem(bytes: number, requestBytesMax: number): string | null {
  if (bytes > BATCH_BYTES_MAX) {
    const limit = Math.min(BATCH_BYTES_MAX, requestBytesMax);
    const raised =
      limit < BATCH_BYTES_MAX ? `, or up to ${BATCH_BYTES_MAX} after raising socket.request.max.bytes` : "";
    return `exceeds the largest batch that a node can store; set at most ${limit}${raised}`;
  }
  if (bytes <= requestBytesMax) return null;
  return (
    `exceeds socket.request.max.bytes=${requestBytesMax}, so such a batch would not be accepted; lower it, or raise ` +
    "socket.request.max.bytes on every node"
  );
}
