import { type BatchInput, encodeBatch, readBatches, stampCrc } from "@chronik/kafka-protocol";
import { Wal } from "@chronik/wal";
import { Scope } from "@chronik/wal/internal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { beforeEach, describe, expect, it } from "vitest";
import { FakeLogger } from "../../controller/duties/testing/fake-metadata.ts";
import { MemoryPartitionLog } from "../../testing/memory-partition-log.ts";
import { checkProducedBatch } from "../replica/append/produced-batch.ts";
import { kafkaBatchFraming } from "../replica/log/batch-framing.ts";
import { ReplicaState } from "../replica/log/replica-state.ts";
import type { Partition } from "../replica/partition.ts";
import { markerBatch } from "../replica/transactions/marker-batch.ts";
import { LogCleaner } from "./log-cleaner.ts";

const RULES = { bytesMax: 1e6, zstd: true, appendTimeMs: null, keysNeeded: null };
const SEGMENT_BYTES = 1000;
const BACKOFF_MS = 100;
const compaction = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: 1e9, deleteRetentionMs: 1e9 };

let scheduler: SimScheduler;
let disk: SimDisk;
let wal: Wal;
let logger: FakeLogger;
let partitions: Partition[];
let cleaner: LogCleaner;
let scope: Scope;
let checkpoints: number;

beforeEach(() => {
  scheduler = new SimScheduler(new SeededRandom(1));
  disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  logger = new FakeLogger();
  checkpoints = 0;
  const { timers, defer } = scheduler;
  wal = Wal.open({
    disk,
    directory: "/data",
    framing: kafkaBatchFraming,
    timers,
    defer,
    wallClock: scheduler,
    options: { journal: { fileBytes: 65_536, readyFilesMax: 1 }, log: { segmentBytesMax: SEGMENT_BYTES } },
    onFailure: (error) => {
      throw error;
    },
  });
  partitions = ["a", "b"].map(partitionOf);
  cleaner = new LogCleaner({
    partitions: () => partitions,
    checkpoint: (done) => {
      checkpoints++;
      wal.checkpoint(done);
    },
    clock: { monotonicMs: () => scheduler.nowMs(), nowMs: () => scheduler.nowMs() },
    retentionTime: scheduler,
    ages: { nowMs: () => scheduler.nowMs(), expiry: () => () => true },
    random: { below: () => 5, uuid: () => "" },
    compression: { compress: (_, bytes) => bytes, decompress: (_, bytes) => bytes },
    logger,
    keyBytesMax: 24_000,
    backoffMs: BACKOFF_MS,
  });
  scope = new Scope({ set: timers.set, defer });
  cleaner.runIn(scope);
});

/** Creates a replica whose log is fully committed. */
function partitionOf(topic: string): Partition {
  const topicId = topic.repeat(32);
  const replica = new ReplicaState(wal.createPartition({ topicId, topic, partition: 0 }));
  replica.load();
  const partition = {
    topic,
    key: { topicId, partition: 0 },
    replica,
    fault: null,
    isr: [1],
    image: { replicas: [1] },
    config: { compaction, segmentBytes: SEGMENT_BYTES },
    logStart: { pin: null },
    get highWatermark() {
      return replica.durableEndOffset;
    },
    get lastStableOffset() {
      return Math.min(replica.durableEndOffset, replica.firstUnstableOffset);
    },
  };
  return partition as unknown as Partition;
}

/** Writes `count` batches with the same key. */
function fill(partition: Partition, count: number): void {
  append(partition, count);
  wal.checkpoint((error) => expect(error).toBeNull());
  scheduler.drain();
}

function append({ replica }: Partition, count: number): void {
  for (; count > 0; count--) {
    const records = [{ timestamp: 0, key: Uint8Array.of(1), value: new Uint8Array(200) }];
    const checked = checkProducedBatch(encodeBatch({ records }), RULES);
    if (checked.kind === "accepted") replica.appendAsLeader(checked.batch, 0, () => {});
  }
  scheduler.drain();
}

const sizes = () => partitions.map(({ replica }) => replica.log.sizeBytes);

describe("LogCleaner", () => {
  it("compacts logs one at a time, and again when the dirty ratio is reached", () => {
    for (const partition of partitions) fill(partition, 20);
    const before = sizes();
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes().every((size, at) => size < before[at]! / 3)).toBe(true);
    expect(cleaner.stats).toMatchObject({ passes: 2, failures: 0, pendingLogs: 0, dirtyRatioMax: 0 });
    const after = sizes();
    scheduler.advance(1000);
    expect(sizes()).toEqual(after);
    fill(partitions[0]!, 20);
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes()[0]).toBeLessThan(before[0]! / 3);
  });

  it("compacts a batch that has more records than the dedupe buffer has slots", () => {
    const [partition] = partitions as [Partition];
    const records = Array.from({ length: 1100 }, () => ({
      timestamp: 0,
      key: Uint8Array.of(1),
      value: Uint8Array.of(),
    }));
    const checked = checkProducedBatch(encodeBatch({ records }), RULES);
    if (checked.kind === "accepted") partition.replica.appendAsLeader(checked.batch, 0, () => {});
    fill(partition, 20);
    expect(partition.replica.logEndOffset).toBe(1120);
    const before = sizes()[0]!;
    scheduler.advance(3 * BACKOFF_MS + 100);
    expect(sizes()[0]).toBeLessThan(before / 3);
  });

  it("stops at the last stable offset, since open transactions may still abort", () => {
    const [partition] = partitions as [Partition];
    const producer = { producerId: 7, producerEpoch: 0, baseSequence: 0, transactional: true };
    const records = [{ timestamp: 0, key: Uint8Array.of(1), value: new Uint8Array(200) }];
    const opening = checkProducedBatch(encodeBatch({ records, ...producer }), RULES);
    if (opening.kind === "accepted") partition.replica.appendAsLeader(opening.batch, 0, () => {});
    fill(partition, 20);
    const before = sizes()[0]!;
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes()[0]).toBe(before);
    const end = {
      producerId: 7,
      producerEpoch: 0,
      coordinatorEpoch: 1,
      result: "commit",
      transactionVersion: 1,
    } as const;
    partition.replica.appendAsLeader(markerBatch(end, 0), 0, () => {});
    scheduler.drain();
    partition.replica.committed(partition.highWatermark);
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes()[0]).toBeLessThan(before / 3);
  });

  it("requests a checkpoint if only that blocks compaction, at most once every few seconds", () => {
    const [partition] = partitions as [Partition];
    append(partition, 20);
    const before = sizes()[0]!;
    scheduler.advance(BACKOFF_MS + 100);
    expect([checkpoints, sizes()[0]! < before / 3]).toEqual([1, true]);
    append(partition, 20);
    scheduler.advance(3000);
    expect([checkpoints, sizes()[0]! > before]).toEqual([1, true]);
    scheduler.advance(3000);
    expect([checkpoints, sizes()[0]! < before / 2]).toEqual([2, true]);
    scheduler.advance(60_000);
    expect(checkpoints).toBe(2);
  });

  it("leaves a log unchanged on disk failure, logs the cause, moves on and retries later", () => {
    for (const partition of partitions) fill(partition, 20);
    const before = sizes();
    const lift = disk.plant({ on: "write", path: "/a-0/", code: "EIO" });
    scheduler.advance(BACKOFF_MS + 50);
    expect(sizes()[0]).toBe(before[0]);
    expect(sizes()[1]).toBeLessThan(before[1]! / 3);
    expect(logger.lines.join()).toContain("log compaction failed");
    lift();
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes()[0]).toBeLessThan(before[0]! / 3);
  });

  it("moves on to the next log if reading a log's age fails", () => {
    const [unreadable, other] = partitions as [Partition, Partition];
    Object.assign(unreadable.config, { compaction: { ...compaction, dirtyRatioMin: 1, lagMsMax: 1 } });
    for (const partition of partitions) fill(partition, 20);
    const before = sizes();
    disk.plant({ on: "read", path: "/a-0/", code: "EIO" });
    scheduler.advance(BACKOFF_MS + 50);
    expect(sizes()[0]).toBe(before[0]);
    expect(other.replica.log.sizeBytes).toBeLessThan(before[1]! / 3);
    expect(logger.lines.join()).toContain("log compaction failed");
  });

  it("stops removing tombstones mid-pass once a replica may be missing them", () => {
    const [partition] = partitions as [Partition];
    Object.assign(partition.config, { compaction: { ...compaction, deleteRetentionMs: 0 } });
    const tombstones = () => {
      const { logEndOffset } = partition.replica;
      let count = 0;
      for (let offset = 0; offset < logEndOffset;) {
        for (const { header } of readBatches(partition.replica.read({ offset, bytesMax: 1e6 }))) {
          count += header.recordsCount;
          offset = header.baseOffset + header.lastOffsetDelta + 1;
        }
      }
      return count;
    };
    const bury = (firstKey: number) => {
      for (let key = firstKey; key < firstKey + 200; key++) {
        const records = [{ timestamp: 0, key: Uint8Array.of(key >> 8, key), value: null }];
        const checked = checkProducedBatch(encodeBatch({ records }), RULES);
        if (checked.kind === "accepted") partition.replica.appendAsLeader(checked.batch, 0, () => {});
      }
      fill(partition, 5);
    };
    bury(0);
    scheduler.advance(BACKOFF_MS + 500);
    const before = tombstones();
    expect(before).toBeGreaterThan(190);
    bury(200);
    let changes = 0;
    disk.onBoundary = () => {
      if (++changes === 40) Object.assign(partition, { image: { replicas: [1, 2] } });
    };
    scheduler.advance(1000);
    expect(changes).toBeGreaterThan(100);
    const left = tombstones() - 200;
    expect(left).toBeGreaterThan(50);
    expect(left).toBeLessThan(before - 10);
  });

  it("compacts around undecodable batches and logs their offset", () => {
    const [partition] = partitions as [Partition];
    fill(partition, 20);
    const broken = encodeBatch({
      baseOffset: 20,
      partitionLeaderEpoch: 0,
      records: [{ timestamp: 0, key: null, value: new Uint8Array(50) }],
    });
    broken[61]! = 99;
    stampCrc(broken, 0, broken.length);
    partition.replica.appendAsFollower(broken, (error) => expect(error).toBeNull());
    fill(partition, 20);
    const before = sizes();
    scheduler.advance(BACKOFF_MS + 100);
    expect(sizes()[0]).toBeLessThan(before[0]! / 3);
    expect(partition.replica.read({ offset: 20, bytesMax: 1 })).toEqual(broken);
    expect(logger.lines.join()).toContain("records that cannot be decoded");
  });

  it("does no more work after being stopped mid-pass", () => {
    fill(partitions[0]!, 40);
    const before = sizes();
    scheduler.advance(BACKOFF_MS);
    scope.close();
    scheduler.advance(1000);
    expect(sizes()).toEqual(before);
    expect(disk.list("/data/a-0").filter((name) => name.endsWith(".cleaned"))).toEqual([]);
  });
});

describe("a follower that starts with an old copy of the log", () => {
  const record = (key: number, value: Uint8Array | null) => ({ timestamp: 0, key: Uint8Array.of(key), value });
  const VALUE = record(7, Uint8Array.of(1));
  const TOMBSTONE = record(7, null);
  const PRODUCER = { producerId: 7, producerEpoch: 0, baseSequence: 0 };

  function produce({ replica }: Partition, batch: BatchInput): void {
    const checked = checkProducedBatch(encodeBatch(batch), RULES);
    if (checked.kind !== "accepted") throw new Error("the batch was rejected");
    replica.appendAsLeader(checked.batch, 0, () => {});
  }

  /** Each history writes a record at offset 0 and the tombstone or marker for it at offset 1. */
  const HISTORIES: Record<string, (partition: Partition) => void> = {
    "a tombstone": (partition) => {
      for (const one of [VALUE, TOMBSTONE]) produce(partition, { records: [one] });
    },
    "a tombstone beside a record that stays": (partition) => {
      for (const records of [[VALUE], [TOMBSTONE, record(8, Uint8Array.of(1))]]) produce(partition, { records });
    },
    "the last tombstone of a producer": (partition) => {
      produce(partition, { records: [VALUE] });
      produce(partition, { records: [TOMBSTONE], ...PRODUCER });
    },
    "the marker of a transaction": (partition) => {
      produce(partition, { records: [VALUE], ...PRODUCER, transactional: true });
      const end = { ...PRODUCER, coordinatorEpoch: 1, result: "abort", transactionVersion: 1 } as const;
      partition.replica.appendAsLeader(markerBatch(end, 0), 0, () => {});
      partition.replica.committed(2);
      // The producer's last batch would keep its header.
      produce(partition, { records: [record(8, Uint8Array.of(1))], ...PRODUCER, producerEpoch: 1 });
    },
  };

  /** Returns batches as a leader would send them. */
  function batchesFrom({ replica }: Partition, offset: number): Uint8Array {
    const bytes = replica.read({ offset, bytesMax: 1e6 });
    const { baseOffset, sizeBytes } = kafkaBatchFraming.frame(bytes, 0)!;
    if (baseOffset === offset) return bytes;
    return Buffer.concat([
      kafkaBatchFraming.remainder(bytes.subarray(0, sizeBytes), offset)!,
      bytes.subarray(sizeBytes),
    ]);
  }

  function followerWith(batches: readonly Uint8Array[]): ReplicaState {
    const log = new MemoryPartitionLog();
    for (const batch of batches) log.appendAsFollower(batch, () => {});
    const follower = new ReplicaState(log);
    follower.follows(1);
    return follower;
  }

  /** Returns the first batches as they were written. */
  function compactAfter(history: string, leader: Partition): readonly Uint8Array[] {
    Object.assign(leader.config, { compaction: { ...compaction, deleteRetentionMs: 1 } });
    HISTORIES[history]!(leader);
    append(leader, 2);
    const copy: Uint8Array[] = [];
    for (let offset = 0; offset < leader.replica.logEndOffset;) {
      copy.push(leader.replica.read({ offset, bytesMax: 1 }).slice());
      offset = kafkaBatchFraming.frame(copy.at(-1)!, 0)!.lastOffset + 1;
    }
    // The marker for removed tombstones survives later passes.
    for (let pass = 0; pass < 5; pass++) {
      fill(leader, 20);
      scheduler.advance(BACKOFF_MS + 100);
    }
    return copy;
  }

  function goesOn(follower: ReplicaState, leader: Partition): boolean {
    const { logEndOffset } = follower;
    try {
      follower.appendAsFollower(batchesFrom(leader, logEndOffset), () => {});
      return follower.logEndOffset > logEndOffset;
    } catch (error) {
      expect((error as Error).message).toMatch(/^the log may hold deleted keys/);
      return false;
    }
  }

  it.each(Object.keys(HISTORIES))("is rejected if and only if it has missed %s", (history) => {
    const [leader] = partitions as [Partition];
    const copy = compactAfter(history, leader);
    const counts = Array.from({ length: copy.length + 1 }, (_, count) => count);
    expect(counts.filter((count) => !goesOn(followerWith(copy.slice(0, count)), leader))).toEqual([1]);
  });

  it("is treated like a refilled follower that got its first records from another leader", () => {
    const [leader] = partitions as [Partition];
    const [first] = compactAfter("a tombstone", leader);
    const outcomes = [1, 2].map((nextLeader) => {
      const follower = followerWith([]);
      follower.appendAsFollower(first!, () => {});
      follower.follows(nextLeader);
      return goesOn(follower, leader);
    });
    expect(outcomes).toEqual([true, false]);
  });
});
