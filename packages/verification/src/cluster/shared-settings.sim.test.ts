import { type BrokerOptions, STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import { createTopics, describeConfigs, errorCodes, incrementalAlterConfigs, metadata } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { afterEach, expect, it, vi } from "vitest";
import * as levels from "../../../broker/src/metadata/feature-level.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

type Own = { -readonly [Name in keyof BrokerOptions]?: BrokerOptions[Name] };

const defaults = (values: Partial<BrokerOptions["topicDefaults"]> = {}) => ({ ...STANDARD_TOPIC_CONFIG, ...values });

afterEach(() => void vi.restoreAllMocks());

function setup(first: Own) {
  const common = { retentionCheckIntervalMs: 100, finalizeDelayMs: 10_000, topicDefaults: defaults() };
  const knobs = { broker: { ...common, ...first } };
  const world = new TestCluster({ seed: 1, knobs });
  world.startAll();
  const client = new TestClient(world);
  const restart = (node: number, own: Own) => {
    knobs.broker = { ...common, ...own };
    world.cluster.machine(node).kill();
    world.cluster.machine(node).start();
    world.until(() => world.cluster.readyNodes.includes(node));
    world.queue.runFor(100);
  };
  const create = (name: string, brokerIds: number[]) => {
    const topic = { name, numPartitions: -1, replicationFactor: -1, assignments: [{ partitionIndex: 0, brokerIds }] };
    client.request(1, createTopics, { topics: [topic], timeoutMs: 5000 });
  };
  const described = (name: string) =>
    [1, 2, 3].map((node) => {
      const resources = [{ resourceType: 2, resourceName: "t", configurationKeys: [name] }];
      return client.request(node, describeConfigs, { resources })!.results[0]!.configs[0]!.value;
    });
  const notes = (node: number, kind: string) =>
    client
      .request(node, describeHealth, {})!
      .health!.findings.filter((finding) => finding.kind === kind)
      .map(({ message }) => message);
  return { world, client, restart, create, described, notes };
}

it("one node's shorter retention deletes nothing, and applies once all nodes have it", () => {
  const { world, client, restart, create, described, notes } = setup({ topicDefaults: defaults({ retentionMs: -1 }) });
  const short = { topicDefaults: defaults({ retentionMs: 1000 }) };
  restart(3, short);
  restart(2, {});
  create("t", [3, 2, 1]);
  client.produceAcked("t", ["a"]);
  world.queue.runFor(10_000);
  expect(client.consume("t")).toEqual(["a"]);
  expect(described("retention.ms")).toEqual(["-1", "-1", "-1"]);
  expect(notes(2, "overruledSetting")).toEqual([]);
  expect(notes(3, "overruledSetting")).toEqual([expect.stringContaining("-1 instead of log.retention.ms=1000")]);

  restart(1, short);
  expect(described("retention.ms")).toEqual(["-1", "-1", "-1"]);
  restart(2, short);
  expect(described("retention.ms")).toEqual(["1000", "1000", "1000"]);
  world.eventually(() => client.offset("t", -2) === 1);
  expect(world.fatal).toEqual([]);
});

it("a retention that every node has lost stays, and is reported", () => {
  const { restart, create, described, notes } = setup({ topicDefaults: defaults({ retentionMs: -1 }) });
  create("t", [1, 2, 3]);
  for (const node of [1, 2, 3]) restart(node, {});
  expect(described("retention.ms")).toEqual(["-1", "-1", "-1"]);
  expect(notes(1, "overruledSetting")).toEqual([expect.stringContaining("which no node sets anymore")]);
});

it("the authorizer of one node protects all, until all turn it off", () => {
  const { client, restart, create } = setup({});
  create("t", [1, 2, 3]);
  const errors = () =>
    [1, 2, 3].map((node) => client.request(node, metadata, { topics: [{ name: "t" }] })!.topics[0]!.errorCode);
  const denied = new Array(3).fill(errorCodes.TOPIC_AUTHORIZATION_FAILED);
  restart(1, { acls: { superUsers: new Set(["User:admin"]), allowsEveryoneWithoutAcl: false } });
  expect(errors()).toEqual(denied);
  restart(1, {});
  expect(errors()).toEqual(denied);
  const off = { nodeConfigs: new Map([["authorizer.class.name", { value: "", source: "static" } as const]]) };
  for (const node of [1, 2]) restart(node, off);
  expect(errors()).toEqual(denied);
  restart(3, off);
  expect(errors()).toEqual([0, 0, 0]);
});

it("one node's super users apply only there, so that a typo does not lock the operator out of the others", () => {
  const acls = (user: string) => ({ acls: { superUsers: new Set([user]), allowsEveryoneWithoutAcl: false } });
  const { client, restart, create } = setup(acls("User:ANONYMOUS"));
  create("t", [1, 2, 3]);
  const isAllowed = (node: number) =>
    client.request(node, metadata, { topics: [{ name: "t" }] })!.topics[0]!.errorCode === errorCodes.NONE;
  restart(2, {});
  expect([1, 2, 3].map(isAllowed)).toEqual([true, true, true]);
  restart(3, acls("User:Anonymous"));
  expect([1, 3].map(isAllowed)).toEqual([true, false]);
});

it("a node whose listener has lost its authentication does not start, unless that is intended", () => {
  const { world, restart } = setup({ openListeners: ["PLAINTEXT"] });
  restart(1, { openListeners: [] });
  restart(2, { openListeners: ["PLAINTEXT"] });
  expect(world.fatal).toEqual([]);
  expect(() => restart(1, { openListeners: ["PLAINTEXT"] })).toThrow("not within");
  expect(world.fatal[0]).toMatchObject({ code: "openListener" });
  restart(1, {});
  restart(1, { openListeners: ["PLAINTEXT"] });
});

it("a secured listener beside an open one must stay secured too", () => {
  const { world, restart } = setup({ openListeners: ["LOCAL"], securedListeners: ["SSL"] });
  expect(() => restart(1, { openListeners: ["LOCAL", "SSL"] })).toThrow("not within");
  expect(world.fatal[0]!.message).toContain("listener SSL accepts clients without credentials");
});

it("a retention cannot be set dynamically for one node of several", () => {
  const configs = [{ name: "log.retention.ms", configOperation: 0, value: "1" }];
  const resources = [{ resourceType: 4, resourceName: "2", configs }];
  const { responses } = setup({}).client.request(2, incrementalAlterConfigs, { resources, validateOnly: false })!;
  expect(responses[0]).toMatchObject({ errorCode: errorCodes.INVALID_CONFIG });
});

it("an upgrade announces the new minimum ISR and the safest retention, and applies them when it is finalized", () => {
  let level: number = levels.LEVELS.oldest;
  vi.spyOn(levels, "FEATURE_LEVEL", "get").mockImplementation(() => level);
  const { world, client, restart, create, described, notes } = setup({});
  create("t", [1, 2]);
  level = levels.LEVELS.safeDefaults;
  restart(1, {});
  restart(3, { topicDefaults: defaults({ retentionMs: -1 }) });
  world.cluster.machine(2).kill();
  client.produceAcked("t", ["alone"]);
  restart(2, {});
  expect(described("min.insync.replicas")).toEqual(["1", "1", "1"]);
  expect(notes(1, "changingSetting")).toEqual([
    expect.stringContaining("acks=1 wait for their commit"),
    expect.stringContaining("log.retention.ms=604800000 to log.retention.ms=-1"),
    expect.stringMatching(/min.insync.replicas=1 to min.insync.replicas=2.*for 1 topic,/),
  ]);

  world.eventually(() => described("min.insync.replicas").join() === "2,2,2");
  expect(described("retention.ms")).toEqual(["-1", "-1", "-1"]);
  expect(notes(1, "changingSetting")).toEqual([]);
  world.cluster.machine(2).kill();
  world.until(() => world.isr("t", 1).length === 1);
  expect(client.produce("t", ["rejected"], { node: 1 })?.errorCode).toBe(errorCodes.NOT_ENOUGH_REPLICAS);
  expect(world.fatal).toEqual([]);
});
