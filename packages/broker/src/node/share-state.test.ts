import { deleteTopics, errorCodes, metadata } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { topicNamed } from "../metadata/image.ts";
import { SHARE_STATE_TOPIC } from "../metadata/internal-topics.ts";
import type { ShareState, ShareStateStore, StateBatch } from "../share/ports.ts";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { assemblyOf } from "./broker-node.ts";

const { NONE, FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;

function acknowledged(firstOffset: number, lastOffset = firstOffset): StateBatch {
  return { firstOffset, lastOffset, deliveryState: 2, deliveryCount: 1 };
}

function setUp() {
  const shareGroups = { topicPartitionCount: 1, updatesPerSnapshot: 2 };
  const sim = new SimNode({ seed: 1, options: { shareGroups } });
  sim.start();
  const client = new SimClient(sim);
  const topicId = client.addTopic("jobs");
  const key = { groupId: "workers", topicId, partition: 0 };
  const parts = () => assemblyOf(sim.node)!;
  const run = (call: (store: ShareStateStore, done: (result: unknown) => void) => void): unknown => {
    const results: unknown[] = [];
    call(parts().share.store, (result) => results.push(result));
    expect(results).toEqual([]);
    sim.until(() => results.length > 0);
    return results[0];
  };
  const unchanged = { stateEpoch: 1, leaderEpoch: 0, startOffset: 0, deliveryCompleteCount: 0, batches: [] };
  return {
    sim,
    client,
    key,
    run,
    log: () =>
      parts().services.replicas.partition(topicNamed(parts().log.metadata.image, SHARE_STATE_TOPIC)!.topicId, 0)!,
    initialize: (stateEpoch: number, at = key) =>
      run((store, done) => store.initialize(at, { stateEpoch, startOffset: 0 }, done)),
    read: (leaderEpoch: number, at = key) => run((store, done) => store.read(at, leaderEpoch, done)),
    write: (change: Partial<ShareState>) => run((store, done) => store.write(key, { ...unchanged, ...change }, done)),
    summarize: () => run((store, done) => store.summarize(key, done)),
    restart: () => {
      sim.cutPower();
      sim.start();
    },
  };
}

test("creates the internal topic on demand, and keeps the state across a power failure", () => {
  const { client, initialize, read, write, restart, summarize } = setUp();
  expect([read(0), write({}), summarize()]).toEqual([UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_OR_PARTITION, null]);
  expect(client.ask(metadata, { topics: [{ name: SHARE_STATE_TOPIC }] })!.topics[0]!.isInternal).toBe(true);
  const deleted = client.ask(deleteTopics, { topics: [{ name: SHARE_STATE_TOPIC }], timeoutMs: 1000 })!;
  expect(deleted.responses[0]!.errorCode).not.toBe(NONE);
  expect(initialize(1)).toBe(NONE);
  expect(write({ batches: [acknowledged(2, 5), acknowledged(9)] })).toBe(NONE);
  expect(write({ startOffset: 4, deliveryCompleteCount: 3 })).toBe(NONE);
  expect(initialize(1)).toBe(NONE);
  restart();
  const batches = [acknowledged(4, 5), acknowledged(9)];
  expect(read(0)).toEqual({ stateEpoch: 1, leaderEpoch: 0, startOffset: 4, deliveryCompleteCount: 3, batches });
});

test("fences earlier leader epochs and other state epochs", () => {
  const { key, run, initialize, read, write, restart, summarize } = setUp();
  initialize(1);
  read(3);
  restart();
  expect([read(2), write({ leaderEpoch: 2 })]).toEqual([FENCED_LEADER_EPOCH, FENCED_LEADER_EPOCH]);
  expect(write({ leaderEpoch: 3, batches: [acknowledged(1)] })).toBe(NONE);
  expect([initialize(2), initialize(1)]).toEqual([NONE, FENCED_STATE_EPOCH]);
  expect(write({ leaderEpoch: 3 })).toBe(FENCED_STATE_EPOCH);
  expect(write({ leaderEpoch: 3, stateEpoch: 3 })).toBe(FENCED_STATE_EPOCH);
  expect(run((store, done) => store.summarize(key, done))).toMatchObject({ leaderEpoch: -1 });
  expect(read(3)).toMatchObject({ stateEpoch: 2, batches: [] });
  expect(read(2)).toBe(FENCED_LEADER_EPOCH);
  expect(run((store, done) => store.delete(key, done, 1))).toBe(FENCED_STATE_EPOCH);
  expect(run((store, done) => store.delete(key, done, 2))).toBe(NONE);
  restart();
  expect(summarize()).toBeNull();
});

test("keeps the log short without losing the state of an idle share partition", () => {
  const { client, key, log, initialize, read, write, restart } = setUp();
  const idle = { ...key, groupId: "idle" };
  initialize(7, idle);
  initialize(1);
  client.configure("topic", SHARE_STATE_TOPIC, { "deletion.protection.enable": false });
  client.configure("topic", SHARE_STATE_TOPIC, { "cleanup.policy": "compact" });
  expect(log().config).toMatchObject({ compaction: null, retention: null });
  const batches = Array.from({ length: 150 }, (_, index) => acknowledged(2 * index));
  for (const batch of batches) write({ batches: [batch] });
  expect(log().replica.logEndOffset - log().replica.logStartOffset).toBeLessThan(50);
  restart();
  expect(read(0)).toMatchObject({ batches });
  expect(read(0, idle)).toMatchObject({ stateEpoch: 7 });
});

test("removes the state of a deleted topic", () => {
  const { client, sim, initialize, summarize } = setUp();
  initialize(1);
  client.ask(deleteTopics, { topics: [{ name: "jobs" }], timeoutMs: 1000 });
  sim.eventually(() => summarize() === null);
  expect(initialize(2)).toBe(UNKNOWN_TOPIC_OR_PARTITION);
});
