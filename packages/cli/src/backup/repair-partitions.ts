/** Runs the RepairBackup operation on many partitions. Their leaders do the work. */
import { randomUUID } from "node:crypto";
import type { OffsetRange } from "@chronik/backup";
import { type Cluster, comparePartitions, findPartitions, keyOf, withRetries } from "@chronik/client";
import { counted } from "@chronik/common";
import type { ResponseOf } from "@chronik/kafka-protocol";
import { REPAIR_GAPS_MAX, repairBackup } from "@chronik/kafka-protocol/internal";
import { formatBytes } from "../status/status-lines.ts";
import { BackupFailure, pollBackup } from "./backup-request.ts";
import { occasionalNotes } from "./progress.ts";

const PARTITIONS_AT_ONCE = 4;
const OFFLINE = "no leader; run chronik status, and repeat the repair when the partition is online";

/** What is known about the backup of one partition. */
export interface PartitionRepair {
  readonly topic: string;
  readonly topicId: string;
  readonly partition: number;
  repaired: readonly (OffsetRange & { readonly source: string })[];
  /** Readable nowhere, and not recorded as gaps. */
  lost: readonly (OffsetRange & { readonly reason: string })[];
  recorded: readonly OffsetRange[];
  needsFullBackup: boolean;
  /** Why the work on the partition did not finish. */
  failure: string | null;
}

/** Returns the partitions of the named topics, or of all topics if none is named. */
export async function findRepairs(cluster: Cluster, names: readonly string[]): Promise<PartitionRepair[]> {
  for (const name of names) await findPartitions(cluster, name);
  const { topics } = await withRetries(() => cluster.describe(names.length === 0 ? null : [...new Set(names)]));
  const repairs = topics.flatMap(({ name, topicId, partitions }) =>
    partitions.map(({ partitionIndex: partition, leaderId }): PartitionRepair => {
      const failure = leaderId < 0 ? OFFLINE : null;
      return {
        topic: name!,
        topicId,
        partition,
        repaired: [],
        lost: [],
        recorded: [],
        needsFullBackup: false,
        failure,
      };
    }),
  );
  return repairs.sort(comparePartitions);
}

/** Checks the whole backup of each online partition, and repairs what can be repaired unless this is a dry run. */
export function checkPartitions(
  cluster: Cluster,
  repairs: readonly PartitionRepair[],
  run: Omit<Request, "gaps">,
): Promise<void> {
  const online = repairs.filter(({ failure }) => failure === null);
  return forEachPartition(online, (repair, report) => repairRanges(cluster, repair, { ...run, gaps: [] }, report));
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
): Promise<void> {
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
