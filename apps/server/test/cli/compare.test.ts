/** @module-tag long */

import { gzipSync } from "node:zlib";
import { compareCommand } from "@chronik/cli/client-commands";
import {
  addAcls,
  Cluster,
  type CompareOptions,
  type ComparisonEntry,
  changeQuotas,
  commitOffsets,
  compareClusters,
  trimPartitions,
  upsertUser,
} from "@chronik/client";
import { nodeDecompression } from "@chronik/common/compression";
import { type BatchInput, encodeBatch, initProducerId, produce } from "@chronik/kafka-protocol";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { NodeOptions, RecordFields, RunningNode, TopicOptions } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

const NOW = Date.now();
const HOUR_MS = 3_600_000;
const COMPACT = { "cleanup.policy": "compact,delete" };
const GZIP = { ...nodeDecompression, compress: (_codec: string, bytes: Uint8Array) => gzipSync(bytes) };

type Started = RunningNode & { readonly client: Cluster };

const record = (key: string, value: string | null, more: RecordFields = {}) => ({
  key,
  value,
  timestamp: NOW,
  ...more,
});
const topic = (name: string, records: RecordFields[], configs = {}): TopicOptions => ({ name, records, configs });
const texts = (entries: readonly ComparisonEntry[]) => entries.map(({ subject, message }) => `${subject}: ${message}`);
const flagsOf = ({ port }: RunningNode) => ({ bootstrapServer: [{ host: "127.0.0.1", port }] });

function adopt(node: RunningNode): Started {
  const client = new Cluster(flagsOf(node).bootstrapServer);
  onTestFinished(() => {
    client.close();
    return node.close();
  });
  return Object.assign(node, { client });
}

async function startPair(one: NodeOptions, two: NodeOptions = one) {
  const first = adopt(await startNode({ memory: true, ...one }));
  const other = adopt(await startNode({ memory: true, ...two }));
  return { first, other, compare: (options?: CompareOptions) => compareClusters(first.client, other.client, options) };
}

async function append(
  { client, nodeId }: Started,
  name: string,
  batch: BatchInput,
  transactionalId: string | null = null,
) {
  const topicData = [{ name, partitionData: [{ index: 0, records: encodeBatch(batch) }] }];
  const { responses } = await client.request(
    nodeId,
    produce,
    { acks: -1, timeoutMs: 5000, transactionalId, topicData },
    { versionMax: 12 },
  );
  expect(responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
}

const encoded = (value: string) => ({ key: null, value: Buffer.from(value), timestamp: NOW });

describe("records", () => {
  it("agree whatever their batches and compression, and differ at the first unequal offset", async () => {
    const base = [record("a", "1"), record("b", "2"), record("c", "3")];
    const changed = (more: RecordFields) => base.with(1, record("b", "2", more));
    const names = ["headers", "keys", "longer", "timestamps", "values"];
    const { first, other, compare } = await startPair(
      { topics: ["same", ...names.map((name) => topic(name, base))] },
      {
        topics: [
          "same",
          topic("headers", changed({ headers: { h: null } })),
          topic("keys", changed({ key: null })),
          topic("longer", [...base, record("d", "4")]),
          topic("timestamps", changed({ timestamp: NOW - 1 })),
          topic("values", changed({ value: "x" })),
        ],
      },
    );
    const records = ["1", "2", "3"].map(encoded);
    await append(first, "same", { records, compression: { codec: "gzip", with: GZIP } });
    for (const each of records) await append(other, "same", { records: [each] });
    for (const node of [first, other]) await append(node, "same", { records });

    expect(await compare({ topics: ["sa*"] })).toMatchObject({ agrees: true, compared: { topics: 1, records: 6 } });
    const { differences } = await compare();
    expect(differences.map(({ offset }) => offset)).toEqual([1, 1, 3, 1, 1]);
    expect(texts(differences)).toEqual([
      "headers-0: the records at offset 1 have different headers",
      "keys-0: the records at offset 1 have different keys",
      "longer-0: offset 3 is only in the other cluster, whose log ends at 4 instead of 3",
      "timestamps-0: the records at offset 1 have different timestamps",
      "values-0: the records at offset 1 have different values",
    ]);
  });

  it("may be missing before the log start only if retention explains it", async () => {
    const old = [record("a", "1", { timestamp: NOW - 2 * HOUR_MS }), record("b", "2"), record("c", "3")];
    const { other, compare } = await startPair({
      topics: [
        topic("by-age", old, { "retention.ms": HOUR_MS }),
        topic("by-size", old, { "retention.bytes": 10 }),
        topic("lost", old, { "retention.ms": HOUR_MS, "retention.bytes": 1e6 }),
      ],
    });
    const starts = Object.entries({ "by-age": 1, "by-size": 2, lost: 2 });
    await trimPartitions(
      other.client,
      starts.map(([name, offset]) => ({ topic: name, partition: 0, offset })),
    );
    const { differences, notes } = await compare({ skip: ["acls", "schemas"] });
    expect(differences).toMatchObject([{ subject: "lost-0", offset: 1 }]);
    expect(notes.map(({ subject }) => subject)).toEqual(["by-age-0", "by-size-0"]);
  });

  it("of compacted topics agree if the latest value of each key does", async () => {
    const history = [record("a", "1"), record("b", "1"), record("a", "2"), record("b", null), record("c", "1")];
    const topics = [topic("kept", history, COMPACT), topic("lost", history, COMPACT)];
    const { other, compare } = await startPair({ topics });
    await other.compactTopic("kept");
    await trimPartitions(other.client, [{ topic: "lost", partition: 0, offset: 3 }]);
    const { differences, notes } = await compare();
    expect(texts(notes)).toContain("kept-0: compacted at different times; the latest value of each key agrees");
    expect(texts(differences)).toEqual([
      "lost-0: the record at offset 2 is the latest value of its key only in the first cluster",
    ]);
  });

  it("are unchecked behind an open transaction, and if a fetch is denied", async () => {
    const { first, other, compare } = await startPair({ topics: ["open", topic("denied", [record("a", "1")])] });
    const transactionalId = "writer";
    const coordinator = await first.client.coordinatorOf(transactionalId, "transactional id");
    const { producerId, producerEpoch } = await vi.waitFor(async () => {
      const response = await first.client.request(coordinator, initProducerId, {
        transactionalId,
        transactionTimeoutMs: 60_000,
      });
      expect(response.errorCode).toBe(0);
      return response;
    }, 30_000);
    const batch = { records: [encoded("1")], producerId, producerEpoch, baseSequence: 0, transactional: true };
    await append(first, "open", batch, transactionalId);
    other.failNext("Fetch", "TOPIC_AUTHORIZATION_FAILED", { topic: "denied" });
    const { agrees, differences, unchecked } = await compare();
    expect({ agrees, differences }).toEqual({ agrees: false, differences: [] });
    expect(texts(unchecked)).toEqual([
      "denied-0: the other cluster: authorization failed: User:ANONYMOUS may not read topic denied",
      "open-0: a transaction is open in the first cluster, so records from offset 0 on were not compared",
    ]);
  });

  it("are not skipped after an offset is out of range", async () => {
    const { other, compare } = await startPair({ topics: [topic("t", [record("a", "1")])] });
    other.failNext("Fetch", "OFFSET_OUT_OF_RANGE");
    expect(await compare()).toMatchObject({ agrees: true, compared: { records: 1 } });
  });
});

it("reports differences in topics, configurations, ACLs, users, quotas and group offsets", async () => {
  const configs = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
  };
  const { first, other, compare } = await startPair(
    {
      configs: { ...configs, "log.retention.ms": HOUR_MS },
      topics: [topic("t", [], { "cleanup.policy": "compact,delete", "segment.ms": HOUR_MS }), "only", "_confluent-x"],
    },
    { configs, topics: [{ name: "t", partitions: 2, configs: { "cleanup.policy": "delete,compact" } }] },
  );
  const acl = { principal: "User:al", permission: "DENY", operation: "READ", host: "*" } as const;
  await addAcls(first.client, [{ ...acl, resourceType: "TOPIC", patternType: "PREFIXED", resourceName: "t" }]);
  await upsertUser(other.client, "al", { password: "secret", mechanisms: ["SCRAM-SHA-256"] });
  await changeQuotas(first.client, { user: "al" }, [{ quota: "producer_byte_rate", value: 1000 }]);
  for (const [offset, { client }] of [first, other].entries()) {
    await commitOffsets(client, { group: "g", offsets: [{ topic: "t", partition: 0, offset }] });
  }
  const { differences, unchecked } = await compare();
  expect(unchecked).toEqual([]);
  expect(texts(differences)).toEqual([
    "topic only: only in the first cluster (1 partition)",
    "topic t: 1 partition in the first cluster, 2 partitions in the other",
    "retention.ms of topic t: 3600000 in the first cluster, 604800000 in the other",
    'DENY "User:al" to READ PREFIXED TOPIC "t" from *: only in the first cluster',
    "user al: only in the other cluster (SCRAM-SHA-256)",
    "producer_byte_rate of user al: only in the first cluster (1000)",
    "group g in t-0: offset 0 in the first cluster, offset 1 in the other",
  ]);
  expect((await other.client.describe(null)).topics.map(({ name }) => name)).not.toContain("only");
});

it("does not agree if a topic is hidden from the user in both clusters", async () => {
  const configs = {
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "allow.everyone.if.no.acl.found": true,
  };
  const { first, other, compare } = await startPair({ configs, topics: ["open", "secret"] });
  const acl = { principal: "User:*", permission: "DENY", operation: "ALL", host: "*" } as const;
  for (const { client } of [first, other]) {
    await addAcls(client, [{ ...acl, resourceType: "TOPIC", patternType: "LITERAL", resourceName: "secret" }]);
  }
  const subject = "topic secret";
  expect(await compare()).toMatchObject({ agrees: false, differences: [], unchecked: [{ subject }, { subject }] });
  expect((await compare({ topics: ["open"] })).agrees).toBe(true);
});

it("does not agree with nothing, with itself or about an unknown topic, but tells a fork apart", async () => {
  const { first, compare } = await startPair({});
  expect(await compare()).toMatchObject({ agrees: false, unchecked: [{ part: "all" }] });
  await expect(compare({ topics: ["typo"] })).rejects.toThrow("in either cluster matches typo");
  await expect(compareClusters(first.client, first.client)).rejects.toThrow("the same cluster");
  await first.createTopic("t");
  expect((await compareClusters(first.client, adopt(await first.fork()).client)).agrees).toBe(true);
});

describe("the command", () => {
  it("finds both registries and compares their schemas", async () => {
    const { first, other, compare } = await startPair({ schemaRegistry: true });
    const register = async ({ schemaRegistryUrl }: RunningNode, subject: string, schema: string) => {
      const request = {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ schema }),
      };
      expect((await fetch(`${schemaRegistryUrl}/subjects/${subject}/versions`, request)).status).toBe(200);
    };
    const run = async (output = new RecordedOutput()) => {
      return { code: await compareCommand(other.bootstrapServers, flagsOf(first), output), text: output.text };
    };
    for (const node of [first, other]) await register(node, "a", '"int"');
    expect(await run()).toEqual({ code: 0, text: expect.stringMatching(/1 schema item.*the clusters agree$/s) });

    await register(first, "b", '"long"');
    await register(other, "b", '"string"');
    const difference = /subject b version 1: AVRO schema with id 2 .*the clusters differ: 1 difference$/s;
    expect(await run()).toEqual({ code: 1, text: expect.stringMatching(difference) });
    expect((await compare()).differences).toMatchObject([{ part: "schemas", subject: "_schemas-0" }]);
  });

  it("keeps the first cluster's variables from the other, and shortens only its text", async () => {
    const security = { protocol: "SASL_PLAINTEXT", mechanism: "PLAIN", username: "al", password: "pw" } as const;
    const { first, other } = await startPair({ security }, { topics: Array.from({ length: 12 }, (_, n) => `t${n}`) });
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv("CHRONIK_SASL_MECHANISM", "PLAIN");
    vi.stubEnv("CHRONIK_SASL_USERNAME", "al");
    vi.stubEnv("CHRONIK_SASL_PASSWORD", "pw");
    const [text, json] = [new RecordedOutput(), new RecordedOutput()];
    expect(await compareCommand(other.bootstrapServers, flagsOf(first), text)).toBe(1);
    expect(await compareCommand(other.bootstrapServers, { ...flagsOf(first), json: true }, json)).toBe(1);
    expect(text.lines).toContain("  topics: and 2 more, which --json lists");
    expect(json.objects[0]!.differences).toHaveLength(12);
    await expect(compareCommand(other.bootstrapServers, flagsOf(other), text)).rejects.toThrow("for both clusters");
    expect(other.requests({ api: "SaslHandshake" })).toEqual([]);
  });
});
