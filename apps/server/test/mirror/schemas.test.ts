/** @module-tag long */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, describeMirror, type MirrorPlan, promoteMirror, readHealth, startMirror } from "@chronik/client";
import { deleteTopics, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { type Credentials, httpTransport, RegistryClient, type Schema } from "@chronik/schema-registry/serde";
import { Kafka, logLevel } from "kafkajs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { ClusterOptions, RunningCluster } from "../../src/embedded/types.ts";

const WAIT = { timeout: 20_000, interval: 100 };
const USER = { username: "reader", password: "registry-secret" };

interface Site {
  readonly kafka: RunningCluster;
  readonly cluster: Cluster;
  readonly registry: RegistryClient;
  send(line: string, body?: object): Promise<unknown>;
}

async function startSite(options: ClusterOptions = {}, credentials?: Credentials): Promise<Site> {
  const kafka = await startCluster({ nodes: 1, memory: true, schemaRegistry: true, ...options });
  const port = Number(kafka.bootstrapServers.split(":").at(-1));
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => {
    cluster.close();
    return kafka.close();
  });
  const transport = () => httpTransport({ url: kafka.schemaRegistryUrl, credentials });
  const send = async (line: string, body?: object) => {
    const [method, path] = line.split(" ") as ["GET", string];
    const response = await transport()({ method, path, ...(body && { body: JSON.stringify(body) }) });
    expect(response).toMatchObject({ status: 200 });
    return JSON.parse(response.body);
  };
  return { kafka, cluster, registry: new RegistryClient((request) => transport()(request)), send };
}

function startMirrorOf(source: Site, options: ClusterOptions = {}): Promise<Site> {
  const configs = { "chronik.mirror.bootstrap.servers": source.kafka.bootstrapServers, ...options.configs };
  return startSite({ ...options, configs });
}

function fixed(size: number): Schema {
  return { schemaType: "AVRO", schema: `{"type":"fixed","name":"F","size":${size}}`, references: [] };
}

/** Starts or resumes the mirror, and waits for a round after that. */
async function synchronize({ cluster }: Site, topics: string[] | null = null): Promise<MirrorPlan> {
  const plan = await startMirror(cluster, { topics });
  expect(plan.obstacles).toEqual([]);
  await vi.waitFor(async () => expect((await describeMirror(cluster)).completeAgeMs).toBeGreaterThan(-1), WAIT);
  return plan;
}

function promote({ cluster }: Site, force = false): Promise<void> {
  return vi.waitFor(async () => expect((await promoteMirror(cluster, { force })).waitsFor).toEqual([]), WAIT);
}

async function schemasState({ cluster }: Site): Promise<unknown> {
  return (await describeMirror(cluster)).topics.find(({ name }) => name === "_schemas");
}

async function problemsOf({ cluster }: Site): Promise<string[]> {
  const { findings } = (await readHealth(cluster, await cluster.controller()))!;
  return findings.filter(({ isProblem }) => isProblem).map(({ message }) => message);
}

async function deleteSchemasTopic({ cluster }: Site): Promise<void> {
  const configs = [{ name: "deletion.protection.enable", configOperation: 0, value: "false" }];
  await cluster.request("any", incrementalAlterConfigs, {
    resources: [{ resourceType: 2, resourceName: "_schemas", configs }],
  });
  const { responses } = await cluster.request("any", deleteTopics, { topics: [{ name: "_schemas" }], timeoutMs: 5000 });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
}

describe("a mirror of the topic _schemas", { timeout: 60_000 }, () => {
  it("serves the source's schemas, and rejects new ones until it is promoted", async () => {
    const source = await startSite();
    const id = await source.registry.register("orders", fixed(1));
    const mirror = await startMirrorOf(source);
    await synchronize(mirror);
    expect(await mirror.registry.schema({ id })).toMatchObject(fixed(1));
    expect(await mirror.registry.lookup("orders", fixed(1))).toMatchObject({ id, version: 1 });
    expect(await mirror.registry.register("orders", fixed(1))).toBe(id);
    const rejection = { status: 422, errorCode: 42205, message: expect.stringContaining("chronik mirror promote") };
    await expect(mirror.registry.register("other", fixed(2))).rejects.toMatchObject(rejection);
    await expect(mirror.registry.setCompatibility(null, "NONE")).rejects.toMatchObject(rejection);

    const laterId = await source.registry.register("later", fixed(3));
    await vi.waitFor(() => mirror.registry.schema({ id: laterId }), WAIT);
    expect(await problemsOf(mirror)).toEqual([]);
    await promote(mirror);
    expect(await mirror.registry.register("other", fixed(2))).toBe(laterId + 100_001);
    expect(await problemsOf(mirror)).toEqual([]);
  });

  it("reads past the placeholders for transaction markers and aborted records", async () => {
    const source = await startSite({ schemaRegistry: false, topics: ["_schemas"] });
    const mirror = await startMirrorOf(source);
    const producer = new Kafka({ ...source.kafka.clientSettings.kafkajs, logLevel: logLevel.NOTHING }).producer({
      transactionalId: "registry",
    });
    await producer.connect();
    onTestFinished(() => producer.disconnect());
    for (const [id, end] of [
      [1, "commit"],
      [2, "abort"],
      [3, "commit"],
      [4, "abort"],
    ] as const) {
      const transaction = await producer.transaction();
      await transaction.send({ topic: "_schemas", messages: [schemaRecord(id)] });
      await transaction[end]();
      await synchronize(mirror);
      await mirror.registry.subjects();
    }
    expect(await mirror.registry.subjects()).toEqual(["s1", "s3"]);
    expect(await problemsOf(mirror)).toEqual([]);
  });

  it.for([false, true])("skips high ids that no registry has read before the promotion (forced: %s)", async (force) => {
    const records = [schemaRecord(700_000), schemaRecord(2_147_483_000)];
    const topic = { name: "_schemas", configs: { "cleanup.policy": "compact" }, records };
    const source = await startSite({ schemaRegistry: false, topics: [topic] });
    const parent = mkdtempSync(join(tmpdir(), "chronik-mirror-"));
    onTestFinished(() => rmSync(parent, { recursive: true }));
    const storage = { memory: false, dataDir: join(parent, "data") };
    const mirror = await startMirrorOf(source, { ...storage, schemaRegistry: false });
    await synchronize(mirror);
    await promote(mirror, force);
    await mirror.kafka.close();
    const promoted = await startSite(storage);
    expect(await promoted.registry.register("new", fixed(1))).toBe(800_001);
  });

  it("takes the source's ids after its own only if the topic is named", async () => {
    const source = await startSite();
    const id = await source.registry.register("orders", fixed(1));
    const mirror = await startMirrorOf(source);
    expect(await mirror.registry.register("own", fixed(2))).toBe(id);
    expect((await startMirror(mirror.cluster, {})).obstacles).toEqual([expect.stringContaining("already exists")]);
    await deleteSchemasTopic(mirror);
    const { obstacles } = await startMirror(mirror.cluster, {});
    expect(obstacles).toEqual([expect.stringContaining("has had schemas with ids up to 1")]);
    await synchronize(mirror, ["*", "_schemas"]);
    expect(await mirror.registry.lookup("orders", fixed(1))).toMatchObject({ id });
  });
});

function schemaRecord(id: number): { key: string; value: string } {
  const key = { keytype: "SCHEMA", subject: `s${id}`, version: 1, magic: 1 };
  return { key: JSON.stringify(key), value: JSON.stringify({ ...key, id, schema: fixed(id).schema }) };
}

describe("a mirror of a registry's REST API", { timeout: 60_000 }, () => {
  /** The registry belongs to a third cluster, as a hosted one does. */
  async function startSites(options: ClusterOptions = {}) {
    const hosted = await startSite({ security: { protocol: "SASL_PLAINTEXT", ...USER } }, USER);
    const source = await startSite({ schemaRegistry: false, topics: ["orders"] });
    const directory = mkdtempSync(join(tmpdir(), "chronik-mirror-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const file = join(directory, "source.properties");
    const setPassword = (password: string) =>
      writeFileSync(
        file,
        `schema.registry.url=${hosted.kafka.schemaRegistryUrl}\nbasic.auth.user.info=${USER.username}:${password}\n`,
      );
    setPassword(USER.password);
    const mirror = await startMirrorOf(source, { ...options, configs: { "chronik.mirror.command.config": file } });
    return { hosted, source, mirror, setPassword };
  }

  it("copies versions and settings, appends only changes, and copies once more at the promotion", async () => {
    const { hosted, mirror } = await startSites({ nodes: 3 });
    const references = [{ name: "F", subject: "base", version: 1 }];
    const metadata = { properties: { owner: "sales" } };
    await hosted.registry.register("base", fixed(1));
    await hosted.send("POST /subjects/orders/versions", { schema: '["null","F"]', references, metadata });
    await hosted.registry.register("old", fixed(2));
    await hosted.registry.delete("old", null);
    await hosted.send("PUT /config/nickname", { alias: "orders" });
    await hosted.registry.setCompatibility("orders", "FULL");
    await hosted.registry.setMode("base", "READONLY");
    const expectSame = async () => {
      for (const path of ["/schemas?deleted=true&aliases=true", "/config", "/config/orders", "/mode/base"]) {
        expect(await mirror.send(`GET ${path}`)).toEqual(await hosted.send(`GET ${path}`));
      }
    };
    const { topics, notes } = await synchronize(mirror);
    expect(topics.map(({ name }) => name)).toEqual(["_schemas", "orders"]);
    expect(notes.join()).not.toContain("schemas");
    await expectSame();
    expect(await schemasState(mirror)).toMatchObject({ state: "following", lagOffsets: 0 });
    expect(await problemsOf(mirror)).toEqual([]);
    await expect(mirror.registry.register("new", fixed(9))).rejects.toMatchObject({ errorCode: 42205 });

    const { length } = await mirror.kafka.records("_schemas");
    await hosted.registry.setCompatibility("orders", "NONE");
    await synchronize(mirror);
    expect(await mirror.kafka.records("_schemas")).toHaveLength(length + 1);

    const lastId = await hosted.registry.register("last", fixed(3));
    await promote(mirror);
    await expectSame();
    expect(await mirror.registry.register("new", fixed(9))).toBe(lastId + 100_001);
    expect(await problemsOf(mirror)).toEqual([]);
  });

  it("does not start without the registry, and later copies records without it", async () => {
    const { hosted, source, mirror, setPassword } = await startSites();
    await hosted.registry.register("orders", fixed(1));
    setPassword("wrong-secret");
    const reason = expect.stringMatching(/^cannot read the source's schema registry: .*basic.auth.user.info/);
    expect(await startMirror(mirror.cluster, {})).toMatchObject({ isStarted: false, obstacles: [reason] });
    setPassword(USER.password);
    await synchronize(mirror);

    setPassword("wrong-secret");
    await expect(promoteMirror(mirror.cluster, {})).rejects.toThrow("cannot read the source's schema registry");
    await vi.waitFor(async () => expect(await schemasState(mirror)).toMatchObject({ state: "failing", reason }), WAIT);
    await vi.waitFor(async () => expect(await problemsOf(mirror)).toEqual([reason]), WAIT);
    await source.kafka.createTopic({ name: "later", records: [{ value: "copied" }] });
    await vi.waitFor(async () => expect(await mirror.kafka.records("later")).toHaveLength(1), WAIT);
    await promote(mirror, true);
    expect(await mirror.registry.register("new", fixed(9))).toBe(100_002);
  });

  it("keeps a schema that the source deletes, and stops if its id gets another one", async () => {
    const { hosted, mirror } = await startSites();
    const id = await hosted.registry.register("orders", fixed(1));
    await synchronize(mirror);
    await hosted.registry.delete("orders", null);
    await hosted.registry.delete("orders", null, { permanent: true });
    // A registry without any version looks like one that has lost its data.
    await startMirror(mirror.cluster, {});
    const failing = { state: "failing", reason: expect.stringContaining("may have been replaced") };
    await vi.waitFor(async () => expect(await schemasState(mirror)).toMatchObject(failing), WAIT);
    expect(await mirror.registry.subjects()).toEqual(["orders"]);
    await hosted.registry.register("spare", fixed(3));
    await hosted.registry.delete("spare", null);
    await synchronize(mirror);
    expect(await mirror.registry.subjects()).toEqual([]);
    expect(await mirror.registry.schema({ id })).toMatchObject(fixed(1));

    await hosted.registry.setMode(null, "IMPORT");
    await hosted.send("POST /subjects/other/versions", { ...fixed(2), id, version: 1 });
    await startMirror(mirror.cluster, {});
    const stopped = { state: "stopped", reason: `the source's registry has given id ${id} to another schema` };
    await vi.waitFor(async () => expect(await schemasState(mirror)).toMatchObject(stopped), WAIT);
    expect(await mirror.registry.schema({ id })).toMatchObject(fixed(1));

    await deleteSchemasTopic(mirror);
    await synchronize(mirror, ["*", "_schemas"]);
    expect(await mirror.registry.subjects()).toEqual(["other"]);
  });
});

it("the registry issues no id while the source, which has no schemas yet, may issue the same", async () => {
  const target = await startMirrorOf(await startSite());
  await synchronize(target);
  await expect(target.registry.register("orders-value", fixed(1))).rejects.toThrow("this cluster mirrors schemas");
  await startMirror(target.cluster, { skippedParts: ["schemas"] });
  await expect(target.registry.register("orders-value", fixed(1))).resolves.toBeDefined();
});
