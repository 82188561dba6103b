import { rmSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, onTestFinished, test, vi } from "vitest";
import { SqliteMachine } from "../../src/sqlite/index.ts";
import { createTestCluster, type TestCluster } from "../../src/testing/index.ts";
import { CONTEXT, fill, sorted, temporaryDirectory } from "./rig.ts";

vi.setConfig({ testTimeout: 120_000 });

/** Starts a cluster whose nodes keep their files across restarts. */
async function start(directory: string, size = 3): Promise<TestCluster<SqliteMachine>> {
  const machines = new Map<number, SqliteMachine>();
  onTestFinished(() => {
    for (const machine of machines.values()) machine.close();
  });
  const machine = (id: number): SqliteMachine => {
    machines.get(id)?.close();
    return machines.set(id, new SqliteMachine(join(directory, `${id}.db`))).get(id)!;
  };
  const cluster = await createTestCluster({ size, timeoutMs: 60_000, electionTimeoutMs: 500, machine });
  onTestFinished(() => cluster.close());
  return cluster;
}

function count(cluster: TestCluster<SqliteMachine>, id: number): Promise<unknown> {
  return cluster.node(id).read(() => cluster.machine(id).query("SELECT count(*) AS count FROM t")[0]!.count);
}

test("nodes agree after restarts, a snapshot transfer and the loss of a file", async () => {
  const directory = temporaryDirectory();
  const cluster = await start(directory);
  await cluster.node(1).submit("CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a)");
  cluster.kill(3);
  await Promise.all(Array.from({ length: 300 }, () => cluster.node(1).submit(fill(2))));
  cluster.start(3);
  await cluster.settle();
  cluster.kill(2);
  cluster.machine(2).close();
  rmSync(join(directory, "2.db"));
  cluster.start(2);
  expect(await cluster.node(2).submit(fill(1))).toEqual({ changes: 1, lastInsertRowid: 601, rows: [] });
  await cluster.settle();
  await cluster.close();
  const digests = await Promise.all([1, 2, 3].map((id) => sorted(cluster.machine(id).digest(CONTEXT)())));
  expect(digests).toEqual(Array(3).fill(digests[0]));
});

test("an existing database becomes the state of a new group", async () => {
  const directory = temporaryDirectory();
  {
    using db = new DatabaseSync(join(directory, "1.db"));
    db.exec(`CREATE TABLE t (a); ${fill(50)}`);
  }
  const cluster = await start(directory);
  expect(await Promise.all([1, 2, 3].map((id) => count(cluster, id)))).toEqual([50, 50, 50]);
});
