import type { Partition } from "@chronik/broker/internal";
import { ManualTime } from "@chronik/testkit";
import type { Task } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { Bucket, isSegment, objectName } from "../bucket/bucket.ts";
import { type Chain, emptyChain } from "../bucket/chain.ts";
import type { BackupNode } from "../node.ts";
import { encodeSealed } from "../sealed/sealed-index.ts";
import { DEFAULT_TUNING } from "../settings.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { batchAt, offsetsBetween, readValues, seal, TOPIC_ID } from "../testing/segments.ts";
import { ChainWriter } from "./chain-writer.ts";
import { CutLog } from "./cut-log.ts";
import { Packs } from "./packs.ts";

const PRODUCER_ID = 7;
const IN_TRANSACTION = { transactional: true, producerId: PRODUCER_ID, producerEpoch: 0, baseSequence: 0 };
const HOME = { directory: "", location: "memory:" };
const NODE = {
  ...HOME,
  bucket: new Bucket(new MemoryStore(new ManualTime()), ""),
  host: { ports: { clock: { nowMs: () => 0, monotonicMs: () => 0 } } },
} as unknown as BackupNode;

/** A tiered partition. The batch with each offset from the log's start on is at that index. */
function logOf(batches: readonly Uint8Array[], logStartOffset = 0, image: Partial<Partition["image"]> = {}): CutLog {
  const logStart = { pin: null as unknown, setPin: (pin: unknown) => Object.assign(logStart, { pin }) };
  const partition = {
    key: { topicId: TOPIC_ID, partition: 0 },
    config: { compaction: null },
    startOffset: 0,
    highWatermark: batches.length,
    logStart,
    image: { leaderEpoch: 2, tieredStartOffset: 0, ...image },
    replica: {
      logStartOffset,
      log: {
        sizeBytes: 0,
        readInto({ offset }: { offset: number }, target: Uint8Array) {
          target.set(batches[offset]!);
          return batches[offset]!.length;
        },
      },
      isRecent: () => true,
      endOffsetForEpoch: () => ({ epoch: 0, endOffset: batches.length }),
    },
  };
  return new CutLog(partition as unknown as Partition, NODE, false);
}

/** The partition after an election that has lost the records from an offset on. */
function lossAt(endOffset: number): Partial<Partition["image"]> {
  const last = { leaderEpoch: 4, endOffset };
  return { leaderEpoch: 4, losses: [last], unclean: { requested: false, offers: [], last } };
}

function batchesOf(values: string): Uint8Array[] {
  return [...values].map((value, offset) => batchAt(offset, value));
}

function fixture() {
  const store = new MemoryStore(new ManualTime());
  const bucket = new Bucket(store, "");
  let count = 0;
  function* upload(log: CutLog, from: Chain): Task<Chain> {
    const packs = new Packs(bucket, 1, () => objectName(1, String(count++).padStart(12, "0")));
    const writer = new ChainWriter({ packs, tuning: DEFAULT_TUNING, round: 1, nowMs: 0 });
    const { chain } = yield* writer.extend(log, log.validPart(from, 0), { isBase: true, mayContinue: () => true });
    yield* packs.flush();
    return { ...chain, leaderEpoch: log.leaderEpoch };
  }
  return {
    /** Uploads each log in a round of its own. */
    chainAfter: (...logs: CutLog[]) => logs.reduce((chain, log) => store.run(upload(log, chain)), emptyChain(0)),
    valuesOf: ({ spans }: Chain) => [...store.run(readValues(bucket, spans)).values()].join(""),
    sealedUpTo(endOffset: number) {
      const spans = store.run(seal(bucket, { version: 1, offsets: offsetsBetween(0, endOffset), value: "s" }));
      return encodeSealed({ version: 1, endOffset, lastEpoch: 0, spans, atMs: 0 }, HOME);
    },
  };
}

it("keeps the tiered records of a chain after a loss, and takes the later ones from the log", () => {
  const { chainAfter, valuesOf } = fixture();
  const chain = chainAfter(logOf(batchesOf("aaaaaa")), logOf(batchesOf("--bbb"), 2, lossAt(3)));
  expect([valuesOf(chain), chain.seamOffset]).toEqual(["aabbb", 2]);
});

it("keeps no records of a transaction whose outcome the chain does not know", () => {
  const { chainAfter, valuesOf } = fixture();
  const before = logOf([batchAt(0), batchAt(1, "t", IN_TRANSACTION), batchAt(2), batchAt(3)]);
  const chain = logOf(batchesOf("---bb"), 3, lossAt(4)).validPart(chainAfter(before), 0);
  expect([valuesOf(chain), chain.endOffset, chain.open]).toEqual(["x", 1, []]);
});

it.each([
  [3, "sssaaaa", [true, false, false]],
  [6, "ssssssa", [true, false]],
])("replaces the packs of a chain with the %i records that were sealed since", (endOffset, values, areSegments) => {
  const { chainAfter, valuesOf, sealedUpTo } = fixture();
  const chain = chainAfter(
    logOf(batchesOf("aaaaa")),
    logOf(batchesOf("aaaaaaa"), 0, { sealed: sealedUpTo(endOffset) }),
  );
  expect(valuesOf(chain)).toBe(values);
  expect(chain.spans.map(({ object }) => isSegment(object))).toEqual(areSegments);
  expect(chain.sealed).toEqual({ version: 1, endOffset });
});

it("keeps the sealed records after a loss, and takes the later ones from the log", () => {
  const { chainAfter, valuesOf, sealedUpTo } = fixture();
  const sealed = sealedUpTo(4);
  const after = logOf(batchesOf("--ssb"), 2, { ...lossAt(4), sealed });
  const chain = chainAfter(logOf(batchesOf("ssssaa"), 0, { sealed }), after);
  expect([valuesOf(chain), chain.seamOffset]).toEqual(["ssssb", 4]);
});
