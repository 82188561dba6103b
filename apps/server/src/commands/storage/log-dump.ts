import { kafkaBatchFraming } from "@chronik/broker";
import type { Output } from "@chronik/cli";
import { type BatchReport, inspectLog, type LogReport, type LogVisitor, type StoredWal } from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { withDeprecatedFields } from "../../deprecated.ts";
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
    return { result, wrong: result.wal?.damage ? [result.wal.damage.message] : [] };
  });
  if (wal?.damage) printCorruption(wal, flags, output);
  let damaged = wal?.damage != null;
  for (const log of logs) {
    const report = unlessRemoved(() => dumpLog(log, flags, output), flags, output);
    damaged ||= (report?.damages ?? 0) > 0;
  }
  return damaged ? 1 : 0;
}

function dumpLog(log: LogLocation, flags: LogDumpFlags, output: Output): LogReport {
  const { directory, stored } = log;
  printLogHeader(log, flags, output);
  const isSelected = (batch: BatchReport) => {
    const { from, to } = flags.offsets ?? { from: 0, to: Number.POSITIVE_INFINITY };
    return batch.frame.lastOffset >= from && batch.frame.baseOffset <= to;
  };
  const printer = flags.json ? jsonPrinter(flags, output) : textPrinter(flags, output);
  const visitor: LogVisitor = {
    ...printer,
    batch: (batch) => {
      if (isSelected(batch)) printer.batch(batch);
    },
  };
  const report = inspectLog(
    { disk: nodeDisk, framing: kafkaBatchFraming, directory, ...(stored && { stored }) },
    visitor,
  );
  if (flags.json) output.json({ kind: "end", partition: log.name, ...report });
  return report;
}

type LogPrinter = Required<LogVisitor>;

function textPrinter(flags: LogDumpFlags, output: Output): LogPrinter {
  return {
    segment({ file, baseOffset, sizeBytes, offsetIndexEntries, timeIndexEntries }) {
      output.line(`Dumping ${file}`);
      output.line(`Log starting offset: ${baseOffset}`);
      const entries = (count: number | null) => (count === null ? "no file" : `${count} entries`);
      output.line(`size: ${sizeBytes} index: ${entries(offsetIndexEntries)} timeindex: ${entries(timeIndexEntries)}`);
    },
    batch(batch) {
      const header = headerOf(batch);
      output.line(batchLine(batch, header));
      if (!flags.records || !batch.intact) return;
      const records = recordsOf(batch);
      if (typeof records === "string") output.line(`| ${records}`);
      else for (const record of records) output.line(recordLine(record, header));
    },
    finding({ severity, file, position, reason }) {
      output.line(`${severity === "damage" ? "CORRUPT" : "note"}: byte ${position} of ${file}: ${reason}`);
    },
  };
}

function jsonPrinter(flags: LogDumpFlags, output: Output): LogPrinter {
  return {
    segment: (segment) => output.json({ kind: "segment", ...segment }),
    batch(batch) {
      const header = headerOf(batch);
      output.json(batchData(batch, header));
      if (!flags.records || !batch.intact) return;
      const records = recordsOf(batch);
      if (typeof records === "string") output.json({ kind: "undecodable", reason: records });
      else for (const record of records) output.json(recordData(record, header));
    },
    finding: (finding) => output.json({ kind: "finding", ...finding }),
  };
}

function printLogHeader({ name, directory, stored }: LogLocation, { json }: LogDumpFlags, output: Output): void {
  if (json) {
    const header = withDeprecatedFields({ kind: "log", partition: name, directory });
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
export function printCorruption({ damage }: StoredWal, { json }: { readonly json?: true }, output: Output): void {
  if (!damage) return;
  const { file, position, reason } = damage;
  if (json) output.json({ kind: "finding", severity: "damage", file, position, reason });
  else output.line(`CORRUPT: byte ${position} of ${file}: ${reason}. The node cannot start`);
}
