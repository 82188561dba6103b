/** @module-tag long */

import { existsSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { at, copy, logged, run, start, useTemporaryRoot } from "../../../test/journal-directories.ts";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { startCluster, startNode } from "../../index.ts";
import { repairLog } from "./log-repair.ts";
import { type MetadataResetFlags, resetMetadata } from "./metadata-reset.ts";

useTemporaryRoot();

function remove(...names: string[]): void {
  for (const name of names) rmSync(at(`data/${name}`), { recursive: true, force: true });
}

/** Flips a bit of the last occurrence of a text in the files of a journal. */
function corrupt(journal: string, text: string): void {
  const paths = readdirSync(at(journal)).map((name) => at(`${journal}/${name}`));
  const path = paths.findLast((each) => readFileSync(each).includes(text))!;
  const bytes = readFileSync(path);
  bytes[bytes.lastIndexOf(text)]! ^= 1;
  writeFileSync(path, bytes);
}

async function resetRaft(data = "data", flags: MetadataResetFlags = { yes: true }): Promise<string> {
  const output = new RecordedOutput();
  await resetMetadata(at(data), flags, output);
  return output.text;
}

describe("a single node", () => {
  it.each([
    [["checkpoint"], false],
    [["checkpoint", "checkpoint.copy"], true],
    [["journal"], true],
    [["journal", "checkpoint", "checkpoint.copy"], true],
    [["journal", "checkpoint", "checkpoint.copy", "memory", "t-0/partition.metadata"], true],
  ])("serves all records without %j", async (lost, reportsLoss) => {
    await run("data", null);
    remove(...lost);
    expect(await run("data", null)).toBe(2);
    expect(/acknowledged records may be lost/.test(logged.join())).toBe(reportsLoss);
    expect(await run("data", null)).toBe(3);
    expect(logged).toEqual([]);
  });

  it("keeps the records after a corrupt write in the journal of a killed process", async () => {
    const node = await start("first", null);
    await node.produce("t", [{ value: "before" }]);
    await node.produce("t", [{ value: "damaged" }]);
    await expect
      .poll(() => readFileSync(at(`first/t-0/${"0".repeat(20)}.log`)).includes("damaged"), { timeout: 60_000 })
      .toBe(true);
    await node.produce("t", [{ value: "after" }]);
    copy("first", "data");
    await node.close();
    corrupt("data/journal", "damaged");
    expect(await run("data", null)).toBe(4);
  });
});

describe("chronik journal reset --raft", () => {
  const topics = [
    { name: "t", partitions: 2, configs: { "retention.ms": "123456789" } },
    { name: "second", configs: { "max.message.bytes": "777777" } },
  ];

  async function prepare(): Promise<void> {
    const node = await startNode({ dataDir: at("data"), topics });
    await node.produce("t", [{ value: "v", partition: 1 }]);
    await node.produce("second", [{ value: "v" }]);
    await node.close();
  }

  /** Returns the number of records of each topic after one more was written to `t`. */
  async function counts(): Promise<number[]> {
    const node = await startNode({ dataDir: at("data") });
    try {
      await node.produce("t", [{ value: "v", partition: 1 }]);
      return [(await node.records("t")).length, (await node.records("second")).length];
    } finally {
      await node.close();
    }
  }

  it.each([[["raft"]], [["raft", "memory"]], [["raft", "memory", "journal", "checkpoint", "checkpoint.copy"]]])(
    "rebuilds the topics from their logs without %j",
    async (lost) => {
      await prepare();
      remove(...lost);
      await expect(counts()).rejects.toThrow(/chronik journal reset \S+ --raft/);
      expect(await resetRaft("data", {})).toMatch(/unlimited retention.*second.*Dry run/s);
      await expect(counts()).rejects.toThrow(/--raft/);
      await resetRaft();
      expect(await counts()).toEqual([2, 1]);
      expect(await counts()).toEqual([3, 1]);
    },
  );

  it.each([
    ["only the segments are left", /^(?!.*\.log$)/],
    ["meta.properties is lost too", /^raft.|^meta\.properties/],
    ["a topic id is lost too", /^raft.|^journal|^checkpoint|^(t-1|second-0).partition\.metadata/],
  ])("keeps the records if %s", async (_, isLost) => {
    await prepare();
    const names = readdirSync(at("data"), { recursive: true, encoding: "utf8" });
    remove(...names.filter((name) => isLost.test(name) && statSync(at(`data/${name}`)).isFile()));
    await expect(counts()).rejects.toThrow(/chronik journal reset \S+ --raft/);
    expect(await resetRaft("data", {})).toMatch(/second.*Dry run/s);
    await expect(counts()).rejects.toThrow(/--raft/);
    await resetRaft();
    expect(await counts()).toEqual([2, 1]);
    expect(await counts()).toEqual([3, 1]);
  });

  it("keeps the intact entries, and turns off the retention that a lost one may have extended", async () => {
    await prepare();
    corrupt("data/raft", "777777");
    await expect(counts()).rejects.toThrow(/--raft/);
    const text = await resetRaft();
    expect(text).toMatch(/other configuration:\n {2}second\nRetention is turned off/);
    expect(text).toContain("chronik configs set --topic t 'retention.ms=123456789'");
    expect(await counts()).toEqual([2, 1]);
    expect(await resetRaft()).toMatch(/is intact/);
  });

  it("completes an interrupted reset", async () => {
    await prepare();
    remove("raft");
    await resetRaft();
    renameSync(at("data/raft"), at("data/raft.rebuilt"));
    await expect(counts()).rejects.toThrow(/--raft/);
    expect(await resetRaft()).toMatch(/interrupted/);
    expect(await counts()).toEqual([2, 1]);
  });

  it.each([
    ["corrupt", () => corrupt("cluster/node-1/raft", "777777")],
    ["missing", () => rmSync(at("cluster/node-1/raft"), { recursive: true })],
  ])("is rejected on a node of a cluster whose metadata log is %s", async (_, damage) => {
    const cluster = await startCluster({ nodes: 2, dataDir: at("cluster"), topics });
    await cluster.close();
    damage();
    await expect(resetRaft("cluster/node-1")).rejects.toThrow(/nothing was changed.*other nodes/);
    expect(existsSync(at("cluster/node-1/memory"))).toBe(true);
    expect(await resetRaft("cluster/node-1", { yes: true, acceptLoss: true })).toMatch(/new cluster.*Done/s);
  });

  it("gives up tiered records only on request, and then reports a loss", async () => {
    const tiered = [{ name: "t", configs: { "remote.storage.enable": "true" } }];
    const configs = { "remote.storage.url": `file://${at("store")}` };
    const node = await startNode({ dataDir: at("data"), topics: tiered, configs });
    await node.produce("t", [{ value: "v" }]);
    // The backup's thread exists only in the build.
    await expect(node.close()).rejects.toThrow("no complete restore point");
    remove("raft");
    await expect(resetRaft()).rejects.toThrow(/nothing was changed.*tiered topics.*chronik restore/);
    await resetRaft("data", { yes: true, acceptLoss: true });
    expect(await run("data", null)).toBe(2);
    expect(logged.join()).toMatch(/acknowledged records may be lost/);
  });
});

it.each([
  ["another segment, and keeps the dropped records", 2, ["00000000000000000001.log"]],
  ["the same segment, and leaves nothing behind", 1, []],
])("a replica follows a repaired log after losing %s", async (_, otherSegment, kept) => {
  const configs = { "segment.bytes": "1048576", "unclean.leader.election.enable": "true" };
  const options = { nodes: 2, dataDir: at("cluster") };
  const first = await startCluster({ ...options, topics: [{ name: "t", replicationFactor: 2, configs }] });
  for (let count = 0; count < 4; count++) await first.produce("t", [{ value: "x".repeat(700_000) }]);
  await first.close();
  rmSync(at("cluster/node-1/t-0/00000000000000000001.log"));
  rmSync(at(`cluster/node-2/t-0/0000000000000000000${otherSegment}.log`));
  const flags = { partition: "t-0", dropCorrupt: true, yes: true, acceptLoss: true } as const;
  await repairLog(at("cluster/node-1"), flags, new RecordedOutput());
  const second = await startCluster(options);
  const names = (suffix: string) => readdirSync(at("cluster/node-2")).filter((name) => name.endsWith(suffix));
  const hasRefilled = () => existsSync(at(`cluster/node-2/t-0/0000000000000000000${otherSegment}.log`));
  try {
    await expect
      .poll(() => names("-retained").length + names("-stray").length + Number(hasRefilled()), { timeout: 30_000 })
      .toBeGreaterThan(0);
    await expect.poll(() => names("-retained"), { timeout: 30_000 }).toEqual([]);
    const strays = names("-stray").flatMap((name) => readdirSync(at(`cluster/node-2/${name}`)));
    expect(strays.filter((name) => name.endsWith("01.log"))).toEqual(kept);
    expect(strays.length > 0).toBe(kept.length > 0);
    expect(await second.records("t")).toHaveLength(3);
  } finally {
    await second.close();
  }
});
