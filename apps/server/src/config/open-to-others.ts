import { hostname } from "node:os";
import type { NodeConfig } from "./node-config.ts";

/** Rebinds a loopback-only Raft listener to all interfaces. Used when the stored metadata lists other nodes. */
export function openToOthers(config: NodeConfig): NodeConfig {
  if (!config.raftIsPrivate) return config;
  const { port } = config.raftListener;
  const peering = { ...config.broker.peering, address: { host: hostname(), port } };
  const broker = { ...config.broker, peering };
  return { ...config, raftListener: { host: "0.0.0.0", port }, raftIsPrivate: false, broker };
}
