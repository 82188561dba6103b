import { encodeProducerSnapshot } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { watchProducerExpiry } from "./expired-producers.ts";
import { expectedProducers, type ProducerExpiry, repeatedBatch } from "./known-producers.ts";
import { LeaderHistory } from "./leader-history.ts";
import { LogShadow } from "./log-shadow.ts";
import type { ObservedReplica } from "./observed.ts";
import { batchOf, FakeReplica } from "./testing/fake-log.ts";

const PRODUCER = { producerId: 7, producerEpoch: 0, baseSequence: 0 };
const NO_PRODUCERS = encodeProducerSnapshot([], 0);

/** Expires a producer whose only batch has timestamp 0, with a period of 100 ms. */
function expire(nowMs: number, transactional = false) {
  const fake = new FakeReplica();
  const shadow = LogShadow.of(fake.replica.log);
  const append = (offset: number) =>
    fake.fake.appendAsFollower(batchOf(offset, "v", 1, { ...PRODUCER, transactional }), () => {});
  append(0);
  const entry = { ...PRODUCER, lastSequence: 0, lastOffset: 0, offsetDelta: 0, timestamp: 0 };
  fake.producers = { bytes: encodeProducerSnapshot([entry], 1) };
  const replica: ObservedReplica["replica"] = {
    ...fake.replica,
    forgetIdleProducers: () => {
      fake.producers = { bytes: NO_PRODUCERS };
    },
  };
  const expiries: ProducerExpiry[] = [];
  const log = { node: 1, shadow, leaderHistory: new LeaderHistory() };
  watchProducerExpiry(log, { ...fake, image: fake.image, replica }, (one) => expiries.push(one));
  replica.forgetIdleProducers!({ nowMs, idleMsMax: 100 });
  return { shadow, expiries, append };
}

test("a producer expires only after its period, and outside a transaction", () => {
  expect(expire(100).expiries).toEqual([{ node: 1, producerId: 7, endOffset: 1 }]);
  expect(() => expire(99)).toThrow("had 1 ms left");
  expect(() => expire(100, true)).toThrow("has an open transaction");
});

test("a replica may forget only the batches from before the expiry", () => {
  const { shadow, expiries, append } = expire(100);
  const expected = (endOffset: number) =>
    expectedProducers(NO_PRODUCERS, shadow, { startOffset: 0, endOffset }, expiries);
  append(1);
  expect([expected(1), repeatedBatch(shadow, 1, expiries)]).toEqual(["", null]);
  append(2);
  expect(expected(2)).toContain("offsets 1 to 1");
  expect(repeatedBatch(shadow, 2, expiries)).toContain("follows");
});
