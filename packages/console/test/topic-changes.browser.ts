/** The record list reports changes of its topic, and no others. Runs against a real node. */
import { addTopics, RecordSender } from "@chronik/client";
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { SecuredNode } from "./secured-node.ts";
import { button, visitAs } from "./sign-in.ts";

test("offers a reload only while the list lacks records of its partitions", async () => {
  const node = await SecuredNode.create();
  onTestFinished(() => node.close());
  await node.start();
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const root = node.client("root");
  await addTopics(root, [{ name: "orders", partitions: 3, replicationFactor: 1, configs: [] }]);
  const sender = new RecordSender(root, "orders", "none");
  const append = (key: string) => sender.send({ key: Buffer.from(key), value: Buffer.from("tea"), headers: [] });
  await Promise.all([..."abcdef"].map(append));

  const page = await visitAs(browser, "root", `${node.url}#/topics/orders`);
  const reload = button(page, "Reload records");
  const expectCurrent = async (rowCount: number) => {
    await expect.poll(() => page.locator("tbody tr").count()).toBe(rowCount);
    // The second poll starts after the response to the first has been rendered.
    for (const _ of [1, 2]) await page.waitForRequest(/topics\/orders\?offset=0&limit=3$/);
    expect(await reload.count()).toBe(0);
  };
  await expectCurrent(6);
  await append("g");
  await reload.click();
  await expectCurrent(7);
  await button(page, "Follow").click();
  await page.getByText("Following new records.").waitFor();
  await append("h");
  await expectCurrent(8);
});
