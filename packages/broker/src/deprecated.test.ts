import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { metadata } from "@chronik/kafka-protocol";
import { Wal } from "@chronik/wal";
import { expect, expectTypeOf, it, onTestFinished, vi } from "vitest";
import { numericInstanceId } from "./controller/quorum/other-cluster.ts";
import { planRecovery } from "./inspect/index.ts";
import { hasHadUsers } from "./metadata/scram-credentials.ts";
import { nodePorts, oneNodeOptions, startBroker } from "./nodejs/index.ts";
import { fixture } from "./partitions/replica/testing/partition-fixture.ts";
import { ReplicasRig } from "./partitions/replica/testing/replicas-rig.ts";
import { PEER_REQUESTS } from "./peers/index.ts";
import type { RequestContext } from "./ports.ts";
import { inspectNode, type Partition, ReplicaManager, TestCluster, TOPIC_ID } from "./testing/index.ts";
import { SimClient } from "./testing/sim-client.ts";
import { SimNode, type SimNodeOptions } from "./testing/sim-node.ts";

function startedNode(overrides: Omit<SimNodeOptions, "seed"> = {}): SimNode {
  const sim = new SimNode({ seed: 1, ...overrides });
  sim.start();
  return sim;
}

it("startBroker accepts folder as an alias of dataDir", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const broker = await startBroker({ folder: dataDir });
  await broker.stop();
  expect(readdirSync(dataDir)).toContain("meta.properties");
});

it("startBroker names the missing option if it gets no data directory", async () => {
  await expect(startBroker({})).rejects.toThrow("the option dataDir is missing");
});

it("oneNodeOptions accepts dataFolder as an alias of dataDir", () => {
  const ids = { clusterId: "cluster", directoryId: "directory", incarnation: "incarnation" };
  const options = oneNodeOptions({ ...ids, dataDir: "/data" });
  expect(options.dataFolder).toBe("/data");
  expect(oneNodeOptions({ ...ids, dataFolder: "/data" })).toEqual(options);
});

it.each(["dataDir", "dataFolder"])("BrokerNode stores its data in the directory that %s names", (name) => {
  const { disk } = startedNode({ options: { [name]: "/other" } });
  expect([disk.exists("/other/journal"), disk.exists("/data")]).toEqual([true, false]);
});

it("planRecovery accepts dataFolder as an alias of dataDir", () => {
  const sim = startedNode();
  new SimClient(sim).createTopic("t");
  sim.cutPower();
  const plan = planRecovery({ disk: sim.disk, nodeId: 1, dataDir: "/data" });
  expect(plan).toEqual({ refusal: "soleVoter" });
  expect(planRecovery({ disk: sim.disk, nodeId: 1, dataFolder: "/data" })).toEqual(plan);
});

it.each(["bootstrapUsers", "foundingUsers"])("BrokerNode creates the users that %s lists", (name) => {
  const password = { iterations: 4096, salt: new Uint8Array(16), saltedPassword: new Uint8Array(32) };
  const sim = startedNode({ options: { [name]: [{ name: "admin", mechanism: "SCRAM-SHA-256", ...password }] } });
  expect(hasHadUsers(inspectNode(sim.node)!.metadata.image)).toBe(true);
});

it("a request context has room as an alias of responseMemory", () => {
  const contexts: RequestContext[] = [];
  const sim = startedNode({
    ports: {
      intercept: (request) => {
        contexts.push(request.context);
        request.handle((response) => request.respond(response));
      },
    },
  });
  new SimClient(sim).ask(metadata, { topics: [] });
  expect(contexts[0]!.responseMemory).toBeDefined();
  expect(contexts[0]!.room).toBe(contexts[0]!.responseMemory);
});

it("inspectNode's components keep whenThere and somebodyCame", () => {
  const { foundingUsers, quorum } = inspectNode(startedNode().node)!;
  const done = vi.fn();
  foundingUsers.whenThere(done);
  expect(done).toHaveBeenCalledOnce();
  const onPeerConnected = vi.spyOn(quorum.keeper, "onPeerConnected");
  quorum.keeper.somebodyCame();
  expect(onPeerConnected).toHaveBeenCalledOnce();
});

it("inspectNode's components keep isHeard and followerGone", () => {
  const sim = startedNode();
  new SimClient(sim).createTopic("t");
  const { quorum, replicas } = inspectNode(sim.node)!;
  expect(replicas).toBeInstanceOf(ReplicaManager);
  vi.spyOn(quorum, "accepts").mockReturnValue(false);
  expect(quorum.isHeard({ kind: "append", from: 2 } as never, 0)).toBe(false);
  const partition = replicas.all()[0]!;
  const followerDisconnected = vi.spyOn(partition, "followerDisconnected");
  partition.followerGone(2);
  expect(followerDisconnected).toHaveBeenCalledWith(2);
});

it("inspectNode's metadata accepts seatNode, and passes images with the former fields to listeners", () => {
  const sim = startedNode();
  const log = inspectNode(sim.node)!.metadata;
  const roles: unknown[] = [];
  log.onChange((_before, after) => roles.push(after.seats.get(1)?.role));
  const { directoryId } = log.image.nodes.get(1)!;
  log.propose({ kind: "seatNode", nodeId: 1, directoryId, role: "voter" }, { timeoutMs: 1000 }, () => {});
  sim.advance(1000);
  expect(roles.at(-1)).toBe("voter");
});

it.each([
  [{ isNewFolder: true }, 1],
  [{ isNewDirectory: true }, 1],
  [{ isNewFolder: false }, 0],
])("ReplicaManager.start with %j sets aside %i logs of unknown topics", (options, count) => {
  const rig = new ReplicasRig(1);
  rig.append();
  rig.metadata.cluster.do({ kind: "deleteTopic", topicId: TOPIC_ID });
  const setAside = vi.spyOn(Wal.prototype, "setAside");
  onTestFinished(() => setAside.mockRestore());
  rig.restart(options as { isNewDirectory?: boolean });
  expect(setAside).toHaveBeenCalledTimes(count);
});

it("ReplicaManager.isPaused is an alias of awaitsDiskSpace, and unrelated to pauseCommits", () => {
  const rig = new ReplicasRig(1);
  const { partition } = rig;
  const replicas = rig.replicas as ReplicaManager;
  replicas.pauseCommits(true);
  expect(replicas.isPaused(partition)).toBe(false);
  vi.spyOn(replicas, "awaitsDiskSpace").mockReturnValue(true);
  expect(replicas.isPaused(partition)).toBe(true);
});

it("Partition.fail accepts told as an alias of reported", () => {
  const { partition, failures } = fixture();
  (partition as Partition).fail(new Error("EIO"), { told: true });
  expect(failures).toMatchObject([{ reported: true }]);
});

it("a connection with signIn instead of sasl must authenticate too", () => {
  const sim = startedNode();
  const signIn = { mechanisms: ["PLAIN"], begin: () => ({ next: () => {} }) };
  const close = vi.fn();
  const write = vi.fn(() => true);
  const connection = { listener: "PLAINTEXT", clientHost: "/127.0.0.1", signIn, write, close, pause() {}, resume() {} };
  // A Metadata request of version 0 for all topics.
  sim.node.accept(connection).data(Uint8Array.of(0, 0, 0, 14, 0, 3, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0));
  sim.advance(1000);
  expect(write).not.toHaveBeenCalled();
  expect(close).toHaveBeenCalledWith(expect.stringMatching(/authenticat/));
});

it("a network with setBirth instead of setClusterInstanceId gets the id that the image has as birth", () => {
  const setBirth = vi.fn();
  const sim = startedNode({ ports: { network: { ...nodePorts().network, setBirth } } });
  const { image } = inspectNode(sim.node)!.metadata;
  expect(image.birth).toBe(image.clusterInstanceId);
  expect(setBirth).toHaveBeenLastCalledWith(numericInstanceId(image.birth));
  expect(image.seats).toBe(image.desiredRoles);
});

it("clientTime accepts looks as an alias of expirationTimers", () => {
  const looks = { set: vi.fn(() => ({ cancel() {} })), defer() {} };
  startedNode({ ports: { clientTime: { skippedMs: 0, timers: looks, looks, recordsNowMs: (nowMs) => nowMs } } });
  expect(looks.set).toHaveBeenCalled();
});

it("BrokerNode keeps onQuestion and hearsMajority", () => {
  const { node } = startedNode();
  const onPeerRequest = vi.spyOn(node, "onPeerRequest").mockReturnValue();
  const [request, respond] = [Uint8Array.of(1), () => {}];
  node.onQuestion(request, respond);
  expect(onPeerRequest).toHaveBeenCalledWith(request, respond);
  expect(node.standing()).toMatchObject({ reachesMajority: true, hearsMajority: true });
});

it("TestCluster keeps the former fields of the image, and accepts seatNode", () => {
  const cluster = new TestCluster().register(1);
  cluster.do({ kind: "seatNode", nodeId: 1, directoryId: "disk-1", role: "voter" });
  expect(cluster.image.seats.get(1)?.role).toBe("voter");
  expect(cluster.image.birth).toBe("1-first");
});

it("inspectNode's components keep asked, which handles only their own peer requests", () => {
  const { quorum, appender, scrubber } = inspectNode(startedNode().node)!;
  const respond = vi.fn();
  const request = Uint8Array.of(PEER_REQUESTS.clock.kind);
  expect(scrubber.conditions.asked(request, respond)).toBe(false);
  expect([appender.asked(request, respond), quorum.asked(request, respond)]).toEqual([false, true]);
  expect(respond).toHaveBeenCalledOnce();
});

it("the options of ReplicaManager take a callback for the exported Partition", () => {
  const awaitsRepair = (partition: Partition) => partition.fault === null;
  expectTypeOf(awaitsRepair).toExtend<ConstructorParameters<typeof ReplicaManager>[0]["awaitsRepair"]>();
});
