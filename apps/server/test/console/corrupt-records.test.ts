import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { Producer } from "@chronik/client";
import type { RecordList } from "@chronik/console/api";
import { expect, onTestFinished, test } from "vitest";
import { TestConsole } from "./running-console.ts";

test("lists and follows the records around a corrupt batch, and names its offsets", async () => {
  const node = await TestConsole.start();
  onTestFinished(() => node.close());
  const producer = await Producer.open(node.client(), { topic: "orders", compression: "none" });
  for (const batch of [["a", "b"], Array.from({ length: 11 }, () => "amount=100"), ["c"]]) {
    await producer.send(
      batch.map((text, line) => ({
        key: null,
        value: Buffer.from(text),
        headers: [],
        partition: 0,
        timestamp: 1000,
        line,
      })),
    );
    await producer.flush();
  }
  const segment = join(node.dataDir, "orders-0", "00000000000000000000.log");
  await node.checkpoint();
  const file = openSync(segment, "r+");
  writeSync(file, "amount=900", readFileSync(segment).indexOf("amount=100"));
  closeSync(file);

  const browser = node.browser();
  await browser.open();
  for (const query of ["", "?offset=0"]) {
    const list: RecordList = (await browser.get(`/api/topics/orders/records${query}`)).body;
    expect(list).toMatchObject({
      records: ["a", "b", "c"].map((text) => ({ value: { text } })),
      unreadable: [{ partition: 0, offsets: { first: "2", last: "12" } }],
      isAtEnd: true,
    });
  }

  const { body } = await browser.fetch("/api/topics/orders/follow?cursor=n.0.0");
  let events = "";
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    events += chunk;
    if (events.includes('"text":"c"')) break;
  }
  expect(events).toMatch(/"text":"b".*event: skipped\ndata: \{"count":11\}.*"text":"c"/s);
});
