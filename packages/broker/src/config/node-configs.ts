import { ACCEPTED_RISKS_CONFIG } from "./accepted-risks-config.ts";
import { ACCESS_CONFIGS } from "./access-configs.ts";
import { ACL_CONFIGS } from "./acl-configs.ts";
import { assignorsConfig } from "./assignors-config.ts";
import { BACKUP_CONFIGS } from "./backup-configs.ts";
import {
  booleanConfig,
  type ConfigDefinition,
  type ConfigValue,
  choiceConfig,
  fixedConfig,
  INT_MAX,
  INT_MIN,
  intConfig,
  LONG_MAX,
  limitConfig,
  listConfig,
  longConfig,
  NO_LIMIT,
  stringConfig,
} from "./config-definition.ts";
import { CONNECTION_CONFIGS } from "./connection-configs.ts";
import { GROUP_LIMIT_CONFIGS } from "./group-configs.ts";
import { FINALIZE_DELAY_MS } from "./hold-config.ts";
import { IDENTITY_CONFIGS } from "./identity-configs.ts";
import { KEPT_NODE_CONFIGS } from "./kept-node-configs.ts";
import { MIRROR_CONFIGS } from "./mirror-configs.ts";
import { QUOTA_CONFIGS } from "./quota-configs.ts";
import { SASL_CONFIGS } from "./sasl-configs.ts";
import { SCHEMA_REGISTRY_CONFIGS } from "./schema-registry-configs.ts";
import { SHARE_CONFIGS } from "./share-configs.ts";
import { TLS_CONFIGS } from "./tls-configs.ts";
import { NODE_SYNONYMS, TOPIC_CONFIGS } from "./topic-configs.ts";

type Synonyms = typeof NODE_SYNONYMS;

/** The node configuration of each topic configuration that declares a `nodeName`. */
const TOPIC_DEFAULTS = Object.fromEntries(
  Object.entries(NODE_SYNONYMS).map(([name, nodeName]) => {
    const definition = TOPIC_CONFIGS[name as keyof Synonyms];
    const doc = `${definition.doc} This is the default for topics that do not override it.`;
    return [nodeName, { ...definition, doc }];
  }),
) as { [Name in keyof Synonyms as Synonyms[Name]]: (typeof TOPIC_CONFIGS)[Name] };

/** Accepts the same values as Kafka but always applies the strictest one, 1. */
function strict(config: ConfigDefinition<number, string>): ConfigDefinition<number, string> {
  return {
    ...config,
    parse(text) {
      const parsed = config.parse(text);
      return parsed.ok ? { ok: true, value: 1 } : parsed;
    },
  };
}

function neverBelowZero(config: ConfigDefinition<number, string>): ConfigDefinition<number, string> {
  return { ...config, parse: (text) => config.parse(/^\s*-\d+\s*$/.test(text) ? LONG_MAX : text) };
}

/** The node's identity and addresses. */
const IDENTITY = {
  "process.roles": fixedConfig({
    type: "list",
    value: "broker,controller",
    meaning: "every node is both",
    doc: "The roles of this node. Only broker,controller is supported.",
  }),
  "node.id": intConfig({
    default: 1,
    min: 0,
    doc: "The node ID, which must be unique in the " + "cluster. Synonym: broker.id.",
  }),
  "cluster.id": stringConfig({
    default: null,
    doc:
      "The cluster ID: up to 64 letters, digits, hyphens and underscores. A single-node cluster generates one at " +
      "first start. In a larger cluster, it must be set to the same value on all nodes at their first start. After " +
      "that, and after an import, the ID in the data directory is used.",
  }),
  "broker.rack": stringConfig({
    default: null,
    doc:
      "The rack of this node, which is reported to clients. The replicas of a new partition are spread " +
      "across racks where possible.",
  }),
  listeners: listConfig({
    default: "PLAINTEXT://localhost:9092",
    doc:
      "Comma-separated list of addresses to listen on, as name://host:port. An empty host binds to all " +
      "interfaces, localhost binds to 127.0.0.1 and ::1, and port 0 selects a free port. If the controller " +
      "listener is omitted, it uses the port from controller.quorum.voters, or else 9192. It then binds to all " +
      "interfaces, or to 127.0.0.1 if all client listeners are local and no other node is configured. Unless nodes " +
      "authenticate each other, it binds only to loopback or to the host of a PLAINTEXT client listener without ACLs.",
  }),
  "advertised.listeners": listConfig({
    default: null,
    doc:
      "The addresses that clients use to connect, as name://host:port. An entry for the controller listener is " +
      "advertised to other nodes. Defaults to listeners, with the machine's host name in place of all interfaces.",
  }),
  "listener.security.protocol.map": listConfig({
    default: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    doc:
      "The security protocol of each listener, as name:protocol. The protocols are PLAINTEXT, SSL (TLS), " +
      "SASL_PLAINTEXT and SASL_SSL. A listener that is named after a protocol uses that protocol.",
  }),
  "controller.listener.names": listConfig({
    default: "CONTROLLER",
    doc: "The name of the listener used for communication between nodes. Only one name is supported.",
  }),
  "controller.quorum.voters": listConfig({
    default: null,
    doc:
      "The initial voters of the metadata quorum, as id@host:port of their controller listeners. Defaults to " +
      "this node alone, unless controller.quorum.bootstrap.servers is set.",
  }),
  "controller.quorum.bootstrap.servers": listConfig({
    default: null,
    doc:
      "The controller listeners of some nodes in a running cluster, as host:port. A node that is not in " +
      "controller.quorum.voters uses them to join the cluster. The node's own listener is ignored.",
  }),
  "controller.quorum.auto.join.enable": booleanConfig({
    default: false,
    doc:
      "Whether a joining node automatically becomes a voter in the metadata quorum. If false, an " +
      "operator must add it as a voter.",
  }),
  "cluster.bootstrap.policy": choiceConfig({
    choices: ["majority", "all", "never"],
    default: "all",
    doc:
      "When an initial voter with an empty data directory starts a new cluster, if nothing shows that one exists. " +
      "With all, every initial voter must respond. With majority, it waits only 5 s for missing voters, so two empty " +
      "disks can start a second cluster. With never, it only joins an existing cluster.",
  }),
  "feature.level.finalize.delay.ms": longConfig({
    default: FINALIZE_DELAY_MS,
    min: 0,
    doc:
      "The time in milliseconds for which a cluster runs with all nodes upgraded before it finalizes the upgrade, " +
      "which then cannot be rolled back. The use of a new feature finalizes it earlier. The controller's value applies.",
  }),
  "log.dirs": listConfig({
    default: null,
    doc:
      "The data directory of this node. Only one directory is supported. Defaults to .chronik/node-<node.id> in " +
      "the working directory. Synonym: log.dir.",
  }),
  "journal.dir": stringConfig({
    default: null,
    doc:
      "A directory on another device for the partition journal, which the node keeps in its subdirectory " +
      "node-<node.id>. By default, the journal is in the data directory. After a change, the next start moves it.",
  }),
} as const;

/** Topic creation and topic defaults. */
const TOPICS = {
  "auto.create.topics.enable": booleanConfig({
    default: true,
    doc: "Whether a topic is created automatically when a client requests it by name and allows auto-creation.",
  }),
  "num.partitions": intConfig({ default: 1, min: 1, doc: "The default number of partitions for new topics." }),
  "default.replication.factor": intConfig({
    default: null,
    min: 1,
    max: 32_767,
    doc:
      "The default replication factor for new topics. If the cluster has fewer nodes, a topic gets one replica " +
      "per node and the remaining replicas as nodes join. Defaults to 3.",
  }),
  "log.roll.hours": intConfig({
    default: 168,
    min: 1,
    doc: "The maximum time before a new log segment is rolled, in hours. Used if log.roll.ms is not set.",
  }),
  "log.flush.interval.messages": strict(
    limitConfig({
      min: 1,
      doc:
        "In Kafka, the number of records after which a log is flushed to disk. Chronik always flushes records " +
        "before acknowledging them. To relax this at the risk of data loss, set flush.messages on the topic.",
    }),
  ),
  "log.retention.minutes": intConfig({
    default: null,
    min: -1,
    minTaken: INT_MIN,
    doc: "The log retention time in minutes. Used if log.retention.ms is not set.",
  }),
  "log.retention.hours": intConfig({
    default: 168,
    min: -1,
    minTaken: INT_MIN,
    doc: "The log retention time in hours. Used if neither log.retention.ms nor log.retention.minutes is set.",
  }),
  "log.retention.check.interval.ms": longConfig({
    default: 300_000,
    min: 1,
    doc: "The interval in milliseconds between checks for log segments that are eligible for deletion.",
  }),
  "delete.topic.enable": booleanConfig({
    default: true,
    doc: "Whether clients may delete topics. Applies only to requests sent to this node, so set it on all nodes.",
  }),
  ...TOPIC_DEFAULTS,
  // Replaces the derived definition, because not every topic inherits this default.
  "unclean.leader.election.enable": booleanConfig({
    default: false,
    doc:
      "The default for topics, unless a cluster-wide value is set. An unclean election is held only if every node " +
      "that is up enables it. Does not apply to internal or imported topics or to restored copies; use chronik " +
      "configs set --cluster to include those.",
  }),
} as const;

/** Consumer groups and their offsets. */
const GROUPS = {
  "offsets.topic.num.partitions": intConfig({
    default: 50,
    min: 1,
    doc: "The number of partitions of __consumer_offsets. Applies when the topic is created, on first use.",
  }),
  "offsets.topic.replication.factor": intConfig({
    default: 3,
    min: 1,
    max: 32_767,
    doc:
      "The replication factor of __consumer_offsets. Applies when the topic is created. If the cluster has fewer " +
      "nodes, the topic gets one replica per node and the remaining replicas as nodes join.",
  }),
  "offsets.topic.segment.bytes": intConfig({
    default: 104_857_600,
    min: 1_048_576,
    minTaken: 1,
    doc: "The segment size of __consumer_offsets in bytes. The active segment is not compacted.",
  }),
  "offsets.retention.minutes": intConfig({
    default: null,
    min: 1,
    doc:
      "How long the committed offsets of an empty group are retained, in minutes, even if the group has unread " +
      "records. By default, offsets do not expire by age.",
  }),
  "offsets.retention.check.interval.ms": longConfig({
    default: 600_000,
    min: 1,
    doc: "The interval in milliseconds between checks for expired offsets.",
  }),
  "offset.metadata.max.bytes": intConfig({
    default: 4096,
    min: 0,
    doc: "The maximum size in bytes of the metadata in an offset commit.",
  }),
  "group.initial.rebalance.delay.ms": intConfig({
    default: 3000,
    min: 0,
    minTaken: INT_MIN,
    doc: "How long an empty group waits for more members before its first rebalance, in milliseconds.",
  }),
  "group.min.session.timeout.ms": intConfig({
    default: 6000,
    min: 1,
    minTaken: INT_MIN,
    doc: "The minimum session timeout that a group member may request, in milliseconds.",
  }),
  "group.max.session.timeout.ms": intConfig({
    default: 1_800_000,
    min: 1,
    doc: "The maximum session timeout that a group member may request, in milliseconds.",
  }),
  "group.max.size": intConfig({ default: INT_MAX, min: 1, doc: "The maximum number of members in a group." }),
  "group.consumer.assignors": assignorsConfig,
  "group.consumer.session.timeout.ms": intConfig({
    default: 45_000,
    min: 1,
    doc:
      "The session timeout for members that use the consumer group protocol, in milliseconds. When it expires, " +
      "the member's partitions are reassigned.",
  }),
  "group.consumer.heartbeat.interval.ms": intConfig({
    default: 5000,
    min: 1,
    doc: "The heartbeat interval for members that use the consumer group protocol, in milliseconds.",
  }),
  "group.consumer.migration.policy": choiceConfig({
    default: "bidirectional",
    choices: ["bidirectional", "upgrade", "downgrade", "disabled"],
    ignoresCase: true,
    doc: "Whether a group with members may be upgraded from the classic protocol to the consumer protocol, and downgraded again.",
  }),
  "group.consumer.max.size": intConfig({
    default: INT_MAX,
    min: 1,
    doc: "The maximum number of members in a group that uses the consumer group protocol.",
  }),
} as const;

/** Transactions and the transaction state topic. */
const TRANSACTIONS = {
  "transaction.max.timeout.ms": intConfig({
    default: 900_000,
    min: 1,
    doc:
      "The maximum transaction timeout that a producer may request, in milliseconds. An open transaction blocks " +
      "read_committed consumers.",
  }),
  "transactional.id.expiration.ms": intConfig({
    default: 604_800_000,
    min: 1,
    doc: "The time in milliseconds without a transaction after which a transactional ID expires.",
  }),
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": intConfig({
    default: 10_000,
    min: 1,
    doc: "The interval in milliseconds at which the coordinator aborts transactions that have timed out.",
  }),
  "transaction.remove.expired.transaction.cleanup.interval.ms": intConfig({
    default: 3_600_000,
    min: 1,
    doc: "The interval in milliseconds at which the coordinator removes expired transactional IDs.",
  }),
  "transaction.state.log.num.partitions": intConfig({
    default: 50,
    min: 1,
    doc:
      "The number of partitions of __transaction_state. Applies when the topic is created, on the first " +
      "use of a transactional ID.",
  }),
  "transaction.state.log.replication.factor": intConfig({
    default: 3,
    min: 1,
    max: 32_767,
    doc:
      "The replication factor of __transaction_state. Applies when the topic is created. If the cluster has " +
      "fewer nodes, the topic gets one replica per node and the remaining replicas as nodes join.",
  }),
  "transaction.state.log.min.isr": intConfig({
    default: 2,
    min: 1,
    doc:
      "The min.insync.replicas value of __transaction_state. Applies when the topic is created, and is capped at " +
      "the current number of replicas.",
  }),
  "transaction.state.log.segment.bytes": intConfig({
    default: 104_857_600,
    min: 1_048_576,
    minTaken: 1,
    doc: "The segment size of __transaction_state in bytes. The active segment is not compacted.",
  }),
} as const;

/** Limits and timeouts of the node itself. */
const NODE = {
  "socket.request.max.bytes": intConfig({
    default: 104_857_600,
    min: 1024,
    doc:
      "The maximum size of a request in bytes. A connection that announces a larger request is closed. Must be " +
      "the same on all nodes, because they forward request data to each other.",
  }),
  "connections.max.idle.ms": neverBelowZero(
    longConfig({
      default: 600_000,
      min: 1000,
      minTaken: 0,
      doc:
        "The time in milliseconds after which a client connection with no traffic in either direction is closed. " +
        "Set to -1 to keep idle connections open.",
    }),
  ),
  "num.network.threads": intConfig({
    default: null,
    min: 0,
    doc:
      "The maximum number of threads that serve client connections. With 0, the event loop serves them. If it is not " +
      "set, a node has one per core, up to 8, and none on fewer than four cores or in `startNode()`. Whatever the " +
      "setting, a node has at most one per 240 MiB of memory, and none below 512 MiB. With four or more, two further " +
      "threads serve the connections between nodes, if those use TLS.",
  }),
  "queued.max.request.bytes": longConfig({
    default: -1,
    min: -1,
    minTaken: -NO_LIMIT,
    doc:
      "The maximum memory in bytes for complete and partial requests, across all clients. Above this limit, the " +
      "node reads from a few connections at a time. A value of -1 means one eighth of the available memory, which " +
      "is the smallest of the machine's memory, the container limit and the V8 heap limit, or less on a small node.",
  }),
  "queued.max.response.bytes": longConfig({
    default: -1,
    min: -1,
    doc:
      "The maximum memory in bytes for responses that clients have not read yet, across all clients. Above this " +
      "limit, fetches are delayed. A value of -1 means one eighth of the available memory, which is the smallest " +
      "of the machine's memory, the container limit and the V8 heap limit, or less on a small node.",
  }),
  "max.decompressed.message.bytes": intConfig({
    default: 2_147_483_639,
    min: 1,
    doc:
      "If set at startup, to any value, a produced batch may decompress to 256 MiB. By default, that limit is " +
      "lower on a node with about 1 GiB of memory or less.",
  }),
  "fetch.max.bytes": intConfig({
    default: 57_671_680,
    min: 1024,
    doc:
      "The maximum number of bytes of records in a Fetch or ShareFetch response, unless its first batch is larger. " +
      "Values above 8 MiB have the same effect as 8 MiB.",
  }),
  "max.incremental.fetch.session.cache.slots": intConfig({
    default: 1000,
    min: 0,
    doc:
      "The maximum number of incremental fetch sessions on this node. With a session, a fetch request lists only " +
      "the partitions that changed; without one, it lists all of them. A client uses one session for each node " +
      "that it fetches from.",
  }),
  "replica.selector.class": stringConfig({
    default: null,
    doc:
      "Set to RackAwareReplicaSelector (the package name is optional) to let consumers that set client.rack " +
      "fetch from an in-sync follower with a matching broker.rack. By default, consumers fetch from the leader. " +
      "Must be the same on all nodes.",
  }),
  "replica.lag.time.max.ms": longConfig({
    default: 30_000,
    min: 100,
    minTaken: 0,
    doc: "The time in milliseconds that a live follower may lag behind the leader before it is removed from the ISR.",
  }),
  "producer.id.expiration.ms": intConfig({
    default: 86_400_000,
    min: 1,
    doc:
      "The time in milliseconds after which a partition expires an idle idempotent producer that has no open " +
      "transaction. A batch that is retried after this time can be written twice.",
  }),
  "producer.id.expiration.check.interval.ms": intConfig({
    default: 600_000,
    min: 1,
    doc: "The interval in milliseconds at which expired producer IDs are removed.",
  }),
  "log.cleaner.enable": booleanConfig({
    default: true,
    doc:
      "Whether the node compacts topics with cleanup.policy=compact. If disabled, these topics, including " +
      "__consumer_offsets, grow without limit.",
  }),
  "log.cleaner.dedupe.buffer.size": longConfig({
    default: 134_217_728,
    min: 1_048_576,
    doc:
      "The maximum memory in bytes for deduplicating the keys of a log, at 24 bytes per key. The memory is " +
      "used only during compaction. The default is smaller on a node with less than 2 GiB of memory.",
  }),
  "log.cleaner.backoff.ms": longConfig({
    default: 15_000,
    min: 1,
    minTaken: 0,
    doc: "The time in milliseconds that the log cleaner sleeps when there are no logs to compact.",
  }),
  "broker.session.timeout.ms": intConfig({
    default: 9000,
    // About three heartbeats.
    min: 500,
    minTaken: 1,
    doc:
      "The time in milliseconds without a heartbeat after which a node is considered dead and loses its " +
      "leaderships. A node whose process has ended loses them at once. Embedded nodes default to 1000.",
  }),
  "controller.quorum.election.timeout.ms": intConfig({
    default: 1000,
    // Half of it spans two heartbeats.
    min: 600,
    minTaken: 0,
    doc:
      "The maximum time in milliseconds that a voter waits for a silent controller before it starts an election. " +
      "It waits at least half as long. A controller whose process has ended is replaced at once.",
  }),
  "auto.leader.rebalance.enable": booleanConfig({
    default: true,
    doc:
      "Whether leadership automatically returns to the preferred leader (the first replica) " +
      "once it is in sync again.",
  }),
  "leader.imbalance.check.interval.seconds": longConfig({
    default: 300,
    min: 1,
    doc:
      "The interval in seconds at which the controller checks for partitions that are not led " +
      "by their preferred leader.",
  }),
  "auto.replica.rebalance.enable": booleanConfig({
    default: false,
    doc:
      "Whether the controller evens out replicas and leaders after a node joins the cluster. Any manual " +
      "reassignment ends the automatic rebalance. Use the same value on all nodes.",
  }),
  "auto.replica.rebalance.max.moves": intConfig({
    default: 10,
    min: 1,
    max: 1000,
    doc: "The maximum number of partitions that an automatic rebalance moves at a time.",
  }),
  "auto.replica.rebalance.rate": longConfig({
    default: 52_428_800,
    min: 1,
    doc:
      "The maximum bytes per second that each node receives for the moves of an automatic rebalance. It must " +
      "exceed the produce rate of the partitions being moved. Use the same value on all nodes.",
  }),
  "journal.commit.max.delay.ms": intConfig({
    default: 0,
    min: 0,
    max: 1000,
    doc:
      "The maximum time in milliseconds that a batch waits for a group commit while the journal's disk is idle. " +
      "Higher values give larger groups but add latency. With 0, only batches that arrive while the disk is busy " +
      "are grouped.",
  }),
  "log.scrubber.io.max.bytes.per.second": longConfig({
    default: 1_048_576,
    min: 0,
    doc:
      "The rate at which the scrubber reads stored data in the background to find corruption. At the default rate, " +
      "a pass takes about 12 days per terabyte. 0 disables the scrubber.",
  }),
  "log.scrubber.interval.ms": intConfig({
    default: 3_600_000,
    min: 100,
    doc: "The time in milliseconds that the scrubber waits after it has verified all data, before it starts again.",
  }),
  "disk.free.warning.percent": intConfig({
    default: 10,
    min: 0,
    max: 80,
    doc:
      "The percentage of free space on the file system of the data directory or of the journal below which the node " +
      "logs a warning and sets chronik_disk_low. 0 disables the warning.",
  }),
  "health.accepted.risks": ACCEPTED_RISKS_CONFIG,
  "chronik.admin.host": stringConfig({
    default: "127.0.0.1",
    doc: "The address that the admin HTTP listener (readiness, status, metrics and the console) binds to.",
  }),
  "chronik.admin.port": intConfig({
    default: 9292,
    min: 0,
    max: 65_535,
    doc:
      "The port of the admin HTTP listener, or 0 to disable it. If it is not set and listeners uses port " +
      "0, a free port is selected.",
  }),
  "chronik.nodes": intConfig({
    default: 1,
    min: 1,
    max: 100,
    doc:
      "The number of nodes that chronik start runs on this machine, to use several CPU cores. For each " +
      "additional node, node.id increases by 1 and the ports by 10, and the node has its own data directory. All " +
      "other settings apply to every node.",
  }),
  "chronik.memory.bytes": longConfig({
    default: null,
    min: 256 * 1024 * 1024,
    doc:
      "The memory in bytes from which the node derives the sizes of its pools and caches. It is not enforced. The " +
      "default and the most that applies is the machine's memory or the container's hard limit, divided by " +
      "chronik.nodes.",
  }),
  "chronik.image.defaults": booleanConfig({
    default: false,
    doc:
      "Whether the listeners, the data directory and the cluster id default as in the container images of Apache " +
      "Kafka, Confluent and Bitnami. Chronik's image sets this.",
  }),
  "chronik.test.controls": booleanConfig({
    default: false,
    doc:
      "Whether the admin HTTP listener exposes test controls, which inject request failures, advance time, and " +
      "read and write records. Enable this only on nodes with disposable data.",
  }),
} as const;

/** All node configurations, under their Kafka names. Those that Kafka lacks are named `chronik.*` or `journal.*`. */
export const NODE_CONFIGS = {
  ...KEPT_NODE_CONFIGS,
  ...ACL_CONFIGS,
  ...IDENTITY,
  ...TOPICS,
  ...GROUPS,
  ...GROUP_LIMIT_CONFIGS,
  ...SHARE_CONFIGS,
  ...TRANSACTIONS,
  ...NODE,
  ...CONNECTION_CONFIGS,
  ...QUOTA_CONFIGS,
  ...TLS_CONFIGS,
  ...SASL_CONFIGS,
  ...ACCESS_CONFIGS,
  ...SCHEMA_REGISTRY_CONFIGS,
  ...BACKUP_CONFIGS,
  ...MIRROR_CONFIGS,
  ...IDENTITY_CONFIGS,
} as const;

export type NodeConfigName = keyof typeof NODE_CONFIGS;

/** The parsed value of every node configuration; null for one that has neither a value nor a default. */
export type NodeConfigValues = {
  readonly [Name in NodeConfigName]: (typeof NODE_CONFIGS)[Name]["default"] extends string
    ? ConfigValue<(typeof NODE_CONFIGS)[Name]>
    : ConfigValue<(typeof NODE_CONFIGS)[Name]> | null;
};

/** Alternative names of configurations. */
export const NODE_CONFIG_SYNONYMS: ReadonlyMap<string, NodeConfigName> = new Map([
  ["broker.id", "node.id"],
  ["delegation.token.master.key", "delegation.token.secret.key"],
  ["log.dir", "log.dirs"],
]);

export function isNodeConfigName(name: string): name is NodeConfigName {
  return Object.hasOwn(NODE_CONFIGS, name);
}
