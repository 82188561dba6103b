/** @module-tag long */

import * as fs from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { CheckpointFile } from "@chronik/cli/testing";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { ChronikProcess } from "./chronik-process.ts";

// Only the bundle has the worker thread of the object store.
const built: typeof import("../src/embedded/start.ts") = createRequire(import.meta.url)("../dist/index.cjs");

const STORED = "stored a last restore point";

let cwd: string;
let url: string;
/** What the nodes have logged about their last restore points. */
let outcomes: string[];
beforeEach(() => {
  cwd = fs.mkdtempSync(join(tmpdir(), "chronik-backup-"));
  url = pathToFileURL(join(cwd, "bucket")).href;
  outcomes = [];
  onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
});

/** No round starts on its own during a test, and a slow machine does not reach the time limit. */
function options() {
  const log = (message: string, fields?: Record<string, unknown>) => {
    if (/last restore point|before the shutdown/.test(message)) outcomes.push(String(fields?.reason ?? message));
  };
  const configs = {
    "remote.storage.url": url,
    "remote.backup.max.age.ms": 3_600_000,
    "remote.backup.shutdown.timeout.ms": 600_000,
  };
  return { memory: true, configs, logger: { debug: log, info: log, warn: log, error: log }, topics: ["orders"] };
}

async function restoredValues(): Promise<unknown[]> {
  await using node = await built.startNode({ memory: true, from: { url } });
  return (await node.records("orders")).map(({ value }) => value);
}

async function chronik(command: string, env: Record<string, string>) {
  const child = new ChronikProcess(command.split(" "), { cwd, env });
  return { code: await child.exited(), output: child.stdout + child.stderr };
}

test("a single node stores its last records when it is closed, and its fork stores nothing", async () => {
  await using node = await built.startNode(options());
  await node.produce("orders", ["one", "two"]);
  await (await node.fork()).close();
  expect(outcomes).toEqual([]);
  await node.close();
  expect(outcomes).toEqual([STORED]);
  expect(await restoredValues()).toEqual(["one", "two"]);
});

test("nodes that are stopped together store their last records", async () => {
  await using cluster = await built.startCluster(options());
  await cluster.produce("orders", ["one", "two"]);
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  expect(outcomes).toContain(STORED);
  expect(await restoredValues()).toEqual(["one", "two"]);
});

test("the last of several nodes does not wait for a restore point without a quorum", async () => {
  await using cluster = await built.startCluster(options());
  await cluster.produce("orders", ["one"]);
  for (const node of cluster.nodes) await node.stop();
  expect([outcomes[0], outcomes[2]]).toEqual([STORED, "the last restore point already has the records of this node"]);
  expect(await restoredValues()).toEqual(["one"]);
});

test("backup verify resumes from its checkpoint, unless it is told to start over", async () => {
  await using node = await built.startNode(options());
  await node.produce("orders", ["precious"]);
  await node.close();
  const name = fs.readdirSync(join(cwd, "bucket")).find((each) => each !== ".incoming")!;
  const marker = fs
    .readdirSync(join(cwd, "bucket", name, "points"))
    .sort()
    .at(-1)!;
  const [round, , random] = marker.split("-");
  const env = { XDG_CACHE_HOME: join(cwd, "cache") };
  const file = new CheckpointFile(`${url}/${name}`, { at: "0s" }, env);
  const damage = [{ firstOffset: 0, endOffset: 1, problem: "found earlier", objects: 1, lastObject: "a" }];
  const progress = new Map([["orders-0", { offset: 1, readBytes: 0, damage }]]);
  const verify = (point: string, flags = "") => {
    file.save({ point, progress });
    return chronik(`backup verify --from ${url} --at 0s${flags}`, env);
  };
  const point = `${Number(round)}-${random}`;
  expect(await verify(point)).toEqual({ code: 1, output: expect.stringMatching(/found earlier.*repair.*resuming/s) });
  expect(file.load()).toBeNull();
  expect(await verify(point, " --start-over")).toMatchObject({ code: 0 });
  expect(await verify("0-expired")).toMatchObject({ code: 0 });
});

test("backup now on a node without a backup explains that the setting needs a restart", async () => {
  await using node = await built.startNode({ memory: true });
  const output = expect.stringContaining("remote.storage.url is not set; set it on every node, and restart the nodes");
  expect(await chronik(`backup now -b ${node.brokers.join()}`, {})).toEqual({ code: 1, output });
});
