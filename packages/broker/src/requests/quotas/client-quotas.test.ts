import {
  alterClientQuotas,
  createPartitions,
  createTopics,
  deleteTopics,
  errorCodes,
  fetch,
  heartbeat,
  metadata,
  produce,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { produceBody, SimClient } from "../../testing/sim-client.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";

let sim: SimNode;
let admin: SimClient;

beforeEach(() => {
  sim = new SimNode({ seed: 7 });
  sim.start();
  admin = new SimClient(sim);
});

function setQuota(key: string, value: number | null): void {
  const entity = [{ entityType: "client-id", entityName: "sim" }];
  const ops = [{ key, value: value ?? 0, remove: value === null }];
  const errorCode = () => admin.ask(alterClientQuotas, { entries: [{ entity, ops }] })!.entries[0]!.errorCode;
  // Fails until the cluster's feature level allows quotas.
  sim.eventually(() => errorCode() === errorCodes.NONE);
}

const TEXT = "x".repeat(1000);

describe("a producer with a quota", () => {
  it("gets its response immediately, and is muted until its throttle time has passed", () => {
    admin.createTopic("t");
    setQuota("producer_byte_rate", 100);
    const client = new SimConnection(sim);
    const body = produceBody("t", [TEXT]);
    const nowMs = () => sim.scheduler.nowMs();
    const startMs = nowMs();
    const { throttleTimeMs, responses } = client.ask(produce, body, 9);
    expect([responses[0]!.partitionResponses[0]!.errorCode, nowMs() - startMs < 200]).toEqual([0, true]);
    // About 1100 bytes at 100 per second, of which ten seconds' worth are free.
    expect(throttleTimeMs).toBeGreaterThan(500);
    const next = client.send(metadata, { topics: [] }, 9);
    sim.advance(throttleTimeMs - 100);
    expect(next.response).toBeUndefined();
    sim.advance(200);
    expect(next.response).toBeDefined();
  });

  it("is no longer throttled when its connection closes or its quota is removed", () => {
    admin.createTopic("t");
    setQuota("producer_byte_rate", 1);
    const client = new SimConnection(sim);
    expect(client.ask(produce, produceBody("t", [TEXT]), 9).throttleTimeMs).toBeGreaterThan(1_000_000);
    client.close();
    setQuota("producer_byte_rate", null);
    expect(new SimConnection(sim).ask(produce, produceBody("t", [TEXT]), 9).throttleTimeMs).toBe(0);
  });
});

describe("a consumer with a quota", () => {
  const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000_000 }];
  const first = { maxWaitMs: 0, minBytes: 1, maxBytes: 1_000_000, sessionEpoch: 0 };
  const bytesOf = ({ responses }: { responses: { partitions: { records: Uint8Array | null }[] }[] }) =>
    responses[0]?.partitions[0]?.records?.length ?? 0;

  it.each([-1, 0])("gets no records while over its quota, and the same records later (session epoch %i)", (epoch) => {
    admin.createTopic("t");
    admin.produceAcked("t", [TEXT]);
    setQuota("consumer_byte_rate", 150);
    const client = new SimConnection(sim);
    const full = { ...first, sessionEpoch: epoch, topics: [{ topic: "t", partitions }] };
    const one = client.ask(fetch, full, 11);
    expect([bytesOf(one) > 1000, one.throttleTimeMs]).toEqual([true, 0]);
    // The client's position has not advanced.
    const again = epoch < 0 ? full : { ...full, sessionId: one.sessionId, sessionEpoch: 1 };
    const two = client.ask(fetch, again, 11);
    expect([two.errorCode, two.responses, two.sessionId]).toEqual([0, [], one.sessionId]);
    expect(two.throttleTimeMs).toBeGreaterThan(1000);
    sim.advance(15_000);
    const later = epoch < 0 ? full : { ...again, sessionEpoch: 2, topics: [] };
    expect(bytesOf(client.ask(fetch, later, 11))).toBe(bytesOf(one));
  });

  it("gets a batch that exceeds its whole quota, and is throttled longer", () => {
    admin.createTopic("t");
    admin.produceAcked("t", [TEXT]);
    setQuota("consumer_byte_rate", 10);
    const response = new SimConnection(sim).ask(fetch, { ...first, topics: [{ topic: "t", partitions }] }, 11);
    expect([bytesOf(response) > 1000, response.throttleTimeMs > 90_000]).toEqual([true, true]);
  });
});

describe("a client with a mutation quota", () => {
  const topic = (name: string, numPartitions: number) => ({ name, numPartitions, replicationFactor: 1 });

  it("is rejected once it exceeds the quota, and invalid requests cost nothing", () => {
    setQuota("controller_mutation_rate", 1);
    const client = new SimConnection(sim);
    const body = { timeoutMs: 5000, topics: [topic("a", 12), topic("a/b", 90), topic("b", 1)] };
    const made = client.ask(createTopics, body, 7);
    const { NONE, INVALID_TOPIC_EXCEPTION, THROTTLING_QUOTA_EXCEEDED } = errorCodes;
    expect(made.topics.map(({ errorCode }) => errorCode)).toEqual([
      NONE,
      INVALID_TOPIC_EXCEPTION,
      THROTTLING_QUOTA_EXCEEDED,
    ]);
    expect(made.throttleTimeMs).toBeGreaterThan(900);
    // Use another connection, because this one is muted.
    const grown = new SimConnection(sim).ask(
      createPartitions,
      { timeoutMs: 5000, topics: [{ name: "a", count: 13, assignments: null }] },
      3,
    );
    expect(grown.results[0]!.errorCode).toBe(THROTTLING_QUOTA_EXCEEDED);
    sim.advance(2000);
    expect(client.ask(createTopics, { ...body, topics: [topic("b", 1)] }, 7).topics[0]!.errorCode).toBe(NONE);
  });

  it("cannot auto-create a topic while over the quota", () => {
    setQuota("controller_mutation_rate", 1);
    const client = new SimConnection(sim);
    client.ask(createTopics, { timeoutMs: 5000, topics: [topic("a", 12)] }, 7);
    const asked = { topics: [{ name: "b" }], allowAutoTopicCreation: true };
    expect(client.ask(metadata, asked, 9).topics[0]!.errorCode).toBe(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    sim.advance(3000);
    expect(client.ask(metadata, asked, 9).topics[0]!.errorCode).toBe(errorCodes.NONE);
  });

  it("is throttled instead of rejected if its version does not support the error", () => {
    setQuota("controller_mutation_rate", 1);
    const made = new SimConnection(sim).ask(createTopics, { timeoutMs: 5000, topics: [topic("a", 20)] }, 5);
    expect([made.topics[0]!.errorCode, made.throttleTimeMs > 8000]).toEqual([0, true]);
    const gone = new SimConnection(sim).ask(deleteTopics, { timeoutMs: 5000, topicNames: ["a"] }, 4);
    expect([gone.responses[0]!.errorCode, gone.throttleTimeMs > 28_000]).toEqual([0, true]);
  });
});

it("a client that keeps the event loop busy is throttled for at most one window", () => {
  let nowMs = 0;
  // Each clock read takes 20 ms.
  const clock = { monotonicMs: () => (nowMs += 20), nowMs: () => 1_700_000_000_000 };
  const busy = new SimNode({ seed: 8, ports: { clock } });
  busy.start();
  sim = busy;
  admin = new SimClient(sim);
  setQuota("request_percentage", 0.01);
  const beat = { groupId: "g", generationId: 1, memberId: "m" };
  const { throttleTimeMs } = new SimConnection(sim).ask(heartbeat, beat, 4);
  expect(throttleTimeMs).toBeGreaterThan(900);
  expect(throttleTimeMs).toBeLessThanOrEqual(1000);
});
