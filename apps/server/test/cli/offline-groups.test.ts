import { describeGroupsCommand, listGroupsCommand, showStatus } from "@chronik/cli/client-commands";
import { Cluster, commitOffsets } from "@chronik/client";
import { createTopics } from "@chronik/kafka-protocol";
import { expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import { Browser } from "../console/browser.ts";
import { configOf, serveConsole } from "../console/serve-console.ts";
import { RecordedOutput } from "../storage-directory.ts";

const WAIT = { timeout: 30_000, interval: 100 };

test("does not report a group as absent or caught up because a partition is offline", { tags: "long" }, async () => {
  const configs = { "offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1 };
  const kafka = await startCluster({ configs });
  onTestFinished(() => kafka.close());
  const flags = { bootstrapServer: kafka.nodes.map(({ port }) => ({ host: "127.0.0.1", port })) };
  const client = new Cluster(flags.bootstrapServer);
  onTestFinished(() => client.close());
  const coordinator = await client.coordinatorOf("billing");
  const leader = (coordinator % 3) + 1;
  const assignments = [{ partitionIndex: 0, brokerIds: [leader] }];
  const topics = [{ name: "orders", numPartitions: -1, replicationFactor: -1, assignments }];
  await client.request("any", createTopics, { topics, timeoutMs: 30_000 });
  await kafka.produce("orders", ["a", "b"]);
  await commitOffsets(client, { group: "billing", offsets: [{ topic: "orders", partition: 0, offset: 0 }] });
  const textOf = async (command: (output: RecordedOutput) => Promise<unknown>) => {
    const output = new RecordedOutput();
    await command(output);
    return output.text;
  };
  const status = () => textOf((output) => showStatus(flags, output));
  await vi.waitFor(async () => expect(await status()).toContain("billing (2)"), WAIT);

  await kafka.nodes[leader - 1]!.stop();
  await vi.waitFor(
    async () =>
      expect(await status()).toMatch(/offline \(orders-0\).*groups: +unavailable .* of orders has no leader/s),
    WAIT,
  );
  await vi.waitFor(async () => {
    const described = await textOf((output) => describeGroupsCommand(["billing"], flags, output));
    expect(described).toContain("lag 0 without the unavailable or deleted partitions");
  }, WAIT);

  await kafka.nodes[leader - 1]!.start();
  await vi.waitFor(async () => expect(await status()).toContain("billing (2)"), WAIT);
  await kafka.nodes[coordinator - 1]!.stop();
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  onTestFinished(() => stderr.mockRestore());
  await vi.waitFor(async () => {
    await listGroupsCommand(flags, new RecordedOutput());
    expect(stderr).toHaveBeenCalledWith(expect.stringContaining("groups may be missing"));
    expect(await status()).toMatch(/offline \(__consumer_offsets-0\).*groups: +unavailable/s);
  }, WAIT);

  const { port } = kafka.nodes[leader - 1]!;
  const config = configOf({ listeners: `PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:0` });
  const served = await serveConsole({ config, ports: { PLAINTEXT: port }, broker: () => undefined });
  onTestFinished(() => served.close());
  const browser = new Browser(served.url);
  await browser.open();
  expect((await browser.get("/api/groups")).body).toEqual({ total: 0, groups: [], isIncomplete: true });
});
