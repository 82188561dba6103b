import type { Producer, ProducerRecord } from "kafkajs";
import { afterEach, describe, expect, it } from "vitest";
import type { KafkaClient } from "./kafka-client.ts";
import { readRecord } from "./record.ts";
import { Traffic } from "./traffic.ts";
import type { ConsumedRecord } from "./verdict.ts";

/** An in-memory topic that loses or duplicates selected records but still acknowledges them. */
class FakeTopic {
  readonly log: ConsumedRecord[][] = [[], []];
  readonly lose = new Set<number>();
  readonly double = new Set<number>();
  errorCode = 0;

  readonly #produce = async ({ messages, topic }: ProducerRecord) => {
    const partition = messages[0]!.partition!;
    const log = this.log[partition]!;
    const baseOffset = String(log.length);
    for (const message of messages) {
      const key = message.key ? Buffer.from(message.key) : null;
      const headers = Object.entries(message.headers ?? {}).map(([key, text]) => ({
        key,
        value: Buffer.from(`${text}`),
      }));
      const { id, intact } = readRecord({ offset: 0, key, headers, value: String(message.value) }, "run")!;
      const copies = this.lose.has(id) ? 0 : this.double.has(id) ? 2 : 1;
      for (let copy = 0; copy < copies; copy++) log.push({ id, partition, offset: log.length, intact });
    }
    return [{ topicName: topic, partition, baseOffset, errorCode: this.errorCode }];
  };

  client(): KafkaClient {
    return {
      describeLoss() {},
      impatientProducer: async () => ({ send: this.#produce }) as unknown as Producer,
      read: async ({ from }: { from: ReadonlyMap<number, number> }, onRecord: (record: ConsumedRecord) => void) => {
        for (const [partition, log] of this.log.entries()) log.slice(from.get(partition) ?? 0).forEach(onRecord);
        return new Map(this.log.map((log, partition) => [partition, log.length]));
      },
    } as unknown as KafkaClient;
  }
}

let traffic: Traffic | undefined;
afterEach(() => traffic?.abandon());

async function start(topic: FakeTopic): Promise<Traffic> {
  const { signal } = new AbortController();
  traffic = await Traffic.start(topic.client(), { topic: "topic", run: "run", partitionCount: 2, signal });
  await traffic.flows();
  return traffic;
}

describe("Traffic", () => {
  it("passes an intact topic, both incrementally and in a full read", async () => {
    const running = await start(new FakeTopic());
    for (let round = 0; round < 3; round++) {
      await running.flows();
      expect(await running.audit()).toMatchObject({ passed: true });
    }
    const verdict = await running.close();
    expect(verdict).toMatchObject({ passed: true, acked: running.ackedCount });
    expect(verdict.acked).toBeGreaterThanOrEqual(40);
  });

  it("detects lost and duplicated records in both kinds of read", async () => {
    const topic = new FakeTopic();
    topic.lose.add(3);
    topic.double.add(4);
    const running = await start(topic);
    const locations = [
      { problem: "missing", topic: "topic", partition: 1, offsets: [[1, 1]] },
      { problem: "duplicated", partition: 0, offsets: [[3, 3]] },
    ];
    const findings = { passed: false, missing: [3], duplicated: [4], outOfOrder: [], locations };
    expect(await running.audit()).toMatchObject(findings);
    expect(await running.close()).toMatchObject(findings);
  });

  it("fails if a request is rejected", async () => {
    const topic = new FakeTopic();
    topic.errorCode = 87;
    await expect(start(topic)).rejects.toThrow("error 87 for a produce request");
  });

  it("reports the longest acknowledgment gap since the last call", async () => {
    const running = await start(new FakeTopic());
    const firstMs = running.takeLongestGapMs();
    await running.flows();
    expect(firstMs).toBeGreaterThan(0);
    expect(running.takeLongestGapMs()).toBeGreaterThan(0);
  });
});
