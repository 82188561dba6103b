/** The public types of the embedded API. Its declarations are published, so it must not import other packages. */
import type { KnownApiName, KnownErrorName } from "./protocol-names.ts";

/**
 * An API name from the Kafka protocol guide, such as `"Produce"`. Editors complete the names; any string compiles.
 *
 * Chronik's own requests have names too, such as `"DescribeQueue"`.
 */
export type ApiName = KnownApiName | (string & {});

/** A Kafka error name, such as `"NOT_LEADER_OR_FOLLOWER"`. Editors complete the names; any string compiles. */
export type ErrorName = KnownErrorName | (string & {});

/** Receives the log messages of embedded nodes. `console` satisfies this interface. */
export interface KafkaLogger {
  /** Receives details for debugging. */
  debug(message: string, fields?: Readonly<Record<string, unknown>>): void;
  /** Receives normal events, such as the steps of the startup. */
  info(message: string, fields?: Readonly<Record<string, unknown>>): void;
  /** Receives problems after which the node continues. */
  warn(message: string, fields?: Readonly<Record<string, unknown>>): void;
  /** Receives failures. */
  error(message: string, fields?: Readonly<Record<string, unknown>>): void;
}

/** Options common to `startNode` and `startCluster`. */
export interface KafkaOptions {
  /** Kafka broker settings, named as in `server.properties`: `{ "auto.create.topics.enable": false }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Receives log messages, for example `console`. By default nothing is logged, except that a setting that has no
   * effect causes a Node.js process warning.
   */
  readonly logger?: KafkaLogger;
  /**
   * Topics to create at startup: `["orders", { name: "payments", partitions: 3 }]`. A topic that already exists in the
   * data directory or in `from` is left unchanged.
   */
  readonly topics?: readonly (string | TopicOptions)[];
  /**
   * Secures the client listener with TLS, SASL or both: `"SASL_SSL"`. The certificate and the user are generated, and
   * `clientSettings` has what a client needs to connect. Default: plaintext without authentication.
   */
  readonly security?: SecurityOptions["protocol"] | SecurityOptions;
  /**
   * Serves the test controls over HTTP at `controlUrl`, for `connect` and for other languages. Any process on this
   * machine that knows the URL can call them. If the clients are secured, the URL has a secret path. Default: false.
   */
  readonly httpControls?: boolean;
  /**
   * Serves a schema registry with Confluent's REST API at `schemaRegistryUrl`. With `security`, it uses the same
   * certificate, and the same user for HTTP Basic authentication. Default: false.
   */
  readonly schemaRegistry?: boolean;
}

/** The security of the client listener. Connections between the nodes of a cluster are not affected. */
export interface SecurityOptions {
  /** Kafka's `security.protocol`. With TLS, the nodes present a generated, self-signed certificate. */
  readonly protocol: "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";
  /** The SASL mechanism. Default: `"PLAIN"`. */
  readonly mechanism?: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512";
  /** The name of the SASL user. Default: `"test"`. */
  readonly username?: string;
  /** The password of the SASL user. Default: a random one. */
  readonly password?: string;
}

/** Settings with which a client connects: the addresses, and the certificate and user of the option `security`. */
export interface ClientSettings {
  /** For KafkaJS: `new Kafka(kafka.clientSettings.kafkajs)`. */
  readonly kafkajs: KafkaJsSettings;
  /** For clients that are based on librdkafka, such as `@confluentinc/kafka-javascript` and `node-rdkafka`. */
  readonly librdkafka: LibrdkafkaSettings;
}

/** Options of the KafkaJS constructor. */
export interface KafkaJsSettings {
  /** The `host:port` pair of each node. */
  readonly brokers: string[];
  /** The certificate to trust, in PEM format. Present with TLS. */
  readonly ssl?: { ca: string[] };
  /** The user. Present with SASL. */
  readonly sasl?: KafkaJsSasl;
}

/** The KafkaJS option `sasl`. */
export type KafkaJsSasl = Record<"username" | "password", string> &
  ({ mechanism: "plain" } | { mechanism: "scram-sha-256" } | { mechanism: "scram-sha-512" });

/** Configuration properties of librdkafka. Those for TLS and SASL are present only if the listener uses them. */
export type LibrdkafkaSettings = {
  "bootstrap.servers": string;
  "security.protocol"?: "plaintext" | "ssl" | "sasl_plaintext" | "sasl_ssl";
  "ssl.ca.pem"?: string;
  "sasl.mechanism"?: string;
  "sasl.username"?: string;
  "sasl.password"?: string;
};

/** A topic to create. */
export interface TopicOptions {
  /** The topic name. */
  readonly name: string;
  /** Number of partitions. Default: the broker setting `num.partitions`, which defaults to 1. */
  readonly partitions?: number;
  /** Number of replicas of each partition. Default: the number of nodes. */
  readonly replicationFactor?: number;
  /** Kafka topic settings: `{ "retention.ms": 60_000 }`. */
  readonly configs?: Readonly<Record<string, string | number | boolean>>;
  /** Records to write after the topic is created. */
  readonly records?: readonly RecordToProduce[];
}

/** A record to write: either just its value, or an object with its fields. Strings are stored as UTF-8. */
export type RecordToProduce = string | Uint8Array | RecordFields;

/** A key, value or header value to write. Strings are stored as UTF-8. */
export type RecordContent = string | Uint8Array | null;

/** The fields of a record to write. */
export interface RecordFields {
  /** The record key. Default: null. */
  readonly key?: RecordContent;
  /** The record value. Default: null, which is a tombstone. */
  readonly value?: RecordContent;
  /** Header values by name. An array repeats the header. Default: none. */
  readonly headers?: Readonly<Record<string, RecordContent | readonly RecordContent[]>>;
  /** The target partition. Default: chosen by key as Kafka's clients do, or round-robin for records without a key. */
  readonly partition?: number;
  /** Milliseconds since the Unix epoch, or a date. Default: the current time. */
  readonly timestamp?: number | Date;
}

/**
 * A record read from a topic, as a plain object. `keyBytes`, `valueBytes` and `headerList` are not enumerable, so they
 * are left out when the record is printed, compared or copied.
 */
export interface StoredRecord {
  /** The partition that holds the record. */
  readonly partition: number;
  /** The record's offset in its partition. */
  readonly offset: number;
  /** Milliseconds since the Unix epoch. */
  readonly timestamp: number;
  /** The key, decoded as UTF-8. Use `keyBytes` for binary keys. */
  readonly key: string | null;
  /** The value, decoded as UTF-8. Use `valueBytes` for binary values. */
  readonly value: string | null;
  /** Header values by name, decoded as UTF-8. A repeated header has its last value; `headerList` has all of them. */
  readonly headers: Readonly<Record<string, string | null>>;
  /** The raw key. */
  readonly keyBytes: Uint8Array | null;
  /** The raw value. */
  readonly valueBytes: Uint8Array | null;
  /** All headers in their stored order, including repeated ones. */
  readonly headerList: readonly StoredHeader[];
}

/** A record whose key and value were decoded with their schemas. */
export interface DecodedRecord<Value = unknown, Key = unknown> extends Omit<StoredRecord, "key" | "value"> {
  /** The decoded key. A key without a schema id is text, or null. */
  readonly key: Key;
  /** The decoded value. A value without a schema id is text, or null. */
  readonly value: Value;
}

/** Options for reading records with their schemas. */
export interface DecodeOptions {
  /**
   * Decodes the keys and values that have a schema id, or only one of the two. Needs the option `schemaRegistry`. The
   * result is the JSON that `chronik consume --decode --json` adds, except that integers beyond 2^53 are strings.
   */
  readonly decode: true | "key" | "value";
  /**
   * Returns Avro's logical types in their readable form, and not as their underlying bytes and integers. Dates and
   * times are ISO 8601 strings. A decimal is a number, or a string if a number would round it. Default: false.
   */
  readonly logicalTypes?: boolean;
  /** The same as without `decode`. */
  readonly isolationLevel?: "read_uncommitted" | "read_committed";
}

/** One header of a record. */
export interface StoredHeader {
  /** The header name. */
  readonly key: string;
  /** The value, decoded as UTF-8. */
  readonly value: string | null;
  /** The raw value. Not enumerable. */
  readonly valueBytes: Uint8Array | null;
}

/** Selects requests. A request must match every field that is set. */
export interface RequestFilter {
  /** Matches requests that refer to this topic, possibly among others or through their share session. */
  readonly topic?: string;
  /** Matches requests from clients with this `client.id`. */
  readonly clientId?: string;
}

/** Selects the upcoming requests to which a fault applies. */
export interface NextRequests extends RequestFilter {
  /** Number of requests to affect. Default: 1. `Infinity` affects all of them until `resetFaults()`. */
  readonly times?: number;
}

/** A request received from a client. */
export interface ReceivedRequest {
  /** The API name from the Kafka protocol guide, such as `"Produce"` or `"JoinGroup"`. */
  readonly api: ApiName;
  /** The API version of the request. */
  readonly version: number;
  /** The sender's `client.id`. */
  readonly clientId: string | null;
  /** The id of the node that received the request. */
  readonly nodeId: number;
  /**
   * The request fields, named as in the Kafka protocol guide but in camel case: `{ acks: -1, topicData: [ … ] }`.
   * Decoded on access.
   */
  readonly body: object;
  /**
   * The name of the first error in the response, such as `"NOT_LEADER_OR_FOLLOWER"`, or `"NONE"` on success. Null if no
   * response has been sent.
   */
  readonly error: ErrorName | null;
}

/** Selects where the data is stored. */
export interface StorageOptions {
  /** Keep all data in memory, which is faster. The data is discarded on close. Default: false. */
  readonly memory?: boolean;
  /** A data directory that is kept after close. Cannot be combined with `memory`. */
  readonly dataDir?: string;
}

/** Options of `startNode`. */
export interface NodeOptions extends KafkaOptions, StorageOptions {
  /** The client port. Default: a free port. */
  readonly port?: number;
  /**
   * The node's data directory, which is kept after close. Cannot be combined with `memory`. Default: a temporary
   * directory that is deleted on close.
   */
  readonly dataDir?: string;
  /**
   * Start with the contents of a backup, or with a copy of some topics of a running cluster. Either is only read.
   * Cannot be combined with `dataDir`. Default: empty.
   */
  readonly from?: BackupSource | ClusterSource;
}

/**
 * Topics of a running Kafka or Chronik cluster. They are copied once, with their committed records at the original
 * offsets, their settings and the offsets of their consumer groups. With `schemaRegistry`, the schemas are copied too.
 * The copies are ordinary, writable topics. Retention is off, so that old records stay.
 *
 * @example
 * ```ts
 * await using kafka = await startNode({ from: { brokers: "staging:9092", topics: ["orders"], since: "1h" } });
 * ```
 */
export interface ClusterSource {
  /** Bootstrap servers as `host:port`, in an array or separated by commas. */
  readonly brokers: readonly string[] | string;
  /** The names of the topics, in which `*` matches any text. Each must match a topic. */
  readonly topics: readonly string[];
  /**
   * Start each partition at its first record from this time on: an age such as `"1h"` or `"2d"`, a `Date`, milliseconds
   * since the epoch or ISO 8601. Compacted topics are always copied whole. Default: all records.
   */
  readonly since?: Date | number | string;
  /** The path of a Kafka client properties file with the TLS and SASL settings. Default: plaintext. */
  readonly commandConfig?: string;
  /**
   * The start fails once the records exceed this size, as they are stored at the source. Each node of a cluster keeps
   * all of them. Default: 256 MiB.
   */
  readonly maxBytes?: number;
}

/** A restore point of a cluster's continuous backup. Retention is off, so that old records stay. */
export interface BackupSource {
  /** The cluster's `remote.storage.url`, such as `"s3://backups/chronik"` or `"file:///mnt/backup"`. */
  readonly url: string | URL;
  /** Use the last restore point up to this time: a `Date`, milliseconds or ISO 8601. Default: the latest point. */
  readonly at?: Date | number | string;
  /**
   * The topics to restore, with the schedule and dead-letter topics of queues. Groups, schemas, users and ACLs are
   * always restored. Default: all topics.
   */
  readonly topics?: readonly string[];
}

/** Options of `startCluster`. */
export interface ClusterOptions extends KafkaOptions, StorageOptions {
  /** Number of nodes. Default: 3. */
  readonly nodes?: number;
  /** Start with a copy of some topics of a running cluster. Cannot be combined with `dataDir`. Default: empty. */
  readonly from?: ClusterSource;
  /**
   * A directory with one subdirectory per node, which is kept after close. Cannot be combined with `memory`. Default: a
   * temporary directory that is deleted on close.
   */
  readonly dataDir?: string;
}

/** Test controls: prepare and inspect data, inject faults, and advance time. */
export interface KafkaControls {
  /**
   * Creates a topic. Resolves when every node knows about it.
   *
   * @param topic A topic name, or a name with options.
   * @throws Error if the topic already exists or the broker rejects it.
   * @example
   * ```ts
   * await kafka.createTopic({ name: "orders", partitions: 3 });
   * ```
   */
  createTopic(topic: string | TopicOptions): Promise<void>;
  /**
   * Deletes a topic with its records. Resolves when no node knows it any longer.
   *
   * @param topic The name of an existing topic.
   * @throws Error if the topic does not exist.
   * @example
   * ```ts
   * await kafka.deleteTopic("orders");
   * ```
   */
  deleteTopic(topic: string): Promise<void>;
  /**
   * Deletes all records of a topic, whatever its `cleanup.policy`. The topic, its settings and the committed offsets
   * remain, and new records continue at the next offset, so connected clients keep working.
   *
   * @param topic The name of an existing topic.
   * @throws Error if the topic does not exist.
   * @example
   * ```ts
   * afterEach(() => kafka.emptyTopic("orders"));
   * ```
   */
  emptyTopic(topic: string): Promise<void>;
  /**
   * Compacts a topic now, including its active segments, so that only the latest record of each key remains. Ignores
   * `min.cleanable.dirty.ratio` and `min.compaction.lag.ms`. Tombstones remain for `delete.retention.ms`, as in Kafka.
   *
   * @param topic The name of a topic whose `cleanup.policy` includes `compact`.
   * @throws Error if the topic does not exist, is not a compacted topic, or has an open transaction.
   * @example
   * ```ts
   * await kafka.compactTopic("prices");
   * ```
   */
  compactTopic(topic: string): Promise<void>;
  /**
   * Sets configurations of a group, which does not have to exist yet. Its other configurations keep their values.
   *
   * @param group The group id.
   * @param configs Group configurations, under Kafka's names.
   * @throws Error if a name is unknown or a value is invalid.
   * @example
   * ```ts
   * await kafka.configureGroup("mailers", { "share.auto.offset.reset": "earliest" });
   * ```
   */
  configureGroup(group: string, configs: Readonly<Record<string, string | number | boolean>>): Promise<void>;
  /**
   * Writes records to a topic without a client. Resolves when all of them are acknowledged.
   *
   * @param topic The name of an existing topic.
   * @param records The records. Their order is preserved within each partition.
   * @throws Error if the topic does not exist.
   * @example
   * ```ts
   * await kafka.produce("orders", ["first", { key: "a", value: "second" }]);
   * ```
   */
  produce(topic: string, records: readonly RecordToProduce[]): Promise<void>;
  /**
   * Returns all records of a topic, decoded with their Avro, Protobuf or JSON schemas.
   *
   * @throws Error if the topic does not exist, or if a record with a schema id cannot be decoded.
   * @example
   * ```ts
   * const records = await kafka.records("orders", { decode: true });
   * expect(records[0].value).toEqual({ id: 17, item: "tea" });
   * ```
   */
  records<Value = unknown, Key = unknown>(topic: string, options: DecodeOptions): Promise<DecodedRecord<Value, Key>[]>;
  /**
   * Reads all records of a topic, ordered by partition and offset.
   *
   * @param topic The name of an existing topic.
   * @param options With `isolationLevel: "read_committed"`, omits the records of open and aborted transactions and any
   *   records that follow an open transaction. The default is `"read_uncommitted"`.
   * @throws Error if the topic does not exist, or its tiered records cannot be read for 30 s.
   * @example
   * ```ts
   * const records = await kafka.records("orders");
   * expect(records.map(({ value }) => value)).toEqual(["first", "second"]);
   * ```
   */
  records(
    topic: string,
    options?: { readonly isolationLevel?: "read_uncommitted" | "read_committed" },
  ): Promise<StoredRecord[]>;
  /**
   * Waits like `untilRecords`, and decodes the records with their schemas.
   *
   * @throws Error on timeout, or if a record cannot be decoded.
   * @example
   * ```ts
   * const [invoice] = await kafka.untilRecords<Invoice>("invoices", 1, { decode: true });
   * ```
   */
  untilRecords<Value = unknown, Key = unknown>(
    topic: string,
    count: number,
    options: DecodeOptions & { readonly timeoutMs?: number },
  ): Promise<DecodedRecord<Value, Key>[]>;
  /**
   * Waits until a topic has at least `count` records, and returns all of its records.
   *
   * @param topic The topic name. The topic may be created during the wait.
   * @param count The minimum number of records in all partitions together.
   * @param options `isolationLevel` is the same as for `records`. `timeoutMs` defaults to 4 seconds, which is below the
   *   default timeout of Vitest and Jest.
   * @throws Error on timeout. The message has the number of records that were found.
   * @example
   * ```ts
   * const [invoice] = await kafka.untilRecords("invoices", 1);
   * ```
   */
  untilRecords(
    topic: string,
    count: number,
    options?: { readonly isolationLevel?: "read_uncommitted" | "read_committed"; readonly timeoutMs?: number },
  ): Promise<StoredRecord[]>;

  /**
   * Responds to the next request of an API with an error, without executing it.
   *
   * If several faults match a request, they apply in the order in which they were added, one per request.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param error A Kafka error name or code.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API or the error is unknown.
   * @example
   * ```ts
   * kafka.failNext("Produce", "NOT_LEADER_OR_FOLLOWER", { topic: "orders", times: 2 });
   * ```
   */
  failNext(api: ApiName, error: ErrorName | number, which?: NextRequests): void;
  /**
   * Executes the next request of an API but delays its response. Later responses on the same connection wait for it.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param delayMs The delay in milliseconds.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.delayNext("Fetch", 2000);
   * ```
   */
  delayNext(api: ApiName, delayMs: number, which?: NextRequests): void;
  /**
   * Closes the connection that sends the next request of an API, without executing the request.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.disconnectNext("OffsetCommit", { clientId: "billing" });
   * ```
   */
  disconnectNext(api: ApiName, which?: NextRequests): void;
  /**
   * Executes the next request of an API, then closes the connection instead of responding. Use it to check that a
   * producer's retry creates no duplicates, which requires idempotence.
   *
   * @param api The API name from the Kafka protocol guide.
   * @param which Restricts the fault to a topic or client, or repeats it.
   * @throws Error if the API is unknown.
   * @example
   * ```ts
   * kafka.dropNextResponse("Produce", { topic: "orders" });
   * ```
   */
  dropNextResponse(api: ApiName, which?: NextRequests): void;
  /**
   * Removes all pending faults.
   *
   * @example
   * ```ts
   * afterEach(() => kafka.resetFaults());
   * ```
   */
  resetFaults(): void;

  /**
   * Advances the broker's time without waiting. Records and committed offsets expire, and group members whose
   * session times out are removed (and then rejoin). Resolves when all of these effects have been applied.
   *
   * In share groups, record locks and retry delays expire as well. Those records are then delivered again, or are
   * dead-lettered, which may finish after this call: wait for it with `untilConsumed`.
   *
   * Delayed jobs that become due are appended to their topics, and so is every occurrence of a repeating job.
   *
   * Existing records keep their timestamps, and records written afterwards are not aged. Compaction still follows the
   * real clock.
   *
   * @param ms The time to skip, in milliseconds.
   * @example
   * ```ts
   * await kafka.advanceTime(8 * 24 * 60 * 60 * 1000); // past the default retention of 7 days
   * ```
   */
  advanceTime(ms: number): Promise<void>;

  /**
   * Resolves when a consumer group has committed offsets for all records of its topics. Records of aborted transactions
   * are ignored. Records of open transactions count, so the call waits for them.
   *
   * For a share group, it resolves when every record from the group's start offset on was accepted, was rejected or has
   * reached the delivery limit, and the dead letters are written. By default, a share group starts at the end of the
   * log: set `share.auto.offset.reset` with `configureGroup` if the test produces records first.
   *
   * @param group The id of a consumer group or share group. It does not have to exist yet.
   * @param options `topic` restricts the check to one topic. By default it covers every topic that the group subscribes
   *   to or has offsets for. `timeoutMs` defaults to 30 seconds, which is longer than test runners wait.
   *   So without `timeoutMs`, the diagnosis is also printed as a process warning after 3 seconds.
   * @throws Error on timeout. The message lists the partitions that were not fully consumed and the groups that exist.
   * @example
   * ```ts
   * await kafka.produce("orders", ["first"]);
   * await kafka.untilConsumed("billing");
   * ```
   */
  untilConsumed(group: string, options?: { readonly topic?: string; readonly timeoutMs?: number }): Promise<void>;

  /**
   * Returns the requests that clients have sent, oldest first. Up to 10,000 are kept, or fewer if they are large.
   * Requests made by these controls are not included.
   *
   * @param filter Restricts the result to an API, topic or client.
   * @example
   * ```ts
   * expect(kafka.requests({ api: "Produce", topic: "orders" })).toHaveLength(2);
   * ```
   */
  requests(filter?: RequestFilter & { readonly api?: ApiName }): ReceivedRequest[];
}

/** A node or cluster that runs in this process. Supports `await using`. */
export interface RunningKafka extends KafkaControls, AsyncDisposable {
  /** Comma-separated `host:port` pairs, for the client setting `bootstrap.servers`. */
  readonly bootstrapServers: string;
  /** The same addresses as an array, for the KafkaJS option `brokers`. */
  readonly brokers: string[];
  /** Complete client settings, including those for the option `security`. */
  readonly clientSettings: ClientSettings;
  /** The URL to pass to `connect`, or null without the option `httpControls`. Each fork has its own. */
  readonly controlUrl: string | null;
  /**
   * The URL of the first node's schema registry, or an empty string without the option `schemaRegistry`. It stays the
   * same when the node restarts. Each fork has its own.
   */
  readonly schemaRegistryUrl: string;
  /**
   * Stops all nodes, closes their connections, and deletes the data unless `dataDir` was set. Further calls have no
   * effect.
   *
   * @throws Error if a node had a fatal error or did not shut down cleanly, or with the code `backupIncomplete` if it
   * has a backup and could not store its last restore point.
   * @example
   * ```ts
   * afterAll(() => kafka.close());
   * ```
   */
  close(): Promise<void>;
}

/** One embedded node, which a test can stop, restart or pause. */
export interface KafkaNode {
  /** The node's `node.id`. */
  readonly nodeId: number;
  /** The client port on 127.0.0.1. */
  readonly port: number;
  /** The URL at which this node serves the schema registry, or an empty string without the option `schemaRegistry`. */
  readonly schemaRegistryUrl: string;
  /**
   * Shuts the node down cleanly. It keeps its data and its port; connections to the port are closed immediately. Has no
   * effect on a stopped node.
   *
   * @throws Error in the same cases as `close()`. The node has stopped all the same.
   * @example
   * ```ts
   * await cluster.nodes[0].stop();
   * ```
   */
  stop(): Promise<void>;
  /**
   * Restarts a stopped node on the same port. Resolves when it serves clients, which requires a majority of the cluster
   * to be up. If a majority is stopped, start the nodes concurrently.
   *
   * @example
   * ```ts
   * await Promise.all(cluster.nodes.map((node) => node.start()));
   * ```
   */
  start(): Promise<void>;
  /**
   * Suspends the node like a process that received SIGSTOP: it accepts connections but responds to neither clients nor
   * other nodes.
   *
   * @throws Error if the node is not running.
   * @example
   * ```ts
   * cluster.nodes[0].pause();
   * ```
   */
  pause(): void;
  /**
   * Resumes a paused node, which then processes everything that was sent to it in the meantime.
   *
   * @throws Error if the node is not running.
   * @example
   * ```ts
   * cluster.nodes[0].resume();
   * ```
   */
  resume(): void;
}

/** The result of `startNode`. */
export interface RunningNode extends RunningKafka, KafkaNode {
  /**
   * Starts an independent copy of this node on a new port, with all its topics, records, groups and committed offsets.
   * Use it to prepare data once and give each test its own copy. It cannot read records that are only in remote storage.
   *
   * A fork does not inherit the source of a mirror. Its mirror topics are read-only until they are promoted with force.
   *
   * Close each fork separately. Its data is deleted on close, even if the original has a `dataDir`.
   *
   * @throws Error if this node is already closed.
   * @example
   * ```ts
   * await using copy = await kafka.fork();
   * ```
   */
  fork(): Promise<RunningNode>;
}

/** The result of `startCluster`. */
export interface RunningCluster extends RunningKafka {
  /** The nodes, in order of node id. */
  readonly nodes: readonly KafkaNode[];
  /**
   * Starts an independent copy of the whole cluster on new ports. Otherwise the same as forking a single node.
   *
   * @throws Error if this cluster is already closed.
   * @example
   * ```ts
   * await using copy = await cluster.fork();
   * ```
   */
  fork(): Promise<RunningCluster>;
}

/** Options of `connect`. */
export interface ConnectOptions {
  /** The admin token, if the URL is an admin port that has one. */
  readonly token?: string;
}

/** The test controls over HTTP. Every method returns a promise, so await `failNext` and the other faults too. */
export type RemoteControls = Pick<KafkaControls, "records" | "untilRecords"> & {
  [Name in keyof Omit<KafkaControls, "records" | "untilRecords">]: (
    ...values: Parameters<KafkaControls[Name]>
  ) => Promise<Awaited<ReturnType<KafkaControls[Name]>>>;
};

/** The result of `connect`. In the result of `requests`, the bytes in a request body are base64 strings. */
export interface RemoteKafka extends RemoteControls {
  /** Comma-separated `host:port` pairs of the nodes that were running when `connect` was called. */
  readonly bootstrapServers: string;
  /** The same addresses as an array. */
  readonly brokers: string[];
  /** Complete client settings, including those for the option `security`. */
  readonly clientSettings: ClientSettings;
  /** The URL of a running node's schema registry, or an empty string if the registry is off. */
  readonly schemaRegistryUrl: string;
  /**
   * Suspends a node, as `KafkaNode.pause` does.
   *
   * @param nodeId Default: the first node.
   */
  pause(nodeId?: number): Promise<void>;
  /**
   * Resumes a paused node.
   *
   * @param nodeId Default: the first node.
   */
  resume(nodeId?: number): Promise<void>;
}
