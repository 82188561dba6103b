import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { batch, fixture } from "../testing/partition-fixture.ts";
import { FormerProducers } from "./former-producers.ts";
import { ProducerExpiration } from "./producer-expiration.ts";

it("partitions periodically expire idle producers with the current setting, unless the time is unknown", () => {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const checks: number[][] = [];
  const time = { nowMs: () => Number.NEGATIVE_INFINITY };
  let idleMsMax = 50;
  const partitions = Array.from({ length: 250 }, (_, partition) => ({
    topic: "topic",
    key: { partition },
    highWatermark: 0,
    replica: {
      forgetIdleProducers: (limits: { nowMs: number; idleMsMax: number }) => {
        checks.push(Object.values(limits));
        return [];
      },
    },
  }));
  const { timers } = scheduler;
  const expiration = new ProducerExpiration({
    former: new FormerProducers(),
    partitions: () => partitions,
    time,
    timers: { set: (delayMs, callback) => timers.set(delayMs, callback) },
    idleMsMax: () => idleMsMax,
    intervalMs: 100,
  });
  expiration.start();
  scheduler.advance(150);
  expect(checks).toEqual([]);
  time.nowMs = () => 7;
  scheduler.advance(100);
  expect(checks).toEqual(partitions.map(() => [7, 50]));
  idleMsMax = 60;
  scheduler.advance(100);
  expect(checks.slice(250)).toEqual(partitions.map(() => [7, 60]));
  expiration.stop();
  scheduler.advance(1000);
  expect(checks).toHaveLength(500);
});

it("remembers the next sequence of an expired producer, if its last batch is committed", () => {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const { partition, append } = fixture();
  for (const producerId of [7, 8]) append("leader", batch({ producerId, producerEpoch: 0, baseSequence: 0 }));
  const { topic, key, replica } = partition;
  const former = new FormerProducers();
  new ProducerExpiration({
    former,
    partitions: () => [{ topic, key, replica, highWatermark: 2 }],
    time: { nowMs: () => Number.MAX_SAFE_INTEGER },
    timers: scheduler.timers,
    idleMsMax: () => 0,
    intervalMs: 100,
  }).start();
  scheduler.advance(150);
  expect(replica.producerCount).toBe(0);
  const remembered = [7, 8].map((producerId) => former.next({ topic, partition: 0, producerId }));
  expect(remembered).toEqual([{ producerEpoch: 0, nextSequence: 2 }, undefined]);
});

it("keeps a bounded number of expired producers, without displacing those of deleted topics", () => {
  const former = new FormerProducers();
  const producer = (producerId: number) => ({ topic: "topic", partition: 0, producerId });
  const next = { producerEpoch: 0, nextSequence: 2 };
  former.note(producer(0), next);
  for (let producerId = 1; producerId <= 50_001; producerId++) former.noteExpired(producer(producerId), next);
  expect([0, 1, 25_001, 50_001].map((id) => former.next(producer(id)))).toEqual([next, undefined, next, next]);
});
