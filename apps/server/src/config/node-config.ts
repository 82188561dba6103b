/**
 * Turns merged settings into a validated {@link NodeConfig}. Checks report to a shared `SettingsParser` instead of
 * throwing, so the operator sees all problems in one run.
 */
import { availableParallelism } from "node:os";
import { resolve as resolvePath } from "node:path";
import type { BrokerOptions, NodeConfigSetting } from "@chronik/broker";
import {
  batchSizeProblem,
  type ConfigDefinition,
  isUsedDirectory,
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
  nodeTopicDefaults,
  prefixedConfig,
  toShareGroupOptions,
} from "@chronik/broker/internal";
import type { Setting } from "@chronik/common";
import { type Address, formatAddress, parseClusterId, parseServer, parseVoter, type Voter } from "@chronik/common";
import { DECOMPRESSED_BYTES_MAX } from "@chronik/kafka-protocol";
import { checkPrefixedSettings, type ListenerSecurity, type NamedListener } from "@chronik/security";
import { readClusterId } from "../data-dir/meta-properties.ts";
import { type Access, ADMIN_LISTENER, resolveAccess } from "./access.ts";
import { aclOptions, checkAcls } from "./acl-options.ts";
import { type BackupConfig, resolveBackup } from "./backup.ts";
import { requiresCredentials } from "./client-protection.ts";
import { type ConnectionLimits, checkConnectionLimits, clientWindows, connectionLimits } from "./connection-limits.ts";
import { variableOf } from "./environment.ts";
import { type Identities, resolveIdentities } from "./identities.ts";
import { ignoredValueWarnings } from "./ignored-values.ts";
import {
  type ClientListenerConfig,
  type ImplicitController,
  type ListenerAddresses,
  resolveListeners,
} from "./listener-addresses.ts";
import { type MemoryShares, memoryLimits, memoryShares } from "./memory-shares.ts";
import type { MergedSettings } from "./merge.ts";
import { type MirrorConfig, resolveMirror } from "./mirror.ts";
import { isOwnAddress } from "./own-address.ts";
import { SettingsParser } from "./parse-settings.ts";
import { singleRoleProblem } from "./roles.ts";
import {
  REGISTRY_LISTENER,
  registrySecurity,
  resolveSchemaRegistry,
  type SchemaRegistryConfig,
} from "./schema-registry.ts";
import { warnOfUnusedSecurity } from "./unused-security.ts";

/** The configuration of a node: everything that is known before the data directory is read. */
export interface NodeConfig {
  readonly nodeId: number;
  /** Null means the id stored in the data directory, or a new one. */
  readonly clusterId: string | null;
  /** An absolute path. */
  readonly dataDir: string;
  /** The absolute path of this node's directory in `journal.dir`, or null. */
  readonly journalDir: string | null;
  /**
   * The initial voters, including this node, in ascending order of node id. Empty if this node joins a running cluster.
   */
  readonly voters: ReadonlyMap<number, Address>;
  readonly raftListener: Address;
  readonly raftSecurity: ListenerSecurity;
  readonly access: Access;
  /** The Raft listener is bound to loopback because no other nodes are configured. See `openToOthers`. */
  readonly raftIsPrivate: boolean;
  /** Null if `listeners` has the controller listener. Otherwise `restrictController` decides its final host. */
  readonly implicitController: ImplicitController | null;
  readonly clientListeners: readonly ClientListenerConfig[];
  /** Null if disabled. Port 0 selects an ephemeral port. */
  readonly adminListener: Address | null;
  /** Null if disabled. */
  readonly schemaRegistry: SchemaRegistryConfig | null;
  /** Null if disabled. */
  readonly backup: BackupConfig | null;
  /** Null if the node has no source to mirror. */
  readonly mirror: MirrorConfig | null;
  /** `remote.fetch.cache.bytes`, which a restored node needs even without a backup. */
  readonly remoteCacheBytes: number;
  /** The sizes that follow the memory limit. */
  readonly memory: MemoryShares;
  /** `num.network.threads`, within what the memory allows. */
  readonly networkThreads: { readonly count: number; readonly isDefault: boolean };
  /** Number of nodes on this machine, including this one. */
  readonly nodeCount: number;
  /** Whether the admin listener serves the test control routes. */
  readonly testControls: boolean;
  readonly connectionsMax: number;
  readonly connectionsPerAddressMax: number;
  readonly connectionLimits: ConnectionLimits;
  readonly connectionIdleMsMax: number;
  /** The cluster's authorization, if `broker` has none. See `withInheritedAcls`. */
  readonly inheritedAcls?: BrokerOptions["acls"];
  /** Options that are passed to the broker unchanged. */
  readonly broker: Omit<BrokerOptions, "clusterId" | "incarnation" | "directoryId">;
}

const RAFT_PORT = 9192;
const REPLICA_SELECTORS = ["RackAwareReplicaSelector", "org.apache.kafka.common.replica.RackAwareReplicaSelector"];
const MS_PER_MINUTE = 60_000;
const MS_PER_HOUR = 3_600_000;

/** Resolves settings into a configuration. `config` is undefined if there are problems. */
export function resolveNodeConfig(
  { settings, kept, prefixed }: MergedSettings,
  workingDir: string,
  raftPortFlag: number | undefined,
): { config: NodeConfig | undefined; problems: readonly string[]; warnings: readonly string[] } {
  const singleRole = singleRoleProblem(settings);
  if (singleRole !== undefined) return { config: undefined, problems: [singleRole], warnings: [] };
  const parser = new SettingsParser(settings);
  const given = parser.values();
  const memory = {
    ...memoryShares(memoryLimits(given["chronik.nodes"], given["chronik.memory.bytes"])),
    ...(settings.has("max.decompressed.message.bytes") && { decompressedBytesMax: DECOMPRESSED_BYTES_MAX }),
  };
  const values = withMemoryDefaults(given, settings, memory);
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
    raftPortFlag,
    raftPortDefault: RAFT_PORT,
    hasOthers,
    settings: all,
  });
  const others = otherServers(bootstrapServers ?? [], listeners);
  const joins = ownVoter === undefined && others.length > 0;
  if (!joins && bootstrapServers) checkIsVoter(values, parser, voters ?? []);
  const dataDir = resolvePath(workingDir, logDirOf(values));
  const clusterId = resolveClusterId(values, parser, { dataDir, hasOthers: joins || (voters?.length ?? 1) > 1 });
  checkDataDir(values, parser);
  checkRange(values, parser, "group.min.session.timeout.ms", "group.max.session.timeout.ms");
  checkHeartbeatInterval(values, parser);
  checkBatchSize(values, parser);
  checkRange(values, parser, "log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms");
  checkReplicaSelector(values, parser);
  checkConnectionLimits(values, parser);
  const access = resolveAccess(values, { parser, workingDir, listeners, settings: all });
  const schemaRegistry = listeners ? resolveSchemaRegistry(values, { parser, listeners, settings: all }) : null;
  const backup = resolveBackup(values, parser, dataDir);
  const mirror = resolveMirror(values, parser, workingDir);
  checkAcls(values, parser);
  const identities = resolveIdentities(values, parser, { workingDir, dataDir, joins });
  parser.checkPrefixed(prefixed);
  if (listeners) warnOfUnusedSecurity(values, parser, listeners);
  const registry =
    listeners && (schemaRegistry?.security ?? registrySecurity(values, { parser, listeners, settings: all }));
  const named = listeners && namedListeners(listeners, access, registry ?? null);
  const misplaced = named && checkPrefixedSettings(prefixed, named, variableOf);
  const problems = [...parser.problems, ...(misplaced?.problems ?? [])];
  const ignored = ignoredValueWarnings([...settings, ...kept]);
  const warnings = [...parser.warnings, ...ignored, ...(misplaced?.warnings ?? [])];
  if (problems.length > 0 || !voters || !bootstrapServers || !listeners) {
    return { config: undefined, problems, warnings };
  }
  const resolved = { values, settings, kept, prefixed, voters, joins, listeners, dataDir, workingDir, identities };
  const remote = { backup, mirror, remoteCacheBytes: values["remote.fetch.cache.bytes"] };
  const config = {
    clusterId,
    access,
    schemaRegistry,
    memory,
    networkThreads: { count: values["num.network.threads"], isDefault: !settings.has("num.network.threads") },
    ...remote,
    ...assemble({ ...resolved, bootstrapServers: others }),
  };
  return { config, problems, warnings };
}

/** Returns every listener that a `listener.name.<name>.` prefix can refer to. */
function namedListeners(
  listeners: ListenerAddresses,
  { adminSecurity }: Access,
  registry: ListenerSecurity | null,
): NamedListener[] {
  return [
    ...listeners.clientListeners.map(({ name, security }) => ({ name, role: "client", security }) as const),
    { name: listeners.controllerName, role: "controller", security: listeners.raftSecurity },
    ...(adminSecurity === null ? [] : [{ name: ADMIN_LISTENER, role: "admin", security: adminSecurity } as const]),
    ...(registry === null ? [] : [{ name: REGISTRY_LISTENER, role: "registry", security: registry } as const]),
  ];
}

/**
 * Returns the bootstrap servers other than this node. Kafka's stock `server.properties` lists only the node itself,
 * which then bootstraps a cluster. A node that also lists others must not bootstrap, or every node that shares the list
 * would.
 */
function otherServers(servers: readonly Address[], listeners: ListenerAddresses | undefined): readonly Address[] {
  return listeners === undefined ? servers : servers.filter((address) => !isOwnAddress(address, listeners));
}

/** An empty list means that the node is standalone or joins a cluster. */
function resolveVoters(values: NodeConfigValues, parser: SettingsParser): Voter[] | undefined {
  const voters = parser.items("controller.quorum.voters", values["controller.quorum.voters"] ?? [], parseVoter);
  if (voters === undefined || voters.length === 0) return voters;
  const ids = voters.map(({ nodeId }) => nodeId);
  const twice = ids.find((id, index) => ids.indexOf(id) < index);
  if (twice !== undefined) parser.problem("controller.quorum.voters", `node ${twice} is listed twice`);
  return voters.sort((a, b) => a.nodeId - b.nodeId);
}

/** A node that does not join a cluster must be an initial voter, unless it is standalone. */
function checkIsVoter(values: NodeConfigValues, parser: SettingsParser, voters: readonly Voter[]): void {
  const ids = voters.map(({ nodeId }) => nodeId);
  const own = values["node.id"];
  if (ids.length === 0 || ids.includes(own)) return;
  parser.problem(
    "controller.quorum.voters",
    `node.id=${own} is not among the voters (${ids.join(", ")}); add it, change node.id, or join with ` +
      "controller.quorum.bootstrap.servers",
  );
}

/** As in Kafka, a data directory that has been formatted or imported supplies the id. */
function resolveClusterId(
  values: NodeConfigValues,
  parser: SettingsParser,
  { dataDir, hasOthers }: { readonly dataDir: string; readonly hasOthers: boolean },
): string | null {
  const given = values["cluster.id"] || null;
  if (given !== null) parser.items("cluster.id", [given], parseClusterId);
  if (given !== null || !hasOthers) return given;
  let why = "";
  try {
    const stored = readClusterId(dataDir);
    if (stored !== null) return stored;
    if (isUsedDirectory(dataDir))
      why = ", because this node's meta.properties has lost it; copy it from another node's";
  } catch (error) {
    why = `, because it cannot be read from the data directory: ${(error as Error).message}`;
  }
  const how = "CLUSTER_ID, --cluster-id, or cluster.id in the file";
  parser.problem("cluster.id", `must be set to the same value on every node of a multi-node cluster (${how})${why}`);
  return null;
}

function checkDataDir(values: NodeConfigValues, parser: SettingsParser): void {
  const directories = values["log.dirs"];
  if (directories !== null && directories.length !== 1) parser.problem("log.dirs", "must name exactly one directory");
}

function checkRange(values: NodeConfigValues, parser: SettingsParser, min: NodeConfigName, max: NodeConfigName): void {
  if (values[min]! > values[max]!) parser.problem(min, `${values[min]} is more than ${max}, which is ${values[max]}`);
}

/** Only warns, because a node that was imported from Kafka or upgraded has to start with the file that it had. */
function checkBatchSize(values: NodeConfigValues, parser: SettingsParser): void {
  const problem = batchSizeProblem(values["message.max.bytes"], values["socket.request.max.bytes"]);
  if (problem !== null && parser.isSet("message.max.bytes")) parser.warning("message.max.bytes", problem);
}

function checkHeartbeatInterval(values: NodeConfigValues, parser: SettingsParser): void {
  const { "group.consumer.session.timeout.ms": session, "group.consumer.heartbeat.interval.ms": heartbeat } = values;
  if (heartbeat >= session) {
    parser.warnings.push(
      `group.consumer.heartbeat.interval.ms (${heartbeat}) is not less than group.consumer.session.timeout.ms ` +
        `(${session}), so members expire between their heartbeats`,
    );
  }
}

/** Kafka accepts any class. With an unknown one, consumers fetch from the leader, as they do by default. */
function checkReplicaSelector(values: NodeConfigValues, parser: SettingsParser): void {
  const selector = values["replica.selector.class"];
  if (!selector || REPLICA_SELECTORS.includes(selector)) return;
  parser.warning("replica.selector.class", "has no effect: the only class supported is RackAwareReplicaSelector");
}

interface Resolved extends Pick<MergedSettings, "settings" | "kept" | "prefixed"> {
  readonly values: NodeConfigValues;
  readonly voters: readonly Voter[];
  readonly bootstrapServers: readonly Address[];
  readonly joins: boolean;
  readonly listeners: ListenerAddresses;
  readonly dataDir: string;
  readonly workingDir: string;
  readonly identities: Identities;
}

function assemble(
  resolved: Resolved,
): Omit<
  NodeConfig,
  "clusterId" | "access" | "schemaRegistry" | "backup" | "mirror" | "remoteCacheBytes" | "memory" | "networkThreads"
> {
  const { values, settings, kept, prefixed, bootstrapServers, listeners, dataDir, identities } = resolved;
  const nodeId = values["node.id"];
  const initialVoters = initialVotersOf(resolved);
  const rollHours = settings.has("log.roll.ms") ? null : values["log.roll.hours"];
  const segmentMs = rollHours === null ? values["log.roll.ms"] : rollHours * MS_PER_HOUR;
  const retentionMs = retentionOf(values, settings);
  const derived = {
    "log.roll.ms": String(segmentMs),
    "log.retention.ms": String(retentionMs),
    "log.dirs": logDirOf(values),
    "log.cleaner.dedupe.buffer.size": String(values["log.cleaner.dedupe.buffer.size"]),
    "remote.fetch.cache.bytes": String(values["remote.fetch.cache.bytes"]),
    "num.network.threads": String(values["num.network.threads"]),
    "controller.quorum.voters": initialVoters.map((each) => `${each.nodeId}@${formatAddress(each)}`).join(","),
    "advertised.listeners": listeners.clientListeners
      .map(({ name, advertised }) => `${name}://${formatAddress(advertised)}`)
      .join(","),
  };
  const openListeners = listeners.clientListeners.flatMap(({ name, security }) =>
    requiresCredentials(security) ? [] : name,
  );
  const adminPort =
    settings.has("chronik.admin.port") || !listeners.takesFreePorts ? values["chronik.admin.port"] : null;
  const voters = new Map(initialVoters.map(({ nodeId: id, host, port }) => [id, { host, port }]));
  return {
    nodeId,
    dataDir,
    journalDir: values["journal.dir"]
      ? resolvePath(resolved.workingDir, values["journal.dir"], `node-${nodeId}`)
      : null,
    voters,
    raftListener: listeners.raft,
    raftSecurity: listeners.raftSecurity,
    raftIsPrivate: listeners.raftIsPrivate,
    implicitController: listeners.implicitController,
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
      securedListeners: listeners.clientListeners.flatMap(({ name }) => (openListeners.includes(name) ? [] : name)),
      ...((openListeners.length === 0 || !values["chronik.allow.anonymous"]) && { openListeners }),
      nodeId,
      dataDir,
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

/** Returns the data directory as DescribeConfigs reports it, possibly relative to the working directory. */
function logDirOf(values: NodeConfigValues): string {
  return values["log.dirs"]?.[0] ?? `.chronik/node-${values["node.id"]}`;
}

/** Returns no voters if the node joins a cluster. */
function initialVotersOf({ values, voters, joins, listeners }: Resolved): readonly Voter[] {
  if (joins) return [];
  return voters.length > 0 ? voters : [{ nodeId: values["node.id"], host: "localhost", port: listeners.raft.port }];
}

/** The setting with the smallest unit takes precedence. A negative value means unlimited. */
function retentionOf(values: NodeConfigValues, settings: ReadonlyMap<NodeConfigName, Setting>): number {
  const { "log.retention.minutes": minutes, "log.retention.hours": hours } = values;
  if (settings.has("log.retention.ms")) return values["log.retention.ms"];
  if (minutes !== null) return minutes < 0 ? -1 : minutes * MS_PER_MINUTE;
  if (hours !== null) return hours < 0 ? -1 : hours * MS_PER_HOUR;
  return values["log.retention.ms"];
}

function brokerOptions(
  values: NodeConfigValues,
  derived: Pick<
    BrokerOptions,
    "nodeId" | "dataDir" | "voters" | "peering" | "nodeConfigs" | "openListeners" | "securedListeners"
  > &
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
      ...nodeTopicDefaults({ ...values, "log.roll.ms": segmentMs, "log.retention.ms": retentionMs }),
      flushMessages: values["log.flush.interval.messages"],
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
    offsetsRetentionCheckIntervalMs: values["offsets.retention.check.interval.ms"],
    offsetMetadataBytesMax: values["offset.metadata.max.bytes"],
    groupInitialRebalanceDelayMs: values["group.initial.rebalance.delay.ms"],
    groupSessionTimeoutMsMin: values["group.min.session.timeout.ms"],
    groupSessionTimeoutMsMax: values["group.max.session.timeout.ms"],
    groupSizeMax: values["group.max.size"],
    consumerGroups: {
      assignors: values["group.consumer.assignors"],
      sessionTimeoutMs: values["group.consumer.session.timeout.ms"],
      heartbeatIntervalMs: values["group.consumer.heartbeat.interval.ms"],
      sizeMax: values["group.consumer.max.size"],
      migrationPolicy: values["group.consumer.migration.policy"],
    },
    shareGroups: toShareGroupOptions(values),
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
    scrubber: {
      bytesPerSecond: values["log.scrubber.io.max.bytes.per.second"],
      intervalMs: values["log.scrubber.interval.ms"],
    },
    diskFreeWarningPercent: values["disk.free.warning.percent"],
    journalCommitDelayMsMax: values["journal.commit.max.delay.ms"],
    requestBytesMax: values["socket.request.max.bytes"],
    quotaWindows: {
      clients: clientWindows(values),
      mutations: {
        count: values["controller.quota.window.num"],
        sizeMs: values["controller.quota.window.size.seconds"] * 1000,
      },
    },
    fetchBytesMax: values["fetch.max.bytes"],
    fetchSessionsMax: values["max.incremental.fetch.session.cache.slots"],
    replicaSelector: REPLICA_SELECTORS.includes(values["replica.selector.class"] ?? "") ? "rackAware" : "leader",
    queuedRequestBytesMax: values["queued.max.request.bytes"],
    queuedResponseBytesMax: values["queued.max.response.bytes"],
    retentionCheckIntervalMs: values["log.retention.check.interval.ms"],
    producerExpiration: {
      idleMsMax: values["producer.id.expiration.ms"],
      checkIntervalMs: values["producer.id.expiration.check.interval.ms"],
    },
    replicaLagTimeMsMax: values["replica.lag.time.max.ms"],
    brokerSessionTimeoutMs: values["broker.session.timeout.ms"],
    electionTimeoutMs: values["controller.quorum.election.timeout.ms"],
    bootstrapPolicy: values["cluster.bootstrap.policy"],
    finalizeDelayMs: values["feature.level.finalize.delay.ms"],
    leaderImbalanceCheckIntervalMs: values["auto.leader.rebalance.enable"]
      ? values["leader.imbalance.check.interval.seconds"] * 1000
      : null,
  };
}

/**
 * On two cores, threads gain little throughput, and add half to the CPU time and to the latency of a small request. More
 * than eight would wait for the event loop.
 */
function threadsForCores(values: NodeConfigValues): number {
  const cores = Math.floor(availableParallelism() / values["chronik.nodes"]);
  return cores < 4 ? 0 : Math.min(cores, 8);
}

/** Replaces the defaults that follow the memory limit. */
function withMemoryDefaults(
  values: NodeConfigValues,
  settings: ReadonlyMap<NodeConfigName, Setting>,
  { queuedBytes, remoteCacheBytes, dedupeBytes, networkThreadsMax }: MemoryShares,
): NodeConfigValues & { readonly "num.network.threads": number } {
  const threads = values["num.network.threads"] ?? threadsForCores(values);
  return {
    ...values,
    "num.network.threads": Math.min(threads, networkThreadsMax),
    ...(values["queued.max.request.bytes"] <= 0 && { "queued.max.request.bytes": queuedBytes }),
    ...(values["queued.max.response.bytes"] <= 0 && { "queued.max.response.bytes": queuedBytes }),
    ...(!settings.has("remote.fetch.cache.bytes") && { "remote.fetch.cache.bytes": remoteCacheBytes }),
    ...(!settings.has("log.cleaner.dedupe.buffer.size") && { "log.cleaner.dedupe.buffer.size": dedupeBytes }),
  };
}

/**
 * Builds the values for DescribeConfigs: explicit settings as written (secrets blanked) and defaults, including derived
 * ones.
 */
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
    const definition: ConfigDefinition<unknown> = NODE_CONFIGS[name];
    const applies = setting !== undefined && (!definition.lenient || definition.parse(setting.value).ok);
    if (applies) described.set(name, { value: isSecret ? "" : setting.value.trim(), source: "static" });
    else if (standard !== null) described.set(name, { value: standard, source: "default" });
  }
  return described;
}
