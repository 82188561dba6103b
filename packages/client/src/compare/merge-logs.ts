/** Walks through two logs in the order of their offsets. Batch boundaries, producers and compression do not matter. */
import { batchCompression, type DecodedRecord, isLogAppendTime, type RecordHeader } from "@chronik/kafka-protocol";
import { type Batch, type Chunk, type LogRange, readChunks, recordsOf } from "./committed-log.ts";
import { type Both, mapBoth, onSide, type Side } from "./comparison.ts";

/** The bytes of a batch header with its last offset delta and its timestamps. */
const EXTENT = { from: 23, to: 43 };
/** The position of the record count, which the records follow. */
const COUNT_POSITION = 57;
const NO_RECORDS: readonly DecodedRecord[] = [];

export interface MergeVisitor {
  /** Called with a number of records that are the same in both logs. */
  onEqual(count: number): void;
  /** Called for an offset with different records. Returns whether to continue. */
  onUnequal(offset: number, field: string): boolean;
  /** Called for a record whose offset the opposite log lacks. Returns whether to continue. */
  onUnmatched(side: Side, record: DecodedRecord): boolean;
}

/** A position in a log: in a batch that is still encoded, or among the decoded records of one. */
export class LogCursor {
  /** The log start offset, which rises if records are deleted before they are read. */
  logStart: number;
  bytesRead = 0;
  readonly #side: Side;
  readonly #chunks: AsyncGenerator<Chunk, void, undefined>;
  #chunk: Chunk;
  #batchIndex = 0;
  #records = NO_RECORDS;
  #recordIndex = 0;
  #isAtEnd = false;

  constructor(range: LogRange, side: Side) {
    this.logStart = range.start;
    this.#side = side;
    this.#chunks = readChunks(range);
    this.#chunk = { batches: [], start: range.start, end: range.start, bytes: 0 };
  }

  /** The next record, if it is decoded. */
  get record(): DecodedRecord | undefined {
    return this.#records[this.#recordIndex];
  }

  /** The next batch, if no decoded record precedes it. */
  get batch(): Batch | undefined {
    return this.record === undefined ? this.#chunk.batches[this.#batchIndex] : undefined;
  }

  get needsChunk(): boolean {
    return !this.#isAtEnd && this.record === undefined && this.batch === undefined;
  }

  async readChunk(): Promise<void> {
    const { done, value } = await onSide(this.#side, this.#chunks.next());
    this.#isAtEnd = done === true;
    if (done) return;
    if (value.start > this.#chunk.end) this.logStart = value.start;
    this.bytesRead += value.bytes;
    this.#chunk = value;
    this.#batchIndex = 0;
  }

  /** Whether all records of the next batch lie within the range. */
  contains({ header }: Batch): boolean {
    return header.baseOffset >= this.#chunk.start && header.baseOffset + header.lastOffsetDelta < this.#chunk.end;
  }

  decodeBatch(): void {
    this.#records = recordsOf(this.#chunk.batches[this.#batchIndex++]!, this.#chunk);
    this.#recordIndex = 0;
  }

  skipBatch(): void {
    this.#batchIndex++;
  }

  skipRecord(): void {
    this.#recordIndex++;
  }

  async close(): Promise<void> {
    await this.#chunks.return();
  }
}

export function openCursors(ranges: Both<LogRange>): Both<LogCursor> {
  return mapBoth(ranges, (range, side) => new LogCursor(range, side));
}

/** Reports every offset that has a record in either log, and closes the cursors. Returns whether it reached the end. */
export async function mergeLogs(cursors: Both<LogCursor>, visitor: MergeVisitor): Promise<boolean> {
  const { first, other } = cursors;
  try {
    for (;;) {
      if (first.needsChunk) await first.readChunk();
      else if (other.needsChunk) await other.readChunk();
      else if (first.batch !== undefined || other.batch !== undefined) advanceBatches(cursors, visitor);
      else if (first.record === undefined && other.record === undefined) return true;
      else if (!advanceRecords(cursors, visitor)) return false;
    }
  } finally {
    await Promise.all([first.close(), other.close()]);
  }
}

function advanceBatches({ first, other }: Both<LogCursor>, visitor: MergeVisitor): void {
  const [one, two] = [first.batch, other.batch];
  if (one && two && first.contains(one) && other.contains(two) && isSameBatch(one, two)) {
    visitor.onEqual(one.header.recordsCount);
    first.skipBatch();
    other.skipBatch();
    return;
  }
  if (one) first.decodeBatch();
  if (two) other.decodeBatch();
}

function advanceRecords({ first, other }: Both<LogCursor>, visitor: MergeVisitor): boolean {
  const [one, two] = [first.record, other.record];
  if (two === undefined || (one !== undefined && one.offset < two.offset)) {
    first.skipRecord();
    return visitor.onUnmatched("first", one!);
  }
  other.skipRecord();
  if (one === undefined || two.offset < one.offset) return visitor.onUnmatched("other", two);
  first.skipRecord();
  const field = differingField(one, two);
  if (field !== null) return visitor.onUnequal(one.offset, field);
  visitor.onEqual(1);
  return true;
}

/** Whether two batches must decode to the same records. */
function isSameBatch(one: Batch, two: Batch): boolean {
  return (
    one.header.baseOffset === two.header.baseOffset &&
    batchCompression(one.header.attributes) === batchCompression(two.header.attributes) &&
    isLogAppendTime(one.header.attributes) === isLogAppendTime(two.header.attributes) &&
    isSameBytes(one.bytes.subarray(EXTENT.from, EXTENT.to), two.bytes.subarray(EXTENT.from, EXTENT.to)) &&
    isSameBytes(one.bytes.subarray(COUNT_POSITION), two.bytes.subarray(COUNT_POSITION))
  );
}

function differingField(one: DecodedRecord, two: DecodedRecord): string | null {
  if (!isSameBytes(one.key, two.key)) return "keys";
  if (!isSameBytes(one.value, two.value)) return "values";
  if (one.timestamp !== two.timestamp || one.exactTimestamp !== two.exactTimestamp) return "timestamps";
  const isSameCount = one.headers.length === two.headers.length;
  return isSameCount && one.headers.every((header, at) => isSameHeader(header, two.headers[at]!)) ? null : "headers";
}

function isSameHeader(one: RecordHeader, two: RecordHeader): boolean {
  const isSameKey = one.key === two.key && isSameBytes(one.keyBytes ?? null, two.keyBytes ?? null);
  return isSameKey && isSameBytes(one.value, two.value);
}

function isSameBytes(one: Uint8Array | null, two: Uint8Array | null): boolean {
  return one === null || two === null ? one === two : Buffer.compare(one, two) === 0;
}
