/** @module-tag long */

import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";

const READY = "node is ready";
const LISTENING = "checking whether the nodes of an existing cluster connect";

let cwd: string;
let basePort: number;
/** Stands for the home directory. Another one stands for a new container. */
let state: string;
let processes: ChronikProcess[];
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-bootstrap-"));
  basePort = await findBasePort();
  state = "state";
  processes = [];
});
afterEach(async () => {
  await stop("SIGKILL", ...processes);
  rmSync(cwd, { recursive: true });
});

const port = (node: number) => basePort + node - 1;
const controller = (node: number) => `127.0.0.1:${port(node) + 100}`;
const listeners = (node: number) => `listeners=PLAINTEXT://127.0.0.1:${port(node)},CONTROLLER://${controller(node)}`;
const wipe = (name: string) => rmSync(join(cwd, name), { recursive: true });

function run(...args: string[]): ChronikProcess {
  processes.push(new ChronikProcess(args, { cwd, env: { XDG_STATE_HOME: join(cwd, state) } }));
  return processes.at(-1)!;
}

/** By default, the node has a private controller listener. */
function start(node: number, settings: readonly string[], ...flags: string[]): ChronikProcess {
  const own = [`node.id=${node}`, `log.dirs=data${node}`, `listeners=PLAINTEXT://localhost:${port(node)}`];
  writeFileSync(join(cwd, `${node}.properties`), [...own, ...settings].join("\n"));
  return run("start", `${node}.properties`, "--admin-port", "0", "--raft-port", String(port(node) + 100), ...flags);
}

async function ready(node: ChronikProcess): Promise<ChronikProcess> {
  await node.prints(READY);
  return node;
}

async function stop(signal: NodeJS.Signals, ...nodes: ChronikProcess[]): Promise<void> {
  for (const node of nodes) node.signal(signal);
  await Promise.all(nodes.map((node) => node.exited()));
}

async function runOnce(settings: readonly string[], ...flags: string[]): Promise<void> {
  await stop("SIGTERM", await ready(start(1, settings, ...flags)));
}

async function failure(node: ChronikProcess): Promise<string> {
  expect(await node.exited()).not.toBe(0);
  return node.stderr;
}

async function command(node: number, ...args: string[]): Promise<string> {
  const child = run(...args, "--bootstrap-server", `127.0.0.1:${port(node)}`);
  expect(await child.exited(), child.stderr).toBe(0);
  return child.stdout;
}

describe("a single node", () => {
  it.each([[[]], [["chronik.nodes=2"]]])("with %j starts again after it was wiped", async (settings) => {
    for (let round = 0; round < 2; round++) {
      const node = start(1, ["cluster.id=shop", ...settings]);
      await node.prints(settings.length === 0 ? READY : "all nodes are ready");
      await stop("SIGTERM", node);
      expect(node.stdout).not.toContain(LISTENING);
      wipe("data1");
    }
  });

  it("rejects a mistyped path, unless --new-cluster is given, which works only once", async () => {
    await runOnce([]);
    for (const more of [[], ["chronik.nodes=2"]]) {
      expect(await failure(start(1, ["log.dirs=dta1", ...more]))).toMatch(/has its data in \S+data1;.*--new-cluster/);
    }
    expect(existsSync(join(cwd, "dta1"))).toBe(false);
    await runOnce([], "--data", "throwaway");
    await runOnce(["log.dirs=dta1"], "--new-cluster");
    expect(await failure(start(1, ["log.dirs=dta1"], "--new-cluster"))).toContain("is for one start only");
    await runOnce(["log.dirs=dta1"]);
  });

  it("runs if it cannot write its receipt", async () => {
    writeFileSync(join(cwd, state), "");
    expect((await ready(start(1, []))).stdout).toContain("cannot record where this node keeps its data");
  });

  it("does not start empty beside the backup of its cluster", async () => {
    const backup = `remote.storage.url=${pathToFileURL(join(cwd, "backup"))}`;
    const node = await ready(start(1, ["cluster.id=shop", backup]));
    await command(1, "backup", "now");
    await stop("SIGKILL", node);
    wipe("data1");
    state = "other";
    expect(await failure(start(1, ["cluster.id=shop", backup]))).toMatch(/has a backup at .*chronik restore/);
    await runOnce(["cluster.id=sho", backup]);
  });
});

describe("the first node of a grown cluster, on an empty disk", () => {
  const secret = (letter: string) => `chronik.cluster.secret=${letter.repeat(32)}`;

  async function growAndLoseDisk(...settings: string[]): Promise<ChronikProcess[]> {
    const common = ["cluster.id=shop", ...settings];
    const first = await ready(start(1, [...common, listeners(1)], "--topic", "orders", "--new-cluster"));
    const joining = (node: number) => start(node, [...common, listeners(node)], "--join", controller(1));
    const others = await Promise.all([2, 3].map((node) => ready(joining(node))));
    for (const node of ["2", "3"]) await command(1, "member", "promote", node);
    await stop("SIGKILL", first);
    wipe("data1");
    return others;
  }

  it("rejoins the nodes that dial it", async () => {
    await growAndLoseDisk();
    state = "other";
    expect((await ready(start(1, ["cluster.id=shop", listeners(1)]))).stdout).toContain("waits to join that cluster");
    expect(await command(1, "topics", "list")).toContain("orders");
  });

  it.each([
    ["cluster id", [], []],
    ["secret", [secret("a")], ["cluster.id=shop", secret("b")]],
  ])("waits if it has also lost its %s", async (_, before, after) => {
    await growAndLoseDisk(...before);
    state = "other";
    const node = start(1, [...after, listeners(1)]);
    await node.prints("keeps getting connections from");
    // Outlasts the time for which the node listens.
    await sleep(4000);
    expect(node.stdout).not.toContain(READY);
  });

  it("knows from its receipt that it had peers, even while they are down", async () => {
    await stop("SIGKILL", ...(await growAndLoseDisk()));
    expect(await failure(start(1, [listeners(1)]))).toMatch(/the peers 2, 3;.* --cluster-id and --join/);
    await start(1, ["cluster.id=shop", listeners(1)]).prints("waits to join an existing cluster");
  });
});

it("initial voters that are all empty start a new cluster only with --new-cluster", async () => {
  const ids = [1, 2, 3];
  const common = ["cluster.id=shop", `controller.quorum.voters=${ids.map((id) => `${id}@${controller(id)}`)}`];
  const startAll = (...flags: string[]) => ids.map((id) => start(id, [...common, listeners(id)], ...flags));
  await stop("SIGKILL", ...(await Promise.all(startAll().map(ready))));
  // On loopback, deleting the directories themselves starts over.
  for (const id of ids) wipe(`data${id}`);
  await stop("SIGKILL", ...(await Promise.all(startAll().map(ready))));
  for (const id of ids) {
    wipe(`data${id}`);
    mkdirSync(join(cwd, `data${id}`));
  }
  // The directories are formatted by the first attempt, which must not count as a cluster.
  for (let attempt = 0; attempt < 2; attempt++) {
    const waiting = startAll();
    await Promise.all(waiting.map((node) => node.prints(/waits to join an existing cluster.*--new-cluster/)));
    await stop("SIGTERM", ...waiting);
  }
  await Promise.all(startAll("--new-cluster").map(ready));
});
