import { Cluster, resetOffsets } from "@chronik/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import { Browser } from "./browser.ts";
import { configOf, serveConsole } from "./serve-console.ts";

test("marks a group's lag as partial while one of its partitions is offline", async () => {
  const kafka = await startCluster();
  onTestFinished(() => kafka.close());
  const { port } = kafka.nodes[0]!;
  const config = configOf({ listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0` });
  const served = await serveConsole({ config, ports: { PLAINTEXT: port }, broker: () => undefined });
  onTestFinished(() => served.close());
  const client = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => client.close());
  await kafka.createTopic({ name: "alone", partitions: 3, replicationFactor: 1 });
  const offsets = [0, 1, 2].map((partition) => ({ topic: "alone", partition, offset: 0 }));
  await resetOffsets(client, "billing", offsets, "consumer");
  const browser = new Browser(served.url);
  await browser.open();
  const group = async () => (await browser.get("/api/groups/billing")).body;
  expect(await group()).not.toHaveProperty("isLagPartial");
  await kafka.nodes[2]!.stop();
  await vi.waitFor(async () => expect(await group()).toMatchObject({ totalLag: "0", isLagPartial: true }), 30_000);
});
