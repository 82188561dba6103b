import { join } from "node:path";
import { type Address, formatAddress } from "@chronik/common";
import { declaredListeners } from "../config/declared-listeners.ts";
import type { ConfigValues } from "./member.ts";

export const HOST = "127.0.0.1";

/** Overrides for tests. Kafka's defaults are designed for long-running clusters. */
const FOR_TESTS: ConfigValues = {
  // By default, the first rebalance waits three seconds for more members.
  "group.initial.rebalance.delay.ms": 0,
  // A test that pauses a node should not wait nine seconds for the failover.
  "broker.session.timeout.ms": 1000,
  "offsets.topic.num.partitions": 5,
  "transaction.state.log.num.partitions": 5,
  "share.coordinator.state.topic.num.partitions": 5,
  // Lets a test give its share group short timeouts.
  "group.share.min.record.lock.duration.ms": 1000,
  "group.share.min.heartbeat.interval.ms": 1,
  "group.share.min.session.timeout.ms": 1,
  // Test data is short-lived, and the test machine's disk is not the node's concern.
  "log.scrubber.io.max.bytes.per.second": 0,
  "disk.free.warning.percent": 0,
  "chronik.admin.port": 0,
};

/** A short retention would empty restored or copied topics during the test. */
export const WITHOUT_EXPIRATION: ConfigValues = { "log.retention.check.interval.ms": 2 ** 31 - 1 };

export interface NodeLocation {
  readonly nodeId: number;
  /** 0 selects an ephemeral port. */
  readonly port: number;
  /** 0 selects an ephemeral port. */
  readonly raftPort: number;
  readonly dataDir: string;
  /** The client listener's protocol, which is also its name. Default: PLAINTEXT. */
  readonly protocol?: string | undefined;
}

export function nodeConfigs({ nodeId, port, raftPort, dataDir, protocol = "PLAINTEXT" }: NodeLocation): ConfigValues {
  return {
    ...FOR_TESTS,
    "node.id": nodeId,
    "log.dirs": dataDir,
    // Binds both loopback addresses, because clients may resolve localhost to either.
    listeners: `${protocol}://localhost:${port},CONTROLLER://${HOST}:${raftPort}`,
    "advertised.listeners": `${protocol}://${HOST}:${port}`,
  };
}

/** Applies the caller's settings. The default advertised address is dropped if its listener no longer exists. */
export function withOverrides(defaults: ConfigValues, overrides: ConfigValues = {}): ConfigValues {
  const { "advertised.listeners": _advertised, ...others } = defaults;
  const { listeners } = overrides;
  if (listeners === undefined) return { ...defaults, ...overrides };
  const { clients } = declaredListeners([{ name: "listeners", value: String(listeners), origin: "configs" }]);
  const hasDefault = clients.some(({ name }) => name.toUpperCase() === "PLAINTEXT");
  return { ...(hasDefault ? defaults : others), ...overrides };
}

export interface InitialVoter {
  readonly nodeId: number;
  /** The address by which peers reach the node. */
  readonly address: Address;
}

/** Like {@link nodeConfigs}, for an initial voter of a cluster. */
export function memberConfigs(
  location: NodeLocation,
  initialVoters: readonly InitialVoter[],
  clusterId: string,
): ConfigValues {
  return {
    ...nodeConfigs(location),
    "cluster.id": clusterId,
    "controller.quorum.voters": initialVoters
      .map(({ nodeId, address }) => `${nodeId}@${formatAddress(address)}`)
      .join(","),
    "default.replication.factor": initialVoters.length,
    "min.insync.replicas": Math.floor(initialVoters.length / 2) + 1,
  };
}

export function nodeDirOf(dataDir: string, nodeId: number): string {
  return join(dataDir, `node-${nodeId}`);
}
