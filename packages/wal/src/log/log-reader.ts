import { CorruptionError, isDataLoss, OffsetOutOfRangeError } from "../errors.ts";
import { requireBytes, requireFunction, requireInteger, requireNumber, wrongType } from "../input/values.ts";
import { faultOf } from "./fault.ts";
import type { LogFiles } from "./log-files.ts";
import type { LogOwner, OwnedLog } from "./log-owner.ts";
import type { SegmentStore, StoreRange } from "./segment-store.ts";
import type { BatchInfo, LoadedPart, ReadRange } from "./types.ts";

const NOTHING = new Uint8Array(0);
/** The largest number that fits in a signed 64-bit integer. */
const INT64_MAX = 2 ** 63 - 1024;

type ReadStart = Pick<ReadRange, "offset" | "staysOnline">;

interface Access {
  readonly files: LogFiles;
  readonly epochAt: (offset: number) => number;
  readonly corruptRead: LogOwner["corruptRead"];
  /** Brings the files up to date. Throws if the log is not online. */
  catchUp(): void;
  /** Runs `work` on the files. An error takes the log out of service, unless it is a lack of space or descriptors. */
  onFiles<Result>(work: (files: LogFiles) => Result): Result;
}

/** Reads a log from its segments and, after them, from batches that wait in memory for disk space. */
export class LogReader {
  readonly #log: OwnedLog;
  readonly #access: Access;

  constructor(log: OwnedLog, access: Access) {
    this.#log = log;
    this.#access = access;
  }

  read(range: ReadRange): Uint8Array {
    checkRange(range);
    const whole = this.#readable(range);
    if (whole === null) return this.#access.files.waiting?.read(range) ?? NOTHING;
    return this.#onSegments(range, (segments) => segments.read(whole));
  }

  readInto(range: ReadRange, target: Uint8Array): number {
    checkRange(range);
    requireBytes("target", target);
    const whole = this.#readable(range);
    if (whole !== null) return this.#onSegments(range, (segments) => segments.readInto(whole, target));
    const bytesMax = Math.min(range.bytesMax, target.length);
    const waiting = this.#access.files.waiting?.read({ ...range, bytesMax }) ?? NOTHING;
    if (waiting.length > target.length) return -waiting.length;
    target.set(waiting);
    return waiting.length;
  }

  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void {
    checkRange(range);
    requireFunction("done", done);
    try {
      const whole = this.#readable(range);
      if (whole !== null) return this.#access.onFiles((files) => files.segments.readAhead(whole, done));
    } catch {
      // The next read reports the error.
    }
    this.#log.home.context.defer(() => done(null));
  }

  loadRecent(range: ReadRange, done: (part: LoadedPart | null) => void): boolean {
    checkRange(range);
    requireFunction("done", done);
    try {
      const whole = this.#readable(range);
      return whole !== null && this.#onSegments(range, (segments) => segments.loadRecent(whole, done));
    } catch {
      // The next read reports the error.
      return false;
    }
  }

  sizeBetween(offset: number, endOffset: number): number {
    requireInteger("offset", offset);
    requireInteger("endOffset", endOffset);
    const whole = this.#readable({ offset, endOffset, bytesMax: 0 });
    if (whole === null) return this.#access.files.waiting === null ? 0 : Number.POSITIVE_INFINITY;
    return this.#onSegments({ offset }, (segments) => segments.sizeBetween(offset, whole.endOffset));
  }

  offsetForTimestamp(
    timestampMs: number,
    fromOffset = 0,
    walkBytesMax = Number.POSITIVE_INFINITY,
  ): BatchInfo | undefined {
    requireNumber("timestampMs", timestampMs);
    requireInteger("fromOffset", fromOffset);
    requireNumber("walkBytesMax", walkBytesMax);
    const log = this.#log;
    this.#access.catchUp();
    if (log.readableEndOffset <= log.logStartOffset) return undefined;
    const from = Math.max(fromOffset, log.logStartOffset);
    // The time index holds 64-bit integers.
    const timestamp = Math.min(Math.max(Math.ceil(timestampMs), -INT64_MAX), INT64_MAX);
    const batch = this.#onSegments({ offset: from }, (segments) =>
      segments.firstBatchAt(timestamp, from, walkBytesMax),
    );
    if (batch === undefined) return this.#access.files.waiting?.firstBatchAt(timestampMs, from);
    return batch.lastOffset < log.readableEndOffset ? batch : undefined;
  }

  /** Runs a read. See `ReadRange.staysOnline` for what corruption does to the log. */
  #onSegments<Result>(range: ReadStart, read: (segments: SegmentStore) => Result): Result {
    const result = this.#access.onFiles(({ segments }) => {
      try {
        return read(segments);
      } catch (cause) {
        return this.#reportCorruption(cause, segments, range);
      }
    });
    if (result instanceof CorruptionError) throw result;
    return result;
  }

  /** Reports a failed read that leaves the log in service, and returns the reader's error. Rethrows any other. */
  #reportCorruption(cause: unknown, segments: SegmentStore, { offset, staysOnline }: ReadStart): CorruptionError {
    const { corruptRead } = this.#access;
    if (!(staysOnline ?? corruptRead !== undefined)) throw cause;
    const fault = faultOf(cause, this.#log);
    const isCorrupt = fault instanceof CorruptionError;
    const segment = isCorrupt ? segments.segmentIn(fault.file) : segments.segmentOf(offset);
    if (segment === undefined || !(isCorrupt || (staysOnline === true && isDataLoss(cause)))) throw cause;
    const position = isCorrupt ? fault.position : segment.anchorBefore(offset).position;
    const reason = isCorrupt ? fault.reason : (cause as Error).message;
    const error = new CorruptionError("corruptBatch", { file: segment.file.path, position }, reason);
    const isInside = offset >= segment.baseOffset && offset < segment.endOffset;
    corruptRead?.(this.#log, { offset: isInside ? offset : segment.baseOffset, position });
    return error;
  }

  /** Applies defaults to the range. Returns null if the segments have nothing to read in it. */
  #readable(range: ReadRange): StoreRange | null {
    const { files, epochAt, catchUp } = this.#access;
    catchUp();
    const { offset, loaded, isShared = false, owner } = range;
    const bytesMax = Math.max(0, Math.floor(range.bytesMax));
    if (offset < this.#log.logStartOffset || offset > this.#log.logEndOffset)
      throw new OffsetOutOfRangeError(offset, this.#log);
    const endOffset = Math.min(range.endOffset ?? Number.POSITIVE_INFINITY, files.readableEndOffset);
    if (offset >= endOffset) return null;
    if (loaded === undefined) return { offset, bytesMax, endOffset, epochAt, isShared, owner };
    return { offset, bytesMax, endOffset, epochAt, isShared, owner, loaded };
  }
}

/** An offset that no batch can have would be reported as corruption, so it must not reach the segments. */
function checkRange(range: ReadRange): void {
  if (typeof range !== "object" || range === null) throw wrongType("the range", "{ offset, bytesMax }", range);
  requireInteger("offset", range.offset);
  requireNumber("bytesMax", range.bytesMax);
  if (range.endOffset !== undefined) requireInteger("endOffset", range.endOffset);
}
