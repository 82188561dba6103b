/** @module-tag long */

import { request } from "node:http";
import { addAcls, addTopics, Cluster, resetOffsets } from "@chronik/client";
import { expect, onTestFinished, test } from "vitest";
import { Browser } from "./browser.ts";
import { TestConsole } from "./running-console.ts";
import { configOf, serveConsole } from "./serve-console.ts";

const TOKEN = "the-token-of-this-test";
const SECURE = {
  listeners: "SASL_PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
  "sasl.enabled.mechanisms": "SCRAM-SHA-256",
  "chronik.bootstrap.users": "SCRAM-SHA-256=[name=admin,password=admin-secret]",
  "super.users": "User:admin",
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "chronik.admin.token": TOKEN,
};
const RECORD = { key: null, value: "tea" };
const ACTIONS = [
  ["POST", "/api/topics"],
  ["PATCH", "/api/topics/orders/configs"],
  ["DELETE", "/api/topics/orders/records"],
  ["DELETE", "/api/topics/orders"],
  ["PATCH", "/api/groups/billing/offsets"],
  ["DELETE", "/api/groups/billing"],
  ["POST", "/api/users"],
  ["DELETE", "/api/users"],
  ["POST", "/api/acls"],
  ["DELETE", "/api/acls"],
  ["DELETE", "/api/reassignments"],
  ["PUT", "/api/a-future-route"],
] as const;

let node: TestConsole;

async function open(configs: Readonly<Record<string, string>> = {}): Promise<Browser> {
  node = await TestConsole.start({ configs });
  onTestFinished(() => node.close());
  const browser = node.browser();
  if ("chronik.admin.token" in configs) await browser.send("POST", "/api/token", { token: TOKEN });
  await browser.open();
  return browser;
}

function failure(status: number, text: string) {
  return { status, body: { error: expect.stringContaining(text) } };
}

async function expectNoActions(browser: Browser, reason: string): Promise<void> {
  for (const [method, path] of ACTIONS) {
    expect(await browser.send(method, path, {}), `${method} ${path}`).toMatchObject(failure(403, reason));
  }
}

test("a read-only console rejects every change, including producing", async () => {
  const browser = await open({ "chronik.console.mode": "read-only" });
  await expectNoActions(browser, "read-only");
  expect(await browser.send("POST", "/api/topics/orders/records", RECORD)).toMatchObject(failure(403, "read-only"));
  expect((await browser.get("/api/topics")).status).toBe(200);
});

test("an anonymous viewer can only produce if the admin port has a token", async () => {
  const browser = await open({ "chronik.admin.token": TOKEN });
  await addTopics(node.client(), [{ name: "orders", configs: [] }]);
  await expectNoActions(browser, "chronik.console.mode=read-write");
  expect((await browser.send("POST", "/api/topics/orders/records", RECORD)).status).toBe(200);
});

test("an anonymous viewer has no actions if the admin port is configured for other machines", async () => {
  const config = configOf({ "chronik.admin.host": "0.0.0.0" });
  const served = await serveConsole({ config, ports: {}, broker: () => undefined });
  onTestFinished(() => served.close());
  const browser = new Browser(served.url);
  expect((await browser.open()).writeLimit).toMatchObject({ reason: expect.stringContaining("do not sign in") });
});

test("every action requires the CSRF token, the console's own origin and its own host name", async () => {
  const browser = await open();
  const { csrfToken } = await browser.open();
  const statusOf = (method: string, path: string, headers: Record<string, string>) =>
    new Promise((resolve, reject) => {
      const options = { method, headers: { cookie: browser.cookie, "x-chronik-console": csrfToken, ...headers } };
      request(node.url + path, options, (response) => resolve(response.resume().statusCode))
        .on("error", reject)
        .end();
    });
  const forgeries = [
    { "x-chronik-console": "" },
    { origin: "http://pages.example" },
    { "sec-fetch-site": "cross-site" },
    { host: "pages.example" },
  ];
  for (const [method, path] of ACTIONS) {
    for (const headers of forgeries) expect(await statusOf(method, path, headers), `${method} ${path}`).toBe(403);
  }
  expect(await statusOf("POST", "/api/topics", {})).toBe(400);
});

test("explains invalid, repeated and outdated actions", async () => {
  const browser = await open({ "chronik.admin.token": TOKEN, "chronik.console.mode": "read-write" });
  const create = (topic: object) => browser.send("POST", "/api/topics", topic);
  expect(await create({ name: "a b" })).toMatchObject(failure(400, "INVALID_TOPIC"));
  expect(await create({ name: "orders", partitions: 2 ** 31 })).toMatchObject(failure(400, "partitions is invalid"));
  const compacted = { name: "orders", configs: [{ name: "cleanup.policy", value: "compact" }] };
  expect(await create(compacted)).toEqual({ status: 200, body: {} });
  expect(await create(compacted)).toMatchObject(failure(409, "TOPIC_ALREADY_EXISTS"));
  expect(await browser.send("DELETE", "/api/topics/orders/records")).toMatchObject(failure(409, "cleanup.policy"));
  const changes = [{ name: "retention.ms", value: "soon" }];
  expect(await browser.send("PATCH", "/api/topics/orders/configs", { changes })).toMatchObject(failure(400, "soon"));
  expect(await browser.send("DELETE", "/api/topics/gone")).toMatchObject(failure(409, "does not exist"));

  const offsets = [{ topic: "orders", partition: 0, offset: "0" }];
  const reset = () => browser.send("PATCH", "/api/groups/billing/offsets", { offsets });
  expect(await reset()).toMatchObject(failure(409, "does not exist"));
  expect(await browser.get("/api/groups/billing/reset-preview?to=soon")).toMatchObject(failure(400, "an offset"));
  const preview = (query: string) => browser.get(`/api/groups/billing/reset-preview?topic=orders&${query}`);
  expect(await preview("to=start")).toMatchObject(failure(409, "group billing does not exist"));
  expect(await preview("to=start&to=end")).toMatchObject(failure(400, "more than once"));
  expect(await preview("to=2026-01-31T12:00")).toMatchObject(failure(400, "no zone"));
  expect(await preview("to=1")).toMatchObject(failure(409, "past the end of orders-0"));
  const commit = (...offsets: object[]) => browser.send("PATCH", "/api/groups/billing/offsets", { offsets });
  expect(await commit({ ...offsets[0], offset: "1" })).toMatchObject(failure(409, "outside orders-0"));
  expect(await commit({ ...offsets[0], partition: 7 })).toMatchObject(failure(409, "no partition 7"));
  expect(await commit(...offsets, ...offsets)).toMatchObject(failure(409, "more than once"));
  expect((await browser.get("/api/acls")).body.acls).toBeNull();
});

test("neither empties nor deletes a topic that was created again after the viewer saw it", async () => {
  const browser = await open();
  const create = async () => {
    await browser.send("POST", "/api/topics", { name: "orders" });
    return encodeURIComponent((await browser.get("/api/topics/orders")).body.topicId);
  };
  const seen = await create();
  expect((await browser.send("DELETE", `/api/topics/orders?topicId=${seen}`)).status).toBe(200);
  await create();
  for (const path of ["orders", "orders/records"]) {
    expect(await browser.send("DELETE", `/api/topics/${path}?topicId=${seen}`)).toMatchObject(
      failure(409, "created again"),
    );
  }
  const changes = [{ name: "retention.ms", value: "1" }];
  const configured = await browser.send("PATCH", `/api/topics/orders/configs?topicId=${seen}`, { changes });
  expect(configured).toMatchObject(failure(409, "created again"));
});

test("rejects what may be meant to limit a deletion or a reset", async () => {
  const browser = await open();
  await browser.send("POST", "/api/topics", { name: "orders" });
  for (const path of ["/api/topics/orders", "/api/topics/orders/records", "/api/groups/billing"]) {
    expect(await browser.send("DELETE", `${path}?partition=0`)).toMatchObject(failure(400, "no parameter"));
    expect(await browser.send("DELETE", path, { partition: 0 })).toMatchObject(failure(400, "no body"));
  }
  expect(await browser.get("/api/groups/g/reset-preview?to=end&partition=0")).toMatchObject(
    failure(400, "no parameter"),
  );
});

test("creates a user only once if two requests overlap", async () => {
  const browser = await open();
  const results = await Promise.all(
    ["a", "b"].map((password) => browser.send("POST", "/api/users", { user: "ada", password })),
  );
  expect(results.map(({ status }) => status).sort()).toEqual([200, 409]);
});

test("previews the effect of a reset, and rejects it if the group's offset has changed since the preview", async () => {
  const browser = await open();
  await browser.send("POST", "/api/topics", { name: "orders" });
  await browser.send("POST", "/api/topics/orders/records", { key: null, value: "1" });
  const position = { topic: "orders", partition: 0 };
  const client = new Cluster([{ host: "127.0.0.1", port: node.port }]);
  onTestFinished(() => client.close());
  await resetOffsets(client, "billing", [{ ...position, offset: 0 }], "consumer");
  const reset = (committed: string | null) =>
    browser.send("PATCH", "/api/groups/billing/offsets", { offsets: [{ ...position, committed, offset: "1" }] });
  const effect = async (query: string) => (await browser.get(`/api/groups/billing/reset-preview?${query}`)).body.effect;
  await browser.send("POST", "/api/topics", { name: "unread" });
  await browser.send("POST", "/api/topics/unread/records", { key: null, value: "1" });
  expect(await effect("to=end&topic=orders&topic=unread")).toEqual({ repeated: 0, skipped: 2 });
  await browser.send("DELETE", "/api/topics/orders/records");
  expect(await effect("to=start")).toEqual({ repeated: 0, skipped: 0 });
  for (const stale of ["1", null]) expect(await reset(stale)).toMatchObject(failure(409, "has changed"));
  expect((await reset("0")).status).toBe(200);
});

test("rejects a reset if the topic was created again after the preview", async () => {
  const browser = await open();
  await browser.send("POST", "/api/topics", { name: "orders" });
  await browser.send("POST", "/api/topics", { name: "payments" });
  const client = new Cluster([{ host: "127.0.0.1", port: node.port }]);
  onTestFinished(() => client.close());
  await resetOffsets(client, "billing", [{ topic: "payments", partition: 0, offset: 0 }], "consumer");
  const preview = async () => (await browser.get("/api/groups/billing/reset-preview?to=end&topic=orders")).body.offsets;
  const reset = (offsets: object[]) => browser.send("PATCH", "/api/groups/billing/offsets", { offsets });
  const outdated = await preview();
  await browser.send("DELETE", "/api/topics/orders");
  await browser.send("POST", "/api/topics", { name: "orders" });
  expect(await reset(outdated)).toMatchObject(failure(409, "created again"));
  expect((await reset(await preview())).status).toBe(200);
});

test.each([
  ...["user:bob", "User: bob", "User:bo*"].map((principal): [object, string] => [{ principal }, "compared exactly"]),
  ...["secret ", "a,b", "*.pii"].map((resourceName): [object, string] => [{ resourceName }, "no topic can"]),
  [{ resourceType: "GROUP", resourceName: "billing*" }, "would not be a wildcard"],
  [{ host: "db.example" }, "names are not resolved"],
  [{ resourceName: "orders*" }, "would not be a wildcard"],
])("rejects an ACL with %j, which would match nothing", async (fields, message) => {
  const browser = await open();
  const acl = {
    principal: "User:bob",
    permission: "DENY",
    operation: "READ",
    resourceType: "TOPIC",
    patternType: "LITERAL",
  };
  const acls = [{ ...acl, resourceName: "orders", host: "*", ...fields }];
  expect(await browser.send("POST", "/api/acls?strict=true", { acls })).toMatchObject(failure(400, message));
  // A legal name reaches the broker, which has no authorizer here.
  const isLegal = "principal" in fields || "resourceType" in fields;
  expect((await browser.send("POST", "/api/acls", { acls })).status).toBe(isLegal ? 409 : 400);
});

test("a remote user has no actions while a host-specific ACL applies", async () => {
  const browser = await open(SECURE);
  expect(await browser.send("POST", "/api/topics", { name: "orders" })).toMatchObject({ status: 401 });
  await browser.send("POST", "/api/session", {
    mechanism: "SCRAM-SHA-256",
    username: "admin",
    password: "admin-secret",
  });
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the placeholder is the input under test
  const template = { user: "carol", password: "${ADMIN_PASSWORD}" };
  expect(await browser.send("POST", "/api/users", template)).toMatchObject(failure(409, "unresolved placeholder"));
  const replacement = { user: "admin", password: "another" };
  expect(await browser.send("POST", "/api/users", replacement)).toMatchObject(failure(409, "already exists"));
  expect(await browser.send("DELETE", "/api/users", { user: "admin" })).toMatchObject(failure(409, "signed in as"));

  const acl = { permission: "ALLOW", operation: "ALL", resourceType: "TOPIC", patternType: "LITERAL" };
  const allow = { ...acl, principal: "User:bob", resourceName: "pay", host: "*" };
  for (const mistake of [{ resourceName: "pay*" }, { resourceName: "pay,salaries" }, { host: "app.example" }]) {
    expect((await browser.send("POST", "/api/acls", { acls: [allow, { ...allow, ...mistake }] })).status).toBe(400);
  }
  const withInvalidDeny = { acls: [allow, { ...allow, permission: "DENY", principal: "bob" }] };
  expect(await browser.send("POST", "/api/acls", withInvalidDeny)).toMatchObject(failure(400, "invalid principal"));
  expect((await browser.get("/api/acls")).body.acls).not.toContainEqual(allow);
  for (const principal of ["User:bob", "User:*"]) {
    const acls = [{ ...acl, principal, resourceName: "*", host: "127.0.0.1" }];
    expect((await browser.send("POST", "/api/acls", { acls })).status).toBe(200);
  }
  await expectNoActions(browser, "host-specific ACLs");
  expect((await browser.open()).writeLimit).toMatchObject({ allowsProducing: true });
});

test("a proxy on the node's machine cannot read through a console without a token", async () => {
  const browser = await open();
  for (const path of ["/", "/api/session", "/api/topics", "/api/timeline"]) {
    expect((await browser.get(path, { "x-forwarded-for": "192.0.2.1" })).status, path).toBe(403);
  }
  expect((await browser.get("/readyz", { "x-forwarded-for": "192.0.2.1" })).status).toBe(200);
});

test("a remote viewer does not gain what an ACL allows to the node's address, in any mode", async () => {
  const browser = await open({
    "chronik.admin.token": TOKEN,
    "chronik.console.mode": "read-write",
    "authorizer.class.name": SECURE["authorizer.class.name"],
    "allow.everyone.if.no.acl.found": "true",
  });
  await browser.send("POST", "/api/topics", { name: "orders" });
  expect((await browser.get("/api/topics/orders/records")).status).toBe(200);
  const acl = { principal: "User:ANONYMOUS", permission: "ALLOW", operation: "ALL", host: "127.0.0.1" } as const;
  await addAcls(node.client(), [{ ...acl, resourceType: "TOPIC", patternType: "LITERAL", resourceName: "orders" }]);
  const rejection = failure(403, "cannot apply the host-specific ACLs of User:ANONYMOUS");
  expect(await browser.get("/api/topics/orders/records")).toMatchObject(rejection);
  expect(await browser.send("POST", "/api/topics/orders/records", RECORD)).toMatchObject(rejection);
  await expectNoActions(browser, "host-specific ACLs");
});
