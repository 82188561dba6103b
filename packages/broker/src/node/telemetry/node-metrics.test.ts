import {
  consumerGroupHeartbeat,
  createTopics,
  deleteRecords,
  deleteTopics,
  encodeBatch,
  endTxn,
  fetch,
  findCoordinator,
  incrementalAlterConfigs,
  initProducerId,
  metadata,
  offsetCommit,
  produce,
} from "@chronik/kafka-protocol";
import { expect, it, vi } from "vitest";
import { NO_NODE } from "../../metadata/index.ts";
import { SessionClient } from "../../partitions/fetch/testing/session-client.ts";
import { ShareRig } from "../../share/handlers/testing/share-rig.ts";
import { readMetrics } from "../../testing/read-metrics.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { assemblyOf } from "../broker-node.ts";

function started(): { sim: SimNode; client: SimClient } {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  return { sim, client: new SimClient(sim) };
}

it("reports a node's traffic under Kafka's names, per topic and in total", () => {
  const { sim, client } = started();
  for (const topic of ["a", "b"]) client.createTopic(topic);
  client.produceAcked("a", ["1", "2"]);
  client.produceAcked("b", ["3"]);
  client.consume("b");
  const values = readMetrics(sim.node.metrics);
  const traffic = (name: string, labels = "") => values.get(`kafka_server_brokertopicmetrics_${name}_total${labels}`);
  expect([traffic("messagesin"), traffic("messagesin", '{topic="a"}')]).toEqual([3, 2]);
  expect(traffic("bytesout")).toBe(traffic("bytesin", '{topic="b"}'));
  expect([traffic("totalproducerequests"), traffic("failedproducerequests")]).toEqual([2, 0]);
  expect(Object.fromEntries(values)).toMatchObject({
    kafka_server_replicamanager_partitioncount: 2,
    kafka_server_replicamanager_leadercount: 2,
    kafka_server_replicamanager_underreplicatedpartitions: 0,
    kafka_controller_kafkacontroller_activecontrollercount: 1,
    kafka_controller_kafkacontroller_activebrokercount: 1,
    kafka_controller_kafkacontroller_globaltopiccount: 2,
    'kafka_log_log_logendoffset{topic="a",partition="0"}': 2,
    'kafka_network_requestmetrics_requests_total{request="Produce",version="9"}': 2,
    'kafka_network_requestmetrics_errors_total{request="Produce",error="NONE"}': 2,
    'kafka_network_requestmetrics_totaltimems_count{request="FetchConsumer"}': 2,
    'kafka_server_raft_metrics_current_state{state="leader"}': 1,
    kafka_server_raft_metrics_current_leader: 1,
    chronik_disk_full: 0,
    'kafka_topic_partition_current_offset{topic="a",partition="0"}': 2,
    'kafka_topic_partition_oldest_offset{topic="a",partition="0"}': 0,
    'kafka_topic_partition_leader_is_preferred{topic="a",partition="0"}': 1,
  });
});

it("has all names from the start, and no samples before the storage is open", () => {
  const sim = new SimNode({ seed: 2 });
  sim.start();
  const names = sim.node.metrics.metrics.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  for (const { name, help } of sim.node.metrics.metrics) {
    expect(name).toMatch(/^(kafka|chronik)_[a-z_]+$/);
    expect(help).toMatch(/^[A-Z1].*[^.]$/);
  }
});

it("reports consumer lag", () => {
  const { sim, client } = started();
  client.createTopic("t");
  client.produceAcked("t", ["a", "b", "c"]);
  // Makes the node create the offsets topic.
  client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["g"] }, { version: 4 });
  const commit = (committedOffset: number) => {
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset }] }];
    return client.ask(offsetCommit, { groupId: "g", topics }, { version: 8 })?.topics[0]?.partitions[0]?.errorCode;
  };
  sim.eventually(() => commit(1) === 0);
  const lag = () => {
    const values = readMetrics(sim.node.metrics);
    return [
      values.get('kafka_consumergroup_lag{consumergroup="g",topic="t",partition="0"}'),
      values.get('kafka_consumergroup_lag_sum{consumergroup="g",topic="t"}'),
      values.get('kafka_consumergroup_current_offset{consumergroup="g",topic="t",partition="0"}'),
    ];
  };
  expect(lag()).toEqual([2, 2, 1]);
  const trim = (offset: number) => {
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, offset }] }];
    client.ask(deleteRecords, { topics, timeoutMs: 1000 }, { version: 2 });
  };
  trim(2);
  expect(lag()).toEqual([1, 1, 1]);
  trim(3);
  expect(lag()).toEqual([0, 0, 1]);
  commit(3);
  expect(lag()).toEqual([0, 0, 3]);
  expect(readMetrics(sim.node.metrics).get('kafka_consumergroup_current_offset_sum{consumergroup="g",topic="t"}')).toBe(
    3,
  );
});

it("reports an open transaction, its age and the offsets that it holds back", () => {
  const { sim, client } = started();
  client.createTopic("t");
  const transactionalId = "x";
  client.ask(findCoordinator, { keyType: 1, coordinatorKeys: [transactionalId] }, { version: 4 });
  const init = () => client.ask(initProducerId, { transactionalId, transactionTimeoutMs: 60_000 })!;
  sim.eventually(() => init().errorCode === 0);
  const { producerId, producerEpoch } = init();
  const record = { timestamp: 0, key: null, value: null };
  const records = encodeBatch({ records: [record], producerId, producerEpoch, baseSequence: 0, transactional: true });
  const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
  client.ask(produce, { transactionalId, acks: -1, timeoutMs: 5000, topicData }, { version: 12 });
  client.produceAcked("t", ["a", "b"]);
  sim.advance(7000);
  const read = () => {
    const values = readMetrics(sim.node.metrics);
    const lag = 'kafka_cluster_partition_laststableoffsetlag{topic="t",partition="0"}';
    return ["chronik_transactions_open", "chronik_transactions_oldest_age_seconds", lag].map((key) => values.get(key));
  };
  expect(read()).toEqual([1, expect.closeTo(7, 0), 3]);
  client.ask(endTxn, { transactionalId, producerId, producerEpoch, committed: true });
  sim.advance(1000);
  expect(read()).toEqual([0, 0, 0]);
});

it("counts a queue's dead letters before and after some are sent back", () => {
  const { sim, client } = started();
  for (const topic of ["t", "dlq.t"]) client.createTopic(topic);
  client.produceAcked("dlq.t", ["a", "b", "c", "d"]);
  const configs = [{ name: "errors.deadletterqueue.topic.name", value: "dlq.t", configOperation: 0 }];
  client.ask(
    incrementalAlterConfigs,
    { resources: [{ resourceType: 32, resourceName: "g", configs }] },
    { version: 1 },
  );
  client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["g"] }, { version: 4 });
  const dead = () => readMetrics(sim.node.metrics).get('chronik_share_dead_letters{group="g",topic="t"}');
  sim.eventually(() => dead() !== undefined);
  expect(dead()).toBe(4);
  const commit = (topicId: string) => {
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: `${topicId}/0/0 1 1+1` }];
    const body = { groupId: "g:redrive:t", topics: [{ name: "dlq.t", partitions }] };
    expect(client.ask(offsetCommit, body, { version: 4 })?.topics[0]?.partitions[0]?.errorCode).toBe(0);
  };
  commit(client.ask(metadata, { topics: [{ name: "dlq.t" }] }, { version: 12 })!.topics[0]!.topicId);
  expect(dead()).toBe(2);
  commit("deleted");
  expect(dead()).toBe(4);
});

it("reports the delayed jobs of a queue, and how late they are", () => {
  const { sim, client } = started();
  client.addTopic("t", { "chronik.schedule.source": "s" });
  client.addTopic("s", { "chronik.schedule.target": "t", "cleanup.policy": "compact" });
  const read = (name: string) =>
    readMetrics(sim.node.metrics).get(`chronik_schedule_${name}{topic="t",schedule_topic="s"}`);
  sim.eventually(() => read("delayed_jobs") === 0);
  const headers = [{ key: "chronik-delay-ms", value: new TextEncoder().encode("1000") }];
  const records = encodeBatch({ records: [{ timestamp: 0, key: null, value: null, headers }] });
  const topicData = [{ name: "s", partitionData: [{ index: 0, records }] }];
  client.ask(produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
  expect([read("delayed_jobs"), read("lateness_seconds")]).toEqual([1, 0]);
  client.ask(deleteTopics, { topics: [{ name: "t", topicId: "0".repeat(32) }], timeoutMs: 5000 }, { version: 6 });
  sim.advance(6000);
  expect(read("lateness_seconds")).toBeCloseTo(5, 0);
});

it("omits the gauges of groups and queues while another node may have taken them over", () => {
  const rig = new ShareRig();
  rig.client.addTopic("s", { "chronik.schedule.target": "jobs", "cleanup.policy": "compact" });
  rig.produce([1]);
  rig.member("a").fetch({ maxWaitMs: 1000 });
  const names = () => [...readMetrics(rig.sim.node.metrics).keys()].map((key) => key.split("{")[0]!);
  const gauges = ["chronik_schedule_delayed_jobs", "chronik_share_lag", "kafka_consumergroup_members"];
  const local = ["chronik_share_sessions", "chronik_share_delivered_records_total"];
  const exported = () => [...gauges, ...local].filter((name) => names().includes(name));
  const commit = { groupId: "g", topics: [{ name: "jobs", partitions: [{ partitionIndex: 0, committedOffset: 0 }] }] };
  rig.client.ask(offsetCommit, commit, { version: 8 });
  expect(exported()).toEqual([...gauges, ...local]);
  const { loop } = assemblyOf(rig.sim.node)!.log;
  const isolated = { ...loop.basicStatus(), leader: NO_NODE };
  vi.spyOn(loop, "basicStatus").mockReturnValue(isolated);
  expect(exported()).toEqual(local);
});

it("counts the members of a consumer protocol group", () => {
  const { sim, client } = started();
  client.createTopic("t");
  client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["g"] }, { version: 4 });
  const join = { rebalanceTimeoutMs: 60_000, subscribedTopicNames: ["t"], topicPartitions: [] };
  const send = (memberId: string, memberEpoch: number) => {
    const body = { groupId: "g", memberId, memberEpoch, ...(memberEpoch === 0 && join) };
    sim.eventually(() => client.ask(consumerGroupHeartbeat, body, { version: 1 })?.errorCode === 0);
    return readMetrics(sim.node.metrics).get('kafka_consumergroup_members{consumergroup="g"}');
  };
  expect([send("a", 0), send("b", 0), send("a", -1)]).toEqual([1, 2, 1]);
});

it("drops a deleted topic's samples but keeps its share of the total", () => {
  const { sim, client } = started();
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  client.ask(deleteTopics, { topics: [{ name: "t", topicId: "0".repeat(32) }], timeoutMs: 5000 }, { version: 6 });
  const values = readMetrics(sim.node.metrics);
  expect([...values.keys()].filter((key) => key.includes('topic="t"'))).toEqual([]);
  expect(values.get("kafka_server_brokertopicmetrics_messagesin_total")).toBe(1);
});

it("reads thousands of partitions in small pieces", () => {
  const { sim, client } = started();
  const topics = [{ name: "big", numPartitions: 1000, replicationFactor: 1 }];
  client.ask(createTopics, { topics, timeoutMs: 30_000 }, { version: 7 });
  sim.until(() => sim.node.status()?.partitions.length === 1000);
  const { metrics } = sim.node;
  expect([...metrics.prepare()].length).toBeGreaterThan(5);
  expect(readMetrics(metrics).get("kafka_server_replicamanager_leadercount")).toBe(1000);
});

it("measures fetch latency without the wait for records, with and without a session", () => {
  const { sim, client } = started();
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  const reader = new SessionClient(sim, 12);
  reader.want({ name: "t", topicId: "" }, 0, 1);
  // Without a session, and then with one.
  for (let count = 0; count < 2; count++) reader.poll({ maxWaitMs: 500 });
  const response = reader.begin({ maxWaitMs: 500 });
  sim.advance(200);
  client.produceAcked("t", ["b"]);
  expect(response().responses).toHaveLength(1);
  const { times, latencies } = sim.node.metrics.requests.of(fetch)!;
  expect([times.count, latencies.count]).toEqual([3, 3]);
  expect(times.sumMs).toBeGreaterThanOrEqual(1200);
  expect(latencies.sumMs).toBeLessThan(20);
  const produced = sim.node.metrics.requests.of(produce)!;
  expect(produced.latencies).toBe(produced.times);
});
