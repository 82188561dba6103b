import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeDisk } from "@chronik/wal/node";
import { Kafka, logLevel } from "kafkajs";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { assemblyOf } from "../node/broker-node.ts";
import type { Logger } from "../ports.ts";
import { readMetrics } from "../testing/read-metrics.ts";
import { type RunningBroker, type StartBrokerOptions, startBroker } from "./start-broker.ts";

let dataDir: string;
const running: RunningBroker[] = [];
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
});
afterEach(async () => {
  for (const broker of running.splice(0)) await broker.stop();
  rmSync(dataDir, { recursive: true });
});

async function start(options: Partial<StartBrokerOptions> = {}): Promise<RunningBroker> {
  const broker = await startBroker({ dataDir, ...options });
  running.push(broker);
  return broker;
}

const clientOf = ({ bootstrapServer }: RunningBroker) =>
  new Kafka({ brokers: [bootstrapServer], logLevel: logLevel.NOTHING });

async function endOffsets(broker: RunningBroker, topic: string): Promise<string[]> {
  const admin = clientOf(broker).admin();
  await admin.connect();
  try {
    return (await admin.fetchTopicOffsets(topic)).map(({ high }) => high);
  } finally {
    await admin.disconnect();
  }
}

it("keeps records, including compressed ones, across a restart on another port", async () => {
  const first = await start({ options: { partitionCountDefault: 2 } });
  const producer = clientOf(first).producer();
  await producer.connect();
  const messages = [
    { value: "a", partition: 0 },
    { value: "b", partition: 1 },
  ];
  await producer.send({ topic: "t", messages });
  await producer.send({ topic: "t", messages, compression: 1 });
  await producer.disconnect();
  await first.stop();
  await first.stop();
  const second = await start();
  expect(await endOffsets(second, "t")).toEqual(["2", "2"]);
});

it("rejects a directory that is in use, another node's, or unrelated, and suggests a fix", async () => {
  const broker = await start();
  const rejected = (message: string) => expect.objectContaining({ code: "folderNotUsable", message });
  await expect(startBroker({ dataDir })).rejects.toEqual(
    rejected(`${dataDir} is in use by process ${process.pid}: stop it, or choose another directory`),
  );
  await broker.stop();
  await expect(startBroker({ dataDir, options: { nodeId: 2 } })).rejects.toEqual(
    rejected(`${dataDir} belongs to node 1, and this is node 2: choose another directory`),
  );
  const meta = join(dataDir, "meta.properties");
  writeFileSync(meta, readFileSync(meta, "utf8").replace("chronik.format.version=1", ""));
  rmSync(join(dataDir, "raft"), { recursive: true });
  await expect(startBroker({ dataDir })).rejects.toMatchObject({ code: "folderNotUsable" });
  rmSync(meta);
  await expect(startBroker({ dataDir })).rejects.toMatchObject({ code: "folderNotUsable" });
});

it("converts a meta.properties that an editor saved as UTF-16", async () => {
  await (await start()).stop();
  const meta = join(dataDir, "meta.properties");
  const intact = readFileSync(meta, "utf8");
  writeFileSync(meta, `\ufeff${intact}`, "utf16le");
  await (await start()).stop();
  expect(readFileSync(meta, "utf8")).toBe(intact);
});

it("writes a lost meta.properties again, given the cluster id, and does without the file memory", async () => {
  await (await start()).stop();
  const meta = join(dataDir, "meta.properties");
  const original = readFileSync(meta, "utf8");
  rmSync(meta);
  await expect(start()).rejects.toThrow("add the line cluster.id=<id> to it");
  writeFileSync(meta, /cluster\.id=.*/.exec(original)![0]);
  rmSync(join(dataDir, "memory"));
  await (await start()).stop();
  expect(readFileSync(meta, "utf8")).toBe(original);
});

it("reports a journal device that is filling up", async () => {
  const volume = (directory: string) => ({
    totalBytes: 1e12,
    usableBytes: directory.endsWith("journal") ? 5e10 : 5e11,
  });
  const warnings: string[] = [];
  const logger = { debug() {}, info() {}, warn: (message: string) => void warnings.push(message), error() {} };
  const { node } = await start({
    options: { hasJournalDevice: true },
    ports: { disk: { ...nodeDisk, volume }, logger },
  });
  expect(warnings).toEqual([expect.stringContaining("the journal device is filling up")]);
  expect(readMetrics(node.metrics).get("chronik_disk_low")).toBe(1);
  expect(assemblyOf(node)!.health.checks.report().findings).toMatchObject([
    { kind: "lowJournalDisk", isProblem: false },
  ]);
});

it("recovers the directory of a killed node, which earlier releases reject", async () => {
  await (await start()).stop();
  const meta = join(dataDir, "meta.properties");
  writeFileSync(meta, readFileSync(meta, "utf8").replace("format.version=1", "format.version=2"));
  await (await start()).stop();
  expect(readFileSync(meta, "utf8")).toContain("chronik.format.version=1");
});

it("releases the directory if the port is in use", async () => {
  const first = await start({ dataDir: join(dataDir, "first") });
  const port = Number(first.bootstrapServer.split(":")[1]);
  await expect(start({ dataDir: join(dataDir, "second"), port })).rejects.toMatchObject({ code: "EADDRINUSE" });
  await start({ dataDir: join(dataDir, "second") });
});

it("logs to a custom logger", async () => {
  const info = vi.fn<Logger["info"]>();
  const logger = { debug: () => {}, info, warn: () => {}, error: () => {} };
  await start({ ports: { logger } });
  expect(info).toHaveBeenCalledWith("controller election", expect.objectContaining({ role: "leader" }));
});
