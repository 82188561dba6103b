import { readMetrics } from "@chronik/broker/testing";
import { createTopics, errorCodes, findCoordinator, offsetCommit } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const GROUP = "g";

function started(): { world: TestCluster; client: TestClient } {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  return { world, client: new TestClient(world) };
}

/** Returns a node's metrics after it has queried its peers. */
function metricsOf(world: TestCluster, node: number): ReadonlyMap<string, number> {
  const { metrics } = world.cluster.node(node)!;
  let hasRun = false;
  metrics.ask(() => {
    hasRun = true;
  });
  world.until(() => hasRun);
  return readMetrics(metrics);
}

it("exactly one node reports the controller metrics", () => {
  const { world, client } = started();
  client.createTopic("t");
  const all = world.cluster.ids.map((id) => metricsOf(world, id));
  const each = (name: string) => all.map((values) => values.get(`kafka_controller_kafkacontroller_${name}`)).sort();
  expect([each("activecontrollercount"), each("activebrokercount")]).toEqual([
    [0, 0, 1],
    [0, 0, 3],
  ]);
});

it("exactly one node reports each series of kafka_exporter, also for an offline partition", () => {
  const { world, client } = started();
  const topics = [{ name: "alone", numPartitions: 3, replicationFactor: 1 }];
  client.request(1, createTopics, { topics, timeoutMs: 10_000 });
  client.createTopic("t");
  let live = world.cluster.ids;
  const valuesOf = (series: string) => live.flatMap((id) => metricsOf(world, id).get(series) ?? []);
  const of = (name: string, topic: string, partition = 0) =>
    valuesOf(`kafka_topic_partition_${name}{topic="${topic}",partition="${partition}"}`);
  world.eventually(() => of("in_sync_replica", "t").join() === "3");
  const series = live
    .flatMap((id) => [...metricsOf(world, id).keys()])
    .filter((key) => /^kafka_(topic|broker)/.test(key));
  expect(new Set(series).size).toBe(series.length);
  expect([valuesOf("kafka_brokers"), valuesOf('kafka_topic_partitions{topic="alone"}')]).toEqual([[3], [3]]);
  expect([of("current_offset", "t"), of("under_replicated_partition", "t")]).toEqual([[0], [0]]);
  const [victim] = of("leader", "alone");
  world.cluster.machine(victim!).kill();
  live = live.filter((id) => id !== victim);
  world.eventually(() => of("leader", "alone").join() === "-1" && of("in_sync_replica", "t").join() === "2");
  expect([of("current_offset", "alone"), of("under_replicated_partition", "t")]).toEqual([[], [1]]);
  expect(valuesOf("kafka_brokers")).toEqual([2]);
});

it("a leader reports the lag of its followers, including out-of-sync ones", () => {
  const { world, client } = started();
  client.createTopic("t");
  const leader = world.replica(1, "t")!.leader;
  const [follower = 0] = world.cluster.ids.filter((id) => id !== leader);
  world.until(() => world.isr("t", leader).length === 3);
  const lag = () => metricsOf(world, leader).get(`chronik_replication_lag_records{follower="${follower}"}`);
  world.until(() => lag() === 0);
  world.cluster.machine(follower).kill();
  world.until(() => world.isr("t", leader).length === 2);
  const values = metricsOf(world, leader);
  expect(values.get("kafka_server_replicamanager_underreplicatedpartitions")).toBeGreaterThan(0);
});

it("group lag includes partitions without a local replica, and those without a committed offset", () => {
  const { world, client } = started();
  const assignments = world.cluster.ids.map((id, partitionIndex) => ({ partitionIndex, brokerIds: [id] }));
  const topic = { name: "t", numPartitions: -1, replicationFactor: -1, assignments };
  client.request(1, createTopics, { topics: [topic], timeoutMs: 30_000 }, { version: 7 });
  world.until(() => world.cluster.ids.every((id, partition) => world.replica(id, "t", partition)?.leader === id));
  let coordinator = 0;
  const commit = () => {
    const found = client.request(1, findCoordinator, { keyType: 0, coordinatorKeys: [GROUP] }, { version: 4 });
    coordinator = found?.coordinators[0]?.nodeId ?? -1;
    if (coordinator < 0) return false;
    const partitions = assignments.slice(0, 1).map(({ partitionIndex }) => ({ partitionIndex, committedOffset: 0 }));
    const body = { groupId: GROUP, topics: [{ name: "t", partitions }] };
    const response = client.request(coordinator, offsetCommit, body, { version: 8 });
    return response?.topics[0]?.partitions.every(({ errorCode }) => errorCode === errorCodes.NONE) === true;
  };
  world.eventually(commit);
  const lags = () => {
    const values = metricsOf(world, coordinator);
    return assignments.map(({ partitionIndex: partition }) => {
      return values.get(`kafka_consumergroup_lag{consumergroup="${GROUP}",topic="t",partition="${partition}"}`);
    });
  };
  // At the first scrape, the node did not yet know which peers to query.
  expect(lags().filter((lag) => lag === undefined)).toHaveLength(2);
  expect(lags()).toEqual([0, 0, 0]);
});
