/** @module-tag long */

import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { seeds } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { Marks } from "../marks/marks.ts";
import { deterministically } from "../scenario/determinism-guard.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const SMALL = { fileBytes: 4096, firstFileBytes: 4096, readyFilesMax: 2, reserveBytes: 512 };

/** Small limits, so that segments and journals roll constantly. */
const KNOBS = {
  storage: {
    journal: SMALL,
    raftJournal: { ...SMALL, fileBytes: 8192, firstFileBytes: 8192 },
    raftFrameBytesMax: 4096,
    wal: { checkpointBytes: 8192, checkpointIntervalMs: 200 },
  },
  broker: {
    topicDefaults: {
      ...STANDARD_TOPIC_CONFIG,
      minInsyncReplicas: 2,
      segmentBytes: 256,
      segmentMs: 604_800_000,
      messageBytesMax: 1024,
      messageTimestampType: "CreateTime" as const,
      retentionMs: -1,
      retentionBytes: -1,
    },
  },
};

/**
 * In a cluster of three, node `id` crashes at a given side effect, crashes again during recovery, and then restarts.
 */
function crashesAndRecovers(seed: number, crash: { id: number; effects: number; power: boolean }) {
  const death = crash.power ? ("powerCut" as const) : ("killed" as const);
  const world = new TestCluster({ seed, knobs: KNOBS });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic(TOPIC);
  const machine = world.cluster.machine(crash.id);
  const acked: string[] = [];
  const produce = (count: number) => {
    for (let i = 0; i < count; i++) {
      const value = `v${acked.length}`;
      client.produceAcked(TOPIC, [value]);
      acked.push(value);
    }
  };
  produce(3);
  machine.crashAtEffect(crash.effects, death);
  produce(5);
  world.until(() => !machine.isUp);
  machine.crashNextProcessAtEffect(1 + (crash.effects % 13), death);
  machine.start();
  world.eventually(() => !machine.isUp);
  machine.start();
  world.until(() => world.cluster.readyNodes.length === 3);
  produce(2);
  const leader = client.leader(TOPIC, 0)!;
  world.until(() => world.isr(TOPIC, leader).length === 3);
  world.eventually(() => world.replica(crash.id, TOPIC)?.highWatermark === world.replica(leader, TOPIC)?.logEndOffset);
  return { world, acked, read: client.consume(TOPIC) };
}

describe("one of three nodes that crashes at any side effect, and again during recovery", () => {
  it.each(seeds(2))("keeps every acknowledged record, seed %i", (seed) => {
    for (let effects = 1; effects <= 40; effects += 3) {
      const crash = { id: 1 + (effects % 3), effects, power: effects % 2 === 0 };
      const { world, acked, read } = crashesAndRecovers(seed, crash);
      // A non-idempotent producer retries after a lost response, so a record may be duplicated.
      expect({ crash, read: [...new Set(read)] }).toEqual({ crash, read: acked });
      expect({ crash, fatal: world.fatal }).toEqual({ crash, fatal: [] });
    }
  });
});

describe("a run", () => {
  it("depends only on its seed, with or without tracing", { tags: "long" }, () => {
    const hash = (seed: number) => {
      const crash = { id: 2, effects: 25, power: true };
      return deterministically(() => crashesAndRecovers(seed, crash).world.trace.hash());
    };
    const first = hash(7);
    const marks = new Marks();
    expect(marks.counting(() => hash(7))).toBe(first);
    expect(hash(8)).not.toBe(first);
    const reached = ["a checkpoint is durable", "a segment is full", "a journal file is recycled", "the ISR expands"];
    expect(marks.unreached(reached)).toEqual([]);
  });
});
