/** @module-tag long */
import { isControlBatch, readBatches } from "@chronik/kafka-protocol";
import { defaultOptions, SMALL_STORAGE } from "@chronik/simulator/internal";
import { expect, it } from "vitest";
import { ROUNDS_MS, TestRig } from "./testing/test-rig.ts";
import { TransactionWriter } from "./transaction-writer.ts";

const ORDERS = { topic: "orders", partition: 0 };
const MIB = 1024 * 1024;

function setup(...values: string[]) {
  const rig = new TestRig();
  rig.create("orders");
  rig.write("orders", values);
  const trim = (offset: number) => rig.succeed(() => rig.source.deleteRecords(ORDERS, offset));
  return { rig, trim };
}

it("a copy begins at a log start inside a batch", () => {
  const { rig, trim } = setup("a", "b", "c");
  trim(2);
  rig.mirror();
  expect(rig.read("target", "orders")).toMatchObject({ startOffset: 2, records: [{ offset: 2, value: "c" }] });
});

it("the log start follows the source's without new records, up to the log end", () => {
  const { rig, trim } = setup("a", "b", "c");
  rig.mirror();
  for (const offset of [1, 3]) {
    trim(offset);
    rig.runFor(ROUNDS_MS);
    rig.expectSame("orders");
  }
  rig.write("orders", ["d"]);
  rig.runFor(ROUNDS_MS);
  expect(rig.values("orders")).toEqual(["d"]);
});

it("the copy of a log that was emptied continues at its end", () => {
  const { rig, trim } = setup("a", "b");
  trim(2);
  rig.mirror();
  expect(rig.read("target", "orders")).toEqual({ startOffset: 2, endOffset: 2, records: [] });
});

it.each([0, 1])(
  "records that are deleted before they were copied are reported, with keepsRecords=%i",
  (keepsRecords) => {
    const { rig, trim } = setup("a");
    rig.mirror({ keepsRecords });
    rig.stop();
    rig.write("orders", ["b", "c", "d"]);
    trim(3);
    rig.mirror();
    expect(rig.values("orders")).toEqual(keepsRecords ? ["a"] : ["d"]);
    expect(rig.findings()).toContain(keepsRecords ? "stoppedMirror" : "overtakenMirror");
  },
);

it("a mirror that keeps records ignores the source's deletions", () => {
  const { rig, trim } = setup("a", "b");
  rig.mirror({ keepsRecords: 1 });
  trim(2);
  rig.write("orders", ["c"]);
  rig.runFor(ROUNDS_MS);
  expect(rig.values("orders")).toEqual(["a", "b", "c"]);
});

it("a transaction arrives once it has ended, and an aborted one leaves no empty batch at the end", () => {
  const { rig } = setup("a");
  const writer = new TransactionWriter(rig.source, "app");
  rig.run(writer.init());
  rig.run(writer.send(ORDERS, [{ value: "committed" }], rig.nowMs));
  rig.mirror();
  expect(rig.values("orders")).toEqual(["a"]);
  rig.run(writer.end("commit"));
  rig.until(() => rig.run(writer.send(ORDERS, [{ value: "aborted" }], rig.nowMs)) !== undefined);
  rig.run(writer.end("abort"));
  rig.runFor(ROUNDS_MS);
  rig.expectSame("orders");
  expect(rig.values("orders")).toEqual(["a", "committed"]);
  const last = [...readBatches(rig.run(rig.target.fetch(ORDERS, 0))!.records!)].at(-1)!.header;
  expect([isControlBatch(last.attributes), last.recordsCount, last.producerId]).toEqual([true, 1, -1]);
});

it("records keep the time at which the source appended them", () => {
  const rig = new TestRig();
  rig.create("orders", { "message.timestamp.type": "LogAppendTime" });
  rig.write("orders", [{ value: "a", timestamp: 1 }]);
  const writtenMs = rig.nowMs;
  rig.runFor(5000);
  rig.mirror();
  rig.expectSame("orders");
  expect(rig.read("target", "orders").records[0]!.timestamp).toBeCloseTo(writtenMs, -2);
});

it("a record may exceed both this cluster's default limit and the size of a fetch", () => {
  const { topicDefaults } = defaultOptions(1);
  const broker = { topicDefaults: { ...topicDefaults, messageBytesMax: 10 * MIB, segmentBytes: 16 * MIB } };
  const storage = { ...SMALL_STORAGE, journal: { fileBytes: 16 * MIB, firstFileBytes: 16 * MIB, readyFilesMax: 1 } };
  const rig = new TestRig({ source: { broker, storage }, target: { storage } });
  rig.create("orders");
  for (const bytesMin of [0, 9 * MIB, 0]) rig.write("orders", [{ value: `${bytesMin}`, bytesMin }]);
  rig.mirror();
  expect(rig.values("orders")).toEqual(["0", `${9 * MIB}`, "0"]);
});

it("the rate limit paces the copy, and can be lifted", () => {
  const { rig } = setup("a");
  for (let count = 0; count < 100; count++) rig.write("orders", [{ value: "b", bytesMin: 1000 }]);
  rig.mirror({ bytesPerSecond: 5000 });
  const expectedCount = (5 * ROUNDS_MS) / 1000;
  expect(rig.values("orders").length).toBeGreaterThan(0.7 * expectedCount);
  expect(rig.values("orders").length).toBeLessThan(1.1 * expectedCount);
  rig.mirror({ bytesPerSecond: 0 });
  rig.expectSame("orders");
});
