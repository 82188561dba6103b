import { afterEach, expect, test } from "vitest";
import { KafkaUser } from "../../../test/kafka-user.ts";
import { nodeConfigs } from "../configs.ts";
import { Member } from "../member.ts";
import { silentLogger } from "../silent-logger.ts";
import { type MemoryMachine, memoryMachine } from "./memory-machine.ts";

const started: Member[] = [];
afterEach(async () => {
  for (const member of started.splice(0)) await member.stop();
});

const dataDir = "/memory/node-1";

async function start(machine: MemoryMachine) {
  const configs = nodeConfigs({ nodeId: 1, port: 0, raftPort: 0, dataDir });
  const member = new Member({ configs, logger: silentLogger, machine });
  started.push(member);
  const { listeners } = await member.start();
  const brokers = [`127.0.0.1:${Object.values(listeners)[0]}`];
  return { member, using: <Result>(work: (user: KafkaUser) => Promise<Result>) => KafkaUser.of({ brokers }, work) };
}

test("a stopped node keeps its data when it restarts on the same machine", async () => {
  const machine = memoryMachine();
  const { member, using } = await start(machine);
  await using((user) => user.write("orders", "one"));
  const { clusterId } = machine;
  await member.stop();
  const again = await start(machine);
  await again.using((user) => user.write("orders", "two"));
  expect(await again.using((user) => user.read("orders"))).toEqual(["one", "two"]);
  expect(machine.clusterId).toBe(clusterId);
});

test("two nodes cannot run on one machine", async () => {
  const machine = memoryMachine();
  await start(machine);
  await expect(start(machine)).rejects.toThrow(`the data directory ${dataDir} is in use by this node`);
});

test("a directory that lost data gets a new id and keeps it", async () => {
  const machine = memoryMachine();
  const options = { path: dataDir, nodeId: 1, clusterId: null };
  const directory = await machine.openDirectory(options);
  expect(directory.isNew).toBe(true);
  const renewed = machine.renewDirectory(directory, { keepsLogs: true });
  expect(renewed.directoryId).not.toBe(directory.directoryId);
  await renewed.release();
  const { clusterId, directoryId } = renewed;
  const earlierDirectoryIds = [directory.directoryId];
  expect(await machine.openDirectory(options)).toMatchObject({
    isNew: false,
    clusterId,
    directoryId,
    earlierDirectoryIds,
  });
});
