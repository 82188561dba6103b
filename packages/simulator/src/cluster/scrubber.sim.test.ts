import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { createTopics, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { SMALL_STORAGE } from "./knobs.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const VALUES = Array.from({ length: 20 }, (_, index) => `record-${index}.`);
const POSITION_FILE = "/data/scrubber-position";
const SCRUBBER = { stepBytes: 1024, bytesPerSecond: 64 * 1024, intervalMs: 500 };

/** A partition with {@link VALUES} in several segments on the given nodes. The first one leads. */
function setup(brokerIds: number[], { minInsyncReplicas = 2, scrubber = SCRUBBER } = {}) {
  const topicDefaults = { ...STANDARD_TOPIC_CONFIG, minInsyncReplicas, segmentBytes: 512, retentionMs: -1 };
  const storage = { ...SMALL_STORAGE, wal: { checkpointIntervalMs: 100 }, replication: { messageBytesMax: 100 } };
  const world = new TestCluster({ seed: 1, knobs: { storage, broker: { topicDefaults, scrubber } } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  expect(client.ask(1, createTopics, { topics, timeoutMs: 5000 })!.topics[0]!.errorCode).toBe(errorCodes.NONE);
  for (const value of VALUES) client.produceAcked(TOPIC, [value]);
  world.queue.runFor(300);
  const machine = (node: number) => world.cluster.machine(node);
  const scrubberOf = (node: number) => world.cluster.inspect(node)!.scrubber!;
  const segments = (node: number) =>
    [...machine(node).disk.files()]
      .filter(([path]) => path.startsWith(`/data/${TOPIC}-0/`) && path.endsWith(".log"))
      .map(([path, bytes]) => ({ path, text: Buffer.from(bytes).toString("latin1") }));
  const isIntact = (node: number) => {
    const texts = segments(node).map(({ text }) => text);
    return VALUES.every((value) => texts.some((text) => text.includes(value)));
  };
  /** The smallest ISR that any node has seen since the setup. */
  let isrSizeMin = brokerIds.length;
  for (const node of world.cluster.ids) {
    world.cluster.inspect(node)!.metadata.onChange((_, { topics }) => {
      for (const { partitions } of topics.values()) isrSizeMin = Math.min(isrSizeMin, partitions[0]!.isr.length);
    });
  }
  return {
    ...{ world, client, machine, scrubberOf },
    isrSizeMin: () => isrSizeMin,
    states: () => brokerIds.map((node) => world.replica(node, TOPIC)?.logState),
    corrupt(node: number, record: number): void {
      const { path, text } = segments(node).find(({ text }) => text.includes(VALUES[record]!))!;
      machine(node).rot(path, text.indexOf(VALUES[record]!));
    },
    untilRepaired(): void {
      world.eventually(() => world.isr(TOPIC, 1).length === brokerIds.length && brokerIds.every(isIntact));
      expect([client.consume(TOPIC), world.fatal]).toEqual([VALUES, []]);
    },
    setRate(value: string): void {
      const configs = [{ name: "log.scrubber.io.max.bytes.per.second", configOperation: 0, value }];
      const resources = [{ resourceType: 4, resourceName: "", configs }];
      const response = client.ask(1, incrementalAlterConfigs, { resources, validateOnly: false })!;
      expect(response.responses[0]!.errorCode).toBe(errorCodes.NONE);
    },
  };
}

const PAUSED = { scrubber: { ...SCRUBBER, bytesPerSecond: 0 } };

describe("the scrubber", () => {
  it.each([
    ["leader", 1],
    ["follower", 3],
  ])("repairs a corrupt %s", (_, node) => {
    const { corrupt, untilRepaired, scrubberOf } = setup([1, 2, 3]);
    corrupt(node, 2);
    untilRepaired();
    expect([scrubberOf(node).totals.repairs, scrubberOf(node).unrepaired]).toEqual([1, 0]);
  });

  it("repairs two corrupt replicas one after the other", () => {
    const { world, corrupt, untilRepaired, isrSizeMin, setRate, scrubberOf } = setup([1, 2, 3], PAUSED);
    corrupt(1, 2);
    corrupt(2, 8);
    // Both repairs are proposed before either is decided.
    const held: (() => void)[] = [];
    for (const node of [1, 2]) {
      const { metadata } = world.cluster.inspect(node)!;
      const propose = metadata.propose.bind(metadata);
      metadata.propose = (...args) => {
        if (args[0].kind !== "repairReplica" || held.length === 2) return propose(...args);
        held.push(() => propose(...args));
      };
    }
    setRate("65536");
    world.until(() => held.length === 2);
    for (const propose of held) propose();
    untilRepaired();
    expect([isrSizeMin(), scrubberOf(1).totals.repairs, scrubberOf(2).totals.repairs]).toEqual([2, 1, 1]);
  });

  it("keeps the only copy in service", () => {
    const { world, client, corrupt, states, scrubberOf } = setup([1]);
    corrupt(1, 2);
    world.until(() => scrubberOf(1).totals.corruptions === 3);
    expect([states(), scrubberOf(1).unrepaired]).toEqual([["online"], 1]);
    expect(client.produce(TOPIC, ["new"])?.errorCode).toBe(errorCodes.NONE);
  });

  it("checks unrepaired corruption first after a restart", () => {
    const { world, machine, corrupt, scrubberOf, setRate } = setup([1]);
    corrupt(1, 8);
    world.until(() => scrubberOf(1).unrepaired === 1);
    setRate("512");
    machine(1).terminate();
    world.until(() => !machine(1).isUp);
    machine(1).start();
    world.until(() => world.cluster.readyNodes.includes(1) && scrubberOf(1).unrepaired === 1);
    // One segment and its indexes, twice.
    expect(scrubberOf(1).totals.readBytes).toBeLessThan(1100);
  });

  it("discards nothing if all replicas are corrupt in different places", () => {
    const { world, corrupt, states, isrSizeMin, scrubberOf } = setup([1, 2, 3], { minInsyncReplicas: 1 });
    for (const node of [1, 2, 3]) corrupt(node, 4 * node);
    world.queue.runFor(7000);
    expect([1, 2, 3].map((node) => scrubberOf(node).unrepaired)).toEqual([1, 1, 1]);
    expect([states(), isrSizeMin()]).toEqual([["online", "online", "online"], 3]);
  });

  it("postpones a repair that would leave too few in-sync replicas", () => {
    const { world, client, machine, corrupt, untilRepaired, isrSizeMin, scrubberOf } = setup([1, 2, 3]);
    machine(3).kill();
    world.until(() => world.isr(TOPIC, 1).length === 2);
    corrupt(2, 2);
    world.until(() => scrubberOf(2).totals.corruptions === 3);
    expect(client.consume(TOPIC)).toEqual(VALUES);
    machine(3).start();
    untilRepaired();
    expect(isrSizeMin()).toBe(2);
  });

  it("keeps the last log in service if the source dies during the refill", () => {
    const { world, client, machine, corrupt, untilRepaired, scrubberOf } = setup([1, 2, 3], { minInsyncReplicas: 1 });
    corrupt(3, 2);
    world.until(() => scrubberOf(3).totals.repairs === 1);
    corrupt(2, 14);
    machine(1).kill();
    world.queue.runFor(4000);
    expect(world.replica(2, TOPIC)).toMatchObject({ logState: "online", leader: 2, isr: [2] });
    expect(client.offset(TOPIC, -1)).toBe(VALUES.length);
    machine(1).start();
    untilRepaired();
  });

  it("pauses between passes, and follows changes of its rate", () => {
    const { world, scrubberOf, setRate } = setup([1], { scrubber: { ...PAUSED.scrubber, intervalMs: 3_600_000 } });
    const { totals } = scrubberOf(1);
    expect(totals.readBytes).toBe(0);
    setRate("1024");
    world.queue.runFor(2000);
    expect(totals.readBytes).toBeGreaterThan(0);
    expect(totals.readBytes).toBeLessThanOrEqual(3 * 1024);
    setRate("65536");
    world.queue.runFor(3000);
    expect(totals.passes).toBe(1);
  });

  it("continues where it stopped after a restart, and starts anywhere if its position is corrupt", () => {
    const { world, machine, scrubberOf, setRate } = setup([1], PAUSED);
    const saved = () => Buffer.from(machine(1).disk.contents(POSITION_FILE)).toString().trim();
    const restart = (position: string, isDone: () => boolean) => {
      machine(1).disk.place(POSITION_FILE, Buffer.from(position));
      machine(1).start();
      world.until(() => world.cluster.readyNodes.includes(1) && isDone());
      machine(1).terminate();
      world.until(() => !machine(1).isUp);
    };
    const log = `${world.cluster.inspect(1)!.metadata.image.topicIdByName.get(TOPIC)}-0`;
    setRate("128");
    machine(1).kill();
    restart(`${log} 13 77\n`, () => scrubberOf(1).totals.readBytes > 0);
    expect(saved()).toMatch(new RegExp(`^${log} 1[3-9] `));
    restart("\0garbage", () => scrubberOf(1).totals.readBytes > 300);
    expect([saved(), world.fatal]).toEqual([expect.stringMatching(/^\S+ \d+ \d+$/), []]);
  });
});
