/** The risks that follow from the nodes' settings and locations. */
import type { NodeId } from "@chronik/raft-core";
import {
  type BrokerOptions,
  MIN_ISR,
  ownTopicConfig,
  type SettingRisk,
  shareGroupOptions,
  UNCLEAN_ELECTIONS,
} from "../config/index.ts";
import { command, type Finding } from "../finding.ts";
import {
  ALL_NODES,
  countMachines,
  type MachineNode,
  type MetadataImage,
  machineOf,
  OFFSETS_TOPIC,
  REPLICATION_FACTOR_STANDARD,
  SHARE_STATE_TOPIC,
  TRANSACTIONS_TOPIC,
  topicNamed,
} from "../metadata/index.ts";
import type { Address } from "../ports.ts";

export const MIN_ISR_SAFE = 2;

/** What each risk can lead to. */
export const EFFECTS = {
  unsafeMinIsr: "so an acknowledged record can be on a single disk",
  unsafeReplication: "so one failure can stop writes or leave a single copy",
  unsafeElections: "so a failover can lose acknowledged records",
  unsafeFlush: "so a crash can lose acknowledged records",
} as const;

export interface Risk extends Pick<Finding, "message" | "advice">, Partial<Pick<Finding, "isLocal" | "commands">> {
  readonly kind: SettingRisk;
}

export type RiskOptions = Pick<
  BrokerOptions,
  | "nodeId"
  | "topicDefaults"
  | "uncleanElections"
  | "replicationFactorDefault"
  | "offsetsTopicReplicationFactor"
  | "shareGroups"
  | "nodeConfigs"
> & { readonly transactions: Pick<BrokerOptions["transactions"], "topicReplicationFactor" | "topicMinInsyncReplicas"> };

export interface HostedNode extends MachineNode {
  readonly controller?: Address;
}

/**
 * Nodes share a host if one `chronik start` runs them, or if they advertise the same one to each other. Separate
 * processes on a loopback address are not reported: such a cluster is evidently a trial on one machine.
 */
export function* checkHosts(nodes: readonly HostedNode[]): Iterable<Risk> {
  const hosts = new Map<string | NodeId, HostedNode[]>();
  for (const node of nodes) {
    const host = node.controller?.host.toLowerCase();
    const key = host === undefined || /^(localhost|::1|127(\.\d+){1,3})$/.test(host) ? machineOf(node) : host;
    hosts.getOrInsert(key, []).push(node);
  }
  const undeclared = [...hosts.values()].find((each) => countMachines(each) > 1);
  if (hosts.size < REPLICATION_FACTOR_STANDARD) {
    const where = hosts.size === 1 ? "one host" : `${hosts.size} hosts`;
    const message = `the ${nodes.length} nodes run on only ${where}, so one failed host can stop the cluster`;
    yield { kind: "sharedHost", message, advice: `run nodes on at least ${REPLICATION_FACTOR_STANDARD} hosts` };
  } else if (undeclared !== undefined) {
    const ids = undeclared.map(({ nodeId }) => nodeId).sort((a, b) => a - b);
    yield {
      kind: "sharedHost",
      message: `nodes ${ids.join(", ")} advertise the same host, so it can have several replicas of a partition`,
      advice: "move them to separate hosts, or start them together with chronik.nodes",
    };
  }
}

/** Checks the effective defaults of topics, and the settings that only a node's own configuration has. */
export function* checkSettings(options: RiskOptions, image: MetadataImage): Iterable<Risk> {
  const dynamic = image.nodeConfigs.get(ALL_NODES) ?? new Map<string, string>();
  const unsafeDefault = (kind: keyof typeof EFFECTS, name: string, value: unknown, safe: unknown): Risk => ({
    kind,
    isLocal: !dynamic.has(name),
    message: `topics default to ${name}=${value}, ${EFFECTS[kind]}`,
    advice: dynamic.has(name)
      ? "change the cluster's dynamic setting"
      : `set ${name}=${safe} in each node's configuration, or for the running cluster`,
    commands: [command("configs", "set", "--cluster", `${name}=${safe}`)],
  });
  const minIsr = ownTopicConfig(MIN_ISR, dynamic) ?? options.topicDefaults.minInsyncReplicas;
  if (minIsr < MIN_ISR_SAFE) yield unsafeDefault("unsafeMinIsr", MIN_ISR, minIsr, MIN_ISR_SAFE);
  if (ownTopicConfig(UNCLEAN_ELECTIONS, dynamic) ?? options.uncleanElections) {
    yield unsafeDefault("unsafeElections", UNCLEAN_ELECTIONS, true, false);
  }
  yield* checkNewTopics(options, image);
}

/** The settings of an internal topic apply when it is created. Afterward the topic itself is checked. */
function* checkNewTopics(options: RiskOptions, image: MetadataImage): Iterable<Risk> {
  const { transactions } = options;
  const shares = shareGroupOptions(options);
  function* check(
    kind: keyof typeof EFFECTS,
    safe: number,
    settings: readonly (readonly [name: string, value: number | null, topic?: string])[],
  ): Iterable<Risk> {
    const low = settings.filter(([, value, topic]) => (value ?? safe) < safe && !(topic && topicNamed(image, topic)));
    if (low.length === 0) return;
    yield {
      kind,
      isLocal: true,
      message: `new topics get ${low.map(([name, value]) => `${name}=${value}`).join(", ")}, ${EFFECTS[kind]}`,
      advice: `set ${low.map(([name]) => `${name}=${safe}`).join(", ")} in each node's configuration`,
    };
  }
  yield* check("unsafeReplication", REPLICATION_FACTOR_STANDARD, [
    ["default.replication.factor", options.replicationFactorDefault],
    ["offsets.topic.replication.factor", options.offsetsTopicReplicationFactor, OFFSETS_TOPIC],
    ["transaction.state.log.replication.factor", transactions.topicReplicationFactor, TRANSACTIONS_TOPIC],
    ["share.coordinator.state.topic.replication.factor", shares.topicReplicationFactor, SHARE_STATE_TOPIC],
  ]);
  yield* check("unsafeMinIsr", MIN_ISR_SAFE, [
    ["transaction.state.log.min.isr", transactions.topicMinInsyncReplicas, TRANSACTIONS_TOPIC],
    ["share.coordinator.state.topic.min.isr", shares.topicMinInsyncReplicas, SHARE_STATE_TOPIC],
  ]);
}
