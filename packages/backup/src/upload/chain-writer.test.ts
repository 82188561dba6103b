import type { Partition } from "@chronik/broker/internal";
import { encodeBatch } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import { type Chain, emptyChain } from "../bucket/chain.ts";
import { batchOf, ChainReader, endOffsetOf } from "../bucket/chain-reader.ts";
import type { ObjectStore } from "../ports.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { backupScope } from "../task-errors.ts";
import { ChainWriter } from "./chain-writer.ts";
import { awaitsRepair, CutLog } from "./cut-log.ts";
import { Packs } from "./packs.ts";

const PRODUCER_ID = 7;
const IN_TRANSACTION = { transactional: true, producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 0 };

function batch(baseOffset: number, endOffset: number, fields = {}): Uint8Array {
  const records = Array.from({ length: endOffset - baseOffset }, () => ({ key: null, value: null, timestamp: 1 }));
  return encodeBatch({ baseOffset, partitionLeaderEpoch: 0, records, ...fields });
}

/** A tiered partition whose log has these batches. With `lostOffset`, it was elected after the first upload. */
function logOf(batches: readonly Uint8Array[], logStartOffset = 0, lostOffset?: number): CutLog {
  const endOf = (bytes: Uint8Array) => endOffsetOf(batchOf(bytes).header);
  const highWatermark = endOf(batches.at(-1)!);
  const loss = lostOffset !== undefined && {
    losses: [{ leaderEpoch: 4, endOffset: lostOffset, returned: { lastEpoch: 0, endOffset: highWatermark } }],
    unclean: { last: { leaderEpoch: 4, endOffset: highWatermark } },
  };
  const logStart = { pin: null as unknown, setPin: (pin: unknown) => Object.assign(logStart, { pin }) };
  const read = ({ offset }: { offset: number }) => batches.find((bytes) => endOf(bytes) > offset)!.slice();
  const partition = {
    key: { topicId: "a", partition: 0 },
    config: {},
    startOffset: 0,
    highWatermark,
    logStart,
    image: { leaderEpoch: loss ? 4 : 2, tieredStartOffset: 0, ...loss },
    replica: { logStartOffset, isRecent: () => true, read },
  };
  return new CutLog(partition as unknown as Partition, { nowMs: () => 0, monotonicMs: () => 0 });
}

/** Uploads one log and joins another to it. Returns each batch's offsets, record count and aborted transactions. */
async function joined(before: CutLog, after: CutLog) {
  const objects = new Map<string, Buffer>();
  const later = (work: () => void) => clearImmediate.bind(null, setImmediate(work));
  const store: Pick<ObjectStore, "url" | "put" | "get"> = {
    url: "test:",
    put: (key, { chunks }, done) => later(() => done(objects.set(key, Buffer.concat(chunks)) && null)),
    get: (key, range, done) => later(() => done(objects.get(key)!.subarray(range!.position).subarray(0, range!.size))),
  };
  const bucket = new Bucket(store as ObjectStore, "");
  const packs = new Packs(bucket, 1, () => `1-${Math.random()}`);
  const writer = new ChainWriter({ bucket, packs, tuning: DEFAULT_TUNING, nowMs: 0 });
  function* upload(log: CutLog, from: Chain): Task<Chain> {
    const { chain } = yield* writer.extend(log, from, { isBase: true, mayContinue: () => true });
    yield* packs.flush();
    return { ...chain, leaderEpoch: log.leaderEpoch };
  }
  function* run(): Task<unknown[]> {
    const { chain } = (yield* writer.join(after, after.validPart(yield* upload(before, emptyChain(0)), 0)))!;
    const reader = new ChainReader(bucket, yield* upload(after, chain));
    const rows: unknown[] = [];
    for (let next = yield* reader.next(); next !== null; next = yield* reader.next()) {
      const aborted = next.span.aborts.map(([producerId]) => producerId);
      for (const { header } of next.batches) {
        rows.push([header.baseOffset, endOffsetOf(header), header.recordsCount, ...aborted]);
      }
    }
    return rows;
  }
  return new Promise((resolve) => backupScope(nodeTimers).runCatching(run(), resolve));
}

it("replaces the records between a loss and the log with an empty batch", async () => {
  const before = logOf([batch(0, 2), batch(2, 6), batch(6, 9)]);
  expect(await joined(before, logOf([batch(8, 10)], 8, 4))).toEqual([
    [0, 2, 2],
    [2, 8, 0],
    [8, 10, 2],
  ]);
});

it("joins a log that was trimmed within a batch", async () => {
  expect(await joined(logOf([batch(0, 2)]), logOf([batch(5, 9), batch(9, 10)], 7, 2))).toEqual([
    [0, 2, 2],
    [2, 5, 0],
    [5, 9, 4],
    [9, 10, 1],
  ]);
});

it("drops a batch of another history that reaches into the log", async () => {
  expect(await joined(logOf([batch(0, 2), batch(2, 6)]), logOf([batch(4, 5)], 4, 5))).toEqual([
    [0, 2, 2],
    [2, 4, 0],
    [4, 5, 1],
  ]);
});

it("keeps the records around a transaction without a known outcome, and counts it as aborted", async () => {
  const before = logOf([batch(0, 2, IN_TRANSACTION), batch(2, 4), batch(4, 5)]);
  expect(await joined(before, logOf([batch(4, 5), batch(5, 6)], 4, 5))).toEqual([
    [0, 2, 2, PRODUCER_ID],
    [2, 4, 2, PRODUCER_ID],
    [4, 5, 1],
    [5, 6, 1],
  ]);
});

it("does not blame a loss for the records that an outdated chain lacks before it", () => {
  const { partition } = logOf([batch(8, 10)], 8, 6);
  const isExplained = (endOffset: number) => awaitsRepair(partition, { ...emptyChain(0), leaderEpoch: 0, endOffset });
  expect([5, 6].map(isExplained)).toEqual([false, true]);
});
