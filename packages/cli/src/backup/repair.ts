import { randomUUID } from "node:crypto";
import { type OffsetRange, timeText } from "@chronik/backup";
import { parseStoreUrl } from "@chronik/backup/node";
import { type Cluster, keyOf } from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import { LOST_BACKUPS_MAX } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm, type Terminal } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type JsonFlag, type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { BackupFailure, storePoint } from "./backup-request.ts";
import { checkPartitions, findRepairs, type PartitionRepair, recordGaps, withoutRemoved } from "./repair-partitions.ts";
import { CheckpointFile } from "./verify-checkpoint.ts";

const NAMES_MAX = 5;
const BEFORE_GAPS =
  "Before you record lost offsets as gaps, check remote.storage.url on every node, and put the objects back if you " +
  "have a copy, such as an earlier version in the bucket. Consumers skip a gap, and it cannot be undone.";
const AFTER_GAPS = "check chronik status, and acknowledge the gaps with chronik partitions acknowledge-loss";

export interface RepairFlags extends ConfirmFlags, JsonFlag {
  readonly topic: readonly string[];
  readonly giveUp?: readonly string[];
  readonly startOver?: true;
}

/** `chronik backup repair`. The leaders do the work, and keep its results if the command is interrupted. */
export function repairBackup(flags: CommandFlags & RepairFlags, output: Output): Promise<number> {
  return withCluster(flags, (cluster) => repairCluster(cluster, flags, output));
}

/**
 * Checks the partitions under the id of an interrupted run, if there is one, so that the leaders need not start over.
 */
async function checkResumably(
  cluster: Cluster,
  repairs: readonly PartitionRepair[],
  flags: RepairFlags,
  lostBackups: readonly string[],
): Promise<PartitionRepair[]> {
  const dryRun = flags.dryRun === true;
  const file = new CheckpointFile("repair", { dryRun, topicIds: [...new Set(repairs.map(({ topicId }) => topicId))] });
  const interrupted = flags.startOver ? undefined : file.load()?.point;
  const id = interrupted ?? randomUUID();
  if (interrupted === undefined) file.save({ point: id, progress: new Map() });
  else note("resuming an interrupted repair; to read everything again, add --start-over");
  const checked = await checkPartitions(cluster, repairs, { id, dryRun, lostBackups });
  file.remove();
  return checked;
}

/** Resolves to the exit code, which is 0 only if nothing is left damaged or unchecked. */
export async function repairCluster(
  cluster: Cluster,
  flags: RepairFlags,
  output: Output,
  terminal?: Terminal,
): Promise<number> {
  const dryRun = flags.dryRun === true;
  const lostBackups = lostBackupsOf(flags);
  const partitions = await findRepairs(cluster, flags.topic);
  const checked = await checkResumably(cluster, partitions, flags, lostBackups);
  const found = findingLines(checked, dryRun);
  const lost = lostOffsets(checked);
  const asks = lost > 0 && !dryRun;
  for (const line of lost > 0 ? [...found, BEFORE_GAPS] : found) {
    if (!flags.json) output.line(line);
    else if (asks && !flags.yes) note(line);
  }
  output.flush?.();
  const question = `Record ${counted(lost, "lost offset")} as gaps, which consumers skip?`;
  // The repairs still need a restore point if the user declines.
  const refusal = asks ? await refusalOf(confirm(question, flags, terminal && { terminal })) : null;
  if (asks && refusal === null) await recordGaps(cluster, checked, lostBackups);
  const repairs = await withoutRemoved(cluster, checked);
  const point = dryRun ? null : await storeRepairs(cluster, repairs);
  const time = typeof point === "number" ? timeText(point) : null;
  const pointFailure = point instanceof BackupFailure ? point.message : null;
  const isLeft = ({ failure, lost, repaired, needsFullBackup }: PartitionRepair) =>
    failure !== null || lost.length > 0 || (time === null && (repaired.length > 0 || needsFullBackup));
  const left = repairs.filter(isLeft).length;
  const intact = left === 0 && pointFailure === null;
  const printed = new Set(found);
  const lines = findingLines(repairs, dryRun).filter((line) => !printed.has(line));
  if (time !== null) lines.push(`stored the restore point of ${time}`);
  if (pointFailure !== null) lines.push(`cannot store a restore point: ${pointFailure}`);
  const all = counted(repairs.length, "partition");
  if (left > 0) lines.push(`the backup is DAMAGED or unchecked in ${left} of ${all}`);
  // In a deleted topic, a gap opens no loss that could be acknowledged.
  if (repairs.some(({ recorded, isDeleted }) => recorded.length > 0 && !isDeleted)) lines.push(AFTER_GAPS);
  if (intact) lines.push(`the backup of ${all} has no damage left`);
  if (dryRun) lines.push(DRY_RUN);
  const findings = repairs.filter((repair) => findingLines([repair], dryRun).length > 0);
  printOutcome(output, flags, lines, { intact, dryRun, time, pointFailure, partitions: repairs.length, findings });
  if (refusal instanceof UsageError) throw refusal;
  return intact ? 0 : 1;
}

/** @throws UsageError if `--give-up` has anything but the URLs of backups. */
function lostBackupsOf({ giveUp = [] }: RepairFlags): string[] {
  if (giveUp.length > LOST_BACKUPS_MAX) throw new UsageError(`--give-up accepts at most ${LOST_BACKUPS_MAX} URLs`);
  return giveUp.map((url) => {
    const location = parseStoreUrl(url);
    if ("problem" in location) throw new UsageError(`--give-up ${location.problem}`);
    return location.url;
  });
}

/** Returns why a change is not confirmed, or null if it is. */
async function refusalOf(confirmation: Promise<void>): Promise<Error | null> {
  try {
    await confirmation;
    return null;
  } catch (error) {
    if (error instanceof UsageError || (error as { code?: unknown }).code === "CANCELED") return error as Error;
    throw error;
  }
}

/** Returns the time of the new restore point, or why there is none. */
async function storeRepairs(cluster: Cluster, repairs: readonly PartitionRepair[]): Promise<number | BackupFailure> {
  const store = (full: boolean) =>
    storePoint(cluster, { full }).catch((error: unknown) => {
      if (error instanceof BackupFailure) return error;
      throw error;
    });
  const full = repairs.some(({ needsFullBackup }) => needsFullBackup);
  const result = await store(full);
  const isLatestLost = result instanceof BackupFailure && result.message.startsWith("the latest restore point is lost");
  return isLatestLost && !full ? store(true) : result;
}

function lostOffsets(repairs: readonly PartitionRepair[]): number {
  return repairs.flatMap(({ lost }) => lost).reduce((sum, range) => sum + range.endOffset - range.firstOffset, 0);
}

function findingLines(repairs: readonly PartitionRepair[], dryRun: boolean): string[] {
  const verb = dryRun ? "would repair" : "repaired";
  const lines = repairs.flatMap((repair) =>
    [
      ...repair.repaired.map((range) => `${verb} ${offsetsText(range)} from ${range.source}`),
      ...(repair.needsFullBackup ? ["recent data is damaged, and needs a full upload from the nodes"] : []),
      ...repair.lost.map((range) => `LOST ${offsetsText(range)}: ${range.reason}`),
      ...repair.recorded.map((range) => `recorded ${offsetsText(range)} as a gap`),
    ].map((line) => `${keyOf(repair)}${repair.isDeleted ? " (deleted)" : ""}: ${line}`),
  );
  const failed = repairs.filter(({ failure }) => failure !== null);
  for (const [failure, group] of Map.groupBy(failed, (repair) => repair.failure)) {
    const more = group.length > NAMES_MAX ? ` and ${group.length - NAMES_MAX} more` : "";
    lines.push(`cannot check ${group.slice(0, NAMES_MAX).map(keyOf).join(", ")}${more}: ${failure}`);
  }
  return lines;
}

function offsetsText({ firstOffset, endOffset }: OffsetRange): string {
  return endOffset - firstOffset === 1 ? `offset ${firstOffset}` : `offsets ${firstOffset} to ${endOffset - 1}`;
}
