import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Timeline } from "@chronik/console/timeline";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, childrenOf, eventually, findBasePort, isAlive } from "./chronik-process.ts";

let cwd: string;
let base: number;
let cluster: ChronikProcess | undefined;
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-cluster-"));
  base = await findBasePort();
});
afterEach(async () => {
  const pids = childrenOf(cluster);
  cluster?.signal("SIGKILL");
  await cluster?.exited();
  await eventually("the nodes to exit", async () => !pids.some(isAlive));
  rmSync(cwd, { recursive: true });
});

async function start(...args: string[]): Promise<ChronikProcess> {
  cluster = new ChronikProcess(["cluster", "--base-port", String(base), ...args], { cwd });
  await cluster.prints("bootstrap servers: ");
  return cluster;
}

it("runs three nodes, prints their addresses, stops cleanly, and restarts as the same cluster", async () => {
  const chronik = await start();
  expect(chronik.stdout).toContain(
    `bootstrap servers: 127.0.0.1:${base},127.0.0.1:${base + 1},127.0.0.1:${base + 2}\n`,
  );
  for (const node of [1, 2, 3]) expect(chronik.stdout).toContain(`[${node}] `);
  const registries = /^schema registry: (\S+) \(also (\S+), (\S+)\)$/m.exec(chronik.stdout)!.slice(1);
  const schema = { method: "POST", headers: { "content-type": "application/json" }, body: '{"schema":"\\"int\\""}' };
  expect((await fetch(`${registries[1]}/subjects/counts/versions`, schema)).status).toBe(200);
  for (const url of registries) expect(await (await fetch(`${url}/subjects`)).json()).toEqual(["counts"]);
  const ids = () => [1, 2, 3].map((node) => readFileSync(join(cwd, `.chronik/node-${node}/meta.properties`), "utf8"));
  const before = ids();
  const pids = childrenOf(chronik);
  expect(pids).toHaveLength(3);
  // Like a terminal plus a forwarding wrapper, so each node gets the signal twice.
  for (const pid of pids) process.kill(pid, "SIGINT");
  chronik.signal("SIGINT");
  chronik.signal("SIGINT");
  expect(await chronik.exited()).toBe(0);
  expect(pids.some(isAlive)).toBe(false);
  const again = await start();
  expect(ids()).toEqual(before);
  const [, registry] = /^schema registry: (http\S+)/m.exec(again.stdout)!;
  expect(await (await fetch(`${registry}/subjects`)).json()).toEqual(["counts"]);
  again.signal("SIGTERM");
  expect(await again.exited()).toBe(0);
});

it("reports a killed node and keeps the others running", { tags: "long" }, async () => {
  const chronik = await start();
  const [first, ...others] = childrenOf(chronik);
  process.kill(first!, "SIGKILL");
  await chronik.prints(/node \d exited \(signal SIGKILL\); still running: \d, \d/);
  expect(others.every(isAlive)).toBe(true);
  const killed = Number(/node (\d) exited/.exec(chronik.stdout + chronik.stderr)![1]);
  const witness = killed === 1 ? 2 : 1;
  await eventually("another node to show it in its timeline", async () => {
    const response = await fetch(`http://127.0.0.1:${base + 199 + witness}/api/timeline`);
    const { nodes, events } = (await response.json()) as Timeline;
    expect(nodes).toEqual([1, 2, 3]);
    return events.some(({ kind, node }) => kind === "fencing" && node === killed);
  });
  chronik.signal("SIGTERM");
  expect(await chronik.exited()).toBe(1);
});

it("leaves no orphans when it is killed", { tags: "long" }, async () => {
  const chronik = await start();
  const pids = childrenOf(chronik);
  expect(pids).toHaveLength(3);
  chronik.signal("SIGKILL");
  await chronik.exited();
  await eventually("the nodes to exit", async () => !pids.some(isAlive));
});
