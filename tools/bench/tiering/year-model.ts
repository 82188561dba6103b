/**
 * Three nodes that back up 200 partitions in 20 topics to a store in memory, under a virtual clock.
 *
 * The production code decides what is stored and deleted: `CutLog.validPart`, `ChainWriter`, `Packs`, `SegmentWriter`,
 * `writeListing`, the catalog and `Sweeper`. The model stands in for the following:
 *
 * - The logs have sizes but no batches. Each partition receives a random amount in 19 of 20 rounds.
 * - A partition is sealed when it reaches `segmentBytes` or `sealAgeMs`, as `Sealer` does. The ages are staggered.
 * - A round makes the requests of `Rounds`, `Uploader` and `NodeUpload`. Only the first and the last point of each hour
 *   are encoded, since a sweep on the hour reads no others. The other points, and the nodes' parts, have only a size.
 * - In coarse rounds, the partitions receive eight times as much in every eighth round, and only the encoded points
 *   are stored. That omits the smallest packs, of which an hourly point keeps up to 25.
 * - A log segment is rolled after the default `segment.ms` of seven days, and is read back once it is sealed.
 * - Every request takes 80 ms, and 1% fail. `Bucket` repeats them, except for writes, which the S3 driver repeats.
 */
import type { Partition } from "@chronik/broker/internal";
import { ManualTime, SeededRandom } from "@chronik/testkit";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { Bucket, dataKey, type Extent, objectName } from "../../../packages/backup/src/bucket/bucket.ts";
import { listPoints, type PointName, publishPoint } from "../../../packages/backup/src/bucket/catalog.ts";
import { type Chain, clip, emptyChain, encodeChain, type Span } from "../../../packages/backup/src/bucket/chain.ts";
import { readPage } from "../../../packages/backup/src/bucket/chain-reader.ts";
import { chainKey, FORMATS, writeListing } from "../../../packages/backup/src/bucket/point.ts";
import { segmentDirectory, segmentKey } from "../../../packages/backup/src/bucket/segment.ts";
import { TransactionScan } from "../../../packages/backup/src/bucket/transactions.ts";
import type { BackupNode } from "../../../packages/backup/src/node.ts";
import { encodeSealed, NOTHING_SEALED, type SealedIndex } from "../../../packages/backup/src/sealed/sealed-index.ts";
import { SegmentWriter } from "../../../packages/backup/src/sealed/segment-writer.ts";
import { type BackupSettings, DEFAULT_TUNING, roundIntervalMs } from "../../../packages/backup/src/settings.ts";
import type { Sweeper } from "../../../packages/backup/src/sweep/sweeper.ts";
import { MemoryStore, type Verb } from "../../../packages/backup/src/testing/memory-store.ts";
import { writeMetadata } from "../../../packages/backup/src/testing/metadata.ts";
import { ChainWriter } from "../../../packages/backup/src/upload/chain-writer.ts";
import { CutLog } from "../../../packages/backup/src/upload/cut-log.ts";
import type { Run } from "../../../packages/backup/src/upload/log-reader.ts";
import { Packs } from "../../../packages/backup/src/upload/packs.ts";
import { NETWORK } from "./store.ts";

export const DAY_MS = 86_400_000;
const SETTINGS: BackupSettings = { ...DEFAULT_TUNING, ageMsMax: 60_000, retentionMs: 7 * DAY_MS, cacheBytes: 0 };
const ROUND_MS = roundIntervalMs(SETTINGS);
const START_MS = Date.UTC(2030, 0, 1);
const LOG_SEGMENT_MS = 7 * DAY_MS;
const [NODES, TOPICS, PARTITIONS] = [3, 20, 200];
const RECORD_BYTES = 100;
/** Per partition. */
const RECORDS_PER_MS = 1e12 / RECORD_BYTES / PARTITIONS / (365 * DAY_MS);
const ACTIVE_SHARE = 0.95;
const COARSE_STEP = 8;
const HOME = { directory: "", location: "memory:" };
/** A checksum with as many digits as most have. */
const CRC = 2_000_000_000;
const NO_TRANSACTIONS = new TransactionScan();

const ZEROS = new Uint8Array(SETTINGS.segmentBytes);
const blanks = new Map<number, Uint8Array[]>();

/** Returns contents that have a size, but take no memory. */
function blank(size: number): Uint8Array[] {
  return blanks.getOrInsertComputed(size, () => [ZEROS.subarray(0, size)]);
}

function runOf(offset: number, limitOffset: number, bytesMax: number, maxTimestamp: number): Run {
  const endOffset = Math.min(limitOffset, offset + Math.floor(bytesMax / RECORD_BYTES));
  const sizeBytes = (endOffset - offset) * RECORD_BYTES;
  const [chunks, transactions] = [blank(sizeBytes), NO_TRANSACTIONS];
  return { chunks, sizeBytes, crc: CRC, endOffset, lastEpoch: 0, maxTimestamp, lacksTombstones: false, transactions };
}

class BlankLog extends CutLog {
  // biome-ignore lint/correctness/useYield: a log without batches never waits
  override *read(offset: number, endOffset: number, bytesMax: number): Task<Run> {
    return runOf(offset, endOffset, bytesMax, START_MS);
  }
}

/** The members of a `Partition` that the backup reads, and the state of the partition's backup. */
class ModelPartition {
  readonly key: { readonly topicId: string; readonly partition: number };
  readonly leader: number;
  readonly config = { retention: null, compaction: null };
  readonly startOffset = 0;
  highWatermark = 0;
  image: Partial<Partition["image"]> = { leaderEpoch: 0, tieredStartOffset: 0 };
  readonly logStart = {
    pin: null as unknown,
    setPin(pin: unknown) {
      this.pin = pin;
    },
  };
  readonly replica = { logStartOffset: 0, endOffsetForEpoch: () => ({ epoch: 0, endOffset: this.highWatermark }) };
  chain: Chain = emptyChain(0, START_MS);
  sealed: SealedIndex;
  removalMs = 0;

  constructor(key: ModelPartition["key"], leader: number, sealedMs: number) {
    this.leader = leader;
    this.key = key;
    this.sealed = { ...NOTHING_SEALED, atMs: sealedMs };
  }

  get lastStableOffset(): number {
    return this.highWatermark;
  }
}

/** Every attempt counts. The blocks that were read back are among the GET requests. */
export type Requests = Record<Verb | "readBack", number>;

export type Detail = "coarse" | "full";

export class YearModel {
  readonly store = new MemoryStore(new ManualTime());
  requests: Requests = noRequests();
  /** The size of the last point that was encoded. */
  #pointBytes = 0;
  readonly #bucket = new Bucket(this.store, "").withRetries({ limitMs: SETTINGS.retryLimitMs });
  readonly #random = new SeededRandom(1);
  readonly #partitions: ModelPartition[] = [];
  readonly #node: BackupNode;
  readonly #metadata: Extent;
  #head: PointName;
  #nowMs = START_MS;
  #nameCount = 0;
  #isCounting = false;

  /** @param historyMs The time before the first round, whose records are written as segments only. */
  constructor(historyMs: number) {
    this.store.network = (verb) => this.#attempt(verb);
    this.#node = { ...HOME, settings: SETTINGS, host: { ports: { clock: {} } } } as unknown as BackupNode;
    this.#head = { round: 0, timeMs: START_MS, object: this.#newName(0), isComplete: true };
    const topicIds = Array.from({ length: TOPICS }, () => this.#random.uuid());
    this.#metadata = this.store.run(writeMetadata(this.#bucket, this.#newName(1), topicIds, PARTITIONS / TOPICS));
    for (let at = 0; at < PARTITIONS; at++) {
      const key = { topicId: topicIds[at % TOPICS]!, partition: Math.floor(at / TOPICS) };
      const partition = new ModelPartition(key, at % NODES, START_MS - (SETTINGS.sealAgeMs * at) / PARTITIONS);
      this.#partitions.push(partition);
      this.#writeHistory(partition, START_MS + historyMs);
      partition.removalMs = START_MS + historyMs + (LOG_SEGMENT_MS * at) / PARTITIONS;
    }
    this.#nowMs = START_MS + historyMs;
    this.#head = { ...this.#head, round: historyMs / ROUND_MS };
  }

  /** Resets the counters, and begins to make the requests that change nothing, which are omitted until then. */
  startCounting(): void {
    this.requests = noRequests();
    this.#isCounting = true;
  }

  runRounds(durationMs: number, detail: Detail): void {
    for (const endMs = this.#nowMs + durationMs; this.#nowMs < endMs;) {
      this.#nowMs += ROUND_MS;
      this.store.run(this.#round(this.#head.round + 1, detail));
    }
  }

  /** Returns the virtual time that the sweep took. */
  sweep(sweeper: Sweeper): number {
    const startMs = this.store.time.elapsedMs;
    const init = { bucket: this.#bucket, settings: SETTINGS, head: this.#head, nowMs: () => this.#nowMs };
    this.store.run(sweeper.sweep({ ...init, mayDelete: () => true, inUse: () => new Set(), *requireOwn() {} }));
    return this.store.time.elapsedMs - startMs;
  }

  #attempt(verb: Verb): { delayMs: number; error?: Error } {
    this.requests[verb]++;
    const delayMs = NETWORK.latencyMs;
    if (!this.#random.chance(NETWORK.failureRate)) return { delayMs };
    if (verb === "put") return { delayMs: delayMs + this.#attempt(verb).delayMs };
    return { delayMs, error: new Error("injected failure") };
  }

  #writeHistory(partition: ModelPartition, endMs: number): void {
    const stepMs = Math.min(SETTINGS.sealAgeMs, SETTINGS.segmentBytes / RECORD_BYTES / RECORDS_PER_MS);
    const writer = this.#createWriter(partition);
    for (this.#nowMs = partition.sealed.atMs + stepMs; this.#nowMs <= endMs; this.#nowMs += stepMs) {
      partition.highWatermark = Math.ceil((this.#nowMs - START_MS) * RECORDS_PER_MS);
      // No measurement reads these blocks, so one per segment suffices.
      this.store.run(this.#append(partition, writer, SETTINGS.segmentBytes));
    }
    partition.highWatermark = Math.ceil((endMs - START_MS) * RECORDS_PER_MS);
    partition.replica.logStartOffset = partition.sealed.endOffset;
  }

  *#round(round: number, detail: Detail): Task {
    const step = detail === "full" ? 1 : COARSE_STEP;
    const changed = round % step === 0 ? this.#partitions : [];
    for (const partition of changed) {
      const { sealed, highWatermark } = partition;
      const isLarge = (highWatermark - sealed.endOffset) * RECORD_BYTES >= SETTINGS.segmentBytes;
      if (isLarge || this.#nowMs - sealed.atMs >= SETTINGS.sealAgeMs) yield* this.#seal(partition);
      if (this.#nowMs >= partition.removalMs) yield* this.#removeLogSegment(partition);
      if (!this.#random.chance(ACTIVE_SHARE)) continue;
      const meanRecords = (RECORDS_PER_MS * ROUND_MS * step) / ACTIVE_SHARE;
      partition.highWatermark += Math.round((0.5 + this.#random.next()) * meanRecords);
    }
    if (this.#isCounting) yield* listPoints(this.#bucket, this.#head.round);
    for (let node = 0; node < NODES; node++) {
      yield* this.#upload(
        round,
        changed.filter(({ leader }) => leader === node),
      );
      if (detail === "coarse") continue;
      const part = this.#newName(round);
      yield* this.#bucket.put(dataKey(part), blank(Math.ceil(this.#pointBytes / NODES)));
      // The controller reads the part.
      yield* this.#touch(part);
    }
    const object = this.#newName(round);
    this.#head = { round, timeMs: this.#nowMs, object, isComplete: true };
    if ((this.#nowMs + ROUND_MS) % SETTINGS.thinnedStepMs <= ROUND_MS) {
      const lines = new Map(this.#partitions.map(({ key, chain }) => [chainKey(key), encodeChain(chain)]));
      const header = { format: FORMATS.segments, floor: round, gaps: [], metadata: this.#metadata };
      yield* writeListing(this.#bucket, object, header, lines);
      this.#pointBytes = this.store.sizeOf(dataKey(object));
    } else if (detail === "full") yield* this.#bucket.put(dataKey(object), blank(this.#pointBytes));
    else return;
    yield* publishPoint(this.#bucket, this.#head);
    // Each node loads the point for the next round.
    for (let node = 0; node < NODES; node++) yield* this.#touch(object);
  }

  *#upload(round: number, partitions: readonly ModelPartition[]): Task {
    const packs = new Packs(this.#bucket, SETTINGS.objectBytes, () => this.#newName(round));
    const writer = new ChainWriter({ packs, tuning: SETTINGS, round, nowMs: this.#nowMs });
    const options = { isBase: true, mayContinue: () => true };
    for (const partition of partitions) {
      const log = new BlankLog(partition as unknown as Partition, this.#node, false);
      partition.chain = (yield* writer.extend(log, log.validPart(partition.chain, this.#nowMs), options)).chain;
    }
    yield* packs.flush();
  }

  *#seal(partition: ModelPartition): Task {
    const writer = this.#createWriter(partition);
    yield* writer.continueAfter(partition.sealed.spans);
    yield* this.#append(partition, writer, SETTINGS.blockBytes);
    // The leader checks its store before the upload and before the commit.
    for (let check = 0; check < 2 && this.#isCounting; check++) yield* listPoints(this.#bucket, this.#head.round);
  }

  #createWriter(partition: ModelPartition): SegmentWriter {
    const name = () => ({ version: partition.sealed.version + 1, leaderEpoch: 0, round: this.#head.round });
    const directory = segmentDirectory(chainKey(partition.key));
    return new SegmentWriter({
      bucket: this.#bucket,
      tuning: SETTINGS,
      newKey: (offsets) => segmentKey(directory, { ...name(), ...offsets }, this.#newId()),
    });
  }

  *#append(partition: ModelPartition, writer: SegmentWriter, blockBytes: number): Task {
    const { sealed, highWatermark: endOffset } = partition;
    for (let baseOffset = sealed.endOffset; baseOffset < endOffset;) {
      const run = runOf(baseOffset, endOffset, blockBytes, this.#nowMs);
      yield* writer.add({ ...run, baseOffset, aborts: [] });
      baseOffset = run.endOffset;
    }
    const spans = yield* writer.finish();
    partition.sealed = { version: sealed.version + 1, endOffset, lastEpoch: 0, spans, atMs: this.#nowMs };
    partition.image = { ...partition.image, sealed: encodeSealed(partition.sealed, HOME) };
  }

  *#removeLogSegment(partition: ModelPartition): Task {
    const { spans, endOffset } = partition.sealed;
    partition.removalMs += LOG_SEGMENT_MS;
    partition.replica.logStartOffset = endOffset;
    if (!this.#isCounting) return;
    yield* listPoints(this.#bucket, this.#head.round);
    yield* this.#readBack(clip(spans, endOffset - Math.ceil(LOG_SEGMENT_MS * RECORDS_PER_MS), endOffset));
  }

  *#readBack(spans: readonly Span[]): Task {
    const blocks = spans.filter(({ isPage }) => !isPage);
    this.requests.readBack += blocks.length;
    yield* mapTasks(blocks, blocks.length, ({ object }) => this.#touch(object));
    for (const page of spans.filter(({ isPage }) => isPage)) yield* this.#readBack(yield* readPage(this.#bucket, page));
  }

  /** Makes the request that would read blank contents. */
  *#touch(object: string): Task {
    if (this.#isCounting) yield* this.#bucket.get(dataKey(object), { position: 0, size: 1 }, () => true);
  }

  #newName(round: number): string {
    return objectName(round, this.#newId());
  }

  #newId(): string {
    return (this.#nameCount++).toString(16).padStart(12, "0");
  }
}

function noRequests(): Requests {
  return { put: 0, get: 0, list: 0, delete: 0, readBack: 0 };
}
