/** The console of a real node that mirrors another one. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  addAcls,
  addTopics,
  type Cluster,
  promoteMirror,
  removeTopics,
  startMirror,
  upsertUser,
} from "@chronik/client";
import { encodeBatch, produce } from "@chronik/kafka-protocol";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Mirror } from "../src/api.ts";
import { openBrowser } from "./browser.ts";
import { inspect } from "./inspect.ts";
import { passwordOf, SecuredNode } from "./secured-node.ts";
import { button, visitAs } from "./sign-in.ts";
import { heading, TIMEOUT_MS } from "./visit.ts";

const DURATION = expect.stringMatching(/^[\d.]+ m?s$/);

const directory = mkdtempSync(join(tmpdir(), "console-mirror-"));
let browser: Browser;
let source: SecuredNode;
let node: SecuredNode;
let atSource: Cluster;
let root: Cluster;

beforeAll(async () => {
  source = await SecuredNode.create();
  await source.start();
  const file = join(directory, "source.properties");
  const login = `org.apache.kafka.common.security.scram.ScramLoginModule required username="root" password="${passwordOf("root")}";`;
  writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=${login}\n`);
  const settings = [`bootstrap.servers=${source.clientAddress}`, `command.config=${file}`];
  node = await SecuredNode.create("standby");
  await node.start(...settings.flatMap((setting) => ["--override", `chronik.mirror.${setting}`]));
  browser = await openBrowser();
  [atSource, root] = [source.client("root"), node.client("root")];
  await addTopics(
    atSource,
    ["audit", "clicks", "orders"].map((name) => ({ name, partitions: 2, configs: [] })),
  );
  await addTopics(root, [{ name: "local", configs: [] }]);
  await write("orders");
  await upsertUser(root, "eve", { password: passwordOf("eve") });
  const entry = { principal: "User:eve", permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  await addAcls(root, [{ ...entry, resourceType: "TOPIC", resourceName: "*", operation: "READ" }]);
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
  await source?.close();
  rmSync(directory, { recursive: true });
});

test("shows nothing without a mirror, and then follows a mirror through its states", async () => {
  const page = await visit("root", "#/");
  await heading(page, "Nodes").waitFor();
  expect(await heading(page, /Mirror/).count()).toBe(0);
  await page.goto(`${node.url}#/cluster/mirror`);
  await page.getByText("This cluster has no mirror").waitFor();

  expect(await startMirror(root, { skippedParts: ["acls"] })).toMatchObject({ isStarted: true });
  await page.getByRole("link", { name: "Cluster", exact: true }).click();
  const section = page.getByRole("region", { name: "Mirror" });
  await section.getByText("3 topics following").waitFor();
  await expect.poll(() => section.getByRole("definition").allTextContents()).toEqual([DURATION, DURATION]);
  await section.getByText("This cluster follows cluster test.").waitFor();
  await inspect(page, "mirror-overview");

  await expect.poll(async () => (await promoteMirror(root, { topics: ["clicks"] })).waitsFor).toEqual([]);
  await write("clicks");
  await removeTopics(atSource, ["audit"]);
  await section.getByRole("link", { name: "Details" }).click();
  await expect
    .poll(() => page.getByRole("row").allInnerTexts())
    .toEqual([
      expect.stringContaining("Topic"),
      expect.stringMatching(/^clicks.*missing here.*late writes/s),
      expect.stringMatching(/^audit.*source.*stopped/s),
      expect.stringMatching(/^orders\s+following\s+[\d.]+ m?s\s+0$/),
    ]);
  await inspect(page, "mirror");
  await page.getByLabel("Search topics").fill("ORD");
  await expect.poll(() => page.getByRole("row").count()).toBe(2);
});

test("marks a mirror topic as read-only, and offers only the actions that it accepts", async () => {
  const page = await visit("root", "#/topics");
  await expect.poll(() => readOnlyTopics(page)).toEqual(["audit", "orders"]);
  await inspect(page, "mirror-topics");
  await page.getByRole("link", { name: "orders" }).click();
  await page.getByText("hello").waitFor();
  await page.getByText("This topic is a mirror").waitFor();
  expect(await offeredActions(page)).toEqual(["Configure", "Delete"]);
  await inspect(page, "mirror-topic");
  await button(page, "Configure").click();
  const settings = await page.getByRole("dialog").getByRole("option").allTextContents();
  expect(settings).toContain("min.insync.replicas");
  expect(settings).not.toContain("retention.ms");

  const promoted = await visit("root", "#/topics/clicks");
  await expect.poll(() => offeredActions(promoted)).toEqual(["Configure", "Empty", "Delete", "Produce a record"]);
});

test("a user who may not describe the cluster still sees which topics are read-only", async () => {
  const page = await visit("eve", "#/");
  await page.getByRole("region", { name: "Mirror" }).getByText("Describe").waitFor();
  await heading(page, "Nodes").waitFor();
  await inspect(page, "mirror-denied");
  await page.getByRole("link", { name: "Topics", exact: true }).click();
  await expect.poll(() => readOnlyTopics(page)).toEqual(["audit", "orders"]);
});

test("shows the source's texts as text, and pages through many topics", async () => {
  const markup = `<img src=x> ${"long".repeat(60)}`;
  const mirror: Mirror = {
    state: "following",
    sourceClusterId: markup,
    lagMs: null,
    offsetsAgeMs: null,
    counts: [{ state: "failing", count: 5000 }],
    problemCount: 31,
    problems: [markup],
    total: 5000,
    topics: Array.from({ length: 100 }, (_, at) => {
      return { name: `topic-${at}`, state: "failing", reason: markup, lag: { ms: null, offsets: null } };
    }),
  };
  const page = await visit("root", "#/topics");
  await page.route("**/api/mirror?*", (route) => route.fulfill({ json: mirror }));
  await page.goto(`${node.url}#/cluster/mirror`);
  await page.getByText("1–100 of 5,000").waitFor();
  expect(await page.getByText(markup).count()).toBe(102);
  expect(await page.locator("main img").count()).toBe(0);
  expect(await page.getByRole("definition").allTextContents()).toEqual(["unknown", "unknown"]);
  await inspect(page, "mirror-large");
  const request = page.waitForRequest("**/api/mirror?offset=100&limit=100");
  await page.getByRole("link", { name: "Next" }).click();
  await request;
});

function visit(user: string, address: string): Promise<Page> {
  return visitAs(browser, user, node.url + address);
}

function readOnlyTopics(page: Page): Promise<string[]> {
  return page.getByRole("row").filter({ hasText: "read-only" }).getByRole("link").allTextContents();
}

function offeredActions(page: Page): Promise<string[]> {
  return page.getByRole("button", { name: /^(Configure|Empty|Delete|Produce a record)$/ }).allTextContents();
}

async function write(topic: string): Promise<void> {
  const records = encodeBatch({ records: [{ timestamp: Date.now(), key: null, value: Buffer.from("hello") }] });
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  await atSource.request("any", produce, { acks: -1, timeoutMs: TIMEOUT_MS, topicData }, { versionMax: 12 });
}
