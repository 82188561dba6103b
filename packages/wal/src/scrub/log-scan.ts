import { CorruptionError } from "../errors.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import type { Corruption, Scan } from "./scan.ts";
import { type ScanPosition, SegmentScan, type SegmentScanOptions } from "./segment-scan.ts";

/** Corruption in a log that is still in service. */
export interface LogCorruption extends Corruption {
  /** The first offset that is affected. */
  readonly offset: number;
  /** False once the corrupt records are deleted, or the log is out of service. */
  isCurrent(): boolean;
  /** Takes the log out of service, as a read of the corrupt batch would. */
  quarantine(): void;
}

/** `changed` means that no corruption was found, but that a part of the log changed before it was verified. */
export type LogVerdict = "intact" | "changed" | LogCorruption;

export interface LogScanOptions extends SegmentScanOptions {
  /** Where an earlier scan stopped. It may be outdated or wrong. Default: the log start. */
  readonly from?: ScanPosition;
  /** The scan ends with the segment that contains this offset. Default: the log end when the scan starts. */
  readonly toOffset?: number;
}

/** Verifies a log up to its first corruption. Unlike a read, it never takes the log out of service. */
export function* scanLog(log: JournaledLog, options: LogScanOptions): Scan<LogVerdict> {
  const endOffset = Math.min(log.readableEndOffset, (options.toOffset ?? Number.POSITIVE_INFINITY) + 1);
  let verdict: LogVerdict = "intact";
  let { from } = options;
  let offset = Math.max(from?.offset ?? 0, log.logStartOffset);
  while (offset < endOffset) {
    const segment = log.state === "online" ? log.store?.segmentOf(offset) : undefined;
    // The rest was truncated, or is still in memory on its way to the files.
    if (segment === undefined) return "changed";
    if (segment.endOffset <= offset) return verdict;
    const segmentEndOffset = segment.endOffset;
    const scan = new SegmentScan(log, segment, options);
    const found = yield* scan.run(from?.offset === offset && from.position > 0 ? from : undefined);
    if (typeof found !== "string") return logCorruption(log, scan, found);
    if (found === "changed" && log.logStartOffset < segmentEndOffset) verdict = "changed";
    from = undefined;
    offset = Math.max(segmentEndOffset, log.logStartOffset);
  }
  return log.state === "online" ? verdict : "changed";
}

function logCorruption(log: JournaledLog, scan: SegmentScan, corruption: Corruption): LogCorruption {
  const { offset } = scan;
  const startOffsetMax = Math.max(offset, log.logStartOffset);
  return {
    ...corruption,
    offset,
    isCurrent: () => scan.isCurrent && log.logStartOffset <= startOffsetMax,
    quarantine: () => void log.fail(new CorruptionError("partitionQuarantined", corruption, corruption.reason)),
  };
}
