/** Runs the RepairBackup operation on many partitions. Their leaders do the work. */

import { randomUUID } from "node:crypto";
import type { OffsetRange } from "@chronik/backup";
import { type Cluster, comparePartitions, findPartitions, keyOf, withRetries } from "@chronik/client";
import { counted } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import type { ResponseOf } from "@chronik/kafka-protocol";
import { discardDeletedTopics, REPAIR_GAPS_MAX, repairBackup } from "@chronik/kafka-protocol/internal";
import { BackupFailure, pollBackup } from "./backup-request.ts";
import { occasionalNotes } from "./progress.ts";

const PARTITIONS_AT_ONCE = 4;
const OFFLINE = "no leader; run chronik status, and repeat the repair when the partition is online";

/** What is known about the backup of one partition. */
export interface PartitionRepair {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  /** Whether the topic is deleted, and waits for its final point. */
  readonly isDeleted?: true;
  repaired: readonly (OffsetRange & { readonly source: string })[];
  /** Readable nowhere, and not recorded as gaps. */
  lost: readonly (OffsetRange & { readonly reason: string })[];
  recorded: readonly OffsetRange[];
  needsFullBackup: boolean;
  /** Why the work on the partition did not finish. */
  failure: string | null;
}

/**
 * Returns the partitions of the named topics, or of all topics if none is named. Of a deleted topic, that is only the
 * first.
 */
export async function findRepairs(cluster: Cluster, names: readonly string[]): Promise<PartitionRepair[]> {
  const waiting = await listDeletedTopics(cluster);
  const deleted = waiting.filter(({ topic }) => names.length === 0 || names.includes(topic));
  for (const name of names) if (!deleted.some(({ topic }) => topic === name)) await findPartitions(cluster, name);
  const listsAll = names.length === 0 || deleted.length > 0;
  const { topics } = await withRetries(() => cluster.describe(listsAll ? null : [...new Set(names)]));
  const repairs = topics
    .filter(({ name }) => names.length === 0 || names.includes(name!))
    .flatMap(({ name, topicId, partitions }) =>
      partitions.map(({ partitionIndex: partition, leaderId }) => ({
        ...newRepair({ topic: name!, topicId, partition }),
        failure: leaderId < 0 ? OFFLINE : null,
      })),
    );
  for (const { topic, topicId } of deleted) repairs.push(newRepair({ topic, topicId, partition: 0, isDeleted: true }));
  return repairs.sort(comparePartitions);
}

/**
 * Checks the whole backup of each online partition, and repairs what can be repaired unless this is a dry run. Returns
 * the partitions together with the other ones of the deleted topics.
 */
export async function checkPartitions(
  cluster: Cluster,
  repairs: readonly PartitionRepair[],
  run: Omit<Request, "gaps">,
): Promise<PartitionRepair[]> {
  const others: PartitionRepair[] = [];
  const check = async (repair: PartitionRepair, report: Report) => {
    const { partitionCount } = await repairRanges(cluster, repair, { ...run, gaps: [] }, report);
    if (!repair.isDeleted || repair.partition > 0) return;
    for (let partition = 1; partition < partitionCount; partition++) others.push(newRepair({ ...repair, partition }));
  };
  await forEachPartition(
    repairs.filter(({ failure }) => failure === null),
    check,
  );
  await forEachPartition(others, check);
  return withoutRemoved(cluster, [...repairs, ...others].sort(comparePartitions));
}

/** Drops the failures of deleted topics that have been removed meanwhile, as they are once nothing holds them back. */
export async function withoutRemoved(cluster: Cluster, repairs: PartitionRepair[]): Promise<PartitionRepair[]> {
  const mayBeRemoved = ({ isDeleted, failure }: PartitionRepair) => isDeleted && failure !== null;
  if (!repairs.some(mayBeRemoved)) return repairs;
  const waiting = new Set((await listDeletedTopics(cluster)).map(({ topicId }) => topicId));
  return repairs.filter((repair) => !mayBeRemoved(repair) || waiting.has(repair.topicId));
}

function listDeletedTopics(cluster: Cluster): Promise<ResponseOf<typeof discardDeletedTopics>["remaining"]> {
  return withRetries(async () => {
    // An empty request discards nothing.
    const response = await cluster.request("any", discardDeletedTopics, { topicIds: [] });
    cluster.checkResponse(discardDeletedTopics, "the backup", response);
    return response.remaining;
  });
}

function newRepair(name: Pick<PartitionRepair, "topic" | "topicId" | "partition" | "isDeleted">): PartitionRepair {
  return { ...name, repaired: [], lost: [], recorded: [], needsFullBackup: false, failure: null };
}

/** Checks the lost ranges again, and records those that are still lost as gaps. */
export function recordGaps(
  cluster: Cluster,
  repairs: readonly PartitionRepair[],
  lostBackups: readonly string[],
): Promise<void> {
  const damaged = repairs.filter(({ lost }) => lost.length > 0);
  return forEachPartition(damaged, async (repair, report) => {
    const ranges = repair.lost.map(({ firstOffset, endOffset }) => ({ firstOffset, endOffset }));
    for (let at = 0; at < ranges.length; at += REPAIR_GAPS_MAX) {
      await repairRanges(
        cluster,
        repair,
        { id: randomUUID(), dryRun: false, gaps: ranges.slice(at, at + REPAIR_GAPS_MAX), lostBackups },
        report,
      );
    }
  });
}

interface Request {
  readonly id: string;
  readonly dryRun: boolean;
  readonly gaps: readonly OffsetRange[];
  readonly lostBackups: readonly string[];
}

type Report = (state: string) => void;

/** A failure of the backup service is noted in its partition. Any other error, such as a denial, ends the work. */
async function forEachPartition(
  repairs: readonly PartitionRepair[],
  work: (repair: PartitionRepair, report: Report) => Promise<void>,
): Promise<void> {
  const print = occasionalNotes();
  let started = 0;
  let finished = 0;
  const report: Report = (state) => print(`checked ${finished} of ${counted(repairs.length, "partition")}; ${state}`);
  const runWorker = async (): Promise<void> => {
    while (started < repairs.length) {
      const repair = repairs[started++]!;
      try {
        await work(repair, report);
      } catch (error) {
        if (!(error instanceof BackupFailure)) {
          started = repairs.length;
          throw error;
        }
        repair.failure = error.message;
      }
      finished++;
    }
  };
  await Promise.all(Array.from({ length: PARTITIONS_AT_ONCE }, runWorker));
}

async function repairRanges(
  cluster: Cluster,
  repair: PartitionRepair,
  { id, dryRun, gaps, lostBackups }: Request,
  report: Report,
): Promise<ResponseOf<typeof repairBackup>> {
  const request = {
    id: `${id}-${repair.partition}`,
    topicId: repair.topicId,
    partition: repair.partition,
    dryRun,
    gaps,
    lostBackups,
  };
  const isFinal = ({ isDone, checkedBytes, totalBytes, problem }: ResponseOf<typeof repairBackup>) => {
    const state = `${keyOf(repair)}: read ${formatBytes(checkedBytes)} of about ${formatBytes(totalBytes)}`;
    report(problem === null ? state : `${state}; waiting: ${problem}`);
    return isDone;
  };
  const result = await pollBackup(cluster, repairBackup, request, isFinal, lostBackups.length > 0 ? 1 : 0);
  repair.repaired = [...repair.repaired, ...result.repaired];
  repair.recorded = [...repair.recorded, ...result.recorded];
  repair.lost = [...without(repair.lost, gaps), ...without(result.lost, result.recorded)];
  repair.needsFullBackup ||= result.needsFullBackup;
  return result;
}

/** Returns the parts of the ranges that none of `removed` covers. */
function without<Range extends OffsetRange>(ranges: readonly Range[], removed: readonly OffsetRange[]): Range[] {
  let rest = [...ranges];
  for (const { firstOffset, endOffset } of removed) {
    rest = rest.flatMap((range) => {
      if (range.endOffset <= firstOffset || range.firstOffset >= endOffset) return [range];
      const before = range.firstOffset < firstOffset ? [{ ...range, endOffset: firstOffset }] : [];
      return range.endOffset > endOffset ? [...before, { ...range, firstOffset: endOffset }] : before;
    });
  }
  return rest;
}
