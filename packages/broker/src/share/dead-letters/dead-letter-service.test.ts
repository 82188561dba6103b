import { findCoordinator, metadata, shareAcknowledge, shareFetch, shareGroupHeartbeat } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import type { ShareGroupOptions } from "../../config/broker-options.ts";
import { readMetrics } from "../../testing/read-metrics.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const REJECT = 3;
const ENABLE = "errors.deadletterqueue.group.enable";

/** Starts a node on which a member has rejected two of three records, and still holds the third. */
function afterRejection(deadLetterTopic: string, shareGroups: Partial<ShareGroupOptions> = {}, first = "a") {
  const sim = new SimNode({ seed: 1, options: { shareGroups: { topicPartitionCount: 1, ...shareGroups } } });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("jobs");
  client.produceAcked("jobs", [first, "b", "c"]);
  client.configure("group", "g", { "share.auto.offset.reset": "earliest" });
  client.configure("group", "g", { "errors.deadletterqueue.copy.record.enable": "true" });
  client.configure("group", "g", { "errors.deadletterqueue.topic.name": deadLetterTopic });
  const { topicId } = client.ask(metadata, { topics: [{ name: "jobs" }] })!.topics[0]!;
  const member = { groupId: "g", memberId: "AAAAAAAAAAAAAAAAAAAAAQ" };
  client.ask(findCoordinator, { keyType: 0, coordinatorKeys: ["g"] });
  sim.eventually(() => {
    client.ask(shareGroupHeartbeat, { ...member, memberEpoch: 0, subscribedTopicNames: ["jobs"] });
    const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }];
    const body = { ...member, shareSessionEpoch: 0, maxWaitMs: 100, minBytes: 1, maxRecords: 9, batchSize: 9, topics };
    return client.ask(shareFetch, body)!.responses[0]?.partitions[0]?.acquiredRecords.length === 1;
  });
  const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 1, acknowledgeTypes: [REJECT] }];
  const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
  const acknowledged = client.ask(shareAcknowledge, { ...member, shareSessionEpoch: 1, topics })!;
  expect(acknowledged.responses[0]!.partitions[0]!.errorCode).toBe(0);
  const metric = (name: string, labels = '{group="g",topic="jobs"}') =>
    readMetrics(sim.node.metrics).get(`chronik_share_${name}${labels}`);
  return { sim, client, metric };
}

it("keeps rejected records until the dead-letter topic exists and is enabled", () => {
  const { sim, client, metric } = afterRejection("dlq.jobs");
  sim.advance(3000);
  client.addTopic("dlq.jobs");
  sim.advance(3000);
  expect(client.consume("dlq.jobs")).toEqual([]);
  expect(metric("dead_letter_failures_total", "")).toBeGreaterThan(1);
  expect(metric("lag")).toBe(3);
  client.configure("topic", "dlq.jobs", { [ENABLE]: "true" });
  sim.eventually(() => metric("lag") === 1);
  expect(client.consume("dlq.jobs")).toEqual(["a", "b"]);
  expect([metric("dead_lettered_records_total"), metric("in_flight_records"), metric("sessions", "")]).toEqual([
    2, 1, 1,
  ]);
  expect(metric("acknowledged_records_total", '{group="g",topic="jobs",type="reject"}')).toBe(2);
  const warnings = sim.logger.lines.filter(({ message }) => message.startsWith("cannot write dead letters"));
  expect(warnings).toMatchObject([{ fields: { group: "g", reason: expect.stringContaining("create the topic") } }]);
});

it("reports a finding while dead letters cannot be written", () => {
  const { sim, client } = afterRejection("dlq.jobs");
  const findings = () => client.ask(describeHealth, {})!.health!.findings;
  sim.advance(3000);
  expect(findings()).toEqual([]);
  sim.advance(8000);
  const args = ["topics", "create", "--config", `${ENABLE}=true`, "dlq.jobs"];
  expect(findings()).toMatchObject([{ kind: "stalledDeadLetters", commands: [{ args }] }]);
  expect(findings()[0]!.advice).toContain("only if you will not restore it");
  client.createTopic("dlq.jobs");
  client.configure("topic", "dlq.jobs", { [ENABLE]: "true" });
  sim.advance(1000);
  expect(findings()).toEqual([]);
});

it("copies a record that exceeds the limits of the dead-letter topic", () => {
  const large = "a".repeat(5000);
  const { sim, client, metric } = afterRejection("dlq.jobs", {}, large);
  client.createTopic("dlq.jobs");
  client.configure("topic", "dlq.jobs", { "max.message.bytes": "1000" });
  client.configure("topic", "dlq.jobs", { [ENABLE]: "true" });
  sim.eventually(() => metric("lag") === 1);
  expect(client.consume("dlq.jobs")).toEqual([large, "b"]);
});

it("creates the topic if the node allows that, but only with the prefix", () => {
  const { sim, client, metric } = afterRejection("failed", { autoCreateDeadLetterTopics: true });
  sim.eventually(() => metric("dead_letter_failures_total", "")! > 0);
  expect(client.offset("failed", -1)).toBeUndefined();
  client.configure("group", "g", { "errors.deadletterqueue.topic.name": "dlq.failed" });
  sim.eventually(() => metric("lag") === 1);
  expect(client.consume("dlq.failed")).toEqual(["a", "b"]);
});

it("archives waiting records once the group has no dead-letter topic", () => {
  const { sim, client, metric } = afterRejection("dlq.missing");
  sim.eventually(() => metric("dead_letter_failures_total", "")! > 0);
  client.configure("group", "g", { "errors.deadletterqueue.topic.name": "" });
  sim.eventually(() => metric("lag") === 1);
});
