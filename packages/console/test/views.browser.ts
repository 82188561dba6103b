import { expect, test } from "vitest";
import { MARKUP } from "./mock/topics.ts";
import { browserSessions, heading, TIMEOUT_MS } from "./visit.ts";

const visit = browserSessions();

test("shows the cluster's health first and keeps it up to date", async () => {
  const { page, mock } = await visit("#/");
  await heading(page, "All partitions are in sync").waitFor();
  await page.getByRole("link", { name: "billing" }).waitFor();
  await page.getByText("1,260").waitFor();
  const finding = { kind: "throttle", isProblem: true, message: MARKUP, advice: "", commands: ["chronik status"] };
  mock.state.health = { ...mock.state.health, findings: [finding] };
  await heading(page, "The cluster has 1 problem").waitFor();
  await page.getByRole("region", { name: "Findings" }).getByText(MARKUP).waitFor();
  const { overview } = mock.state;
  mock.state.overview = { ...overview, partitions: { ...overview.partitions, inSync: 10_006, offline: 2 } };
  await heading(page, "2 partitions are offline").waitFor();
});

test("warns when its node accepts requests but does not respond", async () => {
  const { page } = await visit("#/");
  await heading(page, "All partitions are in sync").waitFor();
  await page.route("**/api/**", () => {});
  await expect.poll(() => page.locator("body").textContent(), { timeout: TIMEOUT_MS }).toContain("has not responded");
});

test("warns on any view while its node's metadata may be outdated", async () => {
  const { page, mock } = await visit("#/topics");
  const notice = page.getByRole("alert").getByText("This view may be out of date");
  await heading(page, "Topics").waitFor();
  expect(await notice.count()).toBe(0);
  mock.state.mayBeOutdated = true;
  await notice.waitFor();
  mock.state.mayBeOutdated = false;
  await notice.waitFor({ state: "detached" });
});

test("the layout does not shift when data updates", async () => {
  const { page, mock } = await visit("#/");
  // A shift is reported with the frame that shows it, so the second frame follows all earlier reports.
  const untilPainted = () =>
    page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await heading(page, "All partitions are in sync").waitFor();
  await page.getByText("1,260").waitFor();
  await expect.poll(() => page.locator(".loading").count(), { timeout: TIMEOUT_MS }).toBe(0);
  await untilPainted();
  await page.evaluate(() => {
    Object.assign(window, { moved: 0 });
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries())
        Object.assign(window, { moved: (entry as unknown as { value: number }).value });
    }).observe({ type: "layout-shift" });
  });
  const { overview } = mock.state;
  const rates = { recordsInPerS: 1_204_511, bytesInPerS: 3, bytesOutPerS: 9e9 };
  mock.state.overview = { ...overview, clusterThroughput: { rates, missingNodes: [] } };
  await page.getByText("1,204,511/s").waitFor();
  mock.state.isBroken = true;
  await page.getByText("Showing the last known data").first().waitFor();
  await untilPainted();
  expect(await page.evaluate(() => (window as unknown as { moved: number }).moved)).toBe(0);
});

test("recovers without a reload when a failed node comes back", async () => {
  const { page, mock } = await visit("#/topics");
  await page.getByRole("link", { name: "orders" }).waitFor();
  mock.state.isBroken = true;
  await page.getByText(/The node is stopping\. Showing the last known data, read at /).waitFor();
  expect(await page.getByRole("link", { name: "orders" }).isVisible()).toBe(true);
  mock.state.isBroken = false;
  await page.getByText("Showing the last known data").waitFor({ state: "detached" });
});

test("searches topics and reflects the search in the address", async () => {
  const { page } = await visit("#/");
  await heading(page, "All partitions are in sync").waitFor();
  await page.keyboard.press("/");
  const field = page.getByRole("searchbox", { name: "Search topics" });
  await expect.poll(() => field.evaluate((element) => element === document.activeElement)).toBe(true);
  await page.keyboard.type("ord");
  await page.getByRole("link", { name: "odd" }).waitFor({ state: "detached" });
  expect(page.url()).toMatch(/#\/topics\?search=ord$/);

  await page.getByRole("link", { name: "orders" }).click();
  await heading(page, "orders").waitFor();
  await expect.poll(() => page.title()).toBe("orders · Chronik");
  await page.goBack();
  await expect.poll(() => field.inputValue()).toBe("ord");
  await page.goBack();
  await heading(page, "All partitions are in sync").waitFor();
  await page.goForward();
  await page.getByRole("link", { name: "orders" }).waitFor();
});

test("the topic list shows usage, and internal topics only on request", async () => {
  const { page, mock, go } = await visit("#/topics");
  await page.getByRole("row", { name: /^orders .* 2,400 240 kB billing ?, search and 1 more$/ }).waitFor();
  const internal = page.getByRole("link", { name: "__consumer_offsets" });
  expect(await internal.count()).toBe(0);
  await page.getByLabel("Show internal topics").click();
  await internal.waitFor();

  mock.state.sizesDenied = "User:bob may not describe the cluster";
  await go("#/topics?search=offsets");
  await page.getByRole("link", { name: "Show 1 internal topic" }).click();
  await page.getByText("Sizes are hidden: User:bob may not describe the cluster.").waitFor();
  expect(await page.getByRole("columnheader").allTextContents()).not.toContain("Size");
});

test("shows events as sentences, and names the nodes that the throughput lacks", async () => {
  const { page, mock } = await visit("#/");
  await page.getByText("Node 3 is stopping.").waitFor();
  const { overview } = mock.state;
  mock.state.overview = { ...overview, clusterThroughput: { ...overview.clusterThroughput, missingNodes: [2, 3] } };
  await page.getByText("Nodes 2 and 3 did not report any figures.").waitFor();
});

test("renders only the visible rows of ten thousand partitions", async () => {
  const { page } = await visit("#/topics/wide/partitions");
  const table = page.getByRole("table", { name: "Partitions of wide" });
  await table.getByRole("link", { name: "0", exact: true }).waitFor();
  expect(await table.getAttribute("aria-rowcount")).toBe("1001");
  expect(await page.locator("tbody tr").count()).toBeLessThan(150);
  await page.keyboard.press("End");
  await table.getByRole("link", { name: "999", exact: true }).waitFor();
  expect(await page.locator("tbody tr").count()).toBeLessThan(150);
  await page.getByRole("link", { name: "Next" }).click();
  await table.getByRole("link", { name: "1000", exact: true }).waitFor();
  expect(page.url()).toContain("from=1000");
});

test("shows the newest records of a topic with ten thousand partitions", async () => {
  const { page } = await visit("#/topics/wide");
  await page.getByText("Showing the 100 partitions with the newest records.").waitFor();
  await page.getByLabel("Partition", { exact: true }).fill("9999");
  await page.keyboard.press("Enter");
  await page.getByRole("link", { name: "9999:2" }).waitFor();
});

test("a timeline's address preserves the visible range", async () => {
  const { page, mock } = await visit("#/timeline");
  await page.getByRole("button", { name: "Zoom in" }).click();
  await expect.poll(() => page.url()).toMatch(/from=\d+&to=\d+&shows=\d+-\d+$/);
  const address = page.url();
  await expect.poll(() => mock.state.requests.at(-1)).toMatch(/timeline\?from=\d+&to=\d+$/);
  await page.reload();
  await page.getByRole("button", { name: "Zoom in" }).waitFor();
  expect(page.url()).toBe(address);
  await page.getByRole("link", { name: "15 minutes" }).click();
  // By now the drawing has reported its range, and the address must be unchanged.
  await page.getByText("2 events").waitFor();
  expect(page.url()).toMatch(/#\/timeline$/);
});

test("shows the lag of each group member", async () => {
  const { page } = await visit("#/groups/billing");
  const members = page.getByRole("table", { name: "Members" });
  await members.getByRole("row", { name: /billing-2 .* 420/ }).waitFor();
  await members.getByRole("link", { name: "billing-2" }).click();
  await expect.poll(() => page.getByRole("table", { name: "Partitions" }).locator("tbody tr").count()).toBe(2);
  expect(page.url()).toContain("member=member-1");
});

test("searches settings and hides sensitive values", async () => {
  const { page } = await visit("#/settings");
  await page.getByRole("searchbox", { name: "Search settings" }).fill("number.3");
  await page.getByText("11 settings").waitFor();
  await page.getByText("sensitive", { exact: true }).waitFor();
  await page.getByRole("link", { name: "Node 2" }).click();
  await expect.poll(() => page.url()).toContain("#/settings/2?search=number.3");
});

test("empty views explain what to do", async () => {
  const { page, go, mock } = await visit("#/topics", {
    prepare: ({ state }) => Object.assign(state, { hasTopics: false }),
  });
  await page.getByText("echo hello | chronik produce greetings").waitFor();
  await go("#/groups");
  await page.getByText("chronik consume greetings --group readers").waitFor();
  mock.state.hasTopics = true;
  await go("#/topics/quiet");
  await page.getByText("echo hello | chronik produce quiet").waitFor();
  await go("#/topics/gone");
  await page.getByText("There is no topic gone.").waitFor();
  await go("#/nonsense");
  await heading(page, "Page not found").waitFor();
});

test("renders untrusted names as text", async () => {
  const { page, go } = await visit("#/groups");
  await page.getByRole("link", { name: MARKUP }).click();
  await heading(page, `${MARKUP}/../?#`).waitFor();
  await go("#/groups/billing");
  await page.getByRole("link", { name: MARKUP }).first().waitFor();
  await go("#/topics/orders/settings");
  await page.getByText(MARKUP).waitFor();
  await expect.poll(() => page.title()).toBe("orders · Chronik");
  expect(await page.locator("main img, main script").count()).toBe(0);
});
