/** The operations of `chronik backup` and `chronik restore`. Any node serves them, and all are idempotent. */
import {
  array,
  bool,
  INT64_MAX,
  type Infer,
  type InferInput,
  int16,
  int32,
  int64,
  string,
  struct,
  uuid,
} from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

const outcome = {
  throttleTimeMs: int32(),
  /** NONE, or an authorization error. */
  errorCode: int16(),
  /** Why the backup service has no result. */
  failure: struct({
    nullable: true,
    default: null,
    of: {
      message: string(),
      /** Whether the client should repeat the request. */
      isTransient: bool(),
      /** Whether nothing has failed, but the work takes longer than one request. */
      isInProgress: bool(),
    },
  }),
  /** What the request changed, or may have changed despite a failure, for the audit log. Empty if nothing. */
  change: string(),
} as const;

/** The fields that the responses of all backup operations have. */
export type BackupOutcome = Infer<typeof outcome>;
export type BackupOutcomeInput = InferInput<typeof outcome>;

/** The value of `atMs` that selects the last restore point that has the topic. */
export const LATEST_POINT: number = INT64_MAX;

/** Requests a restore point with everything that is committed. The client repeats it until the point is stored. */
export const createRestorePoint = defineOperation({
  key: 20_003,
  name: "CreateRestorePoint",
  versions: "0",
  request: {
    /** Chosen by the client, and the same in every repetition. */
    id: string(),
    /** Whether to upload everything again. */
    full: bool(),
    /** Whether to continue although another copy of the cluster has written to the backup. */
    takeOver: bool(),
  },
  response: {
    ...outcome,
    /** The time of the point, or -1 until it is stored. */
    timeMs: int64({ default: -1 }),
    /** Why the point is not yet stored, if that is known. */
    waitsFor: string({ nullable: true, default: null }),
  },
});

/**
 * Plans the restore of one topic, and starts it unless this is a dry run. Version 1 adds `recordsOnly`, and the groups
 * and companions of the plan.
 */
export const restoreTopic = defineOperation({
  key: 20_004,
  name: "RestoreTopic",
  versions: "0-2",
  request: {
    /** Chosen by the client, so that it does not get the result of a search that another client began earlier. */
    id: string(),
    topic: string(),
    /** The name of the new topic. */
    name: string(),
    /** Selects the last restore point at or before this time. */
    atMs: int64({ default: LATEST_POINT }),
    allowPartial: bool(),
    /** Overrides of the stored configurations. */
    configs: array({ of: { name: string(), value: string() } }),
    dryRun: bool(),
    /** Whether to leave out the groups and the companions. */
    recordsOnly: bool({ versions: "1+", ignorable: true }),
    /** In a dry run, whether the client can merge a copy into a topic of a queue that was re-created. */
    merges: bool({ versions: "2+", ignorable: true }),
  },
  response: {
    ...outcome,
    /** The id of the new topic, or the zero UUID if it is not yet created. */
    topicId: uuid(),
    /** The time of the restore point. */
    timeMs: int64(),
    /** What a partial restore point lacks. */
    gaps: array({ of: string() }),
    partitions: int32(),
    offsets: int64(),
    dataBytes: int64(),
    warnings: array({ of: string() }),
    /** In a dry run, the number of groups that are restored with the topic; -1 if groups are left out. */
    groupCount: int32({ versions: "1+", default: -1, ignorable: true }),
    /** The first of these groups, if the client may describe them. */
    groups: array({
      versions: "1+",
      ignorable: true,
      of: {
        groupId: string(),
        isShareGroup: bool(),
        /** The number of partitions in which it has a position. */
        partitions: int32(),
        /** The names of the configurations that it gets back. */
        configs: array({ of: string() }),
      },
    }),
    /**
     * In a dry run, the other deleted topics of a queue, whose restores the client should start first. If the topic
     * keeps its name, a companion with another name is a copy that the client should merge.
     */
    companions: array({
      versions: "1+",
      ignorable: true,
      of: {
        topic: string(),
        name: string(),
        atMs: int64(),
        /** For a copy, when its topic was deleted. It is later than `atMs` if an earlier state is restored. */
        deletedAtMs: int64({ versions: "2+", ignorable: true, default: -1 }),
      },
    }),
    /** Whether the topic is a queue that exists. The plan then has only warnings and companions, which can include it. */
    queueExists: bool({ versions: "2+", ignorable: true }),
  },
});

/** Returns the progress of a restore that RestoreTopic has started. */
export const describeTopicRestore = defineOperation({
  key: 20_005,
  name: "DescribeTopicRestore",
  versions: "0",
  request: {
    name: string(),
    /** The zero UUID accepts any topic of that name. */
    topicId: uuid(),
  },
  response: {
    ...outcome,
    /** The partitions that are complete. */
    finished: array({ of: int32() }),
    restoredBytes: int64(),
    /** Why a partition is being retried. */
    problem: string({ nullable: true, default: null }),
    isDone: bool(),
  },
});

const offsetRange = {
  firstOffset: int64(),
  /** Exclusive. */
  endOffset: int64(),
} as const;

/** The maximum number of gaps in one RepairBackup request. */
export const REPAIR_GAPS_MAX = 1000;

/** The maximum number of backups that one RepairBackup request gives up. */
export const LOST_BACKUPS_MAX = 16;

/** Checks the backup of one partition and repairs what it can. The client repeats the request until it is done. */
export const repairBackup = defineOperation({
  key: 20_008,
  name: "RepairBackup",
  versions: "0-1",
  request: {
    /** Chosen by the client, and the same in every repetition. */
    id: string(),
    topicId: uuid(),
    partition: int32(),
    dryRun: bool(),
    /** If not empty, only these ranges are checked, and what is still lost is recorded as a gap that consumers skip. */
    gaps: array({ of: offsetRange }),
    /** The URLs of other backups whose borrowed records count as lost if the leader cannot reach them. */
    lostBackups: array({ versions: "1+", of: string() }),
  },
  response: {
    ...outcome,
    isDone: bool(),
    checkedBytes: int64(),
    totalBytes: int64(),
    /** In a dry run, what could be repaired. `source` is a phrase such as "the leader's log". */
    repaired: array({ of: { ...offsetRange, source: string() } }),
    /** What is readable nowhere. */
    lost: array({ of: { ...offsetRange, reason: string() } }),
    /** What is now recorded as gaps. */
    recorded: array({ of: offsetRange }),
    /** Whether recent data is damaged that the nodes still have. CreateRestorePoint with `full` repairs it. */
    needsFullBackup: bool(),
    /** Why the partition's leader is waiting or retrying. */
    problem: string({ nullable: true, default: null }),
    /** The number of the topic's partitions. Metadata omits a deleted topic that waits for the backup. */
    partitionCount: int32({ versions: "1+", ignorable: true }),
  },
});

/** A node, with its host name and its listeners. */
const nodePlace = { nodeId: int32(), place: string() } as const;
const move = { ...nodePlace, previousPlace: string() } as const;

/** Confirms that nodes were moved and not copied, and lists the moves that remain. An empty request lists them all. */
export const confirmMoves = defineOperation({
  key: 20_012,
  name: "ConfirmMoves",
  versions: "0",
  request: {
    /** A node that has moved again since it was listed is ignored. */
    moves: array({ of: nodePlace }),
  },
  response: { ...outcome, remaining: array({ of: move }) },
});

/** Removes the holds that another cluster has placed in this cluster's backup. */
export const releaseHolds = defineOperation({
  key: 20_013,
  name: "ReleaseHolds",
  versions: "0",
  request: {
    /** The id of that cluster, or the name of a hold that cannot be read. */
    holder: string(),
    dryRun: bool(),
  },
  response: {
    ...outcome,
    /** Describes each hold that was removed, or would be. */
    holds: array({ of: string() }),
  },
});

export type BackupOperation =
  | typeof confirmMoves
  | typeof releaseHolds
  | typeof createRestorePoint
  | typeof restoreTopic
  | typeof describeTopicRestore
  | typeof repairBackup;
