/** `chronik log repair --drop-corrupt`: removes only the corrupt batches of a log, and keeps every other offset. */

import { kafkaBatchFraming } from "@chronik/broker";
import { DroppedBatches, type RestoredMarker } from "@chronik/broker/internal";
import { storedReplicas } from "@chronik/broker/recovery";
import type { Output } from "@chronik/cli";
import { counted } from "@chronik/common";
import type { StoredLog } from "@chronik/wal/inspect";
import { type DropPlan, dropBatches, planDrop, type Scan, storedSnapshots } from "@chronik/wal/internal";
import { nodeDisk } from "@chronik/wal/node";
import { findLog, openAndClose, RepairRejectedError } from "./repaired-log.ts";

interface DropFlags {
  readonly partition: string;
  readonly yes?: true;
  readonly acceptLoss?: true;
}

/** The JSON output. */
export interface DropReport {
  readonly partition: string;
  readonly result: "sound" | "wouldDrop" | "dropped";
  readonly logStartOffset: number;
  readonly logEndOffset: number;
  /** Both bounds are inclusive. */
  readonly lost: readonly { readonly firstOffset: number; readonly lastOffset: number }[];
  readonly lostOffsets: number;
  readonly restoredMarkers: readonly Pick<RestoredMarker, "offset" | "producerId" | "result">[];
}

/**
 * Without `--yes`, only prints what would be lost. The caller has locked the directory.
 *
 * @throws RepairRejectedError, or the file system's error.
 */
export async function dropCorrupt(
  { directory, nodeId }: { readonly directory: string; readonly nodeId: number },
  flags: DropFlags,
  output: Output,
): Promise<DropReport> {
  const name = flags.partition;
  if (flags.yes && findLog(directory, name).journaled) await openAndClose(directory);
  const log = findLog(directory, name);
  const filler = new DroppedBatches(log.vouched.epochs, storedSnapshots(nodeDisk, log));
  const plan = await finished(planDrop({ disk: nodeDisk, framing: kafkaBatchFraming }, log, filler));
  const { markers, undecided } = filler.finish();
  const report = reportOf(name, plan, markers);
  if (plan.segments.length === 0 && log.fault === null) {
    output.line(`${name} is intact and in service: there is nothing to repair`);
    return report;
  }
  printPlan(plan, report, output);
  requireSafe({ directory, nodeId, plan, undecided }, flags);
  if (!flags.yes) {
    output.line("Dry run: nothing was changed. Add --yes to drop the corrupt batches.");
    return { ...report, result: "wouldDrop" };
  }
  const init = { disk: nodeDisk, directory, framing: kafkaBatchFraming };
  for (const file of dropBatches(init, plan, (range) => filler.fill(range))) output.line(`kept: ${file}`);
  await openAndClose(directory);
  const after = findLog(directory, name);
  if (after.fault !== null || after.logEndOffset !== log.logEndOffset) {
    throw new Error(
      `${name} is in an unexpected state after the repair; run chronik log verify before starting the node`,
    );
  }
  output.line(`${name} has no corrupt batches now, and returns to service at the next start.`);
  return { ...report, result: "dropped" };
}

function reportOf(partition: string, { log, segments }: DropPlan, markers: readonly RestoredMarker[]): DropReport {
  const { logStartOffset, logEndOffset } = log;
  const lost = segments
    .flatMap(({ ranges }) => ranges)
    .filter(({ endOffset }) => endOffset > logStartOffset)
    .map(({ offset, endOffset }) => ({ firstOffset: Math.max(offset, logStartOffset), lastOffset: endOffset - 1 }));
  const lostOffsets = lost.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
  const restoredMarkers = markers.map(({ offset, producerId, result }) => ({ offset, producerId, result }));
  return { partition, result: "sound", logStartOffset, logEndOffset, lost, lostOffsets, restoredMarkers };
}

function printPlan({ log, segments }: DropPlan, report: DropReport, output: Output): void {
  const { partition, logStartOffset, logEndOffset, lost, lostOffsets } = report;
  const offsets = logEndOffset > logStartOffset ? `offsets ${logStartOffset} to ${logEndOffset - 1}` : "no offsets";
  output.line(`${partition}: ${offsets}`);
  for (const { file, ranges } of segments) {
    for (const { position, endPosition } of ranges) {
      const what =
        position < endPosition ? `bytes ${position} to ${endPosition - 1}` : `missing from byte ${position} on`;
      output.line(`  corrupt: ${file}, ${what}`);
    }
  }
  const ranges = lost.map(({ firstOffset: first, lastOffset: last }) =>
    first === last ? first : `${first} to ${last}`,
  );
  if (lostOffsets === 0) output.line("  No record would be lost.");
  else
    output.line(
      `  LOST: ${counted(lostOffsets, "offset")} (${ranges.join(", ")}). All other records keep their offsets.`,
    );
  for (const { offset, producerId, result } of report.restoredMarkers) {
    output.line(
      `  The ${result} marker of producer ${producerId} was among them, and is written again at offset ${offset}.`,
    );
  }
  if (log.journaled) {
    output.line("  The node was not shut down cleanly. Its newest records are checked only with --yes.");
  }
}

function requireSafe(
  {
    directory,
    nodeId,
    plan,
    undecided,
  }: { directory: string; nodeId: number; plan: DropPlan; undecided: readonly number[] },
  { partition: name, acceptLoss }: DropFlags,
): void {
  const truncate = "Run the command without --drop-corrupt to truncate the log instead";
  if (plan.isEndLost) {
    throw new RepairRejectedError(
      `recovery has found the end of ${name} corrupt and moved it to a directory ending in -stray, so the offsets ` +
        `after the corruption are unknown. ${truncate}`,
    );
  }
  if (undecided.length > 0) {
    throw new RepairRejectedError(
      `the corrupt batches of ${name} may include a transaction marker of producer ${undecided.join(", ")}, and no ` +
        `producer snapshot records its result. Dropping it could make aborted records visible. ${truncate}`,
    );
  }
  const others = plan.segments.length === 0 || acceptLoss ? [] : otherInSync(directory, nodeId, plan.log);
  if (others.length === 0) return;
  throw new RepairRejectedError(
    `nodes ${others.join(", ")} may have intact copies of these batches. Start this node while one of them is ` +
      "running, and it repairs the log without a loss. If chronik status reports that no replica has the records, " +
      "or if those nodes are permanently lost, add --accept-loss",
  );
}

function otherInSync(directory: string, nodeId: number, log: StoredLog): readonly number[] {
  return storedReplicas(nodeDisk, directory, log)?.mayLead.filter((node) => node !== nodeId) ?? [];
}

async function finished<Result>(scan: Scan<Result>): Promise<Result> {
  for (;;) {
    const next = scan.next();
    if (next.done) return next.value;
    await new Promise<void>((resolve) => next.value.run(resolve));
  }
}
