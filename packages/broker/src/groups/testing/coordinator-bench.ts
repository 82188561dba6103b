import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { RetentionTime } from "../../controller/time/retention-time.ts";
import { partitionOfKey } from "../../coordinator/partition-of-key.ts";
import type { CoordinatorDirectory, CoordinatorLog } from "../../coordinator/ports.ts";
import { type Box, box } from "../../coordinator/testing/box.ts";
import { LogModel } from "../../coordinator/testing/log-model.ts";
import type { LogLoss, TopicImage } from "../../metadata/image.ts";
import type { AddPartitions, AddPartitionsRequest } from "../../partitions/produce/ports.ts";
import type { TransactionEnd } from "../../partitions/replica/transactions/transaction-end.ts";
import type { Clock, Random } from "../../ports.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { GroupCoordinator } from "../group-coordinator.ts";
import type { JoinRequest, JoinResult, SyncResult } from "../group-messages.ts";
import type { GroupOptions } from "../group-options.ts";
import type {
  CommitRequest,
  DeleteOffsetsResult,
  FetchOffsetsResult,
  OffsetToCommit,
  TransactionalCommitRequest,
} from "../offset-messages.ts";
import type { TopicNames } from "../topic-names.ts";
import { GROUP_OPTIONS } from "./group-transcript.ts";
import { shareServices } from "./share-services.ts";

/** 2026-01-01. */
const WALL_START_MS = 1_767_225_600_000;

/** Test fixture: coordinators on several nodes that share one modeled log. */
export class CoordinatorBench {
  readonly turns = new ManualTurns();
  readonly log = new LogModel(this.turns);
  readonly logger = new RecordingLogger();
  readonly nodes: readonly GroupCoordinator[];
  /** Ids by name; change it to delete or create topics. */
  readonly topicIds = new Map([["orders", "0".repeat(31).concat("1")]]);
  /** Number of partitions of each of those topics. */
  topicPartitionCount = 4;
  /** The losses of every partition of a topic. */
  readonly losses = new Map<string, readonly LogLoss[]>();
  /** The topics that are being restored with their groups. */
  readonly restoring = new Set<string>();
  readonly mirrors = new Set<string>();
  /** The deleted topics that wait for the backup, by name. */
  readonly deleted = new Map<string, readonly TopicImage[]>();
  syncMetadata = (done: () => void): void => done();
  readonly partitionCount: number;
  /** Partitions of `__consumer_offsets`; 0 while the topic does not exist. */
  existingPartitionCount: number;
  /** Fake transaction coordinators that record their requests. */
  readonly transactions = new HeldTransactions();
  readonly shares = shareServices(this.turns);
  /** Offset of the wall clock. */
  wallSkewMs = 0;
  readonly #groupOptions: GroupOptions;
  #nextUuid = 1;

  constructor(options: { nodeCount?: number; partitionCount?: number; groups?: Partial<GroupOptions> } = {}) {
    this.partitionCount = options.partitionCount ?? 1;
    this.existingPartitionCount = this.partitionCount;
    this.#groupOptions = { ...GROUP_OPTIONS, ...options.groups };
    this.nodes = Array.from({ length: options.nodeCount ?? 2 }, (_, node) => this.coordinatorOn(this.log.seenBy(node)));
  }

  get clock(): Clock {
    return {
      monotonicMs: () => this.turns.nowMs,
      nowMs: () => WALL_START_MS + this.wallSkewMs + this.turns.nowMs,
    };
  }

  get topics(): TopicNames {
    const { topicIds } = this;
    return {
      partitionCount: (topic) => (this.topicIds.has(topic) ? this.topicPartitionCount : undefined),
      idOf: (topic) => this.topicIds.get(topic),
      nameOf: (topicId) => [...this.topicIds].find(([, id]) => id === topicId)?.[0],
      all: () => this.topicIds,
      lossesOf: (topic) => ({ losses: this.losses.get(topic) ?? [] }),
      deleted: () => this.deleted,
      isRestoring: (topic) => this.restoring.has(topic),
      isMirror: (topic) => this.mirrors.has(topic),
      get version() {
        return [...topicIds.keys()].join();
      },
    };
  }

  partitionOf(groupId: string): number {
    return partitionOfKey(groupId, this.partitionCount);
  }

  /** Moves all partitions to a node, notifies the coordinators and loads the groups. */
  lead(node: number): GroupCoordinator {
    for (let partition = 0; partition < this.partitionCount; partition++) {
      const before = this.log.leaderOf(partition);
      const leaderEpoch = this.log.elect(partition, node);
      this.nodes[before]?.resigned(partition);
      this.nodes[node]!.becameLeader(partition, leaderEpoch);
    }
    this.turns.endTurn();
    return this.nodes[node]!;
  }

  /** Creates a coordinator that loads its groups from this log. */
  coordinatorOn(log: CoordinatorLog): GroupCoordinator {
    const options = this.#groupOptions;
    const random: Random = {
      below: () => 0,
      uuid: () => String(this.#nextUuid++).padStart(32, "0"),
    };
    const directory: CoordinatorDirectory = {
      coordinator: () => errorCodes.COORDINATOR_NOT_AVAILABLE,
      ensureInternalTopic: () => undefined,
      partitionCount: () => this.existingPartitionCount,
    };
    const { clock, turns, logger, topics, transactions, shares } = this;
    const retentionTime = new RetentionTime(clock);
    // A node's history begins when it registers.
    retentionTime.clock.nowMs();
    const ports = { clock, retentionTime, timers: turns, random, logger, log };
    const syncMetadata = (done: () => void) => this.syncMetadata(done);
    return new GroupCoordinator({ ports, directory, topics, options, transactions, shares, syncMetadata });
  }
}

/** Fake transaction coordinators that respond immediately or on demand. */
export class HeldTransactions implements AddPartitions {
  readonly asked: AddPartitionsRequest[] = [];
  /** Error codes for the next requests, instead of 0. */
  readonly errors: number[] = [];
  isHeld = false;
  readonly #held: (() => void)[] = [];

  addPartitions(request: AddPartitionsRequest, done: (errors: readonly number[]) => void): void {
    this.asked.push(request);
    const error = this.errors.shift() ?? errorCodes.NONE;
    const response = () => done(request.partitions.map(() => error));
    if (this.isHeld) this.#held.push(response);
    else response();
  }

  respondToAll(): void {
    for (const response of this.#held.splice(0)) response();
  }
}

export function join(at: GroupCoordinator, request: Partial<JoinRequest> = {}): Box<JoinResult> {
  return box((respond) => at.join(joinRequest(request), respond));
}

export function joinRequest(request: Partial<JoinRequest> = {}): JoinRequest {
  return {
    groupId: "group",
    memberId: "",
    groupInstanceId: null,
    clientId: "client",
    clientHost: "/127.0.0.1",
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 60_000,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata: Uint8Array.of(1) }],
    knowsMemberIdRequired: false,
    knowsSkipAssignment: true,
    reason: null,
    ...request,
  };
}

export function sync(
  at: GroupCoordinator,
  { memberId, generationId }: JoinResult,
  assignments: readonly { memberId: string; assignment: Uint8Array }[],
  groupId = "group",
): Box<SyncResult> {
  const protocol = { protocolType: null, protocolName: null, groupInstanceId: null };
  return box((respond) => at.sync({ groupId, memberId, generationId, assignments, ...protocol }, respond));
}

/** Joins one member and completes its assignment. */
export function stableMember(
  bench: CoordinatorBench,
  at: GroupCoordinator,
  request: Partial<JoinRequest> = {},
): JoinResult {
  const joined = join(at, request);
  bench.turns.advance(3000);
  const { memberId } = joined.response!;
  sync(at, joined.response!, [{ memberId, assignment: Uint8Array.of(7) }], request.groupId);
  bench.turns.endTurn();
  return joined.response!;
}

export function offsetToCommit(offset: number, more: Partial<OffsetToCommit> = {}): OffsetToCommit {
  return { topic: "orders", topicId: ZERO_UUID, partition: 0, offset, leaderEpoch: -1, metadata: "", ...more };
}

export function commit(
  at: GroupCoordinator,
  offsets: readonly OffsetToCommit[],
  request: Partial<CommitRequest> = {},
): Box<readonly number[]> {
  const from = { groupId: "group", memberId: "", groupInstanceId: null, generationId: -1 };
  const whole = { ...from, retentionMs: -1, knowsGroupIdNotFound: true, ...request, offsets };
  return box((respond) => at.commitOffsets(whole, respond));
}

/** Sends a TxnOffsetCommit for producer 7, by default as the latest Kafka clients do. */
export function commitInTransaction(
  at: GroupCoordinator,
  offsets: readonly OffsetToCommit[],
  request: Partial<TransactionalCommitRequest> = {},
): Box<readonly number[]> {
  const from = { groupId: "group", memberId: "", groupInstanceId: null, generationId: -1 };
  const transaction = { transactionalId: "transaction", producerId: 7, producerEpoch: 0, transactionVersion: 2 };
  return box((respond) => at.commitInTransaction({ ...from, ...transaction, ...request, offsets }, respond));
}

export function endTransaction(
  at: GroupCoordinator,
  result: "commit" | "abort",
  end: Partial<TransactionEnd> & { partition?: number } = {},
): Box<number> {
  const { partition = 0, ...more } = end;
  const marker = { producerId: 7, producerEpoch: 1, coordinatorEpoch: 1, transactionVersion: 2, result, ...more };
  return box((respond) => at.endTransaction(partition, marker, respond));
}

export function fetch(at: GroupCoordinator, groupId = "group", requireStable = false): Box<FetchOffsetsResult> {
  return box((respond) => at.fetchOffsets({ groupId, topics: null, requireStable }, respond));
}

/** Lists a group's committed offsets as `topic-partition=offset`. */
export function offsets(at: GroupCoordinator, groupId = "group"): string[] {
  const { response } = fetch(at, groupId);
  if (response?.errorCode !== errorCodes.NONE) throw new Error(`no offsets: ${response?.errorCode}`);
  return response.topics.flatMap(({ topic, partitions }) =>
    partitions.map(({ partition, committed }) => `${topic}-${partition}=${committed?.offset}`),
  );
}

export function deleteGroup(at: GroupCoordinator, groupId = "group"): Box<number> {
  return box((respond) => at.deleteGroup(groupId, respond));
}

export function deleteOffsets(at: GroupCoordinator, topic: string, partitions: number[]): Box<DeleteOffsetsResult> {
  return box((respond) => at.deleteOffsets({ groupId: "group", topics: [{ topic, partitions }] }, respond));
}
