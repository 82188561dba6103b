import type { Producer } from "kafkajs";
import { expect, it } from "vitest";
import { guardedProducer } from "./guarded-producer.ts";

const RECORD = { topic: "t", acks: -1, messages: [{ partition: 0, value: "a" }] };
const ACK = [{ topicName: "t", partition: 0, errorCode: 0, baseOffset: "7" }];

/** Each `send` of KafkaJS takes the next outcome. */
async function setup(outcomes: (typeof ACK | Error)[], acks?: 1) {
  const events: string[] = [];
  let producers = 0;
  const producer = await guardedProducer({
    acks,
    async connect() {
      const name = `producer ${++producers}`;
      const send: Producer["send"] = async (record) => {
        events.push(`${name} sends with acks=${record.acks}`);
        const outcome = outcomes.shift()!;
        if (outcome instanceof Error) throw outcome;
        return outcome;
      };
      return { send } as Producer;
    },
    onAcked: () => events.push("acked"),
    onSequenceError: (topic, error) => events.push(`${error} in ${topic}`),
    signal: new AbortController().signal,
  });
  return { producer, events };
}

it("does not count a send for which KafkaJS has no response of the broker", async () => {
  const { producer, events } = await setup([[], ACK], 1);
  expect(await producer.send(RECORD)).toEqual(ACK);
  expect(events).toEqual(["producer 1 sends with acks=1", "producer 1 sends with acks=1", "acked"]);
});

it("reports a rejected sequence number, and continues with a new producer", async () => {
  const cause = Object.assign(new Error("gap"), { type: "OUT_OF_ORDER_SEQUENCE_NUMBER" });
  const { producer, events } = await setup([new Error("not retriable", { cause }), ACK]);
  await producer.send(RECORD);
  expect(events).toEqual([
    "producer 1 sends with acks=-1",
    "OUT_OF_ORDER_SEQUENCE_NUMBER in t",
    "producer 2 sends with acks=-1",
    "acked",
  ]);
});

it("passes on any other error", async () => {
  const { producer } = await setup([new Error("not authorized")]);
  await expect(producer.send(RECORD)).rejects.toThrow("not authorized");
});
