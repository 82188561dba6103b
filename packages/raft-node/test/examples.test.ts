/** @module-tag repository */

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { bundle, readmeExample } from "@chronik/testkit/readme-example";
import { expect, onTestFinished, test } from "vitest";
import { CommandRejection } from "../src/index.ts";
import { createTestCluster } from "../src/testing/index.ts";
import { freePorts } from "./free-ports.ts";

const pathOf = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const POLL = { timeout: 60_000, interval: 100 };

async function build(name: string) {
  const cwd = mkdtempSync(join(tmpdir(), "chronik-example-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = join(cwd, "example.mjs");
  await bundle(pathOf(`../examples/${name}`), program);
  return { cwd, program };
}

test("the example in the README runs twice", { timeout: 120_000 }, async () => {
  const example = readmeExample(import.meta.url, "counter.ts");
  expect(example.inReadme[0]).toBe(example.code);
  const { cwd, program } = await build("counter.ts");
  const ports = await freePorts(4);
  const code = readFileSync(program, "utf8").replace(/127\.0\.0\.1:700(\d)/g, (_, id) => `127.0.0.1:${ports[id]}`);
  writeFileSync(program, code);
  const run = async () => (await promisify(execFile)(process.execPath, [program], { cwd })).stdout;
  expect([await run(), await run()]).toEqual(["40\n42\n", "82\n84\n"]);
});

test("the guide's leases are renewed with their token, and expire", { timeout: 120_000 }, async () => {
  const guide = readFileSync(pathOf("../../../docs/libraries/raft-node.md"), "utf8");
  const classes = guide
    .match(/^(const TTL_MS|export class Locks).*?^}$/gms)!
    .join("\n")
    .replaceAll("export ", "");
  const Leases = new Function("CommandRejection", `${classes}\nreturn Leases;`)(CommandRejection);
  const cluster = await createTestCluster({ size: 1, timeoutMs: 60_000, machine: () => new Leases() });
  onTestFinished(() => cluster.close());
  const node = cluster.node(1);
  const acquire = (owner: string, now?: number) => node.submit({ acquire: "printer", owner, now });
  expect([await acquire("a", 0), await acquire("a", 20_000)]).toEqual([1, 1]);
  await expect(acquire("b", 40_000)).rejects.toMatchObject({ code: "held" });
  expect([await acquire("b", 50_000), await acquire("b", 80_000)]).toEqual([4, 5]);
  await expect(acquire("b")).rejects.toThrow("now must be");
  await node.submit({ expire: true, now: 100_000 });
  expect(cluster.machine(1).held.size).toBe(1);
  await node.submit({ expire: true, now: 110_000 });
  expect(cluster.machine(1).held.size).toBe(0);
});

test("the tutorial shows the example, and its steps work", { timeout: 180_000 }, async () => {
  const tutorial = readFileSync(pathOf("../../../docs/libraries/key-value-store.md"), "utf8");
  expect(tutorial).toContain(readFileSync(pathOf("../examples/key-value.mjs"), "utf8"));
  const { cwd, program } = await build("key-value.mjs");
  const ports = await freePorts(10);
  const env = { ...process.env };
  for (const id of [1, 2, 3, 4])
    Object.assign(env, { [`HTTP_PORT_${id}`]: ports[id], [`RAFT_PORT_${id}`]: ports[5 + id] });
  const processes = new Map<number, ChildProcess>();
  const request = async (id: number, method: string, path: string, body: string | null = null) =>
    (await (await fetch(`http://127.0.0.1:${ports[id]}${path}`, { method, body })).text()).trim();
  const start = async (id: number) => {
    processes.set(id, spawn(process.execPath, [program, String(id)], { cwd, env, stdio: "ignore" }));
    await expect.poll(() => request(id, "GET", "/status"), POLL).toContain("state");
  };
  const exitOf = async (id: number, signal?: NodeJS.Signals) => {
    const child = processes.get(id)!;
    if (signal !== undefined) child.kill(signal);
    if (child.exitCode === null && child.signalCode === null) await once(child, "exit");
    return child.exitCode;
  };
  onTestFinished(async () => void (await Promise.all([...processes.keys()].map((id) => exitOf(id, "SIGKILL")))));

  await Promise.all([1, 2, 3].map(start));
  expect(await request(2, "PUT", "/keys/color", "blue")).toBe("1");
  expect(await request(3, "GET", "/keys/color")).toBe('"blue"');

  await exitOf(1, "SIGKILL");
  expect(await request(2, "PUT", "/keys/size", "large")).toBe("2");
  await start(1);
  expect(await request(1, "GET", "/keys/size")).toBe('"large"');

  await start(4);
  expect(await request(1, "PUT", "/nodes/4")).toBe("null");
  expect(await request(4, "GET", "/keys/color")).toBe('"blue"');
  expect(await request(1, "DELETE", "/nodes/2")).toBe("true");
  expect(await exitOf(2)).toBe(0);

  await exitOf(3, "SIGTERM");
  rmSync(join(cwd, "data/node-3"), { recursive: true });
  await start(3);
  expect(await request(1, "POST", "/nodes/3")).toBe("true");
  expect(await request(3, "GET", "/keys/color")).toBe('"blue"');
});
