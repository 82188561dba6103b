/** The requests between the backup services of two nodes, as JSON. Any response may be a {@link Failure} instead. */

export interface Failure {
  readonly error: string;
  /** Whether the client should repeat the request. */
  readonly isTransient?: boolean;
}

export interface NowRequest {
  readonly kind: "now";
  /** Chosen by the client, which repeats the request until it is done. */
  readonly id: string;
  /** Whether to upload everything again. */
  readonly full?: boolean | undefined;
  /** Whether to continue although another copy of the cluster has written to the backup. */
  readonly takeOver?: boolean | undefined;
  /** Waits for the final point of this deleted topic, instead of a complete one. */
  readonly topicId?: string;
}

export interface RestoreTopicRequest {
  /** Chosen by the client, so that it does not get the result of a search that another client began earlier. */
  readonly id?: string;
  readonly topic: string;
  /** The name of the new topic. */
  readonly name: string;
  readonly atMs?: number | undefined;
  readonly allowPartial?: boolean | undefined;
  /** Overrides of the stored configurations. */
  readonly configs: Readonly<Record<string, string>>;
  readonly dryRun: boolean;
  /** Whether to leave out the groups and the companions. */
  readonly recordsOnly?: boolean | undefined;
  /** Whether the client can merge a copy into a topic of a queue that was re-created. */
  readonly merges?: boolean | undefined;
}

export interface RestoreProgress {
  /** The partitions that are complete. */
  readonly finished: readonly number[];
  readonly restoredBytes: number;
  /** Why a partition is being retried. */
  readonly problem: string | null;
}

/** `endOffset` is exclusive. */
export interface OffsetRange {
  readonly firstOffset: number;
  readonly endOffset: number;
}

/** Each request with its response. The first five are the steps of a round, which the controller sends in order. */
interface PeerExchanges {
  /** Loads the point that the round extends. Repeated until `isReady`. */
  prepare: [{ attempt: string; round: number; base: string | null; full: boolean }, { isReady: boolean }];
  /** Stops the high watermarks for at most `limitMs`, and takes the cut. */
  pause: [{ attempt: string; limitMs: number }, object];
  /**
   * `digest` covers the leader epochs of the cut, and `omitted` names a partition that the node leads but could not
   * cut. `floor` is the oldest round whose objects the node still needs. While there are deleted topics, `ends` has the
   * leader epoch and the end offset of their partitions and of the coordinators', by chain key, and `settled` has the
   * result of `BackupHost.settledDeletions` at the cut.
   */
  resume: [
    { attempt: string },
    {
      wasPaused: boolean;
      digest: number;
      omitted: string | undefined;
      hasWork: boolean;
      floor: number;
      ends?: Record<string, [number, number]>;
      settled?: readonly string[];
    },
  ];
  /** Starts the upload. Repeated until the response names the object that lists the changed chains. */
  upload: [{ attempt: string }, { part: string | null }];
  /** `problem` is null if the cut is in a complete point. */
  outcome: [{ attempt: string; problem: string | null }, object];
  now: [NowRequest, NowResponse];
  /** Repeated by a node that shuts down, until it has stopped. See `departures.ts`. */
  stopping: [{ node: number; isLast: boolean }, { isStopping: boolean; isCommitting: boolean; unsaved: string | null }];
  /** Asks a follower to read a point. Repeated until `hasRead`. */
  probe: [object, { hasRead: boolean }];
  /** Makes the controller list the holds again. */
  listHolds: [object, object];
  restoreProgress: [{ topicId: string }, RestoreProgress];
  /**
   * Asks a partition's leader to check and repair its backup. Repeated with the same id until `isDone`. With `gaps`,
   * the leader checks only those ranges, and records what is still lost as empty offsets.
   */
  repair: [
    {
      id: string;
      topicId: string;
      partition: number;
      dryRun: boolean;
      gaps: readonly OffsetRange[];
      lostBackups?: readonly string[];
    },
    {
      isDone: boolean;
      checkedBytes: number;
      totalBytes: number;
      /** In a dry run, what could be repaired. `source` reads after "from", such as "the leader's log". */
      repaired: readonly (OffsetRange & { source: string })[];
      /** Readable nowhere. */
      lost: readonly (OffsetRange & { reason: string })[];
      /** Now recorded as gaps. */
      recorded: readonly OffsetRange[];
      /** Whether recent data is damaged that the nodes still have. */
      needsFullBackup: boolean;
      /** Why the leader is waiting or retrying. */
      problem: string | null;
    },
  ];
}

/** `timeMs` is that of the point once it is stored. Until then, `waitsFor` may give the reason. */
export interface NowResponse {
  readonly timeMs: number | null;
  readonly waitsFor: string | null;
  /** Set in the first response to a request. */
  readonly isNew?: true;
}

export interface TopicRestorePlan {
  /** The id of the new topic, once it is created. */
  readonly topicId?: string;
  readonly timeMs: number;
  readonly gaps: readonly string[];
  readonly partitions: number;
  readonly offsets: number;
  readonly dataBytes: number;
  readonly warnings: readonly string[];
  /** This and the following members are set in a dry run that includes the groups. */
  readonly groupCount?: number;
  /** The first of the groups. */
  readonly groups?: readonly PlannedGroup[];
  readonly companions?: readonly Companion[];
  /** Whether the topic is a queue that exists. Only the warnings and the companions apply then. */
  readonly queueExists?: boolean;
}

export interface PlannedGroup {
  readonly groupId: string;
  readonly isShareGroup: boolean;
  /** The number of partitions in which it has a position. */
  readonly partitions: number;
  /** The names of the configurations that it gets back. */
  readonly configs: readonly string[];
}

/** A deleted topic of a queue, as the arguments of its own restore. */
export interface Companion {
  readonly topic: string;
  readonly name: string;
  readonly atMs: number;
  /** Set for a copy that the client merges. */
  readonly deletedAtMs?: number;
}

type RequestIn<Exchanges> = {
  [Kind in keyof Exchanges]: Exchanges[Kind] extends [infer Request, unknown] ? { kind: Kind } & Request : never;
}[keyof Exchanges];

export type PeerRequest = RequestIn<PeerExchanges>;
export type ResponseTo<Request extends PeerRequest> = PeerExchanges[Request["kind"]][1];

export const REPAIR_ADVICE = "run chronik backup repair";

export const SHARED_STORE_ADVICE =
  "all nodes need the same remote.storage.url, and a directory must be shared between them";

/** Adds a partition to an order-independent digest of leader epochs. */
export function withEpoch(digest: number, key: { topicId: string; partition: number }, leaderEpoch: number): number {
  let hash = Number.parseInt(key.topicId.slice(0, 8), 16);
  for (const word of [key.partition, leaderEpoch, 0]) hash = Math.imul((hash ^ (hash >>> 15)) + word, 0x9e3779b1);
  return (digest + (hash >>> 0) + 1) % 2 ** 48;
}
