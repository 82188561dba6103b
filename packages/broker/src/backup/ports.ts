import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type {
  confirmMoves,
  createRestorePoint,
  describeTopicRestore,
  releaseHolds,
  repairBackup,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";
import type { NodeId } from "@chronik/raft-core";
import type { Finding } from "../finding.ts";
import type { CommandResult, MetadataCommand, MetadataImage } from "../metadata/index.ts";
import type { Partition, RemoteTier } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";

/** How far a group has come in one partition. */
export interface PartitionProgress {
  readonly partition: number;
  /** The committed offset, or a share group's start offset, which is -1 if the group has not chosen one yet. */
  readonly offset: number;
  /** Empty for a share group. */
  readonly metadata: string;
  /** The state of a share group's records from the start offset on. See `StateBatch`. */
  readonly batches: readonly {
    readonly firstOffset: number;
    readonly lastOffset: number;
    readonly deliveryState: 0 | 1 | 2 | 3 | 4;
    readonly deliveryCount: number;
  }[];
}

/** How far a group has come in one topic. */
export interface GroupProgress {
  readonly groupId: string;
  readonly isShareGroup: boolean;
  readonly partitions: readonly PartitionProgress[];
  /** For a mirror topic, the time at which its source had these offsets. Default: −1, for a restore. */
  readonly mirroredAtMs?: number;
}

/** What a node offers to its {@link BackupService}. It has no stability guarantee. */
export interface BackupHost {
  readonly nodeId: NodeId;
  readonly clusterId: string;
  /** The clock is that of the cluster. */
  readonly ports: Pick<BrokerPorts, "clock" | "timers" | "random" | "logger" | "decompression">;
  image(): MetadataImage;
  /** Returns the time to compare with timestamps that expire after `ageMs`; −Infinity if none has (ADR 14). */
  retentionNowMs(ageMs: number): number;
  /** The cluster's value of `remote.backup.retention.ms`, or undefined if the node's options do not describe it. */
  backupRetentionMs(): number | undefined;
  /** The settings without a dynamic value that determine what topics retain or accept, under their dynamic names. */
  topicDefaults(): Readonly<Record<string, string>>;
  hasSchemaRegistry(): boolean;
  /** `transaction.max.timeout.ms` */
  readonly transactionTimeoutMsMax: number;
  /** Includes the replicas of the deleted topics that wait for the backup. */
  partitions(): readonly Partition[];
  /** Makes leaders reject the writes of some partitions with a retriable error. Null ends that. */
  holdWrites(isHeld: ((partition: Partition) => boolean) | null): void;
  voters(): readonly NodeId[];
  /** Whether this node has a connection to another voter. */
  isConnected(node: NodeId): boolean;
  /** While paused, no high watermark of a led partition advances. */
  pauseCommits(isPaused: boolean): void;
  /** The metadata leader, or this node if it knows none. */
  controllerId(): NodeId;
  /** Calls back once the image and the partitions have everything that was committed before the call, or with false. */
  syncMetadata(done: (ok: boolean) => void): void;
  /** Calls back once the partitions reflect the result. */
  propose(command: MetadataCommand, limits: { timeoutMs: number }, done: (result: CommandResult) => void): void;
  /** Returns why the current image or the node's defaults rule out the creation of a topic, or null. */
  validate(command: Extract<MetadataCommand, { kind: "createTopic" }>): string | null;
  /**
   * Stores a group's progress in a topic that is being restored, except in the partitions in which the group has some.
   * Creates the group and the internal topics if they are missing. Calls `done` once, possibly synchronously: with 0
   * after the commit, with GROUP_ID_NOT_FOUND if a group of the other type has the id, or with an error to retry.
   */
  restoreGroup(topicId: string, progress: GroupProgress, done: (error: number) => void): void;
  /**
   * Returns the ids of the deleted topics whose offsets are final in the groups that this node coordinates: it knows of
   * the deletion, so it confirms no more commits, and no open transaction has an offset of the topic.
   */
  settledDeletions(): readonly string[];
  /** Sends a request to the service of another node. Calls `done` once, asynchronously. */
  ask(node: NodeId, request: string, timeoutMs: number, done: (response: string | Error) => void): void;
}

export interface BackupStatus {
  /** The URL of this cluster's backup. It contains no credentials. */
  readonly location: string;
  /** Everything that was committed longer ago than this is in a complete restore point; −1 if there is none. */
  readonly ageMs: number;
  readonly ageMsMax: number;
  readonly uploadedBytes: number;
  readonly downloadedBytes: number;
  readonly requests: number;
  readonly failedRequests: number;
  /** Blocks of tiered records that a consumer found in the cache when it reached them, and those that it waited for. */
  readonly cacheHits: number;
  readonly cacheMisses: number;
}

/** Serves the tiered records on a node without a backup, from where their index says that they are. */
export interface TierReader {
  readonly tier: RemoteTier<Partition>;
  /** Whether all of the partition's tiered records are in its index. */
  canRead(partition: Partition): boolean;
  /** Returns the cluster's latest restore point, or null if the cluster has never had a backup. */
  lastPoint(): { readonly round: number; readonly timeMs: number } | null;
  /** See {@link BackupService}. The reader keeps the cluster's holds in the backups from which it borrows. */
  start?(): void;
  controllerChanged?(isController: boolean): void;
  readonly confirmMoves?: BackupOperations["confirmMoves"];
  findings(): Iterable<Finding>;
  stop(): void;
}

type Serve<Api> = (request: RequestOf<Api>, respond: (response: ResponseInputOf<Api>) => void) => void;

/** Serves the requests of clients, which the node has already authorized. */
export interface BackupOperations {
  readonly createRestorePoint: Serve<typeof createRestorePoint>;
  readonly restoreTopic: Serve<typeof restoreTopic>;
  readonly describeTopicRestore: Serve<typeof describeTopicRestore>;
  readonly repairBackup: Serve<typeof repairBackup>;
  readonly confirmMoves: Serve<typeof confirmMoves>;
  readonly releaseHolds: Serve<typeof releaseHolds>;
}

/** Copies a cluster to object storage. `@chronik/backup` implements it. It has no stability guarantee. */
export interface BackupService {
  readonly tier: RemoteTier<Partition>;
  readonly operations: BackupOperations;
  /** Called when the node is registered and its replicas are open. */
  start(): void;
  /**
   * Stores a restore point for a clean shutdown, within a time limit. Calls `done` once, asynchronously: with a message if
   * the backup may lack data that no other node will add to it. Returns a function that gives up early, or null without
   * calling `done` if no point is due.
   */
  storeLastPoint(done: (failure: string | null) => void): ((reason: string) => void) | null;
  stop(): void;
  /** Called when this node becomes the controller, or stops being it. */
  controllerChanged(isController: boolean): void;
  /** Called when this node is fenced or unfenced. */
  livenessChanged?(): void;
  /** Called with the topics that were created, deleted or configured, and with the deleted ones that have changed. */
  topicsChanged(topicIds: readonly string[]): void;
  /** Handles a request from {@link BackupHost.ask}. */
  handlePeer(request: string, respond: (response: string) => void): void;
  status(): BackupStatus;
  findings(): Iterable<Finding>;
}
