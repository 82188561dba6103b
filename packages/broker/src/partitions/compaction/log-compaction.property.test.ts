import {
  decodeEndTxnMarker,
  decodeRecords,
  encodeBatch,
  isControlBatch,
  isTransactionalBatch,
  type LocatedBatch,
  readBatches,
} from "@chronik/kafka-protocol";
import { runs } from "@chronik/testkit/test-size";
import { Wal } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { BatchJobRunner } from "../../ports.ts";
import { checkProducedBatch } from "../replica/append/produced-batch.ts";
import { kafkaBatchFraming } from "../replica/log/batch-framing.ts";
import { ReplicaState } from "../replica/log/replica-state.ts";
import type { Partition } from "../replica/partition.ts";
import { ProducerStates } from "../replica/producers/producer-state.ts";
import { abortedAmong } from "../replica/read/consumer-read.ts";
import { markerBatch } from "../replica/transactions/marker-batch.ts";
import { runBatchJob } from "./batch-job.ts";
import { dirtinessOf } from "./dirtiness.ts";
import { KeyHash } from "./key-hash.ts";
import { LogCompaction } from "./log-compaction.ts";

const KEY = { topicId: "0123456789abcdef0123456789abcdef", partition: 0 };
const RULES = { bytesMax: 1e6, zstd: true, appendTimeMs: null, keysNeeded: null };
const DELETE_RETENTION_MS = 50;
const SEGMENT_BYTES = 700;
const compaction = { dirtyRatioMin: 0, lagMsMin: 0, lagMsMax: 1e9, deleteRetentionMs: DELETE_RETENTION_MS };
const NO_CODEC = {
  compress: () => new Uint8Array(0),
  decompress: () => new Uint8Array(0),
};

interface Written {
  readonly key: number;
  readonly value: number | null;
}

/** What was written at one offset. */
interface Entry extends Partial<Written> {
  /** Undefined outside a transaction. */
  readonly producerId?: number;
  /** Set for markers. */
  readonly result?: "commit" | "abort";
}

/** Transactional producer ids. */
const TRANSACTIONAL = [8, 9];

/** One replica, and what was written to it. */
class System {
  readonly #scheduler: SimScheduler;
  readonly #disk: SimDisk;
  readonly #written: Entry[] = [];
  #wal: Wal;
  #replica: ReplicaState;
  #highWatermark = 0;
  readonly #sequences = new Map<number, number>();
  readonly #epochs = new Map<number, number>();
  #nowMs = 1000;
  passes = 0;
  /** Simulates a worker thread: everything except shared memory is copied. */
  readonly #thread: BatchJobRunner = {
    run: (job, done) => {
      const sent = { ...job, batch: job.batch.slice() };
      this.#scheduler.complete(() => done(runBatchJob(sent, NO_CODEC)));
    },
  };
  readonly #usesThread: boolean;

  constructor(seed: number) {
    this.#usesThread = seed % 2 === 0;
    this.#scheduler = new SimScheduler(new SeededRandom(seed));
    this.#disk = new SimDisk(this.#scheduler);
    this.#disk.makeFolder("/data");
    this.#disk.syncFolderNow("/");
    this.#wal = this.#open();
    this.#replica = new ReplicaState(this.#wal.createPartition({ ...KEY, topic: "topic" }));
    this.#replica.load();
    this.#scheduler.drain();
  }

  /** @param producerId Null for a non-idempotent producer. */
  append(written: readonly Written[], producerId: number | null): void {
    const records = written.map(({ key, value }) => ({
      timestamp: this.#nowMs,
      key: Uint8Array.of(key),
      value: value === null ? null : new Uint8Array(20).fill(value),
    }));
    const transactional = producerId !== null && TRANSACTIONAL.includes(producerId);
    const batch = producerId === null ? { records } : { records, ...this.#producer(producerId, records.length) };
    const checked = checkProducedBatch(encodeBatch({ ...batch, transactional }), RULES);
    if (checked.kind === "refused") throw new Error(`rejected: ${checked.message}`);
    this.#replica.appendAsLeader(checked.batch, 0, () => {});
    this.#written.push(...written.map((one) => (transactional ? { ...one, producerId } : one)));
  }

  #producer(producerId: number, recordCount: number) {
    const baseSequence = this.#sequences.get(producerId) ?? 0;
    this.#sequences.set(producerId, baseSequence + recordCount);
    return { producerId, producerEpoch: this.#epochs.get(producerId) ?? 0, baseSequence };
  }

  /** Writes a marker, in the epoch of the transaction or in the next one. */
  end(producerId: number, result: "commit" | "abort", transactionVersion: 1 | 2): void {
    const producerEpoch = (this.#epochs.get(producerId) ?? 0) + transactionVersion - 1;
    if (transactionVersion === 2) this.#sequences.delete(producerId);
    this.#epochs.set(producerId, producerEpoch);
    const end = { producerId, producerEpoch, coordinatorEpoch: 1, result, transactionVersion };
    this.#replica.appendAsLeader(markerBatch(end, this.#nowMs), 0, () => {});
    this.#written.push({ producerId, result });
  }

  settle(): void {
    this.#scheduler.drain();
  }

  checkpoint(): void {
    this.#wal.checkpoint((error) => expect(error).toBeNull());
    this.settle();
  }

  /** Makes everything except the last segment eligible for compaction. */
  ripen(): void {
    this.settle();
    this.commit(1);
    this.checkpoint();
  }

  commit(part: number): void {
    const { durableEndOffset } = this.#replica;
    const to = this.#highWatermark + Math.floor(part * (durableEndOffset - this.#highWatermark + 1));
    this.#highWatermark = Math.min(to, durableEndOffset);
    this.#replica.committed(this.#highWatermark);
  }

  pass(timeMs: number): void {
    this.#nowMs += timeMs;
  }

  /** Truncates uncommitted records at a batch boundary. */
  truncate(part: number): void {
    const { logEndOffset } = this.#replica;
    const offset = Math.ceil(this.#highWatermark + part * (logEndOffset - this.#highWatermark));
    this.#replica.truncateTo(offset, () => {});
    if (this.#replica.logEndOffset < this.#highWatermark) this.#highWatermark = this.#replica.logEndOffset;
    this.#written.length = this.#replica.logEndOffset;
    this.settle();
  }

  restart(how: "kill" | "powerCut", seed: number): void {
    if (how === "powerCut") this.#disk.restart(seed);
    else this.#disk.restartProcess();
    this.#scheduler.clear();
    this.#wal = this.#open();
    this.#replica = new ReplicaState(this.#wal.partition(KEY) ?? this.#wal.createPartition({ ...KEY, topic: "topic" }));
    this.#replica.load();
    this.#replica.committed(this.#highWatermark);
    expect(this.#replica.logEndOffset).toBeGreaterThanOrEqual(this.#highWatermark);
    this.#written.length = Math.min(this.#written.length, this.#replica.logEndOffset);
  }

  /** Runs up to `stepsMax` steps of a pass. */
  compact(stepsMax: number): void {
    const { log } = this.#replica;
    const config = { compaction, segmentBytes: SEGMENT_BYTES };
    const lastStableOffset = Math.min(this.#highWatermark, this.#replica.firstUnstableOffset);
    const partition = { config, replica: this.#replica, lastStableOffset, fault: null, logStart: { pin: null } };
    const dirtiness = dirtinessOf(partition as unknown as Partition, {
      nowMs: () => this.#nowMs,
      expiry: () => () => true,
    });
    if (dirtiness === null) return;
    const before = log.sizeBytes;
    const pass = new LogCompaction({
      replica: this.#replica,
      endOffset: dirtiness.endOffset,
      segmentBytes: SEGMENT_BYTES,
      keyBytesMax: 0,
      hash: new KeyHash([1, 2, 3, 4]),
      compression: NO_CODEC,
      ...(this.#usesThread && { thread: this.#thread, recordsHereMax: 2 }),
      rules: {
        nowMs: this.#nowMs,
        stampMs: this.#nowMs,
        deleteRetentionMs: DELETE_RETENTION_MS,
        tombstonesMayGo: true,
      },
    });
    for (let steps = 0; steps < stepsMax; steps++) {
      let resumed = false;
      const progress = pass.step((error) => {
        expect(error).toBeNull();
        resumed = true;
      });
      if (progress === "finished") {
        this.passes++;
        expect(log.sizeBytes).toBeLessThanOrEqual(before + 61);
        return;
      }
      if (progress === "more") continue;
      this.settle();
      expect(resumed).toBe(true);
    }
    pass.abort();
  }

  /** Checks that reading up to any committed offset, or to the end, yields the written state minus aborted records. */
  check(): void {
    const { log } = this.#replica;
    if (log.readableEndOffset < log.logEndOffset) return;
    const found: (Written & { offset: number })[] = [];
    const written = withoutAborted(this.#written);
    let offset = 0;
    while (offset < log.logEndOffset) {
      const bytes = log.read({ offset, bytesMax: 1000 });
      const aborted = abortedAmong(this.#replica, bytes);
      for (const { header, position } of readBatches(bytes)) {
        expect(header.baseOffset).toBe(offset);
        offset += header.lastOffsetDelta + 1;
        const { producerId, baseOffset } = header;
        const isAborted = aborted.some((one) => one.producerId === producerId && isWithin(baseOffset, one));
        if (isAborted || isControlBatch(header.attributes)) continue;
        for (const record of decodeRecords(bytes, position)) {
          found.push({ key: record.key![0]!, value: record.value?.[0] ?? null, offset: record.offset });
        }
      }
    }
    for (const { key, value, offset: at } of found) expect({ key, value }).toEqual(written[at]);
    for (const end of [this.#highWatermark, log.logEndOffset]) {
      const read = found.filter((record) => record.offset < end);
      expect(stateAfter(read)).toEqual(stateAfter(written.slice(0, end)));
    }
    this.#checkTransactions();
  }

  /** Checks that no marker is removed before its transaction's batches, so no completed transaction looks open. */
  #checkTransactions(): void {
    const open = new Map<number, number>();
    this.#written.forEach(({ producerId, result }, offset) => {
      if (producerId === undefined) return;
      if (result !== undefined) open.delete(producerId);
      else if (!open.has(producerId)) open.set(producerId, offset);
    });
    const states = new ProducerStates();
    for (const { header, position, bytes } of this.#batches()) {
      const { producerId, producerEpoch, baseOffset: at, attributes } = header;
      if (producerId < 0) continue;
      if (isControlBatch(attributes)) {
        const marker = decodeEndTxnMarker(decodeRecords(bytes, position)[0]!)!;
        states.ended({ ...marker, producerId, producerEpoch, offset: at, timestamp: 0 });
      } else {
        const isTransactional = isTransactionalBatch(attributes);
        states.appended({ ...header, recordCount: header.lastOffsetDelta + 1, isTransactional });
      }
    }
    for (const producerId of TRANSACTIONAL)
      expect(states.transactions.openSince(producerId)).toBe(open.get(producerId));
  }

  *#batches(): Generator<LocatedBatch & { readonly bytes: Uint8Array }> {
    const { log } = this.#replica;
    for (let offset = 0; offset < log.logEndOffset;) {
      const bytes = log.read({ offset, bytesMax: 1000 });
      for (const located of readBatches(bytes)) {
        yield { ...located, bytes };
        offset = located.header.baseOffset + located.header.lastOffsetDelta + 1;
      }
    }
  }

  #open(): Wal {
    return Wal.open({
      disk: this.#disk,
      directory: "/data",
      framing: kafkaBatchFraming,
      defer: this.#scheduler.defer,
      timers: this.#scheduler.timers,
      wallClock: this.#scheduler,
      options: {
        journal: { fileBytes: 16_384, firstFileBytes: 8192, readyFilesMax: 1 },
        log: { segmentBytesMax: SEGMENT_BYTES },
      },
      onFailure: (error) => {
        throw error;
      },
    });
  }
}

function isWithin(offset: number, { firstOffset, lastOffset }: { firstOffset: number; lastOffset: number }): boolean {
  return firstOffset <= offset && offset <= lastOffset;
}

/** Indexed by offset. Markers and aborted records are undefined. */
function withoutAborted(entries: readonly Entry[]): (Written | undefined)[] {
  const left = entries.map(({ key, value }) => (key === undefined ? undefined : { key, value: value ?? null }));
  const open = new Map<number, number[]>(TRANSACTIONAL.map((producerId) => [producerId, []]));
  entries.forEach(({ producerId, result }, offset) => {
    if (producerId === undefined) return;
    const offsets = open.get(producerId)!;
    if (result === undefined) offsets.push(offset);
    else {
      if (result === "abort") for (const aborted of offsets) left[aborted] = undefined;
      offsets.length = 0;
    }
  });
  return left;
}

function stateAfter(written: readonly (Written | undefined)[]): Map<number, number> {
  const state = new Map<number, number>();
  for (const one of written) {
    if (one === undefined) continue;
    if (one.value === null) state.delete(one.key);
    else state.set(one.key, one.value);
  }
  return new Map([...state].sort(([left], [right]) => left - right));
}

type Operation = readonly [name: string, operate: (system: System) => void];

const part = fc.double({ min: 0, max: 1, noNaN: true });
const keyMax = fc.constantFrom(3, 3, 100);
const written = keyMax.chain((max) =>
  fc.record({ key: fc.nat({ max }), value: fc.option(fc.nat({ max: 255 }), { freq: 3 }) }),
);
const operation: fc.Arbitrary<Operation> = fc.oneof(
  {
    weight: 12,
    arbitrary: fc
      .tuple(fc.array(written, { minLength: 1, maxLength: 12 }), fc.constantFrom(null, null, 7, 7, ...TRANSACTIONAL))
      .map(([records, producerId]): Operation => ["append", (system) => system.append(records, producerId)]),
  },
  {
    weight: 6,
    arbitrary: fc
      .tuple(
        fc.constantFrom(...TRANSACTIONAL),
        fc.constantFrom("commit" as const, "abort" as const),
        fc.constantFrom(1 as const, 2 as const),
      )
      .map((end): Operation => ["end", (system) => system.end(...end)]),
  },
  { weight: 3, arbitrary: fc.constant<Operation>(["settle", (system) => system.settle()]) },
  { weight: 2, arbitrary: fc.constant<Operation>(["checkpoint", (system) => system.checkpoint()]) },
  { weight: 4, arbitrary: fc.constant<Operation>(["ripen", (system) => system.ripen()]) },
  { weight: 4, arbitrary: part.map((to): Operation => ["commit", (system) => system.commit(to)]) },
  { weight: 2, arbitrary: fc.nat({ max: 60 }).map((ms): Operation => ["pass", (system) => system.pass(ms)]) },
  { weight: 1, arbitrary: part.map((at): Operation => ["truncate", (system) => system.truncate(at)]) },
  {
    weight: 3,
    arbitrary: fc.nat({ max: 60 }).map(
      (ms): Operation => [
        "clean",
        (system) => {
          system.pass(ms);
          for (const producerId of TRANSACTIONAL) system.end(producerId, "commit", 1);
          system.ripen();
          system.compact(1000);
        },
      ],
    ),
  },
  {
    weight: 5,
    arbitrary: fc
      .constantFrom(2, 5, 1000, 1000, 1000)
      .map((steps): Operation => ["compact", (system) => system.compact(steps)]),
  },
  {
    weight: 1,
    arbitrary: fc
      .tuple(fc.constantFrom("kill" as const, "powerCut" as const), fc.nat())
      .map(([how, seed]): Operation => ["restart", (system) => system.restart(how, seed)]),
  },
);

it("preserves the latest value of every key under any sequence of operations", () => {
  let passes = 0;
  fc.assert(
    fc.property(fc.nat(), fc.array(operation, { minLength: 20, maxLength: 80 }), (seed, operations) => {
      const system = new System(seed);
      for (const [name, operate] of operations) {
        operate(system);
        if (name !== "append" && name !== "end" && name !== "commit" && name !== "pass") system.check();
      }
      passes += system.passes;
    }),
    { numRuns: runs(60) },
  );
  // Random inputs give about three passes per two runs.
  expect(passes).toBeGreaterThan(0);
});
