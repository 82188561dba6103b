import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, retryDelayMs, withRetries } from "../cluster.ts";
import { EARLIEST, entryOf, LATEST, type OffsetQuery, requestOffsets } from "../topics/offsets.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";

/** The offsets of a partition at one time. */
export interface LogBounds {
  readonly leader: number;
  readonly start: number;
  readonly lastStable: number;
  readonly highWatermark: number;
}

/** In this order, so that concurrent writes cannot make an earlier offset exceed a later one. */
const QUERIES: readonly OffsetQuery[] = [
  { timestamp: EARLIEST, isolation: "read_uncommitted" },
  { timestamp: LATEST, isolation: "read_committed" },
  { timestamp: LATEST, isolation: "read_uncommitted" },
];

/** Long enough for an election, and short enough not to delay the other partitions much. */
const OFFLINE_MS_MAX = 10_000;

/**
 * Looks up the bounds of many partitions at once. One that fails does not affect the others.
 *
 * @returns A function that returns the bounds of one of the partitions, or throws the ClientError of its lookup.
 */
export async function readLogBounds(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
): Promise<(partition: TopicPartition) => LogBounds> {
  const results = new Map<string, LogBounds | ClientError>();
  const startMs = nodeClock.monotonicMs();
  for (let pending = partitions; pending.length > 0;) {
    const leaders = await withRetries(() => groupByLeader(cluster, pending));
    await Promise.all([...leaders].map(([leader, led]) => readOnLeader(cluster, leader, led, results)));
    pending = pending.filter((partition) => isRetriableError(results.get(keyOf(partition))));
    const elapsedMs = nodeClock.monotonicMs() - startMs;
    if (elapsedMs > OFFLINE_MS_MAX) break;
    if (pending.length > 0) await sleep(retryDelayMs(elapsedMs));
  }
  return (partition) => {
    const result = results.get(keyOf(partition))!;
    if (result instanceof ClientError) throw result;
    return result;
  };
}

/** Unlike `findLeaders`, lists the partitions without a leader under −1. */
async function groupByLeader(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
): Promise<Map<number, TopicPartition[]>> {
  const { topics } = await cluster.describeLeaders([...new Set(partitions.map(({ topic }) => topic))]);
  const leaders = new Map<string, number>();
  for (const { name, partitions: own } of topics) {
    for (const each of own) leaders.set(keyOf({ topic: name!, partition: each.partitionIndex }), each.leaderId);
  }
  return Map.groupBy(partitions, (partition) => leaders.get(keyOf(partition)) ?? -1);
}

async function readOnLeader(
  cluster: Cluster,
  leader: number,
  led: readonly TopicPartition[],
  results: Map<string, LogBounds | ClientError>,
): Promise<void> {
  const fail = (partitions: readonly TopicPartition[], error: unknown): void => {
    if (!(error instanceof ClientError)) throw error;
    for (const partition of partitions) results.set(keyOf(partition), error);
  };
  if (leader < 0) return fail(led, cluster.metadataError("the partition is offline, or was deleted"));
  fail(led, new ClientError("NOT_NOW", "the broker did not report the partition's offsets"));
  try {
    const responses = [];
    for (const query of QUERIES) responses.push(await requestOffsets(cluster, leader, led, query));
    for (const [key, found] of Map.groupBy(responses.flat(), keyOf)) {
      try {
        const [start, lastStable, highWatermark] = found.map((result) => entryOf(cluster, result)[1]);
        if (start === undefined || lastStable === undefined || highWatermark === undefined) continue;
        if (Math.min(start, lastStable) >= 0) results.set(key, { leader, start, lastStable, highWatermark });
      } catch (error) {
        fail(found, error);
      }
    }
  } catch (error) {
    fail(led, error);
  }
}
