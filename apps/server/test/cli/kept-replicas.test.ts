import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { movePartitions, showStatus } from "@chronik/cli/client-commands";
import { withCluster } from "@chronik/cli/testing";
import { changeConfigs, startReassignments } from "@chronik/client";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import { RecordedOutput } from "../storage-directory.ts";

const WAIT = { timeout: 60_000, interval: 200 };

test("a move does not keep only a replica that status reports", { tags: ["long"], timeout: 120_000 }, async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-kept-replicas-"));
  const cluster = await startCluster({ dataDir });
  onTestFinished(() => cluster.close().finally(() => rmSync(dataDir, { recursive: true })));
  const bootstrapServer = cluster.nodes.map(({ port }) => ({ host: "127.0.0.1", port }));
  const flags = { bootstrapServer, json: true, yes: true, wait: true } as const;
  // With this minimum, the corrupt replica cannot leave the ISR to be replaced.
  await cluster.createTopic({ name: "t", configs: { "segment.ms": 1, "min.insync.replicas": 3 } });
  await withCluster(flags, (client) =>
    startReassignments(client, [{ topic: "t", partition: 0, from: [], to: [1, 2, 3] }]),
  );
  const log = join(
    dataDir,
    readdirSync(dataDir, { recursive: true })
      .map(String)
      .sort()
      .find((path) => path.endsWith("t-0"))!,
  );
  const segments = () =>
    readdirSync(log)
      .filter((name) => name.endsWith(".log"))
      .sort();
  while (segments().length < 5) await cluster.produce("t", ["value"]);
  const status = async () => {
    const output = new RecordedOutput();
    await showStatus({ bootstrapServer }, output);
    return output.text;
  };
  await cluster.nodes[0]!.stop();
  await cluster.nodes[0]!.start();
  await expect.poll(status, WAIT).toMatch(/cluster: +healthy/);
  rmSync(join(log, segments()[2]!));
  const rate = { name: "log.scrubber.io.max.bytes.per.second", value: String(2 ** 26) };
  await withCluster(flags, (client) => changeConfigs(client, { type: "broker", id: 1 }, [rate]));
  await expect.poll(status, WAIT).toContain("the replica of t-0 on node 1");

  const move = (...to: number[]) => movePartitions("t", 0, { ...flags, to }, new RecordedOutput());
  await expect(move(1)).rejects.toThrow(/t-0: .*the replica on node 1 .*only intact copy/);
  expect(await move(2, 3)).toBe(0);
});
