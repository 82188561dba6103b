/** Real KafkaJS producers with default settings, while leaders are moved on purpose. */
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster, PLAINTEXT } from "@chronik/client";
import { electLeaders } from "@chronik/kafka-protocol";
import { Kafka, logLevel, type Message, Partitioners } from "kafkajs";
import { describe, expect, it } from "vitest";
import { watchingResources } from "../sandbox/async-resources.ts";
import { installSandbox } from "../sandbox/install.ts";
import { runSeed } from "./run.ts";
import { settingsOf } from "./settings.ts";
import type { ProcessContext } from "./types.ts";
import { NODES, type World } from "./world.ts";

const TOPIC = "orders";
const PARTITIONS = [0, 1, 2, 3, 4, 5];

const kafkaOf = ({ brokers }: ProcessContext) => new Kafka({ brokers, logLevel: logLevel.NOTHING });

type Move = (context: ProcessContext, world: World) => Promise<void>;

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await sleep(50);
}

function partitionsOf({ cluster }: World) {
  return cluster
    .node(cluster.readyNodes[0]!)!
    .status()!
    .partitions.filter(({ topic }) => topic === TOPIC);
}

async function restart(world: World, node: number): Promise<void> {
  const { cluster, loop } = world;
  loop.queue.after(0, () => cluster.machine(node).terminate());
  await until(() => !cluster.machine(node).isUp);
  loop.queue.after(0, () => cluster.machine(node).start());
  await until(() => cluster.readyNodes.includes(node) && partitionsOf(world).every(({ isr }) => isr.includes(node)));
}

async function electPreferred({ cluster }: World): Promise<void> {
  const client = new Cluster(cluster.bootstrap, { ...PLAINTEXT, clientId: "operator" });
  await client.request(await client.controller(), electLeaders, {
    electionType: 0,
    topicPartitions: null,
    timeoutMs: 5000,
  });
  client.close();
  await sleep(300);
}

const MOVES: Record<string, Move> = {
  async "a rolling restart with preferred elections"(_context, world) {
    for (const node of NODES) {
      await restart(world, node);
      await electPreferred(world);
    }
  },
  async "a reassignment"(context, world) {
    const admin = kafkaOf(context).admin();
    const partitionAssignment = partitionsOf(world)
      .filter(({ leader }) => leader === 1)
      .map(({ partition }) => ({ partition, replicas: [2, 3] }));
    await admin.alterPartitionReassignments({ topics: [{ topic: TOPIC, partitionAssignment }] });
    await admin.disconnect();
    await sleep(1000);
    expect(partitionsOf(world).map(({ leader }) => leader)).not.toContain(1);
  },
};

interface Usage {
  readonly idempotent: boolean;
  /** Returns the records of the n-th send, without their values. */
  readonly records: (n: number) => readonly Omit<Message, "value">[];
  /** The time between two sends. With the default, a stopping node never finds the producer idle. */
  readonly pauseMs?: number;
  /** Whether a send starts before the previous one has ended. */
  readonly overlaps?: boolean;
  readonly configs?: Record<string, string>;
}

const everyPartition = () => PARTITIONS.map((partition) => ({ partition }));
const withoutKeys = () => [{}, {}, {}, {}];

/** Returns the values whose `send` resolved, and those of each partition. */
async function produceDuring(move: Move, usage: Usage) {
  const { idempotent, records, pauseMs = 15, overlaps = false, configs = {} } = usage;
  const acknowledged: number[] = [];
  let world: World;
  let isDone = false;
  const app = async (context: ProcessContext) => {
    const producer = kafkaOf(context).producer({ idempotent, createPartitioner: Partitioners.DefaultPartitioner });
    await producer.connect();
    let count = 0;
    const send = async (n: number) => {
      const messages = records(n).map((record) => ({ ...record, value: String(count++) }));
      await producer.send({ topic: TOPIC, messages });
      acknowledged.push(...messages.map(({ value }) => Number(value)));
    };
    await send(0);
    let hasMoved = false;
    void move(context, world).then(() => (hasMoved = true));
    const sends: Promise<void>[] = [];
    while (!hasMoved) {
      sends.push(send(sends.length));
      if (!overlaps) await sends.at(-1);
      await sleep(pauseMs);
    }
    await Promise.all(sends);
    await producer.disconnect();
    isDone = true;
  };
  installSandbox();
  const settings = settingsOf({
    topics: { [TOPIC]: { partitions: PARTITIONS.length, configs } },
    processes: { app },
    durationMs: 100,
    check: () => expect(isDone).toBe(true),
  });
  const onWorld = (given: World) => {
    world = given;
  };
  const { failure, contents, journal } = await watchingResources(() => runSeed(1, [], { ...settings, onWorld }));
  expect(failure).toBeNull();
  expect(journal.filter(({ kind }) => kind === "exit")).toMatchObject([{ exit: { code: 0 } }]);
  const stored = contents!.topics.get(TOPIC)!;
  const logs = PARTITIONS.map((index) =>
    stored.filter(({ partition }) => partition === index).map(({ value }) => Number(value)),
  );
  return { acknowledged, logs };
}

const ascending = (values: Iterable<number>) => [...values].sort((one, other) => one - other);

describe.each(Object.entries(MOVES))("during %s, KafkaJS", { tags: "long" }, (_, move) => {
  it.each<[string, Omit<Usage, "idempotent">]>([
    ["in a loop", { records: everyPartition }],
    ["now and then", { records: everyPartition, pauseMs: 400 }],
    ["without keys", { records: withoutKeys }],
    ["to changing pairs of partitions", { records: (n) => [{ key: `a${n}` }, { key: `b${n}` }] }],
    ["to one partition", { records: () => [{ partition: 0 }] }],
    ["with LogAppendTime", { records: everyPartition, configs: { "message.timestamp.type": "LogAppendTime" } }],
  ])("with idempotence writes each record once and in order, if it sends %s", async (_, usage) => {
    const { acknowledged, logs } = await produceDuring(move, { ...usage, idempotent: true });
    expect(ascending(logs.flat())).toEqual(acknowledged);
    expect(logs).toEqual(logs.map(ascending));
  });

  it.each<[string, Omit<Usage, "idempotent">]>([
    ["in a loop", { records: everyPartition }],
    ["now and then", { records: everyPartition, pauseMs: 400 }],
    ["without keys", { records: withoutKeys }],
    ["without waiting", { records: everyPartition, pauseMs: 5, overlaps: true }],
  ])("without idempotence loses no record, if it sends %s", async (_, usage) => {
    const { acknowledged, logs } = await produceDuring(move, { ...usage, idempotent: false });
    expect(ascending(new Set(logs.flat()))).toEqual(ascending(acknowledged));
  });
});
