import {
  decodeRecords,
  encodeBatch,
  encodeEndTxnMarker,
  fetch,
  isControlBatch,
  readBatches,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { runs, SEED } from "@chronik/testkit/test-size";
import { concatenate } from "@chronik/wal/internal";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MemoryPartitionLog } from "../../testing/memory-partition-log.ts";
import { batchOf, endOffsetOf, OFFSETS_PER_BATCH_MAX } from "../replica/append/copied-batches.ts";
import { emptyBatch, neutralMarker } from "../replica/log/batch-framing.ts";
import { ReplicaState } from "../replica/log/replica-state.ts";
import { readForConsumer } from "../replica/read/consumer-read.ts";
import { withoutPlaceholders } from "./consumer-batches.ts";

const RECORD = { timestamp: 1, key: Uint8Array.of(1), value: Uint8Array.of(2) };
const PRODUCER = { producerId: 7, producerEpoch: 0 };

/** Encoders of the batches that a log can have. */
const KINDS = {
  // Compaction has removed all records but the last.
  record: (baseOffset: number, lastOffset: number) =>
    encodeBatch({
      baseOffset,
      partitionLeaderEpoch: 0,
      records: [{ ...RECORD, offsetDelta: lastOffset - baseOffset }],
    }),
  empty: (baseOffset: number, lastOffset: number) => emptyBatch({ baseOffset, lastOffset, leaderEpoch: 0 }),
  producerHeader: (baseOffset: number, lastOffset: number) =>
    encodeBatch({ ...PRODUCER, baseOffset, baseSequence: 0, lastOffsetDelta: lastOffset - baseOffset, records: [] }),
  // Apache Kafka's compaction leaves these, so an imported log can have them.
  emptyMarker: (baseOffset: number, lastOffset: number) => {
    const lastOffsetDelta = lastOffset - baseOffset;
    return encodeBatch({ ...PRODUCER, baseOffset, lastOffsetDelta, transactional: true, control: true, records: [] });
  },
  neutralMarker: (baseOffset: number, lastOffset: number) =>
    neutralMarker({ baseOffset, lastOffset, leaderEpoch: 0 }, 1),
};

/** How a client handles a response: the offsets that it delivers, and the offset that it requests next. */
type Client = (response: Uint8Array, fetchOffset: number) => { delivered: number[]; nextOffset: number };

function batchesOf(response: Uint8Array, fetchOffset: number) {
  return Array.from(readBatches(response), ({ header, position }) => {
    expect(verifyBatchCrc(response, position)).toBe(true);
    const all = Array.from(decodeRecords(response, position), ({ offset }) => offset);
    const offsets = all.filter((offset) => offset >= fetchOffset);
    return { header, offsets, data: isControlBatch(header.attributes) ? [] : offsets };
  });
}

const kafkaGo: Client = (response, fetchOffset) => {
  const batches = batchesOf(response, fetchOffset);
  const isEmpty = batches.map(({ header }) => header.recordsCount === 0);
  if (isEmpty.some((one, at) => one && isEmpty[at + 1])) throw new Error("markRead: negative count");
  const last = batches.findLast(({ header }) => header.recordsCount > 0);
  return { delivered: batches.flatMap(({ offsets }) => offsets), nextOffset: last ? endOffsetOf(last.header) : 1 };
};

const kafkaJs: Client = (response, fetchOffset) => {
  const batches = batchesOf(response, fetchOffset);
  const lastOffset = batches.flatMap(({ offsets }) => offsets).at(-1) ?? fetchOffset - 1;
  return { delivered: batches.flatMap(({ data }) => data), nextOffset: lastOffset + 1 };
};

const java: Client = (response, fetchOffset) => {
  const batches = batchesOf(response, fetchOffset);
  return { delivered: batches.flatMap(({ data }) => data), nextOffset: endOffsetOf(batches.at(-1)!.header) };
};

const logs = fc
  .array(
    fc.record({
      kind: fc.constantFrom(...(Object.keys(KINDS) as (keyof typeof KINDS)[])),
      size: fc.oneof(fc.integer({ min: 1, max: 3 }), fc.constant(OFFSETS_PER_BATCH_MAX)),
    }),
    { minLength: 1, maxLength: 12 },
  )
  .map((shapes) => {
    let endOffset = 0;
    return shapes.map(({ kind, size }) => {
      endOffset += size;
      return { kind, ...batchOf(KINDS[kind](endOffset - size, endOffset - 1)) };
    });
  });

describe("withoutPlaceholders", () => {
  it.each([
    { name: "kafka-go", client: kafkaGo, apiVersion: 10 },
    { name: "KafkaJS", client: kafkaJs, apiVersion: 11 },
    { name: "an old Java client", client: java, apiVersion: 4 },
    { name: "the Java client", client: java, apiVersion: fetch.versionMax },
  ])("takes $name to the end of any log, with each record once", ({ client, apiVersion }) => {
    const property = fc.property(logs, fc.nat(8), fc.integer({ min: 1, max: 12 }), (log, startOffset, perRead) => {
      const endOffset = endOffsetOf(log.at(-1)!.header);
      fc.pre(startOffset < endOffset);
      const read = ({ offset }: { offset: number }) => {
        const rest = log.filter(({ header }) => endOffsetOf(header) > offset);
        return concatenate(rest.slice(0, perRead).map(({ bytes }) => bytes));
      };
      const delivered: number[] = [];
      let fetchOffset = startOffset;
      for (let fetches = 0; fetchOffset < endOffset; fetches++) {
        expect(fetches).toBeLessThanOrEqual(2 * log.length);
        const stored = readForConsumer({ read }, { offset: fetchOffset, bytesMax: 1, endOffset });
        const result = client(withoutPlaceholders(stored, { fetchOffset, apiVersion }), fetchOffset);
        expect(result.nextOffset).toBeGreaterThan(fetchOffset);
        delivered.push(...result.delivered);
        fetchOffset = result.nextOffset;
      }
      const written = log.filter(({ kind }) => kind === "record").map(({ header }) => endOffsetOf(header) - 1);
      expect(delivered).toEqual(written.filter((offset) => offset >= startOffset));
      expect(fetchOffset).toBe(endOffset);
    });
    fc.assert(property, { seed: SEED, numRuns: runs(300) });
  });

  it.each([10, 11, 12])("keeps the markers of transactions at v%i, and does not copy", (apiVersion) => {
    const marker = encodeEndTxnMarker({
      ...PRODUCER,
      baseOffset: 1,
      result: "abort",
      coordinatorEpoch: 0,
      timestamp: 1,
    });
    const batches = concatenate([KINDS.record(0, 0), marker]);
    expect(withoutPlaceholders(batches, { fetchOffset: 0, apiVersion })).toBe(batches);
  });

  // A mirror would mistake a marker for a different batch, and could not tell that compaction has removed records.
  it("sends the last empty batch as it is stored from v12 on", () => {
    const batches = concatenate([KINDS.empty(0, 4), KINDS.producerHeader(5, 5)]);
    expect(withoutPlaceholders(batches, { fetchOffset: 0, apiVersion: 12 })).toEqual(KINDS.producerHeader(5, 5));
  });
});

it("a replica knows from which offset on its log has no placeholders", () => {
  const log = new MemoryPartitionLog();
  const replica = new ReplicaState(log);
  replica.load();
  const append = (batch: Uint8Array) => {
    replica.appendAsFollower(batch, () => {});
    return replica.placeholdersEndOffset;
  };
  const batches = [KINDS.record(0, 0), KINDS.empty(1, 4), KINDS.neutralMarker(5, 5), KINDS.record(6, 6)];
  expect(batches.map(append)).toEqual([0, 5, 6, 6]);
  expect(new ReplicaState(log).placeholdersEndOffset).toBe(7);
});
