/** Every action is sent once, and says if its outcome is unknown. */
import { addTopics, type Cluster, findOffsets, findPartitions, LATEST } from "@chronik/client";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { inspect } from "./inspect.ts";
import { startLossyProxy } from "./lossy-proxy.ts";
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

test("produces one record for repeated clicks, also after the response, and another on request", async () => {
  const page = await openProduce("clicks", node.url);
  const posts: string[] = [];
  page.on("request", (request) => void (request.method() === "POST" && posts.push(request.postDataJSON().value)));
  await button(page, "Produce").evaluate((element: HTMLElement) => {
    element.click();
    element.click();
  });
  await page.getByRole("link", { name: "partition 0, offset 0" }).waitFor();
  await button(page, "Produce").click({ force: true });
  await page.keyboard.press("Enter");
  await inspect(page, "produced");
  await button(page, "Send again").dblclick();
  await page.getByRole("link", { name: "partition 0, offset 1" }).waitFor();
  await page.getByLabel("Value", { exact: true }).fill("coffee");
  await button(page, "Produce").click();
  await page.getByRole("link", { name: "partition 0, offset 2" }).waitFor();
  expect(posts).toEqual(["tea", "tea", "coffee"]);
  expect(await recordCountOf("clicks")).toBe(3);
});

test.for([
  // The browser automatically sends the request again.
  ["disconnect", 2],
  ["gatewayError", 1],
] as const)("after a %s, says that the record may have been written, and writes it once", async ([fault, sent]) => {
  const proxy = await startLossyProxy(node.url);
  const page = await openProduce(fault, proxy.url);
  Object.assign(proxy, { fault, changeCount: 0 });
  await button(page, "Produce").click();
  await page.getByRole("alert").getByText("The record may have been written.").waitFor();
  await button(page, "Produce").click({ force: true });
  await inspect(page, `produce-${fault}`);
  await button(page, "Close").click();
  await page.getByRole("link", { name: "0:0" }).waitFor();
  expect(proxy.changeCount).toBe(sent);
  expect(await recordCountOf(fault)).toBe(1);
});

test("says that an action may have taken effect, unless the node has rejected it", async () => {
  const page = await visitAs(browser, "root", `${node.url}#/topics`);
  await button(page, "Create topic").click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name", { exact: true }).fill("lost");
  await page.route("**/api/topics", (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await page.keyboard.press("Enter");
  await dialog.getByText("The action may have taken effect").waitFor();
  await inspect(page, "action-unknown");
  await button(page, "Send again").click();
  await dialog.getByRole("alert").getByText("exists").waitFor();
  expect(await dialog.getByRole("alert").textContent()).not.toContain("may have taken effect");
});

test("says that a request was sent while its response is late", async () => {
  const page = await openProduce("late", node.url);
  await page.clock.install();
  await page.route("**/api/topics/late/records", () => {});
  await button(page, "Produce").click();
  await page.clock.fastForward(10_000);
  await page.getByText("No response yet. The request was sent").waitFor();
});

test("reports that signing out failed, and signs out when the network is back", async () => {
  const page = await visitAs(browser, "root", `${node.url}#/topics`);
  await button(page, "Create topic").waitFor();
  await page.context().setOffline(true);
  await button(page, "Sign out").click();
  const failure = page.getByRole("alert").filter({ hasText: "Signing out failed, so you may still be signed in." });
  await failure.waitFor();
  await inspect(page, "sign-out-failed");
  await page.context().setOffline(false);
  await failure.getByRole("button", { name: "Try again" }).click();
  await button(page, "Sign in").waitFor();
  expect(await failure.count()).toBe(0);
});

async function openProduce(topic: string, url: string): Promise<Page> {
  await addTopics(root, [{ name: topic, partitions: 1, replicationFactor: 1, configs: [] }]);
  const page = await visitAs(browser, "root", `${url}#/topics/${topic}`);
  await button(page, "Produce a record").click();
  await page.getByLabel("Value", { exact: true }).fill("tea");
  return page;
}

async function recordCountOf(topic: string): Promise<number | undefined> {
  return [...(await findOffsets(root, await findPartitions(root, topic), LATEST)).values()][0];
}
