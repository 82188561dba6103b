/** The console behind a reverse proxy, and after the node that serves it has died. */
import { text } from "node:stream/consumers";
import { RecordSender } from "@chronik/client";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { complete, open } from "./dialogs.ts";
import { inspect } from "./inspect.ts";
import { startReverseProxy } from "./reverse-proxy.ts";
import { SecuredNode } from "./secured-node.ts";
import { button, visitAs } from "./sign-in.ts";
import { heading } from "./visit.ts";

let browser: Browser;
let node: SecuredNode;

beforeAll(async () => {
  node = await SecuredNode.create();
  await node.start();
  browser = await openBrowser();
});
afterAll(async () => {
  await browser?.close();
  await node?.close();
});

test("works through a proxy that adds a path prefix and replaces the Host header", async () => {
  const proxy = await startReverseProxy(node.url);
  const page = await visitAs(browser, "root", `${proxy.url}console/#/topics`);
  expect(page.url()).toBe(`${proxy.url}#/topics`);
  const dialog = await open(page, "Create topic");
  await dialog.getByLabel("Name", { exact: true }).fill("orders");
  await complete(dialog, "Created topic orders.");

  const following = page.waitForResponse(/\/follow/);
  await page.getByText("Follow", { exact: true }).click();
  await following;
  const value = "tea ".repeat(2000);
  await new RecordSender(node.client("root"), "orders", "none").send({
    key: null,
    headers: [],
    value: Buffer.from(value),
  });
  await page.getByText("tea tea").first().click();
  const download = page.waitForEvent("download");
  await page
    .getByRole("link", { name: /^Download/ })
    .first()
    .click();
  expect(await text(await (await download).createReadStream())).toBe(value);
  expect(proxy.strays).toEqual([]);

  const neighbor = await page.context().newPage();
  await neighbor.goto(new URL("/wiki", proxy.url).href);
  expect(proxy.strays[0]).toEqual({ path: "/wiki", cookie: undefined });
  await button(page, "Sign out").click();
  await heading(page, "Sign in").waitFor();
});

test("marks the page as stale when its node dies, and links to another node unless a proxy is in between", async () => {
  const other = await SecuredNode.create();
  onTestFinished(() => other.close());
  await other.start("--node-id", "2", "--join", node.raftAddress);
  const direct = await visitCluster(other.url);
  const proxied = await visitCluster((await startReverseProxy(other.url)).url);
  await other.stop("SIGKILL");

  for (const page of [direct, proxied]) {
    await heading(page, "The cluster's state is unknown").waitFor();
    expect(await page.getByRole("cell", { name: "online" }).count()).toBe(0);
    expect(await page.getByRole("cell", { name: "unknown" }).count()).toBe(2);
  }
  const notice = proxied.getByRole("status").filter({ hasText: "Open the console of another node" });
  await notice.waitFor();
  expect(await notice.getByRole("link").count()).toBe(0);
  await inspect(proxied, "node-dead-behind-proxy");

  const link = direct.getByRole("status").getByRole("link", { name: "node 1" });
  await link.waitFor();
  await inspect(direct, "node-dead");
  await direct.getByRole("link", { name: "Topics", exact: true }).click();
  await expect.poll(() => link.getAttribute("href")).toBe(`${node.url}#/topics`);
  await link.click();
  await heading(direct, "Access token").waitFor();
});

/** Opens the first view, and waits until it knows both nodes and their consoles. */
async function visitCluster(url: string): Promise<Page> {
  const page = await visitAs(browser, "root", url);
  await expect.poll(() => page.getByRole("cell", { name: "online" }).count()).toBe(2);
  const consoles = page.waitForResponse(
    async (response) =>
      response.url().endsWith("/consoles") && (await response.json().catch(() => null))?.consoles.length === 2,
  );
  await page.reload();
  await consoles;
  await page.getByRole("cell", { name: "online" }).first().waitFor();
  return page;
}
