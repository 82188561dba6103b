import type { NodeId } from "@chronik/raft-core";
import type { Address } from "../ports.ts";
import type { AssignorName } from "./assignors-config.ts";
import type { NodeConfigMap } from "./describe-configs.ts";
import type { TopicConfig } from "./topic-configs.ts";

/** How the nodes of a cluster find each other. */
export interface PeeringOptions {
  /** Address at which other nodes reach this node. */
  readonly address: Address;
  /** Addresses of the initial voters. */
  readonly voters: ReadonlyMap<NodeId, Address>;
  /** Addresses to contact when joining a cluster, or after losing contact with all known peers. */
  readonly bootstrapServers: readonly Address[];
  /** Whether the node becomes a voter automatically. */
  readonly autoJoin: boolean;
}

/** Which initial voters must respond before those with empty data directories start a new cluster. */
export type BootstrapPolicy = "majority" | "all" | "never";

/** The node's settings for share groups (KIP-932). A group's own configurations override the first five. */
export interface ShareGroupOptions {
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly recordLockDurationMs: number;
  readonly deliveryCountLimit: number;
  /** Maximum number of in-flight records per group and partition. */
  readonly recordLocksMax: number;
  /** Longest delay that a group may set for released records. */
  readonly releaseBackoffMsMax: number;
  /** Maximum number of members per group. */
  readonly sizeMax: number;
  /** Maximum number of share sessions on this node. */
  readonly sessionsMax: number;
  /** The `topic*` options apply when `__share_group_state` is created. */
  readonly topicPartitionCount: number;
  readonly topicReplicationFactor: number;
  readonly topicMinInsyncReplicas: number;
  readonly topicSegmentBytes: number;
  /** Number of updates to a share partition's state between two snapshots. */
  readonly updatesPerSnapshot: number;
  /** Required prefix of the names of dead-letter topics. */
  readonly deadLetterTopicPrefix: string;
  readonly autoCreateDeadLetterTopics: boolean;
}

/** Sampling period of a rate: `count` windows, including the current one. */
export interface QuotaWindows {
  readonly count: number;
  readonly sizeMs: number;
}

/** Expiration of idle producers' state. */
export interface ProducerExpirationOptions {
  readonly idleMsMax: number;
  readonly checkIntervalMs: number;
}

/** Options of log compaction. */
export interface LogCleanerOptions {
  /** Memory limit for the key map of one log. */
  readonly keyBytesMax: number;
  readonly backoffMs: number;
}

/** Background verification of the stored data. */
export interface ScrubberOptions {
  /** Maximum read rate. With 0, the node only repairs corruption that reads find, and serves copies to others. */
  readonly bytesPerSecond: number;
  /** Pause between two passes over all data. */
  readonly intervalMs: number;
  /** Maximum size of one read. Default: 128 KiB. */
  readonly stepBytes?: number;
}

export interface TransactionOptions {
  /** Maximum transaction timeout that a producer may request. */
  readonly timeoutMsMax: number;
  /** Interval between checks for timed-out transactions. */
  readonly abortIntervalMs: number;
  /** How long an unused transactional id is retained. */
  readonly idExpirationMs: number;
  readonly idExpirationIntervalMs: number;
  readonly topicPartitionCount: number;
  readonly topicReplicationFactor: number;
  readonly topicMinInsyncReplicas: number;
  readonly topicSegmentBytes: number;
}

/** Access that is granted without an ACL. */
export interface AclOptions {
  /** Principals that are allowed every operation, such as `User:admin`. */
  readonly superUsers: ReadonlySet<string>;
  /** Whether all users may access a resource that has no ACLs. */
  readonly allowsEveryoneWithoutAcl: boolean;
}

/** Settings for delegation tokens, which are temporary client credentials. */
export interface DelegationTokenOptions {
  /** Key from which token passwords are derived. Must be the same on all nodes. */
  readonly secretKey: string;
  /** Maximum lifetime of a token, after which it cannot be renewed. */
  readonly lifetimeMsMax: number;
  /** How long a token is valid unless it is renewed. */
  readonly expiryMs: number;
  /** Interval between removals of expired tokens. */
  readonly checkIntervalMs: number;
}

/** A SCRAM user that is created when the cluster is bootstrapped. The password is salted as in RFC 5802. */
export interface BootstrapUser {
  readonly name: string;
  readonly mechanism: "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly iterations: number;
  readonly salt: Uint8Array;
  readonly saltedPassword: Uint8Array;
}

/**
 * SCRAM users that follow the configuration: a user is created, changed or deleted once all nodes agree.
 *
 * @internal
 */
export interface ManagedUsers {
  readonly users: readonly ManagedUser[];
  /** Whether a managed user that is not listed is to be deleted. */
  readonly isComplete: boolean;
}

/** @internal */
export interface ManagedUser extends BootstrapUser {
  /** Returns the user's password with another salt. */
  saltPassword(salt: Uint8Array, iterations: number): Uint8Array;
  hasPassword(password: string): boolean;
}

/**
 * A node's startup options. All values are validated, and do not change while the node runs. The [configuration
 * reference](../../../../docs/reference/configuration.md) explains the settings that they correspond to.
 */
export interface BrokerOptions {
  /** The setting `node.id`. */
  readonly nodeId: NodeId;
  readonly clusterId: string;
  /** Identifies this process incarnation: a UUID as 32 lowercase hexadecimal digits, generated at every start. */
  readonly incarnation: string;
  /** Identifies the contents of the data directory. Generated on first use and stored in the directory. */
  readonly directoryId: string;
  /** Previous ids of a directory that kept its logs but got a new id after a {@link ForgottenError}. Default: none. */
  readonly earlierDirectoryIds?: readonly string[];
  /** The setting `broker.rack`. */
  readonly rack: string | null;
  /**
   * Id of the first node on the same machine. A machine gets only one replica of a partition while other machines are
   * available. Default: this node.
   */
  readonly machine?: NodeId;
  /** Returns the URL of this node's schema registry for DescribeConfigs, or null if it is not listening. */
  readonly schemaRegistryUrl?: () => string | null;
  /** Absolute path of the directory that holds all of the node's data. No other process may use it. */
  readonly dataDir: string;
  /**
   * The initial voters, including this node, in ascending order. Applies until the membership changes. Empty if this
   * node joins a running cluster.
   */
  readonly voters: readonly NodeId[];
  readonly peering: PeeringOptions;
  /** Default: `all`. */
  readonly bootstrapPolicy?: BootstrapPolicy;
  /**
   * Whether nodes other than the initial voters can reach this one. With an empty data directory, it then waits 3 s for
   * them to connect before it starts a new cluster. This needs `BrokerNode.onPeerRefused`. Default: false.
   */
  readonly mayHaveUnlistedPeers?: boolean;
  /**
   * What shows that the cluster exists already, as text for the operator. With an empty data directory, neither this
   * node nor another initial voter then starts a new cluster. Default: nothing does.
   */
  readonly clusterEvidence?: string;

  /** Defaults for configurations that a topic does not override. */
  readonly topicDefaults: TopicConfig;
  /** The setting `auto.create.topics.enable`. */
  readonly autoCreateTopics: boolean;
  /** The settings that automatic creation uses for these topics instead of the defaults. Default: none. */
  readonly declaredTopics?: readonly {
    readonly name: string;
    /** Null for the default, as is `replicas`. */
    readonly partitions: number | null;
    readonly replicas: number | null;
    readonly configs: readonly { readonly name: string; readonly value: string }[];
  }[];
  /** This node's default of `unclean.leader.election.enable`. Applies if all live nodes enable it. Default: false. */
  readonly uncleanElections?: boolean;
  /** Whether clients may delete topics through this node. Default: true. */
  readonly deletesTopics?: boolean;
  /** The setting `num.partitions`. */
  readonly partitionCountDefault: number;
  /** If null, 3. In a smaller cluster, a topic gains its remaining replicas as nodes join. */
  readonly replicationFactorDefault: number | null;

  /**
   * The names of the client listeners that need no credentials. If there are some, the node fails with `openListener`
   * if it had none at its last start. Default: this is not checked.
   */
  readonly openListeners?: readonly string[];
  /** The names of the other client listeners. The node also fails if one of them is open at a later start. */
  readonly securedListeners?: readonly string[];
  /** Enables authorization with the ACLs in the cluster metadata. Default: all requests are allowed. */
  readonly acls?: AclOptions;

  /** The setting `offsets.topic.num.partitions`. */
  readonly offsetsTopicPartitionCount: number;
  /** The setting `offsets.topic.replication.factor`. */
  readonly offsetsTopicReplicationFactor: number;
  /** The setting `offsets.topic.segment.bytes`. */
  readonly offsetsTopicSegmentBytes: number;
  /** The setting `offsets.retention.minutes`. Null if it is not set: offsets then do not expire by age. */
  readonly offsetsRetentionMinutes: number | null;
  /** Default: ten minutes. */
  readonly offsetsRetentionCheckIntervalMs?: number;
  /** The setting `offset.metadata.max.bytes`. */
  readonly offsetMetadataBytesMax: number;
  /** The setting `group.initial.rebalance.delay.ms`. */
  readonly groupInitialRebalanceDelayMs: number;
  /** The setting `group.min.session.timeout.ms`. */
  readonly groupSessionTimeoutMsMin: number;
  /** The setting `group.max.session.timeout.ms`. */
  readonly groupSessionTimeoutMsMax: number;
  /** The setting `group.max.size`. */
  readonly groupSizeMax: number;
  /** Groups of the consumer protocol (KIP-848). */
  readonly consumerGroups: {
    /** The assignors that members may request. The first is the default. Default: `uniform` and `range`. */
    readonly assignors?: readonly AssignorName[];
    /** The setting `group.consumer.session.timeout.ms`. */
    readonly sessionTimeoutMs: number;
    /** The setting `group.consumer.heartbeat.interval.ms`. */
    readonly heartbeatIntervalMs: number;
    /** The setting `group.consumer.max.size`. */
    readonly sizeMax: number;
    /** The directions in which a group with members may change its protocol. Default: `bidirectional`. */
    readonly migrationPolicy?: "bidirectional" | "upgrade" | "downgrade" | "disabled";
  };
  /** Default for each option: as in Kafka. */
  readonly shareGroups?: Partial<ShareGroupOptions>;
  readonly transactions: TransactionOptions;
  /** The first users of a new cluster. Ignored if the cluster has ever had users. Default: none. */
  readonly bootstrapUsers?: readonly BootstrapUser[];
  /**
   * Default: this node has no opinion on the users that others manage.
   *
   * @internal
   */
  readonly managedUsers?: ManagedUsers;
  /** Default: delegation tokens are disabled. */
  readonly delegationTokens?: DelegationTokenOptions;

  /** Null if log compaction is disabled. */
  readonly logCleaner: LogCleanerOptions | null;
  /** Default: a rate of 0. */
  readonly scrubber?: ScrubberOptions;
  /** Free disk space, in percent, below which the node warns. Default: 0, which disables the warning. */
  readonly diskFreeWarningPercent?: number;
  /** Whether the journal is on its own file system, whose free space is then watched too. Default: false. */
  readonly hasJournalDevice?: boolean;
  /** The setting `journal.commit.max.delay.ms`. */
  readonly journalCommitDelayMsMax: number;
  /** The setting `socket.request.max.bytes`. */
  readonly requestBytesMax: number;
  /** Maximum bytes of records in a fetch response, unless its first batch is larger. Default and upper bound: 8 MiB. */
  readonly fetchBytesMax?: number;
  /** Maximum number of concurrent fetch sessions. Default: 1000. */
  readonly fetchSessionsMax?: number;
  /** Maximum number of partitions in all fetch sessions. Each takes about 300 bytes. Default: 400,000. */
  readonly fetchSessionPartitionsMax?: number;
  /** Maximum number of cached ACL decisions. Each takes up to about 300 bytes. Default: 100,000. */
  readonly aclDecisionsMax?: number;
  /** Selects the replica for consumers that specify a rack. Default: the leader. */
  readonly replicaSelector?: "leader" | "rackAware";
  /** Memory limit for requests, across all clients. Default: no limit. */
  readonly queuedRequestBytesMax?: number;
  /** Memory limit for responses that clients have not read yet, across all clients. Default: no limit. */
  readonly queuedResponseBytesMax?: number;
  /** Sampling periods of client quotas. Default: 11 windows of one second. */
  readonly quotaWindows?: { readonly clients: QuotaWindows; readonly mutations: QuotaWindows };
  /** Interval between retention checks. */
  readonly retentionCheckIntervalMs: number;
  readonly producerExpiration: ProducerExpirationOptions;
  /** The setting `replica.lag.time.max.ms`. */
  readonly replicaLagTimeMsMax: number;
  /** The setting `broker.session.timeout.ms`. */
  readonly brokerSessionTimeoutMs: number;
  /**
   * A voter starts an election when the controller has been silent for 50% to 100% of this time. At least 400.
   * Default: 1000.
   */
  readonly electionTimeoutMs?: number;
  /** How long an upgraded cluster runs before it raises its feature level without a request. Default: seven days. */
  readonly finalizeDelayMs?: number;
  /** Interval between automatic preferred leader elections; null disables them. */
  readonly leaderImbalanceCheckIntervalMs: number | null;

  /** All node configurations that have a value, by Kafka's names, for DescribeConfigs. */
  readonly nodeConfigs: NodeConfigMap;
}
