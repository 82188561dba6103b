import { Cluster } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import { Browser } from "./browser.ts";
import { configOf, serveConsole } from "./serve-console.ts";

test("following and paging end when an unclean election loses records that were shown", {
  timeout: 90_000,
}, async () => {
  const kafka = await startCluster({ memory: true });
  onTestFinished(() => kafka.close());
  const { port } = kafka.nodes[0]!;
  const client = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => client.close());
  const assignments = [{ partitionIndex: 0, brokerIds: [3, 2] }];
  const configs = [
    { name: "unclean.leader.election.enable", value: "true" },
    { name: "min.insync.replicas", value: "1" },
  ];
  const topics = [{ name: "t", numPartitions: -1, replicationFactor: -1, assignments, configs }];
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  await kafka.produce("t", ["kept"]);
  await kafka.nodes[1]!.stop();
  await kafka.produce("t", ["lost"]);

  const config = configOf({ listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0` });
  const served = await serveConsole({ config, ports: { PLAINTEXT: port }, broker: () => undefined });
  onTestFinished(() => served.close());
  const browser = new Browser(served.url);
  await browser.open();
  const page = (query: string) => browser.get(`/api/topics/t/records?limit=1&${query}`);
  const [oldest, newest] = [(await page("offset=0")).body, (await page("")).body];
  const { body } = await browser.fetch("/api/topics/t/follow?cursor=n.0.0");
  let text = "";
  let hasFailed = false;
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (hasFailed || !text.includes('"lost"')) continue;
    hasFailed = true;
    await kafka.nodes[2]!.stop();
    await kafka.nodes[1]!.start();
  }
  expect(text).toContain("partition 0 of t has lost records that were shown");

  await kafka.produce("t", ["other", "history"]);
  const lost = { status: 410, body: { error: expect.stringContaining("has lost records that were shown") } };
  expect([await page(`cursor=${newest.older}`), await page(`cursor=${newest.newer}`)]).toMatchObject([lost, lost]);
  expect(await page(`cursor=${oldest.newer}`)).toMatchObject({ status: 200, body: { records: [{ offset: "1" }] } });
  const download = (path: string) => browser.get(`/api/topics/t/records/0/${path}`);
  const { offset, leaderEpoch } = newest.records[0];
  for (const part of ["key", "value", "value/decoded"]) {
    expect((await download(`${offset}/${part}?leaderEpoch=${leaderEpoch}`)).status, part).toBe(410);
  }
  expect((await download(`${offset}/value`)).status).toBe(200);
  expect((await download(`0/value?leaderEpoch=${oldest.records[0].leaderEpoch}`)).status).toBe(200);
  const resumed = await browser.fetch(`/api/topics/t/follow?cursor=${newest.newer}`);
  expect(await resumed.text()).toContain("has lost records that were shown");
});
