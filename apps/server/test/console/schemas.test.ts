import { type Acl, addAcls, addTopics, type Cluster, plain } from "@chronik/client";
import { encodeBatch, produce } from "@chronik/kafka-protocol";
import { RecordCodec, RegistryClient, writeFrame } from "@chronik/schema-registry/serde";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { Browser } from "./browser.ts";
import { TestConsole } from "./running-console.ts";

const REGISTRY = { "chronik.schema.registry.listener": "127.0.0.1:0" };
const SECURE = {
  "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
  listeners: "CLIENTS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
  "sasl.enabled.mechanisms": "PLAIN",
  "plain.sasl.jaas.config":
    'org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="secret" user_bob="secret";',
  "super.users": "User:admin",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
};
const RECORDS = "/api/topics/orders/records";
const FIELDS = [
  { name: "id", type: "long" },
  { name: "city", type: "string" },
];
const FIRST = '{"id":9007199254740993,"city":"Oslo"}';
const LARGE = `{"id":2,"city":"${"x".repeat(5000)}"}`;

let node: TestConsole;
let cluster: Cluster;
let admin: Browser;
/** May read the topic, but not its subjects. */
let bob: Browser;
let encode: (json: string) => Uint8Array;

beforeAll(async () => {
  node = await TestConsole.start({ configs: { ...SECURE, ...REGISTRY } });
  cluster = node.client({ sasl: plain({ username: "admin", password: "secret" }) });
  await addTopics(cluster, [{ name: "orders", partitions: 1, configs: [] }]);
  await addAcls(cluster, [readAcl("ALLOW", "LITERAL", "orders"), readAcl("DENY", "PREFIXED", "Subject:orders")]);
  const client = new RegistryClient((request) => node.registry!.request(request, "node"));
  const register = (subject: string, schema: unknown) =>
    client.register(subject, { schemaType: "AVRO", schema: JSON.stringify(schema), references: [] });
  const order = { type: "record", name: "Order", fields: FIELDS };
  const codec = new RecordCodec(client);
  encode = await codec.encoder(await register("orders-value", order));
  const encodeKey = await codec.encoder(await register("orders-key", "string"));
  await register("orders-value", { ...order, fields: [...FIELDS, { name: "n", type: "int", default: 0 }] });
  await append(encode(FIRST), encodeKey('"ada"'));
  for (const value of [encode(LARGE), writeFrame(99, Buffer.of(1)), writeFrame(1, Buffer.of(1)), Buffer.from("text")]) {
    await append(value);
  }
  [admin, bob] = await Promise.all([signIn("admin"), signIn("bob")]);
});
afterAll(() => node?.close());

function readAcl(permission: Acl["permission"], patternType: Acl["patternType"], resourceName: string): Acl {
  return {
    principal: "User:bob",
    host: "*",
    operation: "READ",
    resourceType: "TOPIC",
    permission,
    patternType,
    resourceName,
  };
}

async function append(value: Uint8Array, key: Uint8Array | null = null): Promise<void> {
  const records = encodeBatch({ records: [{ timestamp: 1, key, value, headers: [] }] });
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  const response = await cluster.request(
    "any",
    produce,
    { acks: -1, timeoutMs: 10_000, topicData },
    { versionMax: 12 },
  );
  expect(response.responses[0]!.partitionResponses[0]!.errorCode).toBe(0);
}

async function signIn(username: string): Promise<Browser> {
  const browser = node.browser();
  expect((await browser.open()).hasSchemaRegistry).toBe(true);
  await browser.send("POST", "/api/session", { mechanism: "PLAIN", username, password: "secret" });
  return browser;
}

async function offsetsOf(browser: Browser, filter: string): Promise<string[]> {
  return (await browser.get(`${RECORDS}?${filter}`)).body.records.map(({ offset }: { offset: string }) => offset);
}

test("adds the decoded text, or the reason why there is none, to the stored bytes", async () => {
  const [first, , unknown, truncated, text] = (await admin.get(`${RECORDS}?offset=0`)).body.records;
  expect(first.value).toEqual({
    sizeBytes: encode(FIRST).length,
    encoding: "base64",
    text: Buffer.from(encode(FIRST)).toString("base64"),
    schema: { id: 1, type: "AVRO", decoded: { sizeBytes: FIRST.length, encoding: "json", text: FIRST } },
  });
  expect(first.key.schema.decoded.text).toBe('"ada"');
  expect(unknown.value.schema).toEqual({ id: 99, error: expect.stringMatching(/not found/i) });
  expect(truncated.value.schema).toEqual({ id: 1, error: expect.any(String) });
  expect(text.value).toEqual({ sizeBytes: 4, encoding: "text", text: "text" });
});

test.each(["search=%22city%22:%22oslo", "field=id=9007199254740993", "key=ada"])(
  "%s matches decoded text",
  async (filter) => {
    expect(await offsetsOf(admin, filter)).toEqual(["0"]);
    expect(await offsetsOf(bob, filter)).toEqual([]);
  },
);

test("downloads the stored bytes, and the decoded text separately", async () => {
  const stored = await (await admin.fetch(`${RECORDS}/0/1/value`)).arrayBuffer();
  expect(Buffer.from(stored)).toEqual(Buffer.from(encode(LARGE)));
  expect((await admin.get(`${RECORDS}/0/1/value/decoded`)).body).toBe(LARGE);
  expect((await admin.get(`${RECORDS}/0/4/value/decoded`)).status).toBe(409);
});

test("decodes and filters while following", async () => {
  const response = await admin.fetch("/api/topics/orders/follow?field=city=Bergen");
  await append(encode('{"id":3,"city":"Bergen"}'));
  let events = "";
  for await (const chunk of response.body!) {
    events += Buffer.from(chunk);
    if (/data: .*\n/.test(events)) break;
  }
  expect(JSON.parse(/data: (.*)/.exec(events)![1]!).value.schema.decoded.text).toBe('{"id":3,"city":"Bergen"}');
});

test("lists subjects and compares versions", async () => {
  expect((await admin.get("/api/subjects?search=VAL")).body).toEqual({
    total: 1,
    subjects: [{ subject: "orders-value", latest: { version: 2, id: 3, type: "AVRO" } }],
  });
  const { body } = await admin.get("/api/subjects/orders-value?compare=1");
  expect(body).toMatchObject({ versions: [1, 2], version: 2, compatibility: "BACKWARD", references: [] });
  expect(body.diff.filter(({ kind }: { kind: string }) => kind !== "same")).toEqual([
    { kind: "added", text: '    {"name": "n", "type": "int", "default": 0}' },
  ]);
  expect((await admin.get("/api/subjects/orders-value?version=3")).status).toBe(404);
  expect((await admin.get("/api/subjects/orders-value?version=0")).status).toBe(400);
});

test("a viewer without permission gets no schema, even after another viewer has loaded it", async () => {
  await admin.get(RECORDS);
  const [first] = (await bob.get(`${RECORDS}?offset=0`)).body.records;
  expect(first.value.schema).toEqual({ id: 1, error: expect.any(String) });
  expect((await bob.get(`${RECORDS}/0/0/value/decoded`)).status).toBe(409);
  expect((await bob.get("/api/subjects")).body).toEqual({ total: 0, subjects: [] });
  expect((await bob.get("/api/subjects/orders-value")).status).toBe(403);
  expect((await node.browser().get("/api/subjects")).status).toBe(401);
});

test.for([
  ["with", REGISTRY, 200],
  ["without", {}, 404],
] as const)("an anonymous viewer of a node %s the registry", { tags: "long" }, async ([, configs, status]) => {
  const open = await TestConsole.start({ configs });
  onTestFinished(() => open.close());
  expect((await open.browser().open()).hasSchemaRegistry).toBe(status === 200);
  expect((await open.browser().get("/api/subjects")).status).toBe(status);
});

test("decodes and searches logical types on request", async () => {
  const client = new RegistryClient((request) => node.registry!.request(request, "node"));
  const schema = '{"type":"int","logicalType":"date"}';
  const id = await client.register("days", { schemaType: "AVRO", schema, references: [] });
  await append((await new RecordCodec(client).encoder(id))("19000"));
  expect(await offsetsOf(admin, "search=2022-01-08")).toEqual([]);
  const [offset] = await offsetsOf(admin, "search=2022-01-08&logicalTypes=true");
  expect((await admin.get(`${RECORDS}/0/${offset}/value/decoded`)).body).toBe("19000");
  expect((await admin.get(`${RECORDS}/0/${offset}/value/decoded?logicalTypes=true`)).body).toBe('"2022-01-08"');
});

test("a field's path passes through unions, but not through records and maps that look like them", async () => {
  const client = new RegistryClient((request) => node.registry!.request(request, "node"));
  const home = { type: "record", name: "Home", fields: [{ name: "town", type: ["null", "string"] }] };
  const fields = [
    { name: "home", type: ["null", home] },
    { name: "ids", type: ["null", { type: "array", items: ["null", "long"] }] },
    { name: "map", type: { type: "map", values: "string" } },
  ];
  const schema = JSON.stringify({ type: "record", name: "User", fields });
  const id = await client.register("users", { schemaType: "AVRO", schema, references: [] });
  const json = '{"home":{"Home":{"town":{"string":"Bod"}}},"ids":{"array":[null,{"long":7}]},"map":{"string":"x"}}';
  await append((await new RecordCodec(client).encoder(id))(json));
  const hits = ["home.town=bod", "home.Home.town=bod", "home.Home.town.string=bod", "ids=7", "ids[1]=7", "ids[*]=7"];
  for (const field of [...hits, "home=bod", "map=x", "ids[0]=7"]) {
    expect(await offsetsOf(admin, `field=${field}`), field).toHaveLength(hits.includes(field) ? 1 : 0);
  }
});

test("marks a record that has a field which its schema does not declare", async () => {
  const client = new RegistryClient((request) => node.registry!.request(request, "node"));
  const schema = "message M { optional int32 a = 1; }";
  const id = await client.register("extra", { schemaType: "PROTOBUF", schema, references: [] });
  await append(writeFrame(id, Buffer.of(0, 8, 1, 16, 2)));
  expect(JSON.stringify((await admin.get(RECORDS)).body)).toContain(`"error":"the JSON would omit field 2 of M`);
});
