import { encodeRequest, encodeString, Reader } from "../wire.ts";

/** The first version that supports transactions. */
const FETCH = { key: 1, version: 4 } as const;
const CLIENT = -1;
const READ_COMMITTED = 1;
const WAIT_MS_MAX = 100;
const PARTITION_BYTES_MAX = 1024 * 1024;

/** Field positions in a record batch header (record format version 2). */
const BATCH_LENGTH_AT = 8;
const BATCH_LENGTH_FROM = 12;
const ATTRIBUTES_AT = 21;
const LAST_OFFSET_DELTA_AT = 23;
const PRODUCER_ID_AT = 43;
const COUNT_AT = 57;
const RECORDS_AT = 61;
const COMPRESSION = 0b111;
const TRANSACTIONAL = 0b1_0000;
const CONTROL = 0b10_0000;
/** The control record type of an abort marker. */
const ABORT = 0;

/** The result of a read_committed fetch of one partition. */
export interface CommittedFetch {
  readonly errorCode: number;
  readonly highWatermark: number;
  /** All transactions below this offset are complete. */
  readonly lastStableOffset: number;
  /** The offset to fetch next. */
  readonly nextOffset: number;
  readonly records: readonly CommittedRecord[];
}

export interface CommittedRecord {
  readonly offset: number;
  readonly value: string;
}

interface AbortedTransaction {
  readonly producerId: bigint;
  readonly firstOffset: number;
}

export function encodeCommittedFetch(topic: string, partition: number, offset: number): Buffer {
  const options = Buffer.alloc(17);
  options.writeInt32BE(CLIENT, 0);
  options.writeInt32BE(WAIT_MS_MAX, 4);
  options.writeInt32BE(1, 8); // min_bytes
  options.writeInt32BE(PARTITION_BYTES_MAX, 12);
  options.writeInt8(READ_COMMITTED, 16);
  const one = Buffer.alloc(4);
  one.writeInt32BE(1);
  const where = Buffer.alloc(16);
  where.writeInt32BE(partition, 0);
  where.writeBigInt64BE(BigInt(offset), 4);
  where.writeInt32BE(PARTITION_BYTES_MAX, 12);
  return encodeRequest(FETCH, [options, one, encodeString(topic), one, where]);
}

/**
 * Filters out aborted records like Kafka's own consumer. KafkaJS 2.2.4 is not used because it delivers an aborted
 * record if a fetch starts inside two aborted transactions.
 *
 * @param offset The fetch offset.
 */
export function decodeCommittedFetch(response: Buffer, offset: number): CommittedFetch {
  const reader = Reader.ofResponse(response);
  reader.int32(); // throttle_time_ms
  const [partition] = reader.array(() => {
    reader.string(); // topic
    return reader.array(() => readPartition(reader, offset))[0];
  });
  if (partition === undefined) throw new Error("the response contains no partition");
  return partition;
}

function readPartition(reader: Reader, offset: number): CommittedFetch {
  reader.int32(); // partition
  const errorCode = reader.int16();
  const highWatermark = Number(reader.int64());
  const lastStableOffset = Number(reader.int64());
  const aborted = reader.array(() => ({ producerId: reader.int64(), firstOffset: Number(reader.int64()) }));
  const read = readCommitted(reader.bytes() ?? Buffer.alloc(0), aborted, offset);
  return { errorCode, highWatermark, lastStableOffset, ...read };
}

function readCommitted(
  bytes: Buffer,
  aborted: readonly AbortedTransaction[],
  offset: number,
): Pick<CommittedFetch, "nextOffset" | "records"> {
  const upcoming = [...aborted].sort((a, b) => a.firstOffset - b.firstOffset);
  /** Producers whose transaction was aborted, from its first record to its marker. */
  const aborting = new Set<bigint>();
  const records: CommittedRecord[] = [];
  let nextOffset = offset;
  for (const batch of batchesOf(bytes)) {
    const attributes = batch.readInt16BE(ATTRIBUTES_AT);
    const producerId = batch.readBigInt64BE(PRODUCER_ID_AT);
    const lastOffset = Number(batch.readBigInt64BE(0)) + batch.readInt32BE(LAST_OFFSET_DELTA_AT);
    while (upcoming[0] !== undefined && upcoming[0].firstOffset <= lastOffset)
      aborting.add(upcoming.shift()!.producerId);
    nextOffset = lastOffset + 1;
    const isAborted = (attributes & TRANSACTIONAL) !== 0 && aborting.has(producerId);
    if ((attributes & CONTROL) !== 0) {
      if (readRecords(batch)[0]?.key?.readInt16BE(2) === ABORT) aborting.delete(producerId);
    } else if (!isAborted) {
      // A batch may start before the fetch offset.
      records.push(...readRecords(batch).filter((record) => record.offset >= offset));
    }
  }
  return { nextOffset, records };
}

/** A partial last batch is left for the next fetch. */
function* batchesOf(bytes: Buffer): Generator<Buffer> {
  for (let start = 0; start + BATCH_LENGTH_FROM <= bytes.length; ) {
    const end = start + BATCH_LENGTH_FROM + bytes.readInt32BE(start + BATCH_LENGTH_AT);
    if (end > bytes.length) return;
    yield bytes.subarray(start, end);
    start = end;
  }
}

function readRecords(batch: Buffer): (CommittedRecord & { readonly key: Buffer | null })[] {
  if ((batch.readInt16BE(ATTRIBUTES_AT) & COMPRESSION) !== 0)
    throw new Error("a batch is compressed, though the producers of this scenario do not compress");
  const baseOffset = Number(batch.readBigInt64BE(0));
  const varints = new Varints(batch, RECORDS_AT);
  return Array.from({ length: batch.readInt32BE(COUNT_AT) }, () => {
    const length = varints.next();
    const end = varints.position + length;
    varints.position++; // attributes
    varints.next(); // timestamp
    const offset = baseOffset + varints.next();
    const key = varints.bytes();
    const value = varints.bytes()?.toString() ?? "";
    varints.position = end;
    return { offset, key, value };
  });
}

/** Reads zigzag varints. */
class Varints {
  readonly #bytes: Buffer;
  position: number;

  constructor(bytes: Buffer, position: number) {
    this.#bytes = bytes;
    this.position = position;
  }

  next(): number {
    let value = 0;
    let factor = 1;
    for (;;) {
      const byte = this.#bytes.readUInt8(this.position++);
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) break;
      factor *= 0x80;
    }
    return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
  }

  /** Returns null if the length is −1. */
  bytes(): Buffer | null {
    const length = this.next();
    if (length < 0) return null;
    this.position += length;
    return this.#bytes.subarray(this.position - length, this.position);
  }
}
