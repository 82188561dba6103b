import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";
import { decodeRecords, errorCodes, metadata, produce, type RequestOf, readBatches } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { FakeCluster, produced } from "../testing/fake-cluster.ts";
import { RecordSender, type RecordSenderOptions } from "./record-sender.ts";
import { type BufferedRecord, isBufferFull, SendBuffer } from "./send-buffer.ts";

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
  // The broker must first reject an attempt that was sent just before the deadline.
  await sleep(20);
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

it("removes an expired record from the queue in which it waits", async () => {
  const holder = { waiting: new Set<BufferedRecord>(), lastFailure: null };
  const record = { key: null, value: null, headers: [], timestamp: 0, partition: null, line: 0 };
  const buffer = new SendBuffer("t", 100, 1);
  const sent = new Promise((resolve, reject) => holder.waiting.add(buffer.add(record, { holder, resolve, reject })));
  await expect(sent).rejects.toMatchObject({ code: "TIMED_OUT" });
  expect(holder.waiting.size).toBe(0);
});

/** Starts a sender that has written to both partitions of a topic. Partition 1 then fails with `errorCode`. */
async function losePartition(leadersAfterward: readonly number[], errorCode: number, deadlineMs = 700) {
  const fake = await FakeCluster.start(1);
  let leaders: readonly number[] = [1, 1];
  fake.nodes[0]!.handlers.set(metadata, (request) => {
    const partitions = leaders.map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }));
    return { ...fake.metadata(request), topics: [{ name: "t", partitions }] };
  });
  fake.nodes[0]!.handlers.set(produce, ({ topicData }: RequestOf<typeof produce>) =>
    produced(leaders[topicData[0]!.partitionData[0]!.index] === 1 ? {} : { errorCode }),
  );
  const sender = new RecordSender(fake.client(), "t", "none", { deadlineMs });
  const send = (key: string | null) =>
    sender.send({ key: key === null ? null : Buffer.from(key), value: null, headers: [] }).then(
      ({ partition }) => partition,
      ({ code }) => code,
    );
  expect(await Promise.all(["a", "d"].map(send))).toEqual([0, 1]);
  leaders = leadersAfterward;
  // Makes the sender's layout old enough for a failure to refresh it.
  const real = nodeClock.monotonicMs;
  const clock = vi.spyOn(nodeClock, "monotonicMs").mockImplementation(() => real() + 1000);
  onTestFinished(() => clock.mockRestore());
  return send;
}

it("moves records off a partition that no longer exists", async () => {
  const send = await losePartition([1], errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  expect(await Promise.all([null, null, "d"].map(send))).toEqual([0, 0, 0]);
});

it("moves only records without a key off a partition that has no leader", async () => {
  const send = await losePartition([1, -1], errorCodes.NOT_ENOUGH_REPLICAS);
  expect(await Promise.all([null, null, "d"].map(send))).toEqual([0, 0, "TIMED_OUT"]);
});

it("does not move a record that may have been written", async () => {
  const send = await losePartition([1, -1], errorCodes.REQUEST_TIMED_OUT);
  expect((await Promise.all([null, null].map(send))).sort()).toEqual([0, "TIMED_OUT"]);
  expect(await Promise.all([null, null].map(send))).toEqual([0, 0]);
});

it("fails a record that a deleted partition may have, without waiting for its deadline", async () => {
  const send = await losePartition([1], errorCodes.NOT_LEADER_OR_FOLLOWER, 60_000);
  expect(await send("d")).toBe("NOT_NOW");
  expect(await send("d")).toBe(0);
});

it("repeats a write if a node with outdated metadata does not know its partition", async () => {
  const fake = await FakeCluster.start(1);
  let [isLagging, outdatedResponses] = [false, 0];
  const real = nodeClock.monotonicMs;
  // Each outdated response makes the layout old enough for the next failure to refresh it.
  const clock = vi
    .spyOn(nodeClock, "monotonicMs")
    .mockImplementation(() => real() + (isLagging ? 1000 * (outdatedResponses + 1) : 0));
  onTestFinished(() => clock.mockRestore());
  fake.nodes[0]!.handlers.set(metadata, (request) => {
    if (isLagging) outdatedResponses++;
    const partitions = (isLagging ? [0] : [0, 1]).map((partitionIndex) => ({ partitionIndex, leaderId: 1 }));
    const topicId = "01".repeat(16);
    const isCurrent = outdatedResponses > 3;
    if (isCurrent) partitions.push({ partitionIndex: 1, leaderId: 1 });
    return { ...fake.metadata(request), topics: [{ name: "t", topicId, partitions }] };
  });
  fake.nodes[0]!.handlers.set(produce, () =>
    produced(isLagging && outdatedResponses <= 3 ? { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER } : {}),
  );
  const sender = new RecordSender(fake.client(), "t", "none");
  const send = () => sender.send({ key: Buffer.from("d"), value: null, headers: [] });
  expect(await send()).toMatchObject({ partition: 1 });
  isLagging = true;
  expect(await send()).toMatchObject({ partition: 1 });
});
