/** Compares the committed records of many partitions, several at a time. */
import { setTimeout as sleep } from "node:timers/promises";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import type { LogRange } from "./committed-log.ts";
import { type Both, mapBoth, type PartReport, readBoth, SIDES } from "./comparison.ts";
import { forEachConcurrently } from "./concurrently.ts";
import { findDifferingKey } from "./latest-records.ts";
import { type LogBounds, readLogBounds } from "./log-bounds.ts";
import { PartitionComparison } from "./partition-records.ts";
import type { RecordConfigs } from "./topic-configs.ts";

/** The time that a mirror gets to reach the offsets that its source had at the start. */
const CATCH_UP_MS = 1000;

export interface RecordProgress {
  readonly partitions: number;
  readonly completedPartitions: number;
  /** Read from both clusters together. */
  readonly bytes: number;
}

export interface RecordSelection {
  readonly partitions: readonly TopicPartition[];
  readonly configs: ReadonlyMap<string, Both<RecordConfigs>>;
  readonly onProgress: (progress: RecordProgress) => void;
}

/** The bounds of a partition in both clusters. */
type Snapshot = ReadonlyMap<TopicPartition, Both<LogBounds>>;

export async function compareRecords(
  clusters: Both<Cluster>,
  { partitions, configs, onProgress }: RecordSelection,
  report: PartReport,
): Promise<void> {
  const initial = await takeSnapshot(clusters, partitions, report);
  const compared = await awaitCatchUp(clusters, initial, report);
  const progress = { partitions: compared.size, completedPartitions: 0, bytes: 0 };
  const onBytes = (bytes: number): void => {
    progress.bytes += bytes;
    onProgress({ ...progress });
  };
  // A broker handles the requests of one connection in turn, so each worker has its own connections.
  const workers = new Map<number, Both<Cluster>>();
  const findKey = oneAtATime(findDifferingKey);
  const completed: TopicPartition[] = [];
  try {
    await forEachConcurrently(compared, async ([partition, bounds], worker) => {
      const own = workers.getOrInsertComputed(worker, () => mapBoth(clusters, (cluster) => cluster.clone()));
      const ranges = mapBoth(bounds, ({ leader, start, lastStable }, side): LogRange => {
        return { ...partition, cluster: own[side], leader, start, end: lastStable, onBytes };
      });
      const findAppended = () => readBoth(ranges, findAppendedRange);
      const logs = { ranges, configs: configs.get(partition.topic), findAppended, findDifferingKey: findKey };
      await report.attempt(keyOf(partition), async () => {
        await new PartitionComparison(logs, report).run();
        completed.push(partition);
      });
      progress.completedPartitions++;
      onBytes(0);
    });
  } finally {
    for (const own of workers.values()) for (const side of SIDES) own[side].close();
  }
  for (const [partition, final] of await takeSnapshot(clusters, completed, report)) {
    reportActivity(
      keyOf(partition),
      { initial: initial.get(partition)!, compared: compared.get(partition)!, final },
      report,
    );
  }
}

/** Omits the partitions whose bounds cannot be read, and reports them as unchecked. */
async function takeSnapshot(
  clusters: Both<Cluster>,
  partitions: readonly TopicPartition[],
  report: PartReport,
): Promise<Snapshot> {
  const lookups = await readBoth(clusters, (cluster) => readLogBounds(cluster, partitions));
  const snapshot = new Map<TopicPartition, Both<LogBounds>>();
  for (const partition of partitions) {
    await report.attempt(keyOf(partition), async () => {
      snapshot.set(partition, await readBoth(lookups, async (boundsOf) => boundsOf(partition)));
    });
  }
  return snapshot;
}

/**
 * Two live clusters are never at the same offset at the same time. Extends the shorter log of each partition towards
 * the end of the longer one, as far as it has grown after a short wait.
 */
async function awaitCatchUp(clusters: Both<Cluster>, initial: Snapshot, report: PartReport): Promise<Snapshot> {
  const uneven = [...initial].filter(([, { first, other }]) => first.lastStable !== other.lastStable);
  if (uneven.length === 0) return initial;
  await sleep(CATCH_UP_MS);
  const later = await takeSnapshot(
    clusters,
    uneven.map(([partition]) => partition),
    report,
  );
  const extended = new Map(initial);
  for (const [partition, { first, other }] of uneven) {
    const target = Math.max(first.lastStable, other.lastStable);
    const limit = (own: LogBounds): LogBounds => ({ ...own, lastStable: Math.min(own.lastStable, target) });
    const bounds = later.get(partition);
    if (bounds === undefined) extended.delete(partition);
    else extended.set(partition, mapBoth(bounds, limit));
  }
  return extended;
}

async function findAppendedRange(range: LogRange): Promise<LogRange> {
  const { leader, lastStable } = (await readLogBounds(range.cluster, [range]))(range);
  if (lastStable < range.end) throw new ClientError("REFUSED", "the log was truncated during the comparison");
  return { ...range, leader, start: range.end, end: lastStable };
}

/** Reports the records beyond the compared range. */
function reportActivity(
  subject: string,
  { initial, compared, final }: Readonly<Record<"initial" | "compared" | "final", Both<LogBounds>>>,
  report: PartReport,
): void {
  for (const side of SIDES) {
    const [before, after] = [initial[side], final[side]];
    const rest = `records from offset ${compared[side].lastStable} on were not compared`;
    if (before.lastStable < before.highWatermark && after.lastStable === before.lastStable) {
      // The transaction may hide committed records of other producers, which a mirror cannot have copied.
      report.addUnchecked(subject, `a transaction is open in the ${side} cluster, so ${rest}`);
    } else if (after.highWatermark !== before.highWatermark || after.lastStable !== before.lastStable) {
      report.addNote(subject, `still being written in the ${side} cluster; ${rest}`);
    }
  }
}

/** Makes the calls of a function that needs much memory wait for each other. */
function oneAtATime<Input, Result>(run: (input: Input) => Promise<Result>): (input: Input) => Promise<Result> {
  let last: Promise<unknown> = Promise.resolve();
  return (input) => {
    const result = last.then(() => run(input));
    last = Promise.allSettled([result]);
    return result;
  };
}
