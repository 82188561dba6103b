/** @module-tag long */

import { EventEmitter } from "node:events";
import { cancelMoves, demoteMember, listMembers, promoteMember, showStatus } from "@chronik/cli/client-commands";
import type { ClusterStatus, NodeStatus } from "@chronik/cli/testing";
import {
  type ClusterFlags,
  checkController,
  checkNode,
  Interruption,
  markControllers,
  membersOf,
  type Quorum,
  readLogDirs,
  type StatusFlags,
  statusLines,
  withCluster,
} from "@chronik/cli/testing";
import { Cluster, commitOffsets, MoveThrottle } from "@chronik/client";
import { describeQuorum, errorCodes, metadata } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { startCluster } from "../../src/embedded/start.ts";
import type { RunningCluster } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

let cluster: RunningCluster;
let flags: ClusterFlags;
beforeAll(async () => {
  const strict = { name: "strict", configs: { "min.insync.replicas": 3 } };
  cluster = await startCluster({
    memory: true,
    topics: [{ name: "orders", partitions: 3, records: ["a", "b"] }, strict],
  });
  flags = { bootstrapServer: cluster.nodes.map(({ port }) => ({ host: "127.0.0.1", port })) };
});
afterAll(() => cluster.close());

async function status(more: Partial<StatusFlags> = {}): Promise<{ code: unknown } & ClusterStatus> {
  const output = new RecordedOutput();
  const code = await showStatus({ ...flags, json: true, ...more }, output);
  expect(output.lines).toHaveLength(1);
  return { code, ...(output.objects[0] as unknown as ClusterStatus) };
}

describe("chronik status", () => {
  it("exits with 0 for a healthy cluster and reports consumer lag", async () => {
    await withCluster(flags, (client) =>
      commitOffsets(client, { group: "billing", offsets: [{ topic: "strict", partition: 0, offset: 0 }] }),
    );
    await cluster.produce("strict", ["1", "2", "3"]);
    const baseline = await status({ wait: 60 });
    expect(baseline).toMatchObject({
      code: 0,
      healthy: true,
      problems: [],
      metadataLeader: expect.any(Number),
      quorum: { voters: [1, 2, 3], toleratedFailures: 1 },
      features: { level: expect.any(Number), held: false },
      findings: [],
      nodes: [1, 2, 3].map((nodeId) => ({ nodeId, state: "up", catchingUp: { partitions: 0, bytes: 0 } })),
      partitions: { offline: [], belowMinInSync: [], underReplicated: [] },
      groups: [{ group: "billing", lag: 3 }],
    });
    const output = new RecordedOutput();
    expect(await showStatus(flags, output)).toBe(0);
    expect(output.lines.map((line) => line.split(":")[0])).toEqual([
      "cluster",
      "nodes",
      "partitions",
      "catching up",
      "disks",
      "groups",
      "features",
      "quorum",
      "findings",
    ]);
    expect(output.text).toMatch(/^cluster: +healthy, .*\nnodes: +3 up, node \d is the controller\n/);
  });

  it("member list also names the controller, whose role in JSON is leader", async () => {
    const [text, json] = [new RecordedOutput(), new RecordedOutput()];
    await listMembers(flags, text);
    await listMembers({ ...flags, json: true }, json);
    expect(text.text.match(/controller|voter|leader/g)?.sort()).toEqual(["controller", "voter", "voter"]);
    expect(json.text).toContain('"role":"leader"');
  });

  it("includes partitions without a committed offset in the lag", async () => {
    await cluster.createTopic({
      name: "half",
      partitions: 2,
      records: [0, 1, 1].map((partition) => ({ partition, value: "a" })),
    });
    const offsets = [{ topic: "half", partition: 0, offset: 1 }];
    await withCluster(flags, (client) => commitOffsets(client, { group: "audit", offsets }));
    expect((await status({ wait: 60 })).groups).toContainEqual({ group: "audit", lag: 2 });
    await cluster.deleteTopic("half");
  });

  it("exits with 1 and lists affected partitions while a node is down; --wait exits with 0 on recovery", async () => {
    const [, , third] = cluster.nodes;
    await third!.stop();
    const without = await status();
    expect(without).toMatchObject({
      code: 1,
      healthy: false,
      problems: [
        expect.stringMatching(/^node 3 is down: 1 partition below min.insync.replicas \(strict\), \d+ .* \(orders, /),
      ],
      findings: [{ kind: "nodeDown", advice: expect.stringMatching(/^start node 3 /) }],
      quorum: { voters: [1, 2, 3], toleratedFailures: 0 },
      partitions: { offline: [], belowMinInSync: ["strict-0"] },
    });
    // Internal topics come last.
    expect(without.partitions.underReplicated.slice(0, 4)).toEqual(["orders-0", "orders-1", "orders-2", "strict-0"]);
    expect(await status({ wait: 0 })).toMatchObject({ code: 1 });
    const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const waiting = status({ wait: 60 });
    await third!.start();
    expect(await waiting).toMatchObject({ code: 0, healthy: true });
    expect(stderr.mock.calls[0]).toEqual([expect.stringMatching(/^chronik: waiting: node 3 is down: /)]);
  });

  /** Changes the responses that `chronik status` receives, until the test ends. */
  function alterResponses(alter: (destination: unknown, api: unknown) => object | undefined): void {
    const { request } = Cluster.prototype;
    const spy = vi.spyOn(Cluster.prototype, "request").mockImplementation(async function (this: Cluster, ...args) {
      return Object.assign((await request.apply(this, args)) as object, alter(args[0], args[1])) as never;
    });
    onTestFinished(() => spy.mockRestore());
  }
  const NO_LEADER = { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER };

  it("finds the controller through other nodes if the queried one cannot reach it", async () => {
    alterResponses((destination, api) => (api === describeQuorum && destination !== 2 ? NO_LEADER : undefined));
    expect(await status()).toMatchObject({ code: 0, metadataLeader: expect.any(Number) });
  });

  it("reports neither replicas in sync nor a tolerated failure without a controller", async () => {
    alterResponses((_, api) => (api === describeQuorum ? NO_LEADER : undefined));
    const found = await status();
    expect(found).toMatchObject({ code: 1, metadataLeader: null, quorum: { toleratedFailures: 0 } });
    expect(statusLines(found)[2]!.text).toMatch(/^\d+, state unknown; the metadata may be outdated$/);
  });

  it("exits with 1 if the metadata may be outdated, although there is a leader", async () => {
    alterResponses((_, api) => (api === metadata ? { mayBeOutdated: true } : undefined));
    expect(await status()).toMatchObject({ code: 1, problems: ["the metadata of the queried node may be outdated"] });
  });

  it("does not report an unresponsive node as up", { tags: "long" }, async () => {
    const [, , third] = cluster.nodes;
    third!.pause();
    // The other nodes may already have fenced it.
    expect((await status()).problems).toContainEqual(expect.stringMatching(/^node 3 (is not responding at|is down)/));
    third!.resume();
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    expect(await status({ wait: 60 })).toMatchObject({ code: 0 });
  });

  it("exits with 1 while the quorum has too few voters, until the suggested command is run", async () => {
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    await demoteMember(3, flags, new RecordedOutput());
    const servers = cluster.nodes.map(({ port }) => `127.0.0.1:${port}`).join();
    await expect
      .poll(() => status(), { timeout: 30_000 })
      .toMatchObject({
        code: 1,
        quorum: { voters: [1, 2], toleratedFailures: 0 },
        problems: ["the metadata quorum has 2 voters for 3 nodes, so one failure can stop the cluster"],
        findings: [{ kind: "weakQuorum", commands: [`chronik member promote 3 -b '${servers}'`] }],
      });
    await promoteMember(3, { ...flags, timeout: 60 }, new RecordedOutput());
    expect(await status({ wait: 60 })).toMatchObject({ code: 0 });
  });

  it("exits with 1 while a move has left a throttle behind, until the suggested command is run", async () => {
    vi.spyOn(process.stderr, "write").mockReturnValue(true);
    const move = { topic: "orders", partition: 0, from: [1, 2], to: [1, 3] };
    await withCluster(flags, (client) => new MoveThrottle(client).apply([move], 1024));
    await expect
      .poll(() => status(), { timeout: 30_000 })
      .toMatchObject({
        code: 1,
        findings: [{ kind: "throttle", commands: [expect.stringMatching(/^chronik partitions cancel orders -b /)] }],
      });
    await cancelMoves("orders", [], flags, new RecordedOutput());
    expect(await status({ wait: 60 })).toMatchObject({ code: 0, findings: [] });
  });

  it("with --watch prints only changes to a pipe, until interrupted", async () => {
    const signals = new EventEmitter();
    const output = new RecordedOutput();
    const watcher = { interruption: new Interruption(signals), terminal: null, intervalMs: 1 };
    const watching = showStatus({ ...flags, watch: true }, output, watcher);
    const linesAbout = (title: string) => output.lines.filter((line) => line.includes(` ${title}: `));
    const prints = async (text: string) => {
      while (!output.text.includes(text)) await new Promise((resolve) => setImmediate(resolve));
    };
    await prints("findings:");
    expect(output.lines).toHaveLength(9);
    await cluster.nodes[2]!.stop();
    await prints("node 3 is down");
    await cluster.nodes[2]!.start();
    while (linesAbout("cluster").length < 3) await new Promise((resolve) => setImmediate(resolve));
    signals.emit("SIGINT", "SIGINT");
    expect(await watching).toBe("SIGINT");
    expect(linesAbout("cluster").map((line) => line.includes("UNHEALTHY"))).toEqual([false, true, false]);
    expect(linesAbout("disks")).toHaveLength(1);
    expect(output.lines.every((line) => /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ /.test(line))).toBe(true);
  });

  it("with --watch restores the terminal and prints the last status", async () => {
    const signals = new EventEmitter();
    const output = new RecordedOutput();
    let shown = "";
    const seen = new Promise<void>((resolve) => {
      const terminal = {
        columns: 30,
        write(text: string) {
          shown += text;
          if (shown.includes("cluster:")) resolve();
        },
      };
      const watcher = { interruption: new Interruption(signals), terminal, intervalMs: 60_000 };
      void showStatus({ ...flags, watch: true }, output, watcher).then((ending) => output.line(String(ending)));
    });
    await seen;
    signals.emit("SIGINT", "SIGINT");
    while (output.lines.length < 9) await new Promise((resolve) => setImmediate(resolve));
    expect(output.lines.at(-1)).toBe("SIGINT");
    const [begin, end] = ["\u001b[?1049h\u001b[?25l", "\u001b[?25h\u001b[?1049l"];
    expect([shown.startsWith(begin), shown.endsWith(end), shown.includes("\u001b[2J")]).toEqual([true, true, false]);
    const lines = shown.slice(begin.length, -end.length).split("\n");
    const visible = (line: string) => ["H", "K", "J"].reduce((text, code) => text.replace(`\u001b[${code}`, ""), line);
    expect(Math.max(...lines.map((line) => visible(line).length))).toBeLessThan(30);
  });
});

describe("cluster problems", () => {
  const node: NodeStatus = {
    nodeId: 1,
    role: "leader",
    state: "up",
    behind: 0,
    address: { host: "a", port: 1 },
    disk: { totalBytes: 1e12, freeBytes: 1e11, isFull: false },
    catchingUp: { partitions: 0, bytes: 0 },
  };
  const partitions = { total: 9, offline: [], belowMinInSync: [], underReplicated: [] };
  const baseline = { metadataLeader: 1, nodes: [node], partitions, quorum: null, findings: [], features: null };

  it.each([
    [checkController(null, true), "there is no controller"],
    [checkController(1, true), "the metadata of the queried node may be outdated"],
    [checkNode({ ...node, state: "silent" }), "node 1 is not responding at a:1"],
    [
      checkNode({ ...node, state: "joining", behind: 7 }),
      "node 1 is joining and is 7 entries behind in the metadata log",
    ],
    [checkNode({ ...node, disk: { ...node.disk!, isFull: true } }), "the disk of node 1 is full"],
  ])("have a cause and advice: %#", (findings, message) => {
    expect([...checkController(1, false), ...checkNode(node)]).toEqual([]);
    expect(findings).toMatchObject([{ isProblem: true, message, advice: expect.stringMatching(/\w/) }]);
  });

  it("a disk is full if the next journal file does not fit", async () => {
    const read = (usableBytes: number) => {
      const results = [{ errorCode: errorCodes.NONE, logDir: "/data", topics: [], totalBytes: 1e12, usableBytes }];
      const asked = Object.assign(new Cluster([]), { request: async () => ({ errorCode: errorCodes.NONE, results }) });
      return readLogDirs(asked, 1);
    };
    expect([(await read(2 ** 26))?.disk?.isFull, (await read(2 ** 26 - 1))?.disk?.isFull]).toEqual([false, true]);
  });

  it("a dedicated Apache Kafka controller is up if it recently fetched from the leader", async () => {
    const voter = (replicaId: number, lastFetchTimestamp: number) => ({
      replicaId,
      lastFetchTimestamp,
      logEndOffset: 0,
    });
    const quorum = {
      leaderId: 1,
      currentVoters: [voter(1, 60_000), voter(2, 59_000), voter(3, 1)],
      observers: [voter(4, 1)],
    };
    const members = membersOf(quorum as unknown as Quorum, [
      { brokerId: 4, host: "a", port: 1, rack: null, isFenced: false },
    ]);
    const statesWith = async (roles: string) => {
      const asked = { request: async () => ({ results: [{ configs: [{ value: roles }] }] }) };
      const marked = await markControllers(asked as unknown as Cluster, members, quorum as unknown as Quorum);
      return marked.map(({ state }) => state);
    };
    expect(await statesWith("broker")).toEqual(["up", "up", "down", "up"]);
    expect(await statesWith("broker,controller")).toEqual(["joining", "joining", "joining", "up"]);
  });

  it("are summarized in a few lines", () => {
    const late = { ...node, nodeId: 2, catchingUp: { partitions: 4, bytes: 3 * 2 ** 30 } };
    const names = ["a-0", "a-1", "a-2", "a-3", "a-4", "a-5"];
    const groups = [5, 4, 3, 2, 0].map((lag) => ({ group: `g${lag}`, lag }));
    const observed = {
      ...baseline,
      nodes: [node, late],
      partitions: { ...partitions, underReplicated: names },
      groups,
    };
    const lines = statusLines({ healthy: false, problems: ["…"], clusterId: "c1", ...observed });
    expect(lines.map(({ text }) => text)).toEqual([
      "UNHEALTHY, c1",
      "2 up, node 1 is the controller",
      "9, 6 under-replicated (a-0, a-1, a-2, a-3, a-4, …)",
      "node 2 with 4 partitions, about 3.0 GiB remaining",
      "none full; least free space on node 1: 93 GiB (10%)",
      "5, 4 with lag: g5 (5), g4 (4), g3 (3), …",
      "not reported",
      "unknown",
      "none",
    ]);
  });
});
