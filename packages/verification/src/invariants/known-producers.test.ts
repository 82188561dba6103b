import { encodeEndTxnMarker, encodeProducerSnapshot } from "@chronik/kafka-protocol";
import { encodeTransactionSnapshot } from "@chronik/kafka-protocol/internal";
import { expect, test } from "vitest";
import { producersIn, producersOf } from "./known-producers.ts";
import { LogShadow } from "./log-shadow.ts";
import { batchOf, FakeLog } from "./testing/fake-log.ts";

const written = (baseOffset: number, producerEpoch: number, baseSequence: number) =>
  batchOf(baseOffset, "v", 1, { producerId: 7, producerEpoch, baseSequence });
const marker = (baseOffset: number, producerEpoch: number) =>
  encodeEndTxnMarker({ producerId: 7, producerEpoch, baseOffset, result: "commit", coordinatorEpoch: 0, timestamp: 0 });

const known = (...batches: Uint8Array[]) => knownFrom(0, ...batches);

function knownFrom(startOffset: number, ...batches: Uint8Array[]): string {
  const log = new FakeLog().asLog;
  const shadow = LogShadow.of(log);
  log.appendAsLeader(batches.map((bytes) => ({ bytes })) as never, () => {});
  return producersOf(shadow, startOffset);
}

test("a marker with a new epoch is the producer's only state until it writes again", () => {
  expect(known(written(0, 0, 0), marker(1, 1))).toBe("producer 7 epoch 1 up to -1 at offsets 1 to 1");
  expect(known(written(0, 0, 0), marker(1, 1), marker(2, 2))).toBe("producer 7 epoch 2 up to -1 at offsets 2 to 2");
  expect(known(marker(0, 1), written(1, 1, 0))).toBe("producer 7 epoch 1 up to 0 at offsets 1 to 1");
});

test("a marker with the same epoch preserves the state", () => {
  expect(known(written(0, 0, 0), marker(1, 0))).toBe("producer 7 epoch 0 up to 0 at offsets 0 to 0");
});

test("a marker is ignored if the batches before it may have been deleted", () => {
  expect(knownFrom(1, written(0, 0, 0), marker(1, 0), written(2, 0, 1))).toBe(
    "producer 7 epoch 0 up to 1 at offsets 2 to 2",
  );
  expect(knownFrom(1, marker(0, 0), marker(1, 0))).toBe("");
});

test("the transaction section of a snapshot is ignored", () => {
  const entry = { producerId: 7, producerEpoch: 0, lastSequence: 0, lastOffset: 0, offsetDelta: 0, timestamp: 0 };
  const producers = encodeProducerSnapshot([entry], 1);
  const transactions = encodeTransactionSnapshot({ aborted: new Float64Array(4), ended: new Float64Array(0) });
  const snapshot = Uint8Array.from([...producers, ...transactions]);
  expect(producersIn(snapshot, 0)).toBe("producer 7 epoch 0 up to 0 at offsets 0 to 0");
});
