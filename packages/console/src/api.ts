/**
 * What the console's page asks the node that serves it for: JSON under `/api/`. A failure answers with its HTTP status and {@link ApiError}.
 *
 * Names, keys and values come from strangers: the page shows them as text.
 */
import type { Timeline } from "./timeline/timeline.ts";

export interface ApiError {
  /** One or two sentences for the viewer, with what to do. */
  readonly error: string;
  /** Whether signing in with another user could help. */
  readonly signIn?: boolean;
  /** The admin port wants its token first; see {@link AdminToken}. */
  readonly needsToken?: boolean;
}

/**
 * `POST /api/token`, where everything else answers 401 with `needsToken`: from then on the browser's session has it. Answers with {@link Session}.
 * Needs no `csrfToken`, since nobody has one yet.
 */
export interface AdminToken {
  /** `chronik.console.token` or `chronik.admin.token` of the node. */
  readonly token: string;
}

/**
 * `GET /api/session`; `POST /api/session` with {@link SignIn} signs in, `DELETE` signs out. All three answer with a session, whose `csrfToken` is the one to
 * use from then on.
 */
export interface Session {
  readonly version: string;
  readonly nodeId: number;
  readonly clusterId: string;
  /** Whether listeners ask for a user; the viewer does everything as this one. */
  readonly needsSignIn: boolean;
  /** Kafka's principal, such as `User:ada`; null while nobody has signed in. */
  readonly principal: string | null;
  /** To be sent back in the header `x-chronik-console` with everything that is not a `GET`. */
  readonly csrfToken: string;
  /** How the node lets viewers sign in. */
  readonly mechanisms: readonly SignIn["mechanism"][];
  /** Why the console cannot show anything of this node, with what to change; null where it can. */
  readonly problem: string | null;
}

export interface SignIn {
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
    readonly state: "online" | "fenced" | "diskFull";
    readonly leaderCount: number;
    readonly replicaCount: number;
  }[];
  readonly topicCount: number;
  readonly partitions: {
    readonly total: number;
    readonly underReplicated: number;
    readonly underMinIsr: number;
    readonly offline: number;
  };
  /** Of the node that answers, over the last seconds. */
  readonly rates: { readonly recordsInPerS: number; readonly bytesInPerS: number; readonly bytesOutPerS: number };
}

/** `GET /api/topics?search=&offset=&limit=`, by name; 100 at most. */
export interface TopicList {
  /** That match. */
  readonly total: number;
  readonly topics: readonly {
    readonly name: string;
    readonly isInternal: boolean;
    readonly partitionCount: number;
    readonly replicationFactor: number;
    readonly underReplicated: number;
    readonly offline: number;
  }[];
}

/** `GET /api/topics/<name>?offset=&limit=`, with its partitions by number; 1000 at most, which is the default. */
export interface TopicDetails {
  readonly name: string;
  readonly topicId: string;
  /** Of all. */
  readonly partitionCount: number;
  readonly partitions: readonly {
    readonly partition: number;
    /** Null while it has none. */
    readonly leader: number | null;
    readonly replicas: readonly number[];
    readonly isr: readonly number[];
    /** Null where the leader does not say. */
    readonly startOffset: string | null;
    readonly endOffset: string | null;
  }[];
  readonly configs: readonly ConfigEntry[];
  /** Why there are no configurations: the viewer may see the topic, and not these. */
  readonly configsDenied: string | null;
}

/** `GET /api/configs/broker/<id>` answers with a list of these. */
export interface ConfigEntry {
  readonly name: string;
  /** Null for what is secret. */
  readonly value: string | null;
  readonly source: "topic" | "dynamic" | "static" | "default";
  readonly documentation: string | null;
}

/**
 * `GET /api/topics/<name>/records?partition=&offset=&timestamp=&search=&cursor=&limit=`; 50 without `limit`, 200 at most.
 *
 * The newest ones without `offset` and `timestamp`, of all partitions without `partition`. With `search`, those with the text in key, value or headers, among
 * as many as the node reads in one second: from the newest back, or from `offset` or `timestamp` on. `cursor` is `older` or `newer` of another answer, and
 * stands in the place of `partition`, `offset` and `timestamp`.
 *
 * `GET /api/topics/<name>/follow?partition=&search=&cursor=` sends new ones as server-sent events: each has one {@link RecordView}. The event `skipped` has
 * {@link Skipped}. The event `end` has {@link ApiError}, and is the last one: the topic is gone, say. Close the `EventSource` then, or it begins anew.
 */
export interface RecordList {
  /** By time. */
  readonly records: readonly RecordView[];
  /** Where to go on, by partition; offsets are decimal text, since they can exceed a number. */
  readonly next: Readonly<Record<string, string>>;
  /** How many were read for it. */
  readonly scanned: number;
  /** Nothing is left in the direction in which was read: back for the newest ones, else forward. */
  readonly isAtEnd: boolean;
  /** The `cursor` for those before these; null where there are none. Also where a search goes on that went back. */
  readonly older: string | null;
  /** The `cursor` for those behind these, also for those that are still to come. */
  readonly newer: string;
  /** Of how many partitions these are. Of a topic with very many, only those with the newest records are read together. */
  readonly partitionsRead: number;
}

/** More records came than can be read by anybody; `count` were left out. */
export interface Skipped {
  readonly count: number;
}

export interface RecordView {
  readonly partition: number;
  readonly offset: string;
  readonly timestampMs: number | null;
  readonly key: Content | null;
  readonly value: Content | null;
  readonly headers: readonly { readonly name: string; readonly value: Content | null }[];
}

/** `GET /api/topics/<name>/records/<partition>/<offset>/value` (or `/key`) downloads all bytes. */
export interface Content {
  /** All of it, in bytes; the text may be its beginning only. */
  readonly sizeBytes: number;
  readonly encoding: "json" | "text" | "base64";
  /** 4 KiB at most. */
  readonly text: string;
}

/** `POST /api/topics/<name>/records`; answers with {@link Produced}. */
export interface ProduceRecord {
  readonly partition?: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Produced {
  readonly partition: number;
  readonly offset: string;
}

/** `GET /api/groups?search=&offset=&limit=`, by id; 100 at most. */
export interface GroupList {
  readonly total: number;
  readonly groups: readonly { readonly groupId: string; readonly type: string; readonly state: string }[];
}

/** `GET /api/groups/<id>?offset=&limit=`, with its offsets by topic and partition; 1000 at most, which is the default. */
export interface GroupDetails {
  readonly groupId: string;
  readonly type: string;
  readonly state: string;
  readonly coordinator: number;
  /** Of all offsets. */
  readonly offsetCount: number;
  /** Of all offsets; null where none is known. */
  readonly totalLag: string | null;
  readonly members: readonly {
    readonly memberId: string;
    readonly clientId: string;
    readonly host: string;
    readonly assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[];
  }[];
  readonly offsets: readonly {
    readonly topic: string;
    readonly partition: number;
    readonly committed: string;
    readonly end: string | null;
    readonly lag: string | null;
    /** Who reads it now. */
    readonly memberId: string | null;
  }[];
}

/** `GET /api/timeline?from=&to=` (since 1970, in ms; default: the last 15 minutes), of all nodes that answer. */
export type ClusterTimeline = Timeline;
