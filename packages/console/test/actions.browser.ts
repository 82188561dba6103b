/** The console's actions against a real node, as a user with the permissions and as one who may only look. */
import {
  type Acl,
  addAcls,
  addTopics,
  type Cluster,
  cancelReassignments,
  changeConfigs,
  commitOffsets,
  type Delivery,
  EARLIEST,
  findGroup,
  findOffsets,
  findPartitions,
  GroupMember,
  isQueuePaused,
  LATEST,
  listAcls,
  listReassignments,
  listUsers,
  MoveThrottle,
  outcomeRecord,
  queueCounts,
  RecordSender,
  readCommitted,
  readConfigs,
  removeAcls,
  resetOffsets,
  ShareConsumer,
  startReassignments,
  upsertUser,
} from "@chronik/client";
import { encodeBatch, produce } from "@chronik/kafka-protocol";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import type { RecordList } from "../src/api.ts";
import { openBrowser } from "./browser.ts";
import { complete, confirm, open, submitOf } from "./dialogs.ts";
import { inspect } from "./inspect.ts";
import { allow, passwordOf, SecuredNode } from "./secured-node.ts";
import { button, signIn, visitAs } from "./sign-in.ts";
import { heading, TIMEOUT_MS } from "./visit.ts";

let browser: Browser;
let node: SecuredNode;
let root: Cluster;

beforeAll(async () => {
  node = await SecuredNode.create();
  await node.start();
  browser = await openBrowser();
  root = node.client("root");
  for (const user of ["ada", "bob", "eve"]) await upsertUser(root, user, { password: passwordOf(user) });
  // Ada has exactly the permissions that the messages and the manual name, and Bob has none of them.
  await addAcls(root, [
    ...allow("ada", "TOPIC", ["CREATE", "ALTER_CONFIGS", "DELETE", "READ", "WRITE"]),
    ...allow("ada", "GROUP", ["READ", "DELETE"]),
    ...allow("ada", "CLUSTER", ["ALTER"]),
    ...allow("bob", "TOPIC", ["READ", "DESCRIBE_CONFIGS"]),
    ...allow("bob", "GROUP", ["DESCRIBE"]),
    ...allow("bob", "CLUSTER", ["DESCRIBE"]),
  ]);
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
});

test("creates a topic", async () => {
  const create = async (page: Page) => {
    const dialog = await open(page, "Create topic");
    await dialog.getByLabel("Name", { exact: true }).fill("orders");
    await dialog.getByLabel("Partitions").fill("3");
    await dialog.getByLabel("Settings").fill("retention.ms=60000");
    return dialog;
  };
  await expectDenied(await create(await visit("bob", "#/topics")), "Create on the topic or on the cluster");
  expect(await topicNames()).not.toContain("orders");

  const page = await visit("ada", "#/topics");
  const dialog = await create(page);
  await inspect(page, "create-topic");
  await dialog.getByLabel("Replication factor").fill("9");
  await confirm(dialog);
  await dialog.getByRole("alert").getByText("INVALID_REPLICATION_FACTOR").waitFor();
  await dialog.getByLabel("Replication factor").fill("");
  await complete(dialog, "Created topic orders.");
  await heading(page, "orders").waitFor();
  await button(page, "Configure").waitFor();
  await inspect(page, "topic");
  expect(await findPartitions(root, "orders")).toHaveLength(3);
  expect(await retentionOf("orders")).toMatchObject({ value: "60000" });
});

test("changes a topic's setting and removes the override", async () => {
  await fill("metrics");
  const change = async (page: Page) => {
    const dialog = await open(page, "Configure");
    await dialog.getByLabel("Value").fill("86400000");
    await dialog.getByText("retention.ms changes from 7 days (604800000) to 24 h (86400000)").waitFor();
    return dialog;
  };
  await expectDenied(await change(await visit("bob", "#/topics/metrics")), "AlterConfigs on the topic");
  expect(await retentionOf("metrics")).toMatchObject({ source: "default" });

  const page = await visit("ada", "#/topics/metrics/settings");
  await complete(await change(page), "Changed retention.ms of topic metrics.");
  await page.getByText("topic override").waitFor();
  expect(await retentionOf("metrics")).toMatchObject({ source: "topic", value: "86400000" });
  const dialog = await open(page, "Configure");
  await dialog.getByLabel("Remove the override").check();
  await inspect(page, "configure-topic");
  await confirm(dialog);
  await expect.poll(() => retentionOf("metrics")).toMatchObject({ source: "default" });
});

test("shows a queue, and sends one dead letter back and then all", async () => {
  await addQueue("emails");
  const rule = headersOf({ "chronik-schedule-id": "digest", "chronik-cron": "0 9 29 2 *" });
  await new RecordSender(root, "emails.scheduled", "none").send({ key: null, value: null, headers: rule });
  const headers = headersOf({
    tenant: "acme",
    "chronik-original-id": "order-1042",
    "chronik-job-name": "welcome",
    "__dlq.errors.topic": "emails",
    "__dlq.errors.group": "emails",
    "__dlq.errors.delivery.count": "5",
    "__dlq.errors.message": "550 <b>mailbox</b> is full",
    "chronik-error-stack": "Error: 550 mailbox is full\n    at sendEmail (file:///app/mail.js:12:9)",
  });
  const sender = new RecordSender(root, "dlq.emails", "none");
  for (const name of ["ada", "bob", "eve"]) {
    await sender.send({ key: null, value: Buffer.from(`{"to":"${name}@example.com"}`), headers });
  }
  const denied = await open(await visit("bob", "#/queues/emails"), "Send all back");
  await expectDenied(denied, "Write on the topic, .+ and on the redrive group");

  const page = await visit("ada", "#/queues");
  await page.getByRole("cell", { name: "3", exact: true }).waitFor();
  await inspect(page, "queues");
  await page.getByRole("link", { name: "emails" }).click();
  await page.getByText("550 <b>mailbox</b> is full").first().waitFor();
  await page.getByText("0 9 29 2 * (UTC)").waitFor();
  for (const name of ["order-1042", "welcome"]) await page.getByRole("cell", { name }).first().waitFor();
  expect(await tabsOf(page)).toEqual(["Waiting 0", "Active 0", "Delayed 0", "Dead 3", "Outcomes"]);
  await inspect(page, "queue");
  await page.getByRole("link", { name: "order-1042" }).nth(1).click();
  await page.getByText("at sendEmail").waitFor();
  await inspect(page, "dead-letter");
  await page.goto(`${node.url}#/queues/emails/emails?search=dead-0-1`);
  await page.getByRole("searchbox").and(page.locator(":not(:placeholder-shown)")).waitFor();
  await page.getByRole("complementary").getByText("bob@example.com").waitFor();
  await complete(await open(page, "Send back"), "Sent 1 dead letter back.");
  await page.getByRole("complementary").getByText("waiting", { exact: true }).waitFor();
  await page.getByRole("link", { name: "Dead 2" }).click();
  await expect
    .poll(() => page.getByRole("cell", { name: /@example/ }).allTextContents())
    .toEqual(['{"to":"ada@example.com"}', '{"to":"eve@example.com"}']);
  await complete(await open(page, "Send all back"), "Sent 2 dead letters back.");
  await page.getByText("This queue has no dead letters.").waitFor();
  expect(await queueCounts(root, "emails", "emails")).toMatchObject({ waiting: 3, dead: 0 });
});

test("pages through delayed jobs, finds one by id, and reschedules, runs and cancels jobs", async () => {
  await addQueue("reminders");
  const sender = new RecordSender(root, "reminders.scheduled", "none");
  const delay = (id: string, hours: number, more: Record<string, string> = {}) => {
    const texts = { "chronik-job-id": id, "chronik-job-name": "remind", "chronik-delay-ms": `${hours * 3_600_000}` };
    const value = Buffer.from(JSON.stringify({ customer: hours, note: "<b>Your trial ends soon</b>" }));
    return sender.send({ key: null, value, headers: headersOf({ ...texts, ...more }) });
  };
  const retry = { "chronik-original-id": "<i>7</i>", "chronik-group": "reminders", "chronik-attempts-made": "2" };
  await delay("retry:1", 1, retry);
  for (let hours = 2; hours <= 60; hours++) await delay(`customer-${hours}`, hours);
  const denied = await open(await visit("bob", "#/queues/reminders"), "Run now job customer-2");
  await expectDenied(denied, "Read and Write on the topic, and Write on its schedule topic");

  const page = await visit("ada", "#/queues/reminders");
  const link = (name: string) => page.getByRole("link", { name, exact: true });
  await page.getByRole("cell", { name: /^retry ?<i>7<\/i>/ }).waitFor();
  await inspect(page, "delayed-jobs");
  for (const [to, first] of [
    ["Next", "customer-26"],
    ["Next", "customer-51"],
    ["Previous", "customer-26"],
    ["First", "<i>7</i>"],
  ] as const) {
    await link(to).click();
    await link(first).waitFor();
  }
  await link("<i>7</i>").click();
  const details = page.getByRole("complementary");
  await details.getByText("<b>Your trial ends soon</b>").waitFor();
  expect(await page.locator("main b, main i").count()).toBe(0);
  await inspect(page, "delayed-job");
  await page.keyboard.press("Escape");
  await complete(await open(page, "Cancel job <i>7</i>"), "Canceled job <i>7</i>.");
  await link("Delayed 59").waitFor();

  await page.getByRole("searchbox").fill("customer-99");
  await details.getByText("No waiting, active, delayed or dead job has this id.").waitFor();
  await page.getByRole("searchbox").fill("customer-42");
  await details.getByText("User:root").waitFor();
  await inspect(page, "found-job");
  const dialog = await open(page, "Reschedule");
  const due = `${new Date().getFullYear() + 2}-03-04T05:06:07`;
  await dialog.getByLabel("Due time").fill(due);
  await inspect(page, "reschedule-job");
  await confirm(dialog);
  await details.getByText(due.replace("T", " ")).waitFor();
  await details.getByText("User:ada").waitFor();
  await complete(await open(page, "Run now"), "Job customer-42 is due now.");
  await details.getByText("The job is waiting").waitFor();
  await link("Waiting 1").click();
  await link("customer-42").waitFor();
  await inspect(page, "waiting-jobs");
  await complete(await open(page, "Remove job customer-42"), "Removed job customer-42.");
  const draining = await open(page, "Drain");
  await draining.getByLabel("Also remove delayed jobs").check();
  await draining.getByLabel("Type the name to confirm").fill("reminders");
  await inspect(page, "drain-queue");
  await complete(draining, "Removed 58 jobs.");
});

test("lists the outcomes of jobs, and finds one by id", async () => {
  await addQueue("reports");
  const page = await visit("bob", "#/queues/reports/reports?state=outcomes");
  await page.getByText("keepOutcome: true").waitFor();
  await inspect(page, "no-outcomes");
  await addTopics(root, [{ name: "reports.outcomes", partitions: 1, replicationFactor: 1, configs: [] }]);
  const { topicId } = (await root.describe(["reports"])).topics[0]!;
  const sender = new RecordSender(root, "reports.outcomes", "none");
  const common = { name: "render", result: null, resultError: null, error: null, stack: null, attemptsMade: 1 };
  for (const outcome of [
    { ...common, id: "report-1", state: "completed", result: Buffer.from('{"title":"<b>May</b>","pages":12}') },
    { ...common, id: "<i>2</i>", state: "failed", error: "no <b>data</b>", stack: "Error\n    at render" },
  ] as const) {
    await sender.send(outcomeRecord("reports", outcome, { runId: outcome.id, topicId, partition: 0, offset: 0 }));
  }
  await page.getByRole("link", { name: "Completed" }).click();
  await page.getByRole("link", { name: "report-1" }).waitFor();
  await page.getByRole("link", { name: "All", exact: true }).click();
  await page.getByText("no <b>data</b>").waitFor();
  await inspect(page, "outcomes");
  await page.getByRole("link", { name: "<i>2</i>" }).click();
  await page.getByText("at render").waitFor();
  expect(await page.locator("main b, main i").count()).toBe(0);
  await inspect(page, "failed-outcome");
  await page.getByRole("searchbox").fill("report-1");
  await page.getByRole("complementary").getByText("<b>May</b>").waitFor();
  await inspect(page, "found-outcome");
});

test("shows why a job is held, and releases it", async () => {
  await addQueue("receipts");
  const acls = allow("eve", "TOPIC", ["WRITE"]);
  await addAcls(root, acls);
  const denial: Acl[] = [{ ...acls[0]!, permission: "DENY", resourceName: "receipts" }];
  onTestFinished(() => removeAcls(root, [...acls, ...denial]));
  const sender = new RecordSender(node.client("eve"), "receipts.scheduled", "none");
  // The author must lose the permission before the job is due. A slow machine tries again with a longer delay.
  for (let delayMs = 1000; ; delayMs *= 2) {
    const dueMs = Date.now() + delayMs;
    const headers = headersOf({ "chronik-job-id": "receipt-7", "chronik-deliver-at": `${dueMs}` });
    await sender.send({ key: null, value: Buffer.from("{}"), headers });
    await addAcls(root, denial);
    if (Date.now() < dueMs) break;
    await removeAcls(root, denial);
  }

  const page = await visit("ada", "#/queues/receipts?state=delayed");
  await page
    .getByRole("cell", { name: /^held ?receipt-7/ })
    .getByRole("link")
    .click();
  await page
    .getByRole("definition")
    .getByText(/User:eve may not/)
    .waitFor();
  await inspect(page, "held-job");
  await complete(await open(page, "Run now"), "Job receipt-7 is due now.");
  await page.getByRole("link", { name: "Delayed 0" }).waitFor();
});

test("discards one dead letter, and then all after the queue's name is typed", async () => {
  await addQueue("exports");
  const sender = new RecordSender(root, "dlq.exports", "none");
  for (const id of ["a", "b", "c"]) {
    const texts = { "chronik-original-id": id, "__dlq.errors.topic": "exports", "__dlq.errors.group": "exports" };
    await sender.send({ key: null, value: Buffer.from("{}"), headers: headersOf(texts) });
  }
  const denied = await open(await visit("bob", "#/queues/exports"), "Discard job b");
  await expectDenied(denied, "DescribeConfigs on the group, .+ and on the redrive group");

  const page = await visit("ada", "#/queues/exports");
  await complete(await open(page, "Discard job b"), "Discarded 1 dead letter.");
  await expect.poll(() => page.getByRole("cell").getByRole("link").allTextContents()).toEqual(["a", "c"]);
  const dialog = await open(page, "Discard all");
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await dialog.getByLabel("Type the name").fill("exports");
  await complete(dialog, "Discarded 2 dead letters.");
  await page.getByText("This queue has no dead letters.").waitFor();
  expect(await queueCounts(root, "exports", "exports")).toMatchObject({ waiting: 0, dead: 0 });
});

test("pauses and resumes a queue, and shows that in the list", async () => {
  await addQueue("reports");
  await addAcls(root, [{ ...allow("ada", "GROUP", ["ALTER_CONFIGS"])[0]!, resourceName: "reports" }]);
  const denied = await open(await visit("bob", "#/queues/reports"), "Pause");
  await expectDenied(denied, "AlterConfigs on the group, and Describe on the topic");

  const page = await visit("ada", "#/queues/reports");
  await complete(await open(page, "Pause"), "Paused queue reports.");
  await page.getByText("Workers start no jobs").waitFor();
  await inspect(page, "paused-queue");
  await page.goto(`${node.url}#/queues`);
  const cell = page.getByRole("cell", { name: "reports paused" });
  await cell.waitFor();
  await inspect(page, "paused-queues");
  await cell.getByRole("link").click();
  await complete(await open(page, "Resume"), "Resumed queue reports.");
  await button(page, "Pause").waitFor();
  expect(await isQueuePaused(root, { topic: "reports", group: "reports" })).toBe(false);
});

test("empties a topic after its name is typed", async () => {
  await fill("clicks");
  const starts = async () => [...(await findOffsets(root, await findPartitions(root, "clicks"), EARLIEST)).values()];
  await expectDenied(await openTyped(await visit("bob", "#/topics/clicks"), "Empty", "clicks"), "Delete on the topic");
  expect(await starts()).toEqual([0, 0]);

  const page = await visit("ada", "#/topics/clicks");
  const dialog = await openTyped(page, "Empty", "clicks");
  await inspect(page, "empty-topic");
  await complete(dialog, "Emptied topic clicks.");
  await page.getByText(/^No records/).waitFor();
  expect(await starts()).toEqual([10, 10]);
});

test("deletes a topic after its name is typed", async () => {
  await fill("drafts");
  const denied = await openTyped(await visit("bob", "#/topics/drafts"), "Delete", "drafts");
  await expectDenied(denied, "Delete on the topic");
  await inspect(denied.page(), "delete-topic-denied");

  const page = await visit("ada", "#/topics/drafts");
  await openTyped(page, "Delete", "drafts");
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  expect(await page.evaluate(() => document.activeElement?.textContent)).toBe("Delete");
  expect(await topicNames()).toContain("drafts");
  await complete(await openTyped(page, "Delete", "drafts"), "Deleted topic drafts.");
  await heading(page, "Topics").waitFor();
  await inspect(page, "topics");
  expect(await topicNames()).not.toContain("drafts");
});

test("warns of a queue's unfinished jobs before it is emptied or deleted, or its group is reset or deleted", async () => {
  await fill("invoices-due");
  await changeConfigs(root, { type: "topic", name: "invoices-due" }, [{ name: "chronik.queue.enable", value: "true" }]);
  const offsets = (await findPartitions(root, "invoices-due")).map((each) => ({ ...each, offset: 4 }));
  await resetOffsets(root, "invoices-due", offsets, "share");
  const warning = "topic invoices-due is a queue: up to 12 unfinished jobs of group invoices-due would be lost";
  for (const [view, action] of [
    ["topics", "Empty"],
    ["topics", "Delete"],
    ["groups", "Delete"],
    ["groups", "Reset offsets"],
  ] as const) {
    const dialog = await open(await visit("ada", `#/${view}/invoices-due`), action);
    if (action === "Reset offsets") await dialog.getByLabel("Reset to").selectOption("end");
    expect(await dialog.getByText(warning).getAttribute("role")).toBe("status");
  }
});

test("previews a reset, and commits the offsets of the preview", async () => {
  await fill("invoices", "billing");
  const committed = async () => (await readCommitted(root, "billing")).map(({ offset }) => offset);
  const denied = await open(await visit("bob", "#/groups/billing"), "Reset offsets");
  await expectDenied(denied, "Read on the group and on its topics");

  const page = await visit("ada", "#/groups/billing");
  const dialog = await open(page, "Reset offsets");
  await dialog.getByText("Consumers will read up to 8 records again.").waitFor();
  await dialog.getByLabel("Reset to").selectOption("An offset");
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await dialog.getByRole("textbox", { name: "Offset" }).fill("5");
  await dialog.getByText("Consumers will skip up to 2 records.").waitFor();
  await dialog.getByRole("textbox", { name: "Offset" }).fill("5000");
  await dialog.getByText("offset 5000 is past the end of invoices-0").waitFor();
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await dialog.getByLabel("Reset to").selectOption("A time");
  await dialog.getByLabel("Local time").fill("2001-02-03T04:05:06");
  await dialog.getByText("the position is the first record at or after 2001-02-0").waitFor();
  await dialog.getByText("Consumers will read up to 8 records again.").waitFor();
  await dialog.getByLabel("Reset to").selectOption("Latest");
  await dialog.getByRole("row", { name: "invoices-1 4 10" }).waitFor();
  await inspect(page, "reset-offsets");
  expect(await committed()).toEqual([4, 4]);
  await append("invoices");
  await complete(dialog, "Reset 2 offsets of group billing.");
  expect(await committed()).toEqual([10, 10]);
});

test("neither resets nor deletes a group until its members have left", async () => {
  await fill("payments", "refunds");
  const member = new GroupMember(node.client("root"), { group: "refunds", topics: ["payments"] });
  await member.join();
  const page = await visit("ada", "#/groups/refunds");
  const dialog = await open(page, "Delete");
  await dialog.getByText("The group has 1 active member.").waitFor();
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await page.keyboard.press("Escape");
  await open(page, "Reset offsets");
  await dialog.getByText("stop them before resetting its offsets").waitFor();
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await member.leave();
  await complete(dialog, "Reset 2 offsets of group refunds.");
});

test("deletes a group", async () => {
  const group = "<b>ship/ping?</b>";
  const address = `#/groups/${encodeURIComponent(group)}`;
  await fill("parcels", group);
  await expectDenied(await open(await visit("bob", address), "Delete"), "Delete on the group");
  expect((await findGroup(root, group)).exists).toBe(true);

  const page = await visit("ada", address);
  const dialog = await open(page, "Delete");
  await inspect(page, "delete-group");
  await complete(dialog, `Deleted group ${group}.`);
  await heading(page, "Groups").waitFor();
  expect((await findGroup(root, group)).exists).toBe(false);
});

test("shows the deliveries of a share group, and resets it", async () => {
  await fill("jobs");
  const offsets = (await findPartitions(root, "jobs")).map((each) => ({ ...each, offset: 4 }));
  await resetOffsets(root, "workers", offsets, "share");
  const held: Delivery[] = [];
  const errors: Error[] = [];
  const consumer = new ShareConsumer(root, {
    group: "workers",
    topics: ["jobs"],
    capacity: 12,
    onDelivery: (delivery) => held.push(delivery),
    onError: (error) => errors.push(error),
  });
  onTestFinished(() => consumer.destroy());
  const page = await visit("ada", "#/groups/workers");
  await page.getByText("12 in flight, 0 redelivered, 0 dead-lettered").waitFor();
  await inspect(page, "share-group");
  await Promise.all([...held.map((delivery) => delivery.acknowledge("accept")), consumer.close()]);
  expect(errors).toEqual([]);

  const dialog = await open(page, "Reset offsets");
  await dialog.getByText("acknowledgements and delivery counts. Consumers will read up to 20 records again").waitFor();
  await complete(dialog, "Reset 2 offsets of group workers.");
  await page.getByText("share group, empty, total lag 20").waitFor();
});

test("lists, creates and deletes users", async () => {
  const names = async () => (await listUsers(root)).map(({ user }) => user);
  const create = async (page: Page) => {
    const dialog = await open(page, "Create user");
    await dialog.getByLabel("Name").fill("carol");
    for (const field of await dialog.getByLabel("password").all()) await field.fill("pässword");
    return dialog;
  };
  await (await visit("eve", "#/access")).getByText("Required permission: Describe on the cluster.").waitFor();
  const bob = await visit("bob", "#/access");
  await expectDenied(await create(bob), "Alter on the cluster");
  await bob.keyboard.press("Escape");
  await expectDenied(await open(bob, "Delete user eve"), "Alter on the cluster");
  expect(await names()).toEqual(["ada", "bob", "eve", "root"]);

  const page = await visit("ada", "#/access");
  const dialog = await create(page);
  await inspect(page, "create-user");
  await dialog.getByLabel("Repeat").fill("password");
  await confirm(dialog);
  await dialog.getByText("The passwords do not match.").waitFor();
  await dialog.getByLabel("Repeat").fill("pässword");
  await complete(dialog, "Created user carol.");
  expect(await node.client("carol", "pässword").brokers()).toEqual([1]);
  await button(page, "Delete user carol").waitFor();
  await inspect(page, "users");
  const deletion = await open(page, "Delete user carol");
  await inspect(page, "delete-user");
  await complete(deletion, "Deleted user carol.");
  expect(await names()).not.toContain("carol");
});

test("lists, creates and deletes ACLs", async () => {
  const phrase = "allows User:eve the Write operation on topics that start with audit-";
  const ofEve = async () => (await listAcls(root)).filter(({ principal }) => principal === "User:eve");
  const create = async (page: Page) => {
    const dialog = await open(page, "Create ACL");
    await dialog.getByLabel("Principal").fill("eve");
    await dialog.getByLabel("Match").selectOption("Prefixed");
    await dialog.getByLabel("Name prefix").fill("audit-");
    await dialog.getByLabel("Operation").selectOption("Write");
    await dialog.getByText(phrase).waitFor();
    return dialog;
  };
  await (await visit("eve", "#/access/acls")).getByText("Required permission: Describe on the cluster.").waitFor();
  const page = await visit("ada", "#/access/acls");
  const bob = await visit("bob", "#/access/acls");
  await expectDenied(await create(bob), "Alter on the cluster");
  expect(await ofEve()).toEqual([]);

  const dialog = await create(page);
  await inspect(page, "create-acl");
  await complete(dialog, `Created an ACL that ${phrase}.`);
  await button(page, `Delete the ACL that ${phrase}`).waitFor();
  await inspect(page, "acls");
  await bob.reload();
  await expectDenied(await open(bob, `Delete the ACL that ${phrase}`), "Alter on the cluster");
  expect(await ofEve()).toMatchObject([{ operation: "WRITE", patternType: "PREFIXED", resourceName: "audit-" }]);

  const before = await listAcls(root);
  const deletion = await open(page, `Delete the ACL that ${phrase}`);
  await inspect(page, "delete-acl");
  await complete(deletion, `Deleted the ACL that ${phrase}.`);
  expect(await listAcls(root)).toEqual(before.filter(({ principal }) => principal !== "User:eve"));
});

test("produces a record with repeated headers", async () => {
  await addTopics(root, [{ name: "traces", configs: [] }]);
  const write = async (page: Page) => {
    const dialog = await open(page, "Produce a record");
    await dialog.getByLabel("Headers").fill("hop=a\n2=b\nhop=c");
    await confirm(dialog);
    return dialog;
  };
  await (await write(await visit("bob", "#/topics/traces"))).getByText("User:bob may not write to topic").waitFor();
  const page = await visit("ada", "#/topics/traces");
  await (await write(page)).getByRole("link", { name: "partition 0, offset 0" }).waitFor();
  const { records }: RecordList = await page.evaluate(async () => (await fetch("/api/topics/traces/records")).json());
  expect(records[0]!.headers.map(({ name, value }) => `${name}=${value!.text}`)).toEqual(["hop=a", "2=b", "hop=c"]);
});

test("shows and cancels reassignments", async () => {
  await fill("archive");
  await fill("backup");
  // A reassignment to a stopped node stays in progress.
  const other = await SecuredNode.create();
  onTestFinished(() => other.close());
  // On another machine, it would be given replicas of the internal topics, and those would be listed as moving too.
  await other.start("--node-id", "2", "--machine", "1", "--join", node.raftAddress);
  await other.stop();
  const page = await visit("ada", "#/reassignments");
  await page.getByText("No partitions are moving").waitFor();
  await inspect(page, "reassignments-empty");
  await move("archive");
  await move("backup");

  await (await visit("eve", "#/reassignments")).getByText("Required permission: Describe on the cluster.").waitFor();
  const one = "Cancel the reassignment of archive-1";
  await expectDenied(await open(await visit("bob", "#/reassignments"), one), "Alter on the cluster");
  await page.getByText("4 partitions moving").waitFor();
  await page.getByRole("row", { name: /archive-0 1 2 \d+ B unknown/ }).waitFor();
  await inspect(page, "reassignments");
  const dialog = await open(page, one);
  await inspect(page, "cancel-reassignment");
  await complete(dialog, "Canceled 1 reassignment.");
  const left = await listReassignments(root);
  expect(left.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual(["archive-0", "backup-0", "backup-1"]);
  await page.getByText("3 partitions moving").waitFor();
  await complete(await open(page, "Cancel all"), "Canceled 3 reassignments.");
  expect(await listReassignments(root)).toEqual([]);

  // Ada may not change the nodes' configuration, which does not prevent the cancellation.
  await move("archive");
  await new MoveThrottle(root).apply(await listReassignments(root), 1000);
  await page.getByText("2 partitions moving").waitFor();
  await confirm(await open(page, "Cancel all"));
  await page.getByText(/^Canceled 2 reassignments\. The throttle was not removed: .*User:ada may not/).waitFor();

  // A move that starts while the dialog is open is not canceled.
  await move("archive");
  await page.getByText("2 partitions moving").waitFor();
  const earlier = await open(page, "Cancel all");
  await move("backup");
  await page.getByText("4 partitions moving").waitFor();
  await confirm(earlier);
  await page.getByText("2 partitions moving").waitFor();
  expect((await cancelReassignments(root)).map(({ topic }) => topic)).toEqual(["backup", "backup"]);
  await page.getByText("No partitions are moving").waitFor();

  // The dialog keeps its error when only one reassignment remains. That also leaves a row for the next test.
  await move("archive");
  await page.getByText("2 partitions moving").waitFor();
  const error = "Canceled 1 of 2 reassignments.";
  await page.route("**/api/reassignments", (route) =>
    route.request().method() === "DELETE" ? route.fulfill({ status: 409, json: { error } }) : route.fallback(),
  );
  await confirm(await open(page, "Cancel all"));
  await cancelReassignments(root, [{ topic: "archive", partition: 1 }]);
  await page.getByText("1 partition moving").waitFor();
  expect(await page.getByRole("dialog").getByRole("alert").textContent()).toBe(error);
});

test("a read-only console shows no actions, and rejects those of a page that was already open", async () => {
  await fill("ledger", "auditors");
  await addQueue("audits");
  const headers = headersOf({ "chronik-job-id": "yearly", "chronik-delay-ms": "86400000" });
  await new RecordSender(root, "audits.scheduled", "none").send({ key: null, value: null, headers });
  const stale = await visit("root", "#/topics/ledger");
  const dialog = await openTyped(stale, "Empty", "ledger");
  // A poll without a session would replace the dialog with the login form.
  await stale.route("**/api/**", (route) => route.abort());
  await node.stop();
  await node.start("--override", "chronik.console.mode=read-only");
  // The restart ended the session. Signing in on another tab renews it without reloading the first.
  const page = await stale.context().newPage();
  await signIn(page, "root", `${node.url}#/topics`);
  await stale.unrouteAll({ behavior: "wait" });
  await confirm(dialog);
  await dialog.getByText("This console is read-only").waitFor();
  expect([...(await findOffsets(root, await findPartitions(root, "ledger"), EARLIEST)).values()]).toEqual([0, 0]);

  await page.getByRole("banner").getByText("read-only").waitFor();
  for (const [address, text] of [
    ["#/topics", "ledger"],
    ["#/topics/ledger", "1:9"],
    ["#/groups/auditors", "ledger"],
    ["#/queues/audits", "yearly"],
    ["#/queues/audits?search=yearly", "User:root"],
    ["#/access", "SCRAM-SHA-256"],
    ["#/reassignments", /archive-0|No partitions are moving/],
    ["#/access/acls", "User:ada"],
  ] as const) {
    await page.goto(node.url + address);
    await page.getByRole("main").getByText(text).first().waitFor();
    const actions = page.getByRole("button", {
      name: /^(Create|Configure|Empty|Delete|Reset|Cancel|Produce|Pause|Run|Reschedule)/,
    });
    expect(await actions.count(), address).toBe(0);
  }
  await inspect(page, "read-only");
});

/** Creates the topics of a queue and configures its group, whose configuration Ada and Bob may read. */
async function addQueue(name: string): Promise<void> {
  const topics = {
    [name]: { "chronik.schedule.source": `${name}.scheduled` },
    [`${name}.scheduled`]: { "cleanup.policy": "compact", "chronik.schedule.target": name },
    [`dlq.${name}`]: { "errors.deadletterqueue.group.enable": "true" },
  };
  for (const [topic, settings] of Object.entries(topics)) {
    const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
    await addTopics(root, [{ name: topic, partitions: 1, replicationFactor: 1, configs }]);
  }
  await changeConfigs(root, { type: "group", name }, [
    { name: "share.auto.offset.reset", value: "earliest" },
    { name: "errors.deadletterqueue.topic.name", value: `dlq.${name}` },
  ]);
  await addAcls(root, [...allow("ada", "GROUP", ["DESCRIBE_CONFIGS"]), ...allow("bob", "GROUP", ["DESCRIBE_CONFIGS"])]);
}

function headersOf(texts: Record<string, string>) {
  return Object.entries(texts).map(([key, text]) => ({ key, value: Buffer.from(text) }));
}

function tabsOf(page: Page): Promise<string[]> {
  return page.getByRole("navigation", { name: "Jobs", exact: true }).getByRole("link").allTextContents();
}

/** Creates a topic with ten records in each of two partitions, of which the group has consumed four. */
async function fill(topic: string, group?: string): Promise<void> {
  await addTopics(root, [{ name: topic, partitions: 2, replicationFactor: 1, configs: [] }]);
  await append(topic);
  const partitions = await findPartitions(root, topic);
  expect([...(await findOffsets(root, partitions, LATEST)).values()]).toEqual([10, 10]);
  if (group === undefined) return;
  await findGroup(root, group);
  await commitOffsets(root, { group, offsets: partitions.map((each) => ({ ...each, offset: 4 })) });
}

async function append(topic: string): Promise<void> {
  const records = Array.from({ length: 10 }, () => ({ timestamp: Date.now(), key: null, value: Buffer.from("tea") }));
  const partitionData = [0, 1].map((index) => ({ index, records: encodeBatch({ records }) }));
  const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ name: topic, partitionData }] };
  await root.request("any", produce, request, { versionMax: 12 });
}

async function move(topic: string): Promise<void> {
  const moves = (await findPartitions(root, topic)).map((each) => ({ ...each, from: [1], to: [2] }));
  expect((await startReassignments(root, moves)).map(({ error }) => error)).toEqual([null, null]);
}

async function topicNames(): Promise<(string | null)[]> {
  return (await root.describe(null)).topics.map(({ name }) => name);
}

async function retentionOf(name: string) {
  return (await readConfigs(root, { type: "topic", name })).find((config) => config.name === "retention.ms");
}

/**
 * Opens the console in a new browser session. Bob's page cannot read his permissions, so it offers every action and the
 * broker has to reject it.
 */
async function visit(user: string, address: string): Promise<Page> {
  const page = await visitAs(browser, user, node.url + address);
  if (user !== "bob") return page;
  await page.route("**/api/permissions*", (route) => route.abort());
  await page.reload();
  return page;
}

/** Opens a dialog that is confirmed only by the exact name of its subject. */
async function openTyped(page: Page, action: string, name: string): Promise<Locator> {
  const dialog = await open(page, action);
  await dialog.getByText("This permanently deletes").waitFor();
  await page.keyboard.type(name.slice(0, -1));
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await page.keyboard.type(name.slice(-1));
  return dialog;
}

async function expectDenied(dialog: Locator, permission: string): Promise<void> {
  await confirm(dialog);
  const message = await dialog.getByRole("alert").textContent();
  expect(message).toMatch(new RegExp(`User:bob may not .+\\. Required permission: ${permission}\\.$`));
}
