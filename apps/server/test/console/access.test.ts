/** @module-tag long */

import { pbkdf2Sync } from "node:crypto";
import { once } from "node:events";
import { request } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { type Cluster, changeConfigs, commitOffsets, plain, scram } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { EventMemory, REQUESTS_MAX } from "@chronik/console/server/testing";
import type { Timeline } from "@chronik/console/timeline";
import { issue } from "@chronik/credentials/testing";
import {
  alterUserScramCredentials,
  createAcls,
  createTopics,
  incrementalAlterConfigs,
  joinGroup,
  metadata,
  syncGroup,
} from "@chronik/kafka-protocol";
import { afterEach, expect, test, vi } from "vitest";
import { silentLogger } from "../../src/embedded/silent-logger.ts";
import type { Reply } from "./browser.ts";
import { TestConsole, type TestConsoleOptions } from "./running-console.ts";

const TOKEN = "the-token-of-this-test";
const SECURE = {
  "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
  listeners: "CLIENTS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
  "sasl.enabled.mechanisms": "SCRAM-SHA-256,PLAIN",
  "plain.sasl.jaas.config":
    'org.apache.kafka.common.security.plain.PlainLoginModule required user_carol="carol-secret";',
  "chronik.bootstrap.users":
    "SCRAM-SHA-256=[name=admin,password=admin-secret],SCRAM-SHA-256=[name=bob,password=bob-secret]",
  "super.users": "User:admin",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
};
const ADMIN = { mechanism: "SCRAM-SHA-256", username: "admin", password: "admin-secret" } as const;
const BOB = { mechanism: "SCRAM-SHA-256", username: "bob", password: "bob-secret" } as const;

const events = new EventMemory(nodeClock);
events.add({ kind: "fencing", node: 2, message: "node fenced" });
for (const topicPartition of ["open-0", "open-1-0"]) {
  events.add({ kind: "isr", node: 2, message: "ISR shrunk", fields: () => ({ topicPartition }) });
}
const timeline = {
  between: (...range: Parameters<EventMemory["between"]>) => ({ events: events.between(...range) }) as never,
};
const textsOf = ({ body }: Reply) => (body as Timeline).events.map(({ text }) => text);

let node: TestConsole | undefined;
afterEach(async () => {
  await node?.close();
  node = undefined;
});

async function start(options?: TestConsoleOptions): Promise<TestConsole> {
  node = await TestConsole.start(options);
  return node;
}

/** Sends headers that `fetch` does not allow callers to set. */
function statusFor(url: string, headers: Record<string, string>): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    request(url, { headers }, (response) => resolve(response.resume().statusCode))
      .on("error", reject)
      .end();
  });
}

test("cross-site pages can neither read nor change anything", async () => {
  const running = await start();
  const { url } = running;
  const browser = running.browser();
  const { csrfToken } = await browser.open();
  const own = new URL(url).host;
  const statuses = await Promise.all([
    statusFor(`${url}/api/overview`, { host: own }),
    statusFor(`${url}/api/overview`, { host: own, origin: `http://${own}`, "sec-fetch-site": "same-origin" }),
    statusFor(`${url}/api/overview`, { host: "pages.example" }),
    statusFor(`${url}/`, { host: "pages.example" }),
    statusFor(`${url}/api/overview`, { host: own, origin: "http://pages.example" }),
    statusFor(`${url}/api/overview`, { host: own, origin: "http://127.0.0.1:1" }),
    statusFor(`${url}/api/overview`, { host: own, origin: "null" }),
    statusFor(`${url}/api/overview`, { host: own, "sec-fetch-site": "same-site" }),
  ]);
  expect(statuses).toEqual([200, 200, 403, 403, 403, 403, 403, 403]);
  const record = { key: null, value: "x" };
  const withToken = (token: string) =>
    browser.send("POST", "/api/topics/orders/records", record, { "x-chronik-console": token });
  expect(await withToken("")).toMatchObject({ status: 403, body: { error: expect.stringContaining("csrfToken") } });
  expect(await withToken(csrfToken.replace(/^./, (letter) => (letter === "a" ? "b" : "a")))).toMatchObject({
    status: 403,
  });
  // The request passes the check and fails because the topic does not exist.
  expect(await withToken(csrfToken)).toMatchObject({ status: 404 });
  const other = running.browser();
  await other.open();
  expect(await other.send("DELETE", "/api/session", undefined, { "x-chronik-console": csrfToken })).toMatchObject({
    status: 403,
  });
});

test("asks for the admin token once if one is configured", async () => {
  const browser = (await start({ configs: { "chronik.admin.token": TOKEN }, timeline })).browser();
  expect((await browser.get("/")).body).toContain("this installation has no console");
  for (const path of ["/api/session", "/api/overview", "/api/nothing", "/api/timeline"]) {
    expect(await browser.get(path)).toMatchObject({ status: 401, body: { needsToken: true } });
  }
  expect(await browser.send("POST", "/api/topics/x/records", {})).toMatchObject({ status: 401 });
  const info = vi.spyOn(silentLogger, "info");
  expect(await browser.send("POST", "/api/token", { token: "another-token-of-this-test" })).toMatchObject({
    status: 401,
    body: { error: "This is not a valid access token for this node.", needsToken: true },
  });
  expect(info).toHaveBeenCalledWith("console authentication failed", { host: "127.0.0.1", reason: "invalid token" });
  info.mockRestore();
  expect(await browser.send("POST", "/api/token", "no JSON")).toMatchObject({ status: 400 });
  const foreign = { origin: "http://pages.example" };
  expect(await browser.send("POST", "/api/token", { token: TOKEN }, foreign)).toMatchObject({ status: 403 });
  expect(await browser.send("POST", "/api/token", { token: TOKEN })).toMatchObject({
    status: 200,
    body: { principal: "User:ANONYMOUS" },
  });
  expect((await browser.get("/api/overview")).status).toBe(200);
  expect(textsOf(await browser.get("/api/timeline"))).toHaveLength(3);
  // Other admin routes still require the bearer token.
  expect((await browser.get("/status")).status).toBe(401);
  expect((await browser.get("/readyz")).status).toBe(200);
  const script = { authorization: `Bearer ${TOKEN}` };
  expect((await node!.browser().get("/api/overview", script)).status).toBe(200);
  await browser.send("DELETE", "/api/session");
  expect((await browser.get("/api/overview")).status).toBe(200);
});

test("an authenticated viewer has the permissions of the Kafka user", async () => {
  const running = await start({ configs: SECURE });
  const client = running.client({ sasl: scram(ADMIN) });
  const topics = ["open", "closed"].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  const acl = { resourceType: 2, resourceName: "open", resourcePatternType: 3, host: "*", permissionType: 3 };
  const creations = [{ ...acl, principal: "User:bob", operation: 3 }];
  expect((await client.request("any", createAcls, { creations })).results[0]!.errorCode).toBe(0);

  const browser = running.browser();
  const before = await browser.open();
  expect(before).toMatchObject({ needsSignIn: true, principal: null, mechanisms: ["SCRAM-SHA-256", "PLAIN"] });
  expect(await browser.get("/api/topics")).toEqual({ status: 401, body: { error: "Sign in first.", signIn: true } });
  const signIn = (how: object) => browser.send("POST", "/api/session", how);
  expect(await signIn({ ...BOB, password: "guess" })).toMatchObject({
    status: 401,
    body: { error: expect.stringContaining("the user name or the password is wrong"), signIn: true },
  });
  expect(await signIn({ ...BOB, mechanism: "SCRAM-SHA-512" })).toMatchObject({ status: 400 });
  expect(await signIn({ username: "bob" })).toMatchObject({ status: 400 });
  const cookie = browser.cookie;
  expect(await signIn(BOB)).toMatchObject({ status: 200, body: { principal: "User:bob" } });
  expect(browser.cookie).not.toBe(cookie);

  expect((await browser.get("/api/topics")).body.topics.map(({ name }: { name: string }) => name)).toEqual(["open"]);
  expect((await browser.get("/api/topics/open/records")).status).toBe(200);
  expect((await browser.get("/api/overview")).body).toMatchObject({ topicCount: 1, partitions: { total: 1 } });
  expect((await browser.get("/api/topics/open")).body).toMatchObject({
    configs: [],
    configsDenied: expect.stringContaining("User:bob may not describe the configurations of topic open"),
  });
  const denied = { key: null, value: "x" };
  expect(await browser.send("POST", "/api/topics/open/records", denied)).toEqual({
    status: 403,
    body: { error: "authorization failed: User:bob may not write to topic open.", signIn: true },
  });
  expect(await browser.get("/api/topics/closed/records")).toMatchObject({
    status: 403,
    body: { error: "authorization failed: User:bob may not describe topic closed." },
  });
  expect(await browser.get("/api/groups/billing")).toMatchObject({ status: 403 });

  expect(await signIn({ mechanism: "PLAIN", username: "carol", password: "carol-secret" })).toMatchObject({
    body: { principal: "User:carol" },
  });
  expect((await browser.get("/api/topics")).body.total).toBe(0);
  const signedIn = browser.cookie;
  expect(await browser.send("DELETE", "/api/session")).toMatchObject({ status: 200, body: { principal: null } });
  expect((await browser.get("/api/topics")).status).toBe(401);
  expect((await running.browser().get("/api/topics", { cookie: signedIn })).status).toBe(401);
});

test("a restricted user with the console token cannot read the name of a hidden topic", async () => {
  const consoleToken = "the-console-token-of-this-test";
  const configs = { ...SECURE, "chronik.admin.token": TOKEN, "chronik.console.token": consoleToken };
  const running = await start({ configs, timeline });
  const client = running.client({ sasl: scram(ADMIN) });
  const hidden = "open-1";
  const topics = ["open", hidden].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  const acl = { resourceName: "open", resourcePatternType: 3, host: "*", permissionType: 3, operation: 3 };
  const creations = [2, 3].map((resourceType) => ({ ...acl, resourceType, principal: "User:bob" }));
  await client.request("any", createAcls, { creations });
  await joinWithAssignment(client, "open", hidden);

  const browser = running.browser();
  expect((await browser.send("POST", "/api/token", { token: consoleToken })).status).toBe(200);
  expect(await browser.get("/api/timeline")).toMatchObject({ status: 401, body: { signIn: true } });
  await browser.send("POST", "/api/session", BOB);
  expect(textsOf(await browser.get("/api/timeline"))).toEqual(["node fenced", "ISR shrunk: open-0"]);
  expect((await browser.get("/api/topic-names")).body).toEqual(["open"]);
  expect((await browser.get("/api/groups/open")).body.members).toMatchObject([{ assignment: [] }]);
  for (const group of ["hidden", "billing"]) {
    await commitOffsets(client, { group, offsets: [{ topic: "open", partition: 0, offset: 0 }] });
  }
  const billing = { ...acl, resourceType: 3, resourceName: "billing", principal: "User:bob" };
  await client.request("any", createAcls, { creations: [billing] });
  expect((await browser.get("/api/topic-usage")).body).toEqual({
    sizesDenied: expect.stringContaining("bob"),
    topics: [{ name: "open", sizeBytes: null, recordCount: "0", groupCount: 1, groups: ["billing"] }],
  });
  expect((await browser.get("/api/health")).body).toMatchObject({ isRestricted: true, findings: [] });
  expect((await browser.get("/api/permissions?topic=open&group=billing")).body).toEqual({
    allowed: ["resetGroup", "removeJobs"],
  });
  expect((await browser.get("/api/consoles")).body).toEqual({ consoles: [] });
  await changeConfigs(client, { type: "broker", id: 1 }, [{ name: "leader.replication.throttled.rate", value: "1" }]);
  const throttled = [{ name: "leader.replication.throttled.replicas", value: "0:1" }];
  await changeConfigs(client, { type: "topic", name: hidden }, throttled);
  const onCluster = { ...acl, resourceType: 4, resourceName: "kafka-cluster", operation: 8, principal: "User:bob" };
  await client.request("any", createAcls, { creations: [onCluster] });
  const health = (await browser.get("/api/health")).body;
  expect(health).toMatchObject({ quorum: { voters: [1] }, findings: [{ kind: "throttle", isProblem: true }] });
  expect(JSON.stringify(health)).not.toContain(hidden);
  const bearer = { authorization: `Bearer ${consoleToken}` };
  for (const path of ["/metrics", "/status"]) expect((await browser.get(path, bearer)).status).toBe(401);
  expect((await running.browser().get("/api/timeline", bearer)).status).toBe(401);

  await browser.send("POST", "/api/session", ADMIN);
  expect((await browser.get("/api/health")).body.findings[0].message).toContain(hidden);
  expect(textsOf(await browser.get("/api/timeline"))).toHaveLength(3);
  expect((await browser.get("/api/groups/open")).body.members).toMatchObject([{ assignment: [{ topic: hidden }] }]);
  expect(textsOf(await running.browser().get("/api/timeline", { authorization: `Bearer ${TOKEN}` }))).toHaveLength(3);
});

/** Creates a classic consumer group whose only member is assigned partition 0 of a topic. */
async function joinWithAssignment(client: Cluster, groupId: string, topic: string): Promise<void> {
  // Version 0, one topic; then one partition with index 0, and no user data.
  const topics = Buffer.from([0, 0, 0, 0, 0, 1, 0, topic.length, ...Buffer.from(topic)]);
  const metadata = Buffer.concat([topics, Buffer.from([0, 0, 0, 0])]);
  const assignment = Buffer.concat([topics, Buffer.from([0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0])]);
  const timeouts = { sessionTimeoutMs: 60_000, rebalanceTimeoutMs: 60_000 };
  const protocols = [{ name: "range", metadata }];
  const join = { groupId, memberId: "", protocolType: "consumer", protocols, ...timeouts };
  const coordinator = await client.coordinatorOf(groupId);
  const { memberId, generationId } = await vi.waitFor(
    async () => {
      const joined = await client.request(coordinator, joinGroup, join, { versionMax: 3 });
      expect(joined.errorCode).toBe(0);
      return joined;
    },
    { timeout: 30_000 },
  );
  const sync = { groupId, memberId, generationId, assignments: [{ memberId, assignment }] };
  expect((await client.request(coordinator, syncGroup, sync, { versionMax: 3 })).errorCode).toBe(0);
}

test("incomplete token requests do not keep viewers out", async () => {
  const running = await start({ configs: { "chronik.admin.token": TOKEN } });
  const headers = { "content-length": "100", expect: "100-continue" };
  const stalled = Array.from({ length: REQUESTS_MAX }, () =>
    request(`${running.url}/api/token`, { method: "POST", headers }).on("error", () => {}),
  );
  await Promise.all(stalled.map((each) => once(each, "continue")));
  expect((await running.browser().send("POST", "/api/token", { token: TOKEN })).status).toBe(200);
  for (const each of stalled) each.destroy();
});

test("connects to the node's bind address, regardless of its advertised address", async () => {
  const onClient = vi.fn();
  const elsewhere = createServer(onClient);
  await new Promise<void>((resolve) => elsewhere.listen(0, "127.0.0.1", resolve));
  const { port } = elsewhere.address() as AddressInfo;
  const browser = (await start({ configs: { "advertised.listeners": `PLAINTEXT://127.0.0.1:${port}` } })).browser();
  await browser.open();
  expect((await browser.get("/api/overview")).body.nodes).toMatchObject([{ port }]);
  expect((await browser.get("/api/configs/broker/1")).status).toBe(200);
  expect((await browser.get("/api/groups")).body.total).toBe(0);
  expect(onClient).not.toHaveBeenCalled();
  elsewhere.close();
});

test("serves readiness probes while the maximum number of browsers is connected", async () => {
  const running = await start();
  const topics = [{ name: "orders", numPartitions: 1, replicationFactor: 1 }];
  await running.client().request("any", createTopics, { topics, timeoutMs: 30_000 });
  const closed = new AbortController();
  const browser = running.browser();
  const follow = () => browser.fetch("/api/topics/orders/follow", { signal: closed.signal });
  const followers: Response[] = [];
  for (let count = 0; count < REQUESTS_MAX; count++) followers.push(await follow());
  expect(followers.map(({ status }) => status)).toEqual(followers.map(() => 200));
  for (let count = 0; count < REQUESTS_MAX; count++) {
    const { status, headers, body } = await follow();
    expect([status, headers.get("connection")]).toEqual([503, "close"]);
    await body?.cancel();
  }
  expect((await browser.get("/readyz")).status).toBe(200);
  closed.abort();
  await vi.waitFor(async () => expect((await browser.get("/api/overview")).status).toBe(200), { timeout: 60_000 });
});

test("trusts the node's own certificate on a TLS listener, regardless of its issuer", async () => {
  const { key, certificate } = issue({ subject: ["CN=localhost"] });
  const configs = {
    ...SECURE,
    "listener.security.protocol.map": "CLIENTS:SASL_SSL,CONTROLLER:PLAINTEXT",
    "ssl.keystore.key": key,
    "ssl.keystore.certificate.chain": certificate,
  };
  const browser = (await start({ configs, certificate })).browser();
  await browser.open();
  expect(await browser.send("POST", "/api/session", ADMIN)).toMatchObject({ status: 200 });
  expect((await browser.get("/api/overview")).body).toMatchObject({ controller: 1, nodes: [{ state: "online" }] });
  expect((await browser.get("/api/configs/broker/1")).status).toBe(200);
});

test("explains what to do if the listener requires client certificates", async () => {
  const { key, certificate } = issue({ subject: ["CN=localhost"] });
  const configs = {
    listeners: "SSL://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
    "ssl.keystore.key": key,
    "ssl.keystore.certificate.chain": certificate,
    "ssl.truststore.certificates": certificate,
    "ssl.client.auth": "required",
  };
  const browser = (await start({ configs, certificate })).browser();
  const { problem } = await browser.open();
  expect(problem).toContain("Add a listener with SCRAM authentication");
  expect(await browser.get("/api/overview")).toEqual({ status: 503, body: { error: problem } });
});

test("deleting a user ends the user's session, even if the user is created again with the same password", async () => {
  const running = await start({ configs: SECURE });
  const [bob, admin] = [running.browser(), running.browser()];
  await Promise.all([bob.open(), admin.open()]);
  await Promise.all([bob.send("POST", "/api/session", BOB), admin.send("POST", "/api/session", ADMIN)]);
  expect((await bob.get("/api/topics")).status).toBe(200);

  const client = running.client({ sasl: scram(ADMIN) });
  const salt = Buffer.from("salt");
  const saltedPassword = pbkdf2Sync(BOB.password, salt, 4096, 32, "sha256");
  const user = { name: "bob", mechanism: 1 };
  for (const change of [{ deletions: [user] }, { upsertions: [{ ...user, iterations: 4096, salt, saltedPassword }] }]) {
    expect((await client.request("any", alterUserScramCredentials, change)).results).toMatchObject([{ errorCode: 0 }]);
  }
  expect((await bob.get("/api/topics")).status).toBe(401);
  expect((await bob.open()).principal).toBeNull();
  expect((await admin.get("/api/topics")).status).toBe(200);
  expect((await bob.send("POST", "/api/session", BOB)).status).toBe(200);
});

test("removing a PLAIN user from a running node closes the user's connections", async () => {
  const running = await start({ configs: { ...SECURE, "node.id": "1" } });
  const carol = running.client({ sasl: plain({ username: "carol", password: "carol-secret" }) });
  await carol.request("any", metadata, { topics: [] });
  const name = "listener.name.clients.plain.sasl.jaas.config";
  const value = 'org.apache.kafka.common.security.plain.PlainLoginModule required user_dave="dave-secret";';
  const resources = [{ resourceType: 4, resourceName: "1", configs: [{ name, configOperation: 0, value }] }];
  const { responses } = await running
    .client({ sasl: scram(ADMIN) })
    .request("any", incrementalAlterConfigs, { resources });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
  await expect(carol.request("any", metadata, { topics: [] })).rejects.toThrow();
});
