import { resolve as resolvePath } from "node:path";
import {
  type BrokerOptions,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigSetting,
  type NodeConfigValues,
  prefixedConfig,
} from "@chronik/broker";
import { queuedBytesDefault } from "../node/memory-shares.ts";
import { type Access, ADMIN_LISTENER, resolveAccess } from "./access.ts";
import { aclOptions, checkAcls } from "./acl-options.ts";
import { type ConnectionLimits, clientWindows, connectionLimits } from "./connection-limits.ts";
import { type Address, formatAddress, parseClusterId, parseServer, parseVoter, type Voter } from "./endpoint.ts";
import { type Identities, resolveIdentities } from "./identities.ts";
import { type ClientListenerConfig, type ListenerAddresses, resolveListeners } from "./listener-addresses.ts";
import type { ListenerSecurity } from "./listener-security.ts";
import { isOwnAddress } from "./own-address.ts";
import { SettingsParser } from "./parse-settings.ts";
import { checkPrefixedSettings, type NamedListener } from "./prefixed-settings.ts";
import { singleRoleProblem } from "./roles.ts";
import type { Setting } from "./setting.ts";
import { warnOfUnusedSecurity } from "./unused-security.ts";

/** What a node is configured to be: everything that is known before its data folder has been looked at. */
export interface NodeConfig {
  readonly nodeId: number;
  /** Null: whatever the data folder says, or a new one. */
  readonly clusterId: string | null;
  /** Absolute. */
  readonly dataFolder: string;
  /** Who founds the cluster, this node included, by node id, ascending. Empty: this node joins a cluster that runs. */
  readonly voters: ReadonlyMap<number, Address>;
  readonly raftListener: Address;
  readonly raftSecurity: ListenerSecurity;
  readonly access: Access;
  /** Only this machine reaches it, since nothing here says that there are other nodes; see `openToOthers`. */
  readonly raftIsPrivate: boolean;
  readonly clientListeners: readonly ClientListenerConfig[];
  /** Null: none. Port 0: a free one. */
  readonly adminListener: Address | null;
  /** So many nodes run on the machine, this one included. */
  readonly nodeCount: number;
  /** Whether tests control the node over it. */
  readonly testControls: boolean;
  readonly connectionsMax: number;
  readonly connectionsPerAddressMax: number;
  readonly connectionLimits: ConnectionLimits;
  readonly connectionIdleMsMax: number;
  /** What goes to the broker as it is. */
  readonly broker: Omit<BrokerOptions, "clusterId" | "incarnation" | "directoryId">;
}

const RAFT_PORT = 9192;
const REPLICA_SELECTORS = ["RackAwareReplicaSelector", "org.apache.kafka.common.replica.RackAwareReplicaSelector"];
const MS_PER_MINUTE = 60_000;
const MS_PER_HOUR = 3_600_000;

/**
 * Turns settings into a configuration; `config` is undefined where there are problems. `kept` are settings that are only shown, `prefixed` those for one
 * listener or mechanism.
 */
export function resolveNodeConfig(
  settings: ReadonlyMap<NodeConfigName, Setting>,
  {
    workingFolder,
    kept,
    prefixed,
  }: {
    readonly workingFolder: string;
    readonly kept: ReadonlyMap<string, Setting>;
    readonly prefixed: ReadonlyMap<string, Setting>;
  },
): { config: NodeConfig | undefined; problems: readonly string[]; warnings: readonly string[] } {
  const singleRole = singleRoleProblem(settings);
  if (singleRole !== undefined) return { config: undefined, problems: [singleRole], warnings: [] };
  const parser = new SettingsParser(settings);
  const values = parser.values();
  const bootstrapServers = parser.items(
    "controller.quorum.bootstrap.servers",
    values["controller.quorum.bootstrap.servers"] ?? [],
    parseServer,
  );
  const voters = resolveVoters(values, parser);
  const ownVoter = voters?.find(({ nodeId }) => nodeId === values["node.id"]);
  const hasOthers = (bootstrapServers?.length ?? 0) > 0 || (voters?.length ?? 0) > 1;
  const all = new Map<string, Setting>([...settings, ...prefixed]);
  const listeners = resolveListeners(values, {
    parser,
    ownVoter,
    raftPortDefault: RAFT_PORT,
    hasOthers,
    settings: all,
  });
  const others = otherServers(bootstrapServers ?? [], listeners);
  const joins = ownVoter === undefined && others.length > 0;
  if (!joins && bootstrapServers) checkIsVoter(values, parser, voters ?? []);
  checkClusterId(values, parser, joins || (voters?.length ?? 1) > 1);
  checkDataFolder(values, parser);
  checkGroupTimeouts(values, parser);
  checkCompactionLags(values, parser);
  checkReplicaSelector(values, parser);
  const access = resolveAccess(values, { parser, workingFolder, listeners, settings: all });
  checkAcls(values, parser);
  const dataFolder = resolvePath(workingFolder, logFolderOf(values));
  const identities = resolveIdentities(values, parser, { workingFolder, dataFolder });
  parser.checkPrefixed(prefixed);
  if (listeners) warnOfUnusedSecurity(values, parser, listeners, access);
  const misplaced = listeners && checkPrefixedSettings(prefixed, namedListeners(listeners, access));
  const problems = [...parser.problems, ...(misplaced?.problems ?? [])];
  const warnings = [...parser.warnings, ...(misplaced?.warnings ?? [])];
  if (problems.length > 0 || !voters || !bootstrapServers || !listeners) {
    return { config: undefined, problems, warnings };
  }
  const resolved = {
    values,
    settings,
    kept,
    prefixed,
    voters,
    bootstrapServers: others,
    joins,
    listeners,
    access,
    workingFolder,
    dataFolder,
    identities,
  };
  return { config: assemble(resolved), problems, warnings };
}

/** Returns every listener that a `listener.name.<name>.` prefix can refer to. */
function namedListeners(listeners: ListenerAddresses, { adminSecurity }: Access): NamedListener[] {
  return [
    ...listeners.clientListeners.map(({ name, security }) => ({ name, role: "client", security }) as const),
    { name: listeners.controllerName, role: "controller", security: listeners.raftSecurity },
    ...(adminSecurity === null ? [] : [{ name: ADMIN_LISTENER, role: "admin", security: adminSecurity } as const]),
  ];
}

/**
 * Where other nodes may be. Kafka's own `server.properties` names only the node itself: there is nobody to join, and it founds a cluster. A node that names
 * others beside itself founds none, or all that share the list would.
 */
function otherServers(servers: readonly Address[], listeners: ListenerAddresses | undefined): readonly Address[] {
  return listeners === undefined ? servers : servers.filter((address) => !isOwnAddress(address, listeners));
}

/** An empty list stands for a node that is alone, or joins. */
function resolveVoters(values: NodeConfigValues, parser: SettingsParser): Voter[] | undefined {
  const voters = parser.items("controller.quorum.voters", values["controller.quorum.voters"] ?? [], parseVoter);
  if (voters === undefined || voters.length === 0) return voters;
  const ids = voters.map(({ nodeId }) => nodeId);
  const twice = ids.find((id, index) => ids.indexOf(id) < index);
  if (twice !== undefined) parser.problem("controller.quorum.voters", `node ${twice} is there twice`);
  return voters.sort((a, b) => a.nodeId - b.nodeId);
}

/** A node that joins nobody is among the founders, unless it is alone. */
function checkIsVoter(values: NodeConfigValues, parser: SettingsParser, voters: readonly Voter[]): void {
  const ids = voters.map(({ nodeId }) => nodeId);
  const own = values["node.id"];
  if (ids.length === 0 || ids.includes(own)) return;
  parser.problem(
    "controller.quorum.voters",
    `node.id=${own} is not among them (${ids.join(", ")}); add it, set node.id, or have it join with controller.quorum.bootstrap.servers`,
  );
}

function checkClusterId(values: NodeConfigValues, parser: SettingsParser, hasOthers: boolean): void {
  const given = values["cluster.id"];
  if (given) parser.items("cluster.id", [given], parseClusterId);
  else if (hasOthers) {
    const how = "CLUSTER_ID, --cluster-id, or cluster.id in the file";
    parser.problem("cluster.id", `must be set, to the same on every node, where a cluster has several nodes (${how})`);
  }
}

function checkDataFolder(values: NodeConfigValues, parser: SettingsParser): void {
  const folders = values["log.dirs"];
  if (folders !== null && folders.length !== 1) parser.problem("log.dirs", "must name exactly one folder");
}

function checkGroupTimeouts(values: NodeConfigValues, parser: SettingsParser): void {
  const [min, max] = [values["group.min.session.timeout.ms"], values["group.max.session.timeout.ms"]];
  if (min > max) {
    parser.problem("group.min.session.timeout.ms", `${min} is more than group.max.session.timeout.ms, which is ${max}`);
  }
}

function checkCompactionLags(values: NodeConfigValues, parser: SettingsParser): void {
  const [min, max] = [values["log.cleaner.min.compaction.lag.ms"], values["log.cleaner.max.compaction.lag.ms"]];
  if (min > max) {
    const words = `${min} is more than log.cleaner.max.compaction.lag.ms, which is ${max}`;
    parser.problem("log.cleaner.min.compaction.lag.ms", words);
  }
}

/** Kafka takes any class; here consumers then read from the leaders, as they do without one. */
function checkReplicaSelector(values: NodeConfigValues, parser: SettingsParser): void {
  const selector = values["replica.selector.class"];
  if (!selector || REPLICA_SELECTORS.includes(selector)) return;
  parser.warning("replica.selector.class", "has no effect: the only class that is here is RackAwareReplicaSelector");
}

interface Resolved {
  readonly values: NodeConfigValues;
  readonly settings: ReadonlyMap<NodeConfigName, Setting>;
  readonly kept: ReadonlyMap<string, Setting>;
  readonly prefixed: ReadonlyMap<string, Setting>;
  readonly voters: readonly Voter[];
  readonly bootstrapServers: readonly Address[];
  readonly joins: boolean;
  readonly listeners: ListenerAddresses;
  readonly access: Access;
  readonly workingFolder: string;
  readonly dataFolder: string;
  readonly identities: Identities;
}

function assemble(resolved: Resolved): NodeConfig {
  const { values, settings, kept, prefixed, bootstrapServers, listeners, dataFolder, identities } = resolved;
  const nodeId = values["node.id"];
  const founders = foundersOf(resolved);
  const rollHours = settings.has("log.roll.ms") ? null : values["log.roll.hours"];
  const segmentMs = rollHours === null ? values["log.roll.ms"] : rollHours * MS_PER_HOUR;
  const retentionMs = retentionOf(values, settings);
  const derived = {
    "log.roll.ms": String(segmentMs),
    "log.retention.ms": String(retentionMs),
    "log.dirs": logFolderOf(values),
    "controller.quorum.voters": founders.map((each) => `${each.nodeId}@${formatAddress(each)}`).join(","),
    "advertised.listeners": listeners.clientListeners
      .map(({ name, advertised }) => `${name}://${formatAddress(advertised)}`)
      .join(","),
  };
  const adminPort =
    settings.has("chronik.admin.port") || !listeners.takesFreePorts ? values["chronik.admin.port"] : null;
  const voters = new Map(founders.map(({ nodeId: id, host, port }) => [id, { host, port }]));
  return {
    nodeId,
    clusterId: values["cluster.id"] || null,
    dataFolder,
    voters,
    raftListener: listeners.raft,
    raftSecurity: listeners.raftSecurity,
    access: resolved.access,
    raftIsPrivate: listeners.raftIsPrivate,
    clientListeners: listeners.clientListeners,
    adminListener: adminPort === 0 ? null : { host: values["chronik.admin.host"], port: adminPort ?? 0 },
    nodeCount: values["chronik.nodes"],
    testControls: values["chronik.test.controls"],
    connectionsMax: values["max.connections"],
    connectionsPerAddressMax: values["max.connections.per.ip"],
    connectionLimits: connectionLimits(values, listeners.clientListeners),
    connectionIdleMsMax: values["connections.max.idle.ms"],
    broker: brokerOptions(values, {
      ...identities,
      nodeId,
      dataFolder,
      segmentMs,
      retentionMs,
      voters: [...voters.keys()],
      peering: {
        address: listeners.raftAdvertised,
        voters,
        bootstrapServers,
        autoJoin: values["controller.quorum.auto.join.enable"],
      },
      nodeConfigs: nodeConfigs(settings, derived, new Map([...kept, ...prefixed])),
    }),
  };
}

/** As it is described: relative to the working folder. */
function logFolderOf(values: NodeConfigValues): string {
  return values["log.dirs"]?.[0] ?? `.chronik/node-${values["node.id"]}`;
}

/** Nobody, where the node joins. */
function foundersOf({ values, voters, joins, listeners }: Resolved): readonly Voter[] {
  if (joins) return [];
  return voters.length > 0 ? voters : [{ nodeId: values["node.id"], host: "localhost", port: listeners.raft.port }];
}

/** The smallest unit that is set counts; below 0 is for ever. */
function retentionOf(values: NodeConfigValues, settings: ReadonlyMap<NodeConfigName, Setting>): number {
  const { "log.retention.minutes": minutes, "log.retention.hours": hours } = values;
  if (settings.has("log.retention.ms")) return values["log.retention.ms"];
  if (minutes !== null) return minutes < 0 ? -1 : minutes * MS_PER_MINUTE;
  if (hours !== null) return hours < 0 ? -1 : hours * MS_PER_HOUR;
  return values["log.retention.ms"];
}

function brokerOptions(
  values: NodeConfigValues,
  derived: Pick<BrokerOptions, "nodeId" | "dataFolder" | "voters" | "peering" | "nodeConfigs"> &
    Identities & {
      segmentMs: number;
      retentionMs: number;
    },
): NodeConfig["broker"] {
  const { segmentMs, retentionMs, ...rest } = derived;
  const acls = aclOptions(values);
  return {
    ...rest,
    ...(acls !== undefined && { acls }),
    rack: values["broker.rack"] || null,
    topicDefaults: {
      minInsyncReplicas: values["min.insync.replicas"],
      segmentBytes: values["log.segment.bytes"],
      segmentMs,
      messageBytesMax: values["message.max.bytes"],
      flushMessages: values["log.flush.interval.messages"],
      messageTimestampType: values["log.message.timestamp.type"],
      messageTimestampAfterMaxMs: values["log.message.timestamp.after.max.ms"],
      messageTimestampBeforeMaxMs: values["log.message.timestamp.before.max.ms"],
      cleanupPolicy: values["log.cleanup.policy"],
      compaction: {
        dirtyRatioMin: values["log.cleaner.min.cleanable.ratio"],
        lagMsMin: values["log.cleaner.min.compaction.lag.ms"],
        lagMsMax: values["log.cleaner.max.compaction.lag.ms"],
        deleteRetentionMs: values["log.cleaner.delete.retention.ms"],
      },
      retentionMs,
      retentionBytes: values["log.retention.bytes"],
      compression: {
        type: values["compression.type"],
        gzipLevel: values["compression.gzip.level"],
        zstdLevel: values["compression.zstd.level"],
      },
    },
    uncleanElections: values["unclean.leader.election.enable"],
    deletesTopics: values["delete.topic.enable"],
    autoCreateTopics: values["auto.create.topics.enable"],
    partitionCountDefault: values["num.partitions"],
    replicationFactorDefault: values["default.replication.factor"],
    offsetsTopicPartitionCount: values["offsets.topic.num.partitions"],
    offsetsTopicReplicationFactor: values["offsets.topic.replication.factor"],
    offsetsTopicSegmentBytes: values["offsets.topic.segment.bytes"],
    offsetsRetentionMinutes: values["offsets.retention.minutes"],
    offsetMetadataBytesMax: values["offset.metadata.max.bytes"],
    groupInitialRebalanceDelayMs: values["group.initial.rebalance.delay.ms"],
    groupSessionTimeoutMsMin: values["group.min.session.timeout.ms"],
    groupSessionTimeoutMsMax: values["group.max.session.timeout.ms"],
    groupSizeMax: values["group.max.size"],
    consumerGroups: {
      sessionTimeoutMs: values["group.consumer.session.timeout.ms"],
      heartbeatIntervalMs: values["group.consumer.heartbeat.interval.ms"],
      sizeMax: values["group.consumer.max.size"],
    },
    transactions: {
      timeoutMsMax: values["transaction.max.timeout.ms"],
      abortIntervalMs: values["transaction.abort.timed.out.transaction.cleanup.interval.ms"],
      idExpirationMs: values["transactional.id.expiration.ms"],
      idExpirationIntervalMs: values["transaction.remove.expired.transaction.cleanup.interval.ms"],
      topicPartitionCount: values["transaction.state.log.num.partitions"],
      topicReplicationFactor: values["transaction.state.log.replication.factor"],
      topicMinInsyncReplicas: values["transaction.state.log.min.isr"],
      topicSegmentBytes: values["transaction.state.log.segment.bytes"],
    },
    logCleaner: values["log.cleaner.enable"]
      ? { keyBytesMax: values["log.cleaner.dedupe.buffer.size"], backoffMs: values["log.cleaner.backoff.ms"] }
      : null,
    journalCommitDelayMsMax: values["journal.commit.max.delay.ms"],
    requestBytesMax: values["socket.request.max.bytes"],
    quotaWindows: {
      clients: clientWindows(values),
      mutations: {
        count: values["controller.quota.window.num"],
        sizeMs: values["controller.quota.window.size.seconds"] * 1000,
      },
    },
    fetchSessionsMax: values["max.incremental.fetch.session.cache.slots"],
    replicaSelector: REPLICA_SELECTORS.includes(values["replica.selector.class"] ?? "") ? "rackAware" : "leader",
    queuedRequestBytesMax: queuedBytesMax(values["queued.max.request.bytes"], values),
    queuedResponseBytesMax: queuedBytesMax(values["queued.max.response.bytes"], values),
    retentionCheckIntervalMs: values["log.retention.check.interval.ms"],
    producerExpiration: {
      idleMsMax: values["producer.id.expiration.ms"],
      checkIntervalMs: values["producer.id.expiration.check.interval.ms"],
    },
    replicaLagTimeMsMax: values["replica.lag.time.max.ms"],
    brokerSessionTimeoutMs: values["broker.session.timeout.ms"],
    leaderImbalanceCheckIntervalMs: values["auto.leader.rebalance.enable"]
      ? values["leader.imbalance.check.interval.seconds"] * 1000
      : null,
  };
}

/** A part of the memory, unless it is set. */
function queuedBytesMax(value: number, values: NodeConfigValues): number {
  return value > 0 ? value : queuedBytesDefault(values["chronik.nodes"]);
}

/** For DescribeConfigs: what was set as it was written, secrets without their values, and the defaults, those that follow from others included. */
function nodeConfigs(
  settings: ReadonlyMap<NodeConfigName, Setting>,
  derived: Readonly<Partial<Record<NodeConfigName, string>>>,
  kept: ReadonlyMap<string, Setting>,
): ReadonlyMap<string, NodeConfigSetting> {
  const described = new Map<string, NodeConfigSetting>();
  for (const [name, { value }] of kept) {
    const isSecret = prefixedConfig(name)?.type === "password";
    described.set(name, { value: isSecret ? "" : value.trim(), source: "static" });
  }
  for (const name of Object.keys(NODE_CONFIGS) as NodeConfigName[]) {
    const setting = settings.get(name);
    const standard = derived[name] ?? NODE_CONFIGS[name].default;
    const isSecret = NODE_CONFIGS[name].type === "password";
    if (setting !== undefined) described.set(name, { value: isSecret ? "" : setting.value.trim(), source: "static" });
    else if (standard !== null) described.set(name, { value: standard, source: "default" });
  }
  return described;
}
