import { kafkaBatchFraming } from "@chronik/broker";
import { type Output, printOutcome } from "@chronik/cli";
import type { LogFinding, SegmentReport } from "@chronik/wal/inspect";
import { type BatchReport, inspectLog, type LogReport, type LogVisitor, type StoredWal } from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { batchData, batchLine, headerOf, recordData, recordLine, recordsOf } from "./batch-text.ts";
import { findLogs, type LogLocation } from "./directories.ts";
import { scanUntilStable } from "./scan-until-stable.ts";
import { unlessRemoved } from "./unless-removed.ts";

/** An inclusive range of offsets. */
export interface OffsetRange {
  readonly from: number;
  readonly to: number;
}

export interface LogDumpFlags {
  readonly partition?: string;
  readonly offsets?: OffsetRange;
  readonly records?: true;
  readonly json?: true;
}

/** `chronik log dump`: segments, indexes and batches. Returns the exit code. */
export async function dumpLogs(directory: string, flags: LogDumpFlags, output: Output): Promise<number> {
  const { logs, wal } = await scanUntilStable(() => {
    const result = findLogs(directory, flags.partition ?? null);
    return { result, problems: result.wal?.damage ? [result.wal.damage.message] : [] };
  });
  if (wal?.damage) printCorruption(wal, flags, output);
  let isCorrupt = wal?.damage != null;
  for (const log of logs) {
    const report = unlessRemoved(() => dumpLog(log, flags, output), flags, output);
    isCorrupt ||= (report?.damages ?? 0) > 0;
  }
  return isCorrupt ? 1 : 0;
}

function dumpLog(log: LogLocation, flags: LogDumpFlags, output: Output): LogReport {
  printLogHeader(log, flags, output);
  const { from, to } = flags.offsets ?? { from: 0, to: Number.POSITIVE_INFINITY };
  const report = scanLog(log, {
    segment: (segment) => printOutcome(output, flags, segmentLines(segment), { kind: "segment", ...segment }),
    batch(batch) {
      if (batch.frame.lastOffset >= from && batch.frame.baseOffset <= to) printBatch(batch, flags, output);
    },
    finding: (finding) => printOutcome(output, flags, findingLine(finding), { kind: "finding", ...finding }),
  });
  if (flags.json) output.json({ kind: "end", partition: log.name, ...report });
  return report;
}

export function scanLog({ directory, stored }: LogLocation, visitor: LogVisitor): LogReport {
  return inspectLog({ disk: nodeDisk, framing: kafkaBatchFraming, directory, ...(stored && { stored }) }, visitor);
}

function segmentLines({ file, baseOffset, sizeBytes, offsetIndexEntries, timeIndexEntries }: SegmentReport): string[] {
  const entries = (count: number | null) => (count === null ? "no file" : `${count} entries`);
  const sizes = `size: ${sizeBytes} index: ${entries(offsetIndexEntries)} timeindex: ${entries(timeIndexEntries)}`;
  return [`Dumping ${file}`, `Log starting offset: ${baseOffset}`, sizes];
}

function printBatch(batch: BatchReport, flags: LogDumpFlags, output: Output): void {
  const header = headerOf(batch);
  printOutcome(output, flags, batchLine(batch, header), batchData(batch, header));
  if (!flags.records || !batch.intact) return;
  const records = recordsOf(batch);
  if (typeof records === "string")
    printOutcome(output, flags, `| ${records}`, { kind: "undecodable", reason: records });
  else if (flags.json) for (const record of records) output.json(recordData(record, header));
  else for (const record of records) output.line(recordLine(record, header));
}

export function findingLine({ severity, file, position, reason }: LogFinding): string {
  return `${severity === "damage" ? "CORRUPT" : "note"}: byte ${position} of ${file}: ${reason}`;
}

function printLogHeader({ name, directory, stored }: LogLocation, { json }: LogDumpFlags, output: Output): void {
  if (json) {
    const header = { kind: "log", partition: name, directory };
    if (!stored) return output.json(header);
    const { topicId, logStartOffset, logEndOffset, vouched, fault } = stored;
    const offsets = { logStartOffset, logEndOffset, checkpointedEndOffset: vouched.endOffset };
    return output.json({ ...header, topicId, ...offsets, epochs: vouched.epochs, fault });
  }
  output.line(`Partition ${name} (${directory})`);
  if (!stored) return output.line("No checkpoint describes this log; showing only its files");
  const { topicId, logStartOffset, logEndOffset, vouched, fault } = stored;
  output.line(
    `topic id: ${topicId} log start offset: ${logStartOffset} log end offset: ${logEndOffset} checkpointed ` +
      `up to: ${vouched.endOffset}`,
  );
  const epochs = vouched.epochs.map(({ epoch, startOffset }) => `${epoch} from ${startOffset}`);
  output.line(`leader epochs: ${epochs.join(", ") || "none"}`);
  if (fault) output.line(`QUARANTINED because of corruption at byte ${fault.place.position} of ${fault.place.file}`);
}

/** Prints corruption that affects the whole data directory. */
export function printCorruption(wal: StoredWal, { json }: { readonly json?: true }, output: Output): void {
  const damage = wal.damage ?? wal.checkpointDamage;
  if (!damage) return;
  const { file, position, reason } = damage;
  const effect = wal.damage ? "The logs must be rebuilt" : "The next start uses the copy of this file";
  if (json) output.json({ kind: "finding", severity: "damage", file, position, reason });
  else output.line(`CORRUPT: byte ${position} of ${file}: ${reason}. ${effect}`);
}
