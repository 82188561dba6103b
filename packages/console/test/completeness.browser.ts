/** What the pages of records and jobs show is complete, or says what it omits. Runs against a real node. */
import { readFile } from "node:fs/promises";
import { addTopics, type Cluster, changeConfigs, RecordSender } from "@chronik/client";
import {
  addPartitionsToTxn,
  encodeBatch,
  endTxn,
  findCoordinator,
  initProducerId,
  produce,
  type RecordInput,
} from "@chronik/kafka-protocol";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { inspect } from "./inspect.ts";
import { startLossyProxy } from "./lossy-proxy.ts";
import { SecuredNode } from "./secured-node.ts";
import { button, visitAs } from "./sign-in.ts";
import { TIMEOUT_MS } from "./visit.ts";

const LONG = `${"x".repeat(5000)}end`;
const BINARY = Buffer.from([0, 255, 99]);
/** 120 headers. */
const HEADERS = [
  { key: "long", value: Buffer.from(LONG) },
  { key: "binary", value: BINARY },
  ...Array.from({ length: 118 }, (_, at) => ({ key: `hop-${at}`, value: Buffer.from("a") })),
];

let browser: Browser;
let node: SecuredNode;
let root: Cluster;

beforeAll(async () => {
  node = await SecuredNode.create();
  await node.start("--override", "transaction.state.log.num.partitions=1");
  browser = await openBrowser();
  root = node.client("root");
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
});

test("keeps the records that arrived when following stops, and lists each once when it starts again", async () => {
  await createTopic("stopped");
  await append("stopped", many(3));
  const page = await visit("#/topics/stopped?live=1");
  await page.getByText("Following new records.").waitFor();
  await append("stopped", many(4));
  await page.getByRole("link", { name: "0:6" }).waitFor();
  await button(page, "Follow").click();
  await page.getByText("Stopped following. Newer records are not shown.").waitFor();
  expect(await rowsOf(page)).toEqual(positions(6, 0));
  await append("stopped", many(1));
  await button(page, "Follow").click();
  await expect.poll(() => rowsOf(page)).toEqual(positions(7, 0));
});

test("marks the records that following skips, once despite a reconnection, and leads to them", async () => {
  await createTopic("burst");
  await append("burst", many(3));
  const proxy = await startLossyProxy(node.url);
  const page = await visitAs(browser, "root", `${proxy.url}#/topics/burst?live=1`);
  await page.getByText("Following new records.").waitFor();
  await append("burst", many(1300));
  const expected = [...positions(1302, 1253), "1,250 records skipped", ...positions(2, 0)];
  await expect.poll(() => rowsOf(page)).toEqual(expected);
  proxy.disconnect();
  await append("burst", many(1));
  await expect.poll(() => rowsOf(page)).toEqual(["0:1303", ...expected]);

  await page.getByRole("link", { name: "0:1253" }).focus();
  await page.keyboard.press("ArrowDown");
  expect(await page.evaluate(() => document.activeElement?.textContent)).toBe("0:2");
  await inspect(page, "follow-gap");
  await page.getByRole("link", { name: "1,250 records skipped" }).click();
  await page.getByRole("link", { name: "0:3", exact: true }).waitFor();
});

test("resumes following after a node that is starting responds with 503, and ends if it is rejected", async () => {
  await createTopic("resumed");
  const proxy = await startLossyProxy(node.url);
  const page = await visitAs(browser, "root", `${proxy.url}#/topics/resumed?live=1`);
  await page.getByText("Following new records.").waitFor();
  await append("resumed", many(1));
  await page.getByRole("link", { name: "0:0" }).waitFor();
  const starting = { status: 503, json: { error: "The node is starting." } };
  await page.route(/\/follow\?/, (route) => route.fulfill(starting), { times: 3 });
  proxy.disconnect();
  await append("resumed", many(2));
  await expect.poll(() => rowsOf(page)).toEqual(positions(2, 0));
  await page.getByText("Following new records.").waitFor();

  await page.route(/\/follow\?/, (route) => route.fulfill({ status: 403, json: { error: "Read is denied." } }));
  proxy.disconnect();
  await page.getByText("Read is denied.").waitFor();
});

test("marks the place at which following jumps to the end of a backlog", async () => {
  await createTopic("backlog");
  const page = await visit("#/topics/backlog");
  await page.getByText("No records yet").waitFor();
  // The stream starts once the backlog exists, and its first fetch returns only the first batch.
  const hasBacklog = Promise.withResolvers<void>();
  await page.route(/follow\?/, (route) => hasBacklog.promise.then(() => route.continue()));
  await Promise.all([page.waitForRequest(/follow\?/), page.goto(`${page.url()}?live=1`)]);
  await append("backlog", [record({ value: Buffer.alloc(1_000_000, "a") }), record()]);
  await append("backlog", many(20_000));
  hasBacklog.resolve();
  await expect.poll(() => rowsOf(page)).toEqual([...positions(20_001, 19_952), "19,950 records skipped", "0:1", "0:0"]);
});

test("shows long, binary and many headers of a record, and a colored log line as inert text", async () => {
  await createTopic("traces");
  await append("traces", [record({ value: Buffer.from("\x1b[31m<b>ERROR</b>\x1b[0m disk full"), headers: HEADERS })]);
  const page = await visit("#/topics/traces?record=0:0");
  await page.getByRole("cell", { name: "␛[31m<b>ERROR</b>␛[0m disk full" }).waitFor();
  expect(await page.locator("main b").count()).toBe(0);
  await inspect(page, "headers");
  await expectAllHeaders(page.getByRole("complementary"));
});

test("shows all headers of a job, and the waiting job after it is sent back from its details", async () => {
  await createTopic("emails");
  await createTopic("dlq.emails", [{ name: "errors.deadletterqueue.group.enable", value: "true" }]);
  await changeConfigs(root, { type: "group", name: "emails" }, [
    { name: "share.auto.offset.reset", value: "earliest" },
    { name: "errors.deadletterqueue.topic.name", value: "dlq.emails" },
  ]);
  const origin = { "chronik-original-id": "order-7", "__dlq.errors.topic": "emails", "__dlq.errors.group": "emails" };
  const headers = [...HEADERS, ...Object.entries(origin).map(([key, text]) => ({ key, value: Buffer.from(text) }))];
  await new RecordSender(root, "dlq.emails", "none").send({ key: null, value: Buffer.from("hello"), headers });
  const page = await visit("#/queues/emails/emails?state=dead");
  await page.getByRole("link", { name: "order-7" }).click();
  const details = page.getByRole("complementary");
  await expectAllHeaders(details);
  await button(page, "Send back").click();
  await page.getByRole("dialog").getByRole("button", { name: "Send back" }).click();
  await details.getByText("waiting", { exact: true }).waitFor();
  await details.getByRole("heading", { name: "Job order-7" }).waitFor();
  await inspect(page, "sent-back");
});

test("explains a search that finds nothing because of an abort or of white space", async () => {
  await createTopic("ledger");
  await append("ledger", [record({ key: Buffer.from("ada ") })]);
  await transact("ledger", [record({ key: Buffer.from("bob") })], false);
  const page = await visit("#/topics/ledger?key=ada");
  await page.getByText("A record differs from the search only by white space.").waitFor();
  await inspect(page, "white-space-hint");
  await page.getByRole("link", { name: "Open partition 0, offset 0" }).click();
  await page.getByRole("complementary").getByText("ada␣").waitFor();

  await page.goto(`${node.url}#/topics/ledger?search=bob`);
  await page.getByRole("link", { name: "Show aborted records" }).click();
  await page.getByRole("link", { name: "0:1" }).waitFor();

  await page.goto(`${node.url}#/topics/ledger?key=eve`);
  await page.getByText("0 records found").waitFor();
  expect(await page.locator(".hints p").count()).toBe(0);
});

test("warns of the time order for a newer record further down, but not for a marker or an aborted record", async () => {
  await createTopic("backfill");
  const at = (timestamp: number) => record({ timestamp });
  await transact("backfill", [at(1000)], true);
  await transact("backfill", [at(9000)], false);
  await append(
    "backfill",
    many(150).map((_, index) => at(2000 + index)),
  );
  const page = await visit("#/topics/backfill");
  // On a busy machine, the node may run out of time for the check.
  const reloadStatus = async () => {
    await page.reload();
    await button(page, "More").waitFor();
    return page.locator(".records-status").textContent();
  };
  await expect.poll(reloadStatus).toBe("");
  await page.getByLabel("Show aborted records").click();
  await expect.poll(reloadStatus).toContain("Not in time order: partition 0");
});

async function expectAllHeaders(panel: Locator): Promise<void> {
  const header = (name: string) =>
    panel.locator(".headers > div", { has: panel.page().getByText(name, { exact: true }) });
  await header("long").getByText("Showing the beginning of 5").waitFor();
  await header("long").getByRole("button", { name: "Show all" }).click();
  await header("long").getByText(LONG).waitFor();
  await header("binary").getByText("00 ff 63").waitFor();
  const [download] = await Promise.all([
    panel.page().waitForEvent("download"),
    header("binary").getByRole("link", { name: "Download" }).click(),
  ]);
  expect(await readFile(await download.path())).toEqual(BINARY);
  await panel.getByText(/Showing 100 of 12\d headers/).waitFor();
  await panel.getByRole("button", { name: "Show more" }).click();
  await header("hop-117").waitFor();
  expect(await panel.getByText(/^hop-/).count()).toBe(118);
}

function visit(address: string): Promise<Page> {
  return visitAs(browser, "root", node.url + address);
}

/** Returns the position of each record, or the text of a gap. */
function rowsOf(page: Page): Promise<string[]> {
  return page.locator("table.records tbody a").allTextContents();
}

function positions(newest: number, oldest: number): string[] {
  return Array.from({ length: newest - oldest + 1 }, (_, at) => `0:${newest - at}`);
}

function record(changes: Partial<RecordInput> = {}): RecordInput {
  return { timestamp: Date.now(), key: null, value: Buffer.from("tea"), ...changes };
}

function many(length: number): RecordInput[] {
  return Array.from({ length }, () => record());
}

async function createTopic(name: string, configs: { name: string; value: string }[] = []): Promise<void> {
  await addTopics(root, [{ name, partitions: 1, replicationFactor: 1, configs }]);
}

interface Transaction {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** Writes one batch. */
async function append(name: string, records: RecordInput[], transaction?: Transaction): Promise<void> {
  const batch = encodeBatch({ records, ...(transaction && { ...transaction, transactional: true, baseSequence: 0 }) });
  const topicData = [{ name, partitionData: [{ index: 0, records: batch }] }];
  const request = { transactionalId: transaction?.transactionalId ?? null, acks: -1, timeoutMs: TIMEOUT_MS, topicData };
  const send = () => root.request("any", produce, request, { versionMax: 11 });
  await untilAccepted(async () => (await send()).responses[0]!.partitionResponses[0]!);
}

async function transact(topic: string, records: RecordInput[], committed: boolean): Promise<void> {
  const transactionalId = `${topic}-${committed}`;
  const old = { versionMax: 3 };
  await untilAccepted(() => root.request("any", findCoordinator, { key: transactionalId, keyType: 1 }, old));
  const init = { transactionalId, transactionTimeoutMs: TIMEOUT_MS };
  const { producerId, producerEpoch } = await untilAccepted(() => root.request("any", initProducerId, init, old));
  const partitions = {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: producerId,
    v3AndBelowProducerEpoch: producerEpoch,
    v3AndBelowTopics: [{ name: topic, partitions: [0] }],
  };
  await root.request("any", addPartitionsToTxn, partitions, old);
  const transaction = { transactionalId, producerId, producerEpoch };
  await append(topic, records, transaction);
  await untilAccepted(() => root.request("any", endTxn, { ...transaction, committed }, old));
  // The id is free again once the marker is written.
  await untilAccepted(() => root.request("any", initProducerId, init, old));
}

/** Repeats a request while a new topic or coordinator is not ready. */
async function untilAccepted<Reply extends { errorCode: number }>(send: () => Promise<Reply>): Promise<Reply> {
  let reply!: Reply;
  await expect
    .poll(async () => {
      reply = await send();
      return reply.errorCode;
    })
    .toBe(0);
  return reply;
}
