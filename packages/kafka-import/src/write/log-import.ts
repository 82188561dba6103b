import { mkdirSync, readFileSync, statSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { AdoptedProducers } from "@chronik/broker/recovery";
import { nodeClock } from "@chronik/common";
import {
  type BatchHeader,
  encodeBatch,
  encodeEndTxnMarker,
  readBatchHeader,
  stampPartitionLeaderEpoch,
} from "@chronik/kafka-protocol";
import type { EpochStart, LogIdentity } from "@chronik/wal";
import { type AdoptedLog, adoptedLogDirectory, completeAdoptedLog } from "@chronik/wal/internal";
import { DIRECTORY_MODE } from "@chronik/wal/internal/node";
import { nodeDisk } from "@chronik/wal/node";
import { ImportRejectedError } from "../import-rejected-error.ts";
import { type CoordinatorFindings, outcomeOf } from "../source/coordinator-logs.ts";
import { type KafkaReplica, replicaName } from "../source/kafka-log-dir.ts";
import { neededSegments, type SegmentFile } from "../source/segment-files.ts";
import { SegmentReader } from "../source/segment-reader.ts";
import type { FilePlacer } from "./file-placer.ts";
import { LogWriter } from "./log-writer.ts";

/** The tail of a log that was not imported. */
export interface LostTail {
  readonly partition: string;
  readonly file: string;
  readonly position: number;
  readonly bytes: number;
  /** `torn` means an incomplete write from a broker crash, which Kafka would also truncate. */
  readonly why: "torn" | "damaged";
}

export interface LogImportInit {
  /** The data directory. */
  readonly dataDir: string;
  readonly placer: FilePlacer;
  /** Whether a log may be truncated at a corrupt batch, and a transaction of unknown outcome be aborted. */
  readonly acceptLoss: boolean;
  readonly coordinators: CoordinatorFindings;
  readonly onRead: (bytes: number) => void;
}

export interface ImportedLog {
  readonly log: AdoptedLog;
  readonly lost: LostTail | null;
  readonly ended: CompletedTransactions;
}

/** Counts of transactions that the import completed because no coordinator would. */
export interface CompletedTransactions {
  /** Completed with the outcome that the coordinator had decided. */
  readonly known: number;
  /** Unknown to any coordinator, and aborted. */
  readonly unknown: number;
}

/** Bytes read before yielding to the event loop. */
const YIELD_BYTES = 16 * 1024 * 1024;
/** The largest last offset delta that a batch header can hold. */
const OFFSET_DELTA_MAX = 2 ** 31 - 1;

/**
 * Imports one log batch by batch, verifying every checksum.
 *
 * Compaction leaves offset gaps in Kafka's logs. Chronik's logs are contiguous, so gaps are filled with empty batches.
 * Leader epochs must not decrease either, so a batch with a lower epoch is restamped.
 */
export class LogImport {
  readonly #replica: KafkaReplica;
  readonly #identity: LogIdentity;
  readonly #init: LogImportInit;
  readonly #logDir: string;
  readonly #writer: LogWriter;
  readonly #producers = new AdoptedProducers();
  readonly #epochs: EpochStart[] = [];
  #endOffset = 0;
  #lost: LostTail | null = null;

  constructor(replica: KafkaReplica, identity: LogIdentity, init: LogImportInit) {
    this.#replica = replica;
    this.#identity = identity;
    this.#init = init;
    this.#logDir = adoptedLogDirectory(init.dataDir, identity);
    this.#writer = new LogWriter(this.#logDir, init.placer);
  }

  /** @throws ImportRejectedError if the log is corrupt, uses an old message format or has a hanging transaction. */
  async run(): Promise<ImportedLog> {
    const segments = neededSegments(this.#replica);
    mkdirSync(this.#logDir, DIRECTORY_MODE);
    this.#endOffset = segments[0]!.baseOffset;
    this.#beginProducers(segments[0]!);
    let ended: CompletedTransactions = { known: 0, unknown: 0 };
    try {
      for (const [at, segment] of segments.entries()) {
        const next = segments[at + 1];
        const isLast = next === undefined;
        this.#writer.begin({ ...segment, mayShare: !isLast && next.baseOffset <= this.#replica.settledOffset });
        const isWhole = await this.#read(segment, segments.slice(at + 1));
        if (!isLast && isWhole) this.#fill(next.baseOffset);
        if (isLast || !isWhole) ended = this.#endTransactions();
        this.#writer.finish();
        if (!isWhole) break;
      }
    } finally {
      this.#writer.close();
    }
    return { log: this.#complete(), lost: this.#lost, ended };
  }

  /** Returns false if the log is truncated within this segment. */
  async #read(segment: SegmentFile, later: readonly SegmentFile[]): Promise<boolean> {
    const reader = new SegmentReader(segment.path);
    let reported = 0;
    for (const { header, bytes } of reader) {
      if (header.baseOffset < this.#endOffset) return this.#truncate(reader, segment, later, header.sizeBytes);
      if (header.baseOffset > this.#endOffset) this.#fill(header.baseOffset, header.partitionLeaderEpoch);
      this.#take(header, bytes);
      if (reader.position - reported < YIELD_BYTES) continue;
      this.#init.onRead(reader.position - reported);
      reported = reader.position;
      await nextTurn();
    }
    this.#init.onRead(reader.position - reported);
    return reader.badEnd === null || this.#truncate(reader, segment, later, 0);
  }

  #take(header: BatchHeader, bytes: Uint8Array): void {
    // Followers reject a batch without an epoch (-1), so the partition could never get another replica.
    const epochMin = Math.max(0, this.#lastEpoch);
    if (header.partitionLeaderEpoch < epochMin) {
      const stamped = bytes.slice();
      stampPartitionLeaderEpoch(stamped, 0, epochMin);
      this.#writer.put(stamped);
    } else {
      this.#writer.keep(bytes);
    }
    this.#advance(header, bytes);
  }

  /** Updates the epochs, the producer state and the end offset for a batch that was written. */
  #advance(header: BatchHeader, bytes: Uint8Array): void {
    const { baseOffset, lastOffsetDelta } = header;
    const epoch = Math.max(0, header.partitionLeaderEpoch);
    if (epoch > this.#lastEpoch) this.#epochs.push({ epoch, startOffset: baseOffset });
    this.#producers.add(header, bytes);
    this.#endOffset = baseOffset + lastOffsetDelta + 1;
  }

  get #lastEpoch(): number {
    return this.#epochs.at(-1)?.epoch ?? -1;
  }

  /**
   * Appends empty batches up to an offset. They get the preceding epoch, so that a consumer whose committed offset is
   * in the gap does not detect a truncation.
   *
   * @param nextEpoch Epoch of the following batch. Used at the start of a log, which has no preceding epoch.
   */
  #fill(toOffset: number, nextEpoch = 0): void {
    while (this.#endOffset < toOffset) {
      const baseOffset = this.#endOffset;
      const lastOffsetDelta = Math.min(toOffset - baseOffset - 1, OFFSET_DELTA_MAX);
      const partitionLeaderEpoch = this.#epochs.length > 0 ? this.#lastEpoch : this.#firstEpoch(nextEpoch);
      this.#append(encodeBatch({ baseOffset, lastOffsetDelta, partitionLeaderEpoch, records: [] }));
    }
  }

  #firstEpoch(nextEpoch: number): number {
    return Math.max(0, Math.min(this.#replica.epochs[0]?.epoch ?? nextEpoch, nextEpoch));
  }

  #append(batch: Uint8Array): void {
    const read = readBatchHeader(batch);
    if (!read.ok) throw new Error(`generated an invalid batch: ${read.problem}`);
    this.#writer.put(batch);
    this.#advance(read.header, batch);
  }

  /** @param stepBack Bytes between the truncation point and the reader's position. */
  #truncate(reader: SegmentReader, { path }: SegmentFile, later: readonly SegmentFile[], stepBack: number): false {
    const { owner, recoveryPoint } = this.#replica;
    const position = reader.position - stepBack;
    const location = `${path}, byte ${position}`;
    if (reader.badEnd === "oldFormat") {
      const { topic } = this.#replica;
      throw new ImportRejectedError(
        `topic ${topic} has records in a format older than Kafka 0.11 (${location}), which cannot be imported. ` +
          `Exclude the topic with --without ${topic} and copy it with a mirroring tool, or let Kafka delete the ` +
          "old records first",
      );
    }
    const isTorn = !owner.isClean && this.#endOffset >= recoveryPoint;
    if (!isTorn && !this.#init.acceptLoss) {
      throw new ImportRejectedError(
        `${replicaName(this.#replica)} is corrupt: no valid batch at offset ${this.#endOffset} (${location}). Add ` +
          "the directory of another broker that has this partition, or drop the rest of the log with " +
          "--accept-loss",
      );
    }
    const bytes = reader.sizeBytes - position + later.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const why = isTorn ? "torn" : "damaged";
    this.#lost = { partition: replicaName(this.#replica), file: path, position, bytes, why };
    return false;
  }

  /** Loads Kafka's producer snapshot, which covers producers whose records were deleted. */
  #beginProducers({ path, baseOffset: endOffset }: SegmentFile): void {
    const file = path.replace(/log$/, "snapshot");
    if (statSync(file, { throwIfNoEntry: false }) === undefined) return;
    this.#producers.begin({ endOffset, bytes: readFileSync(file) });
  }

  /** Writes the markers that no coordinator will write. Without them, read_committed consumers would block forever. */
  #endTransactions(): CompletedTransactions {
    const count = { known: 0, unknown: 0 };
    for (const open of this.#producers.open()) {
      const outcome = outcomeOf(this.#init.coordinators, open, replicaName(this.#replica));
      if (outcome === "live") continue;
      if (outcome === null && !this.#init.acceptLoss) {
        throw new ImportRejectedError(
          `${replicaName(this.#replica)} has an open transaction of producer ${open.producerId} that no coordinator ` +
            "knows, and that may have been committed. Add the directories of the other brokers, or abort it with " +
            "--accept-loss",
        );
      }
      const { result, producerEpoch } = outcome ?? { result: "abort", producerEpoch: open.producerEpoch };
      const location = { baseOffset: this.#endOffset, partitionLeaderEpoch: Math.max(0, this.#lastEpoch) };
      const coordinatorEpoch = Math.max(0, open.coordinatorEpoch);
      const marker = { result, producerId: open.producerId, producerEpoch, coordinatorEpoch };
      this.#append(encodeEndTxnMarker({ ...marker, ...location, timestamp: nodeClock.nowMs() }));
      count[outcome === null ? "unknown" : "known"]++;
    }
    return count;
  }

  #complete(): AdoptedLog {
    const { segments } = this.#writer;
    const logEndOffset = this.#endOffset;
    const first = segments[0]!.baseOffset;
    const logStartOffset = Math.min(Math.max(this.#replica.logStartOffset ?? 0, first), logEndOffset);
    const log = { ...this.#identity, logStartOffset, epochs: this.#epochs, segments };
    completeAdoptedLog(
      { disk: nodeDisk, directory: this.#init.dataDir },
      log,
      this.#producers.snapshot({ logStartOffset, logEndOffset }),
    );
    return log;
  }
}
