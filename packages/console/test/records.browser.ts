import { readFile } from "node:fs/promises";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { HUGE_BYTES, MARKUP, recordAt, TOPICS } from "./mock/topics.ts";
import { browserSessions } from "./visit.ts";

const visit = browserSessions();
const orders = TOPICS[0]!;
const FIRST = 'tbody tr:first-child a[class="row-link"]';

test("pages backward from the newest record and forward from a position", async () => {
  const { page } = await visit("#/topics/orders");
  const rows = page.locator("tbody tr");
  await page.getByRole("link", { name: "5:399" }).waitFor();
  expect(await rows.count()).toBe(100);
  await page.getByRole("button", { name: "More" }).click();
  await expect.poll(() => rows.count()).toBe(200);

  await page.getByRole("combobox", { name: "Show" }).selectOption("From an offset");
  await page.getByLabel("Partition", { exact: true }).fill("2");
  await page.getByLabel("Offset", { exact: true }).fill("120");
  await page.keyboard.press("Enter");
  await expect.poll(() => page.locator(FIRST).textContent()).toBe("2:120");
  expect(page.url()).toMatch(/partition=2.*offset=120/);

  await page.getByRole("combobox", { name: "Show" }).selectOption("From a time");
  await page.getByLabel("Time", { exact: true }).fill("2026-12-24T06:30:00");
  await expect.poll(() => page.url()).toContain("time=2026-12-24T06%3A30%3A00Z");
  await expect.poll(() => page.locator(FIRST).textContent()).toBe("2:219");
});

test.each(["Enter", "blur"])("asks for the time of a date that has none, on %s", async (trigger) => {
  const { page } = await visit("#/topics/orders?from=time");
  const field = page.getByLabel("Time", { exact: true });
  const message = page.getByText("Enter a complete date and time.");
  await field.pressSequentially("12122026");
  await (trigger === "blur" ? field.blur() : page.keyboard.press(trigger));
  await message.waitFor();
  await field.fill("2026-12-24T06:30:01");
  await message.waitFor({ state: "detached" });
  await expect.poll(() => page.url()).toContain("time=2026-12-24T06%3A30%3A01Z");
});

test("a search reports how many records it scanned", async () => {
  const { page } = await visit("#/topics/orders?from=oldest");
  await page.getByRole("searchbox", { name: "Search records" }).fill("Trieste");
  await page.getByText(/^\d+ records found in 100 scanned\.$/).waitFor();
  await page.getByRole("button", { name: "More" }).click();
  await page.getByText(/^\d+ records found in 200 scanned\.$/).waitFor();
});

test("the filters apply to further pages and to following", async () => {
  const { page, mock } = await visit("#/topics/orders");
  for (const [name, text] of Object.entries({ Key: "c*", Header: "source=shop", "JSON field": "to=Oslo" })) {
    await page.getByRole("searchbox", { name, exact: true }).fill(text);
    await page.keyboard.press("Enter");
  }
  await page.getByLabel("Show aborted records").click();
  const filters = "key=c*&header=source%3Dshop&field=to%3DOslo&aborted=true";
  const requests = () => mock.state.requests.join("\n");
  await expect.poll(requests).toContain(`records?${filters}&limit`);
  await page.getByRole("button", { name: "More" }).click();
  await expect.poll(requests).toContain(`records?${filters}&cursor=older`);
  await page.getByRole("button", { name: "Follow" }).click();
  await expect.poll(requests).toContain(`follow?all=1&${filters}&topicId=AAAAAAAAAAAAAAAAAAAAAQ&cursor=newer`);
});

test("marks the records of transactions, and updates a mark when its transaction ends", async () => {
  const { page, mock } = await visit("#/topics/ledger?live=1");
  const row = (text: string) =>
    page.getByRole("row", { name: new RegExp(`null ${text.replace(/ (?=entry)/, " ?")}$`) });
  await row("uncommitted entry 2").waitFor();
  await row("held back entry 3").waitFor();
  expect(await page.getByText("entry 1").count()).toBe(0);

  // The stream reports the record as uncommitted, and the next read has its result.
  await page.getByText("Following new records.").waitFor();
  mock.emit("message", { ...recordAt(TOPICS.find(({ name }) => name === "ledger")!, 0, 1), transaction: "open" });
  await row("aborted entry 1").waitFor();

  await page.getByRole("link", { name: "0:1" }).click();
  await record(page, "0:1").getByText("Its transaction was aborted.").waitFor();
  const link = record(page, "0:1").getByRole("link", { name: "Download" });
  expect(await link.getAttribute("href")).toMatch(/\/0\/1\/value\?aborted=true&topicId=[\w-]+$/);
  expect(await link.getAttribute("download")).toBe("ledger-0-1-aborted.txt");
});

test("does not replace a listed record with another that has its offset", async () => {
  const { page, mock } = await visit("#/topics/ledger?live=1");
  await page.getByText("Following new records.").waitFor();
  const lost = recordAt(TOPICS.find(({ name }) => name === "ledger")!, 0, 1);
  mock.emit("message", { ...lost, leaderEpoch: 7, transaction: "open" });
  await page.getByRole("link", { name: "0:1" }).click();
  // The second refresh of the marks starts after the first has been applied.
  for (let round = 0; round < 2; round++) await page.waitForResponse(/offset=1&/);
  const link = record(page, "0:1").getByRole("link", { name: "Download" });
  expect(await link.getAttribute("href")).toContain("leaderEpoch=7");

  await page.goto(page.url().replace(/#.*/, "#/topics/ledger?search=nothing&record=0:1"));
  await page.getByText("Record lost").waitFor();
});

test("opens a record by click, by keyboard and by address", async () => {
  const { page } = await visit("#/topics/orders");
  await page.getByRole("link", { name: "5:399" }).click();
  await record(page, "5:399").waitFor();
  await page.keyboard.press("ArrowDown");
  await record(page, "4:399").getByText(orderText(4, 399)).waitFor();
  expect(page.url()).toContain("record=4%3A399");
  await page.keyboard.press("Escape");
  await record(page, "4:399").waitFor({ state: "detached" });
  expect(await page.evaluate(() => document.activeElement?.textContent)).toBe("4:399");

  // Not in the list.
  await page.goto(page.url().replace(/#.*/, "#/topics/orders?record=1:17"));
  await record(page, "1:17").getByText(orderText(1, 17)).waitFor();
});

test("opens a record by a click anywhere in its row or by Enter, but not when text is selected", async () => {
  const { page } = await visit("#/topics/orders");
  const cellOf = (id: string) => page.getByRole("row", { name: id }).getByRole("cell").last();
  const { x, y, height } = (await cellOf("5:399").boundingBox())!;
  await page.mouse.move(x + 20, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + 120, y + height / 2);
  await page.mouse.up();
  expect(page.url()).not.toContain("record=");
  await cellOf("4:399").click();
  await record(page, "4:399").waitFor();
  await page.keyboard.press("ArrowDown");
  await record(page, "3:399").waitFor();
  await page.keyboard.press("Escape");
  await record(page, "3:399").waitFor({ state: "detached" });
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await record(page, "2:399").waitFor();
});

test("says if newer records may be further down", async () => {
  const { page } = await visit("#/topics/orders");
  await page.getByRole("link", { name: "5:399" }).waitFor();
  expect(await page.getByText("Not in time order").count()).toBe(0);
  await page.route(/records\?/, async (route) => {
    await route.fulfill({ json: { ...(await (await route.fetch()).json()), partitionsWithNewer: [2] } });
  });
  await page.getByRole("button", { name: "More" }).click();
  await page.getByText("Not in time order: partition 2 may have newer records further down.").waitFor();
});

test("renders untrusted keys, values and headers as text, with all digits and bytes", async () => {
  const { page, go } = await visit("#/topics/odd?record=0:0");
  await record(page, "0:0").getByText(MARKUP).first().waitFor();
  expect(await record(page, "0:0").getByText(MARKUP).count()).toBe(4);
  expect(await page.locator("main img, main script").count()).toBe(0);
  await expect.poll(() => page.title()).toBe("odd · Chronik");

  await go("#/topics/odd?record=0:1");
  await record(page, "0:1").getByText("12345678901234567890").waitFor();
  await record(page, "0:1").getByText("abc‹202e›def␀").waitFor();
  await go("#/topics/odd?record=0:2");
  await record(page, "0:2").getByText("0000  00 01 63 68 72 6f 6e 69  ..chroni").waitFor();
});

test("downloads a 50 MB value without rendering it", async () => {
  const { page } = await visit("#/topics/odd?record=0:4");
  await page.getByText("Showing the beginning of 50 MB").waitFor();
  expect(await page.getByRole("button", { name: "Show all" }).count()).toBe(0);
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    record(page, "0:4").getByRole("link", { name: "Download" }).click(),
  ]);
  expect(download.suggestedFilename()).toBe("odd-0-4.json");
  expect((await readFile(await download.path())).length).toBe(HUGE_BYTES);
});

test("following shows new records, and buffers them while the viewer is reading", async () => {
  const { page, mock } = await visit("#/topics/orders");
  await page.getByRole("button", { name: "Follow" }).click();
  await page.getByText("Following new records.").waitFor();
  expect(page.url()).toContain("live=1");
  const arrives = (offset: number) => mock.emit("message", recordAt(orders, 1, offset));
  arrives(400);
  await page.getByRole("link", { name: "1:400" }).waitFor();
  expect(await page.locator(FIRST).textContent()).toBe("1:400");

  await page.locator("tbody tr").nth(3).hover();
  arrives(401);
  arrives(402);
  await page.getByText("Show 2 new records").waitFor();
  expect(await page.locator(FIRST).textContent()).toBe("1:400");
  await page.mouse.move(0, 0);
  await expect.poll(() => page.locator(FIRST).textContent()).toBe("1:402");

  await page.keyboard.press("End");
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(1000);
  arrives(403);
  await page.getByRole("button", { name: "Show 1 new record" }).click();
  await expect.poll(() => page.locator(FIRST).textContent()).toBe("1:403");
  expect(await page.evaluate(() => scrollY)).toBe(0);

  mock.emit("skipped", { count: 1200 });
  await page.getByText("1,200 skipped at the marked rows.").waitFor();
  mock.emit("offline", { partitions: [3] });
  await page.getByText("Partition 3 is offline; a node may be down.").waitFor();
  mock.emit("end", { error: "The topic was deleted." });
  await page.getByText("The topic was deleted.").waitFor();
  await page.getByRole("button", { name: "Follow", pressed: false }).click();
  await page.getByText("Following new records.").waitFor();
  await page.getByRole("button", { name: "Follow" }).click();
  await expect.poll(() => mock.followerCount).toBe(0);
});

test("produces a record, and keeps the input if it is rejected", async () => {
  const { page, mock } = await visit("#/topics/quiet");
  await page.getByRole("button", { name: "Produce a record" }).click();
  const dialog = page.getByRole("dialog", { name: "Produce to quiet" });
  await dialog.getByRole("textbox", { name: "Key" }).fill("ada");
  await dialog.getByLabel("Value", { exact: true }).fill("reject");
  await dialog.getByLabel("Headers").fill("no equals sign");
  await dialog.getByRole("button", { name: "Produce" }).click();
  await dialog.getByText("Headers must have the form name=value: no equals sign").waitFor();
  await dialog.getByLabel("Headers").fill("by=sea");
  await dialog.getByRole("button", { name: "Produce" }).click();
  await dialog.getByText("The record is too large.").waitFor();
  await dialog.getByLabel("Value", { exact: true }).fill("tea");
  // Simulates a restart of the node.
  mock.state.session = { ...mock.state.session, csrfToken: "another" };
  await dialog.getByRole("button", { name: "Produce" }).click();
  await dialog.getByRole("link", { name: "partition 0, offset 0" }).click();
  await record(page, "0:0").getByText("tea").waitFor();
  expect(mock.state.written).toMatchObject([{ key: { text: "ada" }, value: { text: "tea" } }]);
  await page.getByRole("link", { name: "0:0" }).waitFor();
});

function record(page: Page, id: string) {
  return page.getByRole("complementary", { name: `Record ${id}` });
}

function orderText(partition: number, offset: number): string {
  return String(JSON.parse(recordAt(orders, partition, offset).value!.text).order);
}
