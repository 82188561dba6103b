import { unlinkSync } from "node:fs";
import { kafkaBatchFraming } from "@chronik/broker";
import { type MetaProperties, rebuildLogs, storedPartitions } from "@chronik/broker/internal";
import type { Output } from "@chronik/cli";
import { counted, existingDirectory } from "@chronik/common";
import { inspectWal, type StoredWal } from "@chronik/wal/inspect";
import {
  CONFIRMED_END_FILE,
  hasJournalFile,
  JOURNAL_END_FILE,
  recordedJournalEnd,
  setAside,
} from "@chronik/wal/internal";
import { nodeClock } from "@chronik/wal/internal/node";
import { nodeDisk } from "@chronik/wal/node";
import { isMoveInterrupted, journalError, linkTarget } from "../../data-dir/journal-dir.ts";
import {
  beginReset,
  interruptedResetError,
  journalPathOf,
  PairingError,
  unpair,
} from "../../data-dir/journal-pairing.ts";
import { lockOutEarlierReleases } from "./log-repair.ts";
import { flushBeforeChange, openAndClose, RepairRejectedError } from "./repaired-log.ts";
import { lockDirectory, requireMeta } from "./stopped-node.ts";

export interface JournalResetFlags {
  readonly yes?: true;
  readonly acceptLoss?: true;
}

const PLAN: readonly string[] = [
  "Each log is rebuilt from its segments and from the intact parts of the journal. It is quarantined if it has a gap.",
  "Records that only the journal had are lost: those of the last second before a crash, or more after a power failure.",
  "They are fetched from another in-sync replica, if there is one.",
  "Records that were deleted within the last minute may return, and transactions may be incomplete.",
];

/**
 * `chronik journal reset`: lets a stopped node start without its journal. Returns the exit code.
 *
 * @throws UsageError, RepairRejectedError, CorruptionError, or the file system's error.
 */
export async function resetJournal(argument: string, flags: JournalResetFlags, output: Output): Promise<number> {
  const directory = existingDirectory(argument);
  const meta = requireMeta(directory);
  const lock = await lockDirectory(directory, RepairRejectedError, "stop the node, or wait for the command to end");
  try {
    if (isMoveInterrupted(directory)) throw journalError(directory);
    const damage = damageOf(directory);
    const isReadable = damage === null && hasJournalFile(nodeDisk.list(journalPathOf(directory)));
    const problem = journalError(directory);
    if (isReadable && problem === null) {
      output.line(`The journal of ${directory} is intact: there is nothing to reset.`);
      return 0;
    }
    const recorded = recordedJournalEnd(nodeDisk, directory);
    if (problem === null && recorded !== null && Number.isNaN(recorded.end + recorded.confirmed)) {
      const file = Number.isNaN(recorded.end)
        ? `${directory}/${JOURNAL_END_FILE}`
        : `${journalPathOf(directory)}/${CONFIRMED_END_FILE}`;
      throw new RepairRejectedError(`nothing was changed, because the journal may be intact: first delete ${file}`);
    }
    const expected = replicasOf(directory, meta);
    const isResumed = interruptedResetError(directory) !== null;
    const replicatedCount = expected.filter(({ isReplicated }) => isReplicated).length;
    const risk = replicatedCount === 0 || flags.acceptLoss || isResumed ? null : riskOf(replicatedCount);
    if (flags.yes && risk !== null) throw new RepairRejectedError(`nothing was changed. ${risk}`);
    const reason = problem instanceof PairingError ? problem.problem : (problem ?? damage)?.message;
    if (reason !== undefined) output.line(`Problem: ${reason}.`);
    if (recorded !== null && !isResumed) {
      output.line("If the current journal and data directory are intact elsewhere, use them. That loses nothing.");
    } else if (problem === null) {
      output.line("Without journal.dir, a node needs no reset: start it, and it rebuilds its logs.");
    }
    for (const line of PLAN) output.line(line);
    if (!flags.yes) {
      if (risk !== null) output.line(`${risk}.`);
      if (isReadable && !isResumed) {
        output.line(
          "The journal is readable. If you are sure that it is this node's current one, and that only journal.id or " +
            "journal/owner is corrupt, delete both files instead and start the node. That loses nothing.",
        );
      }
      output.line("Dry run: nothing was changed. Add --yes to give up the journal.");
      return 0;
    }
    await giveUpJournal(directory, { isOwn: problem === null || isResumed, expected }, output);
    return 0;
  } finally {
    await lock.release();
  }
}

/** @param journal `isOwn`: whether it belongs to this data directory, so that its intact records can be used. */
async function giveUpJournal(
  directory: string,
  { isOwn, expected }: { readonly isOwn: boolean; readonly expected: ReturnType<typeof storedPartitions> },
  output: Output,
): Promise<void> {
  flushBeforeChange(output);
  const attempt = Date.now();
  // Before the reset begins, because a second run can no longer tell whose journal it is. The target of a link is not
  // touched, because it may be the journal of another node.
  if (!isOwn && linkTarget(directory) !== null) unlinkSync(journalPathOf(directory));
  setAside(nodeDisk, {
    directory,
    names: ["journal.moving", ...(isOwn ? [] : ["journal"])],
    suffix: `damaged-${attempt}`,
  });
  beginReset(directory);
  await lockOutEarlierReleases(directory);
  const ports = { disk: nodeDisk, clock: nodeClock };
  const { logs, aside } = rebuildLogs({ ...ports, dataDir: directory, expected, attempt, keepsDirectoryId: true });
  await openAndClose(directory);
  unpair(directory);
  for (const { topic, partition, fault, logStartOffset, logEndOffset } of logs) {
    const name = `${topic}-${partition}`;
    if (fault !== null) output.line(`${name} is quarantined: ${fault.reason}`);
    else if (logEndOffset > logStartOffset)
      output.line(`${name} has offsets ${logStartOffset} to ${logEndOffset - 1}.`);
  }
  for (const path of aside) output.line(`Kept ${path}; delete it when you no longer need it.`);
  output.line("Done. The data directory has a new journal. Start the node without journal.dir, or with an empty one.");
}

/** @throws RepairRejectedError after an I/O error, which does not prove that the journal is lost. */
function damageOf(directory: string): StoredWal["damage"] {
  try {
    return inspectWal(nodeDisk, directory, kafkaBatchFraming).damage;
  } catch (cause) {
    if (!(cause instanceof Error && "syscall" in cause)) throw cause;
    throw new RepairRejectedError(
      `nothing was changed, because the journal or the checkpoint of ${directory} cannot be read: ${cause.message}. ` +
        `If the journal's device has failed, unmount it or rename ${journalPathOf(directory)}, and repeat the command`,
      { cause },
    );
  }
}

/** @throws RepairRejectedError unless the metadata log is intact. */
function replicasOf(directory: string, meta: MetaProperties): ReturnType<typeof storedPartitions> {
  try {
    return storedPartitions(nodeDisk, directory, meta);
  } catch (cause) {
    if (!(cause instanceof Error) || "syscall" in cause) throw cause;
    throw new RepairRejectedError(
      `nothing was changed, because a reset cannot use the metadata log of ${directory}: ${cause.message}. If other ` +
        "nodes have the data, replace the data directory with an empty one; on a single node, first run this command " +
        "with --raft, or restore a backup",
      { cause },
    );
  }
}

/** The stored ISR cannot rule this out, because the journals of its other members may be lost too. */
function riskOf(replicatedCount: number): string {
  return (
    `Other nodes have replicas of ${counted(replicatedCount, "partition")} of this node. If no other replica is in ` +
    "sync, the reset log leads, and they truncate their logs to match it. To keep their records, replace this data " +
    "directory with an empty one instead. To reset anyway, add --accept-loss"
  );
}
