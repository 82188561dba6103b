import { pbkdf2Sync, randomBytes } from "node:crypto";
import { request } from "node:http";
import { type RequestOptions, request as secureRequest } from "node:https";
import { text } from "node:stream/consumers";
import { Cluster } from "@chronik/client";
import { issue, STORES } from "@chronik/credentials/testing";
import { alterUserScramCredentials, createAcls } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { nodeConfigs } from "../embedded/configs.ts";
import { connect } from "../embedded/connect.ts";
import { Testbed } from "../embedded/controls/testbed.ts";
import { type ConfigValues, Member } from "../embedded/member.ts";
import { openStorage } from "../embedded/open-storage.ts";
import { startCluster, startNode } from "../embedded/start.ts";

const VERSIONS = "/subjects/orders-value/versions";
const STRING = JSON.stringify({ schema: '"string"' });

/** Sends a GET, or a POST if there is a body. */
function send(url: string, { body, ...options }: RequestOptions & { body?: string } = {}) {
  const headers = { "content-type": "application/json", ...options.headers };
  const all = { method: body === undefined ? "GET" : "POST", agent: false, ...options, headers };
  return new Promise<{ status: number; json: unknown }>((resolve, reject) => {
    (url.startsWith("https") ? secureRequest : request)(url, all, async (response) => {
      resolve({ status: response.statusCode!, json: JSON.parse(await text(response)) });
    })
      .on("error", reject)
      .end(body);
  });
}

async function closing<Kafka extends { close(): Promise<void> }>(starting: Promise<Kafka>): Promise<Kafka> {
  const kafka = await starting;
  onTestFinished(() => kafka.close());
  return kafka;
}

async function registryFindings({ bootstrapServers }: { readonly bootstrapServers: string }) {
  const cluster = new Cluster([{ host: "127.0.0.1", port: Number(bootstrapServers.split(":").at(-1)) }]);
  try {
    const { health } = await cluster.request("any", describeHealth, {});
    return health!.findings.filter(({ kind }) => kind === "blockedRegistry");
  } finally {
    cluster.close();
  }
}

/** Starts a node whose internal handles and log the test can reach. */
async function startMember(configs: ConfigValues, protocol: string) {
  const lifetime = new AsyncDisposableStack();
  const testbed = new Testbed();
  const { machine, dataDir } = openStorage({ memory: true }, lifetime).locationOf(1);
  const lines: string[] = [];
  const log = (message: string, fields?: object) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  const own = nodeConfigs({ nodeId: 1, port: 0, raftPort: 0, dataDir, protocol });
  const member = new Member({
    configs: { ...own, "chronik.schema.registry.listener": 0, ...configs },
    logger: { debug() {}, info: log, warn: log, error: log },
    machine,
    testbed,
  });
  onTestFinished(() => member.stop().finally(() => lifetime.disposeAsync()));
  return { url: (await member.start()).schemaRegistryUrl!, nodes: testbed.nodes, lines };
}

describe("the option schemaRegistry", () => {
  it("reports the cluster id and the version", async () => {
    const { url } = await startMember({ "cluster.id": "orders" }, "PLAINTEXT");
    const clusters = { "kafka-cluster": "orders", "schema-registry-cluster": "schema-registry" };
    expect((await send(`${url}/v1/metadata/id`)).json).toEqual({ scope: { path: [], clusters } });
    const version = expect.stringMatching(/^\d+\.\d+\.\d+/);
    expect((await send(`${url}/v1/metadata/version`)).json).toEqual({ version, commitId: "unknown" });
  });

  it("does not serve a log with other contexts without an opt-in, and reports that", async () => {
    const keyOf = (subject: string) => ({ keytype: "SCHEMA", subject, version: 1, magic: 1 });
    const records = [":.staging:orders", "orders"].map((subject) => ({
      key: JSON.stringify(keyOf(subject)),
      value: JSON.stringify({ ...keyOf(subject), id: 1, schema: subject === "orders" ? '"int"' : '"long"' }),
    }));
    const migrate = async (configs: ConfigValues) => {
      const options = { nodes: 1, memory: true, schemaRegistry: true, topics: ["_schemas"], configs };
      const kafka = await closing(startCluster(options));
      await kafka.produce("_schemas", records);
      return closing(kafka.fork());
    };
    const strict = await migrate({});
    const message = expect.stringMatching(/context ".staging".* set chronik.schema.registry.ignore.contexts=true/);
    for (const [path, options] of [["/schemas/ids/1"], ["/subjects"], [VERSIONS, { body: STRING }]] as const) {
      expect(await send(strict.schemaRegistryUrl + path, options)).toMatchObject({ status: 500, json: { message } });
    }
    await vi.waitFor(async () => expect(await registryFindings(strict)).toMatchObject([{ message }]), 10_000);

    const lenient = await migrate({ "chronik.schema.registry.ignore.contexts": true });
    expect((await send(`${lenient.schemaRegistryUrl}/schemas/ids/1`)).json).toMatchObject({ schema: '"int"' });
    expect(await registryFindings(lenient)).toEqual([]);
  });

  it("is reported while its topic or an unreadable record makes it reject writes", async () => {
    const options = { nodes: 1, memory: true, schemaRegistry: true };
    const expiring = { name: "_schemas", configs: { "cleanup.policy": "delete", "retention.ms": "60000" } };
    const unsafe = await closing(startCluster({ ...options, topics: [expiring] }));
    expect(await registryFindings(unsafe)).toMatchObject([{ message: expect.stringContaining("must not delete") }]);

    const kafka = await closing(startCluster({ ...options, topics: ["_schemas"] }));
    const key = JSON.stringify({ keytype: "SCHEMA", subject: "first", version: 1, magic: 1 });
    await kafka.produce("_schemas", [{ key, value: "{" }]);
    expect((await send(kafka.schemaRegistryUrl + VERSIONS, { body: STRING })).status).toBe(500);
    await vi.waitFor(async () => expect(await registryFindings(kafka)).toMatchObject([{ isProblem: true }]), 10_000);
    await kafka.produce("_schemas", [{ key, value: null }]);
    await vi.waitFor(async () => expect(await registryFindings(kafka)).toEqual([]), 20_000);
  });

  it("protects the ids of an existing topic without waiting for a request", async () => {
    const kafka = await closing(startCluster({ nodes: 1, memory: true, schemaRegistry: true, topics: ["_schemas"] }));
    const key = { keytype: "SCHEMA", subject: "first", version: 1, magic: 1 };
    const value = JSON.stringify({ ...key, id: 7, schema: '"int"' });
    await kafka.produce("_schemas", [{ key: JSON.stringify(key), value }]);
    const restarted = await closing(kafka.fork());
    const produce = () => restarted.produce("_schemas", [{ key: '{"keytype":"CONFIG","magic":0}', value: null }]);
    await vi.waitFor(() => expect(produce()).rejects.toThrow("can only add new schemas"), { timeout: 30_000 });
  });

  it("uses a topic _schemas that a client has created, and then lets producers only add schemas", async () => {
    const kafka = await closing(startNode({ memory: true, schemaRegistry: true, topics: ["_schemas"] }));
    const copy = (subject: string, id: number) => {
      const key = { keytype: "SCHEMA", subject, version: 1, magic: 1 };
      const value = JSON.stringify({ ...key, id, schema: '"int"' });
      return kafka.produce("_schemas", [{ key: JSON.stringify(key), value }]);
    };
    await copy("first", 7);
    expect((await send(kafka.schemaRegistryUrl + VERSIONS, { body: STRING })).json).toMatchObject({ id: 8 });
    await expect(copy("second", 8)).rejects.toThrow("record 0 has the id 8");
    await copy("second", 9);
    expect((await send(`${kafka.schemaRegistryUrl}/schemas/ids/9/subjects`)).json).toEqual(["second"]);
  });

  it("rejects a topic _schemas that cannot hold the schemas", async () => {
    const kafka = await closing(startNode({ memory: true, schemaRegistry: true, topics: ["t"] }));
    const configs = { "cleanup.policy": "compact", "chronik.schedule.target": "t" };
    await expect(kafka.createTopic({ name: "_schemas", configs })).rejects.toThrow("cannot be a schedule topic");
    await expect(kafka.createTopic({ name: "_schemas", partitions: 2 })).rejects.toThrow("must have one partition");
  });

  it("keeps the schemas and the URL across a restart, and copies them to a fork", async () => {
    const kafka = await closing(startNode({ memory: true, schemaRegistry: true, httpControls: true }));
    const url = kafka.schemaRegistryUrl;
    expect((await connect(kafka.controlUrl!)).schemaRegistryUrl).toBe(url);
    expect(await send(`${url}/subjects`)).toEqual({ status: 200, json: [] });
    await expect(kafka.emptyTopic("_schemas")).rejects.toThrow("there is no topic");
    expect((await send(url + VERSIONS, { body: STRING })).json).toMatchObject({ id: 1 });
    expect(await kafka.requests()).toEqual([]);
    await kafka.advanceTime(365 * 86_400_000);
    await kafka.stop();
    await kafka.start();
    expect(kafka.schemaRegistryUrl).toBe(url);
    const fork = await closing(kafka.fork());
    await send(`${fork.schemaRegistryUrl}/subjects/other/versions`, { body: STRING });
    expect((await send(`${fork.schemaRegistryUrl}/subjects`)).json).toEqual(["orders-value", "other"]);
    expect((await send(`${url}/subjects`)).json).toEqual(["orders-value"]);
  });

  it("is served by every node of a cluster", { tags: "long" }, async () => {
    const { nodes } = await closing(startCluster({ memory: true, schemaRegistry: true }));
    await send(nodes[1]!.schemaRegistryUrl + VERSIONS, { body: STRING });
    await nodes[1]!.stop();
    for (const node of [nodes[0]!, nodes[2]!])
      expect((await send(node.schemaRegistryUrl + VERSIONS)).json).toEqual([1]);
  });

  it("rejects requests that a browser sends for another site", async () => {
    const { schemaRegistryUrl: url } = await closing(startNode({ memory: true, schemaRegistry: true }));
    expect((await send(`${url}/subjects`, { headers: { host: "other.example" } })).status).toBe(403);
    expect((await send(url + VERSIONS, { body: STRING, headers: { origin: "http://other.example" } })).status).toBe(
      403,
    );
  });

  it("uses the certificate and the user of the option security", async () => {
    const security = { protocol: "SASL_SSL", username: "shop", password: "pass:wörd" } as const;
    const kafka = await closing(startNode({ memory: true, schemaRegistry: true, security }));
    const { ca } = kafka.clientSettings.kafkajs.ssl!;
    const url = `${kafka.schemaRegistryUrl}/subjects`;
    expect((await send(url, { ca })).status).toBe(401);
    expect((await send(url, { ca, auth: "shop:wrong" })).status).toBe(401);
    expect((await send(url, { ca, auth: "shop:pass:wörd" })).status).toBe(200);
  });
});

describe("the security of the schema registry", () => {
  it("follows changes of SCRAM users and ACLs, and logs without secrets", async () => {
    const { url, nodes, lines } = await startMember(
      {
        "sasl.enabled.mechanisms": "SCRAM-SHA-256,SCRAM-SHA-512",
        "connection.failed.authentication.delay.ms": 1,
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
      },
      "SASL_PLAINTEXT",
    );
    const user = { name: "alice", mechanism: 2 };
    const setPassword = (password: string) => {
      const salt = randomBytes(16);
      const saltedPassword = pbkdf2Sync(password, salt, 4096, 64, "sha512");
      const upsertions = [{ ...user, iterations: 4096, salt, saltedPassword }];
      return nodes.requestAny(alterUserScramCredentials, { deletions: [], upsertions });
    };
    const register = async (auth: string) => (await send(url + VERSIONS, { auth, body: STRING })).status;
    await setPassword("secret-1");
    expect(await register("alice:secret-1")).toBe(403);
    const write = { resourceType: 2, resourcePatternType: 3, host: "127.0.0.1", operation: 4, permissionType: 3 };
    await nodes.requestAny(createAcls, { creations: [{ ...write, resourceName: "orders", principal: "User:alice" }] });
    expect(await register("alice:secret-1")).toBe(200);

    const list = { method: "GET", path: "/subjects" } as const;
    const registry = nodes.registry!;
    expect((await registry.request(list, "node")).body).toBe('["orders-value"]');
    expect((await registry.request(list, { principal: "User:bob", host: "127.0.0.1" })).body).toBe("[]");
    expect((await registry.request(list, { host: "127.0.0.1" })).status).toBe(401);
    expect(await new Promise((done) => registry.hasSchema("orders-value", 1, done))).toBe(true);

    await setPassword("secret-2");
    expect([await register("alice:secret-1"), await register("alice:secret-2")]).toEqual([401, 200]);
    await nodes.requestAny(alterUserScramCredentials, { deletions: [user], upsertions: [] });
    expect(await register("alice:secret-2")).toBe(401);
    const log = lines.join("\n");
    expect(log).toMatch(/permission denied .*User:alice.*orders-value/);
    expect(log).toMatch(/admin change .*User:alice.*orders-value/);
    expect(log).toMatch(/schema registry authentication failed .*alice/);
    expect(log).not.toContain("secret-");
  });

  it("accepts the tokens of OAUTHBEARER", async () => {
    const login = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
    const { url } = await startMember(
      {
        "sasl.enabled.mechanisms": "OAUTHBEARER",
        "connection.failed.authentication.delay.ms": 1,
        "listener.name.sasl_plaintext.oauthbearer.sasl.jaas.config": `${login} unsecuredLoginStringClaim_sub="node";`,
      },
      "SASL_PLAINTEXT",
    );
    const statusWith = async (exp: number) => {
      const parts = [{ alg: "none" }, { sub: "alice", exp }].map((part) => Buffer.from(JSON.stringify(part)));
      const authorization = `Bearer ${parts.map((part) => part.toString("base64url")).join(".")}.`;
      return (await send(`${url}/subjects`, { headers: { authorization } })).status;
    };
    expect([await statusWith(Date.now() / 1000 + 3600), await statusWith(1)]).toEqual([200, 401]);
  });

  it("does not start if its clients' certificates could pass as those of nodes", async () => {
    const starting = startMember(
      {
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL",
        "chronik.schema.registry.ssl": true,
        "listener.name.registry.ssl.client.auth": "required",
        "ssl.keystore.location": `${STORES}keystore.pem`,
        "ssl.truststore.location": `${STORES}ca.pem`,
      },
      "PLAINTEXT",
    );
    await expect(starting).rejects.toThrow("listeners REGISTRY and CONTROLLER trust the same CA");
  });

  it("accepts only client certificates that the CA has signed", { tags: "long" }, async () => {
    const ca = issue({ subject: ["CN=ca"], isAuthority: true });
    const server = issue({ subject: ["CN=localhost"], issuer: ca });
    const { url, lines } = await startMember(
      {
        "chronik.schema.registry.ssl": true,
        "ssl.client.auth": "requested",
        "ssl.keystore.type": "PEM",
        "ssl.keystore.key": server.key,
        "ssl.keystore.certificate.chain": server.certificate,
        "ssl.truststore.type": "PEM",
        "ssl.truststore.certificates": ca.certificate,
      },
      "SSL",
    );
    const statusWith = async (holder?: typeof ca) => {
      const tls = { ca: ca.certificate, servername: "localhost", key: holder?.key, cert: holder?.certificate };
      return (await send(url + VERSIONS, { ...tls, body: STRING })).status;
    };
    expect(await statusWith()).toBe(401);
    expect(await statusWith(issue({ subject: ["CN=carol"] }))).toBe(401);
    expect(await statusWith(issue({ subject: ["CN=carol"], issuer: ca }))).toBe(200);
    expect(lines.join("\n")).toMatch(/admin change .*User:CN=carol/);
  });
});
