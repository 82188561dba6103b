import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Cluster, ShareConsumer } from "@chronik/client";
import { encodeBatch, shareSnapshotKey } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { KafkaSample } from "../../../test/kafka-sample.ts";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { startNode } from "../../embedded/start.ts";
import { type ImportFlags, importKafka } from "./import-kafka.ts";

let kafka: KafkaSample;
let output: RecordedOutput;
let data: string;
beforeEach(() => {
  kafka = new KafkaSample("shareGroups");
  output = new RecordedOutput();
  data = kafka.beside("data");
});
afterEach(() => kafka.remove());

const run = (flags: Partial<ImportFlags> = {}) =>
  importKafka([kafka.path], { data, without: [], yes: true, ...flags }, output, () => Promise.resolve());
const printed = () => output.lines.join("\n");

it("reports share groups and their configurations", async () => {
  expect(await run({ dryRun: true })).toBe(0);
  expect(printed()).toMatch(/0 consumer groups, 1 share group\n {2}1 broker configuration, 2 group configurations\n/);
  expect(printed()).not.toMatch(/Differences from Kafka|Not imported/);
});

it("delivers only the records that Kafka's share group had released, and continues their delivery counts", async () => {
  expect(await run()).toBe(0);
  const node = await startNode({ dataDir: data });
  const [host, port] = node.brokers[0]!.split(":");
  const cluster = new Cluster([{ host: host!, port: Number(port) }]);
  const delivered: string[] = [];
  const errors: Error[] = [];
  const acknowledgements: Promise<void>[] = [];
  const consumer = new ShareConsumer(cluster, {
    group: "workers",
    topics: ["jobs"],
    capacity: 100,
    onError: (error) => errors.push(error),
    onDelivery: (delivery) => {
      const { record, deliveryCount } = delivery;
      delivered.push(`${record.partition}@${record.offset} ${deliveryCount > 1 ? "again" : "first"}`);
      acknowledgements.push(delivery.acknowledge("accept"));
    },
  });
  try {
    // In each partition, the sample has accepted or rejected all offsets up to 9 except these.
    const released = [0, 1, 2].flatMap((partition) => [2, 6, 7].map((offset) => `${partition}@${offset} again`));
    await node.produce("jobs", [{ value: "new", partition: 0 }]);
    const expected = [...released, "0@10 first"].sort();
    await vi.waitFor(() => expect(delivered.toSorted()).toEqual(expected), { timeout: 20_000 });
    await Promise.all(acknowledgements);
    expect(errors).toEqual([]);
  } finally {
    await consumer.close();
    await cluster.close();
    await node.close();
  }
});

it("rejects unreadable state, and explains the effect of excluding it", async () => {
  const key = shareSnapshotKey.encode({ groupId: "workers", topicId: "7".repeat(32), partition: 0 });
  const batch = encodeBatch({ baseOffset: 1000, records: [{ timestamp: 1, key, value: Uint8Array.of(0, 9) }] });
  const file = join(kafka.path, "__share_group_state-0", "00000000000000000000.log");
  writeFileSync(file, Buffer.concat([readFileSync(file), batch]));
  await expect(run()).rejects.toThrow(/__share_group_state-0 has .* unsupported format.*--without __share_group_state/);
  expect(await run({ without: ["__share_group_state"] })).toBe(0);
  expect(printed()).toMatch(/share groups \(workers\): without __share_group_state, they receive no records until/);
});
