import { kafkaBatchFraming, storedReplicas } from "@chronik/broker";
import {
  type CutPlan,
  cutLog,
  inspectWal,
  keepCutOff,
  planCut,
  type StoredLog,
  Wal,
  type WalError,
} from "@chronik/wal";
import { nodeClock } from "../../adapters/node-clock.ts";
import { nodeDisk } from "../../adapters/node-disk.ts";
import { nodeTimers } from "../../adapters/node-timers.ts";
import { FolderLock } from "../../data-folder/folder-lock.ts";
import { META_FILE, readMetaProperties } from "../../data-folder/meta-properties.ts";
import { ServerError } from "../../error.ts";
import { existingFolder, findLogs } from "./folders.ts";
import { listRetained, restoreLog } from "./log-restore.ts";
import type { Output } from "./output.ts";
import { UsageError } from "./usage-error.ts";

export interface LogRepairFlags {
  /** `<topic>-<partition>`. */
  readonly partition: string;
  /** The log shall end there at most. */
  readonly to?: number;
  readonly yes?: true;
  /** Cut, even where other replicas may lose the same records by it. */
  readonly acceptLoss?: true;
  readonly json?: true;
}

/** What was done, or would be with `--yes`. */
type Result = "sound" | "wouldCut" | "cut" | "wouldQuarantine" | "quarantined" | "wouldRestore" | "restored";

const NO_WORDS: Output = { line() {}, json() {} };

/** Why the partition is not repaired; a sentence that says what to do instead. */
export class RepairRefused extends Error {
  override readonly name = "RepairRefused";
  readonly code = "REPAIR_REFUSED";
}

/**
 * `chronik log repair`: cuts a damaged log of a node that is stopped, so that it ends before the first damage, and then
 * extends it from its retained copies. Without `yes` it only says what it would do. Returns the exit code.
 *
 * @throws UsageError, RepairRefused; the disk's error.
 */
export async function repairLog(argument: string, flags: LogRepairFlags, output: Output): Promise<number> {
  const folder = existingFolder(argument);
  const meta = readMetaProperties(folder);
  if (meta === null) throw new UsageError(`${folder} is no data folder: it has no ${META_FILE}`);
  const lock = await lockFolder(folder);
  try {
    const log = findLog(folder, flags.partition);
    const plan = planCut({ disk: nodeDisk, framing: kafkaBatchFraming }, log, flags.to);
    const result = await carryOut(folder, { nodeId: meta.nodeId, plan }, flags, flags.json ? NO_WORDS : output);
    if (flags.json) output.json(repairObject(flags.partition, result, plan));
    return 0;
  } finally {
    await lock.release();
  }
}

function repairObject(partition: string, result: Result, plan: CutPlan): object {
  const { log, place, lost, lostOffsets, isEndLost } = plan;
  const lostBytes = lost.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const { logStartOffset, logEndOffset } = log;
  return {
    partition,
    result,
    logStartOffset,
    logEndOffset,
    cutOffset: place.offset,
    lostOffsets,
    lostBytes,
    isEndLost,
  };
}

async function carryOut(
  folder: string,
  { nodeId, plan }: { nodeId: number; plan: CutPlan },
  flags: LogRepairFlags,
  output: Output,
): Promise<Result> {
  const restores = flags.to === undefined && listRetained(folder, plan.log, output);
  const restore = () => openAndClose(folder, (wal) => restoreLog(wal, plan.log, output));
  if (isSound(plan, flags) && restores) {
    if (flags.yes) await restore();
    else output.line("Nothing was changed. With --yes the intact batches that continue the log are appended to it.");
    return flags.yes ? "restored" : "wouldRestore";
  }
  if (isSound(plan, flags)) {
    output.line(`${flags.partition} is sound and in service: there is nothing to repair`);
    return "sound";
  }
  tellPlan(plan, flags, output);
  const leaders = possibleLeaders(folder, nodeId, plan, output);
  if (leaders.includes(nodeId) && !(flags.yes && flags.acceptLoss)) {
    return leaveToOthers(folder, { nodeId, leaders, plan }, flags, output);
  }
  if (!flags.yes) {
    output.line("Nothing was changed. With --yes the log is cut.");
    return "wouldCut";
  }
  await execute(folder, flags, output);
  if (restores) await restore();
  return "cut";
}

async function lockFolder(folder: string): Promise<FolderLock> {
  try {
    return await FolderLock.acquire(folder);
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    throw new RepairRefused(
      `a node runs in ${folder}, and only the log of one that is stopped can be repaired; stop it`,
      {
        cause: error,
      },
    );
  }
}

function findLog(folder: string, name: string): StoredLog {
  const { logs, wal } = findLogs(folder, name);
  if (wal?.damage) {
    const { message } = wal.damage;
    throw new RepairRefused(`${message}. No node starts with that, and no log of it can be repaired`);
  }
  const stored = logs[0]?.stored;
  if (!stored) throw new RepairRefused(`the folder of ${name} belongs to no partition of this node; no start reads it`);
  return stored;
}

function isSound({ log, lost, lostOffsets, findings }: CutPlan, { to }: LogRepairFlags): boolean {
  if (log.fault !== null || findings.some(({ severity }) => severity === "damage")) return false;
  // Of a node that was killed the journal holds what is not in the segments, and the next start writes it there.
  if (log.journaled && to === undefined) return true;
  return lostOffsets === 0 && (lost.length === 0 || log.journaled);
}

/** The replicas in the ISR or the ELR, as far as this folder says; nobody where this node has the only one, or nothing would be lost. */
function possibleLeaders(
  folder: string,
  nodeId: number,
  { log, lostOffsets, isEndLost }: CutPlan,
  output: Output,
): readonly number[] {
  if (lostOffsets === 0 && !isEndLost) return [];
  const known = storedReplicas(nodeDisk, folder, log);
  const others = known?.replicas.filter((replica) => replica !== nodeId) ?? [];
  if (others.length === 0 || !known) return [];
  output.line(
    `  Replicas are on nodes ${others.join(", ")}, too: this one fetches what it lacks from the leader when it starts.`,
  );
  return known.mayLead;
}

/**
 * A replica that lacks what was acknowledged must not lead: the others would cut their logs to match. So it is not cut while it may be in the ISR or in the
 * ELR. Its node learns of the damage instead, where it has not met it yet, and gives the log up to the others with its next start.
 *
 * @throws RepairRefused where that is all that can be done here.
 */
async function leaveToOthers(
  folder: string,
  { nodeId, leaders, plan }: { nodeId: number; leaders: readonly number[]; plan: CutPlan },
  flags: LogRepairFlags,
  output: Output,
): Promise<Result> {
  const { topic, partition, fault } = plan.log;
  const name = `${topic}-${partition}`;
  const others = leaders.filter((replica) => replica !== nodeId).join(", ");
  if (others === "") {
    throw new RepairRefused(
      `as far as this folder says, node ${nodeId} alone is in the ISR of ${name}, and stays there: the other replicas may lack records, and would cut their logs to match this one. ` +
        "To continue with the longest intact log, start this node as it is, and run kafka-leader-election --election-type unclean " +
        `--topic ${topic} --partition ${partition}; to go on with what is left here, cut with --yes --accept-loss`,
    );
  }
  const way = `start it while one of the nodes ${others} runs: that one leads, and fills this log again`;
  if (fault !== null) {
    throw new RepairRefused(
      `as far as this folder says, node ${nodeId} may be in the ISR of ${name}, or in its ELR: were it to lead with a log that is cut, ` +
        `the others would cut theirs, and lose what they still hold. There is no need to cut: ${way}. ` +
        "Where they are gone for good, cut with --yes --accept-loss",
    );
  }
  if (!flags.yes) {
    output.line(
      "Nothing was changed. With --yes the log is put into quarantine, and not cut: other replicas may have it all.",
    );
    return "wouldQuarantine";
  }
  await openAndClose(folder, (wal) => meetDamage(wal, plan));
  if (findLog(folder, flags.partition).fault === null) throw new Error(`${name} could not be put into quarantine`);
  output.line(`${name} is in quarantine now. Nothing was cut, and node ${nodeId} knows of the damage: ${way}.`);
  return "quarantined";
}

/** A log that is read where it is damaged goes into quarantine, and stays there over restarts. */
function meetDamage(wal: Wal, { log, place }: CutPlan): void {
  try {
    wal.partition(log)?.read({ offset: place.offset, bytesMax: 1 });
  } catch {
    // That is the damage. Whether it was noted is looked at afterwards.
  }
}

function tellPlan(
  { log, place, lost, lostOffsets, lostIntactBatches, isEndLost, findings }: CutPlan,
  flags: LogRepairFlags,
  output: Output,
): void {
  const { logStartOffset, logEndOffset } = log;
  const offsets = logEndOffset > logStartOffset ? `offsets ${logStartOffset} to ${logEndOffset - 1}` : "no offsets";
  output.line(`${flags.partition}: ${offsets}`);
  if (log.fault) {
    const { place: at, reason } = log.fault;
    output.line(`  in quarantine, because byte ${at.position} of ${at.file} was found damaged: ${reason}`);
  }
  for (const { severity, file, position, reason } of findings) {
    if (severity === "damage") output.line(`  damaged: byte ${position} of ${file}: ${reason}`);
  }
  if (isEndLost) {
    output.line(
      `  LOST: all offsets from ${log.logEndOffset} on. A start found them damaged, and kept their segments in a folder that ends with -stray.`,
    );
  }
  if (lostOffsets === 0) {
    const what = isEndLost ? "What is left is undamaged" : "All of it is undamaged now";
    output.line(`  ${what}; the quarantine would be lifted, and nothing cut.`);
    return;
  }
  const start = Math.min(log.logStartOffset, place.offset);
  const left = place.offset > start ? `offsets ${start} to ${place.offset - 1} would be left` : "nothing would be left";
  output.line(`  The log would be cut at offset ${place.offset}: ${left}.`);
  const bytes = lost.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  output.line(
    `  LOST: ${lostOffsets} offsets (${place.offset} to ${log.logEndOffset - 1}), ${bytes} bytes, ${lostIntactBatches} undamaged batches among them.`,
  );
  if (log.journaled) {
    output.line(
      "  The node was not stopped in order: what only the journal holds counts as lost here. Start and stop it first.",
    );
  }
  output.line("  A log has no gaps: what follows on damage goes with it. The bytes are kept in the folder damaged.");
}

/** Brings the log to rest, cuts it, and lets recovery bring its files in line. */
async function execute(folder: string, flags: LogRepairFlags, output: Output): Promise<void> {
  await openAndClose(folder);
  const log = findLog(folder, flags.partition);
  const plan = planCut({ disk: nodeDisk, framing: kafkaBatchFraming }, log, flags.to);
  const init = { disk: nodeDisk, folder, framing: kafkaBatchFraming };
  for (const file of keepCutOff(init, plan)) output.line(`kept: ${file}`);
  cutLog(init, plan);
  await openAndClose(folder);
  const after = inspectWal(nodeDisk, folder, kafkaBatchFraming).logs.find(({ folder: own }) => own === log.folder);
  if (after?.fault !== null || after.logEndOffset !== plan.place.offset) {
    throw new Error(`${flags.partition} is not what it should be after the repair; verify it before a node starts`);
  }
  output.line(`${flags.partition} ends at offset ${plan.place.offset} now, and is in service with the next start.`);
}

/** What a start and a clean stop of a node do to its logs: afterwards the journal holds nothing that the checkpoint does not. */
function openAndClose(folder: string, meanwhile: (wal: Wal) => void | Promise<void> = () => {}): Promise<void> {
  return new Promise((resolve, reject) => {
    const wal = Wal.open({
      disk: nodeDisk,
      folder,
      framing: kafkaBatchFraming,
      timers: nodeTimers,
      wallClock: nodeClock,
      defer: (callback) => nodeTimers.defer(callback),
      onFailure: (error: WalError) => reject(error),
    });
    const close = (settle: () => void) => wal.close((error) => (error ? reject(error) : settle()));
    Promise.resolve(meanwhile(wal)).then(
      () => close(resolve),
      (error: unknown) => close(() => reject(error)),
    );
  });
}
