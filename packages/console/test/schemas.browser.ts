/** Decoded records and the Schemas view, against a real node. */
import { addTopics } from "@chronik/client";
import { encodeBatch, produce } from "@chronik/kafka-protocol";
import { httpTransport, RecordCodec, RegistryClient, type Schema, writeFrame } from "@chronik/schema-registry/serde";
import { expect, onTestFinished, test } from "vitest";
import { openBrowser } from "./browser.ts";
import { inspect, WIDE } from "./inspect.ts";
import { CONSOLE_TOKEN, passwordOf, SecuredNode } from "./secured-node.ts";
import { heading, TIMEOUT_MS } from "./visit.ts";

const MARKUP = "<img src=x>";

test("decodes records, and shows a subject's versions and their differences", async () => {
  const node = await SecuredNode.create();
  onTestFinished(() => node.close());
  await node.start("--schema-registry", node.registryAddress);
  await populate(node);
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: WIDE });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${node.url}#/topics/orders`);
  await page.getByLabel("Token").fill(CONSOLE_TOKEN);
  await page.keyboard.press("Enter");
  await page.getByLabel("Name").fill("root");
  await page.getByLabel("Password").fill(passwordOf("root"));
  await page.keyboard.press("Enter");

  await page.getByRole("link", { name: "0:2" }).click();
  await page.getByText("Cannot decode with schema id 99").waitFor();
  await page.getByRole("link", { name: "0:1" }).click();
  await page.getByRole("button", { name: "Show all" }).click();
  await page.getByRole("region", { name: "Value" }).getByText("the end").waitFor();
  expect(await page.getByRole("region", { name: "Value" }).textContent()).toContain('"day": "2022-01-08"');
  await page.getByRole("link", { name: "0:0" }).click();
  await page.getByText("Decoded with schema id 2 (Avro)").waitFor();
  expect(await page.getByRole("region", { name: "Value" }).textContent()).toContain('"id": 9007199254740993');
  expect(await page.getByRole("region", { name: "Value" }).textContent()).toContain('"day": "2022-01-08"');
  await inspect(page, "record");

  await page.getByRole("link", { name: "Schemas" }).click();
  await page.getByRole("link", { name: "shop/address" }).waitFor();
  await inspect(page, "subjects");
  await page.getByLabel("Search subjects").fill("orders");
  await page.getByRole("link", { name: "shop/address" }).waitFor({ state: "detached" });
  await page.getByRole("link", { name: "orders-value" }).click();
  await page.getByText("2 versions, compatibility BACKWARD").waitFor();
  await page.getByLabel("Changes since").selectOption("1");
  await expect.poll(() => page.locator("ins").allTextContents()).toEqual([expect.stringContaining(MARKUP)]);
  expect(await page.locator("main img").count()).toBe(0);
  await inspect(page, "diff");
  await page.getByRole("link", { name: "shop/address, version 1" }).click();
  await heading(page, "shop/address").waitFor();
  await page.getByText('"name": "Address"').waitFor();
});

async function populate(node: SecuredNode): Promise<void> {
  const credentials = { username: "root", password: passwordOf("root") };
  const client = new RegistryClient(httpTransport({ url: `http://${node.registryAddress}`, credentials }));
  const register = (subject: string, name: string, fields: object[], references: Schema["references"] = []) =>
    client.register(subject, {
      schemaType: "AVRO",
      schema: JSON.stringify({ type: "record", name, fields }),
      references,
    });
  await register("shop/address", "Address", [{ name: "city", type: "string" }]);
  const references = [{ name: "Address", subject: "shop/address", version: 1 }];
  const fields = [
    { name: "id", type: "long" },
    { name: "to", type: "Address" },
    { name: "day", type: { type: "int", logicalType: "date" } },
  ];
  const first = await register("orders-value", "Order", [...fields, { name: "old", type: "int" }], references);
  await register("orders-value", "Order", [...fields, { name: "note", type: "string", default: MARKUP }], references);
  const encode = await new RecordCodec(client).encoder(first);
  const order = (city: string) => encode(`{"id":9007199254740993,"to":{"city":"${city}"},"day":19000,"old":1}`);
  const values = [order("Oslo"), order(`${"far ".repeat(1100)}the end`), writeFrame(99, Buffer.of(1))];
  const records = encodeBatch({
    records: values.map((value) => ({ timestamp: Date.now(), key: null, value, headers: [] })),
  });
  const root = node.client("root");
  await addTopics(root, [{ name: "orders", partitions: 1, configs: [] }]);
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  await root.request("any", produce, { acks: -1, timeoutMs: TIMEOUT_MS, topicData }, { versionMax: 12 });
}
