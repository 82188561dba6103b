import { errorCodes } from "@chronik/kafka-protocol";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import type { Timers } from "../../ports.ts";
import type { AddPartitions } from "../delivery/ports.ts";
import { CoordinatorRuntime } from "../runtime/coordinator-runtime.ts";
import type { CoordinatorDirectory, CoordinatorPorts } from "../runtime/ports.ts";
import { RegexScheduler } from "../runtime/regex-scheduler.ts";
import { ConsumerGroup } from "./consumer/consumer-group.ts";
import {
  type ConsumerGroupDescription,
  type HeartbeatAnswer,
  type HeartbeatRequest,
  refusedHeartbeat,
} from "./consumer/heartbeat-messages.ts";
import { Subscriptions } from "./consumer/subscriptions.ts";
import { TopicPatterns } from "./consumer/topic-patterns.ts";
import { Group } from "./group.ts";
import { groupKind } from "./group-kind.ts";
import {
  failedJoin,
  failedSync,
  type GenerationMember,
  type GroupDescription,
  type JoinAnswer,
  type JoinRequest,
  type LeaveOutcome,
  type LeavingMember,
  type ListedGroup,
  type SyncAnswer,
  type SyncRequest,
} from "./group-messages.ts";
import type { GroupOptions } from "./group-options.ts";
import type { GroupShard } from "./group-shard.ts";
import type { AnyGroup } from "./hosted-groups.ts";
import type {
  CommitRequest,
  DeleteOffsetsAnswer,
  DeleteOffsetsRequest,
  FetchOffsetsAnswer,
  FetchOffsetsRequest,
  TransactionalCommitRequest,
} from "./offset-messages.ts";
import type { ShardImage, StoredGroup } from "./shard-image.ts";
import type { StoredRecord } from "./stored-record.ts";
import type { TopicNames } from "./topic-names.ts";

export interface LeaveAnswer {
  readonly errorCode: number;
  readonly outcomes: readonly LeaveOutcome[];
}

/**
 * The consumer groups that this node coordinates: those whose partition of `__consumer_offsets` it leads, and no others.
 *
 * The owner tells it of leadership ({@link becameLeader}, {@link resigned}), in the order of the metadata log. While a
 * partition is being loaded its groups are answered COORDINATOR_LOAD_IN_PROGRESS; for all others, NOT_COORDINATOR.
 *
 * Every request gets its answer exactly once, before the call returns or later; none throws for what a client sends.
 */
export class GroupCoordinator {
  /** Topics by name and by id, as requests and committed offsets name them. */
  readonly topics: TopicNames;
  readonly #options: GroupOptions;
  readonly #timers: Timers;
  readonly #patterns: TopicPatterns;
  readonly #runtime: CoordinatorRuntime<StoredRecord, ShardImage, GroupShard>;

  constructor(options: {
    ports: CoordinatorPorts;
    directory: CoordinatorDirectory;
    topics: TopicNames;
    options: GroupOptions;
    /** Asked about the transactions in which offsets are committed. */
    transactions: AddPartitions;
  }) {
    const { ports, directory } = options;
    this.topics = options.topics;
    this.#options = options.options;
    this.#timers = ports.timers;
    this.#patterns = new TopicPatterns(options.topics, new RegexScheduler(ports));
    const subscriptions = new Subscriptions(options.topics, this.#patterns);
    const kind = groupKind(ports, options.options, { transactions: options.transactions, subscriptions });
    this.#runtime = new CoordinatorRuntime({ kind, ports, directory });
  }

  /** As {@link CoordinatorRuntime.becameLeader}. */
  becameLeader(partition: number, leaderEpoch: number): void {
    this.#runtime.becameLeader(partition, leaderEpoch);
  }

  /** This node does not lead the partition any more. Who waits in one of its groups is answered NOT_COORDINATOR. */
  resigned(partition: number): void {
    this.#runtime.resigned(partition);
  }

  /** The node stops. */
  close(): void {
    this.#runtime.close();
    this.#patterns.close();
  }

  /** Topics are gone from the metadata: so are the offsets that were committed for them. */
  topicsDeleted(topics: ReadonlySet<string>): void {
    for (const shard of this.#runtime.shards()) shard.topicsDeleted(topics);
  }

  join(request: JoinRequest, respond: (answer: JoinAnswer) => void): void {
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
      const { COORDINATOR_NOT_AVAILABLE, INCONSISTENT_GROUP_PROTOCOL } = errorCodes;
      // It becomes one of this protocol when its last records are written.
      respond(failedJoin(group.isIdle ? COORDINATOR_NOT_AVAILABLE : INCONSISTENT_GROUP_PROTOCOL, memberId));
    };
    if (typeof shard === "number") respond(failedJoin(shard, memberId));
    else if (memberId === "") shard.join(groupId, "classic", join);
    // Who has an id got it from a group: where that is gone, so is the id.
    else shard.with(groupId, false, join);
  }

  sync(request: SyncRequest, respond: (answer: SyncAnswer) => void): void {
    if (request.groupId === "") return respond(failedSync(errorCodes.INVALID_GROUP_ID));
    this.#inGroup(request.groupId, {
      use: (group) => group.sync(request, respond),
      otherwise: (error) => {
        // The rebalance that this belongs to was lost with the last coordinator. Clients know this code here, and join anew.
        const loading = error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS;
        respond(failedSync(loading ? errorCodes.REBALANCE_IN_PROGRESS : error));
      },
    });
  }

  /** 0, or an error code. */
  heartbeat(request: GenerationMember & { readonly groupId: string }): number {
    if (request.groupId === "") return errorCodes.INVALID_GROUP_ID;
    return this.#inGroup(request.groupId, {
      use: (group) => group.heartbeat(request),
      // All sessions start anew when the load is done, and clients do not expect that code here.
      otherwise: (error) => (error === errorCodes.COORDINATOR_LOAD_IN_PROGRESS ? errorCodes.NONE : error),
    });
  }

  /** Where `errorCode` is not 0, there are no outcomes. */
  leave(groupId: string, members: readonly LeavingMember[]): LeaveAnswer {
    if (groupId === "") return { errorCode: errorCodes.INVALID_GROUP_ID, outcomes: [] };
    return this.#inGroup<LeaveAnswer>(groupId, {
      use: (group) => ({ errorCode: errorCodes.NONE, outcomes: group.leave(members) }),
      otherwise: (error) => {
        if (error !== errorCodes.UNKNOWN_MEMBER_ID) return { errorCode: error, outcomes: [] };
        const outcomes = members.map(({ memberId, groupInstanceId }) => ({
          memberId,
          groupInstanceId,
          errorCode: error,
        }));
        return { errorCode: errorCodes.NONE, outcomes };
      },
    });
  }

  /** ConsumerGroupHeartbeat: joins a group of the consumer protocol (KIP-848), takes part in it, and leaves it. */
  heartbeatOfConsumer(request: HeartbeatRequest, respond: (answer: HeartbeatAnswer) => void): void {
    const beat = () => {
      const shard = this.#runtime.shardOf(request.groupId);
      if (typeof shard === "number") respond(refusedHeartbeat(shard));
      else if (request.memberEpoch === 0) shard.join(request.groupId, "consumer", beatOf);
      else shard.with(request.groupId, false, beatOf);
    };
    const beatOf = (group: AnyGroup | null) => {
      if (group instanceof ConsumerGroup) return group.heartbeat(request, respond);
      // It becomes one of this protocol when its last records are written.
      if (group?.isIdle) return respond(refusedHeartbeat(errorCodes.COORDINATOR_NOT_AVAILABLE));
      const reason =
        group === null ? null : "the group has members of the classic protocol, which have to leave it first";
      respond(refusedHeartbeat(errorCodes.GROUP_ID_NOT_FOUND, reason));
    };
    if (!request.topicRegex) return beat();
    this.#patterns.prepare(request.topicRegex, (error, reason) => {
      if (error === errorCodes.NONE) beat();
      else respond(refusedHeartbeat(error, reason));
    });
  }

  /** As {@link describe}, of a group of the consumer protocol. */
  describeConsumers(groupId: string): ConsumerGroupDescription | number {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return shard;
    return shard.describeConsumers(groupId) ?? errorCodes.GROUP_ID_NOT_FOUND;
  }

  /** As {@link leave}, from a group of either protocol: `respond` once that is stored where it has to be. */
  removeMembers(groupId: string, members: readonly LeavingMember[], respond: (answer: LeaveAnswer) => void): void {
    const shard = this.#runtime.shardOf(groupId);
    const remove = (group: AnyGroup | null) => {
      if (!(group instanceof ConsumerGroup)) return respond(this.leave(groupId, members));
      group.leave(members, (outcomes) => respond({ errorCode: errorCodes.NONE, outcomes }));
    };
    if (typeof shard === "number") remove(null);
    else shard.with(groupId, false, remove);
  }

  /** `respond` with one error code for each offset, in their order. */
  commitOffsets(request: CommitRequest, respond: (errors: readonly number[]) => void): void {
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond(request.offsets.map(() => shard));
    else shard.commits.commit(request, respond);
  }

  /**
   * TxnOffsetCommit: the offsets count when the transaction's marker says so. `respond` as in {@link commitOffsets}, with the errors
   * of the transaction's coordinator, too.
   */
  commitInTransaction(request: TransactionalCommitRequest, respond: (errors: readonly number[]) => void): void {
    const shard = request.groupId === "" ? errorCodes.INVALID_GROUP_ID : this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond(request.offsets.map(() => shard));
    else shard.commits.commitInTransaction(request, respond);
  }

  /**
   * Writes the marker of a transaction into a partition of `__consumer_offsets`. `done` once, never from inside this call, with 0 when it
   * is committed, and what it says is shown; else with the log's error: NOT_LEADER_OR_FOLLOWER also while the partition is being loaded.
   */
  endTransaction(partition: number, end: TransactionEnd, done: (error: number) => void): void {
    const shard = this.#runtime.shard(partition);
    if (typeof shard === "number") this.#timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
    else shard.endTransaction(end, done);
  }

  fetchOffsets(request: FetchOffsetsRequest, respond: (answer: FetchOffsetsAnswer) => void): void {
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond({ errorCode: shard, topics: [] });
    else shard.fetch(request, respond);
  }

  deleteOffsets(request: DeleteOffsetsRequest, respond: (answer: DeleteOffsetsAnswer) => void): void {
    if (request.groupId === "") return respond({ errorCode: errorCodes.INVALID_GROUP_ID, topics: [] });
    const shard = this.#runtime.shardOf(request.groupId);
    if (typeof shard === "number") respond({ errorCode: shard, topics: [] });
    else shard.deleteOffsets(request, respond);
  }

  /** `respond` with 0 or an error code. */
  deleteGroup(groupId: string, respond: (error: number) => void): void {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") respond(shard);
    else shard.deleteGroup(groupId, respond);
  }

  /** An error code instead of a description where there is none to give; GROUP_ID_NOT_FOUND where there is no such group. */
  describe(groupId: string): GroupDescription | number {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return shard;
    return shard.describe(groupId) ?? errorCodes.GROUP_ID_NOT_FOUND;
  }

  /** All groups of this node. `errorCode` is COORDINATOR_LOAD_IN_PROGRESS while there may be more. */
  list(): { errorCode: number; groups: readonly ListedGroup[] } {
    if (this.#runtime.isLoading) return { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS, groups: [] };
    const groups = [...this.#runtime.shards()].flatMap((shard) => [...shard.listed()]);
    return { errorCode: errorCodes.NONE, groups };
  }

  /** What is committed of the groups of this node, as far as they are loaded. May be iterated over several turns of the event loop. */
  *storedGroups(): IterableIterator<[groupId: string, stored: StoredGroup]> {
    for (const shard of this.#runtime.shards()) yield* shard.storedGroups;
  }

  #inGroup<Result>(
    groupId: string,
    on: { use: (group: Group) => Result; otherwise: (error: number) => Result },
  ): Result {
    const shard = this.#runtime.shardOf(groupId);
    if (typeof shard === "number") return on.otherwise(shard);
    return shard.with(groupId, false, (group) =>
      group instanceof Group ? on.use(group) : on.otherwise(errorCodes.UNKNOWN_MEMBER_ID),
    );
  }
}
