/** What a page shows is current and complete, or is marked. */
import { expect, test } from "vitest";
import type { RecordList, TopicDetails, TopicList } from "../src/api.ts";
import { browserSessions, heading } from "./visit.ts";

const visit = browserSessions();

test.each([
  ["is emptied", { startOffset: "400" }, {}],
  ["gets a record", { endOffset: "401" }, {}],
  ["is created again", {}, { topicId: "AAAAAAAAAAAAAAAAAAAAAg" }],
])("offers to reload the records when the topic %s", async (_, offsets, id) => {
  const { page } = await visit("#/topics/orders");
  await page.getByRole("link", { name: "5:399" }).waitFor();
  const reload = page.getByRole("button", { name: "Reload records" });
  expect(await reload.count()).toBe(0);
  await page.route(/api\/topics\/orders(\/records)?\?/, async (route) => {
    const body: Partial<TopicDetails & RecordList> = await (await route.fetch()).json();
    const change = (each: { partition: number }) => (each.partition === 4 ? { ...each, ...offsets } : each);
    const changed = { partitions: body.partitions?.map(change), ranges: body.ranges?.map(change), records: [] };
    await route.fulfill({ json: { ...body, ...id, ...changed } });
  });
  await reload.click();
  await page.getByRole("link", { name: "5:399" }).waitFor({ state: "detached" });
  expect(await reload.count()).toBe(0);
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

test("shows when the last known data of the current view was read", async () => {
  const { page, mock, go } = await visit("#/");
  await page.clock.setFixedTime("2026-12-24T08:00:00Z");
  await go("#/topics");
  await page.getByRole("link", { name: "orders", exact: true }).waitFor();
  await go("#/groups");
  await page.getByRole("searchbox", { name: "Search groups" }).waitFor();
  await page.clock.setFixedTime("2026-12-24T08:05:00Z");
  mock.state.isBroken = true;
  await page.getByText("Open the console of another node").waitFor();
  await go("#/topics");
  await page.getByText(/last known data, read at 2026-12-24 08:00:00.*another node/).waitFor();
});

test("stops offering a node that has become unreachable", async () => {
  const { page, mock } = await visit("#/topics");
  const consoles = [mock.url, `${mock.url}other/`].map((url, index) => ({
    nodeId: mock.state.session.nodeId + index,
    url,
  }));
  await page.route("**/api/consoles", (route) => route.fulfill({ json: { consoles } }));
  mock.state.mayBeOutdated = true;
  await page.reload();
  await page.getByRole("alert").getByRole("link").waitFor();
  consoles.pop();
  await page.getByRole("alert").getByText("Open the console of another node").waitFor();
});

test("explains an empty result by a mistyped filter", async () => {
  const { page, go } = await visit("#/topics/quiet");
  const hint = page.getByText("name=value");
  for (const filter of ["header=source:web", "field=city: Oslo", "field=total>50", "field=total>=50"]) {
    await go(`#/topics/quiet?${filter}`);
    await hint.waitFor();
    await go("#/topics/quiet?header=ce:type=a:b");
    await hint.waitFor({ state: "detached" });
  }
});

test("goes back from a field with uncommitted text", async () => {
  const { page, go } = await visit("#/topics");
  await heading(page, "Topics").waitFor();
  await go("#/topics/orders?from=offset");
  await page.getByLabel("Offset", { exact: true }).pressSequentially("77");
  await page.goBack();
  await page.getByRole("searchbox", { name: "Search topics" }).waitFor();
  expect(new URL(page.url()).hash).toBe("#/topics");
});

test("shows that a reset preview is loading, and keeps the case of a name in its error", async () => {
  const { page } = await visit("#/groups/billing");
  const offline = Promise.withResolvers<void>();
  await page.route(/reset-preview/, async (route) => {
    await offline.promise;
    await route.fulfill({ status: 503, json: { error: "logs-0 has no leader." } });
  });
  await page.getByRole("button", { name: "Reset offsets" }).click();
  await page.getByText("Loading the preview…").waitFor();
  offline.resolve();
  expect(await page.getByRole("dialog").getByRole("alert").innerText()).toBe("logs-0 has no leader.");
  expect(await page.getByText("Loading the preview…").count()).toBe(0);
});

test("distinguishes partitions under min ISR from under-replicated ones", async () => {
  const { page, go } = await visit("#/");
  await page.route(/api\/topics(\/orders)?(\?|$)/, async (route) => {
    const body: Partial<TopicList & TopicDetails> = await (await route.fetch()).json();
    const topics = body.topics?.map((each) => ({ ...each, underMinIsr: each.underReplicated }));
    const partitions = body.partitions?.map((each) => ({ ...each, isUnderMinIsr: each.isr.length < 3 }));
    await route.fulfill({ json: { ...body, topics, partitions } });
  });
  await go("#/topics");
  await page.getByRole("row", { name: /^orders 1 under min ISR/ }).waitFor();
  await go("#/topics/orders/partitions");
  await page.getByRole("row", { name: /^3 under min ISR/ }).waitFor();
  expect(await page.getByRole("row", { name: /under min ISR/ }).count()).toBe(1);
  await page.unrouteAll({ behavior: "ignoreErrors" });
});
