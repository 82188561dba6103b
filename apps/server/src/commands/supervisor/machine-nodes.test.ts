import { expect, it } from "vitest";
import { loadConfig } from "../../config/load.ts";
import { checkMachine, dataDirOf, machineNodeOverrides, nodeIdsOf } from "./machine-nodes.ts";

const SERVERS = "1@host1:9192,11@host2:9192,21@host3:9192";

function load(...overrides: string[]) {
  return loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/w" }).config;
}

/** Returns the effective configuration of each node on a machine. */
function machine(...overrides: string[]) {
  const layout = { first: load(...overrides), isLogDirSet: overrides.some((each) => each.startsWith("log.dirs")) };
  checkMachine(layout);
  return nodeIdsOf(layout).map((nodeId) => load(...overrides, ...machineNodeOverrides(layout, nodeId, "c")));
}

const shown = (nodes: ReturnType<typeof machine>) =>
  nodes.map(({ nodeId, clientListeners, raftListener, adminListener, dataDir }) => {
    const ports = clientListeners.flatMap(({ bind, advertised }) => [bind.port, advertised.port]);
    return [nodeId, ...ports, raftListener.port, adminListener?.port, dataDir];
  });

it("gives each node the next id, ports 10 higher, and its own directory", () => {
  expect(shown(machine("chronik.nodes=3"))).toEqual([
    [1, 9092, 9092, 9192, 9292, "/w/.chronik/node-1"],
    [2, 9102, 9102, 9202, 9302, "/w/.chronik/node-2"],
    [3, 9112, 9112, 9212, 9312, "/w/.chronik/node-3"],
  ]);
  const own = ["log.dirs=/data", "node.id=7", "chronik.admin.port=0"];
  const listeners = ["listeners=PLAINTEXT://:9092,CONTROLLER://:9093", "advertised.listeners=PLAINTEXT://proxy:443"];
  expect(shown(machine("chronik.nodes=2", ...own, ...listeners))).toEqual([
    [7, 9092, 443, 9093, undefined, "/data"],
    [8, 9102, 453, 9103, undefined, "/data/nodes/node-8"],
  ]);
});

it("keeps the first node's configuration, and exposes no additional interfaces", () => {
  const [first, second] = machine("chronik.nodes=2");
  const { clientListeners, raftListener, voters, broker } = load();
  expect(first).toMatchObject({ clientListeners, raftListener, voters, broker: { peering: broker.peering } });
  expect([first, second].map((node) => node!.raftListener.host)).toEqual(["127.0.0.1", "127.0.0.1"]);
});

it("lets only the first node of a machine vote, and the others join it", () => {
  const [first, second] = machine(
    "chronik.nodes=2",
    "node.id=11",
    "cluster.id=c",
    `controller.quorum.voters=${SERVERS}`,
    "controller.quorum.auto.join.enable=true",
  );
  expect([...first!.voters.keys()]).toEqual([1, 11, 21]);
  expect(second!.voters.size).toBe(0);
  const bootstrapServers = ["host1", "host2", "host3"].map((host) => ({ host, port: 9192 }));
  expect(second!.broker.peering).toMatchObject({ bootstrapServers, autoJoin: false });
  expect(second!.broker.peering.address).toEqual({ host: "host2", port: 9202 });
});

it("keeps node directories separate from partition directories", () => {
  const layout = { first: load("log.dirs=/data", "chronik.nodes=2"), isLogDirSet: true };
  // A topic named node may have a partition 2.
  expect(dataDirOf(layout, 2)).not.toBe("/data/node-2");
});

it.each([
  [
    "ids of other machines",
    ["node.id=10", "cluster.id=c", `controller.quorum.voters=10@host1:9192,${SERVERS}`],
    "has node 11 elsewhere",
  ],
  ["colliding ports", ["listeners=PLAINTEXT://:9092,CONTROLLER://:9102"], "nodes 1 and 2 would both have port 9102"],
  ["ports out of range", ["listeners=PLAINTEXT://:65530,CONTROLLER://:9102"], "node 2 would have port 65540"],
  ["an ephemeral controller port", ["listeners=PLAINTEXT://:0"], "give the controller listener a fixed port"],
  ["test controls", ["chronik.test.controls=true"], "test controls support only one node"],
])("rejects %s", (_, overrides, message) => {
  expect(() => machine("chronik.nodes=2", ...overrides)).toThrow(message);
});
