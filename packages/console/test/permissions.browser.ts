/** The console offers the actions that the viewer's ACLs allow, and no others. */
import {
  type Acl,
  addAcls,
  addTopics,
  type Cluster,
  changeConfigs,
  commitOffsets,
  findGroup,
  RecordSender,
  upsertUser,
} from "@chronik/client";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { open } from "./dialogs.ts";
import { inspect } from "./inspect.ts";
import { allow, passwordOf, SecuredNode } from "./secured-node.ts";
import { visitAs } from "./sign-in.ts";
import { heading } from "./visit.ts";

const ACTIONS = /^(Create|Configure|Empty|Delete|Reset|Produce|Pause|Drain|Remove)/;

let browser: Browser;
let node: SecuredNode;
let root: Cluster;

beforeAll(async () => {
  node = await SecuredNode.create();
  await node.start();
  browser = await openBrowser();
  root = node.client("root");
  for (const name of ["orders", "salaries"]) {
    await addTopics(root, [{ name, partitions: 1, configs: [] }]);
    await new RecordSender(root, name, "none").send({ key: null, headers: [], value: Buffer.from(`first of ${name}`) });
  }
  await findGroup(root, "billing");
  await commitOffsets(root, { group: "billing", offsets: [{ topic: "orders", partition: 0, offset: 0 }] });
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
});

test("a user who may read one topic sees that topic, no problem and no action", async () => {
  const page = await visitWith("reader", named("orders", allow("reader", "TOPIC", ["READ"])));
  await heading(page, "Your topics are in sync").waitFor();
  expect(await page.getByRole("main").getByText("problem").count()).toBe(0);
  await page.getByText("No groups that you may see").waitFor();
  await inspect(page, "reader-cluster");
  await page.getByRole("link", { name: "1 topic that you may see" }).click();
  await page.getByRole("link", { name: "orders" }).waitFor();
  expect(await page.getByText("salaries").count()).toBe(0);
  await expectActions(page, "#/topics", "orders", []);
  await expectActions(page, "#/topics/orders", "first of orders", []);
  await inspect(page, "reader-topic");
});

test("offers each action once the user has its permission", async () => {
  const page = await visitWith("ada", [
    ...allow("ada", "TOPIC", ["DESCRIBE", "DESCRIBE_CONFIGS"]),
    ...allow("ada", "GROUP", ["DESCRIBE"]),
    ...allow("ada", "CLUSTER", ["DESCRIBE"]),
  ]);
  const prefixed = named("team-", allow("ada", "TOPIC", ["CREATE"]), "PREFIXED");
  for (const [address, text, acls, actions] of [
    ["#/topics", "orders", prefixed, ["Create topic"]],
    ["#/groups/billing", "orders", allow("ada", "GROUP", ["READ"]), ["Reset offsets"]],
    ["#/topics/orders/partitions", "1 partition", allow("ada", "TOPIC", ["ALTER_CONFIGS"]), ["Configure"]],
    ["#/access", "SCRAM-SHA-256", allow("ada", "CLUSTER", ["ALTER"]), ["Create user", "Delete"]],
  ] as const) {
    await expectActions(page, address, text, []);
    await addAcls(root, acls);
    await expectActions(page, address, text, actions);
  }
  await page.goto(`${node.url}#/groups/billing`);
  await (await open(page, "Reset offsets")).getByText("topic orders requires Read on it").waitFor();

  await addAcls(root, named("orders", allow("ada", "TOPIC", ["READ", "WRITE", "DELETE"])));
  await expectActions(page, "#/topics/orders", "first of", ["Configure", "Empty", "Delete", "Produce a record"]);
  await expectActions(page, "#/topics/salaries", "1 partition", ["Configure"]);
});

test("offers the actions of a queue by the permissions on its topic and its group", async () => {
  await addTopics(root, [{ name: "emails", partitions: 1, configs: [] }]);
  await changeConfigs(root, { type: "group", name: "emails" }, [
    { name: "share.auto.offset.reset", value: "earliest" },
  ]);
  await new RecordSender(root, "emails", "none").send({ key: null, headers: [], value: Buffer.from("welcome") });
  const page = await visitWith("bob", [
    ...allow("bob", "TOPIC", ["READ", "DESCRIBE_CONFIGS"]),
    ...allow("bob", "GROUP", ["DESCRIBE", "DESCRIBE_CONFIGS"]),
  ]);
  await expectActions(page, "#/queues/emails", "welcome", []);
  await addAcls(root, allow("bob", "GROUP", ["ALTER_CONFIGS"]));
  await expectActions(page, "#/queues/emails", "welcome", ["Pause"]);
  await addAcls(root, allow("bob", "GROUP", ["READ"]));
  await expectActions(page, "#/queues/emails", "welcome", ["Pause", "Drain", "Remove"]);
});

async function visitWith(user: string, acls: readonly Acl[]): Promise<Page> {
  await upsertUser(root, user, { password: passwordOf(user) });
  await addAcls(root, acls);
  return visitAs(browser, user, node.url);
}

function named(resourceName: string, acls: readonly Acl[], patternType: Acl["patternType"] = "LITERAL"): Acl[] {
  return acls.map((acl) => ({ ...acl, resourceName, patternType }));
}

/** Loads a view again, and checks its actions once it shows the text and has read the permissions. */
async function expectActions(page: Page, address: string, text: string, actions: readonly string[]): Promise<void> {
  await page.goto("about:blank");
  const permissions = page.waitForResponse("**/api/permissions*");
  await page.goto(node.url + address);
  await (await permissions).finished();
  await page.getByRole("main").getByText(text).first().waitFor();
  const shown = async () => [...new Set(await page.getByRole("button", { name: ACTIONS }).allTextContents())];
  await expect.poll(shown, { message: address }).toEqual(actions);
}
