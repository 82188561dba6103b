import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { Browser } from "./browser.ts";
import { configOf, type ServedConsole, serveConsole } from "./serve-console.ts";

const WAIT = { timeout: 60_000, interval: 100 };

let kafka: RunningCluster;
let served: ServedConsole;
let browser: Browser;

beforeAll(async () => {
  kafka = await startCluster();
  const { port } = kafka.nodes[0]!;
  const config = configOf({ listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0` });
  served = await serveConsole({ config, ports: { PLAINTEXT: port }, broker: () => undefined });
  browser = new Browser(served.url);
  await browser.open();
});
afterAll(async () => {
  await served.close();
  await kafka.close();
});

test("lists an offline node and its unavailable partitions, and still reads the rest", async () => {
  await kafka.createTopic({ name: "orders", partitions: 3, records: ["1", "2", "3"] });
  await kafka.createTopic({ name: "careful", partitions: 2, configs: { "min.insync.replicas": 3 } });
  await kafka.createTopic({ name: "alone", partitions: 3, replicationFactor: 1 });
  const overview = async () => (await browser.get("/api/overview")).body;
  expect(await overview()).toMatchObject({
    nodes: [{ state: "online" }, { state: "online" }, { state: "online" }],
    partitions: { total: 8, underReplicated: 0, underMinIsr: 0, offline: 0 },
  });
  await kafka.nodes[2]!.stop();
  await vi.waitFor(async () => {
    expect(await overview()).toMatchObject({
      nodes: [{ state: "online" }, { state: "online" }, { nodeId: 3, state: "fenced", leaderCount: 0 }],
      partitions: { total: 8, inSync: 2, underReplicated: 5, underMinIsr: 2, offline: 1 },
    });
  }, WAIT);
  const { body } = await browser.get("/api/topics?search=alone");
  expect(body.topics).toMatchObject([{ underReplicated: 0, offline: 1 }]);
  expect((await browser.get("/api/topics?search=r&internal=false")).body.topics).toMatchObject([
    { name: "careful", underReplicated: 2, underMinIsr: 2 },
    { name: "orders", underReplicated: 3, underMinIsr: 0 },
  ]);
  const marked = [{ isUnderMinIsr: true }, { isUnderMinIsr: true }];
  expect((await browser.get("/api/topics/careful")).body.partitions).toMatchObject(marked);
  expect((await browser.get("/api/topics/orders")).body.partitions[0]).not.toHaveProperty("isUnderMinIsr");
  const orders = await browser.get("/api/topics/orders/records");
  expect(orders.body.records).toHaveLength(3);
  const { partitions } = (await browser.get("/api/topics/alone")).body;
  const offline = partitions.find(({ leader }: { leader: number | null }) => leader === null);
  expect(offline).toMatchObject({ replicas: [3], startOffset: null, endOffset: null });
  expect((await browser.get("/api/topics/alone/records")).body).toMatchObject({
    records: [],
    partitionsRead: 2,
    unreadable: [{ partition: offline.partition, offsets: null }],
  });
  const record = { key: null, value: "x", partition: offline.partition };
  expect(await browser.send("POST", "/api/topics/alone/records", record)).toMatchObject({
    status: 503,
    body: { error: expect.stringContaining("has no leader; a node may be down") },
  });
  expect(await browser.get(`/api/topics/alone/records?partition=${offline.partition}`)).toMatchObject({ status: 503 });
  expect((await browser.send("POST", "/api/topics/alone/records", { key: null, value: "x" })).status).toBe(200);
});

test("names the node that is down and its topics, and advises to start it", async () => {
  const { findings } = (await browser.get("/api/health")).body;
  expect(findings[0]).toMatchObject({
    kind: "nodeDown",
    message: expect.stringMatching(/^node 3 is down: 1 partition offline \(alone\), .*under-replicated \(orders/),
    advice: expect.stringMatching(/^start node 3 /),
  });
  expect(JSON.stringify(findings)).not.toContain("--replication-factor");
});

test("following reports an offline partition", async () => {
  const { body } = await browser.fetch("/api/topics/alone/follow?all=1");
  let text = "";
  for await (const chunk of body!.pipeThrough(new TextDecoderStream())) {
    text += chunk;
    if (text.split("\n\n").length > 2) break;
  }
  expect(text).toMatch(/event: offline\ndata: \{"partitions":\[\d\]\}/);
});

test("reports a lost quorum, although the metadata still lists a majority as online", async () => {
  expect((await browser.get("/api/health")).body.isQuorumLost).toBe(false);
  await kafka.nodes[1]!.stop();
  await vi.waitFor(async () => {
    expect((await browser.get("/api/health")).body).toMatchObject({
      isQuorumLost: true,
      findings: expect.arrayContaining([expect.objectContaining({ kind: "noQuorum", isProblem: true })]),
    });
  }, WAIT);
});
