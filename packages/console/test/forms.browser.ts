/** What the console's forms accept, and what their confirmations claim, against a real node. */
import {
  addTopics,
  type Cluster,
  changeConfigs,
  commitOffsets,
  findGroup,
  listAcls,
  RecordSender,
  readCommitted,
  readConfigs,
  resetOffsets,
} from "@chronik/client";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { complete, confirm, open, submitOf } from "./dialogs.ts";
import { inspect } from "./inspect.ts";
import { SecuredNode } from "./secured-node.ts";
import { button, visitAs } from "./sign-in.ts";

let browser: Browser;
let node: SecuredNode;
let root: Cluster;

beforeAll(async () => {
  node = await SecuredNode.create();
  await node.start();
  browser = await openBrowser();
  root = node.client("root");
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
});

test("compares a setting with its value when the dialog opens, and again when it is confirmed", async () => {
  await fill("orders", 0);
  await configure("orders", "retention.ms", "259200000");
  const page = await visit("#/topics/orders");
  await button(page, "Configure").waitFor();
  await configure("orders", "retention.ms", "-1");
  const dialog = await open(page, "Configure");
  await dialog.getByLabel("Value").fill("7 days");
  await dialog.getByText("retention.ms changes from unlimited (-1) to 7 days (604800000).").waitFor();

  await configure("orders", "retention.ms", "2592000000");
  await confirm(dialog);
  await dialog.getByText("The value of retention.ms has changed. The action was not sent.").waitFor();
  await dialog.getByText("from 30 days (2592000000) to 7 days (604800000).").waitFor();
  await inspect(page, "setting-has-changed");
  expect(await settingOf("orders", "retention.ms")).toBe("2592000000");
  await complete(dialog, "Changed retention.ms of topic orders.");
  expect(await settingOf("orders", "retention.ms")).toBe("604800000");

  await open(page, "Configure");
  await dialog.getByLabel("Remove the override").check();
  await dialog.getByText("to the cluster's default, 7 days").waitFor();
});

test("asks again if jobs have arrived since the dialog found none", async () => {
  await fill("emails", 0);
  await configure("emails", "chronik.queue.enable", "true");
  await resetOffsets(root, "emails", [{ topic: "emails", partition: 0, offset: 0 }], "share");
  const dialog = await open(await visit("#/topics/emails"), "Delete");
  await dialog.getByLabel("Type the name").fill("mails");
  await dialog.getByText("The name must be emails.").waitFor();
  await dialog.getByLabel("Type the name").fill("emails");
  await expect.poll(() => submitOf(dialog).isEnabled()).toBe(true);
  await append("emails", 2);
  await confirm(dialog);
  await dialog.getByText("The warning about unfinished jobs has changed.").waitFor();
  await dialog.getByText("2 unfinished jobs").waitFor();
  // A busy queue can still be deleted.
  await append("emails", 1);
  await complete(dialog, "Deleted topic emails.");
});

test("shows and accepts sizes and durations in units", async () => {
  const page = await visit("#/topics");
  const dialog = await open(page, "Create topic");
  await dialog.getByLabel("Name", { exact: true }).fill("clicks");
  await dialog.getByLabel("Settings").fill("retention.ms=1 month");
  await confirm(dialog);
  await dialog.getByText("The value of retention.ms must be a duration such as").waitFor();
  await dialog.getByLabel("Settings").fill("retention.ms=2d12h\nsegment.bytes=64 MiB");
  await complete(dialog, "Created topic clicks.");
  await page.getByRole("navigation", { name: "Views of" }).getByRole("link", { name: "Settings" }).click();
  await page.getByText("2 days 12 h (216000000)").waitFor();
  await page.getByText("64 MiB (67108864)").waitFor();
  await inspect(page, "settings-in-units");

  await open(page, "Configure");
  await dialog.getByLabel("Setting").selectOption("segment.bytes");
  await expect.poll(() => dialog.getByLabel("Value").inputValue()).toBe("64 MiB");
  await dialog.getByLabel("Value").fill("2 days");
  await dialog.getByText("The value must be a size such as").waitFor();
  expect(await submitOf(dialog).isDisabled()).toBe(true);
  await inspect(page, "invalid-size");
  await dialog.getByLabel("Value").fill("500 MB");
  await complete(dialog, "Changed segment.bytes of topic clicks.");
  expect(await settingOf("clicks", "segment.bytes")).toBe("500000000");
  await page.goto(`${node.url}#/settings?search=rebalance.rate`);
  await page.getByText("50 MiB/s (52428800)").waitFor();
});

test("explains an Allow ACL that would grant nothing, and does not create it", async () => {
  const dialog = await open(await visit("#/access/acls"), "Create ACL");
  await dialog.getByLabel("Principal").fill("ada");
  for (const [name, host, explanation] of [
    ["orders*", "*", "would not be a wildcard"],
    ["orders,salaries", "*", "no topic can have this name"],
    ["orders", "app.example", "names are not resolved"],
  ] as const) {
    await dialog.getByLabel("Resource name").fill(name);
    await dialog.getByLabel("Host").fill(host);
    await confirm(dialog);
    await dialog.getByRole("alert").getByText(explanation).waitFor();
  }
  expect(await listAcls(root)).toEqual([]);
});

test("a reset accepts an offset as it is printed, explains invalid input, and keeps to local time", async () => {
  await fill("invoices", 1200, "billing");
  const page = await visit("#/groups/billing");
  const dialog = await open(page, "Reset offsets");
  await dialog.getByLabel("Reset to").selectOption("A time");
  const time = dialog.getByLabel("Local time (Asia/Tokyo)");
  await time.pressSequentially("12");
  await time.blur();
  await dialog.getByText("Enter a date and a time").waitFor();
  await time.fill("2101-02-03T04:05:06");
  await dialog.getByRole("alert").getByText("2101-02-03 04:05:06 GMT+9").waitFor();
  await time.fill("2001-02-03T04:05:06");
  await dialog.getByText("at or after 2001-02-03 04:05:06 GMT+9").waitFor();
  await inspect(page, "reset-to-time");

  await dialog.getByLabel("Reset to").selectOption("An offset");
  await dialog.getByRole("textbox", { name: "Offset" }).fill("1.000");
  await dialog.getByText("The offset must be a whole number").waitFor();
  await inspect(page, "invalid-offset");
  await dialog.getByRole("textbox", { name: "Offset" }).fill("1,000");
  await complete(dialog, "Reset 1 offset of group billing.");
  expect(await readCommitted(root, "billing")).toMatchObject([{ offset: 1000 }]);

  await page.goto(`${node.url}#/topics/invoices?from=offset`);
  const offset = page.getByRole("textbox", { name: "Offset" });
  await offset.fill("-5");
  await offset.press("Enter");
  await page.getByText("Enter a whole number").waitFor();
  await inspect(page, "invalid-start-offset");
  await offset.fill("1,100");
  await offset.press("Enter");
  await page.waitForURL(/offset=1100/);
});

test("a group has no lag after its topic was emptied", async () => {
  await fill("parcels", 30, "shipping");
  const page = await visit("#/groups/shipping");
  await page.getByText("total lag 30,").waitFor();
  await page.goto(`${node.url}#/topics/parcels`);
  const dialog = await open(page, "Empty");
  await dialog.getByLabel("Type the name").fill("parcels");
  await complete(dialog, "Emptied topic parcels.");
  await page.goto(`${node.url}#/groups/shipping`);
  await page.getByText("total lag 0,").waitFor();
});

function visit(address: string): Promise<Page> {
  return visitAs(browser, "root", node.url + address, { timezoneId: "Asia/Tokyo" });
}

/** Creates a topic with one partition, of which the group has consumed nothing. */
async function fill(topic: string, count: number, group?: string): Promise<void> {
  await addTopics(root, [{ name: topic, partitions: 1, replicationFactor: 1, configs: [] }]);
  await append(topic, count);
  if (group === undefined) return;
  await findGroup(root, group);
  await commitOffsets(root, { group, offsets: [{ topic, partition: 0, offset: 0 }] });
}

async function append(topic: string, count: number): Promise<void> {
  const sender = new RecordSender(root, topic, "none");
  await Promise.all(
    Array.from({ length: count }, () => sender.send({ key: null, headers: [], value: Buffer.from("tea") })),
  );
}

function configure(topic: string, name: string, value: string): Promise<unknown> {
  return changeConfigs(root, { type: "topic", name: topic }, [{ name, value }]);
}

async function settingOf(topic: string, name: string): Promise<string | null | undefined> {
  return (await readConfigs(root, { type: "topic", name: topic })).find((each) => each.name === name)?.value;
}
