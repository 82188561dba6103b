/**
 * Tiered records while leaders and replicas change.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import { expect, onTestFinished } from "vitest";
import {
  backUp,
  committedValues,
  connectProducer,
  start,
  startCluster,
  succeed,
  TIERED,
  test,
  transact,
  untilTransactionsEnd,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";

test("a former leader does not serve an aborted transaction from what it has cached", async ({ bucket, logger }) => {
  // A periodic retention check could refresh what the former leader has cached.
  const configs = { ...bucket.configs, "log.retention.check.interval.ms": 3_600_000 };
  const kafka = await startCluster({ nodes: 2, configs, logger });
  await kafka.createTopic({ name: "clicks", replicationFactor: 2, configs: TIERED, records: ["old"] });
  const lead = (replicas: string) => succeed(kafka, `partitions move clicks 0 --to ${replicas} --yes`);
  const read = async () => (await chronik(kafka, "consume clicks --isolation-level read_committed")).output;
  const move = async (lastOffset: number) => {
    await backUp(kafka);
    await eventually("clicks to be moved", () =>
      kafka.advanceTime(10).then(() => logger.hasMoved("clicks", lastOffset)),
    );
  };
  const producer = await connectProducer(kafka);
  const transaction = await producer.transaction();
  await transaction.send({ topic: "clicks", messages: [{ value: "aborted" }] });
  await lead("1,2");
  await move(0);
  expect(await read()).toMatch(/^old$/m);
  await lead("2,1");
  await transaction.abort();
  await untilTransactionsEnd(kafka, "clicks");
  await kafka.produce("clicks", ["new"]);
  await move(3);
  await lead("1,2");
  expect(await read()).toBe("old\nnew\n");
});

test("no segment leaves the disks while a follower has another directory for the backup", async ({ url, cwd }) => {
  const port = await findBasePort();
  const voters = [0, 1].map((at) => `${at + 1}@127.0.0.1:${port + 100 + at}`).join();
  const nodes = [0, 1].map((at) => {
    const configs = [
      `listeners=PLAINTEXT://127.0.0.1:${port + at},CONTROLLER://127.0.0.1:${port + 100 + at}`,
      `remote.storage.url=${url}-${at}`,
      "remote.backup.max.age.ms=3000",
      "log.retention.check.interval.ms=200",
    ];
    const flags = `start --node-id ${at + 1} --data node-${at} --cluster-id c --voters ${voters} --admin-port 0`;
    const node = new ChronikProcess([flags, ...configs].join(" -o ").split(" "), { cwd });
    onTestFinished(() => node.signal("SIGKILL"));
    return node;
  });
  for (const node of nodes) await node.prints("is ready");
  const brokers = [`127.0.0.1:${port}`];
  const tiered = "--config remote.storage.enable=true --config local.retention.ms=1 --config segment.ms=1";
  await succeed({ brokers }, `topics create clicks --partitions 2 --replication-factor 2 ${tiered}`);
  const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
  await producer.connect();
  await producer.send({ topic: "clicks", messages: [0, 1].map((partition) => ({ partition, value: "old" })) });
  await producer.disconnect();
  const log = () => nodes.map(({ stdout, stderr }) => stdout + stderr).join("");
  await eventually("a warning", async () =>
    /cannot use remote storage for a tiered partition.*must be shared/.test(log()),
  );
  expect(log()).not.toContain("records moved to remote storage");
  for (const node of nodes) node.signal("SIGKILL");
  await Promise.all(nodes.map((node) => node.exited()));
});

test("a producer continues on a new replica that has only its marker, because its records are tiered", async ({
  bucket,
  logger,
}) => {
  const kafka = await startCluster({ nodes: 2, configs: bucket.configs, logger });
  await kafka.createTopic({ name: "clicks", replicationFactor: 1, configs: TIERED });
  await succeed(kafka, "partitions move clicks 0 --to 1 --yes");
  const producer = await connectProducer(kafka);
  const first = await producer.transaction();
  await first.send({ topic: "clicks", messages: [{ value: "first" }] });
  // The next record starts a new segment only if this one is older than `segment.ms`.
  await sleep(5);
  // Its timestamp keeps this record and the marker on disk.
  await kafka.produce("clicks", [{ value: "plain", timestamp: Date.now() + 600_000 }]);
  await first.commit();
  expect(await committedValues(kafka, "clicks")).toEqual(["first", "plain"]);
  await backUp(kafka);
  await logger.untilMoved("clicks", 0);
  await succeed(kafka, "partitions move clicks 0 --to 2 --yes");
  const second = await producer.transaction();
  await second.send({ topic: "clicks", messages: [{ value: "second" }] });
  await second.commit();
  expect(await committedValues(kafka, "clicks")).toEqual(["first", "plain", "second"]);
});

test("the unclean election of a replica that ends before the tiered records keeps them all", async ({
  bucket,
  url,
  logger,
}) => {
  const cluster = await startCluster({ nodes: 3, configs: bucket.configs, logger });
  const first = { brokers: cluster.brokers.slice(0, 1) };
  const [, leader, follower] = cluster.nodes;
  await cluster.createTopic({ name: "clicks", replicationFactor: 2, configs: { ...TIERED, "min.insync.replicas": 1 } });
  await succeed(first, "partitions move clicks 0 --to 2,3 --yes");
  await backUp(first);
  await cluster.produce("clicks", ["replicated"]);
  await follower!.stop();
  const producer = await connectProducer(first);
  await transact(producer, "clicks", "aborted", "abort");
  await transact(producer, "clicks", "committed", "commit");
  await logger.untilMoved("clicks", 4);
  // Its timestamp keeps this record on the leader's disk, so the election loses it.
  await cluster.produce("clicks", [{ value: "lost", timestamp: Date.now() + 600_000 }]);
  await leader!.stop();
  await follower!.start();
  await succeed(first, "partitions elect clicks --unclean --yes");
  expect(await committedValues(first, "clicks")).toEqual(["replicated", "committed"]);

  await cluster.produce("clicks", ["later"]);
  await leader!.start();
  await succeed(first, "partitions move clicks 0 --to 2 --yes");
  const kept = [
    [0, "replicated"],
    [1, "aborted"],
    [3, "committed"],
    [5, "later"],
  ].map(([offset, value]) => ({ offset, value }));
  expect(await cluster.records("clicks")).toMatchObject(kept);
  expect(await succeed(first, "partitions acknowledge-loss --all")).toContain("in clicks-0 from offset 5");
  await backUp(first);
  expect(await (await start({ from: { url } })).records("clicks")).toMatchObject(kept);
});

test("the tiered records outlive the disk of the only replica", async ({ bucket, url, logger, cwd }) => {
  const dataDir = join(cwd, "data");
  const cluster = await startCluster({ nodes: 3, dataDir, configs: bucket.configs, logger });
  await cluster.createTopic({ name: "clicks", replicationFactor: 1, configs: TIERED });
  await succeed(cluster, "partitions move clicks 0 --to 3 --yes");
  await backUp(cluster);
  await cluster.produce("clicks", ["first", "second"]);
  await logger.untilMoved("clicks", 1);
  const node = cluster.nodes[2]!;
  await node.stop();
  fs.rmSync(join(dataDir, "node-3"), { recursive: true });
  await node.start();
  await succeed(cluster, "partitions elect clicks --unclean --yes");
  await cluster.produce("clicks", ["later"]);
  await logger.untilMoved("clicks", 2);
  const kept = ["first", "second", "later"].map((value, offset) => ({ offset, value }));
  expect(await cluster.records("clicks")).toMatchObject(kept);
  await backUp(cluster);
  expect(await (await start({ from: { url } })).records("clicks")).toMatchObject(kept);
});
