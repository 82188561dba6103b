/**
 * `chronik log repair`. Truncating is safe only if this replica cannot become leader, since followers would truncate to
 * match it. If it may be in the ISR or ELR, the log is quarantined instead, so that another replica takes over and
 * refills it. Truncated bytes are kept in the `damaged` directory.
 */

import { kafkaBatchFraming } from "@chronik/broker";
import { DirectoryFormat } from "@chronik/broker/internal";
import { storedReplicas } from "@chronik/broker/recovery";
import type { Output } from "@chronik/cli";
import { counted, existingDirectory } from "@chronik/common";
import type { Wal } from "@chronik/wal";
import { inspectWal } from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { backUpTruncatedData, planTruncation, type TruncationPlan, truncateLog } from "@chronik/wal/repair";
import type { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { lockJournal } from "../../data-dir/journal-dir.ts";
import { dropCorrupt, INTERNAL_RISKS } from "./log-drop.ts";
import { listRetained, restoreLog } from "./log-restore.ts";
import { findTruncatedTransactions, printTransactions, saveResults } from "./log-transactions.ts";
import { findLog, flushBeforeChange, openAndClose, RepairRejectedError } from "./repaired-log.ts";
import { lockDirectory, requireMeta } from "./stopped-node.ts";

export interface LogRepairFlags {
  /** `<topic>-<partition>`. */
  readonly partition: string;
  /** Upper bound for the log end offset after the repair. */
  readonly to?: number;
  /** Remove only the corrupt batches, instead of truncating. */
  readonly dropCorrupt?: true;
  readonly yes?: true;
  /** Truncate even if other replicas may lose the same records as a result. */
  readonly acceptLoss?: true;
  readonly json?: true;
}

/** What was done, or would be done with `--yes`. */
type Result = "sound" | "wouldCut" | "cut" | "wouldQuarantine" | "quarantined" | "wouldRestore" | "restored";

const SILENT: Output = { line() {}, json() {} };

/**
 * Truncates a stopped node's log at its first corruption, then extends it from any retained copies. Without `--yes`,
 * only prints the plan. Returns the exit code.
 *
 * @throws UsageError, RepairRejectedError, or the file system's error.
 */
export async function repairLog(argument: string, flags: LogRepairFlags, output: Output): Promise<number> {
  const directory = existingDirectory(argument);
  const meta = requireMeta(directory);
  const lock = await lockDirectory(directory, RepairRejectedError, "stop the node, or wait for the command to end");
  let journalLock: DirectoryLock | null = null;
  try {
    journalLock = await lockJournal(directory);
    if (flags.dropCorrupt) {
      const text = flags.json ? SILENT : output;
      const truncate = () => execute(directory, flags, text);
      const report = await dropCorrupt({ directory, nodeId: meta.nodeId }, flags, text, truncate);
      if (flags.json) output.json(report);
      return 0;
    }
    const found = findLog(directory, flags.partition);
    // Until recovery, a plan counts the records after the checkpoint as lost.
    const recovers = flags.yes && found.journaled;
    if (recovers) await openAndClose(directory);
    const log = recovers ? findLog(directory, flags.partition) : found;
    const planUpTo = (to?: number) => planTruncation({ disk: nodeDisk, framing: kafkaBatchFraming }, log, to);
    const atCorruption = planUpTo();
    rejectDeletedCorruption(atCorruption, flags);
    const plan = flags.to === undefined ? atCorruption : planUpTo(flags.to);
    const result = await runRepair(
      directory,
      { nodeId: meta.nodeId, plan, atCorruption, wasQuarantined: found.fault !== null },
      flags,
      flags.json ? SILENT : output,
    );
    if (flags.json) output.json(repairObject(flags.partition, result, plan));
    return 0;
  } finally {
    await journalLock?.release();
    await lock.release();
  }
}

function repairObject(partition: string, result: Result, plan: TruncationPlan): object {
  // The plan counts records that only the journal has as lost, although recovery restores them.
  const intact = { place: { offset: plan.log.logEndOffset }, lost: [] };
  const { log, place, lost, isEndLost } = result === "sound" ? { ...plan, ...intact } : plan;
  const lostBytes = lost.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const { logStartOffset, logEndOffset } = log;
  return {
    partition,
    result,
    logStartOffset,
    logEndOffset,
    truncateOffset: place.offset,
    lostOffsets: logEndOffset - Math.max(place.offset, logStartOffset),
    lostBytes,
    isEndLost,
    ...(log.journaled && result !== "sound" && { isEstimate: true }),
  };
}

interface Repair {
  readonly nodeId: number;
  readonly plan: TruncationPlan;
  /** The plan without `--to`. */
  readonly atCorruption: TruncationPlan;
  /** Before the command started. Its own crash recovery can quarantine the log. */
  readonly wasQuarantined: boolean;
}

async function runRepair(
  directory: string,
  { nodeId, plan, atCorruption, wasQuarantined }: Repair,
  flags: LogRepairFlags,
  output: Output,
): Promise<Result> {
  const restores = flags.to === undefined && listRetained(directory, plan.log, output);
  const restore = () => openAndClose(directory, (wal) => restoreLog(wal, plan.log, output));
  if (isIntact(plan, flags) && restores) {
    if (flags.yes) await restore();
    else output.line("Dry run: nothing was changed. Add --yes to append the intact batches that continue the log.");
    return flags.yes ? "restored" : "wouldRestore";
  }
  if (isIntact(plan, flags)) {
    output.line(`${flags.partition} is intact and in service: there is nothing to repair`);
    return "sound";
  }
  printPlan(plan, flags, output);
  if (!flags.yes) printTransactions(await findTruncatedTransactions(directory, plan), output);
  const leaders = possibleLeaders(directory, nodeId, plan, output);
  if (leaders.includes(nodeId) && !flags.acceptLoss) {
    return quarantineInstead(directory, { nodeId, leaders, plan: atCorruption, wasQuarantined }, flags, output);
  }
  if (!flags.yes) {
    output.line("Dry run: nothing was changed. Add --yes to truncate the log.");
    return "wouldCut";
  }
  await execute(directory, flags, output);
  if (restores) await restore();
  return "cut";
}

function isCorrupt({ findings }: TruncationPlan): boolean {
  return findings.some(({ severity }) => severity === "damage");
}

function isIntact(plan: TruncationPlan, { to }: LogRepairFlags): boolean {
  const { log, lost, lostOffsets } = plan;
  if (log.fault !== null || isCorrupt(plan)) return false;
  // After a kill, the journal has records that the segments lack. Recovery writes them at the next start.
  if (log.journaled && to === undefined) return true;
  return lostOffsets === 0 && (lost.length === 0 || log.journaled);
}

/** @throws RepairRejectedError if corruption among deleted records would empty the log. */
function rejectDeletedCorruption(plan: TruncationPlan, flags: LogRepairFlags): void {
  const { log, place } = plan;
  const hasRecords = log.logEndOffset > log.logStartOffset;
  if (!isCorrupt(plan) || place.offset >= log.logStartOffset || !hasRecords) return;
  if (flags.acceptLoss || (flags.to !== undefined && flags.to <= log.logStartOffset)) return;
  throw new RepairRejectedError(
    `the first corruption of ${flags.partition} is at offset ${place.offset}, which was already deleted, so ` +
      `truncating there would remove all of offsets ${log.logStartOffset} to ${log.logEndOffset - 1}. To remove ` +
      `only the corrupt batches, add --drop-corrupt; to empty the log, add --to ${log.logStartOffset}`,
  );
}

/**
 * Returns the ISR and ELR as stored in this data directory. Empty if this is the only replica or nothing would be lost.
 */
function possibleLeaders(
  directory: string,
  nodeId: number,
  { log, lostOffsets, isEndLost }: TruncationPlan,
  output: Output,
): readonly number[] {
  if (lostOffsets === 0 && !isEndLost) return [];
  const known = storedReplicas(nodeDisk, directory, log);
  const others = known?.replicas.filter((replica) => replica !== nodeId) ?? [];
  if (others.length === 0 || !known) return [];
  if (known.mayLead.some((replica) => replica !== nodeId)) {
    const have =
      others.length === 1 ? `Node ${others[0]} also has a replica` : `Nodes ${others.join(", ")} also have replicas`;
    output.line(
      `  ${have}: when this node starts, it fetches the missing records that the leader has. A leader whose log was ` +
        "repaired, or whose journal was reset, may lack them too.",
    );
  }
  return known.mayLead;
}

/**
 * A replica that lacks acknowledged records must not lead, because the followers would truncate to match it. So a
 * replica that may be in the ISR or ELR is not truncated. It is quarantined instead, which makes the node hand the
 * partition over at its next start.
 *
 * @throws RepairRejectedError if quarantining cannot help or has already happened.
 */
async function quarantineInstead(
  directory: string,
  { nodeId, leaders, plan, wasQuarantined }: Omit<Repair, "atCorruption"> & { leaders: readonly number[] },
  flags: LogRepairFlags,
  output: Output,
): Promise<Result> {
  const { topic, partition } = plan.log;
  const name = `${topic}-${partition}`;
  const others = leaders.filter((replica) => replica !== nodeId);
  if (others.length === 0) {
    throw new RepairRejectedError(
      `according to this data directory, node ${nodeId} is the only member of the ISR of ${name} and will ` +
        "remain so: the other replicas may lack records, and would truncate their logs to match this one. " +
        (isCorrupt(plan) && !plan.isEndLost ? "To lose only the corrupt batches, add --drop-corrupt. " : "") +
        "To continue with the longest intact log, start this " +
        `node as it is and run chronik partitions elect ${topic} ${partition} --unclean; ` +
        "to continue with what is left here, truncate with --yes --accept-loss",
    );
  }
  const running = `${others.length > 1 ? "one of the nodes" : "node"} ${others.join(", ")}`;
  const advice = `start it while ${running} is running, which then becomes leader and refills this log with the records that it has`;
  if (wasQuarantined) {
    throw new RepairRejectedError(
      `according to this data directory, node ${nodeId} may be in the ISR of ${name} or in its ELR: if it ` +
        "became leader with a truncated log, the other replicas would truncate theirs and lose records. There is " +
        `no need to truncate: ${advice}. If the other replicas are permanently lost, truncate with --yes --accept-loss, ` +
        `start this node, and run chronik partitions elect ${topic} ${partition} --unclean`,
    );
  }
  if (flags.to !== undefined && (!isCorrupt(plan) || plan.place.offset < plan.log.logStartOffset)) {
    throw new RepairRejectedError(
      `according to this data directory, node ${nodeId} may be in the ISR of ${name} or in its ELR: if it became ` +
        "leader with a truncated log, the other replicas would lose the same records. To truncate anyway, add " +
        "--accept-loss",
    );
  }
  if (!flags.yes) {
    output.line(
      "Dry run: nothing was changed. Add --yes to quarantine the log; it is not truncated because other " +
        "replicas may be complete.",
    );
    return "wouldQuarantine";
  }
  await openAndClose(directory, (wal) => triggerQuarantine(wal, plan));
  if (findLog(directory, flags.partition).fault === null) throw new Error(`could not quarantine ${name}`);
  output.line(
    `${name} is now quarantined. Nothing was truncated, and node ${nodeId} has recorded the corruption: ${advice}.`,
  );
  return "quarantined";
}

/** Reads the corrupt offset, which quarantines the log persistently. */
function triggerQuarantine(wal: Wal, { log, place }: TruncationPlan): void {
  try {
    wal.partition(log)?.read({ offset: place.offset, bytesMax: 1 });
  } catch {
    // Expected. The caller checks that the fault was recorded.
  }
}

function printPlan(
  { log, place, lost, lostOffsets, lostIntactBatches, isEndLost, findings }: TruncationPlan,
  flags: LogRepairFlags,
  output: Output,
): void {
  const { logStartOffset, logEndOffset } = log;
  const offsets = logEndOffset > logStartOffset ? `offsets ${logStartOffset} to ${logEndOffset - 1}` : "no offsets";
  output.line(`${flags.partition}: ${offsets}`);
  if (log.fault) {
    const { place: at, reason } = log.fault;
    output.line(`  quarantined because of corruption at byte ${at.position} of ${at.file}: ${reason}`);
  }
  for (const { severity, file, position, reason } of findings) {
    if (severity === "damage") output.line(`  corrupt: byte ${position} of ${file}: ${reason}`);
  }
  if (isEndLost) {
    output.line(
      `  LOST: all offsets from ${log.logEndOffset} on. Their segments are missing, or an earlier version ` +
        "found them corrupt and moved them to a directory ending in -stray.",
    );
  }
  if (lostOffsets === 0) {
    const what = isEndLost ? "The remaining log is intact" : "The whole log is intact now";
    output.line(`  ${what}; the quarantine would be lifted and nothing truncated.`);
    return;
  }
  const firstLost = Math.max(place.offset, logStartOffset);
  const left = `${firstLost > logStartOffset ? `offsets ${logStartOffset} to ${firstLost - 1}` : "nothing"} would remain`;
  output.line(`  The log would be truncated at offset ${place.offset}: ${left}.`);
  const bytes = lost.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  if (firstLost === logEndOffset) output.line("  No record would be lost: all were already deleted.");
  else {
    output.line(
      `  LOST: ${counted(logEndOffset - firstLost, "offset")} (${firstLost} to ${logEndOffset - 1}), ${bytes} bytes, ` +
        `including ${lostIntactBatches} intact ${lostIntactBatches === 1 ? "batch" : "batches"}.`,
    );
  }
  if (log.journaled) {
    output.line(
      "  The newest records are only in the journal, as after a crash. They count as lost here, but may be intact. " +
        "Start and stop the node first for an exact result.",
    );
  }
  output.line(
    '  Everything from that offset on is removed, and new records reuse the offsets. The bytes are kept in the "damaged" ' +
      "directory.",
  );
  const risk = INTERNAL_RISKS.get(log.topic);
  if (risk !== undefined) output.line(`  ${flags.partition} is internal: ${risk}.`);
  if (flags.to === undefined && !isEndLost && (lostIntactBatches > 0 || log.journaled)) {
    output.line("  To lose only the corrupt batches, add --drop-corrupt.");
  }
}

/** Checkpoints the log, truncates it, and runs recovery again to make its files consistent. */
async function execute(directory: string, flags: LogRepairFlags, output: Output): Promise<void> {
  await openAndClose(directory);
  const log = findLog(directory, flags.partition);
  const plan = planTruncation({ disk: nodeDisk, framing: kafkaBatchFraming }, log, flags.to);
  const init = { disk: nodeDisk, directory, framing: kafkaBatchFraming };
  for (const file of backUpTruncatedData(init, plan)) output.line(`kept: ${file}`);
  if (plan.lostOffsets > 0 || plan.isEndLost) {
    await lockOutEarlierReleases(directory);
    output.line("Earlier versions reject this directory until this version has started and stopped the node once.");
  }
  const transactions = await findTruncatedTransactions(directory, plan);
  printTransactions(transactions, output);
  await saveResults(directory, plan, transactions);
  flushBeforeChange(output);
  truncateLog(init, plan);
  await openAndClose(directory);
  const after = inspectWal(nodeDisk, directory, kafkaBatchFraming).logs.find(({ folder: own }) => own === log.folder);
  if (after?.fault !== null || after.logEndOffset !== plan.place.offset) {
    throw new Error(
      `${flags.partition} is in an unexpected state after the repair; run chronik log verify before starting the node`,
    );
  }
  output.line(`${flags.partition} now ends at offset ${plan.place.offset} and returns to service at the next start.`);
}

/** Earlier releases ignore the truncation mark, so their share groups would skip the records that reuse the offsets. */
export function lockOutEarlierReleases(directory: string): Promise<void> {
  return new Promise((resolve, reject) => {
    new DirectoryFormat(nodeDisk, directory).raiseForTruncation((error) => (error ? reject(error) : resolve()));
  });
}
