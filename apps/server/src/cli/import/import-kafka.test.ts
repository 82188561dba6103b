import {
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import { encodeBatch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import { Kafka, logLevel } from "kafkajs";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { KafkaSample } from "../../../test/kafka-sample.ts";
import { RecordedOutput } from "../../../test/storage-folder.ts";
import { startNode } from "../../embedded/start.ts";
import type { RunningKafka } from "../../embedded/types.ts";
import { type ImportFlags, importKafka } from "./import-kafka.ts";

let kafka: KafkaSample;
let output: RecordedOutput;
let data: string;
beforeEach(() => {
  kafka = new KafkaSample();
  output = new RecordedOutput();
  data = kafka.beside("data");
});
afterEach(() => kafka.remove());

const AT_ONCE = () => Promise.resolve();
const run = (flags: Partial<ImportFlags> = {}, folders = [kafka.path], watch = AT_ONCE) =>
  importKafka(folders, { data, without: [], yes: true, ...flags }, output, watch);
const refusal = (sentence: RegExp) => ({ code: "IMPORT_REFUSED", message: expect.stringMatching(sentence) });
const said = () => output.lines.join("\n");

/** Everything in a folder, with the times at which it was changed. */
function contents(folder: string): unknown[] {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true });
  return entries.map((entry) => {
    const path = join(entry.parentPath, entry.name);
    const { size, mtimeMs, mode } = statSync(path);
    return [path, mode, mtimeMs, entry.isFile() ? [size, readFileSync(path, "base64")] : null];
  });
}

function logOf(partition: string): string {
  const folder = join(kafka.path, partition);
  return join(folder, readdirSync(folder).findLast((name) => name.endsWith(".log"))!);
}

const crash = () => rmSync(join(kafka.path, ".kafka_cleanshutdown"));

describe("what Kafka had", () => {
  it("is there for clients, who go on where they were", async () => {
    const before = contents(kafka.path);
    expect(await run()).toBe(0);
    const node = await startNode({ dataFolder: data });
    try {
      for (const codec of ["none", "gzip", "snappy", "lz4", "zstd"]) {
        const records = await node.records(`plain-${codec}`);
        expect(records).toHaveLength(12);
        expect(records.find(({ timestamp }) => Number(timestamp) === 1_700_000_000_003)).toMatchObject({
          partition: 1,
          offset: 1,
          key: "key 3",
          value: `${codec} 3`,
          headers: { number: "3", nothing: null },
        });
      }
      expect((await node.records("cut")).map(({ offset }) => offset)).toEqual([4, 5, 6, 7, 8, 9, 10, 11]);
      const committed = await node.records("transactions", { isolationLevel: "read_committed" });
      expect(new Set(committed.map(({ value }) => value))).toEqual(
        new Set([0, 1, 2, 4, 5, 6].map((number) => `committed ${number}`)),
      );
      const offsets = await offsetsOf(node.brokers, "group-classic", "plain-none");
      expect(offsets.reduce((sum, offset) => sum + offset, 0)).toBeGreaterThanOrEqual(6);
      expect(await offsetsOf(node.brokers, "group-consumer", "plain-none")).toEqual(offsets);
      // The group had read everything.
      await node.produce("plain-none", ["new"]);
      expect(await readOn(node, "group-classic", "plain-none")).toEqual(["new"]);
    } finally {
      await node.close();
    }
    expect(contents(kafka.path)).toEqual(before);
  });

  it("is told before it begins, and what will differ", async () => {
    expect(await run({ dryRun: true })).toBe(0);
    expect(said()).toMatch(/broker 1 of Kafka\n {2}11 topics, 16 partitions, .* KB; 2 consumer groups\n/);
    expect(said()).toMatch(/1 transaction not ended \(open\): aborted when the producer starts again, or 600 s after/);
    expect(said()).toMatch(/preallocate \(transactions\): Kept and shown, without effect/);
    expect(said()).toMatch(/client metrics subscriptions \(clients\): Chronik asks clients for none/);
    expect(existsSync(data)).toBe(false);
  });

  it("is shared where nobody writes to it any more, unless somebody wants a copy", async () => {
    const sealed = logOf("plain-none-0");
    const baseOffset = 6;
    const records = [{ timestamp: 1, key: null, value: Buffer.from("later") }];
    const next = join(dirname(sealed), "00000000000000000006.log");
    writeFileSync(next, encodeBatch({ baseOffset, partitionLeaderEpoch: 0, records }));
    for (const name of ["replication-offset-checkpoint", "recovery-point-offset-checkpoint"]) {
      const file = join(kafka.path, name);
      writeFileSync(file, readFileSync(file, "utf8").replace(/^plain-none 0 6$/m, "plain-none 0 7"));
    }
    const before = contents(kafka.path);
    await run();
    expect(said()).toMatch(/Done: [1-9].* shared with Kafka's files/);
    const node = await startNode({ dataFolder: data });
    await node.produce("plain-none", [{ value: "new", partition: 0 }]);
    expect((await node.records("plain-none")).map(({ value }) => value)).toEqual(
      expect.arrayContaining(["later", "new"]),
    );
    await node.close();
    expect(contents(kafka.path)).toEqual(before);

    data = kafka.beside("copy");
    await run({ copy: true });
    expect(statSync(join(data, "plain-none-0", basename(sealed))).nlink).toBe(1);
  });

  it("comes without what somebody leaves out", async () => {
    await run({ without: ["cut"] });
    const names = readdirSync(data);
    expect(names).toContain("empty-0");
    expect(names).not.toContain("cut-0");
  });

  it("comes from the names of folders where there is no metadata log", async () => {
    rmSync(join(kafka.path, "__cluster_metadata-0"), { recursive: true });
    await run();
    expect(said()).toMatch(/These directories have no metadata log, so they contain no configurations/);
    const node = await startNode({ dataFolder: data });
    expect(await node.records("plain-zstd")).toHaveLength(12);
    await node.close();
  });
});

describe("retention", () => {
  const save = (name: string, text: string) => {
    writeFileSync(kafka.beside(name), text);
    return kafka.beside(name);
  };
  const removeMetadata = () => rmSync(join(kafka.path, "__cluster_metadata-0"), { recursive: true });

  it("is unlimited for every topic of a ZooKeeper-based broker that is not described", async () => {
    removeMetadata();
    const described =
      "Configs for topic 'cut' are retention.ms=1000,max.message.bytes=5000\nConfigs for topic 'gone' are";
    await run({ topicConfigs: [save("configs.txt", described)] });
    for (const topic of ["plain-none", "plain-gzip", "plain-lz4", "plain-snappy", "plain-zstd", "empty"]) {
      expect(output.lines).toContain(`  - ${topic}: retention.ms=-1 retention.bytes=-1 cleanup.policy=delete`);
    }
    expect(said()).toContain("configurations of topics that are not imported: gone");
    const node = await startNode({ dataFolder: data, configs: { "log.retention.check.interval.ms": 20 } });
    try {
      // The records of both topics are years old. Once one topic is empty, retention has run.
      await expect.poll(() => node.records("cut"), { timeout: 10_000 }).toEqual([]);
      expect(await node.records("plain-zstd")).toHaveLength(12);
    } finally {
      await node.close();
    }
  });

  it("is unlimited for a KRaft topic that depends on broker defaults, unless they are supplied", async () => {
    await run({ dryRun: true });
    expect(output.lines.filter((line) => line.includes("retention.ms=-1"))).toEqual(["  - empty: retention.ms=-1"]);
    output = new RecordedOutput();
    const config = save("server.properties", "process.roles=broker\nlog.cleanup.policy=compact");
    await run({ config });
    expect(said()).not.toContain("unlimited");
    expect(output.lines).toContain("  - empty: cleanup.policy=compact");
    expect(said()).toContain(`--node-id 1 --config ${config}`);
  });

  it("is not taken from the server.properties of a ZooKeeper-based broker", async () => {
    removeMetadata();
    await expect(run({ config: save("server.properties", "broker.id=1") })).rejects.toThrow(/use --topic-configs/);
    expect(existsSync(data)).toBe(false);
  });
});

it("accepts writes when Kafka's log has a later leader epoch than its checkpoint and metadata", async () => {
  rmSync(join(kafka.path, "__cluster_metadata-0"), { recursive: true });
  const records = [{ timestamp: Date.now(), key: null, value: Buffer.from("old") }];
  writeFileSync(logOf("empty-0"), encodeBatch({ baseOffset: 0, partitionLeaderEpoch: 50, records }));
  await run();
  const node = await startNode({ dataFolder: data });
  try {
    await node.produce("empty", ["new"]);
    expect((await node.records("empty")).map(({ value }) => value)).toEqual(["old", "new"]);
  } finally {
    await node.close();
  }
});

describe("several folders", () => {
  it("give each partition the replica that goes furthest", async () => {
    const other = kafka.beside("other");
    cpSync(kafka.path, other, { recursive: true, preserveTimestamps: true });
    writeFileSync(join(other, "meta.properties"), "version=1\nnode.id=2\ncluster.id=YmVuY2gtY2x1c3Rlci0wMA\n");
    // As a broker leaves a replica that has got nothing of it.
    truncateSync(logOf("cut-0"), 0);
    const offsets = join(kafka.path, "recovery-point-offset-checkpoint");
    writeFileSync(offsets, readFileSync(offsets, "utf8").replace(/^cut 0 \d+$/m, "cut 0 0"));
    await run({}, [kafka.path, other]);
    const node = await startNode({ dataFolder: data });
    expect(await node.records("cut")).toHaveLength(8);
    await node.close();
  });

  it("of different clusters are refused", async () => {
    const other = kafka.beside("other");
    mkdirSync(other);
    writeFileSync(join(other, "meta.properties"), "version=1\nnode.id=2\ncluster.id=another\n");
    await expect(run({}, [kafka.path, other])).rejects.toMatchObject(refusal(/of different clusters/));
  });
});

describe("a partition that is missing", () => {
  it("is named, and is empty where somebody accepts it", async () => {
    rmSync(join(kafka.path, "plain-gzip-1"), { recursive: true });
    await expect(run()).rejects.toMatchObject(refusal(/1 of 16 partitions are missing or incomplete .* --accept-loss/));
    expect(said()).toContain("MISSING: no folder has plain-gzip-1");
    await run({ acceptLoss: true });
    const node = await startNode({ dataFolder: data });
    expect(await node.records("plain-gzip")).toHaveLength(6);
    await node.produce("plain-gzip", [{ value: "new", partition: 1 }]);
    await node.close();
  });
});

it("aborts a transaction that no coordinator knows, so that nobody waits for its end", async () => {
  rmSync(join(kafka.path, "__transaction_state-0"), { recursive: true });
  await run({ acceptLoss: true });
  expect(said()).toContain("1 transaction aborted that no coordinator knew");
  const node = await startNode({ dataFolder: data });
  await node.produce("transactions", ["behind it"]);
  const values = (await node.records("transactions", { isolationLevel: "read_committed" })).map(({ value }) => value);
  expect(values).toContain("behind it");
  expect(values).not.toContain("open");
  await node.close();
});

it("ends a transaction as its producer was told, where Kafka was stopped before it had written that", async () => {
  const file = logOf("transactions-0");
  const markers = [...readBatches(readFileSync(file))].filter(({ header }) => isControlBatch(header.attributes));
  truncateSync(file, markers.at(-1)!.position);
  await run();
  expect(said()).toContain("1 transaction ended as the producer was told");
  const node = await startNode({ dataFolder: data });
  await node.produce("transactions", ["behind it"]);
  const values = (await node.records("transactions", { isolationLevel: "read_committed" })).map(({ value }) => value);
  expect(values.slice(-2)).toEqual(["committed 6", "behind it"]);
  await node.close();
});

describe("damage", () => {
  it("is refused, unless somebody accepts that the log ends there", async () => {
    const file = logOf("cut-0");
    const bytes = readFileSync(file);
    bytes[bytes.length - 3]! ^= 1;
    writeFileSync(file, bytes);
    await expect(run()).rejects.toMatchObject(
      refusal(/cut-0 is damaged: no whole batch starts where offset \d+ should/),
    );
    expect(readdirSync(data)).toEqual([]);
    expect(await run({ acceptLoss: true })).toBe(0);
    expect(said()).toMatch(/CUT: cut-0 ends before byte \d+ of .*, since it is damaged there/);
  });

  it("at the end of what a broker wrote when it crashed is cut off, and told", async () => {
    crash();
    const file = logOf("plain-none-0");
    writeFileSync(file, Buffer.concat([readFileSync(file), readFileSync(file).subarray(0, 40)]));
    expect(await run()).toBe(0);
    expect(said()).toMatch(
      /CUT: plain-none-0 ends before byte \d+ of .*, since the broker crashed .*; 40 bytes are left out/,
    );
    const node = await startNode({ dataFolder: data });
    expect(await node.records("plain-none")).toHaveLength(12);
    await node.close();
  });

  it("is told from messages of an old format, whose topic is named", async () => {
    const message = Buffer.alloc(34);
    message.writeInt32BE(message.length - 12, 8);
    message[16] = 1;
    message.writeUInt32BE(crc32(message.subarray(16)), 12);
    writeFileSync(logOf("empty-0"), message);
    await expect(run()).rejects.toMatchObject(refusal(/topic empty has records in a format from before Kafka 0.11/));
    expect(await run({ without: ["empty"] })).toBe(0);
  });
});

describe("a broker that runs", () => {
  it("is noticed by what it writes", async () => {
    crash();
    const file = join(kafka.path, "replication-offset-checkpoint");
    const writes = async () => utimesSync(file, 1, 1);
    await expect(run({}, undefined, writes)).rejects.toMatchObject(refusal(/Kafka runs in .*: somebody writes to it/));
  });
});

describe("the new data folder", () => {
  it("is not one that holds something", async () => {
    await run();
    await expect(run()).rejects.toMatchObject(refusal(/holds the data of node 1 already/));
    data = kafka.beside("strange");
    mkdirSync(data);
    writeFileSync(join(data, "notes.txt"), "");
    await expect(run()).rejects.toMatchObject(refusal(/is not empty \(notes.txt\)/));
    data = join(kafka.path, "new");
    await expect(run()).rejects.toMatchObject(refusal(/is in Kafka's own folder/));
  });

  it("is filled anew after an import that was interrupted", async () => {
    mkdirSync(join(data, "cut-0"), { recursive: true });
    writeFileSync(join(data, "import.unfinished"), "");
    linkSync(logOf("cut-0"), join(data, "cut-0", "00000000000000000000.log"));
    const before = readFileSync(logOf("cut-0"));
    expect(await run()).toBe(0);
    expect(readdirSync(data)).not.toContain("import.unfinished");
    expect(readFileSync(logOf("cut-0"))).toEqual(before);
  });
});

it("says what it needs where a folder is none of Kafka's", async () => {
  const parent = kafka.beside("");
  await expect(run({}, [parent])).rejects.toThrow(/it has no meta.properties; did you mean .*kafka\?/);
  await run();
  await expect(run({}, [data])).rejects.toThrow(/is a data folder of Chronik already/);
});

/** What a member of the group gets, until nothing is left. */
async function readOn(node: RunningKafka, groupId: string, topic: string): Promise<string[]> {
  const values: string[] = [];
  const client = new Kafka({ brokers: node.brokers, logLevel: logLevel.NOTHING });
  const consumer = client.consumer({ groupId, maxWaitTimeInMs: 100 });
  await consumer.connect();
  await consumer.subscribe({ topic });
  await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) });
  await node.untilConsumed(groupId);
  await consumer.disconnect();
  return values;
}

async function offsetsOf(brokers: string[], groupId: string, topic: string): Promise<number[]> {
  const admin = new Kafka({ brokers, logLevel: logLevel.NOTHING }).admin();
  await admin.connect();
  const [fetched] = await admin.fetchOffsets({ groupId, topics: [topic] });
  await admin.disconnect();
  return fetched!.partitions.map(({ offset }) => Number(offset));
}
