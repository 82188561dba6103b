// Checks the built server on Node.js for Windows. main.ts starts it.

import assert from "node:assert/strict";
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, type ISocketFactory, Kafka, logLevel } from "kafkajs";
import type { RunningCluster, RunningKafka, RunningNode } from "../../../apps/server/src/index.ts";
import type * as Wal from "../../../packages/wal/src/nodejs/index.ts";
import { run } from "../../../scripts/bootstrap.mjs";
import { CHRONIK, importServer } from "../../built-server.ts";

assert.equal(process.platform, "win32");
process.env.KAFKAJS_NO_PARTITIONER_WARNING = "1";

const BUILT_WAL = new URL("../../../packages/wal/dist/nodejs/index.js", import.meta.url);
const { nodeDisk, openLog }: typeof Wal = await import(BUILT_WAL.href);
const { startCluster, startNode } = await importServer();

const WAIT_MS_MAX = 45_000;
const HOUR_MS = 3_600_000;
const scratch = mkdtempSync(join(tmpdir(), "chronik smoke é "));
const children: ChildProcess[] = [];

/** Each receives the path of a directory that does not exist yet. */
const checks: Readonly<Record<string, (directory: string) => Promise<void> | void>> = {
  "startNode in memory": () => restartAndFork(startNode({ memory: true })),
  "startNode on disk": () => restartAndFork(startNode()),
  "startCluster in memory": () => restartAndFork(startCluster({ memory: true })),
  "startCluster on disk": () => restartAndFork(startCluster()),

  async "reserved names, trailing dots and names that differ only in case"(dataDir) {
    const names = ["con", "nul.txt", "aux.", "Orders", "orders"];
    await (await startNode({ dataDir, topics: names.map((name) => ({ name, records: [name] })) })).close();
    await using kafka = await startNode({ dataDir });
    for (const name of names) assert.deepEqual(await valuesOf(kafka, name), [name]);
    await withAdmin(kafka.brokers, (admin) => admin.deleteTopics({ topics: names }));
  },

  async "topic deletion and re-creation"(dataDir) {
    await using kafka = await startNode({ dataDir });
    for (let round = 0; round < 5; round++) {
      if (round > 0) await withAdmin(kafka.brokers, (admin) => admin.deleteTopics({ topics: ["orders"] }));
      await kafka.createTopic({ name: "orders", partitions: 3, records: [`round ${round}`] });
      assert.deepEqual(await valuesOf(kafka, "orders"), [`round ${round}`]);
    }
    await until("the old directories are removed", () => namesIn(dataDir, /^orders-/).length === 3);
    await restart(kafka);
    assert.deepEqual(await valuesOf(kafka, "orders"), ["round 4"]);
  },

  async "retention and compaction"(dataDir) {
    const topics = [
      { name: "expiring", configs: { "segment.ms": HOUR_MS, "retention.ms": HOUR_MS } },
      {
        name: "compacted",
        configs: { "segment.ms": 1, "cleanup.policy": "compact", "min.cleanable.dirty.ratio": 0 },
      },
    ];
    await using kafka = await startNode({ dataDir, topics, configs: { "log.cleaner.backoff.ms": 100 } });
    const produce = (...values: string[]) =>
      Promise.all(
        topics.map(({ name }) =>
          kafka.produce(
            name,
            values.map((value) => ({ key: value[0]!, value })),
          ),
        ),
      );
    await produce("a1", "a2", "a3");
    await kafka.advanceTime(2 * HOUR_MS);
    // Compaction follows the real clock, and skips the active segment.
    await sleep(10);
    await produce("b1");
    await until("old records are removed", async () => {
      await kafka.advanceTime(60_000);
      return (await valuesOf(kafka, "compacted")).length === 2 && (await valuesOf(kafka, "expiring")).length === 1;
    });
    await restart(kafka);
    assert.deepEqual(await valuesOf(kafka, "compacted"), ["a3", "b1"]);
    assert.deepEqual(await valuesOf(kafka, "expiring"), ["b1"]);
    assert.equal(namesIn(join(dataDir, "expiring-0"), /\.log$/).length, 1);
  },

  async "the WAL adapter: open files and the directory lock"(directory) {
    nodeDisk.makeFolder(directory);
    const first = join(directory, "first");
    const second = join(directory, "second");
    const opened = [nodeDisk.open(first, "create"), nodeDisk.open(second, "create")];
    nodeDisk.rename(second, first);
    nodeDisk.remove(first);
    opened.push(nodeDisk.open(first, "create"));
    assert.deepEqual(nodeDisk.list(directory), ["first"]);
    nodeDisk.remove(directory);
    assert.equal(nodeDisk.exists(directory), false);
    nodeDisk.makeFolder(directory);
    for (const file of opened) file.close();
    assert.deepEqual(readdirSync(directory), []);

    const log = await openLog(directory);
    await assert.rejects(openLog(directory.toUpperCase()), { code: "folderInUse" });
    await log.close();
    await (await openLog(directory)).close();
  },

  async "chronik start: directory lock, kill and recovery"(dataDir) {
    const port = await freePort();
    const ports = ["--port", String(port), "--raft-port", String(await freePort()), "--admin-port", "0"];
    const args = ["start", "--data", dataDir, "--topic", "orders", "--print", "json", ...ports];
    for (const value of ["first", "second"]) {
      const { child } = await chronik([CHRONIK, ...args], /"bootstrapServers"/);
      const producer = client([`127.0.0.1:${port}`]).producer();
      await producer.connect();
      await producer.send({ topic: "orders", messages: [{ value }] });
      await producer.disconnect();
      await assert.rejects(startNode({ dataDir }), { code: "FOLDER_IN_USE" });
      child.kill();
      await once(child, "exit");
    }
    await using kafka = await startNode({ dataDir });
    assert.deepEqual(await valuesOf(kafka, "orders"), ["first", "second"]);
    execFileSync(process.execPath, [CHRONIK, "log", "verify", join(dataDir, "orders-0")], { encoding: "utf8" });
  },

  async "chronik cluster: clean shutdown"(dataDir) {
    // One process cannot send Ctrl-C to another, so the supervisor raises the event itself.
    const interrupt = "data:text/javascript,process.stdin.on('data',()=>process.emit('SIGINT','SIGINT'))";
    const args = ["cluster", "--data", dataDir, "--base-port", String(await freeBasePort())];
    const { child, output } = await chronik(["--import", interrupt, CHRONIK, ...args], /^bootstrap servers: /m);
    child.stdin.write("\n");
    assert.deepEqual(await once(child, "exit"), [0, null], output());
  },

  "the repository's scripts start their tools"() {
    run("pnpm", ["--version"]);
  },
};

async function restartAndFork(starting: Promise<RunningNode | RunningCluster>): Promise<void> {
  await using kafka = await starting;
  await kafka.createTopic({ name: "orders", records: ["first"] });
  await restart(kafka);
  await kafka.produce("orders", ["second"]);
  await using fork = await kafka.fork();
  assert.deepEqual(await valuesOf(fork, "orders"), ["first", "second"]);
}

async function restart(kafka: RunningNode | RunningCluster): Promise<void> {
  for (const node of "nodes" in kafka ? kafka.nodes : [kafka]) {
    await node.stop();
    await node.start();
  }
}

async function withAdmin(brokers: string[], use: (admin: Admin) => Promise<void>): Promise<void> {
  const admin = client(brokers).admin();
  await admin.connect();
  await use(admin).finally(() => admin.disconnect());
}

function client(brokers: string[]): Kafka {
  // KafkaJS's default sockets enable keep-alive before they connect, which fails under Wine.
  const socketFactory: ISocketFactory = ({ host, port, onConnect }) => connect({ host, port }, onConnect);
  return new Kafka({ brokers, socketFactory, logLevel: logLevel.NOTHING });
}

async function valuesOf(kafka: RunningKafka, topic: string): Promise<unknown[]> {
  return (await kafka.records(topic)).map(({ value }) => value);
}

function namesIn(directory: string, pattern: RegExp): string[] {
  return readdirSync(directory).filter((name) => pattern.test(name));
}

/** Starts Node.js and waits until its output matches. */
async function chronik(args: readonly string[], expected: RegExp) {
  const child = spawn(process.execPath, args, { cwd: scratch });
  children.push(child);
  let text = "";
  let isClosed = false;
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (bytes) => (text += bytes));
  child.on("close", () => (isClosed = true));
  await until(`the output matches ${expected}`, () => isClosed || expected.test(text)).catch(() => {});
  assert.match(text, expected);
  return { child, output: () => text };
}

/** Returns a port such that the nine ports of `chronik cluster` are free. */
async function freeBasePort(): Promise<number> {
  for (;;) {
    // Below the ephemeral ports, one of which a connection of the first node could take.
    const base = randomInt(20_000, 30_000);
    const ports = [0, 100, 200].flatMap((above) => [0, 1, 2].map((index) => base + above + index));
    const outcomes = await Promise.allSettled(ports.map((port) => freePort(port)));
    if (outcomes.every(({ status }) => status === "fulfilled")) return base;
  }
}

async function freePort(wanted = 0): Promise<number> {
  const server = createServer().listen(wanted, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}

async function until(what: string, condition: () => Promise<boolean> | boolean): Promise<void> {
  const endMs = performance.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    assert(performance.now() < endMs, `timed out waiting until ${what}`);
    await sleep(100);
  }
}

const selected = Object.entries(checks).filter(([name]) => name.includes(process.argv[2] ?? ""));
assert(selected.length > 0, `no check matches ${process.argv[2]}`);
let failures = 0;
for (const [index, [name, check]] of selected.entries()) {
  const startMs = performance.now();
  try {
    await check(join(scratch, String(index)));
    console.log(`ok      ${name} (${((performance.now() - startMs) / 1000).toFixed(1)} s)`);
  } catch (error) {
    failures++;
    console.log(`FAILED  ${name}\n`, error);
  }
  for (const child of children.splice(0)) child.kill();
}
rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
process.exit(failures === 0 ? 0 : 1);
