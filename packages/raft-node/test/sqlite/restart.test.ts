import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect, onTestFinished, test, vi } from "vitest";
import { openRaftNode } from "../../src/index.ts";
import { SqliteMachine } from "../../src/sqlite/index.ts";
import { freePorts } from "../free-ports.ts";
import { temporaryDirectory } from "./rig.ts";

vi.setConfig({ testTimeout: 120_000 });

const INSERT = "INSERT INTO t VALUES ('a')";

async function start(directory: string) {
  const [port] = await freePorts(1);
  const machine = new SqliteMachine(join(directory, "app.db"));
  const calls = { apply: vi.spyOn(machine, "apply"), restore: vi.spyOn(machine, "restore") };
  const options = { id: 1, bootstrap: { 1: `127.0.0.1:${port}` }, electionTimeoutMs: 100, timeoutMs: 60_000 };
  const node = await openRaftNode({ ...options, directory: join(directory, "raft"), machine });
  onTestFinished(() => node.close().then(() => machine.close()));
  return { machine, node, calls };
}

test("a restart repeats nothing, and a retry gets the first outcome", async () => {
  const directory = temporaryDirectory();
  const first = await start(directory);
  await first.node.submit("CREATE TABLE t (a UNIQUE)");
  const result = await first.node.submit(INSERT, { requestId: "one" });
  await expect(first.node.submit(INSERT, { requestId: "two" })).rejects.toThrow("UNIQUE");
  await first.node.close();
  first.machine.close();

  const { node, calls } = await start(directory);
  expect(await node.submit(INSERT, { requestId: "one" })).toEqual(result);
  await expect(node.submit(INSERT, { requestId: "two" })).rejects.toMatchObject({ code: "SQLITE_CONSTRAINT_UNIQUE" });
  expect([calls.apply.mock.calls, calls.restore.mock.calls]).toEqual([[], []]);
});

test("a write from outside stops the node, and its restart discards that write", async () => {
  const directory = temporaryDirectory();
  const first = await start(directory);
  const failure = new Promise((resolve) => first.node.once("error", resolve));
  await first.node.submit("CREATE TABLE t (a)");
  {
    using db = new DatabaseSync(join(directory, "app.db"));
    db.exec("INSERT INTO t VALUES ('outside')");
  }
  await expect(first.node.submit(INSERT)).rejects.toMatchObject({ outcome: "unknown" });
  expect(await failure).toMatchObject({ code: "machineFailed" });
  await first.node.close();
  expect(() => first.machine.close()).toThrow("another connection has written");

  const { node, machine } = await start(directory);
  expect(await node.read(() => machine.query("SELECT a FROM t"))).toEqual([{ a: "a" }]);
});
