/** @module-tag long */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { createAcls, describeAcls, listGroups } from "@chronik/kafka-protocol";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { Brokers } from "../src/brokers.ts";
import { findChronik } from "../src/chronik-command.ts";
import { Cluster } from "../src/cluster.ts";
import { KafkaClient } from "../src/kafka-client.ts";
import type { Report } from "../src/report.ts";
import { waitFor } from "../src/wait-for.ts";
import { type Actions, actionsOf, serveControl } from "./control-server.ts";

const CLI = fileURLToPath(new URL("../dist/cli.js", import.meta.url));
const { signal } = new AbortController();
vi.setConfig({ testTimeout: 300_000 });

let directory: string;
let cluster: Cluster;
afterEach(async () => {
  await cluster.killAll();
  rmSync(directory, { recursive: true });
});

/** Starts a cluster that has another user's topic. Returns the real commands. */
async function start(secure = false, settings: readonly string[] = []): Promise<Actions> {
  directory = mkdtempSync(join(tmpdir(), "chaos-external-"));
  const overrides = () => [
    "broker.session.timeout.ms=2000",
    "offsets.topic.num.partitions=3",
    "transaction.state.log.num.partitions=3",
    ...settings,
  ];
  const chronik = findChronik(undefined);
  cluster = await Cluster.prepare({ directory, chronik, basePort: undefined, overrides, secure, signal });
  await cluster.start();
  const client = new KafkaClient({ ...cluster.access, verbose: false, signal });
  await client.createTopic("orders");
  await cluster.waitForSync("orders");
  await client.close();
  return actionsOf(cluster);
}

async function spawnChaos(args: string, actions: Actions, settings: object = {}) {
  const control = await serveControl(actions);
  onTestFinished(() => control.close());
  const file = join(directory, "cluster.json");
  const base = { bootstrapServers: cluster.bootstrapServers[0], nodes: [1, 2, 3], sessionTimeoutSeconds: 2 };
  writeFileSync(file, JSON.stringify({ ...base, commands: control.commands, ...settings }));
  const words = [...args.split(" "), "--cluster", file, "--json", "--data", mkdtempSync(join(directory, "runs-"))];
  const child = spawn(process.execPath, [CLI, ...words], { stdio: ["ignore", "pipe", "pipe"] });
  const output = { stdout: "", log: "" };
  child.stdout.on("data", (bytes) => (output.stdout += bytes));
  child.stderr.on("data", (bytes) => (output.log += bytes));
  const ended = once(child, "close").then(([code]) => {
    const report = output.stdout === "" ? undefined : (JSON.parse(output.stdout) as Report);
    return { code, log: output.log, report, run: report?.runs[0], commands: control.received };
  });
  return { child, ended };
}

const chaos = async (...args: Parameters<typeof spawnChaos>) => (await spawnChaos(...args)).ended;

/** Waits until all nodes respond, and have only the other user's topic and no group. */
async function expectAsFound(): Promise<void> {
  const brokers = new Brokers(cluster.access);
  await waitFor({ what: "the cluster to be as it was found", timeoutMs: 60_000 }, async () => {
    for (const address of cluster.nodeIds.map((nodeId) => cluster.address(nodeId))) {
      const { topics } = await brokers.metadata(null, address);
      expect(topics.filter(({ isInternal }) => !isInternal).map(({ name }) => name)).toEqual(["orders"]);
      expect(await brokers.request(address, listGroups, {})).toMatchObject({ errorCode: 0, groups: [] });
    }
    return true;
  }).finally(() => brokers.close());
}

it("the five scenarios pass with TLS and SCRAM, and leave the cluster as they found it", async () => {
  const actions = await start(true);
  const { user, password } = cluster.clientSecurity!;
  const properties = [
    "security.protocol=SASL_SSL",
    "sasl.mechanism=SCRAM-SHA-512",
    `sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="${user}" password="${password}";`,
    `ssl.truststore.location=${join(directory, "certificates/authority.pem")}`,
  ];
  writeFileSync(join(directory, "client.properties"), properties.join("\n"));
  const page = join(directory, "run.html");
  const scenarios = [`failover --report ${page}`, "cold", "rolling", "soak --kills 1 --seed 2"];
  for (const args of [...scenarios, "transactions --kills 1 --seed 99"]) {
    const { code, log } = await chaos(`${args} --yes`, actions, { commandConfig: "client.properties" });
    expect(code, log).toBe(0);
    expect(log).not.toContain(password);
  }
  await expectAsFound();
  const { events } = JSON.parse(/id="timeline">(.*?)<\/script>/s.exec(readFileSync(page, "utf8"))![1]!).timeline;
  expect(events).toContainEqual(expect.objectContaining({ kind: "fault", text: "kill -9" }));
});

it("changes nothing without confirmation, or if the scenario, the file or the cluster is unfit", async () => {
  const actions = await start();
  const { pause: _pause, resume: _resume, ...withoutPause } = actions;
  const expectRejected = async (message: string, ...args: Parameters<typeof chaos>) => {
    const { code, log, run, commands } = await chaos(...args);
    expect({ code, run, commands }).toEqual({ code: 1, run: undefined, commands: [] });
    expect(log).toContain(message);
    return log;
  };
  const plan = await expectRejected("add --yes", "cold", actions);
  expect(plan).toContain("cold kills ALL nodes at once");
  expect(plan).toMatch(/kill +\S+ \S+control-client.ts \d+ kill 3\n/);
  const { report } = await chaos("cold --yes", actions, { nodes: [0, 1, 2] });
  expect(report).toMatchObject({ passed: false, failure: "setup", error: expect.stringContaining("live brokers") });
  for (const name of ["schemas", "queue"]) await expectRejected("needs Chronik", `${name} --yes`, actions);
  await expectRejected("--secure applies only", "cold --yes --secure", actions);
  await expectRejected(": pause, resume", "soak --yes", withoutPause);
  await expectRejected("live brokers are 1, 2, 3, but", "cold --yes", actions, { nodes: [0, 1, 2] });
  const commands = { kill: [process.execPath, "{id}"], start: ["./missing", "{id}"] };
  await expectRejected("./missing, which is not an executable file", "cold --yes", actions, { commands });
  await expectAsFound();
});

/** Kills a leader whose followers are suspended, while the producers use acks=1. */
async function killLastReplica(topicConfig: object) {
  const actions = await start();
  // If the old leader returned before the followers had dropped it, it could keep its records.
  const startLate = async (nodeId: number) => {
    const peer = cluster.nodeIds.find((other) => other !== nodeId)!;
    await waitFor({ what: "the failover", timeoutMs: 120_000 }, async () => {
      const [own] = await Promise.allSettled([cluster.view(nodeId)]);
      return own.status === "fulfilled" || !(await cluster.view(peer)).brokerIds.includes(nodeId) || undefined;
    });
    await actions.start!(nodeId);
  };
  return chaos("soak --kills 1 --seed 2 --acks 1 --yes", { ...actions, start: startLate }, { topicConfig });
}

it("loses no record with acks=1", async () => {
  const { code, log } = await killLastReplica({});
  expect(code, log).toBe(0);
});

it("names the records that leader-only acknowledgments lose, and keeps their topic", async () => {
  const { code, run } = await killLastReplica({ "leader.only.acks.enable": "true" });
  expect(code).toBe(1);
  expect(run?.summary).toMatch(/missing: \d+.* at chronik-chaos-soak-\S+ partition \d offsets? \d+/);
  expect(run?.failure).toBe("data");
  expect(run?.details).toMatchObject({ notRestored: [], kept: { topics: [expect.stringContaining("soak")] } });
});

it.each([
  ["cold", { missing: expect.arrayContaining([0]), distinct: 0 }],
  ["soak --kills 3 --seed 3", { missing: expect.arrayContaining([0]), distinct: 0 }],
  ["transactions --kills 3 --seed 17", { problems: expect.arrayContaining([expect.stringContaining("is missing")]) }],
])("%s reports the loss of its whole topic", async (args, verdict) => {
  const actions = await start();
  const down = new Set<number>();
  let hasLostAll = false;
  const kill = async (nodeId: number) => {
    await actions.kill!(nodeId);
    hasLostAll ||= down.add(nodeId).size === 3;
  };
  const startEmpty = (nodeId: number) => {
    if (down.delete(nodeId) && hasLostAll) rmSync(join(directory, `node-${nodeId}`), { recursive: true });
    return actions.start!(nodeId);
  };
  // A start must not overtake the command of another node's kill.
  const startLast = (nodeId: number) => Promise.all(kills).then(() => startEmpty(nodeId));
  const kills: Promise<void>[] = [];
  const commands = { ...actions, kill: (nodeId: number) => kills[kills.push(kill(nodeId)) - 1], start: startLast };
  const { report, run, log } = await chaos(`${args} --yes`, commands, { timeoutSeconds: 30 });
  expect(run?.summary, log).toMatch(/^the topic \S+ no longer exists, and all its acknowledged records are lost: \d+/);
  expect(report?.failure).toBe("data");
  expect(run?.details).toMatchObject({ verdict: { passed: false, ...verdict }, kept: { topics: [], groups: [] } });
});

it("has no verdict if the cluster only rejects writes", async () => {
  const settings = { topicConfig: { "min.insync.replicas": 3 }, timeoutSeconds: 30 };
  const { report, run } = await chaos("failover --yes", await start(), settings);
  expect(run?.summary).toMatch(/^no verdict: timed out after 30 s waiting for an acknowledgment/);
  expect(report?.failure).toBe("other");
});

it.each([
  ["start", "kill", /^the start command exited with code 0, but node \d did not come up within 20 s .*check its log/],
  ["resume", "pause", /^the resume command exited with code 0, but node \d did not come back within 20 s/],
  ["reconnect", "disconnect", /^the reconnect command exited with code 0, but node \d did not come back within 20 s/],
])("finds a %s without effect on a single node", async (undo, fault, summary) => {
  const actions = await start();
  const all = { ...actions, disconnect: actions.pause!, reconnect: actions.resume!, [undo]: () => {} };
  const { report, run, log, commands } = await chaos("soak --kills 1 --seed 2 --yes", all, { timeoutSeconds: 20 });
  expect(run?.summary, log).toMatch(summary);
  expect(report?.failure).toBe("setup");
  expect(commands.filter((command) => command.startsWith(fault))).toHaveLength(1);
  const nodeId = Number(commands.find((command) => command.startsWith(fault))!.split(" ")[1]);
  expect(run?.summary).toContain(`(it does not respond at 127.0.0.1:${cluster.address(nodeId).port})`);
  expect(log).not.toMatch(/had no fault|\[1\/4\]/);
});

it.each(["failover", "cold"])("%s fails if the kill command is a clean shutdown", async (scenario) => {
  const actions = await start();
  const { run } = await chaos(`${scenario} --yes`, { ...actions, kill: actions.stop! });
  expect(run?.summary).toMatch(/^node \d handed over its leadership before it exited/);
  await expectAsFound();
});

it("starts a node whose shutdown has waited for the suspended nodes only after it has exited", async () => {
  const actions = await start();
  let kills = 0;
  let lingering: number | undefined;
  let stopped: Promise<unknown> | undefined;
  // The first kill is the trial. The second acts like SIGTERM on Apache Kafka, which needs a quorum to shut down.
  const kill = (nodeId: number) => {
    if (++kills === 1) return actions.kill!(nodeId);
    lingering = nodeId;
    return undefined;
  };
  const resume = (nodeId: number) => {
    actions.resume!(nodeId);
    if (lingering !== undefined) stopped ??= sleep(3000).then(() => actions.kill!(lingering!));
  };
  const { run, log } = await chaos("soak --kills 1 --seed 2 --acks 1 --yes", { ...actions, kill, resume });
  expect(run?.summary, log).toMatch(/^node \d at \S+ still responds after its kill command and another 15 s.*SIGKILL/);
  expect(run).toMatchObject({ failure: "setup", details: { notRestored: [] } });
  await stopped;
  await expectAsFound();
});

it("finds a missing permission before it runs any command", async () => {
  const authorizer = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  const secret = "chronik.cluster.secret=the-secret-of-this-test";
  const actions = await start(false, [authorizer, secret, "allow.everyone.if.no.acl.found=true"]);
  const brokers = new Brokers(cluster.access);
  onTestFinished(() => brokers.close());
  const [GROUP, TRANSACTIONAL_ID, PREFIXED, DESCRIBE, ALLOW] = [3, 5, 4, 8, 3];
  const creations = [GROUP, TRANSACTIONAL_ID].map((resourceType) => ({
    resourceType,
    resourceName: "chronik-chaos-",
    resourcePatternType: PREFIXED,
    principal: "User:ANONYMOUS",
    host: "*",
    operation: DESCRIBE,
    permissionType: ALLOW,
  }));
  await brokers.requestAny(createAcls, { creations }, { timeoutMs: 60_000 });
  await waitFor({ what: "all nodes to have the ACLs", timeoutMs: 60_000 }, async () => {
    for (const nodeId of cluster.nodeIds) {
      const filter = { resourceTypeFilter: 1, patternTypeFilter: 1, operation: 1, permissionType: 1 };
      const any = { resourceNameFilter: null, principalFilter: null, hostFilter: null };
      const { resources } = await brokers.request(cluster.address(nodeId), describeAcls, { ...filter, ...any });
      expect(resources).toHaveLength(2);
    }
    return true;
  });
  for (const [scenario, kinds] of [
    ["failover", "groups"],
    ["transactions", "groups and transactional ids"],
  ]) {
    const { report, commands } = await chaos(`${scenario} --yes`, actions);
    expect(report?.error).toContain(`grant it All on the ${kinds} that start with chronik-chaos-`);
    expect({ failure: report?.failure, commands }).toEqual({ failure: "setup", commands: [] });
  }
  await expectAsFound();
});

it("cold fails if the nodes were never down at the same time", async () => {
  const actions = await start();
  let previous = Promise.resolve();
  // A supervisor restarts each node before the command reaches the next.
  const kill = (nodeId: number) => {
    previous = previous.then(async () => {
      await actions.kill!(nodeId);
      await actions.start!(nodeId);
    });
    return previous;
  };
  const { run } = await chaos("cold --yes", { ...actions, kill });
  expect(run?.summary).toMatch(/^node \d was back before all nodes were down/);
});

it("fails if a command has no effect, also if the node stalls for a moment", async () => {
  const actions = await start();
  const kill = (nodeId: number) => {
    actions.pause!(nodeId);
    setTimeout(() => actions.resume!(nodeId), 1500);
  };
  const { code, run, commands } = await chaos(
    "soak --kills 1 --seed 1 --yes",
    { ...actions, kill },
    { timeoutSeconds: 30 },
  );
  // No broker went down, so none is started.
  expect(commands).toEqual([expect.stringMatching(/^kill/)]);
  expect(code).toBe(1);
  expect(run?.summary).toMatch(/^node \d at \S+ still responds after its kill command/);
});

it.each(["leaves the connections open", "exits with an error"])("accepts a kill that %s", async (kind) => {
  const actions = await start();
  const kill = async (nodeId: number) => {
    await actions.kill!(nodeId);
    throw new Error("the container has exited");
  };
  const powerCut = { kill: actions.pause!, start: actions.resume! };
  const { code, log } = await chaos("failover --yes", kind === "exits with an error" ? { ...actions, kill } : powerCut);
  expect(code, log).toBe(0);
});

it("brings a node back after a failed command, and still reports that after a late Ctrl-C", async () => {
  const actions = await start();
  let isDown = false;
  const { child, ended } = await spawnChaos("rolling --yes", {
    async stop(nodeId) {
      await actions.stop!(nodeId);
      isDown = true;
      throw new Error("no route");
    },
    start(nodeId) {
      if (isDown) child.kill("SIGINT");
      return actions.start!(nodeId);
    },
  });
  const { run, log } = await ended;
  expect(log).toContain("interrupted; exiting as soon as");
  expect(run?.summary).toMatch(/^the stop command of node 1 failed: .* exited with code 1: no route/);
  expect(run).toMatchObject({ failure: "setup", details: { notRestored: [], kept: { topics: [] } } });
  await cluster.waitForSync("orders");
});

it("finds a broken start command on a single node, and names that node", async () => {
  const actions = await start();
  const broken = () => Promise.reject(new Error("no such unit"));
  const { code, log, run, commands } = await chaos("cold --yes", { ...actions, start: broken }, { timeoutSeconds: 45 });
  const nodeId = Number(commands[0]!.split(" ")[1]);
  expect([...new Set(commands)]).toEqual([`kill ${nodeId}`, `start ${nodeId}`]);
  expect(log).toMatch(/NOT RESTORED: node (\d): the start command of node \1 failed: .*no such unit/);
  expect({ code, run }).toMatchObject({ code: 1, run: { details: { notRestored: [nodeId] } } });
});

it("suspects the start command if a pid file is wrong", async () => {
  const commands = {
    kill: [process.execPath, "-e", "process.exit(1)", "node{id}.pid"],
    start: [process.execPath, "{id}"],
  };
  const { run } = await chaos("failover --yes", await start(), { commands });
  expect(run?.summary).toMatch(/^the kill command of node \d failed: .*make the start command do nothing while/);
});

it("starts a node that dies during the restore", async () => {
  const actions = await start();
  let killed: number | undefined;
  const kill = (nodeId: number) => {
    killed = nodeId;
    return actions.kill!(nodeId);
  };
  const startAndCrash = async (nodeId: number) => {
    if (nodeId === killed) await actions.kill!(cluster.nodeIds.find((other) => other !== killed)!);
    if (nodeId === killed) killed = undefined;
    await actions.start!(nodeId);
  };
  const { run } = await chaos("failover --yes", { kill, start: startAndCrash }, { timeoutSeconds: 30 });
  expect(run?.details.notRestored).toEqual([]);
  expect(await cluster.views()).toHaveLength(3);
});

it("lets a program exit after it has aborted a run", async () => {
  const control = await serveControl(await start());
  onTestFinished(() => control.close());
  const file = join(directory, "cluster.json");
  const { bootstrapServers } = cluster;
  writeFileSync(file, JSON.stringify({ bootstrapServers, nodes: [1, 2, 3], commands: control.commands }));
  const program = `
    const { cold, runScenario } = await import(process.argv[1]);
    const abort = new AbortController();
    const print = (line) => line.includes("kill -9 of all") && abort.abort();
    await runScenario(cold, { cluster: process.argv[2], confirm: () => true, print, signal: abort.signal });`;
  const library = new URL("../dist/index.js", import.meta.url).href;
  const child = spawn(process.execPath, ["--input-type=module", "-e", program, library, file], { stdio: "inherit" });
  onTestFinished(() => void child.kill("SIGKILL"));
  expect(await once(child, "exit")).toEqual([0, null]);
  await expectAsFound();
});

it("repeats a start that had no effect", async () => {
  const actions = await start();
  let isExiting = false;
  const stop = async (nodeId: number) => {
    await actions.stop!(nodeId);
    isExiting = nodeId === 1;
  };
  const startLate = async (nodeId: number) => {
    if (!isExiting) await actions.start!(nodeId);
    isExiting = false;
  };
  const { log } = await chaos("rolling --yes", { stop, start: startLate }, { timeoutSeconds: 60 });
  expect(log).toMatch(/repeating its start command as a precaution\n.*read everything back/s);
});

it("reconnects a node that it has cut off", async () => {
  const actions = await start();
  // To the other nodes, a suspended node is the same as one that is cut off. With this seed, that is the first
  // fault after the trial.
  const network = { disconnect: actions.pause!, reconnect: actions.resume! };
  const { code, log, commands } = await chaos("soak --kills 1 --seed 4 --yes", { ...actions, ...network });
  expect(code, log).toBe(0);
  expect(commands.filter((command) => command.includes("connect")).join()).toMatch(
    /^disconnect (\d),reconnect \1,disconnect (\d),reconnect \2$/,
  );
});

it.each(["a repeated Ctrl-C", "a closed output"])("restores suspended nodes after %s", async (cause) => {
  const actions = await start();
  let pauses = 0;
  const pause = (nodeId: number) => {
    actions.pause!(nodeId);
    // The first suspension is the trial.
    if (++pauses === 1) return;
    if (cause === "a closed output") child.stderr.destroy();
    else child.kill("SIGINT");
  };
  const resume = (nodeId: number) => {
    if (pauses > 1) child.kill("SIGQUIT");
    actions.resume!(nodeId);
  };
  const { child, ended } = await spawnChaos("soak --kills 50 --seed 2 --yes", { ...actions, pause, resume });
  expect((await ended).code).toBe(1);
  await expectAsFound();
});
