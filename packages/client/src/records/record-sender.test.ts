import { decodeRecords, errorCodes, metadata, produce, type RequestOf, readBatches } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { FakeCluster, produced } from "../testing/fake-cluster.ts";
import { RecordSender, type RecordSenderOptions } from "./record-sender.ts";
import { isBufferFull } from "./send-buffer.ts";

/** Starts a broker whose response to a batch is the result of `respond`. It stores the batches that it accepts. */
async function start(respond: (values: string[]) => object | null, options?: RecordSenderOptions) {
  const fake = await FakeCluster.start(1);
  const stored: { producerId: number; sequence: number; value: string }[] = [];
  fake.nodes[0]!.handlers.set(produce, ({ topicData }: RequestOf<typeof produce>) => {
    const bytes = topicData[0]!.partitionData[0]!.records!;
    const { producerId, baseSequence } = [...readBatches(bytes)][0]!.header;
    const values = [...decodeRecords(bytes, 0)].map(({ value }) => Buffer.from(value!).toString());
    const response = respond(values);
    if (response === null) return null;
    const baseOffset = stored.length;
    if (!("errorCode" in response)) {
      stored.push(...values.map((value, index) => ({ producerId, sequence: baseSequence + index, value })));
    }
    return produced({ baseOffset, ...response });
  });
  const sender = new RecordSender(fake.client(), "t", "none", options);
  const send = (value: string) => sender.send({ key: null, value: Buffer.from(value), headers: [] }).catch((e) => e);
  return { fake, stored, send };
}

it.each([
  ["INVALID_RECORD", true],
  ["INVALID_RECORD", false],
  ["POLICY_VIOLATION", true],
  ["POLICY_VIOLATION", false],
] as const)("fails only the records that cause %s (named by the broker: %s)", async (name, namesRecords) => {
  const { fake, stored, send } = await start((values) => {
    const batchIndex = values.indexOf("bad");
    if (batchIndex < 0) return {};
    const recordErrors = namesRecords ? [{ batchIndex, batchIndexErrorMessage: "its own reason" }] : [];
    return { errorCode: errorCodes[name], errorMessage: "the batch's reason", recordErrors };
  });
  const results = await Promise.all(["a", "bad", "b", "bad", "c"].map(send));
  const message = `t-0: ${namesRecords ? "its own reason" : "the batch's reason"} (${name})`;
  const failure = { code: "REFUSED", message };
  expect(results).toMatchObject([{ offset: 0 }, failure, { offset: 1 }, failure, { offset: 2 }]);
  expect(stored).toEqual(["a", "b", "c"].map((value, sequence) => ({ producerId: 1, sequence, value })));
  expect(fake.producerIds).toBe(1);
});

it("reports the records that the broker has ignored", async () => {
  const { send } = await start(() => ({ recordErrors: [{ batchIndex: 1, batchIndexErrorMessage: "ignored" }] }));
  expect(await Promise.all(["a", "b"].map(send))).toMatchObject([{ isIgnored: false }, { isIgnored: true }]);
});

it("does not reuse the sequence of a rejected batch that an earlier attempt may have written", async () => {
  const codes = [errorCodes.REQUEST_TIMED_OUT, errorCodes.POLICY_VIOLATION];
  const { stored, send } = await start(() => (codes.length > 0 ? { errorCode: codes.shift() } : {}));
  expect(await send("a")).toMatchObject({ code: "NOT_NOW", message: expect.stringContaining("may have been written") });
  await send("b");
  expect(stored).toEqual([{ producerId: 2, sequence: 0, value: "b" }]);
});

it("rejects a record without writing it while the buffer is full", async () => {
  const { stored, send } = await start(() => ({}), { bufferBytes: 100 });
  const results = await Promise.all(["a", "b", "c", "d"].map(send));
  expect(results.map(isBufferFull)).toEqual([false, false, false, true]);
  // An empty buffer accepts a record of any size.
  await send("e".repeat(200));
  expect(stored.map(({ value }) => value[0])).toEqual(["a", "b", "c", "e"]);
});

it("fails a record at its deadline, whether it is in flight or waits behind another", async () => {
  const { fake, send } = await start(() => null, { deadlineMs: 300 });
  const first = send("a");
  await expect.poll(() => fake.nodes[0]!.received).toContain(produce);
  const failure = { code: "TIMED_OUT", message: "a write to topic t was not acknowledged within 0.3 s" };
  expect(await Promise.all([first, send("b")])).toMatchObject([failure, failure]);
});

it("does not write a record after its deadline if no attempt can have stored it", async () => {
  let isAvailable = false;
  const respond = () => (isAvailable ? {} : { errorCode: errorCodes.NOT_ENOUGH_REPLICAS });
  const { stored, send } = await start(respond, { deadlineMs: 450 });
  expect(await send("a")).toMatchObject({ code: "TIMED_OUT", kafkaCode: errorCodes.NOT_ENOUGH_REPLICAS });
  isAvailable = true;
  await send("b");
  expect(stored.map(({ value }) => value)).toEqual(["b"]);
});

it.each([true, false])("lets the cluster create the topic only if createsTopic is true (%s)", async (createsTopic) => {
  const { fake, send } = await start(() => ({}), { createsTopic });
  const allowed: boolean[] = [];
  fake.nodes[0]!.handlers.set(metadata, (request: RequestOf<typeof metadata>) => {
    allowed.push(request.allowAutoTopicCreation);
    return fake.metadata(request);
  });
  await send("a");
  expect(allowed.includes(true)).toBe(createsTopic);
});
