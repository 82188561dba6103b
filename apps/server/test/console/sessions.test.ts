/** @module-tag long */

import { once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { addTopics, type Cluster, deleteUser, scram, upsertUser } from "@chronik/client";
import { REQUESTS_MAX, SESSIONS_MAX } from "@chronik/console/server/testing";
import { incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Browser } from "./browser.ts";
import { TestConsole } from "./running-console.ts";

const ADMIN = { mechanism: "SCRAM-SHA-256", username: "admin", password: "admin-secret" } as const;
const BOB = { mechanism: "SCRAM-SHA-256", username: "bob", password: "bob-secret" } as const;
const CAROL = { mechanism: "PLAIN", username: "carol", password: "carol-secret" } as const;
const DAVE = { mechanism: "PLAIN", username: "dave", password: "dave-secret" } as const;
const FOLLOW = "/api/topics/orders/follow";

const jaas = (carol: string | null) =>
  `x.PlainLoginModule required user_dave="dave-secret" ${carol === null ? "" : `user_carol="${carol}"`};`;

let node: TestConsole;
let cluster: Cluster;

beforeAll(async () => {
  node = await TestConsole.start({
    configs: {
      "node.id": "1",
      "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
      listeners: "CLIENTS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
      "sasl.enabled.mechanisms": "SCRAM-SHA-256,PLAIN",
      "plain.sasl.jaas.config": jaas(CAROL.password),
      "chronik.bootstrap.users": "SCRAM-SHA-256=[name=admin,password=admin-secret]",
      "chronik.schema.registry.listener": "127.0.0.1:0",
    },
  });
  cluster = node.client({ sasl: scram(ADMIN) });
  await addTopics(cluster, [{ name: "orders", partitions: 1, configs: [] }]);
});
afterAll(() => node?.close());

async function signIn(credentials: object): Promise<Browser> {
  const browser = node.browser();
  await browser.open();
  expect((await browser.send("POST", "/api/session", credentials)).status).toBe(200);
  return browser;
}

async function setCarol(password: string | null): Promise<void> {
  const configs = [{ name: "listener.name.clients.plain.sasl.jaas.config", configOperation: 0, value: jaas(password) }];
  const resources = [{ resourceType: 4, resourceName: "1", configs }];
  const { responses } = await cluster.request("any", incrementalAlterConfigs, { resources });
  expect(responses).toMatchObject([{ errorCode: 0 }]);
}

async function setBob(password: string | null): Promise<void> {
  if (password === null) await deleteUser(cluster, "bob", [BOB.mechanism]);
  else await upsertUser(cluster, "bob", { password, mechanisms: [BOB.mechanism] });
}

/** Sends the head of a request, and resolves when the node waits for its one-byte body. */
async function beginRequest(method: string, path: string, headers: Record<string, string>) {
  const all = { ...headers, "content-length": "1", expect: "100-continue" };
  const begun = request(node.url + path, { method, headers: all, agent: false }).on("error", () => {});
  onTestFinished(() => void begun.destroy());
  await once(begun, "continue");
  return begun;
}

describe.each([
  { user: CAROL, set: setCarol },
  { user: BOB, set: setBob },
])("a session with $user.mechanism", ({ user, set }) => {
  test.each([
    ["is changed", ["another-secret"]],
    ["is deleted", [null]],
    ["is deleted and created again", [null, user.password]],
    ["is changed and changed back", ["another-secret", user.password]],
  ])("ends on every route when its password %s", async (_, passwords) => {
    await set(user.password);
    const [browser, other] = await Promise.all([signIn(user), signIn(DAVE)]);
    expect((await browser.get("/api/subjects")).status).toBe(200);
    for (const password of passwords) await set(password);
    for (const path of ["/api/subjects", "/api/topics", "/api/timeline", FOLLOW]) {
      expect(await browser.get(path)).toMatchObject({ status: 401, body: { signIn: true } });
    }
    expect((await other.get("/api/subjects")).status).toBe(200);
  });

  test("ends a stream without sending a record that was written after the change", async () => {
    await set(user.password);
    const [browser, admin] = await Promise.all([signIn(user), signIn(ADMIN)]);
    const { status, body } = await browser.fetch(FOLLOW);
    expect(status).toBe(200);
    let received = "";
    const reading = (async () => {
      for await (const chunk of body!) received += Buffer.from(chunk).toString();
    })();
    const ended = expect(reading).rejects.toThrow("terminated");
    await set("another-secret");
    expect((await admin.send("POST", "/api/topics/orders/records", { key: null, value: "later" })).status).toBe(200);
    await ended;
    expect(received).not.toContain("later");
  });

  test("does not serve a request that began before the change", async () => {
    await set(user.password);
    const slow = await beginRequest("GET", "/api/subjects", { cookie: (await signIn(user)).cookie });
    await set("another-secret");
    const [response] = (await once(slow.end("x"), "response")) as [IncomingMessage];
    expect(response.statusCode).toBe(401);
  });
});

test("credentials that expire cannot start a session", async () => {
  const browser = node.browser();
  await browser.open();
  for (const given of [
    { ...ADMIN, tokenauth: true },
    { ...ADMIN, mechanism: "OAUTHBEARER" },
  ]) {
    expect((await browser.send("POST", "/api/session", given)).status).toBe(400);
  }
});

test("a user who authenticates repeatedly replaces only that user's sessions", async () => {
  const [admin, first] = [await signIn(ADMIN), await signIn(DAVE)];
  for (let count = 0; count < SESSIONS_MAX; count++) await signIn(DAVE);
  expect((await first.get("/api/topics")).status).toBe(401);
  expect((await admin.get("/api/topics")).status).toBe(200);
  await signIn(ADMIN);
});

test("a user who holds all request slots does not block other users", async () => {
  const dave = await signIn(DAVE);
  for (let count = 0; count < REQUESTS_MAX; count++) await beginRequest("GET", "/api/topics", { cookie: dave.cookie });
  expect((await dave.get("/api/topics")).status).toBe(503);
  expect((await (await signIn(ADMIN)).get("/api/topics")).status).toBe(200);
});

test("unfinished and failing authentications do not block other users", async () => {
  const browser = node.browser();
  const headers = { "x-chronik-console": (await browser.open()).csrfToken, cookie: browser.cookie };
  const stalled = await Promise.all(
    Array.from({ length: REQUESTS_MAX }, () => beginRequest("POST", "/api/session", headers)),
  );
  await signIn(ADMIN);
  for (const each of stalled) each.destroy();
  const failing = Array.from({ length: REQUESTS_MAX }, () =>
    browser.send("POST", "/api/session", { ...DAVE, password: "outdated" }),
  );
  await signIn(ADMIN);
  for (const { status } of await Promise.all(failing)) expect(status).toBe(401);
});
