import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  batchCompression,
  type CompressionCodec,
  errorCodes,
  isControlBatch,
  ProtocolError,
  Reader,
  type RecordHeader,
  readBatchHeader,
} from "@chronik/kafka-protocol";
import { decompressPayload } from "@chronik/kafka-protocol/internal";
import type { LoadedPart } from "@chronik/wal";
import type { Partition } from "../../partitions/index.ts";
import type { BrokerPorts } from "../../ports.ts";

/** A record that failed. Its key and value are null, and its headers empty, if they are not copied. */
export interface SourceRecord {
  readonly offset: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  /** The codec of its batch. */
  readonly codec: CompressionCodec;
}

export interface SourcePage {
  /** Keys, values and headers are views of a whole batch. */
  readonly records: readonly SourceRecord[];
  readonly nextOffset: number;
}

const PAGE_RECORDS_MAX = 500;
/** Maximum number of records that are skipped in one event loop turn. */
const SKIPPED_RECORDS_MAX = 50_000;
/** A record with more headers loses them. It bounds the work and the memory of a page. */
const HEADERS_MAX = 10_000;

const decoder = new TextDecoder();

interface OpenBatch {
  readonly header: BatchHeader;
  /** At the first unread record. Null if the records cannot be decoded. */
  reader: Reader | null;
  /** No unread record has a lower offset. */
  nextOffset: number;
}

type SourcePorts = Pick<BrokerPorts, "timers" | "decompression" | "recompressor">;

/**
 * Reads failed records from a partition that this node leads, in bounded steps. It keeps one batch in memory, so that
 * ascending reads decompress each batch once.
 */
export class SourceRecords {
  readonly #ports: SourcePorts;
  readonly #partition: Partition;
  readonly #leadingSinceEpoch: number | undefined;
  readonly #copiesHeaders: boolean;
  #batch: OpenBatch | null = null;

  constructor(ports: SourcePorts, partition: Partition, copiesHeaders: boolean) {
    this.#copiesHeaders = copiesHeaders;
    this.#ports = ports;
    this.#partition = partition;
    this.#leadingSinceEpoch = partition.leadingSinceEpoch;
  }

  /** Calls `done` in a later turn with the first records of the range, possibly none, or with an error code. */
  read(firstOffset: number, lastOffset: number, done: (result: SourcePage | number) => void): void {
    this.#ports.timers.defer(() => {
      if (!this.#isLeader()) return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
      const batch = this.#batch;
      if (batch !== null && batch.nextOffset <= firstOffset && firstOffset < endOf(batch.header)) {
        return done(this.#page(batch, firstOffset, lastOffset));
      }
      this.#batch = null;
      const { replica } = this.#partition;
      if (firstOffset < replica.logStartOffset) return this.#openRemote(firstOffset, done);
      if (replica.isRecent(firstOffset)) this.#open(firstOffset, null, done);
      else replica.readAhead({ offset: firstOffset, bytesMax: 1 }, (loaded) => this.#open(firstOffset, loaded, done));
    });
  }

  #isLeader(): boolean {
    return this.#leadingSinceEpoch !== undefined && this.#partition.leadingSinceEpoch === this.#leadingSinceEpoch;
  }

  /** Loads the first batch that ends after the offset, and returns an empty page. */
  #open(offset: number, loaded: LoadedPart | null, done: (result: SourcePage | number) => void): void {
    if (!this.#isLeader()) return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
    const { replica } = this.#partition;
    if (offset < replica.logStartOffset) return this.#openRemote(offset, done);
    let bytes: Uint8Array;
    try {
      bytes = replica.read({ offset, bytesMax: 1, ...(loaded && { loaded }) });
    } catch (error) {
      this.#partition.fail(error as Error);
      return done(errorCodes.KAFKA_STORAGE_ERROR);
    }
    this.#openBatch(offset, bytes, done);
  }

  /** Like {@link #open}, for an offset that precedes the log. It has been deleted unless the topic is tiered. */
  #openRemote(offset: number, done: (result: SourcePage | number) => void): void {
    const partition = this.#partition;
    if (offset < partition.startOffset) return done({ records: [], nextOffset: partition.startOffset });
    const search = { fromOffset: offset, endOffset: offset + 1, timestampMs: Number.NEGATIVE_INFINITY };
    partition.tier.findBatch(partition, search, (batch) => {
      if (batch instanceof Uint8Array) this.#openBatch(offset, batch, done);
      else done(errorCodes.KAFKA_STORAGE_ERROR);
    });
  }

  #openBatch(offset: number, bytes: Uint8Array, done: (result: SourcePage | number) => void): void {
    const first = readBatchHeader(bytes);
    if (!first.ok) return done(errorCodes.OFFSET_NOT_AVAILABLE);
    const { header } = first;
    if (header.recordsCount === 0 || isControlBatch(header.attributes)) {
      return done({ records: [], nextOffset: endOf(header) });
    }
    const opened = (payload: Uint8Array | null) => {
      const reader = payload && new Reader(payload);
      this.#batch = { header, reader, nextOffset: header.baseOffset };
      done({ records: [], nextOffset: Math.max(offset, header.baseOffset) });
    };
    // The log may reuse the memory of a read.
    this.#decompress(new Uint8Array(bytes.subarray(0, header.sizeBytes)), header, opened);
  }

  /** Passes the encoded records, or null if they cannot be decompressed. */
  #decompress(bytes: Uint8Array, header: BatchHeader, done: (payload: Uint8Array | null) => void): void {
    if (batchCompression(header.attributes) === "none") return done(bytes.subarray(BATCH_HEADER_BYTES));
    const { recompressor, decompression } = this.#ports;
    if (recompressor === undefined) return done(decompressed(bytes, header, decompression));
    recompressor.recompress(bytes, { codec: "none", level: 0 }, (plain) => {
      done(plain?.subarray(BATCH_HEADER_BYTES) ?? decompressed(bytes, header, decompression));
    });
  }

  #page(batch: OpenBatch, firstOffset: number, lastOffset: number): SourcePage {
    if (batch.reader !== null) {
      try {
        return this.#decodePage(batch, batch.reader, firstOffset, lastOffset);
      } catch (error) {
        if (!(error instanceof ProtocolError)) throw error;
        // A record that no consumer can decode still gets its dead letter.
        batch.reader = null;
      }
    }
    return { records: [], nextOffset: endOf(batch.header) };
  }

  #decodePage(batch: OpenBatch, reader: Reader, firstOffset: number, lastOffset: number): SourcePage {
    const records: SourceRecord[] = [];
    const codec = batchCompression(batch.header.attributes) ?? "none";
    for (let count = 0; count < SKIPPED_RECORDS_MAX && records.length < PAGE_RECORDS_MAX; count++) {
      if (reader.remaining === 0) return { records, nextOffset: endOf(batch.header) };
      const start = reader.position;
      const record = new Reader(reader.view(reader.varint()));
      record.int8(); // Attributes.
      record.varlong(); // Timestamp delta.
      const offset = batch.header.baseOffset + record.varint();
      if (offset > lastOffset) {
        reader.position = start;
        return { records, nextOffset: lastOffset + 1 };
      }
      batch.nextOffset = offset + 1;
      if (offset < firstOffset) continue;
      const key = this.#field(record);
      const value = this.#field(record);
      const headers = this.#copiesHeaders ? this.#headers(record) : [];
      records.push({ offset, key, value, headers, codec });
      count += headers.length;
    }
    return { records, nextOffset: Math.max(firstOffset, batch.nextOffset) };
  }

  #headers(record: Reader): RecordHeader[] {
    const count = record.varint();
    return Array.from({ length: count > HEADERS_MAX ? 0 : count }, () => {
      const keyBytes = record.view(record.varint());
      return { key: decoder.decode(keyBytes), keyBytes, value: this.#field(record) };
    });
  }

  #field(record: Reader): Uint8Array | null {
    const length = record.varint();
    return length === -1 ? null : record.view(length);
  }
}

function endOf({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta + 1;
}

function decompressed(bytes: Uint8Array, header: BatchHeader, codecs: SourcePorts["decompression"]): Uint8Array | null {
  try {
    return decompressPayload(header, bytes.subarray(BATCH_HEADER_BYTES), { compression: codecs });
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}
