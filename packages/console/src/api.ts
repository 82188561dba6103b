/**
 * The JSON API under `/api/` between the console's page and its node. A failure has an HTTP error status and an
 * {@link ApiError} body.
 *
 * Names, keys and values are untrusted, so the page renders them only as text.
 */
import type { Timeline } from "./timeline/timeline.ts";

export interface ApiError {
  /** A message for the viewer, including the remedy. */
  readonly error: string;
  /** Whether signing in as another user could help. */
  readonly signIn?: boolean;
  /** An access token is required first. See {@link AdminToken}. */
  readonly needsToken?: boolean;
  /** The change may have taken effect, or may still do so. */
  readonly isOutcomeUnknown?: boolean;
}

/**
 * The body of `POST /api/token`, which is needed if other routes return 401 with `needsToken`. Adds the token to the
 * browser's session and returns a {@link Session}. Requires no `csrfToken`, because the browser has none yet.
 */
export interface AdminToken {
  /** `chronik.console.token` or `chronik.admin.token` of the node. */
  readonly token: string;
}

/**
 * `GET /api/session` reads the session, `POST` with {@link Credentials} signs in, and `DELETE` signs out. All three
 * return the session with the `csrfToken` to use from then on.
 */
export interface Session {
  readonly version: string;
  readonly nodeId: number;
  readonly clusterId: string;
  /** Whether the node requires authentication. The viewer then acts as that Kafka user. */
  readonly needsSignIn: boolean;
  /** The Kafka principal, such as `User:ada`. Null before sign-in. */
  readonly principal: string | null;
  /** Must be sent in the `x-chronik-console` header of every request other than `GET`. */
  readonly csrfToken: string;
  /** The SASL mechanisms available to viewers. */
  readonly mechanisms: readonly Credentials["mechanism"][];
  /** Why the console cannot query this node and what to change, or null. */
  readonly problem: string | null;
  /** Null if only ACLs limit what the viewer can change. */
  readonly writeLimit: WriteLimit | null;
  /** Whether this node runs the schema registry. */
  readonly hasSchemaRegistry: boolean;
}

export interface Credentials {
  readonly mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  readonly username: string;
  readonly password: string;
}

/** `GET /api/overview` */
export interface Overview {
  readonly clusterId: string;
  readonly controller: number | null;
  readonly nodes: readonly {
    readonly nodeId: number;
    readonly host: string;
    readonly port: number;
    readonly rack: string | null;
    readonly state: "online" | "fenced" | "diskFull" | "diskStalled";
    readonly leaderCount: number;
    readonly replicaCount: number;
  }[];
  /** Includes internal topics. */
  readonly topicCount: number;
  readonly internalTopicCount: number;
  readonly partitions: {
    readonly total: number;
    /** Neither under-replicated nor offline. The other counts can overlap. */
    readonly inSync: number;
    readonly underReplicated: number;
    readonly underMinIsr: number;
    readonly offline: number;
  };
  /** The throughput of the responding node over the last few seconds. */
  readonly rates: { readonly recordsInPerS: number; readonly bytesInPerS: number; readonly bytesOutPerS: number };
  readonly clusterThroughput: {
    /** The sum over all nodes. */
    readonly rates: Overview["rates"];
    /** Online nodes that did not report their throughput, and are therefore not included. */
    readonly missingNodes: readonly number[];
  };
  /** Present if the cluster has a {@link Mirror}. */
  readonly hasMirror?: true;
}

/**
 * `GET /api/mirror?search=&offset=&limit=`: the mirror with up to 100 of its topics, or null if the cluster has none.
 * It covers the topics that the viewer may describe. A lag or an age is null if it is unknown.
 */
export interface Mirror {
  readonly state: "following" | "stopped" | "promoted";
  readonly sourceClusterId: string;
  /** The greatest lag of a read-only topic. */
  readonly lagMs: number | null;
  /** How long ago the source had the group offsets that are here. Absent if the mirror skips groups. */
  readonly offsetsAgeMs?: number | null;
  /** Number of topics in each state that has any, regardless of `search`. */
  readonly counts: readonly { readonly state: MirrorTopic["state"]; readonly count: number }[];
  readonly problemCount: number;
  /** The first 20 things that should be copied and are not. */
  readonly problems: readonly string[];
  /** Number of matching topics. */
  readonly total: number;
  /** Those that need attention first, and then by name. */
  readonly topics: readonly MirrorTopic[];
}

export interface MirrorTopic {
  readonly name: string;
  /** A topic with `lateWrites` was promoted, and its source has records that it lacks. */
  readonly state: "lateWrites" | "stopped" | "failing" | "following" | "promoted";
  readonly reason: string | null;
  /** Absent once the topic is promoted. `offsets` counts what the source had at the last contact and this cluster lacks. */
  readonly lag?: { readonly ms: number | null; readonly offsets: number | null };
}

/** `GET /api/freshness`: the state of the node that serves the console. It needs no permission. */
export interface Freshness {
  /** Whether the node knows no controller or is fenced, so that the other routes may return outdated data. */
  readonly mayBeOutdated: boolean;
}

/** `GET /api/consoles`: the consoles of the live nodes. Empty without DescribeConfigs on the cluster. */
export interface ConsoleList {
  readonly consoles: readonly { readonly nodeId: number; readonly url: string }[];
}

/** `GET /api/health`: the findings of `chronik status`. It is a separate route because it queries every node. */
export interface Health {
  /** Null if no node reported it. */
  readonly quorum: { readonly voters: readonly number[]; readonly toleratedFailures: number } | null;
  /** Absent if backup is off. `ageMs` bounds the age of what it lacks, and is null if no complete point is known. */
  readonly backup?: { readonly ageMs: number | null };
  /** Whether all nodes that responded know no controller. The overview is then outdated. */
  readonly isQuorumLost: boolean;
  /** Present if the viewer lacks Describe on the cluster, so that the nodes were not checked. */
  readonly isRestricted?: true;
  /** Problems first. A node that could not be checked is a problem of kind `unknown`. */
  readonly findings: readonly {
    readonly kind: string;
    readonly isProblem: boolean;
    readonly message: string;
    readonly advice: string;
    readonly commands: readonly string[];
  }[];
}

/**
 * `GET /api/topics?search=&internal=&offset=&limit=`: up to 100 topics, sorted by name. `internal=false` omits internal
 * topics.
 */
export interface TopicList {
  /** Number of matching topics. */
  readonly total: number;
  /** Number of internal topics that match `search`, even if they are omitted. */
  readonly internalCount: number;
  readonly topics: readonly {
    readonly name: string;
    readonly isInternal: boolean;
    readonly partitionCount: number;
    readonly replicationFactor: number;
    readonly underReplicated: number;
    readonly underMinIsr: number;
    readonly offline: number;
    /** Present for a mirror topic. */
    readonly isReadOnly?: true;
  }[];
}

/**
 * `GET /api/topic-usage`, with the parameters of {@link TopicList}. It is a separate route because it queries every
 * node, and the list must not wait for a slow one. A value is null if it is not available.
 */
export interface TopicUsage {
  /** Set if the viewer may not read sizes. */
  readonly sizesDenied: string | null;
  readonly topics: readonly {
    readonly name: string;
    /** The size on disk of one replica of each partition. */
    readonly sizeBytes: number | null;
    /** The sum of the offset ranges, which includes transaction markers and compacted records. */
    readonly recordCount: string | null;
    /** Number of groups that have committed offsets for the topic and that the viewer may describe. */
    readonly groupCount: number | null;
    /** The first ten of those groups, sorted by id. */
    readonly groups: readonly string[];
  }[];
}

/** `GET /api/topics/<name>?offset=&limit=`: a topic with up to 1000 partitions (the default), in order. */
export interface TopicDetails {
  readonly name: string;
  readonly topicId: string;
  /** The total, regardless of paging. */
  readonly partitionCount: number;
  readonly partitions: readonly {
    readonly partition: number;
    /** Null if the partition has no leader. */
    readonly leader: number | null;
    readonly replicas: readonly number[];
    readonly isr: readonly number[];
    /** Present if too few replicas are in sync for writes with `acks=all`. */
    readonly isUnderMinIsr?: true;
    /** Null if the leader did not respond. */
    readonly startOffset: string | null;
    readonly endOffset: string | null;
    /** The offsets in between, without those that a restore has skipped. */
    readonly recordCount: string | null;
  }[];
  readonly configs: readonly ConfigEntry[];
  /** Set if the viewer may describe the topic but not its configuration. */
  readonly configsDenied: string | null;
  /** Present for a mirror topic, which is read-only. Only its source can change the `copiedConfigs`. */
  readonly mirror?: { readonly copiedConfigs: readonly string[] };
}

/** `GET /api/configs/broker/<id>` returns an array of these. */
export interface ConfigEntry {
  readonly name: string;
  /** Null for sensitive settings. */
  readonly value: string | null;
  readonly source: "topic" | "dynamic" | "static" | "default";
  /** For a topic's override, the node's setting that would apply without it, if there is one. */
  readonly inherited?: NameValue;
  readonly documentation: string | null;
}

/**
 * `GET /api/topics/<name>/records?partition=&offset=&timestamp=&search=&cursor=&limit=`: 50 records by default, at most
 * 200.
 *
 * Without `offset` and `timestamp`, returns the newest records. Without `partition`, reads all partitions. `search`
 * matches text in the key, value or headers of as many records as the node reads in one second, backward from the end
 * or forward from `offset` or `timestamp`. `cursor` is `older` or `newer` of a previous response, and replaces
 * `partition`, `offset` and `timestamp`.
 *
 * The filters `search`, `key`, `header` (`name` or `name=value`) and `field` (`path` or `path=value`, in a JSON value)
 * ignore case, and a record must pass all of them. They also match decoded keys and values. `aborted=true` includes
 * the records of aborted transactions. The status is 410 if a partition has lost records of the cursor's earlier pages.
 * `logicalTypes=true` decodes Avro's logical types to their readable form, and Protobuf floats to their shortest
 * digits, which the filters then match. With `topicId` of an earlier response, the status is 410 if the topic was
 * deleted and created again. Following and downloads accept that parameter too.
 *
 * `GET /api/topics/<name>/follow?partition=&cursor=`, with the same filters, streams new records as server-sent events,
 * one {@link RecordView} each. The event `skipped` carries {@link Skipped}. `offline` carries {@link Offline}.
 * The final event `end` carries an {@link ApiError}, for example if the topic was deleted. Close the `EventSource`
 * then, or it reconnects. A cursor of one partition selects that partition; with `all=1`, the stream ends instead if
 * another one can be read. The id of an event is the `cursor` that resumes the stream after it.
 */
export interface RecordList {
  /** Changes when the topic is deleted and created again. */
  readonly topicId: string;
  /** The start and end offsets that the partitions had when they were read. */
  readonly ranges: readonly { readonly partition: number; readonly startOffset: string; readonly endOffset: string }[];
  /** Merged by timestamp, with each partition in the order of its offsets. */
  readonly records: readonly RecordView[];
  /** The next offset of each partition. Offsets are decimal strings, because they can exceed a JavaScript number. */
  readonly next: Readonly<Record<string, string>>;
  /** Number of records scanned. */
  readonly scanned: number;
  /** No records remain in the read direction: backward for the newest records, otherwise forward. */
  readonly isAtEnd: boolean;
  /** The `cursor` for earlier records, or null if there are none. Also continues a backward search. */
  readonly older: string | null;
  /** The `cursor` for later records, including future ones. */
  readonly newer: string;
  /** Number of partitions read. If a topic has very many, only those with the newest records are read. */
  readonly partitionsRead: number;
  /** What this page omits because it could not be read. */
  readonly unreadable: readonly Unreadable[];
  /**
   * When reading backward, the partitions whose later pages have records that are newer than one on this page or an
   * earlier one, usually because their timestamps are out of order. Absent if there are none.
   */
  readonly partitionsWithNewer?: readonly number[];
  /** The partitions for which that could not be checked in time. Absent if there are none. */
  readonly partitionsUnchecked?: readonly number[];
  /** Present if the page is empty, and a scanned record almost matched. */
  readonly nearMisses?: NearMisses;
}

/** For each reason, one record that the list omits only because it was aborted, or because white space differs. */
export type NearMisses = Readonly<Partial<Record<"aborted" | "whiteSpace", Pick<RecordView, "partition" | "offset">>>>;

export interface Unreadable {
  readonly partition: number;
  /** The offsets that the leader cannot read from its log, inclusive. Null if the partition is unavailable. */
  readonly offsets: { readonly first: string; readonly last: string } | null;
}

/** The stream omits `count` records at this point, because they arrived too fast or cannot be read. */
export interface Skipped {
  readonly count: number;
}

/** The followed partitions that have no leader. It is sent whenever they change. */
export interface Offline {
  readonly partitions: readonly number[];
}

/**
 * Up to 100 headers of a record or a job. In the path of a download, `headers?from=100` instead of `value` returns the
 * next ones, and `headers/<index>` downloads all bytes of one value.
 */
export interface HeaderList {
  readonly headers: readonly { readonly name: string; readonly value: Content | null }[];
  /** The total. Present if it exceeds 100. */
  readonly headerCount?: number;
}

export interface RecordView extends HeaderList {
  readonly partition: number;
  readonly offset: string;
  /** The leader epoch of the record's batch, if it has one. A record that reuses a lost offset has another epoch. */
  readonly leaderEpoch?: number;
  readonly timestampMs: number | null;
  readonly key: Content | null;
  readonly value: Content | null;
  /** Absent if `read_committed` consumers receive the record. */
  readonly transaction?: TransactionMark;
}

/**
 * Why `read_committed` consumers do not receive a record:
 *
 * - `open`: its transaction has not ended
 * - `blocked`: it follows the start of another transaction that is still open
 * - `aborted`: its transaction was aborted
 * - `unknown`: it is blocked, and its own transaction ended too far ahead in the log to look up the result
 */
export type TransactionMark = "open" | "blocked" | "aborted" | "unknown";

/**
 * `GET /api/topics/<name>/records/<partition>/<offset>/value` (or `/key`) downloads all bytes. An aborted record
 * requires `aborted=true`. The file name ends with the record's {@link TransactionMark}, if it has one. With the
 * `leaderEpoch` of a {@link RecordView}, the status is 410 if another record now has the offset.
 */
export interface Content {
  /** The full size in bytes. `text` may be only a prefix. */
  readonly sizeBytes: number;
  readonly encoding: "json" | "text" | "base64";
  /** 4 KiB at most. */
  readonly text: string;
  /** Present if a key or value has a schema id and the node runs the schema registry. */
  readonly schema?: ContentSchema;
}

/**
 * The result of decoding a key or value with the viewer's permissions. Appending `/decoded` to the path of the download
 * returns the whole decoded text.
 */
export type ContentSchema = ({ readonly id: number } | { readonly guid: string }) &
  ({ readonly type: SchemaType; readonly decoded: Content } | { readonly error: string });

export type SchemaType = "AVRO" | "PROTOBUF" | "JSON";

/** `GET /api/subjects?search=&offset=&limit=`: up to 100 of the subjects that the viewer may see, sorted by name. */
export interface SubjectList {
  readonly total: number;
  readonly subjects: readonly {
    readonly subject: string;
    /** Null if the viewer may not read the subject's schemas. */
    readonly latest: { readonly version: number; readonly id: number; readonly type: SchemaType } | null;
  }[];
}

/** `GET /api/subjects/<name>?version=&compare=`: one version of a subject, by default the latest. */
export interface SubjectDetails {
  readonly subject: string;
  readonly versions: readonly number[];
  /** The level in effect for the subject, or null if the viewer may not read it. */
  readonly compatibility: string | null;
  readonly version: number;
  readonly id: number;
  readonly type: SchemaType;
  readonly references: readonly { readonly name: string; readonly subject: string; readonly version: number }[];
  /** Pretty-printed. */
  readonly schema: string;
  /** The changes from the version `compare` to this one, or null without that parameter. */
  readonly diff: readonly { readonly kind: "same" | "added" | "removed"; readonly text: string }[] | null;
}

/** The body of `POST /api/topics/<name>/records`, which returns {@link Produced}. */
export interface ProduceRecord {
  readonly partition?: number;
  readonly key: string | null;
  readonly value: string | null;
  /** An array keeps the order and can repeat a name. */
  readonly headers?: readonly NameValue[] | Readonly<Record<string, string>>;
}

export interface NameValue {
  readonly name: string;
  readonly value: string;
}

export interface Produced {
  readonly partition: number;
  readonly offset: string;
}

/** `GET /api/groups?search=&offset=&limit=`: up to 100 groups, sorted by id. */
export interface GroupList {
  readonly total: number;
  readonly groups: readonly { readonly groupId: string; readonly type: string; readonly state: string }[];
  /** Set while an offline partition of `__consumer_offsets` may hide groups. */
  readonly isIncomplete?: true;
}

/**
 * `GET /api/groups/<id>?offset=&limit=`: a group with up to 1000 offsets (the default), sorted by topic and partition.
 */
export interface GroupDetails {
  readonly groupId: string;
  /** `classic`, `consumer` or `share`. */
  readonly type: string;
  readonly state: string;
  readonly coordinator: number;
  /** The total, regardless of paging. */
  readonly offsetCount: number;
  /** The sum over all offsets, or null if no lag is known. */
  readonly totalLag: string | null;
  /** Present if the sum lacks a partition that is offline or deleted. */
  readonly isLagPartial?: true;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: string;
    /** `classic`, `consumer` or `share`. Differs from the group's type while an application migrates. */
    readonly protocol: string;
    readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  }[];
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    /**
     * The committed offset, or the start offset of a share group. If it is null, all records count as the lag of a
     * consumer group, and the lag of a share group is unknown.
     */
    readonly committed: string | null;
    readonly end: string | null;
    readonly lag: string | null;
    /** The member that the partition is assigned to. Null in a share group, whose members share partitions. */
    readonly memberId: string | null;
  }[];
}

/** `GET /api/groups/<id>/deliveries`: what a share group's partition leaders have counted since they took over. */
export interface GroupDeliveries {
  /** Null if the group has none, or if the viewer may not read the group's configuration. */
  readonly deadLetterTopic: string | null;
  /** The nodes that did not respond, and whose partitions are therefore missing. */
  readonly missingNodes: readonly number[];
  /** Sorted by topic and partition. Omits the partitions that the group has not used recently. */
  readonly partitions: readonly {
    readonly topic: string;
    readonly partition: number;
    /** Number of records that members have acquired and not yet acknowledged. */
    readonly inFlight: number;
    readonly redelivered: number;
    readonly deadLettered: number;
  }[];
}

/** A topic and the share group that works on it. */
export interface QueueName {
  readonly topic: string;
  readonly group: string;
}

/** `GET queues?search=&offset=&limit=` */
export interface QueueList {
  readonly total: number;
  readonly queues: readonly QueueName[];
}

export interface PartialResult {
  /** The unavailable partitions that were skipped. Absent if there are none. */
  readonly missingPartitions?: readonly (PartitionId & { readonly reason: string })[];
}

/** `GET queues/<topic>/<group>`. A count is null if it cannot be read. */
export interface QueueCounts extends PartialResult {
  readonly waiting: number | null;
  readonly active: number | null;
  readonly delayed: number | null;
  readonly dead: number | null;
  /** For the counts that are null because of `missingPartitions`, the numbers of jobs in the other partitions. */
  readonly atLeast?: Readonly<Partial<Record<JobState, number>>>;
  /** Present while the group's workers acquire no jobs. */
  readonly isPaused?: true;
  /** Why a count is null or an estimate, or why the group may be the wrong one. */
  readonly warnings?: readonly string[];
}

export type JobState = "waiting" | "active" | "delayed" | "dead";

/** `GET queues/<topic>/<group>/jobs?state=&cursor=&limit=`: up to 50 jobs (the default). */
export interface JobList extends PartialResult {
  readonly jobs: readonly JobView[];
  /** The `cursor` of the next page, or null on the last one. A page can be short or empty without being the last. */
  readonly cursor: string | null;
}

/**
 * `GET queues/<topic>/<group>/job?id=`: the job with this id, or with this dead letter id.
 *
 * `GET queues/<topic>/<group>/job/value?id=&timeMs=` (or `/key`) downloads all bytes. With the `timeMs` of a
 * {@link JobView}, it selects that job among those with the id.
 */
export interface JobSearch {
  readonly job: JobView | null;
  /** Present instead of the job if that has finished, is not a dead letter, and has kept its outcome. */
  readonly outcome?: OutcomeView;
  /** Which part could not be searched. */
  readonly warning?: string;
}

export type OutcomeState = "completed" | "failed";

/** `GET queues/<topic>/<group>/outcomes?state=&cursor=&limit=`: up to 50 (the default), newest first. */
export interface OutcomeList extends PartialResult {
  readonly outcomes: readonly OutcomeView[];
  /** The `cursor` of the next page, or null on the last one. */
  readonly cursor: string | null;
}

/** How a job has ended. `GET queues/<topic>/<group>/result?id=&timeMs=` downloads all bytes of its result. */
export interface OutcomeView extends Pick<JobView, "id" | "name" | "attemptsMade"> {
  readonly state: OutcomeState;
  /** When the job finished. */
  readonly timeMs: number;
  readonly result: Content | null;
  /** Why the result of a completed job was not stored. */
  readonly resultError: string | null;
  /** Null unless the job has failed, as is `stack`. */
  readonly error: string | null;
  readonly stack: string | null;
}

export interface JobView extends Pick<RecordView, "key" | "value">, HeaderList {
  readonly state: JobState;
  /** The id that workers see. A retry and a dead letter keep it. */
  readonly id: string;
  readonly name: string | null;
  /** When the job's record was written. */
  readonly timeMs: number;
  readonly attemptsMade: number;
  /** Null unless the job is delayed, as are `principal` and `heldReason`. */
  readonly dueAtMs: number | null;
  /** The job's author. */
  readonly principal: string | null;
  /** Why the job is not delivered although it is due. */
  readonly heldReason: string | null;
  /** Null unless the job is dead, as are `error` and `stack`. */
  readonly deadLetterId: string | null;
  readonly error: string | null;
  readonly stack: string | null;
}

/**
 * The body of `POST queues/<topic>/<group>/reschedule`. A delay of 0 runs the job now. `POST …/cancel` takes only `id`.
 * The status is 409 if the job is not delayed. `POST …/pause` and `POST …/resume` take no body.
 */
export type Reschedule = { readonly id: string } & ({ readonly delayMs: number } | { readonly atMs: number });

/**
 * The body of `POST queues/<topic>/<group>/drain`, which removes all waiting jobs. `POST …/remove` takes the `id` of
 * one job, and has the status 409 if that is neither waiting nor delayed.
 */
export interface Drain {
  readonly includesDelayed: boolean;
}

export interface DrainResult extends PartialResult {
  readonly removed: number;
}

/** `GET topics/<topic>/schedules?offset=&limit=` */
export interface ScheduleList {
  readonly total: number;
  /** Each has either `cron` and `timezone`, or `everyMs`. */
  readonly schedules: readonly {
    readonly id: string;
    readonly cron: string | null;
    readonly timezone: string | null;
    readonly everyMs: number | null;
    readonly nextAtMs: number;
  }[];
}

/** `GET queues/<topic>/<group>/dead-letters` */
export interface DeadLetterList extends PartialResult {
  readonly total: number;
  /** The oldest ones. */
  readonly deadLetters: readonly DeadLetterView[];
}

export interface DeadLetterView extends Pick<RecordView, "key" | "value">, HeaderList {
  readonly id: string;
  readonly jobId: string | null;
  readonly name: string | null;
  readonly timeMs: number;
  readonly attempts: number | null;
  readonly error: string | null;
  readonly stack: string | null;
}

/** The body of `POST queues/<topic>/<group>/redrive`: one dead letter, or at most this many. */
export type Redrive =
  | {
      readonly id: string;
      /** The time of the listed dead letter. The request fails if another one has taken its id. */
      readonly timeMs?: number | undefined;
    }
  | { readonly limit: number };

export interface RedriveResult extends PartialResult {
  readonly sent: number;
  /** Dead letters that held no copy of their job. They are no longer listed. */
  readonly skipped: number;
}

/** The body of `POST queues/<topic>/<group>/discard`: one dead letter, as in {@link Redrive}, or all up to a limit. */
export type Discard =
  | { readonly id: string; readonly timeMs?: number | undefined }
  | { readonly all: true; readonly limit?: number | undefined };

export interface DiscardResult extends PartialResult {
  readonly discarded: number;
}

/** `GET /api/timeline?from=&to=`, in milliseconds since the Unix epoch. Default: the last 15 minutes. */
export type ClusterTimeline = Timeline;

// Administrative actions. Each returns `{}` unless noted. server/api/actions/routes.ts lists the routes.

/** A limit on changes through the console, which applies in addition to the viewer's ACLs. */
export interface WriteLimit {
  /** Whether producing records is exempt. Every other change is rejected. */
  readonly allowsProducing: boolean;
  /** A message for the viewer. */
  readonly reason: string;
}

/**
 * `GET /api/permissions?topic=&group=`: the actions that the viewer's ACLs allow on the cluster, and on the topic, the
 * group or the queue that the parameters name. It guides the page; the broker still checks each action.
 */
export interface Permissions {
  readonly allowed: readonly Permission[];
}

export type Permission =
  | "alterCluster"
  | "createTopic"
  | "produce"
  | "configureTopic"
  | "deleteTopic"
  | "resetGroup"
  | "deleteGroup"
  | "pauseQueue"
  | "removeJobs"
  | "cancelJobs"
  | "rescheduleJobs"
  | "discardJobs"
  | "redriveJobs";

/** The body of `POST /api/topics`. The cluster's defaults apply to omitted fields. */
export interface NewTopic {
  readonly name: string;
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly configs?: readonly NameValue[] | undefined;
}

/** The body of `PATCH /api/topics/<name>/configs`. A null value removes the override. */
export interface ConfigChanges {
  readonly changes: readonly { readonly name: string; readonly value: string | null }[];
}

export interface PartitionId {
  readonly topic: string;
  readonly partition: number;
}

/** `GET /api/topics/<name>/empty-preview`, and `delete-preview` of a topic or a group. */
export interface JobLoss {
  /** Sentences about the unfinished jobs that the action would lose. Empty if it affects no queue. */
  readonly warnings: readonly string[];
}

/** `GET /api/groups/<id>/reset-preview?to=&topic=`: the offsets that a reset would commit. */
export interface ResetPreview {
  /** Sentences that explain the position, name the clamped offsets, and warn of jobs that the reset would skip. */
  readonly notes: readonly string[];
  readonly offsets: readonly (PartitionId & {
    readonly topicId: string;
    readonly committed: string | null;
    readonly offset: string;
  })[];
  /**
   * The most records that consumers would read again, or skip. Without a committed offset in the log, they could
   * otherwise have read all of it.
   */
  readonly effect: { readonly repeated: number; readonly skipped: number };
}

/** The body of `PATCH /api/groups/<id>/offsets`. */
export interface NewOffsets {
  /** The reset is rejected if `topicId` or `committed` is given and has changed. */
  readonly offsets: readonly (PartitionId & {
    readonly offset: string;
    readonly topicId?: string | undefined;
    readonly committed?: string | null | undefined;
  })[];
}

/** `GET /api/users`: the SCRAM users, sorted by name. */
export interface UserList {
  readonly users: readonly {
    readonly user: string;
    readonly credentials: readonly { readonly mechanism: string; readonly iterations: number }[];
  }[];
}

/** The body of `POST /api/users`. `DELETE` takes only `user`. */
export interface NewUser {
  readonly user: string;
  readonly password: string;
}

/** `GET /api/acls`. `POST` and `DELETE` take `{ acls }`. */
export interface AclList {
  /** Null if the cluster has no authorizer. */
  readonly acls: readonly AclEntry[] | null;
  /** The operations that apply to each resource type, besides `ALL`. */
  readonly operations: Readonly<Record<string, readonly string[]>>;
}

/** An ACL in Kafka's spelling, such as `ALLOW`, `DESCRIBE_CONFIGS`, `TOPIC` and `PREFIXED`. */
export interface AclEntry {
  readonly principal: string;
  readonly permission: string;
  readonly operation: string;
  readonly resourceType: string;
  readonly patternType: string;
  readonly resourceName: string;
  readonly host: string;
}

/** `GET /api/reassignments`. `DELETE` takes `{ partitions }`, an array of {@link PartitionId}, and cancels them. */
export interface ReassignmentList {
  readonly reassignments: readonly (PartitionId & {
    readonly from: readonly number[];
    readonly to: readonly number[];
    /** The size of the partition, and of its smallest new replica. Null if unknown. */
    readonly sizeBytes: number | null;
    readonly copiedBytes: number | null;
    /** Why the move makes no progress, or null. */
    readonly stalled: string | null;
  })[];
  /** The number of further moves, of topics that the viewer may not describe. Absent if there are none. */
  readonly hiddenCount?: number;
}

/** The response to `DELETE /api/reassignments`. */
export interface Cancellation {
  /** Excludes reassignments that had already completed. */
  readonly canceled: number;
  /** Why the replication throttle could not be removed or checked, or null. */
  readonly throttleProblem: string | null;
}
