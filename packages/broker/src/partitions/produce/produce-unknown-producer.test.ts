import { deleteTopics, encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { BrokerPorts } from "../../ports.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

const { NONE, LEADER_NOT_AVAILABLE, NOT_LEADER_OR_FOLLOWER, UNKNOWN_TOPIC_OR_PARTITION } = errorCodes;

/** Starts a node without topics. */
function setUp(ports: Partial<BrokerPorts> = {}) {
  const sim = new SimNode({ seed: 1, ports });
  sim.start();
  const client = new SimClient(sim);
  /** Sends a record whose value is its sequence, and returns the error code. */
  const send = (baseSequence: number, valueBytes = 0) => {
    const value = new TextEncoder().encode(String(baseSequence).padEnd(valueBytes));
    const record = { timestamp: 1_700_000_000_000, key: null, value };
    const records = encodeBatch({ records: [record], producerId: 7, producerEpoch: 0, baseSequence });
    const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
    const response = client.ask(produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    return response?.responses[0]?.partitionResponses[0]?.errorCode;
  };
  return { sim, client, send };
}

describe("a producer that the log does not know", () => {
  it("continues without an error right after a restart", () => {
    const { sim, client, send } = setUp();
    client.createTopic("t");
    client.produceAcked("t", ["other"]);
    sim.cutPower();
    sim.start();
    sim.eventually(() => client.offset("t", -1) === 1);
    expect([send(40), send(41), send(40)]).toEqual([NONE, NONE, NONE]);
    expect(client.consume("t")).toEqual(["other", "40", "41"]);
  });

  it("continues without an error in a recreated topic, if its rejected batch was accepted since", () => {
    const { client, send } = setUp();
    expect(send(40)).toBe(UNKNOWN_TOPIC_OR_PARTITION);
    client.createTopic("t");
    expect(send(40)).toBe(NONE);
    client.ask(deleteTopics, { topics: [{ name: "t" }], timeoutMs: 5000 });
    client.createTopic("t");
    expect(send(41)).toBe(NONE);
    expect(client.consume("t")).toEqual(["41"]);
  });

  it("continues without an error long after a rejection", () => {
    const { sim, client, send } = setUp();
    expect(send(40)).toBe(UNKNOWN_TOPIC_OR_PARTITION);
    client.createTopic("t");
    sim.advance(30_000);
    expect(send(41)).toBe(NONE);
  });

  it("does not overtake a batch that arrived before the node knew the topic", () => {
    const { client, send } = setUp();
    expect(send(0)).toBe(UNKNOWN_TOPIC_OR_PARTITION);
    client.createTopic("t");
    expect([send(1), send(2)]).toEqual([LEADER_NOT_AVAILABLE, LEADER_NOT_AVAILABLE]);
    expect([send(0), send(1), send(2)]).toEqual([NONE, NONE, NONE]);
    expect(client.consume("t")).toEqual(["0", "1", "2"]);
  });

  it("does not overtake a batch that was too large", () => {
    const { client, send } = setUp();
    client.createTopic("t");
    expect([send(40, 1_100_000), send(41)]).toEqual([errorCodes.MESSAGE_TOO_LARGE, LEADER_NOT_AVAILABLE]);
    expect([send(40), send(41)]).toEqual([NONE, NONE]);
  });

  it("does not overtake a batch that an interceptor has failed", () => {
    let produceCount = 0;
    const { client, send } = setUp({
      intercept: ({ api, handle, respond }) => {
        if (api.key !== produce.key || produceCount++ > 0) return handle(respond);
        const partitionResponses = [{ index: 0, errorCode: NOT_LEADER_OR_FOLLOWER, baseOffset: -1 }];
        respond({ responses: [{ name: "t", partitionResponses }] });
      },
    });
    client.createTopic("t");
    expect([send(0), send(1)]).toEqual([NOT_LEADER_OR_FOLLOWER, LEADER_NOT_AVAILABLE]);
    expect([send(0), send(1)]).toEqual([NONE, NONE]);
  });
});
