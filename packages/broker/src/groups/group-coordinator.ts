import { errorCodes } from "@chronik/kafka-protocol";
import type { GroupProgress } from "../backup/index.ts";
import { DEFAULT_ASSIGNORS } from "../config/index.ts";
import type { CoordinatorDirectory, CoordinatorPorts } from "../coordinator/index.ts";
import { CoordinatorRuntime, RegexScheduler } from "../coordinator/index.ts";
import type { AddPartitions, TransactionEnd } from "../partitions/index.ts";
import type { Logger, Timers } from "../ports.ts";
import { ConsumerGroup } from "./consumer/consumer-group.ts";
import {
  type ConsumerGroupDescription,
  failedHeartbeat,
  type HeartbeatRequest,
  type HeartbeatResult,
} from "./consumer/heartbeat-messages.ts";
import { Subscriptions } from "./consumer/subscriptions.ts";
import { TopicPatterns } from "./consumer/topic-patterns.ts";
import type { DeletionChange } from "./deleted-offsets.ts";
import { Group } from "./group.ts";
import { groupKind } from "./group-kind.ts";
import {
  failedJoin,
  failedSync,
  type GenerationMember,
  type GroupDescription,
  type JoinRequest,
  type JoinResult,
  type LeaveOutcome,
  type LeavingMember,
  type ListedGroup,
  type SyncRequest,
  type SyncResult,
} from "./group-messages.ts";
import type { GroupOptions } from "./group-options.ts";
import type { GroupShard } from "./group-shard.ts";
import type { AnyGroup } from "./hosted-groups.ts";
import { classicJoinProblem } from "./migration.ts";
import type {
  CommitRequest,
  DeleteOffsetsRequest,
  DeleteOffsetsResult,
  FetchOffsetsRequest,
  FetchOffsetsResult,
  TransactionalCommitRequest,
} from "./offset-messages.ts";
import type { ShardImage, StoredGroup } from "./shard-image.ts";
import type { ShareGroupServices } from "./share/ports.ts";
import { ShareGroupDirectory } from "./share/share-group-directory.ts";
import { GroupFailure, wrongTypeMessage } from "./share/share-messages.ts";
import type { StoredRecord } from "./stored-record.ts";
import type { TopicNames } from "./topic-names.ts";

export interface LeaveResult {
  readonly errorCode: number;
  readonly outcomes: readonly LeaveOutcome[];
}

/**
 * Coordinates the consumer groups and share groups whose `__consumer_offsets` partition this node leads.
 *
 * The owner reports leadership changes ({@link becameLeader}, {@link resigned}) in metadata log order. Requests get
 * COORDINATOR_LOAD_IN_PROGRESS while their partition is loading, and NOT_COORDINATOR if this node does not lead it.
 *
 * Every request gets exactly one response, possibly before the call returns. Client input never causes a throw.
 */
export class GroupCoordinator {
  /** Maps between topic names and ids for requests and committed offsets. */
  readonly topics: TopicNames;
  /** The assignors that members of consumer protocol groups may request. */
  readonly assignors: readonly string[];
  readonly shareGroups: ShareGroupDirectory;
  /** Calls back once {@link topics} has every committed change, or once it is clear that no quorum can confirm that. */
  readonly syncMetadata: (done: () => void) => void;
  readonly #options: GroupOptions;
  readonly #timers: Timers;
  readonly #logger: Logger;
  readonly #patterns: TopicPatterns;
  readonly #runtime: CoordinatorRuntime<StoredRecord, ShardImage, GroupShard>;

  constructor(options: {
    ports: CoordinatorPorts;
    directory: CoordinatorDirectory;
    topics: TopicNames;
    options: GroupOptions;
    /** Adds or verifies the offsets partition in a transactional commit. */
    transactions: AddPartitions;
    shares: ShareGroupServices;
    /** False if every client may describe every topic. Default: true. */
    hasAuthorizer?: () => boolean;
    /** Default: the topics are always current. */
    syncMetadata?: GroupCoordinator["syncMetadata"] | undefined;
  }) {
    const { ports, directory, transactions, shares } = options;
    this.topics = options.topics;
    this.syncMetadata = options.syncMetadata ?? ((done) => done());
    this.assignors = options.options.consumers.assignors ?? DEFAULT_ASSIGNORS;
    this.#options = options.options;
    this.#timers = ports.timers;
    this.#logger = ports.logger;
    this.#patterns = new TopicPatterns(options.topics, new RegexScheduler(ports));
    const subscriptions = new Subscriptions(options.topics, this.#patterns, options.hasAuthorizer);
    const kind = groupKind(ports, options.options, { transactions, subscriptions, shares });
    this.#runtime = new CoordinatorRuntime({ kind, ports, directory });
    this.shareGroups = new ShareGroupDirectory(this.#runtime);
  }

  /** See {@link CoordinatorRuntime.becameLeader}. */
  becameLeader(partition: number, leaderEpoch: number): void {
    this.#runtime.becameLeader(partition, leaderEpoch);
  }

  /** Unloads a partition that this node no longer leads. Pending requests fail with NOT_COORDINATOR. */
  resigned(partition: number): void {
    this.#runtime.resigned(partition);
  }

  close(): void {
    this.#runtime.close();
    this.#patterns.close();
  }

  /** Deletes the committed offsets of deleted topics. */
  topicsDeleted(topics: ReadonlySet<string>): void {
    for (const shard of this.#runtime.shards()) shard.topicsDeleted(topics);
  }

  /** Keeps the committed offsets of deleted topics for the backup, until the topics are purged. */
  deletionsChanged(change: DeletionChange): void {
    for (const shard of this.#runtime.shards()) shard.deletedOffsets.update(change);
  }

  /** See `BackupHost.settledDeletions`. */
  settledDeletions(): string[] {
    const deleted = [...(this.topics.deleted?.().values() ?? [])].flat();
    if (deleted.length === 0 || this.#runtime.isLoading) return [];
    const open = new Set([...this.#runtime.shards()].flatMap((shard) => [...shard.deletedOffsets.inTransactions()]));
    return deleted.map(({ topicId }) => topicId).filter((topicId) => !open.has(topicId));
  }

  /** Initializes added partitions in the share groups that use their topics. */
  partitionsAdded(): void {
    for (const shard of this.#runtime.shards()) shard.shareGroups.topicsChanged();
  }

  join(request: JoinRequest, respond: (response: JoinResult) => void): void {
    const { groupId, memberId, sessionTimeoutMs } = request;
    const { sessionTimeoutMsMin, sessionTimeoutMsMax } = this.#options;
    if (groupId === "") return respond(failedJoin(errorCodes.INVALID_GROUP_ID, memberId));
    if (sessionTimeoutMs < sessionTimeoutMsMin || sessionTimeoutMs > sessionTimeoutMsMax) {
      return respond(failedJoin(errorCodes.INVALID_SESSION_TIMEOUT, memberId));
    }
    const shard = this.#runtime.shardOf(groupId);
    const join = (group: AnyGroup | null) => {
      if (group instanceof Group) return group.join(request, respond);
      if (group === null) return respond(failedJoin(errorCodes.UNKNOWN_MEMBER_ID, memberId));
      if (group.isIdle) {
        // An idle group switches protocol for a member without an id, once its last records are written.
        const error = memberId === "" ? errorCodes.COORDINATOR_NOT_AVAILABLE : errorCodes.UNKNOWN_MEMBER_ID;
        return respond(failedJoin(error, memberId));
      }
      const reason = classicJoinProblem(this.#options);
      if (reason === null || group.state === "Dead") return group.join(request, respond);
      const details = { groupId, clientId: request.clientId, reason };
      this.#logger.warn("a classic member cannot join a consumer protocol group", details);
      respond(failedJoin(errorCodes.INCONSISTENT_GROUP_PROTOCOL, memberId));
    };
    if (typeof shard === "number") respond(failedJoin(shard, memberId));
    else if (shard.shareGroups.has(groupId)) respond(failedJoin(errorCodes.INCONSISTENT_GROUP_PROTOCOL, ""));
    else if (memberId === "") shard.joinClassic(groupId, join);
    // A member id is valid only in the group that issued it, so do not create a group.
    else shard.with(groupId, false, join);
  }

  sync(request: SyncRequest, respond: (response: SyncResult) => void): void {
    if (request.groupId === "") return respond(failedSync(errorCodes.INVALID_GROUP_ID));
    this.#inGroup(request.groupId, {
      use: (group) => group.sync(request, respond),
      otherwise: (error) => {
        // The rebalance was lost with the previous coordinator. REBALANCE_IN_PROGRESS makes clients rejoin.
        const loading = error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS;
        respond(failedSync(loading ? errorCodes.REBALANCE_IN_PROGRESS : error));
      },
    });
  }

  /** Returns 0 or an error code. */
  heartbeat(request: GenerationMember & { readonly groupId: string }): number {
    if (request.groupId === "") return errorCodes.INVALID_GROUP_ID;
    return this.#inGroup(request.groupId, {
      use: (group) => (group instanceof Group ? group.heartbeat(request) : group.classicHeartbeat(request)),
      // All sessions restart after loading, and clients do not expect this error on a heartbeat.
      otherwise: (error) => (error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS ? errorCodes.NONE : error),
    });
  }

  /** Removes members from a classic group. `outcomes` is empty if `errorCode` is not 0. */
  leave(groupId: string, members: readonly LeavingMember[]): LeaveResult {
    if (groupId === "") return { errorCode: errorCodes.INVALID_GROUP_ID, outcomes: [] };
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return { errorCode: shard, outcomes: [] };
    const errorCode = errorCodes.UNKNOWN_MEMBER_ID;
    const outcomes = shard.with(groupId, false, (group) =>
      group instanceof Group
        ? group.leave(members)
        : members.map(({ memberId, groupInstanceId }) => ({ memberId, groupInstanceId, errorCode })),
    );
    return { errorCode: errorCodes.NONE, outcomes };
  }

  /** Handles ConsumerGroupHeartbeat, which joins, stays in or leaves a consumer protocol group (KIP-848). */
  heartbeatOfConsumer(request: HeartbeatRequest, respond: (response: HeartbeatResult) => void): void {
    const beat = () => {
      const shard = this.#runtime.shardOf(request.groupId);
      if (typeof shard === "number") respond(failedHeartbeat(shard));
      else if (shard.shareGroups.has(request.groupId)) {
        respond(failedHeartbeat(errorCodes.GROUP_ID_NOT_FOUND, wrongTypeMessage(request.groupId, "consumer")));
      } else if (request.memberEpoch === 0) shard.joinConsumer(request.groupId, beatOf);
      else shard.with(request.groupId, false, beatOf);
    };
    const beatOf = (group: AnyGroup | string | null) => {
      if (group instanceof ConsumerGroup) return group.heartbeat(request, respond);
      if (typeof group === "string") {
        const { groupId, clientId } = request;
        const message = "a classic group cannot be upgraded to the consumer protocol";
        this.#logger.warn(message, { groupId, clientId, reason: group });
        return respond(failedHeartbeat(errorCodes.GROUP_ID_NOT_FOUND, `${message}: ${group}`));
      }
      // A classic group is converted once its last records are written.
      if (request.memberEpoch === 0) return respond(failedHeartbeat(errorCodes.COORDINATOR_NOT_AVAILABLE));
      // The member's group was deleted or downgraded. This error makes it drop its partitions and rejoin.
      respond(failedHeartbeat(errorCodes.UNKNOWN_MEMBER_ID));
    };
    if (!request.topicRegex) return beat();
    this.#patterns.prepare(request.topicRegex, (error, reason) => {
      if (error === errorCodes.NONE) beat();
      else respond(failedHeartbeat(error, reason));
    });
  }

  /** Like {@link describe}, for a consumer protocol group. */
  describeConsumers(groupId: string): ConsumerGroupDescription | number {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return shard;
    return shard.describeConsumers(groupId) ?? errorCodes.GROUP_ID_NOT_FOUND;
  }

  /** Like {@link leave}, for either protocol. Responds after the removal is stored, if the protocol requires that. */
  removeMembers(groupId: string, members: readonly LeavingMember[], respond: (response: LeaveResult) => void): void {
    const shard = this.#runtime.shardOf(groupId);
    const remove = (group: AnyGroup | null) => {
      if (!(group instanceof ConsumerGroup)) return respond(this.leave(groupId, members));
      group.leave(members, (outcomes) => respond({ errorCode: errorCodes.NONE, outcomes }));
    };
    if (typeof shard === "number") remove(null);
    else shard.with(groupId, false, remove);
  }

  /** Responds with one error code per offset, in order. */
  commitOffsets(request: CommitRequest, respond: (errors: readonly number[]) => void): void {
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond(request.offsets.map(() => shard));
    else shard.commits.commit(request, respond);
  }

  /**
   * Handles TxnOffsetCommit. The offsets take effect with the commit marker. Responds like {@link commitOffsets}, and
   * may also return errors from the transaction coordinator.
   */
  commitInTransaction(request: TransactionalCommitRequest, respond: (errors: readonly number[]) => void): void {
    const shard = request.groupId === "" ? errorCodes.INVALID_GROUP_ID : this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond(request.offsets.map(() => shard));
    else shard.commits.commitInTransaction(request, respond);
  }

  /**
   * Writes a transaction marker to a partition of `__consumer_offsets`. Calls `done` once, asynchronously: with 0 when
   * the marker is committed and applied, otherwise with the log's error. A loading partition returns
   * NOT_LEADER_OR_FOLLOWER.
   */
  endTransaction(partition: number, end: TransactionEnd, done: (error: number) => void): void {
    const shard = this.#runtime.shard(partition);
    if (typeof shard === "number") this.#timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
    else shard.endTransaction(end, done);
  }

  fetchOffsets(request: FetchOffsetsRequest, respond: (response: FetchOffsetsResult) => void): void {
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond({ errorCode: shard, topics: [] });
    else shard.fetch(request, respond);
  }

  deleteOffsets(request: DeleteOffsetsRequest, respond: (response: DeleteOffsetsResult) => void): void {
    if (request.groupId === "") return respond({ errorCode: errorCodes.INVALID_GROUP_ID, topics: [] });
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond({ errorCode: shard, topics: [] });
    else shard.deleteOffsets(request, respond);
  }

  /** See `BackupHost.restoreGroup`. */
  restore(topicId: string, progress: GroupProgress, respond: (error: number) => void): void {
    const { groupId, isShareGroup, partitions, mirroredAtMs = -1 } = progress;
    const topic = this.topics.nameOf(topicId);
    const isMirrored = mirroredAtMs >= 0;
    // This node's metadata is behind, or the request of a former controller has arrived after the end of the copy.
    if (topic === undefined || !this.topics[isMirrored ? "isMirror" : "isRestoring"]?.(topic)) {
      return respond(errorCodes.UNKNOWN_TOPIC_ID);
    }
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return respond(shard);
    if (!isShareGroup) {
      if (shard.shareGroups.has(groupId)) respond(errorCodes.GROUP_ID_NOT_FOUND);
      else if (isMirrored) shard.restoredOffsets.mirror(topicId, { ...progress, mirroredAtMs }, respond);
      else shard.restoredOffsets.write(topicId, progress, respond);
      return;
    }
    const group = shard.shareGroups.find(groupId, { create: true });
    if (group instanceof GroupFailure) return respond(group.errorCode);
    const states = partitions.map(({ partition, offset: startOffset, batches }) => {
      return { groupId, topicId, partition, startOffset, batches };
    });
    group.restoreStates(states, respond);
  }

  /** Responds with 0 or an error code. */
  deleteGroup(groupId: string, respond: (error: number) => void): void {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") respond(shard);
    else shard.deleteGroup(groupId, respond);
  }

  /** Returns the description or an error code, GROUP_ID_NOT_FOUND for an unknown group. */
  describe(groupId: string): GroupDescription | number {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return shard;
    return shard.describe(groupId) ?? errorCodes.GROUP_ID_NOT_FOUND;
  }

  /** Lists this node's groups. `errorCode` is COORDINATOR_LOAD_IN_PROGRESS while any partition is loading. */
  list(): { errorCode: number; groups: readonly ListedGroup[] } {
    if (this.#runtime.isLoading) return { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, groups: [] };
    const groups = [...this.#runtime.shards()].flatMap((shard) => [...shard.listed()]);
    return { errorCode: errorCodes.NONE, groups };
  }

  /** Yields the committed state of the loaded groups, except abandoned ones. It may span several event loop turns. */
  *storedGroups(): IterableIterator<[groupId: string, stored: StoredGroup]> {
    for (const shard of this.#runtime.shards()) yield* shard.storedGroups;
  }

  #inGroup<Result>(
    groupId: string,
    on: { use: (group: AnyGroup) => Result; otherwise: (error: number) => Result },
  ): Result {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return on.otherwise(shard);
    return shard.with(groupId, false, (group) =>
      group !== null ? on.use(group) : on.otherwise(errorCodes.UNKNOWN_MEMBER_ID),
    );
  }
}
