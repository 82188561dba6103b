import { existsSync, renameSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import { storedNodes } from "@chronik/broker/recovery";
import type { Output } from "@chronik/cli";
import { existingDirectory } from "@chronik/common";
import { inspectWal } from "@chronik/wal/inspect";
import { forgetJournal, hasJournalFile, readCheckpoint } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import { journalError, linkTarget } from "../../data-dir/journal-dir.ts";
import { journalPathOf, unpair } from "../../data-dir/journal-pairing.ts";
import { lockOutEarlierReleases } from "./log-repair.ts";
import { flushBeforeChange, openAndClose, RepairRejectedError } from "./repaired-log.ts";
import { lockDirectory, requireMeta } from "./stopped-node.ts";

export interface JournalResetFlags {
  readonly yes?: true;
  readonly acceptLoss?: true;
}

/**
 * `chronik journal reset`: lets a stopped node start without its journal. Returns the exit code.
 *
 * @throws UsageError, RepairRejectedError, CorruptionError, or the file system's error.
 */
export async function resetJournal(argument: string, flags: JournalResetFlags, output: Output): Promise<number> {
  const directory = existingDirectory(argument);
  const { nodeId } = requireMeta(directory);
  const lock = await lockDirectory(directory, RepairRejectedError, "stop the node, or wait for the command to end");
  try {
    if (isUsable(directory)) {
      output.line(`The journal of ${directory} is intact: there is nothing to reset.`);
      return 0;
    }
    const keepsLogs = flags.acceptLoss || storedNodes(nodeDisk, directory).every((node) => node === nodeId);
    for (const line of keepsLogs ? keepingPlan(directory) : FETCHING_PLAN) output.line(line);
    if (!flags.yes) {
      output.line("Dry run: nothing was changed. Add --yes to give up the journal.");
      return 0;
    }
    flushBeforeChange(output);
    setAside(directory);
    if (keepsLogs) {
      await lockOutEarlierReleases(directory);
      forgetJournal(nodeDisk, directory);
    }
    // Until here, an interruption leaves a directory that does not start.
    unpair(directory);
    if (keepsLogs) await openAndClose(directory);
    output.line(`Done. If journal.dir is set, remove node-${nodeId} from it or change it. Then start the node.`);
    return 0;
  } finally {
    await lock.release();
  }
}

const FETCHING_PLAN: readonly string[] = [
  "The node will set its logs aside and fetch them from the other nodes.",
  "Partitions without another in-sync replica will be offline.",
  "With --accept-loss, it keeps its logs up to the last checkpoint instead, and other replicas may lose later records.",
];

function keepingPlan(directory: string): string[] {
  const { entries } = readCheckpoint(nodeDisk, directory);
  return [
    ...entries.map(({ topic, partition, logEndOffset }) => `${topic}-${partition} will end at offset ${logEndOffset}`),
    "The logs return to the last checkpoint, and those that are not listed will be empty.",
    "Later records are lost. Those that had reached a segment are moved to stray directories.",
  ];
}

function isUsable(directory: string): boolean {
  if (journalError(directory) !== null || !hasJournalFile(nodeDisk.list(journalPathOf(directory)))) return false;
  return inspectWal(nodeDisk, directory, kafkaBatchFraming).damage === null;
}

/** Does not touch the target of a link, which may be the journal of another node. */
function setAside(directory: string): void {
  if (linkTarget(directory) !== null) unlinkSync(journalPathOf(directory));
  // Recovery names its copies by sequence numbers, which start again.
  for (const path of [journalPathOf(directory), join(directory, "recovered")]) {
    if (existsSync(path)) renameSync(path, `${path}.damaged-${Date.now()}`);
  }
  nodeDisk.syncFolderNow(directory);
}
