import { PARTITION_COUNT_MAX } from "../../metadata/index.ts";

/** Kafka's limit is 10,000. */
const PARTITIONS_MAX = 100_000;

/**
 * Returns an error message if a request asks for too many partitions in total, otherwise null. A small request could
 * otherwise exhaust any node's memory.
 */
export function whyTooManyPartitions(counts: readonly number[]): string | null {
  const total = counts.reduce((sum, count) => sum + (isPossible(count) ? count : 0), 0);
  if (total <= PARTITIONS_MAX) return null;
  return (
    `the request asks for ${total} partitions, but the limit is ${PARTITIONS_MAX}; create the ` +
    "topics with several requests"
  );
}

/** The cost of creating this many partitions, for `mapThrottled`. */
export function costOfPartitions(count: number): number {
  return isPossible(count) ? Math.ceil(count / 100) : 1;
}

/** Any other count is rejected immediately or selects the default. */
function isPossible(count: number): boolean {
  return count > 0 && count <= PARTITION_COUNT_MAX;
}
