import type { BrokerNode, PeerConnectionEvent } from "@chronik/broker";
import type { TcpPeerNetwork } from "@chronik/transport-tcp";
import { afterEach, expect, test, vi } from "vitest";
import { loadConfig } from "../config/load.ts";
import { createPeerNetwork } from "../node/peer-network.ts";
import { ClusterNetwork, virtualAddressOf } from "./cluster-network.ts";
import { memberConfigs } from "./configs.ts";

const networks: TcpPeerNetwork[] = [];
afterEach(async () => {
  await Promise.all(networks.splice(0).map((network) => network.close()));
});

/** Starts the peer network of one of two nodes. `seen` collects its events. */
async function join(nodeId: number, privateNetwork: ClusterNetwork) {
  const initialVoters = [1, 2].map((id) => ({ nodeId: id, address: virtualAddressOf(id) }));
  const configs = memberConfigs({ nodeId, port: 0, raftPort: 0, dataDir: "/none" }, initialVoters, "orders");
  const flags = Object.entries(configs).map(([name, value]) => ({ name, value: String(value), origin: "test" }));
  const sources = { file: undefined, environment: {}, overrides: [], flags, workingDir: "/" };
  const seen: string[] = [];
  const log = (message: string) => seen.push(message);
  const broker = {
    onPeerConnection: ({ state, node }: PeerConnectionEvent) => seen.push(`${node} is ${state}`),
    onPeerRefused() {},
  };
  const network = createPeerNetwork({
    config: loadConfig(sources).config,
    raftPort: 0,
    clusterId: "orders",
    directoryId: "",
    privateNetwork,
    incarnation: `${nodeId}`.repeat(13),
    logger: { debug: log, info: log, warn: log, error: log },
    broker: () => broker as unknown as BrokerNode,
  });
  networks.push(network);
  const { port } = await network.listen();
  network.start();
  return { seen, port };
}

test("nodes find each other by name", async () => {
  const privateNetwork = new ClusterNetwork();
  const one = await join(1, privateNetwork);
  privateNetwork.add(1, one.port);
  await join(2, privateNetwork);
  await vi.waitFor(() => expect(one.seen).toContain("2 is up"), { timeout: 30_000 });
});

test("rejects nodes of a fork, even if one of their ports is reused by a node of the original cluster", async () => {
  const one = await join(1, new ClusterNetwork());
  const privateNetwork = new ClusterNetwork();
  privateNetwork.add(1, one.port);
  const other = await join(2, privateNetwork);
  await vi.waitFor(() => expect(other.seen).toContainEqual(expect.stringContaining("it belongs to another cluster")), {
    timeout: 30_000,
  });
  expect(one.seen).not.toContain("2 is up");
  expect(other.seen).not.toContain("1 is up");
});
