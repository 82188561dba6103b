/** @module-tag long */

import {
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { crc32 } from "node:zlib";
import { encodeBatch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import { Kafka, logLevel } from "kafkajs";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { KafkaSample } from "../../../test/kafka-sample.ts";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { readConfig } from "../../config/load.ts";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";
import type { Mount } from "../../data-dir/mounts.ts";
import { realPathOf } from "../../data-dir/real-path.ts";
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
const run = (flags: Partial<ImportFlags> = {}, directories = [kafka.path], watch = AT_ONCE) =>
  importKafka(directories, { data, without: [], yes: true, ...flags }, output, watch);
const rejection = (sentence: RegExp) => ({ code: "IMPORT_REFUSED", message: expect.stringMatching(sentence) });
const printed = () => output.lines.join("\n");

/** Returns a directory's contents with modification times. */
function contents(directory: string): unknown[] {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  return entries.map((entry) => {
    const path = join(entry.parentPath, entry.name);
    const { size, mtimeMs, mode } = statSync(path);
    return [path, mode, mtimeMs, entry.isFile() ? [size, readFileSync(path, "base64")] : null];
  });
}

function logOf(partition: string): string {
  const directory = join(kafka.path, partition);
  return join(directory, readdirSync(directory).findLast((name) => name.endsWith(".log"))!);
}

const crash = () => rmSync(join(kafka.path, ".kafka_cleanshutdown"));
const remove = (name: string) => rmSync(join(kafka.path, name), { recursive: true });

/** Turns the sample into the directory of a ZooKeeper-based broker. */
function removeMetadata(): void {
  remove("__cluster_metadata-0");
  writeFileSync(join(kafka.path, "meta.properties"), "version=0\nbroker.id=1\ncluster.id=YmVuY2gtY2x1c3Rlci0wMA\n");
}

const heading = (topic: string, count: number, rest = "ReplicationFactor: 1\tConfigs: ") =>
  `Topic: ${topic}\tTopicId: 6aHA52WASc6plERh-0BvoQ\tPartitionCount: ${count}\t${rest}`;

/** Saves the list of the sample's partitions, followed by more lines, and returns the flag that names the file. */
function saved(...lines: string[]): Pick<ImportFlags, "topicConfigs"> {
  const partitions = readdirSync(kafka.path).filter((name) => /^[^.]+-\d+$/.test(name) && !name.includes("metadata"));
  const topics = Map.groupBy(partitions, (name) => name.replace(/-\d+$/, ""));
  const headings = Array.from(topics, ([topic, { length }]) => heading(topic, length));
  writeFileSync(kafka.beside("topics.txt"), [...headings, ...lines].join("\n"));
  return { topicConfigs: [kafka.beside("topics.txt")] };
}

/** Expects that the plan has the line, and that the import runs only if the loss is accepted. */
async function expectLoss(line: string, flags: Partial<ImportFlags> = {}, directories = [kafka.path]): Promise<void> {
  await expect(run(flags, directories)).rejects.toMatchObject(rejection(/would be incomplete.* --accept-loss$/));
  expect(printed()).toContain(line);
  expect(existsSync(data)).toBe(false);
  expect(await run({ ...flags, acceptLoss: true, dryRun: true }, directories)).toBe(0);
}

describe("in a container", () => {
  const mount = (point: string, source: string) => ({ point, source, isReadOnly: false, type: "ext4" });
  const named = (point: string) => mount(point, "/docker/volumes/shop_data/_data");
  const runWith = (volumes: readonly Mount[], flags: Partial<ImportFlags> = { data }) => {
    const host = { isImage: true, workingDir: "/var/lib/chronik", mounts: [mount("/", "/"), ...volumes] };
    return importKafka([kafka.path], { without: [], yes: true, ...flags }, output, AT_ONCE, host);
  };

  it("rejects a destination that is deleted with the container", async () => {
    const anonymous = mount(realPathOf(data), `/docker/volumes/${"ab".repeat(32)}/_data`);
    await expect(runWith([anonymous])).rejects.toMatchObject(rejection(/is not on a named volume/));
    await expect(runWith([])).rejects.toMatchObject(rejection(/is not on a named volume/));
    expect(existsSync(data)).toBe(false);
  });

  it("defaults to the directory that the image's node uses", async () => {
    expect(await runWith([], { dryRun: true })).toBe(0);
    expect(printed()).toContain(`Destination ${resolve("/var/lib/chronik")}: `);
  });

  it("plans to copy everything between two volumes, and tells how to start the service", async () => {
    expect(await runWith([named(realPathOf(kafka.path)), named(realPathOf(data))])).toBe(0);
    expect(printed()).not.toContain("immutable segments are shared");
    expect(output.lines.at(-1)).toMatch(
      /^Start it: docker compose up --wait, with KAFKA_NODE_ID=\d+ and KAFKA_LOG_DIRS=/,
    );
    expect(output.lines.at(-1)).toContain(`CLUSTER_ID=${readMetaProperties(data)!.clusterId} on every node`);
    expect(printed()).not.toContain("--cluster-id");
  });
});

describe("imported data", () => {
  it("is available to clients, which resume at their offsets", async () => {
    const before = contents(kafka.path);
    expect(await run()).toBe(0);
    const node = await startNode({ dataDir: data });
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
      expect(await consumeRest(node, "group-classic", "plain-none")).toEqual(["new"]);
    } finally {
      await node.close();
    }
    expect(contents(kafka.path)).toEqual(before);
  });

  it("is summarized before the import, with the differences from Kafka", async () => {
    expect(await run({ dryRun: true })).toBe(0);
    expect(printed()).toMatch(/Kafka broker 1\n {2}11 topics, 16 partitions, .* KiB; 2 consumer groups\n/);
    expect(printed()).toMatch(/1 open transaction \(open\): aborted when the producer restarts, or 600 s after/);
    expect(printed()).toMatch(/preallocate \(transactions\): Accepted for compatibility but has no effect/);
    expect(printed()).toMatch(/client metrics subscriptions \(clients\): Chronik does not collect client metrics/);
    expect(existsSync(data)).toBe(false);
  });

  it("shares immutable segments unless --copy is given", async () => {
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
    expect(printed()).toMatch(/Done: [1-9].* shared with Kafka's files/);
    const node = await startNode({ dataDir: data });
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

  it("omits excluded topics", async () => {
    await run({ without: ["cut"] });
    const names = readdirSync(data);
    expect(names).toContain("empty-0");
    expect(names).not.toContain("cut-0");
  });

  it("is derived from directory names if there is no metadata log", async () => {
    removeMetadata();
    await run(saved());
    expect(printed()).toMatch(/These directories have no metadata log, so ACLs, users and quotas are not imported/);
    const node = await startNode({ dataDir: data });
    expect(await node.records("plain-zstd")).toHaveLength(12);
    await node.close();
  });
});

describe("retention", () => {
  const save = (name: string, text: string) => {
    writeFileSync(kafka.beside(name), text);
    return kafka.beside(name);
  };

  it("is unlimited for every topic of a ZooKeeper-based broker that is not described", async () => {
    removeMetadata();
    const described =
      "Configs for topic 'cut' are retention.ms=1000,cleanup.policy=delete\nConfigs for topic 'gone' are";
    await run({ ...saved(described), without: ["gone"] });
    expect(printed()).not.toContain("contain no configurations");
    for (const topic of ["plain-none", "plain-gzip", "plain-lz4", "plain-snappy", "plain-zstd", "empty"]) {
      expect(output.lines).toContain(`  - ${topic}: retention.ms=-1 retention.bytes=-1 cleanup.policy=delete`);
    }
    expect(printed()).toContain("configurations of topics that are not imported: gone");
    const node = await startNode({ dataDir: data, configs: { "log.retention.check.interval.ms": 20 } });
    try {
      // The records of both topics are years old. Once one topic is empty, retention has run.
      await expect.poll(() => node.records("cut"), { timeout: 60_000 }).toEqual([]);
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
    expect(printed()).not.toContain("unlimited");
    expect(output.lines).toContain("  - empty: cleanup.policy=compact");
    expect(printed()).toContain(`--node-id 1 --config ${config}`);
  });

  it("is not taken from the server.properties of a ZooKeeper-based broker", async () => {
    removeMetadata();
    await expect(run({ config: save("server.properties", "broker.id=1") })).rejects.toThrow(/use --topic-configs/);
    expect(existsSync(data)).toBe(false);
  });
});

it("accepts writes when Kafka's log has a later leader epoch than its checkpoint and metadata", async () => {
  removeMetadata();
  const records = [{ timestamp: Date.now(), key: null, value: Buffer.from("old") }];
  writeFileSync(logOf("empty-0"), encodeBatch({ baseOffset: 0, partitionLeaderEpoch: 50, records }));
  await run(saved());
  const node = await startNode({ dataDir: data });
  try {
    await node.produce("empty", ["new"]);
    expect((await node.records("empty")).map(({ value }) => value)).toEqual(["old", "new"]);
  } finally {
    await node.close();
  }
});

describe("several directories", () => {
  it("contribute the most advanced replica of each partition", async () => {
    const other = kafka.beside("other");
    cpSync(kafka.path, other, { recursive: true, preserveTimestamps: true });
    writeFileSync(join(other, "meta.properties"), "version=1\nnode.id=2\ncluster.id=YmVuY2gtY2x1c3Rlci0wMA\n");
    // Simulate a replica that has received no data.
    truncateSync(logOf("cut-0"), 0);
    const offsets = join(kafka.path, "recovery-point-offset-checkpoint");
    writeFileSync(offsets, readFileSync(offsets, "utf8").replace(/^cut 0 \d+$/m, "cut 0 0"));
    await run({}, [kafka.path, other]);
    const node = await startNode({ dataDir: data });
    expect(await node.records("cut")).toHaveLength(8);
    await node.close();
  });

  it("are rejected if they belong to different clusters", async () => {
    const other = kafka.beside("other");
    mkdirSync(other);
    writeFileSync(join(other, "meta.properties"), "version=1\nnode.id=2\ncluster.id=another\n");
    await expect(run({}, [kafka.path, other])).rejects.toMatchObject(rejection(/belong to different clusters/));
  });
});

describe("a missing partition", () => {
  it("is reported, and imported as empty with --accept-loss", async () => {
    rmSync(join(kafka.path, "plain-gzip-1"), { recursive: true });
    await expectLoss("MISSING: no directory contains plain-gzip-1");
    await run({ acceptLoss: true });
    const node = await startNode({ dataDir: data });
    expect(await node.records("plain-gzip")).toHaveLength(6);
    await node.produce("plain-gzip", [{ value: "new", partition: 1 }]);
    await node.close();
  });
});

it("a KRaft broker needs its metadata log, even with a list of the partitions", async () => {
  remove("__cluster_metadata-0");
  await expectLoss(`MISSING: the KRaft metadata log of ${kafka.path}`, saved());
});

describe("without a metadata log", () => {
  beforeEach(removeMetadata);

  it("the import needs the list of partitions", async () => {
    await expectLoss("UNCHECKED: the partition counts of __consumer_offsets, __transaction_state, ");
    await expect(run()).rejects.toMatchObject(
      rejection(/Add --topic-configs <file>, with the output of: kafka-topics/),
    );
    expect(await run(saved())).toBe(0);
  });

  it("a list that lacks a topic is not enough", async () => {
    const flags = saved();
    cpSync(join(kafka.path, "empty-0"), join(kafka.path, "later-0"), { recursive: true });
    remove("later-0/partition.metadata");
    await expectLoss("UNCHECKED: the partition counts of later are unknown", flags);
  });

  it("a broker without partitions is not taken for an empty cluster", async () => {
    for (const name of readdirSync(kafka.path)) if (name !== "meta.properties" && !name.startsWith(".")) remove(name);
    await expectLoss("UNCHECKED: these directories contain no partitions");
  });

  it("a listed topic that has no directory stops the import", async () => {
    const flags = saved("All configs for topic elsewhere are:");
    await expectLoss("MISSING: no directory contains any partition of elsewhere", flags);
    expect(await run({ ...flags, without: ["elsewhere"] })).toBe(0);
  });

  it("saved partition counts reveal missing last partitions, which --accept-loss creates", async () => {
    const flags = saved(heading("elsewhere", 1));
    remove("plain-gzip-1");
    await expectLoss("MISSING: no directory contains elsewhere-0, plain-gzip-1;", flags);
    await run({ ...flags, acceptLoss: true });
    const node = await startNode({ dataDir: data });
    try {
      await node.produce("plain-gzip", [{ value: "new", partition: 1 }]);
      expect(await node.records("plain-gzip")).toHaveLength(7);
      expect(await node.records("elsewhere")).toEqual([]);
    } finally {
      await node.close();
    }
  });

  it("committed offsets reveal a missing last partition", async () => {
    remove("plain-none-1");
    await expectLoss("MISSING: no directory contains plain-none-1;");
  });

  it("a topic that is known only from committed offsets must be excluded", async () => {
    for (const partition of [0, 1]) remove(`plain-none-${partition}`);
    await expectLoss("UNCHECKED: no directory contains plain-none, for which groups have committed offsets", saved());
    expect(await run({ ...saved(), without: ["plain-none"] })).toBe(0);
  });

  it("every member of a saved ISR is required, or every replica if the ISR is unknown", async () => {
    const replicated = heading("cut", 1, "ReplicationFactor: 2\tConfigs: ");
    const withIsr = (isr: string) =>
      saved(replicated, `\tTopic: cut\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: ${isr}\tElr: N/A`);
    await expectLoss("INCOMPLETE: the replicas of cut-0 ", withIsr("1,2"));
    await expectLoss("INCOMPLETE: the replicas of cut-0 ", saved(replicated));
    expect(await run(withIsr("1"))).toBe(0);
    expect(printed()).toContain("Add 1 node: topics then regain their replication factor");
  });

  it("copies of a topic with different ids stop the import", async () => {
    const other = kafka.beside("other");
    cpSync(join(kafka.path, "cut-0"), join(other, "cut-0"), { recursive: true });
    writeFileSync(join(other, "cut-0", "partition.metadata"), "version: 0\ntopic_id: AAAAAAAAQACAAAAAAAAAAQ\n");
    writeFileSync(join(other, "meta.properties"), "version=0\nbroker.id=2\ncluster.id=YmVuY2gtY2x1c3Rlci0wMA\n");
    await expectLoss("UNCHECKED: the copies of cut-0 have different topic ids", saved(), [kafka.path, other]);
  });

  it("a retention limit needs the cleanup policy", async () => {
    await expectLoss(
      "UNCHECKED: the cleanup policy of cut is unknown",
      saved("Configs for topic 'cut' are retention.ms=5"),
    );
  });

  it.each([
    "Configs for topic 'empty' are remote.storage.enable=true",
    heading("empty", 1, "ReplicationFactor: 1\tConfigs: remote.storage.enable=true,local.retention.ms=1"),
  ])("a tiered topic stops the import once records have left the disk: %s", async (line) => {
    expect(await run({ ...saved(line), dryRun: true })).toBe(0);
    renameSync(logOf("empty-0"), join(kafka.path, "empty-0", "00000000000000000007.log"));
    await expectLoss("INCOMPLETE: the oldest records of empty-0 may exist only in Kafka's tiered storage", saved(line));
    expect(await run({ ...saved(line), without: ["empty"] })).toBe(0);
  });
});

it("aborts a transaction that no coordinator knows, so that it does not block consumers", async () => {
  rmSync(join(kafka.path, "__transaction_state-0"), { recursive: true });
  const without = ["__transaction_state"];
  await expect(run({ without })).rejects.toMatchObject(rejection(/that no coordinator knows.* --accept-loss/));
  await run({ acceptLoss: true });
  expect(printed()).toContain("1 transaction aborted (unknown to any coordinator)");
  const node = await startNode({ dataDir: data });
  await node.produce("transactions", ["after it"]);
  const values = (await node.records("transactions", { isolationLevel: "read_committed" })).map(({ value }) => value);
  expect(values).toContain("after it");
  expect(values).not.toContain("open");
  await node.close();
});

it("completes a decided transaction whose marker Kafka had not written when it stopped", async () => {
  const file = logOf("transactions-0");
  const markers = [...readBatches(readFileSync(file))].filter(({ header }) => isControlBatch(header.attributes));
  truncateSync(file, markers.at(-1)!.position);
  await run();
  expect(printed()).toContain("1 transaction completed as the coordinator had decided");
  const node = await startNode({ dataDir: data });
  await node.produce("transactions", ["after it"]);
  const values = (await node.records("transactions", { isolationLevel: "read_committed" })).map(({ value }) => value);
  expect(values.slice(-2)).toEqual(["committed 6", "after it"]);
  await node.close();
});

describe("corruption", () => {
  it("is rejected, unless --accept-loss allows truncating the log", async () => {
    const file = logOf("cut-0");
    const bytes = readFileSync(file);
    bytes[bytes.length - 3]! ^= 1;
    writeFileSync(file, bytes);
    await expect(run()).rejects.toMatchObject(rejection(/cut-0 is corrupt: no valid batch at offset \d+/));
    expect(readdirSync(data)).toEqual([]);
    expect(await run({ acceptLoss: true })).toBe(0);
    expect(printed()).toMatch(/TRUNCATED: cut-0 at byte \d+ of .* because of corruption/);
  });

  it("in the tail left by a broker crash is truncated and reported", async () => {
    crash();
    const file = logOf("plain-none-0");
    writeFileSync(file, Buffer.concat([readFileSync(file), readFileSync(file).subarray(0, 40)]));
    expect(await run()).toBe(0);
    expect(printed()).toMatch(
      /TRUNCATED: plain-none-0 at byte \d+ of .* during a broker crash; 40 bytes were not imported/,
    );
    const node = await startNode({ dataDir: data });
    expect(await node.records("plain-none")).toHaveLength(12);
    await node.close();
  });

  it("is distinguished from an old message format, whose topic is reported", async () => {
    const message = Buffer.alloc(34);
    message.writeInt32BE(message.length - 12, 8);
    message[16] = 1;
    message.writeUInt32BE(crc32(message.subarray(16)), 12);
    writeFileSync(logOf("empty-0"), message);
    await expect(run()).rejects.toMatchObject(rejection(/topic empty has records in a format older than Kafka 0.11/));
    expect(await run({ without: ["empty"] })).toBe(0);
  });
});

describe("a running broker", () => {
  it("is detected by its writes", async () => {
    crash();
    const file = join(kafka.path, "replication-offset-checkpoint");
    const writes = async () => utimesSync(file, 1, 1);
    await expect(run({}, undefined, writes)).rejects.toMatchObject(
      rejection(/Kafka is running in .*: its files are being written/),
    );
  });
});

describe("the new data directory", () => {
  it("must be empty", async () => {
    await run();
    await expect(run()).rejects.toMatchObject(rejection(/already contains the data of node 1/));
    data = kafka.beside("strange");
    mkdirSync(data);
    writeFileSync(join(data, "notes.txt"), "");
    await expect(run()).rejects.toMatchObject(rejection(/is not empty \(notes.txt\)/));
    data = join(kafka.path, "new");
    await expect(run()).rejects.toMatchObject(rejection(/is inside Kafka's directory/));
  });

  it("is rebuilt after an interrupted import", async () => {
    mkdirSync(join(data, "cut-0"), { recursive: true });
    writeFileSync(join(data, "import.unfinished"), "");
    linkSync(logOf("cut-0"), join(data, "cut-0", "00000000000000000000.log"));
    const before = readFileSync(logOf("cut-0"));
    expect(await run()).toBe(0);
    expect(readdirSync(data)).not.toContain("import.unfinished");
    expect(readFileSync(logOf("cut-0"))).toEqual(before);
  });
});

it("explains what is expected if a directory is not a Kafka log directory", async () => {
  const parent = kafka.beside("");
  await expect(run({}, [parent])).rejects.toThrow(/meta.properties is missing; did you mean .*kafka\?/);
  await run();
  await expect(run({}, [data])).rejects.toThrow(/is already a Chronik data directory/);
});

/** Consumes as a member of the group until no records are left. */
async function consumeRest(node: RunningKafka, groupId: string, topic: string): Promise<string[]> {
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

it("a configuration with several voters takes the cluster id from the imported directory", async () => {
  const overrides = [`log.dirs=${data}`, "controller.quorum.voters=1@a:9192,2@b:9192,3@c:9192"];
  const read = () => readConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/" });
  expect(read().problems).toEqual([expect.stringMatching(/^cluster.id: must be set/)]);
  await run();
  const { clusterId } = readMetaProperties(data)!;
  expect(printed()).toContain(`Cluster id: ${clusterId}`);
  expect(read()).toMatchObject({ problems: [], config: { clusterId } });
});
